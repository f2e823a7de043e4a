// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/lru"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/triage"
)

// index holds a Snapshot and the results that are too slow to compute for each page. It is the only source of all pages and
// exports, and does not change once it is built.
type index struct {
	*Snapshot
	context string
	gaps    []Gap
	// findings maps NAMESPACE/NAME to a Finding, and updates maps it to the ImageUpdate for the Finding's image.
	findings map[string]*triage.Problem
	updates  map[string]*candorv1alpha1.ImageUpdate
	// ranked has all Findings, most urgent first.
	ranked []*triage.Problem
	// details holds the IDs of all Findings, sorted by container.
	details    []*triage.Detail
	exceptions []triage.Exception
	namespaces []string
	// lacksDeadlines is true if some deadlines are neither in a Finding nor in a policy that was read.
	lacksDeadlines bool
	unreadPolicies []string
	// planner has no reports, and basis is unknown, until withReports adds them.
	planner *triage.Planner
	basis   triage.Basis
	owners  triage.Owners
	// hasOwners is true if the OperatingPolicy sets spec.ownerLabel.
	hasOwners bool
	// overviews, if set, maps a query to its overviewPage, which takes long to compute.
	overviews *lru.Cache
}

func keyOf(f *candorv1alpha1.Finding) string { return f.Namespace + "/" + f.Name }

func newIndex(ctx context.Context, name string, s *Snapshot) *index {
	x := indexFindings(name, s)
	x.details, _ = x.listDetails(ctx, time.Time{}) // without reports, nothing can fail
	x.gaps = slices.Concat(s.Gaps, x.describeGaps())
	return x
}

// newFullIndex is like newIndex followed by withReports, but lists the details only once.
func newFullIndex(ctx context.Context, source Source, s *Snapshot) *index {
	x := indexFindings(source.Context(), s).withReports(ctx, source)
	if x.details == nil {
		x.details, _ = x.listDetails(ctx, time.Time{})
	}
	x.gaps = slices.Concat(s.Gaps, x.describeGaps(), x.gaps)
	return x
}

// indexFindings returns an index without details and gaps.
func indexFindings(name string, s *Snapshot) *index {
	x := &index{
		Snapshot: s, context: name, findings: make(map[string]*triage.Problem, len(s.Findings)),
		updates: map[string]*candorv1alpha1.ImageUpdate{}, planner: triage.NewPlanner(s.Policies, s.Rules, s.Time),
		ranked: triage.RankFindings(s.Findings, s.Time), basis: triage.Basis{Unknown: []string{"The reports have not been read yet."}},
	}
	x.owners, x.hasOwners = x.planner.Search.Owners(s.Findings, s.Ownership), s.Ownership.Label != "" || triage.HasOwners(s.Findings)
	namespaces, unreadPolicies := sets.New[string](), sets.New[string]()
	for _, p := range x.ranked {
		f := p.Resource()
		x.findings[keyOf(f)] = p
		namespaces.Insert(p.Namespace)
		if len(f.Status.Deadlines) > 0 {
			continue
		}
		x.lacksDeadlines = x.lacksDeadlines || s.LacksPolicies
		if !f.Status.DueTime.IsZero() { // an earlier version of the manager wrote the status
			unreadPolicies.Insert(policy.UnreadClusterNames(s.Policies.For(findings.IdentityOf(f)), f)...)
		}
	}
	for i := range s.Updates {
		for _, c := range s.Updates[i].Spec.Containers {
			x.updates[s.Updates[i].Namespace+"/"+c.Finding] = &s.Updates[i]
		}
	}
	x.exceptions = s.Rules.ListExceptions(s.Namespace, x.listOpen(""), s.Time)
	for _, e := range x.exceptions {
		namespaces.Insert(e.Namespace)
	}
	for i := range s.Pipelines {
		namespaces.Insert(s.Pipelines[i].Namespace)
	}
	x.namespaces, x.lacksDeadlines = sets.List(namespaces.Delete("")), x.lacksDeadlines || len(unreadPolicies) > 0
	x.unreadPolicies = sets.List(unreadPolicies)
	return x
}

// listDetails returns the IDs of all Findings as they were at a time, or now if it is zero. The order depends only on the result.
func (x *index) listDetails(ctx context.Context, at time.Time) ([]*triage.Detail, error) {
	var all []*triage.Detail
	for _, p := range slices.SortedFunc(slices.Values(x.ranked), func(a, b *triage.Problem) int {
		return cmp.Or(triage.CompareContainers(a.Resource(), b.Resource()), cmp.Compare(a.Finding, b.Finding))
	}) {
		f := p.Resource()
		records := triage.ListRecordsAt(f, x.Policies.For(findings.IdentityOf(f)), at)
		for _, r := range records {
			r.Cluster = x.context
		}
		details, err := x.planner.ListDetails(ctx, f, records)
		if err != nil {
			return nil, err
		}
		first := len(all)
		for i := range details {
			all = append(all, &details[i])
		}
		slices.SortFunc(all[first:], func(a, b *triage.Detail) int {
			return cmp.Or(triage.CompareRecords(a.Record, b.Record), cmp.Compare(a.ID, b.ID))
		})
	}
	return all, nil
}

func (x *index) describeGaps() []Gap {
	texts := slices.Concat(triage.DescribeOmissions(x.Policies.All()), triage.DescribeHistoryGaps(x.Findings...))
	if x.LacksPolicies && x.lacksDeadlines {
		texts = append(texts, "The policies could not be read, so vulnerabilities may lack their deadline and be shown as open when overdue.")
	} else if len(x.unreadPolicies) > 0 {
		texts = append(texts, fmt.Sprintf("You cannot read ClusterSignalPolicy %s, so its deadlines are missing for single vulnerabilities.",
			triage.FormatNames(x.unreadPolicies)))
	}
	if reason := triage.DescribeMissingExploitData(x.OperatingPolicy); reason != "" && slices.ContainsFunc(x.details, isVulnerability) {
		if x.LacksOperatingPolicy {
			reason = "To check its source, you need a ClusterRoleBinding that allows listing operatingpolicies.candor.dev."
		}
		texts = append(texts, "Exploit information may be incomplete. "+reason)
	}
	if i := slices.IndexFunc(x.ranked, func(p *triage.Problem) bool { return p.ExploitedTotal > 0 }); i >= 0 {
		texts = append(texts, fmt.Sprintf("Not all exploited IDs are marked, because evidence.exploited is truncated in Finding %s.",
			keyOf(x.ranked[i].Resource())))
	}
	gaps := gapsAbout(TopicFindings, texts)
	if slices.ContainsFunc(x.exceptions, func(e triage.Exception) bool { return len(e.Covers) == 0 }) {
		gaps = append(gaps, Gap{TopicExceptions, "You cannot read all ClusterSuppressions and VEXSources. Only their names are shown."})
	}
	return gaps
}

func gapsAbout(topic Topic, texts []string) []Gap {
	gaps := make([]Gap, len(texts))
	for i, text := range texts {
		gaps[i] = Gap{topic, text}
	}
	return gaps
}

func (x *index) hasGap(topic Topic) bool {
	return slices.ContainsFunc(x.gaps, func(g Gap) bool { return g.Topic == topic })
}

// listOpen returns copies of the open and the suppressed Findings in a namespace, or in all namespaces if namespace is empty.
func (x *index) listOpen(namespace string) []candorv1alpha1.Finding {
	var open []candorv1alpha1.Finding
	for _, p := range x.ranked {
		isOpen := p.State() == candorv1alpha1.FindingOpen || p.State() == candorv1alpha1.FindingSuppressed
		if isOpen && (namespace == "" || p.Namespace == namespace) {
			open = append(open, *p.Resource())
		}
	}
	return open
}

// withReports returns a copy of x that includes the reports. If they cannot be read, the copy has a Gap instead.
func (x *index) withReports(ctx context.Context, source Source) *index {
	full := *x
	full.planner = triage.NewPlanner(x.Policies, x.Rules, x.Time)
	warnings, err := source.ReadReports(ctx, x.Snapshot, full.planner)
	if err == nil {
		full.basis, err = full.planner.Search.Basis(ctx, triage.Scope{
			Findings: x.Findings, Policies: x.Policies, LacksPolicies: x.LacksPolicies || x.LacksClusterPolicies, Leases: x.Leases, Now: x.Time,
			Ownership: x.Ownership,
		})
		full.owners = full.planner.Search.Owners(x.Findings, x.Ownership)
	}
	if err == nil {
		full.details, err = full.listDetails(ctx, time.Time{})
	}
	if err != nil {
		full, warnings = *x, []string{fmt.Sprintf("The scanner's reports could not be read: %v.", err)}
		full.basis.Unknown = []string{"The reports could not be read."}
	}
	full.namespaces = slices.Clone(x.namespaces)
	for _, c := range full.basis.Containers {
		full.namespaces = triage.AddName(full.namespaces, c.Namespace)
	}
	full.gaps = slices.Concat(x.gaps, gapsAbout(TopicReports, warnings))
	return &full
}

func isVulnerability(d *triage.Detail) bool { return d.IsVulnerability }

func workloadOf(f *candorv1alpha1.Finding) string {
	return f.Spec.Source.Kind + "/" + f.Spec.Source.Name
}
