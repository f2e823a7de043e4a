// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"cmp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// index holds the rules of one kind in one namespace, sorted by name. It files each rule's position under one of the rule's selectors.
type index struct {
	kind, namespace string
	rules           []*Rule
	needsLabels     bool

	byID, byFingerprint, byWorkload map[string][]int
	// others holds the rules that have none of these selectors.
	others []int
}

func newIndex(kind, namespace string) *index {
	return &index{
		kind: kind, namespace: namespace, byID: map[string][]int{}, byFingerprint: map[string][]int{}, byWorkload: map[string][]int{},
	}
}

func (x *index) add(r *Rule) {
	position := len(x.rules)
	x.rules = append(x.rules, r)
	x.needsLabels = x.needsLabels || r.NamespaceSelector != nil
	file := func(positions map[string][]int, key string) { positions[key] = append(positions[key], position) }

	// A truncated ID stands for every ID with its start, so it is no key.
	hasTruncatedID := slices.ContainsFunc(r.Spec.VulnerabilityIDs, func(id string) bool { return strings.Contains(id, "…") })
	switch {
	case r.Spec.Fingerprint != "":
		file(x.byFingerprint, normalizeFingerprint(r.Spec.Fingerprint))
	case r.Spec.Workload != nil:
		file(x.byWorkload, strings.TrimSpace(r.Spec.Workload.Name))
	case len(r.Spec.VulnerabilityIDs) > 0 && !hasTruncatedID:
		for _, id := range r.Spec.VulnerabilityIDs {
			file(x.byID, findings.NormalizeID(id))
		}
	default:
		x.others = append(x.others, position)
	}
}

// lookUp returns the sorted positions of the rules that may match a Finding or one of its entries.
func (x *index) lookUp(s *subject, entries []findings.Entry) []int {
	positions := slices.Clone(x.others)
	if len(x.byFingerprint) > 0 {
		for _, fingerprint := range s.getFingerprints() {
			positions = append(positions, x.byFingerprint[fingerprint]...)
		}
	}
	if len(x.byWorkload) > 0 {
		for _, workload := range findings.WorkloadsOf(s.finding) {
			positions = append(positions, x.byWorkload[workload.Name]...)
		}
	}
	if len(x.byID) > 0 && len(entries) > 0 {
		for i := range entries {
			positions = append(positions, x.byID[findings.NormalizeID(entries[i].ID)]...)
		}
		for _, renamed := range s.finding.Spec.Tracking.RenamedIDs {
			positions = append(positions, x.byID[findings.NormalizeID(renamed.FormerID)]...)
		}
	}

	slices.Sort(positions)
	return slices.Compact(positions)
}

func (x *index) find(name string) *Rule {
	position, isFound := slices.BinarySearchFunc(x.rules, name, func(r *Rule, name string) int { return cmp.Compare(r.Name, name) })
	if !isFound {
		return nil
	}
	return x.rules[position]
}
