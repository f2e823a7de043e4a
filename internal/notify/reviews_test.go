// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

func TestChatHearsThatAPullRequestNeedsAReviewAsFastAsItWasAskedForTheMerge(t *testing.T) {
	for name, test := range map[string]struct {
		state    candorv1alpha1.RolloutState
		isAtOnce bool
	}{
		"a failure elsewhere":     {candorv1alpha1.RolloutFailed, true},
		"a revert elsewhere":      {candorv1alpha1.RolloutTakenBack, true},
		"a proposal in a summary": {candorv1alpha1.RolloutFailed, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newBusyChannel(t)
			u := s.propose("search", 7)
			s.Expect(s.textAfter(day)).To(ContainSubstring(firstPull))

			u.Status.Proposal.RolloutResult = &candorv1alpha1.RolloutResult{State: test.state, OtherNamespace: true}
			review := match.Substrings(firstPull, "another namespace")
			if test.isAtOnce {
				s.Expect(s.textAfter(time.Minute)).To(And(ContainSubstring("1 image update to review"), review))
			} else {
				u.Status.NotifiedDigests = nil
				s.Expect(s.textAfter(time.Minute)).NotTo(ContainSubstring("1 image update to review"))
			}
			s.Expect(s.textAfter(time.Minute)).To(BeEmpty())
			s.Expect(s.textAfter(day)).NotTo(ContainSubstring("another namespace"))

			u.Status.Candidates = append(u.Status.Candidates, candorv1alpha1.Candidate{
				Tag: "99.0.0", Verdict: candorv1alpha1.VerdictBetter, Removed: u.Status.Proposal.Removed, Added: &candorv1alpha1.VulnerabilitySet{},
			})
			s.Expect(s.textAfter(time.Minute)).To(BeEmpty())
			s.Expect(s.textAfter(day)).To(And(review, ContainSubstring("99.0.0")))
		})
	}
}

func TestASuccessElsewhereCausesNoMessage(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	s.Expect(s.textAfter(day)).To(ContainSubstring(firstPull))

	u.Status.Proposal.RolloutResult = &candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutRunning, OtherNamespace: true}
	s.Expect(s.textAfter(time.Minute) + s.textAfter(day)).To(BeEmpty())
}

func TestChatHearsThatAReviewIsNoLongerNeeded(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	s.textAfter(day)
	setResult := func(result *candorv1alpha1.RolloutResult) {
		u.Status.Proposal.Verdict, u.Status.Proposal.RolloutResult = candorv1alpha1.VerdictBetter, result
		u.Status.Candidates = []candorv1alpha1.Candidate{*u.Status.Proposal}
	}

	setResult(&candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutFailed, OtherNamespace: true})
	s.Expect(s.textAfter(time.Minute)).To(ContainSubstring("1 image update to review"))

	setResult(nil)
	s.Expect(s.textAfter(time.Minute)).To(ContainSubstring("no longer fails"))
	s.Expect(s.textAfter(time.Minute)).To(BeEmpty())
}

func TestOneBadVersionInManyNamespacesCostsAFewRequestsForAReview(t *testing.T) {
	const count = 300
	alarm := func(i int) followUp {
		return followUp{stepRecord: stepRecord{fmt.Sprint(i), reviewPrefix}, crowd: "crowd"}
	}

	for seed := range uint64(20) {
		random, stored, sent := rand.New(rand.NewPCG(seed, 0)), "", 0
		var failing []followUp
		for next := 0; next < count || len(failing) > 0; {
			for range random.IntN(20) {
				if next < count {
					failing, next = append(failing, alarm(next)), next+1
				}
			}
			failing = slices.DeleteFunc(failing, func(followUp) bool { return random.IntN(10) == 0 && sent > maxNamedAlarms }) // reverts

			received := parseStepRecords(stored)
			var m Message
			for _, f := range foldCrowds(failing, received) {
				if !received.hasReview(f.subject) {
					m.stepRecords, sent = append(m.stepRecords, f.stepRecord), sent+1
				}
			}
			for i := range maxStepRecords { // other steps must not displace the records
				m.stepRecords = append(m.stepRecords, stepRecord{fmt.Sprintf("other-%d-%d", next, i), "a"})
			}
			stored = m.recordSteps(stored)
		}
		NewWithT(t).Expect(sent).To(Equal(maxNamedAlarms+1), "seed %d", seed)
	}
}
