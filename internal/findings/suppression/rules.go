// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Resources holds the resources that define rules.
type Resources struct {
	Suppressions        []candorv1alpha1.Suppression
	ClusterSuppressions []candorv1alpha1.ClusterSuppression
	VEXSources          []candorv1alpha1.VEXSource
}

// Rules is an immutable set of rules, in the order in which a Finding names them: by kind, namespace and name. Sets that are derived from
// it share its indexes, so deriving one costs nothing for each rule. The zero value is empty.
type Rules struct {
	indexes []*index
	// includes selects the rules of the indexes that belong to the set. If it is nil, all do.
	includes func(*Rule) bool
}

// NewRules returns the rules that the resources define, including expired ones. It takes IgnoredProviders from the status of each
// Suppression, because most users cannot read the ClusterSignalPolicies.
func NewRules(resources Resources, maxAge time.Duration) Rules {
	list := make([]Rule, 0, len(resources.Suppressions)+len(resources.ClusterSuppressions)+len(resources.VEXSources))
	for i := range resources.Suppressions {
		rule := RuleOf(&resources.Suppressions[i], maxAge)
		rule.IgnoredProviders = resources.Suppressions[i].Status.IgnoredProviders
		list = append(list, rule)
	}
	for i := range resources.ClusterSuppressions {
		list = append(list, RuleOf(&resources.ClusterSuppressions[i], maxAge))
	}
	for i := range resources.VEXSources {
		list = append(list, RuleOf(&resources.VEXSources[i], maxAge))
	}
	return RulesOf(list...)
}

var kinds = []string{KindSuppression, KindClusterSuppression, KindVEXSource}

// Compare orders rules as Rules does.
func Compare(a, b *Rule) int {
	if a.Kind != b.Kind {
		return cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind))
	}
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// RulesOf returns a set of the given rules.
func RulesOf(list ...Rule) Rules {
	sorted := make([]*Rule, len(list))
	for i := range list {
		sorted[i] = &list[i]
	}
	slices.SortFunc(sorted, Compare)

	var rules Rules
	var last *index
	for _, r := range sorted {
		if last == nil || last.kind != r.Kind || last.namespace != r.Namespace {
			last = newIndex(r.Kind, r.Namespace)
			rules.indexes = append(rules.indexes, last)
		}
		last.add(r)
	}
	return rules
}

// Join returns the rules of several sets, in the order of the sets. No set may be the result of Where or In.
func Join(sets ...Rules) Rules {
	var joined Rules
	for _, rules := range sets {
		joined.indexes = append(joined.indexes, rules.indexes...)
	}
	return joined
}

// Where returns the rules for which includes is true.
func (rules Rules) Where(includes func(*Rule) bool) Rules {
	return Rules{indexes: rules.indexes, includes: func(r *Rule) bool { return rules.has(r) && includes(r) }}
}

func (rules Rules) has(r *Rule) bool { return rules.includes == nil || rules.includes(r) }

// In returns the rules that apply in a namespace with the given labels.
func (rules Rules) In(namespace string, namespaceLabels labels.Set) Rules {
	selected := Rules{includes: rules.includes}
	for _, x := range rules.indexes {
		if x.namespace == "" || x.namespace == namespace {
			selected.indexes = append(selected.indexes, x)
		}
	}
	return selected.Where(func(r *Rule) bool { return r.AppliesIn(namespace, namespaceLabels) })
}

// NeedLabels reports whether the result of In can depend on the labels.
func (rules Rules) NeedLabels() bool {
	return slices.ContainsFunc(rules.indexes, func(x *index) bool { return x.needsLabels })
}

// IsEmpty reports whether the set has no rules.
func (rules Rules) IsEmpty() bool {
	return !slices.ContainsFunc(rules.indexes, func(x *index) bool { return slices.ContainsFunc(x.rules, rules.has) })
}

// All yields each rule. For the rules of one Finding, use Selecting, whose cost does not depend on the other rules.
func (rules Rules) All() iter.Seq[*Rule] {
	return func(yield func(*Rule) bool) {
		for _, x := range rules.indexes {
			for _, r := range x.rules {
				if rules.has(r) && !yield(r) {
					return
				}
			}
		}
	}
}

// Selecting returns the active rules that select f. It can omit those whose IDs match none of the entries.
func (rules Rules) Selecting(f *candorv1alpha1.Finding, entries []findings.Entry, now time.Time) []*Rule {
	var selecting []*Rule
	s := subject{finding: f}
	for _, x := range rules.indexes {
		for _, position := range x.lookUp(&s, entries) {
			if r := x.rules[position]; r.IsActive(now) && rules.has(r) && s.isSelectedBy(r) {
				selecting = append(selecting, r)
			}
		}
	}
	return selecting
}

// CoveringWhole returns the active rules that apply to f as a whole.
func (rules Rules) CoveringWhole(f *candorv1alpha1.Finding, now time.Time) []*Rule {
	return slices.DeleteFunc(rules.Selecting(f, nil, now), func(r *Rule) bool { return !r.SelectsWholeFindings() })
}

// Find returns the rule with the given Reference, or nil. The rules must belong to one namespace. Those for exceptions in
// RHACS are always found.
func (rules Rules) Find(reference string) *Rule {
	kind, name := ParseReference(reference)
	if kind == KindRHACS {
		return RuleOfException(candorv1alpha1.ScannerException(name))
	}

	for _, x := range rules.indexes {
		if x.kind != kind {
			continue
		}
		if r := x.find(name); r != nil && rules.has(r) {
			return r
		}
	}
	return nil
}
