// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

var severities = []option{{"", "Any"}, {"CRITICAL", "Critical"}, {"HIGH", "High"}, {"MEDIUM", "Medium"}, {"LOW", "Low"}}

var fixes = []option{{"", "Any"}, {"available", "Available"}, {"none", "None known"}}

// view is one request for a page. Templates use its exported fields and methods.
type view struct {
	page    page
	query   url.Values
	states  []clusterState
	indexes []*index // of the selected clusters that have been read
	// filter is the parsed Search.
	filter triage.Query

	// IsFiltered is true if anything but the scope limits the page's rows.
	IsFiltered bool

	Title                        string
	Now                          time.Time
	Cluster, Namespace, Owner    string
	Search, Severity, State, Fix string
	Basis                        triage.Basis
	Progress                     progress
	Failures, Gaps               []string
	NeedsReports, IsStatic       bool
	Body                         any
}

// newView returns a usable view even if it also returns an error about the query.
func newView(p page, query url.Values, states []clusterState, now time.Time) (*view, error) {
	v := &view{
		page: p, query: query, states: states, Title: p.title, Now: now, NeedsReports: p.path != "pipelines",
		Cluster: query.Get("cluster"), Namespace: query.Get("namespace"), Owner: query.Get("owner"),
		Search: strings.TrimSpace(query.Get("q")), Severity: query.Get("severity"), State: query.Get("state"), Fix: query.Get("fix"),
	}
	v.Progress = describeProgress(states, v.NeedsReports)
	if v.Cluster != "" && !slices.ContainsFunc(states, func(s clusterState) bool { return s.context == v.Cluster }) {
		v.Cluster = ""
		if v.IsShared() {
			return v, newBadRequest("cluster=%s: this page shows one cluster. Remove the parameter.", query.Get("cluster"))
		}
		return v, newBadRequest("cluster=%s: must be a context that was passed to kubectl candor ui.", query.Get("cluster"))
	}
	if v.isNamespaceForbidden() {
		v.Namespace = ""
		return v, &pageError{http.StatusForbidden, fmt.Sprintf("You cannot list Findings in namespace %s.", query.Get("namespace"))}
	}
	if err := v.checkOwner(); err != nil {
		return v, err
	}
	for _, s := range states {
		if v.Cluster == "" || s.context == v.Cluster {
			v.add(s)
		}
	}
	v.Failures = append(v.Failures, v.describeUnknownScope()...)
	v.filter = v.parseQuery(v.Search)
	if len(p.states) > 0 {
		v.State = cmp.Or(v.State, p.states[0].Value)
	}
	v.IsFiltered = len(v.ActiveFilters()) > 0
	if n, err := strconv.Atoi(cmp.Or(query.Get("page"), "1")); err != nil || n < 1 {
		return v, newBadRequest("page=%s: must be a positive number.", query.Get("page"))
	}
	return v, cmp.Or(
		checkOption("severity", v.Severity, severities[1:]), checkOption("state", v.State, p.states), checkOption("fix", v.Fix, fixes[1:]))
}

// isNamespaceForbidden does not depend on whether the selected namespace exists. Without it, the namespace would look clean.
func (v *view) isNamespaceForbidden() bool {
	if !v.IsShared() || v.Namespace == "" {
		return false
	}
	x := v.states[0].index
	needsNoFindings := v.page.path == "pipelines" || v.page.path == "exceptions"
	if needsNoFindings && slices.Contains(x.namespaces, v.Namespace) {
		return false
	}
	return x.IsLimited && !slices.Contains(x.Namespaces, v.Namespace)
}

// User returns the user of the shared page. Its Name is empty if it is unknown.
func (v *view) User() User {
	if !v.IsShared() {
		return User{}
	}
	return v.states[0].user
}

func (v *view) add(s clusterState) {
	if s.err != nil {
		text := fmt.Sprintf("Cluster %s could not be read: %v.", s.context, s.err)
		if s.index != nil {
			text += " The page shows its data from " + formatTime(s.index.Time) + "."
		}
		v.Failures = append(v.Failures, text)
	}
	if s.index == nil {
		v.Basis.Unknown = append(v.Basis.Unknown, fmt.Sprintf("Cluster %s has not been read.", s.context))
		return
	}
	v.indexes = append(v.indexes, s.index)
	v.Basis.Add(s.index.basis.OfOwner(v.Owner), v.clusterOf(s.index), v.Namespace)
	for _, gap := range s.index.gaps {
		if len(v.states) > 1 {
			gap.Text = s.context + ": " + gap.Text
		}
		switch {
		case !slices.Contains(v.page.topics, gap.Topic):
		case gap.Topic == load.TopicAccess:
			v.Failures = append(v.Failures, gap.Text)
		default:
			v.Gaps = append(v.Gaps, gap.Text)
		}
	}
}

func checkOption(name, value string, options []option) error {
	var values []string
	for _, o := range options {
		values = append(values, o.Value)
	}
	if value == "" || len(values) == 0 || slices.Contains(values, value) {
		return nil
	}
	return newBadRequest("%s=%s: must be one of %s.", name, value, strings.Join(values, ", "))
}

func (v *view) includesNamespace(namespace string) bool {
	return v.Namespace == "" || namespace == v.Namespace
}

func (v *view) includesRank(rank findings.Rank) bool {
	return v.Severity == "" || rank.String() == v.Severity
}

// parseQuery also finds the aliases of the searched IDs.
func (v *view) parseQuery(text string) triage.Query {
	q := triage.ParseQuery(text)
	if q.IsEmpty() {
		return q
	}
	return q.WithAliases(v.collectAliases())
}

// collectAliases covers all Findings that the user can read, whatever the scope, because an alias is a fact about an ID.
func (v *view) collectAliases() triage.Aliases {
	aliases := triage.Aliases{}
	for _, s := range v.states {
		if s.index != nil {
			maps.Copy(aliases, s.index.aliases)
		}
	}
	return aliases
}

// matches reports whether the search matches a row that has only these texts.
func (v *view) matches(texts ...string) bool { return v.filter.InText(texts...).IsMatched() }

// matchSearch returns a function that reports whether the search matches an ID in its container. It is fastest for adjacent details of a
// Finding.
func (v *view) matchSearch() func(*triage.Detail) bool {
	var last *triage.Detail
	var left triage.Query
	return func(d *triage.Detail) bool {
		if v.filter.IsEmpty() {
			return true
		}
		if last == nil || d.Finding != last.Finding || d.Image != last.Image {
			last, left = d, v.filter.In(findings.IdentityOf(d.Finding), d.Image.Artifact)
		}
		return left.MatchesDetail(d)
	}
}

func (v *view) includesFix(hasFix bool) bool { return v.Fix == "" || hasFix == (v.Fix == "available") }

// selectDetails returns the IDs of the selected clusters, namespace and owner that pass a filter, sorted by container.
func (v *view) selectDetails(includes func(*triage.Detail) bool) []*triage.Detail {
	var details []*triage.Detail
	for _, x := range v.indexes {
		details = v.appendSelected(details, x.details, includes)
	}
	return details
}

func (v *view) appendSelected(to []*triage.Detail, byFinding [][]*triage.Detail, includes func(*triage.Detail) bool) []*triage.Detail {
	selected := slices.DeleteFunc(slices.Clone(byFinding), func(details []*triage.Detail) bool { return !v.includes(details[0].Finding) })
	size := 0
	for _, details := range selected {
		size += len(details)
	}
	to = slices.Grow(to, size) // growing in steps would allocate five times as much
	for _, details := range selected {
		for _, d := range details {
			if includes(d) {
				to = append(to, d)
			}
		}
	}
	return to
}

// listOpen returns the open, unsuppressed vulnerabilities.
func (v *view) listOpen() []*triage.Detail {
	return v.selectDetails(func(d *triage.Detail) bool { return d.IsVulnerability && d.IsOpenAt(v.Now) })
}

// Advisory returns what the reports of the selected clusters say about an ID.
func (v *view) Advisory(id string) triage.Advisory {
	var a triage.Advisory
	for _, x := range v.indexes {
		if a.Title == "" {
			a = x.planner.Search.Advisory(id)
		}
	}
	return a
}

func formatURL(path string, query url.Values) string {
	maps.DeleteFunc(query, func(_ string, values []string) bool { return values[0] == "" })
	return strings.TrimSuffix("./"+url.PathEscape(path)+"?"+query.Encode(), "?")
}

func withPairs(query url.Values, pairs []string) url.Values {
	for pair := range slices.Chunk(pairs, 2) {
		query.Set(pair[0], pair[1])
	}
	return query
}

// URL returns the address of a page for the selected cluster, namespace and owner. pairs holds the names and values of other parameters.
// A file has no links, so the result is then empty.
func (v *view) URL(path string, pairs ...string) string {
	if v.IsStatic {
		return ""
	}
	return formatURL(path, withPairs(v.ScopeParameters(), pairs))
}

// With returns the address of the current page with some parameters changed.
func (v *view) With(pairs ...string) string {
	if v.IsStatic {
		return ""
	}
	return formatURL(v.page.path, withPairs(maps.Clone(v.query), pairs))
}

// link is a text that is shown without a link if URL is empty.
type link struct{ Text, URL string }

// LinkToID returns a link to the page of a vulnerability.
func (v *view) LinkToID(id string) link { return link{id, v.URL("vulnerability", "id", id)} }

// location says where a Finding is. Cluster is empty if there is only one.
type location struct {
	link
	Cluster, Namespace, Container, Owner string
}

func (v *view) clusterOf(x *index) string {
	if len(v.states) == 1 {
		return ""
	}
	return x.context
}

// nameOf returns the name of a cluster for people. The shared page has no context, but can know its cluster's name.
func (v *view) nameOf(x *index) string { return cmp.Or(v.states[0].sharedName, x.context) }

// indexOf returns the index that a Record is from.
func (v *view) indexOf(r *triage.Record) *index {
	return v.states[slices.IndexFunc(v.states, func(s clusterState) bool { return s.context == r.Cluster })].index
}

func (v *view) locate(x *index, f *candorv1alpha1.Finding) location {
	address := v.URL("finding", "name", keyOf(f), "in", v.clusterOf(x))
	return location{link{workloadOf(f), address}, v.clusterOf(x), f.Namespace, f.Spec.Source.Container, f.Owner()}
}

// paged is one page of a list. First and Last count from 1.
type paged[T any] struct {
	Rows               []T
	First, Last, Total int
	Previous, Next     string
}

// Omitted returns the number of items that are not on the page.
func (p paged[T]) Omitted() int { return p.Total - len(p.Rows) }

// paginate converts the items on the requested page to rows. A file has only the first page.
func paginate[T, R any](v *view, items []T, size int, convert func(T) R) paged[R] {
	return paginateList(v, "", items, size, convert)
}

// paginateList is like paginate for one of a page's several lists, whose name is the ID of its element. Its links scroll to that element,
// and show the first rows of the other lists.
func paginateList[T, R any](v *view, list string, items []T, size int, convert func(T) R) paged[R] {
	number := 1
	if cmp.Or(v.query.Get("list"), list) == list {
		number, _ = strconv.Atoi(v.query.Get("page"))
	}
	number = max(min(number, (len(items)+size-1)/size), 1)

	p := paged[R]{First: (number-1)*size + 1, Last: min(number*size, len(items)), Total: len(items)}
	for _, item := range items[p.First-1 : p.Last] {
		p.Rows = append(p.Rows, convert(item))
	}

	linkTo := func(number int) string {
		return strings.TrimSuffix(v.With("page", strconv.Itoa(number), "list", list)+"#"+list, "#")
	}
	if number > 1 {
		p.Previous = linkTo(number - 1)
	}
	if p.Last < p.Total {
		p.Next = linkTo(number + 1)
	}
	return p
}

// sortRows sorts the items by the column in the sort parameter. A leading "-" reverses the order.
func sortRows[T any](v *view, items []T, columns map[string]func(a, b T) int) error {
	name, isReversed := strings.CutPrefix(v.query.Get("sort"), "-")
	compare, isKnown := columns[name]
	switch {
	case name == "":
	case !isKnown:
		return newBadRequest("sort=%s: must be one of %s.", name, strings.Join(slices.Sorted(maps.Keys(columns)), ", "))
	case isReversed:
		slices.SortStableFunc(items, func(a, b T) int { return compare(b, a) })
	default:
		slices.SortStableFunc(items, compare)
	}
	return nil
}

// compareDue sorts the zero time, which means never, last.
func compareDue(a, b time.Time) int {
	if a.IsZero() || b.IsZero() {
		return b.Compare(a)
	}
	return a.Compare(b)
}

// heading is the header of a column that sorts the rows. Arrow is empty unless they are sorted by it.
type heading struct {
	link
	Arrow string
}

// SortBy returns the heading for a column of sortRows.
func (v *view) SortBy(name, label string) heading {
	h := heading{link: link{label, v.With("sort", name, "page", "")}}
	switch v.query.Get("sort") {
	case name:
		h.URL, h.Arrow = v.With("sort", "-"+name, "page", ""), "▾"
	case "-" + name:
		h.Arrow = "▴"
	}
	return h
}

// Action returns the name of the triage.Action to which a list is limited, or an empty string.
func (v *view) Action() string { return v.query.Get("action") }

// Exception returns the KIND/NAME of the exception to whose vulnerabilities a list is limited, or an empty string.
func (v *view) Exception() string { return v.query.Get("exception") }

// FixedBy returns the image to whose fixes a list is limited, or an empty string.
func (v *view) FixedBy() string { return v.query.Get("fixedBy") }

// Hidden returns the parameters that the form for filtering a page must keep.
func (v *view) Hidden() map[string]string {
	hidden, filters := map[string]string{}, v.Filters()
	names := []string{"name", "in", "id", "action", "within", "exception", "fixedBy", "sort", "cluster", "namespace", "owner"}
	if v.page.path == "search" { // its search box is in another form
		names = append(names, "q")
	}
	for _, name := range names {
		isShown := v.page.path != "finding" && slices.ContainsFunc(filters, func(f filter) bool { return f.Name == name })
		if value := v.query.Get(name); value != "" && !isShown {
			hidden[name] = value
		}
	}
	return hidden
}

// Sort returns the sort parameter.
func (v *view) Sort() string { return v.query.Get("sort") }

// inCluster is an item and the cluster that it is from.
type inCluster[T any] struct {
	index *index
	item  T
}

// tab is an element of the navigation.
type tab struct {
	link
	IsCurrent bool
}

// Tabs returns the navigation.
func (v *view) Tabs() []tab {
	hasPipelines := v.page.path == "pipelines" || slices.ContainsFunc(v.states, func(s clusterState) bool {
		return s.index != nil && len(s.index.Pipelines) > 0
	})
	var tabs []tab
	for _, p := range pages {
		if v.IsPreview() && p.needsInstallation() {
			continue
		}
		if p.path == p.section && (p.path != "pipelines" || hasPipelines) {
			tabs = append(tabs, tab{link{p.title, v.URL(p.path)}, p.path == v.page.section && v.page.template != ""})
		}
	}
	return tabs
}

// filter is a drop-down list in the form that filters a page.
type filter struct {
	Name, Label, Selected string
	Options               []option
}

// Filters returns the drop-down lists of the page.
func (v *view) Filters() []filter {
	var filters []filter
	if len(v.page.states) > 0 {
		filters = append(filters, filter{"state", "State", v.State, v.page.states})
	}
	if v.page.hasSeverity {
		filters = append(filters, filter{"severity", "Severity", v.Severity, severities}, filter{"fix", "Fix", v.Fix, fixes})
	}
	clusters, namespaces, names := []option{{"", "All"}}, []option{{"", "All"}}, sets.New(v.Namespace)
	for _, s := range v.states {
		clusters = append(clusters, option{s.context, s.context})
	}
	for _, x := range v.indexes {
		names.Insert(x.namespaces...)
	}
	for _, name := range sets.List(names.Delete("")) {
		namespaces = append(namespaces, option{name, name})
	}
	if len(v.states) > 1 {
		filters = append(filters, filter{"cluster", "Cluster", v.Cluster, clusters})
	}
	if len(names) > 1 || v.Namespace != "" {
		filters = append(filters, filter{"namespace", "Namespace", v.Namespace, namespaces})
	}
	if hasChoice := v.hasOwners() || v.Owner != ""; hasChoice && flagOwner(v.states) == "" {
		filters = append(filters, v.ownerFilter())
	}
	return filters
}

// ActiveFilters describes the filters that limit the page's rows within its scope.
func (v *view) ActiveFilters() []string {
	var texts []string
	add := func(format, value string) {
		if value != "" {
			texts = append(texts, fmt.Sprintf(format, value))
		}
	}

	add("“%s”", v.Search)
	add("the state “%s”", labelOf(v.State, v.page.states))
	add("the severity “%s”", labelOf(v.Severity, severities))
	add("the fix “%s”", labelOf(v.Fix, fixes))
	add("the action “%s”", v.Action())
	add("%s", v.Exception())
	add("the image %s", v.FixedBy())
	return texts
}

// labelOf returns the label of the selected option. It is empty for the first option, which is the default, and for All.
func labelOf(value string, options []option) string {
	i := slices.IndexFunc(options, func(o option) bool { return o.Value == value })
	if i <= 0 || value == "all" {
		return ""
	}
	return options[i].Label
}

// IDsNextToWords returns the IDs in the page's filter, if other words can hide some of their rows.
func (v *view) IDsNextToWords() string {
	// The page of a vulnerability has no rows of other IDs.
	if !v.filter.HasWordsNextToIDs() || v.page.path == "vulnerability" {
		return ""
	}
	return strings.Join(triage.ParseQuery(v.Search).IDs(), ", ")
}

// SearchesHistory reports whether the filter may name a package, although the list can have closed IDs, which have none.
func (v *view) SearchesHistory() bool {
	hasClosed := slices.Contains([]string{"new", "fixed", "closed", "all"}, v.State) && v.page.hasSeverity
	return hasClosed && !v.filter.IsEmpty() && !v.filter.HasOnlyIDs() && !v.IsPreview()
}

// ListsFindings reports whether the page lists what the Findings record, which can be less than the reports have.
func (v *view) ListsFindings() bool { return slices.Contains(v.page.topics, load.TopicOmissions) }

// SearchHint returns the placeholder of the search field, or an empty string if the page has none.
func (v *view) SearchHint() string { return v.page.searchHint }

// Scope names the clusters and the namespaces that were read.
func (v *view) Scope() string {
	var names []string
	for _, x := range v.indexes {
		var limits []string
		if len(x.Namespaces) > 0 {
			limits = append(limits, "namespace "+triage.FormatNames(x.Namespaces))
		}
		if x.Selector != "" {
			limits = append(limits, "labels "+x.Selector)
		}
		names = append(names, strings.TrimSuffix(v.nameOf(x)+" ("+strings.Join(limits, "; ")+")", " ()"))
	}
	return triage.FormatNames(names)
}

// ReadTime returns the time of the oldest data on the page, or the zero time.
func (v *view) ReadTime() time.Time {
	if len(v.indexes) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(v.indexes, func(a, b *index) int { return a.Time.Compare(b.Time) }).Time
}

// HasFindings reports whether any Finding was read, regardless of the filters.
func (v *view) HasFindings() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return len(x.Findings) > 0 })
}

// HasPolicies reports whether any policy was read.
func (v *view) HasPolicies() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return len(x.Policies.Namespaced)+len(x.Policies.Cluster) > 0 })
}

// LacksDeadlines reports whether a policy that may set deadlines was not read.
func (v *view) LacksDeadlines() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return x.lacksDeadlines })
}

// KnowsExploits reports whether all selected clusters are known to have exploit data. Otherwise, a zero would be a false all-clear.
func (v *view) KnowsExploits() bool {
	return !slices.ContainsFunc(v.indexes, func(x *index) bool { return !x.KnowsExploits })
}

// LacksOperatingPolicy reports whether the user cannot see the state of the exploit data.
func (v *view) LacksOperatingPolicy() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return x.Lacks.Has(load.OperatingPolicies) })
}

// IsBehind reports whether the cluster has changed since the shared page read it.
func (v *view) IsBehind() bool { return v.IsShared() && v.states[0].isBehind }

// Warnings returns what is known to be wrong with the page's Findings. Gaps has the rest.
func (v *view) Warnings() []string {
	if !v.NeedsReports {
		return v.Basis.Stalled
	}
	return v.Basis.Warnings()
}

// HasAllNamespaces reports whether all namespaces of the selected clusters were read.
func (v *view) HasAllNamespaces() bool {
	return !slices.ContainsFunc(v.indexes, func(x *index) bool { return x.IsLimited })
}

// IsShared reports whether the user sees the shared page, which has no flags and follows changes by itself.
func (v *view) IsShared() bool { return len(v.states) == 1 && v.states[0].context == SharedContext }
