// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/test/support/builder"
)

// audit exports each month on the next day and again 90 days later, and compares both exports with the model at the end of that month.
type audit struct {
	// month is the start of the current month.
	month       time.Time
	pending     []pendingExport
	differences []string
}

type pendingExport struct {
	due    time.Time
	period triage.Period
	// rows maps each expected row to the Suppressions that were in force for it.
	rows map[row][]*candorv1alpha1.Suppression
	// vanished has the Findings that can be stale at the end of the period.
	vanished sets.Set[string]
}

// row holds the cells of an export that the model has too.
type row struct{ workload, id, severity, state, firstSeen, due, closed string }

func (s *simulation) startAudit() { s.audit = &audit{month: s.clock.Now().Truncate(day)} }

// auditUntil does what is due before a time. Nothing else happens until then.
func (s *simulation) auditUntil(t time.Time) {
	a := s.audit
	if a == nil {
		return
	}

	for next := a.month.AddDate(0, 1, 0); !next.After(t); next = next.AddDate(0, 1, 0) {
		period := triage.Period{Since: a.month, Until: next.Add(-time.Second)}
		s.clock.SetTime(period.Until)
		rows, vanished := s.expectedRows(period), s.listVanished()
		noon := next.Add(12 * time.Hour)
		a.pending = append(a.pending, pendingExport{noon, period, rows, vanished}, pendingExport{noon.Add(90 * day), period, rows, vanished})
		a.month = next
	}

	isDue := func(e pendingExport) bool { return e.due.Before(t) }
	for _, e := range a.pending {
		if isDue(e) {
			s.compareExport(e)
		}
	}
	a.pending = slices.DeleteFunc(a.pending, isDue)
}

// finishAudit waits for the second export of each month that has ended, and returns all differences.
func (s *simulation) finishAudit() []string {
	a := s.audit
	if len(a.pending) > 0 {
		a.month = forever
		s.runFor(91 * day)
	}
	return a.differences
}

func (s *simulation) expectedRows(period triage.Period) map[row][]*candorv1alpha1.Suppression {
	rows := map[row][]*candorv1alpha1.Suppression{}
	for _, w := range s.workloads {
		add := func(id string, r *record) {
			switch {
			case r.isOpen() && r.isSuppressed:
				rows[s.expectedRow(w, id, r)] = s.suppressionsOf(w, id)
			case r.isOpen() || !r.closed.Before(period.Since):
				rows[s.expectedRow(w, id, r)] = nil
			}
		}
		for id, r := range w.records {
			add(id, r)
		}
		for r, id := range w.earlierRecords {
			add(id, r)
		}
	}
	return rows
}

func (s *simulation) expectedRow(w *workload, id string, r *record) row {
	var due time.Time
	if w.namespace != changingNamespace {
		due = r.due(w.namespace == waitingNamespace, r.kevDate)
	}

	state := "Open"
	switch {
	case !r.isOpen() && !r.wasFixed:
		state = "Closed"
	case !r.isOpen() && r.isSuppressed:
		state = "FixedWhileSuppressed"
	case !r.isOpen():
		state = "Fixed"
	case r.isSuppressed:
		state = "Suppressed"
	case !due.IsZero() && due.Before(s.clock.Now()):
		state = "Overdue"
	}

	return row{
		workload: w.namespace + "/" + w.kind + "/" + w.name, id: finalID(id), severity: string(severities[r.severity]), state: state,
		firstSeen: formatCell(r.firstSeen), due: formatCell(due), closed: formatCell(r.closed),
	}
}

// finalID returns the ID that an advisory has once it is a CVE.
func finalID(id string) string { return strings.Replace(id, "GHSA", "CVE", 1) }

func formatCell(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.DateTime)
}

func (s *simulation) compareExport(e pendingExport) {
	differ := func(format string, values ...any) {
		subject := fmt.Sprintf("%s, exported on %s, ", e.period.Since.Month(), e.due.Format(time.DateOnly))
		s.audit.differences = append(s.audit.differences, subject+fmt.Sprintf(format, values...))
	}

	export := s.export(e.period, e.due)
	s.compareWarnings(e, export.Missing, differ)

	var text strings.Builder
	must(0, export.WriteCSV(&text))
	table := must(csv.NewReader(strings.NewReader(text.String())).ReadAll())
	missing := sets.KeySet(e.rows)
	var runs, servers []row
	for _, cells := range table[1:] {
		cell := func(column string) string { return cells[slices.Index(table[0], column)] }
		exported := parseRow(cell)
		if strings.Contains(exported.workload, "/"+runPrefix) {
			runs = append(runs, exported)
			continue
		}
		if strings.Contains(exported.workload, "/"+serverPrefix) {
			servers = append(servers, exported)
			continue
		}
		if !missing.Has(exported) {
			differ("has %v", exported)
		}
		missing.Delete(exported)
		s.counts["exported "+exported.state]++

		for _, p := range e.rows[exported] {
			if slices.Contains(strings.Split(cell("Exception"), " | "), "Suppression/"+p.Name) {
				s.counts["exported Suppression"]++
			} else {
				differ("omits Suppression %s in %v", p.Name, exported)
			}
		}
	}
	for r := range missing {
		differ("lacks %v", r)
	}
	if s.ci != nil {
		s.ci.compareRuns(runs, e.period, differ)
		s.ci.compareServers(servers, e.period, differ)
	}
}

func parseRow(cell func(column string) string) row {
	r := row{
		workload: cell("Namespace") + "/" + cell("Workload"), id: finalID(cell("Vulnerability")), severity: cell("Severity"),
		state: cell("State"), firstSeen: cell("First seen (UTC)"), closed: cell("Fixed (UTC)"),
	}
	if closed := cell("Closed without fix (UTC)"); closed != "" {
		r.state = "Closed"
		r.closed = closed
	}
	if r.closed == "" {
		r.due = cell("Due (UTC)")
	}
	return r
}

// export reads only the Findings and the Suppressions, as a team can.
func (s *simulation) export(period triage.Period, now time.Time) *ui.Export {
	ctx := s.t.Context()
	var findings candorv1alpha1.FindingList
	var suppressions candorv1alpha1.SuppressionList
	must(0, s.api.stored.List(ctx, &findings))
	must(0, s.api.stored.List(ctx, &suppressions))

	snapshot := &load.Snapshot{Time: now, Findings: findings.Items, Rules: triage.NewRuleSet(suppression.Resources{Suppressions: suppressions.Items})}
	reports := must(snapshot.NewReports(ctx, func(*triage.Search) []string { return nil }))
	part := must(ui.NewExportPart(ctx, "simulation", snapshot, reports))
	return must(ui.CombineExport(ctx, []ui.ExportPart{part}, nil, period))
}

// fixCompletely adds a workload with one vulnerability, and fixes it. Its package gets no other, so its Finding expires.
func (s *simulation) fixCompletely() {
	w := s.newWorkload("Deployment", "team-a", "clean", namedOwner, "musl")
	only := &advisory{id: "CVE-2025-1", pkg: "musl", severity: high}
	s.advisories = slices.Insert(s.advisories, 0, only)
	s.publishFix(only)
	s.catchUp()

	w.addRevision(image{"musl": only.fixedIn})
	s.catchUp()
}

func TestAMonthCanBeExportedAfterAQuarterUnlessTheRetentionIsShort(t *testing.T) {
	auditJanuary := func(s *simulation) []string {
		p := builder.Policy("team-a", "default", []string{"trivy"})
		p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: highDays}
		s.api.create(p)
		s.advisories = []*advisory{{id: "CVE-2025-2", pkg: "zlib", severity: high}}
		s.addWorkload("team-a", "unfixed", "zlib")
		s.publishKEV()

		s.startAudit()
		s.fixCompletely()
		s.runFor(31 * day)
		return s.finishAudit()
	}

	g := NewWithT(t)
	g.Expect(auditJanuary(newSimulation(t, 0))).To(BeEmpty())

	short := newSimulation(t, 0)
	short.retention = 30 * day
	g.Expect(auditJanuary(short)).To(ConsistOf(
		MatchRegexp(`2026-02-01, lacks .*clean.* Fixed`), MatchRegexp(`2026-02-01, warns: .*RETENTION`),
		MatchRegexp(`2026-05-02, lacks .*clean.* Fixed`), MatchRegexp(`2026-05-02, warns: .*RETENTION`)))
}
