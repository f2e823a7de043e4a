// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify_test

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const (
	unseen       = candorv1alpha1.Outcome("")
	stillPresent = candorv1alpha1.OutcomeStillPresent
	recurred     = candorv1alpha1.OutcomeRecurred
	resolved     = candorv1alpha1.OutcomeResolved
	workloadGone = candorv1alpha1.OutcomeWorkloadGone
	stale        = candorv1alpha1.OutcomeStale
	outOfPolicy  = candorv1alpha1.OutcomeOutOfPolicy
)

var (
	observations = []candorv1alpha1.Outcome{stillPresent, resolved, stale, workloadGone, outOfPolicy}
	outcomes     = []candorv1alpha1.Outcome{unseen, stillPresent, recurred, resolved, workloadGone, stale}
)

// transitions maps each outcome and observation to the next state. It does not cover OutOfPolicy.
var transitions = map[candorv1alpha1.Outcome]map[candorv1alpha1.Outcome]verify.State{
	unseen: {
		stillPresent: {Outcome: stillPresent}, resolved: {Outcome: resolved}, stale: {Outcome: stale}, workloadGone: {Outcome: workloadGone},
	},
	stillPresent: {
		stillPresent: {Outcome: stillPresent}, resolved: {Outcome: resolved}, stale: {Outcome: stale}, workloadGone: {Outcome: workloadGone},
	},
	recurred: {
		stillPresent: {Outcome: recurred}, resolved: {Outcome: resolved}, stale: {Outcome: stale}, workloadGone: {Outcome: workloadGone},
	},
	stale: {
		stillPresent: {Outcome: stillPresent}, resolved: {Outcome: resolved}, stale: {Outcome: stale}, workloadGone: {Outcome: workloadGone},
	},
	resolved: {
		stillPresent: {Outcome: recurred, TimesRecurred: 1}, resolved: {Outcome: resolved}, workloadGone: {Outcome: resolved},
		stale: {Outcome: stale, Previous: resolved},
	},
	workloadGone: {
		stillPresent: {Outcome: recurred, TimesRecurred: 1}, resolved: {Outcome: resolved}, stale: {Outcome: workloadGone}, workloadGone: {Outcome: workloadGone},
	},
}

// reselectionOutcomes holds the expected outcomes when a policy selects a previously excluded Finding again. This transition never counts
// as a recurrence. The outer key is the outcome before OutOfPolicy, and the inner key is the observation.
var reselectionOutcomes = map[candorv1alpha1.Outcome]map[candorv1alpha1.Outcome]candorv1alpha1.Outcome{
	unseen:       {stillPresent: stillPresent, resolved: resolved, stale: stale, workloadGone: workloadGone},
	stillPresent: {stillPresent: stillPresent, resolved: resolved, stale: stale, workloadGone: workloadGone},
	recurred:     {stillPresent: recurred, resolved: resolved, stale: stale, workloadGone: workloadGone},
	stale:        {stillPresent: stillPresent, resolved: resolved, stale: stale, workloadGone: workloadGone},
	resolved:     {stillPresent: stillPresent, resolved: resolved, stale: stale, workloadGone: resolved},
	workloadGone: {stillPresent: stillPresent, resolved: resolved, stale: workloadGone, workloadGone: workloadGone},
}

func describeOutcome(outcome candorv1alpha1.Outcome) string {
	if outcome == unseen {
		return "a new Finding"
	}
	return string(outcome)
}

func TestNext_AllTransitions(t *testing.T) {
	for _, from := range outcomes {
		for _, observed := range observations {
			if observed == outOfPolicy {
				continue
			}
			want := transitions[from][observed]
			t.Run(fmt.Sprintf("%s that is %s becomes %s", describeOutcome(from), observed, want.Outcome), func(t *testing.T) {
				g := NewWithT(t)
				g.Expect(verify.Next(verify.State{Outcome: from}, observed)).To(Equal(want))
				want.TimesRecurred += 6
				g.Expect(verify.Next(verify.State{Outcome: from, TimesRecurred: 6}, observed)).To(Equal(want), "with earlier recurrences")
			})
		}
	}
}

func TestNext_OutOfPolicyRemembersThePreviousOutcome(t *testing.T) {
	for _, from := range outcomes {
		t.Run(describeOutcome(from)+" that is excluded becomes OutOfPolicy", func(t *testing.T) {
			g := NewWithT(t)
			out := verify.State{Outcome: outOfPolicy, Previous: from, TimesRecurred: 2}
			g.Expect(verify.Next(verify.State{Outcome: from, TimesRecurred: 2}, outOfPolicy)).To(Equal(out))
			g.Expect(verify.Next(out, outOfPolicy)).To(Equal(out), "a second observation keeps the previous outcome")
		})
	}
}

func TestNext_BeingSelectedAgainIsNotARecurrence(t *testing.T) {
	for _, previous := range outcomes {
		for _, observed := range observations {
			if observed == outOfPolicy {
				continue
			}
			want := reselectionOutcomes[previous][observed]
			t.Run(fmt.Sprintf("%s that was OutOfPolicy and is %s becomes %s", describeOutcome(previous), observed, want), func(t *testing.T) {
				from := verify.State{Outcome: outOfPolicy, Previous: previous, TimesRecurred: 2}
				NewWithT(t).Expect(verify.Next(from, observed)).To(Equal(verify.State{
					Outcome: want, Previous: transitions[previous][observed].Previous, TimesRecurred: 2,
				}))
			})
		}
	}
}

func TestNext_StaleAfterResolvedContinuesFromResolved(t *testing.T) {
	for _, observed := range observations {
		want := verify.Next(verify.State{Outcome: resolved}, observed)
		NewWithT(t).Expect(verify.Next(verify.State{Outcome: stale, Previous: resolved}, observed)).To(Equal(want), string(observed))
	}
}

func TestNext_EmptyObservationMeansStillPresent(t *testing.T) {
	for _, from := range append(slices.Clone(outcomes), outOfPolicy) {
		NewWithT(t).Expect(verify.Next(verify.State{Outcome: from}, "")).To(Equal(verify.Next(verify.State{Outcome: from}, stillPresent)), describeOutcome(from))
	}
}

func TestNext_IsIdempotent(t *testing.T) {
	for _, from := range append(slices.Clone(outcomes), outOfPolicy) {
		for _, observed := range observations {
			once := verify.Next(verify.State{Outcome: from, TimesRecurred: 1}, observed)
			NewWithT(t).Expect(verify.Next(once, observed)).To(Equal(once), "%s, %s", describeOutcome(from), observed)
		}
	}
}

func TestNext_CountsRecurrences(t *testing.T) {
	var state verify.State
	for _, observed := range []candorv1alpha1.Outcome{stillPresent, resolved, stillPresent, stillPresent, stale, stillPresent, workloadGone, stillPresent, outOfPolicy, stillPresent, resolved, outOfPolicy, stillPresent} {
		state = verify.Next(state, observed)
	}
	NewWithT(t).Expect(state).To(Equal(verify.State{Outcome: stillPresent, TimesRecurred: 2}))
}

func TestIsOpenAndHasEnded(t *testing.T) {
	g := NewWithT(t)
	for outcome, want := range map[candorv1alpha1.Outcome][2]bool{
		unseen: {false, false}, stillPresent: {true, false}, recurred: {true, false}, stale: {false, false},
		resolved: {false, true}, workloadGone: {false, true}, outOfPolicy: {false, false},
	} {
		g.Expect([2]bool{verify.IsOpen(outcome), verify.HasEnded(outcome)}).To(Equal(want), describeOutcome(outcome))
	}
	for observed, want := range map[candorv1alpha1.Outcome]string{
		"": "open", stillPresent: "open", resolved: "ended", workloadGone: "ended", stale: "stale", outOfPolicy: "excluded",
	} {
		g.Expect(verify.StateLabel(observed)).To(Equal(want), string(observed))
	}
}
