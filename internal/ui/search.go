// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/triage"
)

type searchPage struct {
	Tally           triage.Tally
	Vulnerabilities paged[triage.Match]
	Containers      paged[matchRow]
	// Unscanned holds the matching containers that could not be searched.
	Unscanned []triage.ContainerCoverage
	Warnings  []string
	Hint      string
}

// matchRow is a container that has matches.
type matchRow struct {
	Location      location
	Image         string
	Packages, IDs []string
}

func buildSearch(ctx context.Context, v *view) (any, error) {
	q := triage.ParseQuery(v.Search)
	if q.IsEmpty() {
		return searchPage{}, nil
	}
	occurrences, warnings, err := v.search(ctx, v.Search)
	matches, tally := triage.ListMatches(occurrences, v.Advisory)
	return searchPage{
		Tally: tally, Vulnerabilities: paginate(v, matches, pageSize, func(m triage.Match) triage.Match { return m }),
		Containers: v.listMatchRows(occurrences), Warnings: warnings, Hint: q.DescribeNoMatch(),
		Unscanned: slices.DeleteFunc(v.Basis.Unscanned(), func(c triage.ContainerCoverage) bool { return !q.MatchesText(c.Workload(), c.Image) }),
	}, err
}

// search runs the search of the cve command in the selected clusters and namespace.
func (v *view) search(ctx context.Context, text string) (all []triage.Occurrence, warnings []string, err error) {
	for _, x := range v.indexes {
		occurrences, gaps, err := x.planner.Search.Run(ctx, triage.ParseQuery(text).WithRenamedIDs(x.Findings), x.Findings, x.Time)
		if err != nil {
			return nil, nil, err
		}
		for _, o := range x.owners.Select(occurrences) {
			if o.Cluster = v.clusterOf(x); v.includesNamespace(o.Namespace) && x.owners.Of(o.Namespace, o.Workload).MayBe(v.Owner) {
				all = append(all, o)
			}
		}
		warnings = append(warnings, triage.InCluster(v.clusterOf(x), gaps)...)
	}
	return all, warnings, nil
}

func (v *view) listMatchRows(occurrences []triage.Occurrence) paged[matchRow] {
	var rows []matchRow
	for i, o := range occurrences {
		if i == 0 || !o.IsInSameContainer(occurrences[i-1]) {
			address := v.URL("findings", "cluster", o.Cluster, "namespace", o.Namespace, "q", o.Workload, "state", "all")
			rows = append(rows, matchRow{Location: location{link{o.Workload, address}, o.Cluster, o.Namespace, o.Container}, Image: o.Image})
		}
		row, text := &rows[len(rows)-1], strings.TrimSpace(o.Package+" "+o.Installed)
		row.Packages, row.IDs = triage.AddName(row.Packages, text), triage.AddName(row.IDs, o.ID)
	}
	return paginate(v, rows, pageSize, func(row matchRow) matchRow { return row })
}

// GlobalSearch returns the text in the search box that every page has.
func (v *view) GlobalSearch() string {
	if v.page.path != "search" {
		return ""
	}
	return v.Search
}
