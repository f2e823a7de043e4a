// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package verify derives the outcome in the status of a Finding from the observations in its spec.
//
// A stricter policy does not resolve a Finding. While the report still has one of the Finding's entries with any severity, the outcome is
// OutOfPolicy. Otherwise, reverting the policy would look like a recurrence.
package verify

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// State is the part of a Finding's status that depends on earlier observations.
type State struct {
	// Outcome is empty for a new Finding.
	Outcome candorv1alpha1.Outcome
	// Previous is the outcome that the Finding had before it became OutOfPolicy. It is also set while a resolved Finding is Stale.
	Previous candorv1alpha1.Outcome
	// TimesRecurred is the number of times the problem has returned after being resolved.
	TimesRecurred int32
}

// NextAsNew is like Next for a Finding in which no earlier entry has returned. If such a Finding opens again, it has not recurred.
func NextAsNew(state State, observed candorv1alpha1.Outcome) State {
	next := Next(state, observed)
	if next.TimesRecurred > state.TimesRecurred {
		next.Outcome, next.TimesRecurred = candorv1alpha1.OutcomeStillPresent, state.TimesRecurred
	}
	return next
}

// Next returns the state that results from applying an observation to the current state. A transition from OutOfPolicy never counts as a
// recurrence.
func Next(state State, observed candorv1alpha1.Outcome) State {
	if state.Outcome == candorv1alpha1.OutcomeStale && state.Previous != "" {
		state.Outcome, state.Previous = state.Previous, ""
	}
	if observed == candorv1alpha1.OutcomeOutOfPolicy {
		if state.Outcome != candorv1alpha1.OutcomeOutOfPolicy {
			state.Outcome, state.Previous = candorv1alpha1.OutcomeOutOfPolicy, state.Outcome
		}
		return state
	}
	wasExcluded := state.Outcome == candorv1alpha1.OutcomeOutOfPolicy
	if wasExcluded {
		state.Outcome, state.Previous = state.Previous, ""
	}
	switch isPresent := observed == "" || observed == candorv1alpha1.OutcomeStillPresent; {
	case isPresent && HasEnded(state.Outcome) && !wasExcluded:
		state.Outcome = candorv1alpha1.OutcomeRecurred
		state.TimesRecurred++
	case isPresent && state.Outcome != candorv1alpha1.OutcomeRecurred:
		state.Outcome = candorv1alpha1.OutcomeStillPresent
	case observed == candorv1alpha1.OutcomeStale && state.Outcome == candorv1alpha1.OutcomeResolved:
		state.Outcome, state.Previous = observed, state.Outcome
	case observed == candorv1alpha1.OutcomeResolved: // a deleted workload can return with a fix
		state.Outcome = observed
	case !isPresent && !HasEnded(state.Outcome):
		state.Outcome = observed
	}
	return state
}

// HasEnded reports whether the problem is resolved or its workload was deleted. It returns false for the Stale outcome, because a later
// report might still list the problem.
func HasEnded(outcome candorv1alpha1.Outcome) bool {
	return outcome == candorv1alpha1.OutcomeResolved || outcome == candorv1alpha1.OutcomeWorkloadGone
}

// IsOpen reports whether outcome is StillPresent or Recurred.
func IsOpen(outcome candorv1alpha1.Outcome) bool {
	return outcome == candorv1alpha1.OutcomeStillPresent || outcome == candorv1alpha1.OutcomeRecurred
}

// StateLabel maps spec.observed to the value of the candor.dev/state label.
func StateLabel(observed candorv1alpha1.Outcome) string {
	switch observed {
	case candorv1alpha1.OutcomeStale:
		return "stale"
	case candorv1alpha1.OutcomeOutOfPolicy:
		return "excluded"
	case candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeWorkloadGone, candorv1alpha1.OutcomeReplaced:
		return "ended"
	default:
		return "open"
	}
}

// SetObserved sets spec.observed and the state label, and clears the reason.
func SetObserved(f *candorv1alpha1.Finding, observed candorv1alpha1.Outcome) {
	f.Spec.Observed, f.Spec.ObservedReason, f.Spec.MissingReport = observed, "", candorv1alpha1.ReportReference{}
	metav1.SetMetaDataLabel(&f.ObjectMeta, candorv1alpha1.LabelState, StateLabel(observed))
}
