// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnUnavailableCandidateIsSkippedUntilItIsRetried(t *testing.T) {
	g := NewWithT(t)
	u := &candorv1alpha1.ImageUpdate{}
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "web", Tag: "1.0.0", Digest: "sha256:0"}
	missing := Unavailable(candorv1alpha1.Candidate{Tag: "1.0.2", Digest: "sha256:2"}, u.Spec.Image, http.StatusNotFound)
	u.Status.Candidates = []candorv1alpha1.Candidate{missing, {Tag: "1.0.1", Digest: "sha256:1"}}

	plan := PlanScan(u, nil, time.Now())
	g.Expect(plan.Due).To(ConsistOf(1))
	g.Expect(plan.Candidates[0]).To(Equal(missing))

	u.Status.Candidates[0] = RetryIfUnavailable(missing)
	g.Expect(PlanScan(u, nil, time.Now()).Due).To(ConsistOf(0))
}

func TestAnOpenPullRequestDoesNotKeepAnImageThatTheRegistryRefuses(t *testing.T) {
	proposal := candorv1alpha1.Candidate{Tag: "1.0.1", Digest: "sha256:1", Verdict: candorv1alpha1.VerdictBetter}
	status := &candorv1alpha1.ImageUpdateStatus{
		Proposal:    &proposal,
		Candidates:  []candorv1alpha1.Candidate{Unavailable(proposal, candorv1alpha1.Artifact{}, http.StatusForbidden)},
		PullRequest: &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: proposal.Tag},
	}
	NewWithT(t).Expect(Choose(status)).To(BeNil())
}

func TestAnUnavailableTagIsNamedOnlyBesideAnIncompleteOffer(t *testing.T) {
	const refused = "candidates: [{reason: Unavailable, message: refused}], "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) string { return DescribeUnavailable(&u.Status) }, []example{
		{"refused", refused + "proposal: {}"},
		{"", refused + "proposal: {removesAllFixable: true}"},
		{"", refused},
		{"", "proposal: {}"},
	})
}

func TestOnlyAnUnavailableTagIsTriedAgain(t *testing.T) {
	checkCandidates(t, func(c candorv1alpha1.Candidate) candorv1alpha1.Verdict { return RetryIfUnavailable(c).Verdict }, []example{
		{"", "verdict: Unknown, reason: Unavailable"},
		{"Better", "verdict: Better"},
	})
}
