// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const week = 7 * day

// periodNames names the two parts of a triage.Window, such as "this week" and "since Mar 1, 2026".
type periodNames struct{ Recent, Whole string }

type overview struct {
	triage.Summary
	Periods periodNames
	// OpenBefore is the number of open occurrences when the recent changes began. It is zero if the history is shorter.
	OpenBefore   int
	Chart        *chart
	FixTimes     []fixTimeRow
	HasDeadlines bool
	// WasAnyOpen is true if a vulnerability was open in the period, even if only between two of the chart's days.
	WasAnyOpen bool
	// SharedExploits counts the exploited IDs that some containers have without a Finding.
	SharedExploits int
}

type overviewPage struct {
	overview
	todoSection
	Tables []totalsTable
	Fixes  recentFixes
	// Losses describes the deleted records that affect the statistics.
	Losses []string
}

type problemRow struct {
	*triage.Problem
	Location location
	Reasons  []reason
	Image    string
	// Ending is nil unless the Finding has ended.
	Ending *triage.Ending
}

// reason is a part of the result of Problem.Describe.
type reason struct {
	Text     string
	IsUrgent bool
}

type fixTimeRow struct {
	triage.FixTime
	// Bar and Mark are the positions of the median and of the shortest deadline.
	Bar, Mark     string
	OnTimePercent int
}

// SetsDeadlines reports whether a policy for the selected namespace sets deadlines, even if no vulnerability has one.
func (v *view) SetsDeadlines() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool {
		policies := x.Policies.All()
		if v.Namespace != "" {
			policies = x.Policies.For(findings.Identity{Namespace: v.Namespace})
		}

		// A team can usually not read a ClusterSignalPolicy, but its Findings record the deadlines.
		hasDeadlines := func(f *candorv1alpha1.Finding) bool {
			return describeDeadlines(deadline.RecordedAt(f, time.Time{})) != ""
		}
		return describeDeadlines(policies) != "" || slices.ContainsFunc(v.listIncluded(x), hasDeadlines)
	})
}

// window returns the period of the overview.
func (v *view) window() triage.Window {
	return triage.Window{Start: v.Now.Add(-history.DefaultRetention), Recent: v.Now.Add(-week), End: v.Now}
}

func buildOverview(_ context.Context, v *view) (any, error) {
	known, query := v.indexes[0].overviews, v.query.Encode()
	if known == nil {
		return v.computeOverview(), nil
	}
	page, isKnown := known.Get(query)
	if !isKnown {
		page = v.computeOverview()
		known.Add(query, page)
	}
	return page, nil
}

func (v *view) computeOverview() overviewPage {
	awaitTodo := start(v.listTodo) // takes as long as the rest
	records := v.listRecords()
	w, losses := v.recordedWindow()
	names := periodNames{Recent: "this week", Whole: "since " + formatDate(w.Start)}

	summary := summarize(records, w, names)
	tables := v.listTotalsTables(records, w, names)
	todo := awaitTodo()
	summary.SharedExploits = len(todo.SharedExploits)
	return overviewPage{summary, todoSection{todo}, tables, v.listRecentFixes(records, w), losses}
}

// recordedWindow shortens the window to the time for which no Finding has expired, but not below a week. Complete fixes expire first, so
// the remaining ones would look slower than they were. It also describes what is missing.
func (v *view) recordedWindow() (triage.Window, []string) {
	w := v.window()
	c := v.completeness()
	recorded := latest(w.Start, cmp.Or(c.Start, w.End))

	w.Start = latest(recorded, c.ExpiredUntil)
	if w.Start.After(w.Recent) {
		w.Start = w.Recent
	}

	losses := describeLosses(c, latest(w.Start, recorded))
	if w.Start.After(recorded) {
		losses = append(losses, fmt.Sprintf(
			"The trend and the times to fix start on %s, because Candor may have deleted Findings that ended earlier.", formatDate(w.Start)))
	}
	return w, losses
}

// start runs compute in the background, and returns a function that waits for its result. That function repeats a panic, so that the panic
// fails one request instead of ending the process.
func start[T any](compute func() T) func() T {
	await := sync.OnceValue(compute)
	go func() {
		defer func() { _ = recover() }()
		await()
	}()
	return await
}

// listRecords returns the Records of the selected vulnerabilities, sorted by container.
func (v *view) listRecords() []*triage.Record {
	var byFinding [][]*triage.Record
	for _, x := range v.indexes {
		for _, details := range x.details {
			if f := details[0].Finding; v.includes(f) {
				byFinding = append(byFinding, x.recordsOf(f))
			}
		}
	}
	return slices.DeleteFunc(slices.Concat(byFinding...), func(r *triage.Record) bool { return !r.IsVulnerability })
}

// recordsOf returns the distinct Records of the details, in their order.
func recordsOf(details []*triage.Detail) []*triage.Record {
	var records []*triage.Record
	for _, d := range details {
		if d.ID == d.IDs[0] {
			records = append(records, d.Record)
		}
	}
	return records
}

func summarize(records []*triage.Record, w triage.Window, names periodNames) overview {
	o := overview{Summary: triage.Summarize(records, w), Periods: names}
	o.Chart = newChart(o.Days)
	o.WasAnyOpen = slices.ContainsFunc(records, func(r *triage.Record) bool { return !r.Suppressed && r.IsPresentDuring(w.Start, w.End) })
	if i := slices.IndexFunc(o.Days, func(d triage.Day) bool { return d.Time.Equal(w.Recent) }); i >= 0 {
		o.OpenBefore = o.Days[i].Total()
	}

	for _, t := range o.Summary.FixTimes {
		scale := max(t.Median, t.MinDeadline, time.Hour) * 5 / 4
		o.HasDeadlines = o.HasDeadlines || t.MinDeadline > 0 || t.ExploitedDeadline > 0 || t.WithDeadline > 0
		o.FixTimes = append(o.FixTimes, fixTimeRow{
			FixTime: t, Bar: formatPercent(t.Median, scale), Mark: formatPercent(t.MinDeadline, scale),
			OnTimePercent: 100 * t.OnTime / max(t.WithDeadline, 1),
		})
	}
	return o
}

func compareUrgency(a, b inCluster[*triage.Problem]) int {
	return triage.CompareUrgency(a.item, b.item)
}

func (v *view) newProblemRow(p inCluster[*triage.Problem]) problemRow {
	f := p.item.Resource()
	row := problemRow{Problem: p.item, Location: v.locate(p.index, f), Image: triage.ImageOf(f), Ending: triage.EndingOf(f)}
	urgent := 0 // the urgent reasons come first
	for _, applies := range []bool{len(p.item.Exploited) > 0, p.item.IsOverdue} {
		if applies && p.item.State() == candorv1alpha1.FindingOpen {
			urgent++
		}
	}
	for i, text := range strings.Split(p.item.Describe(p.index.Time), "; ") {
		row.Reasons = append(row.Reasons, reason{text, i < urgent})
	}
	return row
}
