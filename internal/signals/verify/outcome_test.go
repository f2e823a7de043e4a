// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify_test

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals/verify"
)

const (
	present   = candorv1alpha1.OutcomeStillPresent
	cleared   = candorv1alpha1.OutcomeResolved
	missing   = candorv1alpha1.OutcomeStale
	ownerGone = candorv1alpha1.OutcomeWorkloadGone
	excluded  = candorv1alpha1.OutcomeOutOfPolicy

	unseen       = candorv1alpha1.Outcome("")
	stillPresent = candorv1alpha1.OutcomeStillPresent
	recurred     = candorv1alpha1.OutcomeRecurred
	resolved     = candorv1alpha1.OutcomeResolved
	workloadGone = candorv1alpha1.OutcomeWorkloadGone
	stale        = candorv1alpha1.OutcomeStale
	outOfPolicy  = candorv1alpha1.OutcomeOutOfPolicy
)

var (
	observations = []candorv1alpha1.Outcome{present, cleared, missing, ownerGone, excluded}
	outcomes     = []candorv1alpha1.Outcome{unseen, stillPresent, recurred, resolved, workloadGone, stale}
)

// table maps each outcome and observation to the next state. It does not cover OutOfPolicy.
var table = map[candorv1alpha1.Outcome]map[candorv1alpha1.Outcome]verify.State{
	unseen: {
		present: {Outcome: stillPresent}, cleared: {Outcome: resolved}, missing: {Outcome: stale}, ownerGone: {Outcome: workloadGone},
	},
	stillPresent: {
		present: {Outcome: stillPresent}, cleared: {Outcome: resolved}, missing: {Outcome: stale}, ownerGone: {Outcome: workloadGone},
	},
	recurred: {
		present: {Outcome: recurred}, cleared: {Outcome: resolved}, missing: {Outcome: stale}, ownerGone: {Outcome: workloadGone},
	},
	stale: {
		present: {Outcome: stillPresent}, cleared: {Outcome: resolved}, missing: {Outcome: stale}, ownerGone: {Outcome: workloadGone},
	},
	resolved: {
		present: {Outcome: recurred, TimesRecurred: 1}, cleared: {Outcome: resolved}, missing: {Outcome: resolved}, ownerGone: {Outcome: resolved},
	},
	workloadGone: {
		present: {Outcome: recurred, TimesRecurred: 1}, cleared: {Outcome: workloadGone}, missing: {Outcome: workloadGone}, ownerGone: {Outcome: workloadGone},
	},
}

// back holds the expected outcomes for a Finding that is selected by a policy again. This transition never counts as a recurrence. The
// outer key is the outcome before OutOfPolicy, and the inner key is the observation.
var back = map[candorv1alpha1.Outcome]map[candorv1alpha1.Outcome]candorv1alpha1.Outcome{
	unseen:       {present: stillPresent, cleared: resolved, missing: stale, ownerGone: workloadGone},
	stillPresent: {present: stillPresent, cleared: resolved, missing: stale, ownerGone: workloadGone},
	recurred:     {present: recurred, cleared: resolved, missing: stale, ownerGone: workloadGone},
	stale:        {present: stillPresent, cleared: resolved, missing: stale, ownerGone: workloadGone},
	resolved:     {present: stillPresent, cleared: resolved, missing: resolved, ownerGone: resolved},
	workloadGone: {present: stillPresent, cleared: workloadGone, missing: workloadGone, ownerGone: workloadGone},
}

func named(outcome candorv1alpha1.Outcome) string {
	if outcome == unseen {
		return "a new Finding"
	}
	return string(outcome)
}

func TestNext_AllTransitions(t *testing.T) {
	for _, from := range outcomes {
		for _, observed := range observations {
			if observed == excluded {
				continue
			}
			want := table[from][observed]
			t.Run(fmt.Sprintf("%s that is %s becomes %s", named(from), observed, want.Outcome), func(t *testing.T) {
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
		t.Run(named(from)+" that is excluded becomes OutOfPolicy", func(t *testing.T) {
			g := NewWithT(t)
			out := verify.State{Outcome: outOfPolicy, Previous: from, TimesRecurred: 2}
			g.Expect(verify.Next(verify.State{Outcome: from, TimesRecurred: 2}, excluded)).To(Equal(out))
			g.Expect(verify.Next(out, excluded)).To(Equal(out), "a second observation keeps the previous outcome")
		})
	}
}

func TestNext_SelectedAgainIsNoRecurrence(t *testing.T) {
	for _, former := range outcomes {
		for _, observed := range observations {
			if observed == excluded {
				continue
			}
			want := back[former][observed]
			t.Run(fmt.Sprintf("%s that was OutOfPolicy and is %s becomes %s", named(former), observed, want), func(t *testing.T) {
				from := verify.State{Outcome: outOfPolicy, Previous: former, TimesRecurred: 2}
				NewWithT(t).Expect(verify.Next(from, observed)).To(Equal(verify.State{Outcome: want, TimesRecurred: 2}))
			})
		}
	}
}

func TestNext_EmptyObservationMeansStillPresent(t *testing.T) {
	for _, from := range append(slices.Clone(outcomes), outOfPolicy) {
		NewWithT(t).Expect(verify.Next(verify.State{Outcome: from}, "")).To(Equal(verify.Next(verify.State{Outcome: from}, present)), named(from))
	}
}

func TestNext_IsIdempotent(t *testing.T) {
	for _, from := range append(slices.Clone(outcomes), outOfPolicy) {
		for _, observed := range observations {
			once := verify.Next(verify.State{Outcome: from, TimesRecurred: 1}, observed)
			NewWithT(t).Expect(verify.Next(once, observed)).To(Equal(once), "%s, %s", named(from), observed)
		}
	}
}

func TestNext_CountsRecurrences(t *testing.T) {
	var state verify.State
	for _, observed := range []candorv1alpha1.Outcome{present, cleared, present, present, missing, present, ownerGone, present, excluded, present, cleared, excluded, present} {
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
		g.Expect([2]bool{verify.IsOpen(outcome), verify.HasEnded(outcome)}).To(Equal(want), named(outcome))
	}
	for observed, want := range map[candorv1alpha1.Outcome]string{
		"": "open", present: "open", cleared: "ended", ownerGone: "ended", missing: "stale", excluded: "excluded",
	} {
		g.Expect(verify.StateLabel(observed)).To(Equal(want), string(observed))
	}
}
