// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// An ID that was closed without a fix keeps its deadline, so a later proof must still fix it. There are three such proofs: the first scan
// of a workload that has returned, the first scan after a policy has returned, and the pass of a rule.

// judgeReturn decides about a workload that had ended, and has a report again.
func (s *step) judgeReturn() verdict {
	unfixed := slices.DeleteFunc(s.knownIDs(), history.Item.IsFixed)
	fixed := s.findPassedRules()
	if !s.Type.IsCombined {
		fixed = selectIDs(unfixed, func(item history.Item) bool {
			return item.Outcome == candorv1alpha1.OutcomeWorkloadGone && s.outcomeOfID(item.ID) == candorv1alpha1.OutcomeResolved
		})
	}

	if len(fixed) > 0 || !s.hasSelectedEntries() {
		if v := s.judgeDeleted(); v.action != leave {
			return v
		}
	}

	if len(fixed) > 0 && s.findGap() != nil {
		if !s.hasSelectedEntries() {
			return wait
		}
		// New evidence replaces the packages that prove the fixes, so it waits for the Pods as in a rollout.
		if s.gap != nil && s.UnprovenFor < RolloutTime && !s.isUrgent(s.selected) {
			return wait
		}
		fixed = nil
		s.gap = s.Gap // the Pods matter only for the fixes
	}

	remaining := selectIDs(unfixed, func(item history.Item) bool { return !slices.Contains(fixed, item.ID) })
	var v verdict
	switch {
	case s.hasSelectedEntries():
		v = s.takeEntries()
	case len(fixed) == 0:
		return verdict{}
	case len(remaining) == 0:
		v = closeAll(candorv1alpha1.OutcomeResolved, "")
	default:
		v = closeAll(candorv1alpha1.OutcomeWorkloadGone, "The workload has returned, and its report proves only some of the fixes.")
	}
	v.fixed = fixed
	return v
}

// findFixesWithoutPolicy returns the IDs that were fixed while no policy selected the Finding. v must close IDs. A Finding
// that was already resolved has none, because its image was replaced earlier.
func (s *step) findFixesWithoutPolicy(v verdict) []string {
	hadNoPolicy := s.observed() == candorv1alpha1.OutcomeOutOfPolicy && policy.ParseSelection(s.spec.Selection) == nil
	// A closed Finding takes its outcome from the IDs that were closed last, so a fix of only some of them would resolve it.
	isSettled := v.outcome == candorv1alpha1.OutcomeStillPresent || v.outcome == candorv1alpha1.OutcomeResolved
	if !hadNoPolicy || !isSettled || s.wasResolved() || s.Type.IsCombined || !s.hasUsableReport() {
		return nil
	}

	return selectIDs(s.knownIDs(), func(item history.Item) bool {
		isClosed := item.Outcome == candorv1alpha1.OutcomeOutOfPolicy
		return isClosed && !s.isReported(item.ID) && v.closeAs(item.ID) == candorv1alpha1.OutcomeResolved
	})
}

// endPolicyGap returns the Finding with a record that a policy has returned, or nil if it needs none. It is for a verdict that changes
// nothing else, such as the wait for a report.
func (s *step) endPolicyGap() *candorv1alpha1.Finding {
	if !s.IsGoverned || s.spec.History == nil || !history.IsInGap(s.spec.History.PolicyGaps) {
		return nil
	}

	next, whole := copyForUpdate(s.current), *s.storedHistory()
	if s.err != nil || s.stored() == nil {
		return nil
	}
	whole.PolicyGaps = history.EndGap(whole.PolicyGaps, s.Now.Truncate(time.Second))
	next.Spec.History = &whole
	return next
}

// findPassedRules returns the rules that were closed without a fix, and pass now.
func (s *step) findPassedRules() []string {
	if !s.reportsPasses() || s.gap != nil {
		return nil
	}

	records := s.spec.Tracking.UnfixedRules
	isFixed := func(id string) bool {
		return s.resultOf(id) == passed && s.outcomeOfID(id) == candorv1alpha1.OutcomeResolved
	}
	isLateFix := func(id string) bool { return hasRule(records, id) && isFixed(id) }
	switch {
	case records == "" && s.isTracked() && !s.hasOpenIDs() && !s.wasResolved(): // an earlier version has closed the Finding
		return selectIDs(s.knownIDs(), func(item history.Item) bool {
			mayBeError := item.Unrated && item.Outcome == candorv1alpha1.OutcomeStale
			return !item.IsFixed() && !mayBeError && isFixed(item.ID)
		})
	case records == "" || !slices.ContainsFunc(s.Report.Passed, isLateFix):
		return nil
	default:
		return selectIDs(listUnfixed(s.stored()), func(item history.Item) bool { return isLateFix(item.ID) })
	}
}

// trackUnfixedRules sets next.Tracking.UnfixedRules after the history has changed. The cache omits the history's IDs, so without the field,
// each reconciliation would need a request to notice a pass. neverFailed has the history.Key of the rules that a pass does not fix.
func trackUnfixedRules(next *candorv1alpha1.FindingSpec, proofOf func(id string) proof, neverFailed sets.Set[string]) {
	records := sets.New[string]()
	for _, item := range history.Unfixed(next.History) {
		isProofKnown := item.ClosedTime.Equal(&next.History.ChangeTime) || hasRule(next.Tracking.UnfixedRules, item.ID)
		if isProofKnown && !neverFailed.Has(history.Key(item.ID)) {
			records.Insert(proofOf(item.ID).record(item.ID))
		}
	}
	next.Tracking.UnfixedRules = joinRecords(records)
}

// hasRule reports whether there is a record for an ID, with any proof.
func hasRule(records, id string) bool { return strings.Contains(records, anyPass.record(id)) }

// listUnfixed is like history.Unfixed for a Finding that can be nil.
func listUnfixed(f *candorv1alpha1.Finding) []history.Item {
	if f == nil {
		return nil
	}
	return history.Unfixed(f.Spec.History)
}

func selectIDs(items []history.Item, matches func(history.Item) bool) []string {
	var ids []string
	for _, item := range items {
		if matches(item) {
			ids = append(ids, item.ID)
		}
	}
	return ids
}
