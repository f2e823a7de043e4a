// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	// maxUpdateFindings is the number of an update's Findings that are not folded.
	maxUpdateFindings = 2
	// maxCompleted is the number of completed updates on the page.
	maxCompleted = 10
)

var updateStates = []option{
	{"all", "All"},
	{string(nextstep.Ready), nextstep.Ready.Label()},
	{string(nextstep.Waiting), nextstep.Waiting.Label()},
	{string(nextstep.Blocked), nextstep.Blocked.Label()},
	{string(nextstep.NeedsPerson), nextstep.NeedsPerson.Label()},
	{string(nextstep.Declined), nextstep.Declined.Label()},
}

type updatesPage struct {
	paged[*update]
	// States counts the rows of each state, regardless of the state filter.
	States []stateCount
	// IsIncomplete is true if the user cannot list all ImageUpdates.
	IsIncomplete bool
	// LacksPolicies is true if the user cannot tell whether a policy enables fixes.
	LacksPolicies bool
	// Completed holds the latest completed updates, and OtherCompleted counts the rest.
	Completed      []completedUpdate
	OtherCompleted int
}

// completedUpdate is a triage.CompletedUpdate with its links.
type completedUpdate struct {
	*triage.CompletedUpdate
	Locations []location
	Others    []location
}

type stateCount struct {
	option
	Count int
}

// update is an UpdateRow with its links.
type update struct {
	*triage.UpdateRow
	Locations []location
	// Others holds the Findings that Locations omits. The page folds them.
	Others []location

	now time.Time
}

// NextStep returns the whole step, because a page has room.
func (u *update) NextStep() nextstep.Sentences { return u.Sentences(u.now) }

// IsReady reports whether the pull request can be merged.
func (u *update) IsReady() bool { return u.State == nextstep.Ready }

// Class returns the style of the state.
func (u *update) Class() string {
	if u.State == nextstep.Waiting && u.DescribeObjection() != "" { // it waits for another release
		return "warning"
	}
	return map[nextstep.State]string{nextstep.Ready: "good", nextstep.Blocked: "bad", nextstep.NeedsPerson: "warning"}[u.State]
}

func buildUpdates(_ context.Context, v *view) (any, error) {
	rows := v.listUpdates()
	if v.Search != "" {
		matching := v.findMatchingFindings(func(d *triage.Detail) bool { return d.IsOpenVulnerability() })
		rows = slices.DeleteFunc(rows, func(r inCluster[*triage.UpdateRow]) bool {
			return !v.matches(r.item.Title()) && !slices.ContainsFunc(r.item.Findings, func(f *candorv1alpha1.Finding) bool { return matching[f] })
		})
	}
	byState := map[string][]inCluster[*triage.UpdateRow]{"all": rows}
	for _, r := range rows {
		byState[string(r.item.State)] = append(byState[string(r.item.State)], r)
	}
	p := updatesPage{
		paged:        paginate(v, byState[v.State], pageSize, v.newUpdate),
		IsIncomplete: slices.ContainsFunc(v.indexes, func(x *index) bool { return x.Lacks.Has(load.Updates) }),
	}
	p.LacksPolicies = slices.ContainsFunc(v.indexes, func(x *index) bool { return x.LacksPolicies() })
	if v.Search == "" && v.State == "all" {
		completed := v.listCompletedUpdates()
		p.Completed = completed[:min(len(completed), maxCompleted)]
		p.OtherCompleted = len(completed) - len(p.Completed)
	}

	causes := nextstep.Causes{}
	for _, u := range p.Rows {
		u.Step = causes.Shorten(u.Step, u.Title())
	}
	for _, state := range updateStates[1:] {
		if n := len(byState[state.Value]); n > 0 {
			p.States = append(p.States, stateCount{state, n})
		}
	}
	return p, nil
}

// listUpdates returns the updates of the selected clusters, namespace and owner, most urgent first.
func (v *view) listUpdates() []inCluster[*triage.UpdateRow] {
	var rows []inCluster[*triage.UpdateRow]
	for _, x := range v.indexes {
		for _, row := range triage.ListUpdates(x.Updates, v.listIncluded(x), v.Now) {
			rows = append(rows, inCluster[*triage.UpdateRow]{x, row})
		}
	}
	slices.SortStableFunc(rows, func(a, b inCluster[*triage.UpdateRow]) int { return triage.CompareUpdates(a.item, b.item) })
	return rows
}

// listCompletedUpdates is like listUpdates for the completed ones, of which the latest comes first.
func (v *view) listCompletedUpdates() []completedUpdate {
	var rows []completedUpdate
	for _, x := range v.indexes {
		for _, u := range triage.ListCompletedUpdates(x.Updates, v.listIncluded(x), v.Now) {
			row := completedUpdate{CompletedUpdate: u}
			row.Locations, row.Others = v.locateFirst(x, u.Findings)
			rows = append(rows, row)
		}
	}
	slices.SortStableFunc(rows, func(a, b completedUpdate) int {
		return triage.CompareCompletedUpdates(a.CompletedUpdate, b.CompletedUpdate)
	})
	return rows
}

// listIncluded returns a cluster's Findings that have the selected namespace and owner.
func (v *view) listIncluded(x *index) []*candorv1alpha1.Finding {
	var included []*candorv1alpha1.Finding
	for i := range x.Findings {
		if f := &x.Findings[i]; v.includes(f) {
			included = append(included, f)
		}
	}
	return included
}

func (v *view) newUpdate(r inCluster[*triage.UpdateRow]) *update {
	u := &update{UpdateRow: r.item, now: v.Now}
	u.Locations, u.Others = v.locateFirst(r.index, u.Findings)
	return u
}

// locateFirst links to the Findings of an update, and separates the first ones from the others.
func (v *view) locateFirst(x *index, list []*candorv1alpha1.Finding) (first, others []location) {
	var locations []location
	for _, f := range list {
		locations = append(locations, v.locate(x, f))
	}
	return fold(locations, maxUpdateFindings)
}

// findUpdate returns the update of a Finding's image, or nil.
func (v *view) findUpdate(x *index, f *candorv1alpha1.Finding) *update {
	u := x.updates.For(f)
	if u == nil {
		return nil
	}
	return &update{UpdateRow: triage.NewUpdateRow(u.Resource, u.Step), now: v.Now}
}
