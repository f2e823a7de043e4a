// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

type searchPage struct {
	Tally           triage.Tally
	Owners          shareList
	Vulnerabilities paged[triage.Match]
	Containers      paged[matchRow]
	// Unscanned holds the matching containers that could not be searched.
	Unscanned paged[coverageRow]

	// Ignored is set if only the IDs in the text were searched.
	Ignored string
	Hint    string
	// InstalledCommand searches the packages that have no vulnerability.
	InstalledCommand string
}

// matchRow is a container that has matches.
type matchRow struct {
	Location      location
	Image         string
	Packages, IDs []string
	// Suppressed holds those of the IDs that a Finding of the container records as suppressed.
	Suppressed  []string
	IsLastKnown bool
	// Update is the version that removes the ID, and Reason explains why no Finding lists it. Only the page of a vulnerability sets them.
	Update, Reason string
}

func buildSearch(_ context.Context, v *view) (any, error) {
	if v.filter.IsEmpty() {
		return searchPage{}, nil
	}
	query := v.filter.WithIDsAlone()
	p := searchPage{Ignored: v.filter.DescribeIgnoredWords(), Hint: query.DescribeNoMatch(), InstalledCommand: v.formatInstalledCommand()}

	found := v.search(query)
	v.checkSpelling(found)
	if len(found) == 0 && len(v.Failures) == 0 {
		v.checkNames(query.ListNames())
	}

	matches, tally := triage.ListMatches(found, v.Advisory)
	p.Tally = tally
	p.Owners = v.listShares(locateOccurrences(found))
	p.Vulnerabilities = paginateList(v, "vulnerabilities", matches, pageSize, func(m triage.Match) triage.Match { return m })
	p.Containers = paginateList(v, "containers", splitByContainer(found), pageSize, v.newMatchRow)

	unscanned := slices.DeleteFunc(v.Basis.Unscanned(), func(c triage.ContainerCoverage) bool { return !v.matchesContainer(c) })
	p.Unscanned = paginateList(v, "unscanned", unscanned, pageSize, v.newCoverageRow)
	return p, nil
}

// checkSpelling reports a malformed CVE ID or a range of versions, which would otherwise read as an all-clear.
func (v *view) checkSpelling(found []triage.Occurrence) {
	ids := make([]string, len(found))
	for i := range found {
		ids[i] = found[i].ID
	}

	if id := triage.FindMistypedCVE(v.Search, ids); id != "" {
		v.Failures = append(v.Failures, id+" is not a CVE ID. Check that it has a year and at least four more digits, as in CVE-2024-3094.")
	}
	if err := triage.CheckVersions(v.Search, ids); err != nil {
		v.Failures = append(v.Failures, err.Error()+".")
	}
}

// checkNames reports the words that nothing in the scope has, such as a title, which would otherwise read as an all-clear.
func (v *view) checkNames(names []string) {
	for _, x := range v.indexes {
		names = x.planner.Search.SelectUnknown(names, v.includesWorkloadOf(x))
	}
	for _, name := range names {
		v.Failures = append(v.Failures, triage.DescribeUnknownName(name))
	}
}

// includesWorkloadOf returns a function that reports whether a workload of one cluster may have the selected namespace and owner.
func (v *view) includesWorkloadOf(x *index) func(namespace, workload string) bool {
	return func(namespace, workload string) bool {
		return v.includesNamespace(namespace) && (v.Owner == "" || x.owners.Of(namespace, workload).MayBe(v.Owner))
	}
}

func (v *view) formatInstalledCommand() string {
	name := quoteIfNeeded(v.Search)
	if _, err := triage.ParsePackageQuery(v.Search); err != nil || len(v.filter.IDs()) > 0 || strings.HasPrefix(v.Search, "-") {
		name = "NAME"
	}
	return "kubectl candor cve --installed " + name + " " + v.formatScopeFlags()
}

// search runs the search of the cve command for the selected clusters, namespace and owner. Its warnings become Gaps of the page.
func (v *view) search(q triage.Query) []triage.Occurrence {
	var all []triage.Occurrence
	for _, x := range v.indexes {
		if err := x.prepareSearch(); err != nil {
			v.Failures = append(v.Failures, fmt.Sprintf("Cluster %s could not be searched: %v.", x.context, err))
			continue
		}
		found := x.planner.Search.Run(q, v.includesWorkloadOf(x))
		if found.IsRefused {
			v.Failures = append(v.Failures, fmt.Sprintf(
				"The search matches more than %s. Use a whole name or an ID, select a namespace, or run kubectl candor cve.",
				formatCount(x.planner.Search.MaxOccurrences, "occurrence")))
			continue
		}

		x.owners.AddTo(found.Occurrences)
		for i := range found.Occurrences {
			found.Occurrences[i].Cluster = v.clusterOf(x)
		}
		if all == nil { // a copy would double the memory
			all = found.Occurrences
		} else {
			all = append(all, found.Occurrences...)
		}
		v.Gaps = append(v.Gaps, triage.InCluster(v.clusterOf(x), found.Warnings)...)
	}
	return all
}

// IsSearchComplete reports whether a search without a match proves anything about the page's scope.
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

// newMatchRow describes the occurrences in one container. It links to the container's Finding, if there is one.
func (v *view) newMatchRow(run []triage.Occurrence) matchRow {
	first := run[0]
	row := matchRow{Location: locateOccurrence(first), Image: first.Image, IsLastKnown: first.IsLastKnown, Update: first.Update}
	for _, o := range run {
		row.Packages = triage.AddName(row.Packages, strings.TrimSpace(o.Package+" "+o.Installed))
		row.IDs = triage.AddName(row.IDs, o.ID)
	}

	// A container has a Finding for each provider. The one that lists a match takes precedence over a scanner's.
	x := v.indexNamed(first.Cluster)
	list := x.listCurrentFindings(row.Location)
	i := slices.IndexFunc(list, func(f *candorv1alpha1.Finding) bool { return x.listsAny(f, row.IDs) })
	if i < 0 {
		i = slices.IndexFunc(list, triage.HasPackages)
	}
	if i >= 0 {
		row.Location.URL = v.locate(x, list[i]).URL
	}
	row.Suppressed = x.selectSuppressed(list, row.IDs)
	return row
}

// selectSuppressed returns those of the IDs that one of the Findings suppresses, and that none has open.
func (x *index) selectSuppressed(list []*candorv1alpha1.Finding, ids []string) []string {
	suppressed, open := sets.New[string](), sets.New[string]()
	for _, f := range list {
		for _, r := range x.recordsOf(f) {
			if r.IsCurrent() && r.Suppressed {
				suppressed.Insert(r.IDs...)
			} else if r.IsCurrent() {
				open.Insert(r.IDs...)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return !suppressed.Has(id) || open.Has(id) })
}

// indexNamed is the inverse of clusterOf.
func (v *view) indexNamed(cluster string) *index {
	return v.indexes[slices.IndexFunc(v.indexes, func(x *index) bool { return v.clusterOf(x) == cluster })]
}

// listCurrentFindings returns the Findings about a container that have current IDs.
func (x *index) listCurrentFindings(at location) []*candorv1alpha1.Finding {
	var list []*candorv1alpha1.Finding
	for i := range x.Findings {
		f := &x.Findings[i]
		isAbout := f.Namespace == at.Namespace && f.Spec.Source.Container == at.Container && workloadOf(f) == at.Text
		if isAbout && slices.ContainsFunc(x.recordsOf(f), (*triage.Record).IsCurrent) {
			list = append(list, f)
		}
	}
	return list
}

// listsAny reports whether a Finding has one of the sorted IDs now.
func (x *index) listsAny(f *candorv1alpha1.Finding, ids []string) bool {
	isListed := func(id string) bool {
		_, isFound := slices.BinarySearch(ids, id)
		return isFound
	}
	return slices.ContainsFunc(x.recordsOf(f), func(r *triage.Record) bool { return r.IsCurrent() && slices.ContainsFunc(r.IDs, isListed) })
}

// shareList divides containers among their owners, or among their namespaces unless all owners are known.
type shareList struct {
	Subject string
	Rows    []shareRow
}

// shareRow links to a page that lists a number of containers.
type shareRow struct {
	link
	Containers int
}

func (v *view) listShares(locations []location) shareList {
	list, containers := shareList{Subject: "namespace"}, map[string]int{}
	// A workload whose owner is unknown is on every owner's page, so no number for an owner would match its rows.
	if v.hasOwners() && !slices.ContainsFunc(locations, v.isOwnerUnknown) {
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
		text := describeOwner(triage.Owner(share.Name))
		list.Rows = append(list.Rows, shareRow{link{text, v.With(list.Subject, share.Name, "page", "")}, share.Containers})
	}
	return list
}

func (v *view) isOwnerUnknown(l location) bool {
	return l.Owner == "" && v.indexNamed(l.Cluster).owners.Of(l.Namespace, l.Text) == ""
}

// GlobalSearch returns the text in the search box that every page has.
func (v *view) GlobalSearch() string {
	if v.page.path != "search" {
		return ""
	}
	return v.Search
}
