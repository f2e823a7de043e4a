// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/triage"
)

// defaultRetention is the default of the manager's --finding-retention flag.
const defaultRetention = 30 * day

// Export holds the vulnerabilities that were present in a period.
type Export struct {
	// Start and End are the period. Start is never earlier than the recorded history.
	Start, End time.Time
	// Missing lists the reasons why the data may be incomplete.
	Missing []string

	view    *view
	details []triage.Detail
}

// NewExport reads a cluster. If since is zero, the period starts with the recorded history. If until is zero, it ends now.
func NewExport(ctx context.Context, source Source, since, until time.Time) (*Export, error) {
	snapshot, err := source.Read(ctx, func(int) {})
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(snapshot.Gaps, func(g Gap) bool { return g.Topic == TopicAccess }); i >= 0 {
		return nil, errors.New(snapshot.Gaps[i].Text)
	}
	x := newIndex(source.Context(), snapshot).withReports(ctx, source)
	v, err := newView(page{title: "Vulnerability report", topics: imageTopics}, url.Values{}, []clusterState{{index: x}}, x.Time)
	if err != nil {
		return nil, err
	}
	v.IsStatic = true
	e := &Export{view: v, Missing: v.Gaps}
	if err := e.setPeriod(x, since, until); err != nil {
		return nil, err
	}
	records := v.selectRecords(x, func(r *triage.Record) bool { return r.IsPresentDuring(e.Start, e.End) })
	for len(records) > 0 {
		n := slices.IndexFunc(records, func(r *triage.Record) bool { return r.Finding != records[0].Finding })
		if n < 0 {
			n = len(records)
		}
		slices.SortStableFunc(records[:n], triage.CompareRecords)
		details, err := x.planner.ListDetails(ctx, records[0].Finding, records[:n])
		if err != nil {
			return nil, err
		}
		e.details, records = append(e.details, details...), records[n:]
	}
	e.describeMissing()
	return e, ctx.Err()
}

func (e *Export) setPeriod(x *index, since, until time.Time) error {
	recorded := x.Time
	for _, r := range x.records {
		if r.FirstSeenTime.Time.Before(recorded) {
			recorded = r.FirstSeenTime.Time
		}
	}
	if limit := x.Time.Add(-history.Retention); recorded.Before(limit) || len(x.records) == 0 {
		recorded = limit
	}
	e.Start, e.End = slices.MaxFunc([]time.Time{since, recorded}, time.Time.Compare), x.Time
	if !until.IsZero() && until.Before(e.End) {
		e.End = until
	}
	if e.End.Before(e.Start) {
		return fmt.Errorf("the history starts on %s, after the end of the period: choose a later period", recorded.UTC().Format(time.DateOnly))
	}
	if !since.IsZero() && since.Before(recorded) {
		e.Missing = append(e.Missing, fmt.Sprintf(
			"The period was requested from %s, but the history starts on %s.", formatDate(since), formatDate(recorded)))
	}
	return nil
}

func (e *Export) describeMissing() {
	if namespace := e.view.indexes[0].Namespace; namespace != "" {
		e.Missing = append(e.Missing, fmt.Sprintf("Only namespace %s is included. To export all namespaces, add -A.", namespace))
	}
	if !e.view.HasFindings() && e.view.HasAllNamespaces() {
		e.Missing = append(e.Missing, "No Findings exist. Check that a scanner is running and that a policy selects its reports.")
	}
	if e.view.Now.Sub(e.Start) > defaultRetention {
		e.Missing = append(e.Missing, "By default, Candor deletes a Finding 30 days after all of its entries were closed or its workload was "+
			"deleted. The vulnerabilities of deleted Findings are missing.")
	}
	e.Missing = append(e.Missing,
		"Only vulnerabilities that a policy selects are included. States, severities, deadlines and exceptions are those at the time of the "+
			"export. Exceptions that have ended are not recorded, and neither are the packages and known exploits of closed vulnerabilities.",
		"If a Finding's history has reached its limit of about 5,000 IDs, its oldest closed vulnerabilities are missing.",
		"The time to fix omits the time under an exception.")
}

// describePackages lists packages with their versions. A version alone could look like a number or a date to a spreadsheet.
func describePackages(entries []findings.Entry) string {
	return joinEach(entries, func(e findings.Entry) string { return strings.TrimSpace(e.Package + " " + e.Installed) })
}

// joinEach joins the distinct, non-empty descriptions of the items.
func joinEach[T any](items []T, describe func(T) string) string {
	var texts []string
	for _, item := range items {
		if text := describe(item); text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, " | ")
}

// reportRow lists the IDs of a Record that have the same exceptions.
type reportRow struct {
	detailRow
	IDs []string
}

// WriteHTML writes a page that needs no other files.
func (e *Export) WriteHTML(ctx context.Context, w io.Writer) error {
	style, err := files.ReadFile("assets/style.css")
	if err != nil {
		return err
	}
	v := e.view
	var rows []reportRow
	for i, d := range e.details {
		if i == 0 || d.Record != e.details[i-1].Record || !slices.Equal(d.Decisions, e.details[i-1].Decisions) {
			rows = append(rows, reportRow{detailRow: v.newDetailRow(v.indexes[0], d)})
		}
		rows[len(rows)-1].IDs = append(rows[len(rows)-1].IDs, d.ID)
	}
	hash := sha256.Sum256(style)
	with := func(body any) *view {
		section := *v
		section.Body = body
		return &section
	}
	content, err := render("report", map[string]any{
		"View": v, "Export": e, "Rows": rows, "Style": template.CSS(style), "StyleHash": base64.StdEncoding.EncodeToString(hash[:]),
		"Overview": with(v.summarize(triage.Window{Start: e.Start, Recent: e.Start, End: e.End}, "in the period")),
		"Images":   with(v.listImages(ctx)), "Exceptions": with(v.listExceptions()),
	})
	if err == nil {
		_, err = w.Write(content)
	}
	return err
}
