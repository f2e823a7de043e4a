// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/ignorelist"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// importCheckTimeout limits the comparison with the cluster, because the conversion must also work without one.
const importCheckTimeout = 30 * time.Second

// checkImportedRules returns a warning for each rule that matches no entry of an open Finding. A Suppression's status cannot show that,
// because one Suppression holds many rules.
func (o *options) checkImportedRules(ctx context.Context, in *importOptions, rules []ignorelist.Rule) []string {
	ctx, cancel := context.WithTimeout(ctx, importCheckTimeout)
	defer cancel()
	notCompared := func(err error) []string {
		return []string{fmt.Sprintf("The rules were not compared with the Findings: %v", withHint(err))}
	}
	c, namespace, err := o.connect()
	if err != nil {
		return notCompared(err)
	}
	if in.isCluster {
		namespace = ""
	}
	probes := make([]candorv1alpha1.ClusterSuppression, len(rules))
	for i, rule := range rules {
		probes[i].Name, probes[i].Spec.SuppressionSpec = strconv.Itoa(i), rule.Selectors(in.images)
	}
	ruleSet := triage.NewRuleSet(suppression.Resources{ClusterSuppressions: probes})
	matched, warnings, err := findMatchingRules(ctx, &source{client: c, namespace: namespace, clock: o.clock}, ruleSet)
	if err != nil {
		return notCompared(err)
	}
	for i, rule := range rules {
		if !matched.Has(suppression.KindClusterSuppression + "/" + probes[i].Name) {
			warnings = append(warnings, fmt.Sprintf("%s matches no open Finding in %s.", rule, describeNamespace(namespace)))
		}
	}
	return warnings
}

// findMatchingRules returns the references of the rules that match an entry of an open Finding, and why the result may be incomplete.
func findMatchingRules(ctx context.Context, s *source, rules triage.RuleSet) (sets.Set[string], []string, error) {
	l := s.newLister()
	l.omitsEnded = true
	snapshot, err := l.read(ctx, s.clock, load.TopicFindings)
	if err == nil {
		err = checkRequired(snapshot, load.Findings, load.Policies)
	}
	if err != nil {
		return nil, nil, err
	}
	open, now := snapshot.Findings, snapshot.Time
	snapshot.Rules = rules
	planner := snapshot.NewPlanner()
	warnings := append(load.SelectGaps(snapshot.Gaps, load.TopicFindings), s.readAllReports(ctx, l, planner.Search)...)
	matched := sets.New[string]()
	for i := range open {
		f := &open[i]
		decisions, gaps, err := planner.ListDecisions(ctx, f)
		// Findings about checks and secrets have no decisions, and a report can be missing or unreadable.
		if needsStored := err != nil || len(gaps) > 0; needsStored && f.Spec.Evidence != nil {
			for _, m := range suppression.MatchEntries(rules.Rules, f, findings.StoredEntries(f.Spec.Evidence.Top), now) {
				matched.Insert(m.Rule.Reference())
			}
		}
		for _, d := range decisions {
			matched.Insert(d.Source)
		}
	}
	return matched, warnings, ctx.Err()
}
