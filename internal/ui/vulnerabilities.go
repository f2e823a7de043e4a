// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"
	"strings"
	"time"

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

func buildVulnerabilities(_ context.Context, v *view) (any, error) {
	var clusters [][]*triage.Record
	for _, x := range v.indexes {
		clusters = append(clusters, v.selectRecords(x, v.hasState))
	}
	all := triage.ListVulnerabilities(clusters, func(id string) bool { return v.matches(id) })
	return paginate(v, all, pageSize, func(item *triage.Vulnerability) *triage.Vulnerability { return item }), nil
}

func (v *view) hasState(r *triage.Record) bool {
	switch v.State {
	case "open":
		return r.IsOpenAt(v.Now)
	case "exploited":
		return r.IsExploited && r.IsOpenAt(v.Now)
	case "overdue":
		return r.IsOverdueAt(v.Now)
	case "new":
		return r.IsNewDuring(v.Now.Add(-week), v.Now)
	case "fixed":
		return r.IsFixedDuring(v.Now.Add(-week), v.Now)
	case "suppressed":
		return r.State(v.Now) == triage.RecordSuppressed
	default:
		return true
	}
}

type vulnerabilityPage struct {
	ID            string
	Rank          findings.Rank
	FirstSeenTime time.Time
	Exploit       *candorv1alpha1.ExploitedVulnerability
	// The counts are numbers of Findings.
	Open, Overdue, Suppressed, Fixed int
	Occurrences                      paged[detailRow]
}

func buildVulnerability(ctx context.Context, v *view) (any, error) {
	p := vulnerabilityPage{ID: strings.TrimSpace(v.query.Get("id"))}
	if p.ID == "" {
		return nil, newBadRequest("id: must be a vulnerability, such as CVE-2024-3094.")
	}
	given, key := p.ID, history.Key(p.ID)
	isSearched := func(id string) bool { return id == given || len(id) == len(key) && strings.EqualFold(id, key) }
	var found []inCluster[*triage.Record]
	for _, x := range v.indexes {
		for _, r := range v.selectRecords(x, func(*triage.Record) bool { return true }) {
			if i := slices.IndexFunc(r.IDs, isSearched); i >= 0 {
				one := *r
				one.IDs = r.IDs[i : i+1]
				found = append(found, inCluster[*triage.Record]{x, &one})
				p.add(&one, v.Now)
			}
		}
	}
	v.Title = p.ID
	slices.SortStableFunc(found, func(a, b inCluster[*triage.Record]) int { return triage.CompareRecords(a.item, b.item) })
	var failure error
	p.Occurrences = paginate(v, found, pageSize, func(r inCluster[*triage.Record]) detailRow {
		details, err := r.index.planner.ListDetails(ctx, r.item.Finding, []*triage.Record{r.item})
		if err != nil {
			failure = err
			return detailRow{}
		}
		return v.newDetailRow(r.index, details[0])
	})
	return p, failure
}

// add counts a Record with one ID.
func (p *vulnerabilityPage) add(r *triage.Record, now time.Time) {
	p.ID, p.Rank = r.IDs[0], max(p.Rank, r.Rank)
	if p.FirstSeenTime.IsZero() || r.FirstSeenTime.Time.Before(p.FirstSeenTime) {
		p.FirstSeenTime = r.FirstSeenTime.Time
	}
	if r.IsExploited {
		exploited := r.Finding.Spec.Evidence.Exploited
		p.Exploit = &exploited[slices.IndexFunc(exploited, func(e candorv1alpha1.ExploitedVulnerability) bool { return e.ID == p.ID })]
	}
	switch r.State(now) {
	case triage.RecordOverdue:
		p.Open, p.Overdue = p.Open+1, p.Overdue+1
	case triage.RecordOpen:
		p.Open++
	case triage.RecordSuppressed:
		p.Suppressed++
	case triage.RecordFixed:
		p.Fixed++
	}
}

// SearchCommand returns the command that searches the reports for an ID.
func (p vulnerabilityPage) SearchCommand() string {
	return "kubectl candor cve -A " + quoteForShell(p.ID)
}
