// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

type searchPage struct {
	Tally           triage.Tally
	Owners          shareList
	Vulnerabilities paged[triage.Match]
	Containers      paged[matchRow]
	// Unscanned holds the matching containers that could not be searched.
	Unscanned paged[triage.ContainerCoverage]
	Hint      string
}

// matchRow is a container that has matches.
type matchRow struct {
	Location      location
	Image         string
	Packages, IDs []string
	IsLastKnown   bool
	// Update is the version that removes the ID. Only the page of a vulnerability sets it.
	Update string
}

func buildSearch(_ context.Context, v *view) (any, error) {
	if v.filter.IsEmpty() {
		return searchPage{}, nil
	}
	occurrences := v.search(v.filter)
	matches, tally := triage.ListMatches(occurrences, v.Advisory)
	unscanned := slices.DeleteFunc(v.Basis.Unscanned(), func(c triage.ContainerCoverage) bool { return !v.matchesContainer(c) })
	return searchPage{
		Tally: tally, Owners: v.listShares(locateOccurrences(occurrences)), Hint: v.filter.DescribeNoMatch(),
		Vulnerabilities: paginate(v, matches, pageSize, func(m triage.Match) triage.Match { return m }),
		Containers:      v.listMatchRows(occurrences),
		Unscanned:       paginate(v, unscanned, pageSize, func(c triage.ContainerCoverage) triage.ContainerCoverage { return c }),
	}, nil
}

// search runs the search of the cve command for the selected clusters, namespace and owner. Its warnings become Gaps of the page.
func (v *view) search(q triage.Query) []triage.Occurrence {
	var all []triage.Occurrence
	for _, x := range v.indexes {
		if err := x.prepareSearch(); err != nil {
			v.Failures = append(v.Failures, fmt.Sprintf("Cluster %s could not be searched: %v.", x.context, err))
			continue
		}
		found := x.planner.Search.Run(q, func(namespace, workload string) bool {
			return v.includesNamespace(namespace) && (v.Owner == "" || x.owners.Of(namespace, workload).MayBe(v.Owner))
		})
		x.owners.AddTo(found.Occurrences)
		for i := range found.Occurrences {
			found.Occurrences[i].Cluster = v.clusterOf(x)
		}
		all = append(all, found.Occurrences...)
		v.Gaps = append(v.Gaps, triage.InCluster(v.clusterOf(x), found.Warnings)...)
	}
	return all
}

// IsSearchComplete reports whether a search without a match proves anything.
func (v *view) IsSearchComplete() bool {
	return len(v.Basis.Containers) > 0 && v.Basis.IsComplete() && len(v.Gaps)+len(v.Failures)+len(v.Basis.Stale) == 0
}

// splitByContainer returns the runs of sorted occurrences that are in one container.
func splitByContainer(occurrences []triage.Occurrence) [][]triage.Occurrence {
	var runs [][]triage.Occurrence
	for start, end := 0, 0; start < len(occurrences); start = end {
		for end < len(occurrences) && occurrences[end].IsInSameContainer(occurrences[start]) {
			end++
		}
		runs = append(runs, occurrences[start:end])
	}
	return runs
}

func locateOccurrence(o triage.Occurrence) location {
	return location{link{Text: o.Workload}, o.Cluster, o.Namespace, o.Container, o.Owner}
}

// locateOccurrences returns the containers of sorted occurrences.
func locateOccurrences(occurrences []triage.Occurrence) []location {
	var locations []location
	for _, run := range splitByContainer(occurrences) {
		locations = append(locations, locateOccurrence(run[0]))
	}
	return locations
}

func (v *view) listMatchRows(occurrences []triage.Occurrence) paged[matchRow] {
	return paginate(v, splitByContainer(occurrences), pageSize, func(run []triage.Occurrence) matchRow {
		first := run[0]
		row := matchRow{Location: locateOccurrence(first), Image: first.Image, IsLastKnown: first.IsLastKnown, Update: first.Update}
		row.Location.URL = v.URL("findings", "cluster", first.Cluster, "namespace", first.Namespace, "q", first.Workload, "state", "all")
		for _, o := range run {
			row.Packages = triage.AddName(row.Packages, strings.TrimSpace(o.Package+" "+o.Installed))
			row.IDs = triage.AddName(row.IDs, o.ID)
		}
		return row
	})
}

// shareList divides containers among their owners, or among their namespaces if there are no owners.
type shareList struct {
	Subject string
	Rows    []shareRow
}

// shareRow links to the current page for one owner or namespace.
type shareRow struct {
	link
	Containers int
}

func (v *view) listShares(locations []location) shareList {
	list, containers := shareList{Subject: "namespace"}, map[string]int{}
	if v.hasOwners() {
		list.Subject = "owner"
	}
	for _, l := range locations {
		if list.Subject == "owner" {
			containers[cmp.Or(l.Owner, triage.NoOwner)]++
		} else {
			containers[l.Namespace]++
		}
	}
	for _, share := range triage.ListShares(containers) {
		text := cmp.Or(triage.Owner(share.Name).Name(), "No known owner")
		list.Rows = append(list.Rows, shareRow{link{text, v.With(list.Subject, share.Name, "page", "")}, share.Containers})
	}
	return list
}

// GlobalSearch returns the text in the search box that every page has.
func (v *view) GlobalSearch() string {
	if v.page.path != "search" {
		return ""
	}
	return v.Search
}
