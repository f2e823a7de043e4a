// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// ruleVersion identifies a rule with one reason and one expiration. Its Source is empty for the rules that were not recorded.
type ruleVersion struct {
	Cluster, Namespace string
	triage.Decision
}

// appliedRule is a version of a rule that applied to some of an export's rows.
type appliedRule struct {
	ruleVersion
	// Applied is the part of the period in which the version applied. It is zero if that is unknown.
	Applied dateRange
	Rows    int
	// Namespaces holds those of the rows, because the selector of a cluster-scoped rule is not recorded.
	Namespaces []string

	ids  sets.Set[string]
	last *triage.Detail
}

// IDs returns the sorted IDs of the rows.
func (r *appliedRule) IDs() []string { return sets.List(r.ids) }

// listAppliedRules returns the rules that the CSV file names, and those that applied to its rows earlier in the period.
func (e *Export) listAppliedRules(details []*triage.Detail) []*appliedRule {
	rules := map[ruleVersion]*appliedRule{}
	for byFinding := range triage.SplitByFinding(details) {
		x := e.view.indexOf(byFinding[0].Record)
		for d, applied := range x.planner.ListApplied(byFinding, e.Start, e.End) {
			version := ruleVersion{Cluster: e.view.clusterOf(x), Decision: applied.Decision}
			if strings.HasPrefix(version.Source, suppression.KindSuppression+"/") {
				version.Namespace = d.Finding.Namespace
			}

			rule := rules[version]
			if rule == nil {
				rule = &appliedRule{ruleVersion: version, ids: sets.New[string]()}
				rules[version] = rule
			}
			rule.Applied.add(applied.Start)
			rule.Applied.add(applied.End)
			if rule.last != d {
				rule.Rows, rule.last = rule.Rows+1, d
				rule.ids.Insert(d.ID)
				rule.Namespaces = triage.AddName(rule.Namespaces, d.Finding.Namespace)
			}
		}
	}

	return slices.SortedFunc(maps.Values(rules), func(a, b *appliedRule) int {
		return cmp.Or(
			cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Source, b.Source),
			a.Applied.First.Compare(b.Applied.First), compareDue(a.ExpirationTime, b.ExpirationTime), cmp.Compare(a.Reason, b.Reason))
	})
}
