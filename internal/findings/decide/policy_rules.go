// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// A policy engine stops reporting a violation without any fix in two cases: an exception skips the rule, or the policy is rewritten as
// another kind. A Kyverno ClusterPolicy reports POLICY/RULE, and a ValidatingPolicy of the same name reports POLICY.

func (s *step) hasPolicyRules() bool {
	return s.Report != nil && s.Type.IsCombined && s.Type.Scan == nil
}

// isOtherForm reports whether one of the IDs is a whole policy, and the other is one of its rules.
func isOtherForm(a, b string) bool { return strings.HasPrefix(a, b+"/") || strings.HasPrefix(b, a+"/") }

// isExcepted reports whether an exception skips the rule with the ID, in this form or in the other.
func (s *step) isExcepted(id string) bool {
	if !s.hasPolicyRules() {
		return false
	}
	hasPassed := s.resultOf(id) == passed
	return slices.ContainsFunc(s.Report.Excepted, func(excepted string) bool {
		return history.Key(excepted) == history.Key(id) || !hasPassed && isOtherForm(excepted, id)
	})
}

func (s *step) explainException(id string) string {
	if !s.isExcepted(id) {
		return ""
	}
	return fmt.Sprintf("A policy exception skips the rule %s, so the violation is accepted, not fixed.", id)
}

// successorOf returns the ID under which a policy still fails, if the given ID has no result anymore. Otherwise, the result is empty.
func (s *step) successorOf(id string) string {
	if !s.hasPolicyRules() || s.resultOf(id) != noResult {
		return ""
	}
	for _, e := range s.reported {
		if !e.IsError && isOtherForm(e.ID, id) {
			return e.ID
		}
	}
	return ""
}

// findRewrittenRules pairs the open IDs with their successors, which then keep the dates and are not announced as new. The pairs are not
// stored, because the Suppression of one rule must not hide a whole policy.
func (s *step) findRewrittenRules(previous *candorv1alpha1.History) []candorv1alpha1.RenamedID {
	if !s.hasPolicyRules() {
		return nil
	}
	var pairs []candorv1alpha1.RenamedID
	for _, item := range history.OpenEntries(previous) {
		if successor := s.successorOf(item.ID); successor != "" {
			pairs = append(pairs, candorv1alpha1.RenamedID{ID: successor, FormerID: item.ID})
		}
	}
	return pairs
}

// listOverlappingRules returns the records of the open IDs under their other form, while both kinds of a policy fail. The reports about a
// workload and its Pods do not change at the same moment.
func (s *step) listOverlappingRules(previous *candorv1alpha1.History) []history.Item {
	if !s.hasPolicyRules() {
		return nil
	}

	var items []history.Item
	for _, item := range history.OpenEntries(previous) {
		for _, e := range s.selected.Entries {
			isSameKind := func(other findings.Entry) bool { return other.ID == item.ID && other.Source == e.Source }
			if isOtherForm(e.ID, item.ID) && s.resultOf(item.ID) != passed && !slices.ContainsFunc(s.reported, isSameKind) {
				items = append(items, history.Item{ID: e.ID, EntryDates: item.EntryDates})
			}
		}
	}
	return items
}
