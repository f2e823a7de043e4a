// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// totalsTable compares owners, namespaces or clusters. It is the argument of the template "totals".
type totalsTable struct {
	// Subject is the heading of the first column, and ID the table's anchor.
	Subject, ID string
	Rows        []totalsRow
	Periods     periodNames
	// IsToday is true if the subjects and the unscanned containers are those of today, although the totals are of an earlier time.
	IsToday bool
	// IsPreview omits the columns that need a history.
	IsPreview bool
}

type totalsRow struct {
	subject
	triage.Totals
	// Unscanned is the number of containers that are not scanned now.
	Unscanned int
	// FixTime is the median, if HasFixes is true.
	FixTime  time.Duration
	HasFixes bool
	// LacksDeadlines is true if Overdue may be too low.
	LacksDeadlines bool
	KnowsExploits  bool
}

// subject names a row. URL shows only its containers.
type subject struct {
	link
	Cluster string
}

// place is what the subjects are made from. cluster is empty if there is only one.
type place struct {
	cluster, namespace string
	owner              triage.Owner
}

func (v *view) subjectByOwner(p place) subject {
	g := subject{link: link{Text: describeOwner(p.owner)}}
	if p.owner != "" {
		g.URL = v.URL("", "owner", string(p.owner))
	}
	return g
}

func (v *view) subjectByNamespace(p place) subject {
	return subject{link{p.namespace, v.URL("", "cluster", p.cluster, "namespace", p.namespace)}, p.cluster}
}

func (v *view) subjectByCluster(p place) subject {
	return subject{link: link{p.cluster, v.URL("", "cluster", p.cluster)}}
}

// listTotalsTables returns a table for each subject that the view has.
func (v *view) listTotalsTables(records []*triage.Record, w triage.Window, names periodNames) []totalsTable {
	var tables []totalsTable
	if len(v.indexes) > 1 {
		tables = append(tables, totalsTable{Subject: "Cluster", ID: "clusters", Rows: v.listTotals(records, w, v.subjectByCluster)})
	}
	if v.hasOwners() {
		tables = append(tables, totalsTable{Subject: "Owner", ID: "owners", Rows: v.listTotals(records, w, v.subjectByOwner)})
	}
	if rows := v.listTotals(records, w, v.subjectByNamespace); len(rows) > 1 {
		tables = append(tables, totalsTable{Subject: "Namespace", ID: "namespaces", Rows: rows, IsPreview: v.IsPreview()})
	}
	for i := range tables {
		tables[i].Periods = names
	}
	return slices.DeleteFunc(tables, func(t totalsTable) bool { return len(t.Rows) == 0 })
}

// listTotals returns a row for each subject that has records or unscanned containers, most urgent first.
func (v *view) listTotals(records []*triage.Record, w triage.Window, subjectOf func(place) subject) []totalsRow {
	bySubject, unscanned := map[subject][]*triage.Record{}, map[subject]int{}
	for _, c := range v.Basis.Unscanned() {
		g := subjectOf(place{c.Cluster, c.Namespace, c.Owner})
		bySubject[g] = nil
		unscanned[g]++
	}
	subjects := map[place]subject{}
	for start, end := 0, 0; start < len(records); start = end {
		first := records[start]
		for end < len(records) && records[end].Finding == first.Finding {
			end++
		}
		p := place{v.clusterOf(v.indexOf(first)), first.Finding.Namespace, triage.OwnerOf(first.Finding)}
		if _, isKnown := subjects[p]; !isKnown {
			subjects[p] = subjectOf(p)
		}
		bySubject[subjects[p]] = append(bySubject[subjects[p]], records[start:end]...)
	}
	var rows []totalsRow
	for g, records := range bySubject {
		row := totalsRow{subject: g, Totals: w.OccurrenceTotals(records), Unscanned: unscanned[g], KnowsExploits: v.KnowsExploits()}
		row.FixTime, row.HasFixes = triage.MedianFixTime(records, w)
		row.LacksDeadlines = v.LacksDeadlines() && slices.ContainsFunc(records, func(r *triage.Record) bool { return v.indexOf(r).lacksDeadlines })
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b totalsRow) int {
		return cmp.Or(
			b.Exploited.Occurrences-a.Exploited.Occurrences, b.Overdue.Occurrences-a.Overdue.Occurrences, b.Open.Occurrences-a.Open.Occurrences,
			cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Text, b.Text))
	})
	return rows
}
