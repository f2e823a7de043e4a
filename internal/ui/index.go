// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/triage"
)

// index holds a Snapshot and the results that are too slow to compute for each page. It does not change once it is built.
type index struct {
	*Snapshot
	context string
	gaps    []Gap
	// findings maps NAMESPACE/NAME to a Finding, and updates maps it to the ImageUpdate for the Finding's image.
	findings map[string]*triage.Problem
	updates  map[string]*candorv1alpha1.ImageUpdate
	// ranked has all Findings, most urgent first. problems has the result of triage.RankProblems.
	ranked   []*triage.Problem
	problems []triage.Problem
	// records holds the vulnerabilities, sorted by workload.
	records    []*triage.Record
	exceptions []triage.Exception
	namespaces []string
	// lacksDeadlines is true if a policy that may set deadlines was not read.
	lacksDeadlines bool
	// planner has no reports, and images has no counts, until withReports adds them.
	planner *triage.Planner
	images  []image
}

// image is an image that has open Findings.
type image struct {
	triage.Image
	// HasCounts is false if the image is known only from its Findings.
	HasCounts bool
}

func keyOf(f *candorv1alpha1.Finding) string { return f.Namespace + "/" + f.Name }

func newIndex(context string, s *Snapshot) *index {
	x := &index{
		Snapshot: s, context: context, findings: make(map[string]*triage.Problem, len(s.Findings)),
		updates: map[string]*candorv1alpha1.ImageUpdate{}, planner: triage.NewPlanner(s.Policies, s.Rules, s.Time),
		ranked: triage.RankFindings(s.Findings, s.Time), problems: triage.RankProblems(s.Findings, s.Time),
	}
	namespaces, unreadPolicies := sets.New[string](), sets.New[string]()
	var list []*candorv1alpha1.Finding
	for _, p := range x.ranked {
		x.findings[keyOf(p.Resource())], list = p, append(list, p.Resource())
		namespaces.Insert(p.Namespace)
	}
	slices.SortStableFunc(list, triage.CompareWorkloads)
	for _, f := range list {
		policies := s.Policies.For(findings.IdentityOf(f))
		unreadPolicies.Insert(policy.UnreadClusterNames(policies, f)...)
		x.records = append(x.records, slices.DeleteFunc(triage.ListRecords(f, policies), func(r *triage.Record) bool {
			return !r.IsVulnerability
		})...)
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
	x.namespaces, x.images = sets.List(namespaces.Delete("")), x.addUnreportedImages(nil)
	x.lacksDeadlines = s.LacksPolicies || len(unreadPolicies) > 0
	x.gaps = slices.Concat(s.Gaps, x.describeGaps(sets.List(unreadPolicies)))
	return x
}

func (x *index) describeGaps(unreadPolicies []string) []Gap {
	texts := slices.Concat(triage.DescribeOmissions(x.Policies.All()), triage.DescribeHistoryGaps(x.Findings...))
	if x.LacksPolicies {
		texts = append(texts, "The policies could not be read, so vulnerabilities may lack their deadline and be shown as open when overdue.")
	} else if len(unreadPolicies) > 0 {
		texts = append(texts, fmt.Sprintf("You cannot read ClusterSignalPolicy %s, so its deadlines are missing for single vulnerabilities.",
			triage.FormatNames(unreadPolicies)))
	}
	if reason := triage.DescribeMissingExploitData(x.OperatingPolicy); reason != "" && len(x.records) > 0 {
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
	full, planner := *x, triage.NewPlanner(x.Policies, x.Rules, x.Time)
	if len(x.records) == 0 {
		return &full
	}
	warnings, err := source.ReadReports(ctx, x.Snapshot, planner)
	var ranked []triage.Image
	var unranked []string
	if err == nil {
		ranked, unranked, err = planner.RankImages(ctx, x.Findings)
	}
	if err != nil {
		warnings = []string{fmt.Sprintf("The scanner's reports could not be read: %v.", err)}
	} else {
		full.planner, full.images = planner, x.addUnreportedImages(ranked)
	}
	if len(warnings) == 0 { // otherwise, every Finding repeats the same cause
		warnings = unranked
	}
	full.gaps = slices.Concat(x.gaps, gapsAbout(TopicReports, warnings))
	return &full
}

// addUnreportedImages returns the ranked images, followed by those of the other open Findings that have vulnerabilities.
func (x *index) addUnreportedImages(ranked []triage.Image) []image {
	var images []image
	covered, others := sets.New[string](), map[string]*image{}
	for _, i := range ranked {
		images = append(images, image{i, true})
		covered.Insert(i.Findings...)
	}
	for _, r := range x.records {
		f := r.Finding
		if r.Outcome != "" || r.Suppressed || covered.Has(keyOf(f)) || triage.ImageOf(f) == "" {
			continue
		}
		covered.Insert(keyOf(f))
		digest := f.Spec.Evidence.Artifact.Digest
		key := cmp.Or(digest, triage.ImageOf(f))
		if others[key] == nil {
			others[key] = &image{Image: triage.Image{Name: triage.ImageOf(f), Digest: digest}}
		}
		i := others[key]
		i.Findings, i.Workloads = append(i.Findings, keyOf(f)), slices.Compact(append(i.Workloads, f.Namespace+"/"+workloadOf(f)))
	}
	for _, i := range slices.SortedFunc(maps.Values(others), func(a, b *image) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.Digest, b.Digest))
	}) {
		images = append(images, *i)
	}
	return images
}

func workloadOf(f *candorv1alpha1.Finding) string {
	return f.Spec.Source.Kind + "/" + f.Spec.Source.Name
}
