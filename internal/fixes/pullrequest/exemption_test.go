// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// reservations charges the budgets at one time.
type reservations struct {
	operating candorv1alpha1.OperatingPolicy
	fixes     candorv1alpha1.PullRequestBudget
	count     int
}

// countGranted tries 20 pull requests. Each gets its number in a call of describe.
func (r *reservations) countGranted(describe ...func(u *candorv1alpha1.ImageUpdate, i int)) int {
	settings := *clusterSettings
	settings.PullRequestBudget = &r.fixes

	var granted int
	for range 20 {
		r.count++
		u := withProposal(newUnscanned("shop", 1))
		u.Status.Proposal.Digest = fmt.Sprint("sha256:", r.count)
		for _, apply := range describe {
			apply(&u, r.count)
		}

		if Reserve(&r.operating, &settings, &u, fmt.Sprint(r.count), imageupdate.PriorityRoutine, time.Unix(1e9, 0)) == nil {
			granted++
		}
	}
	return granted
}

func plannedFor(merger candorv1alpha1.Merger) func(*candorv1alpha1.ImageUpdate, int) {
	return func(u *candorv1alpha1.ImageUpdate, _ int) {
		u.Status.PullRequest = &Record{MergePlan: &candorv1alpha1.MergePlan{Merger: merger}}
	}
}

func withStagingState(state candorv1alpha1.StagingState) func(*candorv1alpha1.ImageUpdate, int) {
	return func(u *candorv1alpha1.ImageUpdate, _ int) {
		u.Status.Proposal.StagingResult = &candorv1alpha1.StagingResult{State: state}
	}
}

func inOwnNamespace(u *candorv1alpha1.ImageUpdate, i int) { u.Namespace = fmt.Sprint("team", i) }

func TestTheDefaultLimitsSkipAutomaticMergesAndProvenReleases(t *testing.T) {
	for name, exempt := range map[string]func(*candorv1alpha1.ImageUpdate, int){
		"Candor merges": plannedFor(candorv1alpha1.MergerCandor), "staging has proven": withStagingState(candorv1alpha1.StagingProven),
	} {
		t.Run(name, func(t *testing.T) {
			g, r := NewWithT(t), &reservations{}
			g.Expect(r.countGranted(exempt)).To(Equal(20))
			g.Expect(r.countGranted()).To(Equal(1), "the namespace's limit is unused")
			g.Expect(r.countGranted(inOwnNamespace)).To(Equal(4), "the cluster's limit has only that pull request")
			g.Expect(r.countGranted(exempt)).To(Equal(20), "exhausted limits hold up nothing")
		})
	}
}

func TestTheDefaultLimitsCountTheWorkOfPeople(t *testing.T) {
	for _, routine := range []func(*candorv1alpha1.ImageUpdate, int){
		plannedFor(candorv1alpha1.MergerPerson), withStagingState(candorv1alpha1.StagingAbsent), withStagingState(candorv1alpha1.StagingUnproven),
	} {
		NewWithT(t).Expect(new(reservations).countGranted(routine, inOwnNamespace)).To(Equal(5))
	}
}

func TestALimitThatAUserHasSetCountsAutomaticMerges(t *testing.T) {
	g, byCandor := NewWithT(t), plannedFor(candorv1alpha1.MergerCandor)

	r := &reservations{fixes: candorv1alpha1.PullRequestBudget{MaxPullRequests: 2}}
	g.Expect(r.countGranted(byCandor)).To(Equal(2))

	r = &reservations{}
	r.operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 6}
	g.Expect(r.countGranted(byCandor)).To(Equal(3), "one namespace can use half")
	g.Expect(r.countGranted(byCandor, inOwnNamespace)).To(Equal(3))
}

func TestAPullRequestThatKeepsBeingReplacedLosesItsExemption(t *testing.T) {
	sameRelease := func(u *candorv1alpha1.ImageUpdate, _ int) { u.Status.Proposal.Digest = "sha256:same" }
	g, r := NewWithT(t), &reservations{}

	g.Expect(r.countGranted(plannedFor(candorv1alpha1.MergerCandor), sameRelease)).To(Equal(maxExemptAttempts + 1))
	g.Expect(r.countGranted(plannedFor(candorv1alpha1.MergerCandor), sameRelease, inOwnNamespace)).To(Equal(20))
}
