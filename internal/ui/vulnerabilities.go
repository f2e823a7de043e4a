// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/triage"
)

var vulnerabilityStates = []option{
	{"open", "Open"},
	{"exploited", "Exploited"},
	{"overdue", "Overdue"},
	{"new", "New this week"},
	{"fixed", "Fixed this week"},
	{"suppressed", "Suppressed"},
	{"all", "All"},
}

type vulnerabilitiesPage struct {
	paged[*triage.Vulnerability]
	Tally triage.Tally
}

func buildVulnerabilities(_ context.Context, v *view) (any, error) {
	w := v.window()
	includes := func(d *triage.Detail) bool {
		return d.IsVulnerability && w.HasState(d.Record, v.State) && v.includesRank(d.Rank) && v.includesFix(d.HasFix()) && v.matchesDetail(d)
	}
	if v.Action() == "" {
		return v.listVulnerabilities(v.selectDetails(includes))
	}
	cleared := sets.New[*triage.Detail]()
	for _, a := range triage.ListActions(v.listOpen(), v.Now) {
		if a.Name() == v.Action() {
			cleared.Insert(a.Details...)
		}
	}
	return v.listVulnerabilities(v.selectDetails(func(d *triage.Detail) bool { return cleared.Has(d) && includes(d) }))
}

func (v *view) listVulnerabilities(details []*triage.Detail) (vulnerabilitiesPage, error) {
	type row = *triage.Vulnerability
	all, tally := triage.ListVulnerabilities(details)
	err := sortRows(v, all, map[string]func(a, b row) int{
		"severity":   func(a, b row) int { return cmp.Compare(b.Rank, a.Rank) },
		"id":         func(a, b row) int { return cmp.Compare(b.ID, a.ID) },
		"score":      func(a, b row) int { return cmp.Compare(v.Advisory(b.ID).Score, v.Advisory(a.ID).Score) },
		"containers": func(a, b row) int { return cmp.Compare(b.Containers, a.Containers) },
		"seen":       func(a, b row) int { return b.FirstSeenTime.Compare(a.FirstSeenTime) },
		"due":        func(a, b row) int { return compareDue(a.DueTime, b.DueTime) },
	})
	return vulnerabilitiesPage{paginate(v, all, pageSize, func(item row) row { return item }), tally}, err
}

type vulnerabilityPage struct {
	triage.Advisory
	Rank             findings.Rank
	FirstSeenTime    time.Time
	Exploit          *candorv1alpha1.ExploitedVulnerability
	Packages, Images []string
	triage.Totals
	Occurrences paged[detailRow]
	// Unselected holds the containers whose reports list the ID although no Finding does.
	Unselected paged[matchRow]
	Warnings   []string
}

func buildVulnerability(ctx context.Context, v *view) (any, error) {
	id := strings.TrimSpace(v.query.Get("id"))
	if id == "" {
		return nil, newBadRequest("id: must be a vulnerability, such as CVE-2024-3094.")
	}
	key := history.Key(id)
	details := v.selectDetails(func(d *triage.Detail) bool { return d.ID == id || strings.EqualFold(d.ID, key) })
	occurrences, warnings, err := v.search(ctx, id)
	p := vulnerabilityPage{Warnings: warnings}
	var records []*triage.Record
	recorded := sets.New[[4]string]()
	for _, d := range details {
		one := *d.Record
		one.IDs, id = []string{d.ID}, d.ID
		records, p.Rank, p.Exploit = append(records, &one), max(p.Rank, d.Rank), cmp.Or(p.Exploit, d.Exploit)
		if p.FirstSeenTime.IsZero() || d.FirstSeenTime.Time.Before(p.FirstSeenTime) {
			p.FirstSeenTime = d.FirstSeenTime.Time
		}
		if f := d.Finding; d.Outcome == "" {
			recorded.Insert([4]string{v.clusterOf(v.indexOf(d.Record)), f.Namespace, workloadOf(f), f.Spec.Source.Container})
		}
	}
	occurrences = slices.DeleteFunc(occurrences, func(o triage.Occurrence) bool { return !findings.SameID(o.ID, id) })
	for _, o := range occurrences {
		id, p.Rank = o.ID, max(p.Rank, findings.RankOf(o.Severity))
		p.Packages, p.Images = triage.AddName(p.Packages, o.Package), triage.AddName(p.Images, o.Image)
	}
	v.Title, p.Advisory, p.Totals = id, v.Advisory(id), triage.Window{End: v.Now}.Totals(records)
	slices.SortStableFunc(details, func(a, b *triage.Detail) int { return triage.CompareRecords(a.Record, b.Record) })
	p.Occurrences = paginate(v, details, pageSize, v.newDetailRow)
	p.Unselected = v.listMatchRows(slices.DeleteFunc(occurrences, func(o triage.Occurrence) bool {
		return recorded.Has([4]string{o.Cluster, o.Namespace, o.Workload, o.Container})
	}))
	return p, err
}
