// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"path"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxReportRows is the length of each of the report's lists of entries. The CSV file has all of them.
const maxReportRows = 100

// stateMeanings explains the states of the CSV file, in the order of the report.
var stateMeanings = []stateTotal{
	{State: triage.RecordOverdue, Meaning: "Open, and past its deadline"},
	{State: triage.RecordOpen, Meaning: "Open, and within its deadline or without one"},
	{State: triage.RecordState(candorv1alpha1.OutcomeStale), Meaning: "The scanner no longer confirms it, and nothing shows that it was fixed"},
	{State: triage.RecordSuppressed, Meaning: "Present, and covered by a Suppression"},
	{State: triage.RecordFixed, Meaning: "A later scan no longer finds it"},
	{State: triage.RecordFixedWhileSuppressed, Meaning: "Fixed, but not counted as a fix"},
	{State: triage.RecordState(candorv1alpha1.OutcomeWorkloadGone), Meaning: "The workload or the container was removed without a fix"},
	{State: triage.RecordState(candorv1alpha1.OutcomeOutOfPolicy), Meaning: "No policy selects it any longer, so it can still be present"},
	{State: stateNoFinding, Meaning: "A report lists it, but no Finding does"},
}

// stateTotal counts the CSV file's vulnerabilities in one state.
type stateTotal struct {
	State   triage.RecordState
	Meaning string
	Counts  triage.Counts
	// LastKnown is the number of stale rows that count as open.
	LastKnown int
}

// stateTotals is the argument of the template "report-states".
type stateTotals struct {
	// Ranks has the severities of the rows, most severe first.
	Ranks []findings.Rank
	Rows  []stateTotal
	Sum   triage.Counts
}

func (e *Export) countStates(vulnerabilities []*triage.Detail) stateTotals {
	t := stateTotals{Rows: slices.Clone(stateMeanings)}
	add := func(state triage.RecordState, rank findings.Rank) *stateTotal {
		i := slices.IndexFunc(t.Rows, func(row stateTotal) bool { return row.State == state })
		if i < 0 {
			i, t.Rows = len(t.Rows), append(t.Rows, stateTotal{State: state})
		}
		t.Rows[i].Counts[rank]++
		t.Sum[rank]++
		return &t.Rows[i]
	}

	for _, d := range vulnerabilities {
		if row := add(d.State(e.End), d.Rank); d.IsLastKnown && !d.Suppressed {
			row.LastKnown++
		}
	}
	for _, o := range e.unrecorded {
		add(stateNoFinding, findings.RankOf(o.Severity))
	}

	t.Rows = slices.DeleteFunc(t.Rows, func(row stateTotal) bool { return row.Counts.Total() == 0 })
	for rank, n := range slices.Backward(t.Sum[:]) {
		if n > 0 {
			t.Ranks = append(t.Ranks, findings.Rank(rank))
		}
	}
	return t
}

// dateRange spans some times. The zero value has none.
type dateRange struct{ First, Last time.Time }

func (r *dateRange) add(t time.Time) {
	if !t.IsZero() && (r.First.IsZero() || t.Before(r.First)) {
		r.First = t
	}
	r.Last = latest(r.Last, t)
}

// IsOneDay reports whether all times have the same date.
func (r dateRange) IsOneDay() bool { return r.First.Truncate(day).Equal(r.Last.Truncate(day)) }

// groupKey holds what the rows of an entryGroup have in common.
type groupKey struct {
	ID, FixedBy string
	State       triage.RecordState
	IsLastKnown bool
	// Location is set if the group is limited to one container.
	Location location
}

// entryGroup combines the rows of the CSV file that have the same ID and state, and the same fixing image.
type entryGroup struct {
	groupKey
	Advisory    triage.Advisory
	Rank        findings.Rank
	IsExploited bool
	// Title is set for an ID that is no vulnerability, if all rows agree on it.
	Title string
	// Rows counts the rows, and Late those that were overdue at the end of the period or when they were closed.
	Rows, Late int
	// Automatic counts the rows whose fix Candor has merged itself.
	Automatic                  int
	FirstSeen, Due, Closed     dateRange
	Workloads, Packages, Rules []string
}

// entryList is a section of the report.
type entryList struct {
	Title  string
	Groups []*entryGroup
	// Rows counts the section's rows in the CSV file, and Omitted those that are in none of the Groups.
	Rows, Omitted int
}

// listEntries returns the sections about the rows. It omits those that are empty.
func (e *Export) listEntries(details []*triage.Detail) []entryList {
	const open, suppressed, fixed, closed, other, unscanned = 0, 1, 2, 3, 4, 5
	lists := []entryList{
		open: {Title: "Open at the end of the period"}, suppressed: {Title: "Suppressed at the end of the period"},
		fixed: {Title: "Fixed in the period"}, closed: {Title: "Closed without a fix in the period"},
		other: {Title: "Other problems in the period"}, unscanned: {Title: "Containers not scanned in the period"},
	}

	type sectionKey struct {
		section int
		groupKey
	}
	groups := map[sectionKey]*entryGroup{}
	for byFinding := range triage.SplitByFinding(details) {
		place := e.view.locate(e.view.indexOf(byFinding[0].Record), byFinding[0].Finding)
		workload := path.Join(place.Cluster, place.Namespace, byFinding[0].Finding.Spec.Source.Name)
		for _, d := range byFinding {
			key := sectionKey{groupKey: groupKey{ID: d.ID, FixedBy: d.FixedBy, State: d.State(e.End), IsLastKnown: d.IsLastKnown}}
			switch {
			case isUnscanned(d):
				key.section, key.ID = unscanned, formatCause(d.ID)
			case !d.IsVulnerability:
				key.section = other
			case d.IsFixed():
				key.section = fixed
			case !d.IsCurrent():
				key.section = closed
			case d.Suppressed:
				key.section = suppressed
			}
			if e.id() != "" || isUnscanned(d) {
				key.Location = place
			}

			list, g := &lists[key.section], groups[key]
			if g == nil {
				g = &entryGroup{groupKey: key.groupKey}
				groups[key], list.Groups = g, append(list.Groups, g)
			}
			g.add(d, workload, e.End)
			if e.findMerge(d.Record).Merger == candorv1alpha1.MergerCandor {
				g.Automatic++
			}
			list.Rows++
		}
	}

	for i := range lists {
		e.keepMostUrgent(&lists[i])
	}
	return slices.DeleteFunc(lists, func(list entryList) bool { return list.Rows == 0 })
}

func (g *entryGroup) add(d *triage.Detail, workload string, end time.Time) {
	g.Rank, g.IsExploited, g.Rows = max(g.Rank, d.Rank), g.IsExploited || d.IsExploited, g.Rows+1
	g.FirstSeen.add(d.FirstSeenTime.Time)
	g.Due.add(d.Deadline.Due)
	g.Closed.add(d.ClosedTime.Time)
	if !d.IsCurrent() {
		end = d.ClosedTime.Time
	}
	if due := d.Deadline.Due; !due.IsZero() && due.Before(end) {
		g.Late++
	}

	if n := len(g.Workloads); n == 0 || g.Workloads[n-1] != workload {
		g.Workloads = append(g.Workloads, workload)
	}
	for _, entry := range d.Entries {
		g.Packages = triage.AddName(g.Packages, entry.Package)
	}
	if !d.IsVulnerability && len(d.Entries) > 0 {
		title := cmp.Or(d.Entries[0].Title, d.Entries[0].Message)
		if g.Rows > 1 && title != g.Title { // A message can be about one resource.
			title = ""
		}
		g.Title = title
	}
	for _, decision := range d.Decisions {
		g.Rules = triage.AddName(g.Rules, decision.Source)
	}
	if d.MayLackDecisions {
		g.Rules = triage.AddName(g.Rules, "an unknown rule")
	}
}

// keepMostUrgent sorts a list's groups, cuts it, and adds the advisories.
func (e *Export) keepMostUrgent(list *entryList) {
	urgency := func(g *entryGroup) int {
		switch {
		case g.IsExploited:
			return 2
		case g.Late > 0:
			return 1
		default:
			return 0
		}
	}
	slices.SortStableFunc(list.Groups, func(a, b *entryGroup) int {
		return cmp.Or(urgency(b)-urgency(a), cmp.Compare(b.Rank, a.Rank), b.Rows-a.Rows, cmp.Compare(a.ID, b.ID))
	})

	list.Groups, list.Omitted = list.Groups[:min(len(list.Groups), maxReportRows)], list.Rows
	for _, g := range list.Groups {
		list.Omitted -= g.Rows
		g.Advisory = e.view.Advisory(g.ID)
	}
}
