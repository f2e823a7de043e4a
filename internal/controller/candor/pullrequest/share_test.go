// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func (f *fixture) openExternal(tag string) {
	f.git.Open("renovate/web", "Update web to v"+tag, map[string]string{"web.yaml": deployment("web", "web:"+tag)})
}

func TestNamespacesWithOneValueShareItsPullRequestAndItsDecline(t *testing.T) {
	f := newFixture(t)
	first := f.openFor(better("1.0.5", 0))
	f.addNamespace("other")
	second := f.addUpdate("other", "web")
	f.judge(second, better("1.0.6", 0), better("1.0.5", 0))
	f.expect(second, 0, "PullRequestOpen")
	f.judge(second, second.Status.Candidates...)
	f.Expect(second.Status.Proposal.Tag).To(Equal("1.0.5"))
	f.Expect(second.Status.PullRequest).To(And(HaveField("URL", first.Status.PullRequest.URL), HaveField("Caveat", BeEmpty())))
	f.Expect(f.attempts()).To(HaveLen(1))

	f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
	f.expect(first, day, "PullRequestOpen")
	f.Expect(f.expect(second, 0, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.Expect(f.countCheck(second, "PullRequestOpen")).To(Equal(cost{requests: 2}))
	f.git.Close(2)
	f.expect(second, poll, "PullRequestDeclined")
}

func TestAnExternalPullRequestGetsOneCommentDespiteACrash(t *testing.T) {
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f, isPublic := newCrashFixture(t, edits), steps%2 == 0
		f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.OmitVulnerabilities = isPublic })
		f.openExternal("1.0.5")
		u := f.addUpdate("shop", "web")
		f.steps = steps
		f.reconcile(u, 0)
		hasCrashed, f.steps = f.steps == 0, -1
		f.expect(u, poll, "PullRequestOpen")
		f.expectStates("open")
		comments := f.git.PullRequests()[0].Comments
		f.Expect(comments).To(ConsistOf(ContainSubstring("not checked its other changes")))
		f.Expect(strings.Contains(comments[0], "CVE")).To(Equal(!isPublic))
	}
}

func TestAuditModeNamesAnExternalPullRequestWithoutAComment(t *testing.T) {
	f := newFixture(t)
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.Expect(f.git.Writes()).To(BeZero())
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeActive })
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("Comments", HaveLen(1))))
}

func TestNoWeakerPullRequestFollowsAClosedDuplicate(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0), better("1.0.4", 0))
	f.openExternal("1.0.5")
	f.git.Close(1)
	for range 2 {
		f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
		f.judge(u, u.Status.Candidates...)
	}
	f.git.Merge(2)
	f.expect(u, poll, "PullRequestMerged")
	f.git.Commit("main", files)
	f.openExternal("1.0.5")
	f.Expect(f.expect(u, poll, "PullRequestDeclined")).To(ContainSubstring("user reverted"))
}

func TestAnExternalPullRequestEndsWithItsProof(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.judge(u, rejected("1.0.5"))
	f.expect(u, 0, "NoProposal")
	f.Expect(f.git.PullRequests()[0].Comments).To(ContainElement(ContainSubstring("rejected")))

	f.judge(u, better("1.0.5", 0))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/1 "))
	f.git.Commit("renovate/web", map[string]string{"web.yaml": deployment("web", "web:2.0.0")})
	f.Expect(f.expect(u, poll, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.expectStates("open", "open")
}

func TestAWaitingProposalFindsALaterExternalPullRequest(t *testing.T) {
	f := newFixture(t)
	f.setBudget(1, 7*86400)
	f.storeAttempts(1, 0)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestLimitReached")
	f.clock.Step(day)
	f.Expect(f.countCheck(u, "PullRequestLimitReached")).To(Equal(cost{requests: 2}))
	f.openExternal("1.0.5")
	f.expect(u, day, "PullRequestOpen")
	f.Expect(u.Status.PullRequest).To(And(HaveField("External", true), HaveField("Wait", BeNil())))
}

func TestAnExternalPullRequestThatBecomesATradeOffGetsOneCorrection(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 1))
	for exploited := range int32(2) {
		f.judge(u, tradeOff("1.0.5", exploited+1))
		f.git.Commit("main", map[string]string{"a": strings.Repeat("b", int(exploited)+1)})
		f.expect(u, poll, "PullRequestOpen")
	}
	f.Expect(f.git.PullRequests()[0].Comments).To(ConsistOf(ContainSubstring("no added"), ContainSubstring("is a trade-off")))
}
