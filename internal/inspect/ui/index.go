// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/lru"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// index holds a Snapshot and the results that are too slow to compute for each page. It is the only source of all pages and
// exports, and does not change once it is built.
type index struct {
	*load.Snapshot
	context string
	// findings maps NAMESPACE/NAME to a Finding.
	findings map[string]*triage.Problem
	updates  nextstep.Index
	merges   nextstep.MergesByFinding
	// ranked has all Findings, most urgent first.
	ranked     []*triage.Problem
	records    map[*candorv1alpha1.Finding][]*triage.Record
	exceptions []triage.Exception
	// exploits maps the history.Key of an ID to its exploit.
	exploits map[string]*candorv1alpha1.ExploitedVulnerability
	// lacksDeadlines is true if some deadlines are neither in a Finding nor in a policy that was read.
	lacksDeadlines bool
	// hasOwners is true if the OperatingPolicy sets spec.ownerLabel.
	hasOwners bool
	// overviews, if set, maps a query to its overviewPage, which takes long to compute.
	overviews *lru.Cache

	// withReports sets the remaining fields.
	planner *triage.Planner
	basis   triage.Basis
	owners  triage.Owners
	running coverage.Running
	aliases triage.Aliases
	// prepareSearch must precede a search. Most pages need none.
	prepareSearch func() error
	// details holds the IDs of each Finding that has any, sorted by container.
	details    [][]*triage.Detail
	gaps       []load.Gap
	namespaces []string
}

func keyOf(f *candorv1alpha1.Finding) string { return f.Namespace + "/" + f.Name }

// indexFindings returns an index that is usable only after withReports or withoutReports.
func indexFindings(name string, s *load.Snapshot) *index {
	x := &index{
		Snapshot: s, context: name, updates: nextstep.NewIndex(s.Updates, s.Time), exploits: map[string]*candorv1alpha1.ExploitedVulnerability{},
		records: make(map[*candorv1alpha1.Finding][]*triage.Record, len(s.Findings)), hasOwners: s.Ownership.Label != "" || triage.HasOwners(s.Findings),
		merges: nextstep.IndexMerges(s.Updates),
	}
	for i := range s.Findings {
		f := &s.Findings[i]
		x.records[f] = x.listRecords(f, time.Time{})
		x.addExploits(x.records[f])
		x.lacksDeadlines = x.lacksDeadlines || (len(f.Status.Deadlines) == 0 && s.Lacks.Has(load.Policies))
	}
	x.rank()
	x.exceptions = s.Rules.ListExceptions(x.selectedNamespaces(), s.Findings, s.Time)
	return x
}

func (x *index) rank() {
	x.ranked = triage.RankFindings(x.Findings, x.running, x.Time)
	x.findings = make(map[string]*triage.Problem, len(x.ranked))
	for _, p := range x.ranked {
		x.findings[keyOf(p.Resource())] = p
	}
}

// selectedNamespaces returns the namespaces that were read, or nil for all. The shared page can have Suppressions of other namespaces.
func (x *index) selectedNamespaces() []string {
	if x.context == SharedContext {
		return nil
	}
	return x.Namespaces
}

// listRecords returns f's Records as they were at a time, or now if it is zero.
func (x *index) listRecords(f *candorv1alpha1.Finding, at time.Time) []*triage.Record {
	records := triage.ListGovernedRecords(f, x.Policies, at)
	for _, r := range records {
		r.Cluster = x.context
	}
	return records
}

func (x *index) recordsOf(f *candorv1alpha1.Finding) []*triage.Record { return x.records[f] }

func readReports(ctx context.Context, source Source, s *load.Snapshot) (*load.Reports, error) {
	return s.NewReports(ctx, func(search *triage.Search) []string { return source.ReadReports(ctx, s, search) })
}

// withoutReports returns a copy of x for the time until its reports have been read.
func (x *index) withoutReports(ctx context.Context) (*index, error) {
	reports, err := x.NewReports(ctx, func(search *triage.Search) []string {
		search.UnknownCoverage = "The reports have not been read yet."
		for _, k := range load.ReportKinds {
			search.MarkListedIn(k.Kind, func(string) bool { return false })
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return x.withReports(ctx, reports)
}

// withReports returns a copy of x that includes the reports.
func (x *index) withReports(ctx context.Context, reports *load.Reports) (*index, error) {
	full := *x
	full.planner, full.basis, full.owners = reports.Planner, reports.Basis, reports.Owners
	full.running = reports.Basis.Running()
	if slices.ContainsFunc(x.ranked, func(p *triage.Problem) bool { return full.running.IsIdle(p.Resource()) }) {
		full.rank()
	}
	full.aliases = triage.Aliases{}
	full.aliases.AddFindings(x.Findings...)
	maps.Copy(full.aliases, reports.Planner.Search.OtherAliases)
	full.prepareSearch = sync.OnceValue(func() error { return full.planner.Search.Prepare(ctx, full.Findings, full.Time) })
	var err error
	full.details, err = full.planner.ListAllDetails(ctx, x.Findings, x.recordsOf)
	full.gaps = slices.Concat(x.Gaps, x.describeGaps(), reports.Gaps)
	full.namespaces = full.listNamespaces()
	return &full, err
}

// listNamespaces returns the namespaces that have something to show.
func (x *index) listNamespaces() []string {
	namespaces := sets.New[string]()
	for _, p := range x.ranked {
		namespaces.Insert(p.Namespace)
	}
	for _, e := range x.exceptions {
		namespaces.Insert(e.Namespace)
	}
	for i := range x.Pipelines {
		namespaces.Insert(x.Pipelines[i].Namespace)
	}
	for i := range x.basis.Containers {
		namespaces.Insert(x.basis.Containers[i].Namespace)
	}
	return sets.List(namespaces.Delete(""))
}

func (x *index) describeGaps() []load.Gap {
	texts := triage.DescribeHistoryGaps(x.Findings...)
	if x.lacksDeadlines {
		texts = append(texts, "The policies could not be read, so vulnerabilities may lack their deadline and be shown as open when overdue.")
	}
	if i := slices.IndexFunc(x.ranked, func(p *triage.Problem) bool { return p.ExploitedTotal > 0 }); i >= 0 {
		texts = append(texts, fmt.Sprintf("Not all exploited IDs are marked, because evidence.exploited is truncated in Finding %s.",
			keyOf(x.ranked[i].Resource())))
	}
	return load.NewGaps(load.TopicOmissions, texts...)
}

func workloadOf(f *candorv1alpha1.Finding) string {
	return f.Spec.Source.Kind + "/" + f.Spec.Source.Name
}
