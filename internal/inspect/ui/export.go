// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// Export holds the entries that were present in a period.
type Export struct {
	// Start and End are the period. Start is never earlier than the recorded history.
	Start, End time.Time
	// Missing lists the reasons why the data may be incomplete.
	Missing []string
	// Notes describes the scope, and the limits that every export has.
	Notes []string
	// Basis describes the time of the export.
	Basis triage.Basis

	view *view
	// hasEnded is true if the period ended before the export.
	hasEnded bool
	// ids, if set, names the only vulnerability. unrecorded then holds its occurrences that are in no Finding.
	ids        advisoryIDs
	unrecorded []triage.Occurrence
}

// newExport covers the cluster, the namespace, the owner and the vulnerability that query selects.
func newExport(ctx context.Context, query url.Values, states []clusterState, period triage.Period, now time.Time) (*Export, error) {
	id := strings.TrimSpace(query.Get("id"))
	query = url.Values{"cluster": {query.Get("cluster")}, "namespace": {query.Get("namespace")}, "owner": {query.Get("owner")}}
	v, err := newView(page{title: "Vulnerability report", topics: ExportTopics}, query, states, now)
	if err != nil {
		return nil, err
	}
	if len(v.indexes) == 0 {
		return nil, errors.New("no cluster has been read yet")
	}
	v.IsStatic, v.Now = true, v.ReadTime()
	e := &Export{view: v, Basis: v.Basis}
	if err := e.setPeriod(period.Since, period.Until); err != nil {
		return nil, err
	}
	if id != "" {
		if err := e.selectAdvisory(v.listIDs(id)); err != nil {
			return nil, err
		}
	}
	e.describeMissing()
	e.describeScope()
	e.describeGaps()
	e.describeRenamedIDs()
	return e, ctx.Err()
}

// selectAdvisory limits the export to one vulnerability.
func (e *Export) selectAdvisory(ids advisoryIDs) error {
	e.ids = ids
	if !e.hasEnded {
		e.unrecorded = e.view.removeRecorded(e.view.findOccurrences(ids), e.listDetails())
	}

	if len(e.unrecorded)+len(e.view.selectDetails(ids.matchDetails())) == 0 {
		return ids.checkAbsence()
	}
	return nil
}

// id returns the name of the only vulnerability, or an empty string.
func (e *Export) id() string {
	if len(e.ids) == 0 {
		return ""
	}
	return e.ids[0]
}

// listDetails returns the rows as they were at the end of the period.
func (e *Export) listDetails() []*triage.Detail {
	var details []*triage.Detail
	for d := range e.rows() {
		if e.id() != "" { // A total counts all IDs of a Record.
			d = new(*d)
			d.Record = new(*d.Record)
			d.IDs = []string{d.ID}
		}
		details = append(details, d)
	}
	return details
}

// findMerge returns the zero value unless r is fixed, and an ImageUpdate still records the merge.
func (e *Export) findMerge(r *triage.Record) triage.FixingMerge {
	if !r.IsFixed() {
		return triage.FixingMerge{}
	}
	return triage.FindFixingMerge(e.view.indexOf(r).merges, r.Finding, r.FixedBy)
}

// notInFileName matches the characters that some file systems or browsers do not accept.
var notInFileName = regexp.MustCompile(`[^A-Za-z0-9._-]+`)

// nameFile adds the cluster, the scope and the period to a name such as report.html.
func (e *Export) nameFile(name string) string {
	const maxPartBytes = 40

	v, cluster := e.view, e.view.nameOf(e.view.indexes[0])
	if len(v.indexes) > 1 {
		cluster = formatCount(len(v.indexes), "cluster")
	}

	base, extension, _ := strings.Cut(name, ".")
	parts := []string{base}
	for _, part := range []string{path.Base(cluster), cmp.Or(v.Namespace, v.indexes[0].Namespace()), v.Owner, e.id()} {
		if part = strings.Trim(notInFileName.ReplaceAllString(part, "-"), "-."); part != "" {
			parts = append(parts, part[:min(len(part), maxPartBytes)])
		}
	}
	return strings.Join(append(parts, e.Start.UTC().Format(time.DateOnly), e.End.UTC().Format(time.DateOnly)), "_") + "." + extension
}

// setPeriod limits the requested period to the recorded one, and describes the records that it lacks.
func (e *Export) setPeriod(since, until time.Time) error {
	now := e.view.Now
	c := e.view.completeness()
	recorded := cmp.Or(c.Start, now.Add(-history.DefaultRetention))
	if recorded.After(now) { // the manager's clock is ahead
		recorded = now
	}

	e.Start = latest(since, recorded)
	e.End = now
	e.hasEnded = !until.IsZero() && until.Before(now)
	if e.hasEnded {
		e.End = until
	}
	if e.End.Before(e.Start) {
		e.Start = since
		return e.explainMissingPeriod(recorded)
	}

	if firstDay := recorded.Truncate(day); !since.IsZero() && since.Before(firstDay) {
		e.Missing = append(e.Missing, fmt.Sprintf(
			"The period was requested from %s, but the history starts on %s.", formatDate(since), formatDate(recorded)))
	}
	e.Missing = append(e.Missing, describeLosses(c, e.Start)...)
	if c.Start.IsZero() {
		e.Missing = append(e.Missing, "No Finding is selected, so it is unknown whether Candor has deleted any from this period.")
	}
	return nil
}

// explainMissingPeriod returns the error for a period that ends before the first record. A deletion can have taken the earlier ones.
func (e *Export) explainMissingPeriod(recorded time.Time) error {
	text := fmt.Sprintf("the history starts on %s, after the end of the period: choose a later period", recorded.UTC().Format(time.DateOnly))
	for _, x := range e.view.indexes {
		deleted, _ := e.nameDeletedNamespaces(x)
		for _, sentence := range triage.InCluster(e.view.clusterOf(x), deleted) {
			text += ". " + strings.TrimSuffix(sentence, ".")
		}
	}
	return errors.New(text)
}

func (e *Export) describeMissing() {
	e.Missing = slices.Concat(e.view.Failures, e.view.Gaps, e.Missing)
	for _, s := range e.view.states {
		if isConnecting := s.index == nil && s.err == nil; isConnecting && (e.view.Cluster == "" || e.view.Cluster == s.context) {
			e.Missing = append(e.Missing, fmt.Sprintf("Cluster %s has not been read yet.", s.context))
		}
	}
	isEmpty := !e.view.HasFindings() && len(e.Basis.Containers) == 0
	if isEmpty && e.view.HasAllNamespaces() && e.view.indexes[0].Selector == "" {
		e.Missing = append(e.Missing, "No Findings exist. Check that a scanner is running and that a policy selects its reports.")
	}
	isUnconfirmed := func(f *candorv1alpha1.Finding) bool { return triage.IsUnconfirmedAt(f, e.End) }
	if names := e.view.nameFindings(isUnconfirmed); len(names) > 0 {
		e.Missing = append(e.Missing, fmt.Sprintf(
			"The state at the end of the period is unknown for the stale Finding %s. A later export can differ.", triage.FormatNames(names)))
	}
	e.Missing = append(e.Missing, e.describeUnknownDecisions()...)
	if e.view.IsBehind() {
		e.Missing = append(e.Missing, "The cluster has changed since it was read. For current data, download the file again in a minute.")
	}
}

func (e *Export) describeScope() {
	v, first := e.view, e.view.indexes[0]
	switch {
	case v.Namespace != "":
		e.Notes = append(e.Notes, fmt.Sprintf("Only namespace %s is included.", v.Namespace))
	case first.IsLimited && v.IsShared():
		e.Notes = append(e.Notes, "Only the namespaces in which you can list Findings are included.")
	case first.IsLimited:
		e.Notes = append(e.Notes, fmt.Sprintf("Only namespace %s is included. To export all namespaces, add -A.", strings.Join(first.Namespaces, ", ")))
	}
	if first.Selector != "" {
		e.Notes = append(e.Notes, fmt.Sprintf("Only Findings with the labels %s are included.", first.Selector),
			"Only an export without a selector shows whether a namespace has lost Findings because it had too many.")
	}
	if v.Owner != "" {
		e.Notes = append(e.Notes, fmt.Sprintf("Only one owner is included: %s.", describeOwner(triage.Owner(v.Owner))))
	}
	if e.id() != "" {
		e.Notes = append(e.Notes, fmt.Sprintf("Only %s is included.", e.id()))
	}
	if len(e.ids) > 1 {
		e.Notes = append(e.Notes, fmt.Sprintf("Scanners also report it as %s, whose rows are included.", strings.Join(e.ids[1:], ", ")))
	}
	wasRemoved := func(f *candorv1alpha1.Finding) bool { return triage.HasUnconfirmedRemoval(f, e.Start, e.End) }
	if names := v.nameFindings(wasRemoved); len(names) > 0 {
		e.Notes = append(e.Notes, fmt.Sprintf("The removal of the Stale entries in Finding %s is unconfirmed, and counts as no fix, "+
			"because the scanner lists nothing for the new image's system packages.", triage.FormatNames(names)))
	}
	if slices.ContainsFunc(v.indexes, func(x *index) bool { return len(x.Updates) > 0 }) {
		e.Notes = append(e.Notes, "A fix's pull request and its merger are known only while the ImageUpdate exists, which is for at least a day after the fix.")
	}
	e.Notes = append(e.Notes,
		"Findings that have been stale for the whole retention period can be missing.",
		"Of repeated runs with the same image repository and entries, only some are included.",
		"Only entries that a policy selects are included. Images, packages, titles and owners are known only for the time of the export.",
		"The time to fix omits the time during which a vulnerability was suppressed.")
}

// joinEach joins the distinct, non-empty descriptions of the items.
func joinEach[T any](items []T, describe func(T) string) string {
	if len(items) == 1 {
		return describe(items[0])
	}

	var texts []string
	for _, item := range items {
		if text := describe(item); text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, " | ")
}
