// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

// ownerRow is a row of the template "owners". It covers all selected clusters.
type ownerRow struct {
	link
	triage.Totals
	// Unscanned is the number of containers that are not scanned now.
	Unscanned int
	// FixTime is the median, if HasFixes is true.
	FixTime        time.Duration
	HasFixes       bool
	LacksDeadlines bool
}

// includes reports whether a Finding has the selected namespace and owner.
func (v *view) includes(f *candorv1alpha1.Finding) bool {
	return v.includesNamespace(f.Namespace) && triage.OwnerOf(f).MayBe(v.Owner)
}

// listOpenFindings returns copies of x's open and suppressed Findings that have the selected namespace and owner.
func (v *view) listOpenFindings(x *index) []candorv1alpha1.Finding {
	return slices.DeleteFunc(x.listOpen(v.Namespace), func(f candorv1alpha1.Finding) bool { return !v.includes(&f) })
}

func (v *view) hasOwners() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return x.hasOwners })
}

func describeOwner(owner triage.Owner) string {
	if owner == "" {
		return "Owner unknown"
	}
	return cmp.Or(owner.Name(), "No owner")
}

// ownerFilter returns the drop-down list of owners.
func (v *view) ownerFilter() filter {
	owners := sets.New(triage.Owner(v.Owner))
	for _, x := range v.indexes {
		for i := range x.Findings {
			owners.Insert(triage.OwnerOf(&x.Findings[i]))
		}
		for _, c := range x.basis.Containers {
			owners.Insert(c.Owner)
		}
	}
	options := []option{{"", "All"}}
	for _, owner := range sets.List(owners.Delete("")) {
		options = append(options, option{string(owner), describeOwner(owner)})
	}
	return filter{"owner", "Owner", v.Owner, options}
}

// listOwners returns the totals of each owner that has records or unscanned containers, most urgent first.
func (v *view) listOwners(records []*triage.Record, w triage.Window, basis triage.Basis) []ownerRow {
	if !v.hasOwners() {
		return nil
	}
	byOwner, unscanned := map[triage.Owner][]*triage.Record{}, map[triage.Owner]int{}
	for _, c := range basis.Unscanned() {
		unscanned[c.Owner]++
		byOwner[c.Owner] = nil
	}
	for _, r := range records {
		owner := triage.OwnerOf(r.Finding)
		byOwner[owner] = append(byOwner[owner], r)
	}
	var rows []ownerRow
	for owner, records := range byOwner {
		row := ownerRow{link: link{Text: describeOwner(owner)}, Totals: w.Totals(records), Unscanned: unscanned[owner]}
		if owner != "" {
			row.URL = v.URL("", "owner", string(owner))
		}
		row.FixTime, row.HasFixes = triage.MedianFixTime(records, w)
		row.LacksDeadlines = slices.ContainsFunc(records, func(r *triage.Record) bool { return v.indexOf(r).lacksDeadlines })
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b ownerRow) int { return cmp.Or(compareTotals(a.Totals, b.Totals), cmp.Compare(a.Text, b.Text)) })
	return rows
}

// ownerTable is the argument of the template "owners".
type ownerTable struct {
	Rows []ownerRow
	// HasCoverage is false if the unscanned containers are not known.
	HasCoverage bool
}
