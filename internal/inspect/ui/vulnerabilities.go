// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

var vulnerabilityStates = []option{
	{string(triage.StateOpen), "Open"},
	{string(triage.StateExploited), "Exploited"},
	{string(triage.StateOverdue), "Overdue"},
	{string(triage.StateLastKnown), "Last known"},
	{string(triage.StateNew), "New this week"},
	{string(triage.StateFixed), "Fixed this week"},
	{string(triage.StateSuppressed), "Suppressed"},
	{string(triage.StateAll), "All"},
}

type vulnerabilitiesPage struct {
	paged[*triage.Vulnerability]
	Tally triage.Tally
	// Owners and Containers are set only if the list is limited to an action, an exception or an image's fixes.
	Owners     shareList
	Containers paged[matchRow]
}

func buildVulnerabilities(_ context.Context, v *view) (any, error) {
	w, matches, exception := v.window(), v.matchSearch(), v.Exception()
	details := v.selectDetails(func(d *triage.Detail) bool {
		return d.IsVulnerability && w.HasState(d.Record, triage.State(v.State)) && v.includesRank(d.Rank) &&
			(v.Fix == "" || v.includesFix(d.HasFix())) && (exception == "" || isHiddenBy(d, exception)) && matches(d)
	})
	if image := v.FixedBy(); image != "" {
		details = slices.DeleteFunc(details, func(d *triage.Detail) bool { return d.FixedBy != image })
	}
	if v.Action() != "" {
		cleared := sets.New(v.selectAction()...)
		details = slices.DeleteFunc(details, func(d *triage.Detail) bool { return !cleared.Has(d) })
	}
	p, err := v.listVulnerabilities(details)
	if v.Action() != "" || exception != "" || v.FixedBy() != "" {
		p.Owners = v.listShares(v.locateDetails(details))
		p.Containers = paginateList(v, "containers", slices.Collect(triage.SplitByFinding(details)), pageSize, v.newFindingRow)
	}
	return p, err
}

// newFindingRow describes the details of one Finding.
func (v *view) newFindingRow(details []*triage.Detail) matchRow {
	first := details[0]
	row := matchRow{Location: v.locate(v.indexOf(first.Record), first.Finding), Image: first.Image.Name, IsLastKnown: first.IsLastKnown}
	for _, d := range details {
		row.IDs = append(row.IDs, d.ID)
		for _, e := range d.Entries {
			row.Packages = triage.AddName(row.Packages, strings.TrimSpace(e.Package+" "+e.Installed))
		}
	}
	return row
}

// locateDetails returns the containers of sorted details, without links.
func (v *view) locateDetails(details []*triage.Detail) []location {
	var locations []location
	for i, d := range details {
		if f := d.Finding; i == 0 || !d.IsInSameContainer(details[i-1].Record) {
			cluster := v.clusterOf(v.indexOf(d.Record))
			locations = append(locations, location{link{Text: workloadOf(f)}, cluster, f.Namespace, f.Spec.Source.Container, f.Owner()})
		}
	}
	return locations
}

func (v *view) listVulnerabilities(details []*triage.Detail) (vulnerabilitiesPage, error) {
	type row = *triage.Vulnerability
	all, tally := triage.ListVulnerabilities(details, v.Now)
	err := sortRows(v, all, map[string]func(a, b row) int{
		"severity":   func(a, b row) int { return cmp.Compare(b.Rank, a.Rank) },
		"id":         func(a, b row) int { return cmp.Compare(b.ID, a.ID) },
		"score":      func(a, b row) int { return cmp.Compare(v.Advisory(b.ID).Score, v.Advisory(a.ID).Score) },
		"containers": func(a, b row) int { return cmp.Compare(b.Containers, a.Containers) },
		"seen":       func(a, b row) int { return b.FirstSeenTime.Compare(a.FirstSeenTime) },
		"due":        func(a, b row) int { return compareDue(a.DueTime, b.DueTime) },
	})
	return vulnerabilitiesPage{paged: paginateList(v, "vulnerabilities", all, pageSize, func(item row) row { return item }), Tally: tally}, err
}
