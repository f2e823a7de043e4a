// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/slow"
)

// better returns a candidate that removes the given number of exploited vulnerabilities, and one other.
func better(tag string, exploited int32) candorv1alpha1.Candidate {
	return candorv1alpha1.Candidate{
		Tag: tag, Digest: fmt.Sprintf("sha256:%064x", tag), Verdict: candorv1alpha1.VerdictBetter,
		Removed: &candorv1alpha1.VulnerabilitySet{Total: exploited + 1, Exploited: exploited}, Added: &candorv1alpha1.VulnerabilitySet{},
	}
}

func rejected(tag string) candorv1alpha1.Candidate {
	c := better(tag, 0)
	c.Verdict, c.Message = candorv1alpha1.VerdictRejected, tag+" adds CVE-2026-9."
	c.Added = &candorv1alpha1.VulnerabilitySet{Total: 1, Exploited: 1, Top: []candorv1alpha1.Vulnerability{{ID: "CVE-2026-9", Exploited: true}}}
	return c
}

// judge acts as the imageupdate controller does after a scan.
func (f *fixture) judge(u *candorv1alpha1.ImageUpdate, candidates ...candorv1alpha1.Candidate) {
	f.editStatus(u, func() {
		u.Status.Candidates = slices.Clone(candidates)
		imageupdate.ApplyScope(u, f.policy.Spec.Fixes.Scope)
		u.Status.SetOffer(imageupdate.ChooseFor(imageupdate.WithProposable(u), nil))
	})
}

func (f *fixture) openFor(candidates ...candorv1alpha1.Candidate) *candorv1alpha1.ImageUpdate {
	u := f.addUpdate("shop", "web")
	f.judge(u, candidates...)
	f.expect(u, 0, "PullRequestOpen")
	return u
}

func (f *fixture) expectStates(want ...string) {
	var states []string
	for _, p := range f.git.PullRequests() {
		states = append(states, p.State)
	}
	f.ExpectWithOffset(1, states).To(Equal(want))
}

func withNeighbor(name, tag string, version int) map[string]string {
	return map[string]string{name + ".yaml": deployment(name, name+":"+tag) + fmt.Sprintf("        workingDir: /v%d\n", version)}
}

func TestAConflictingPullRequestIsReplacedOnceDespiteACrash(t *testing.T) {
	slow.Scenario(t)
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f := newCrashFixture(t, edits)
		u := f.openFor(better("1.0.5", 0))
		f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
		f.Expect(f.expect(u, poll, "PullRequestOpen")).To(MatchRegexp("conflicts.*until 2026-03-02"))
		f.steps = steps
		f.reconcile(u, day)
		hasCrashed, f.steps = f.steps == 0, -1
		f.expect(u, poll, "PullRequestOpen")
		f.expectStates("closed", "open")
		f.Expect(f.git.File(u.Status.PullRequest.Branch, "web.yaml")).To(Equal(withNeighbor("web", "1.0.5", 1)["web.yaml"]))

		f.git.DeleteBranch(f.git.PullRequests()[0].Branch)
		f.editStatus(u, func() { u.Status.PullRequest = nil })
		f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("/pull/2 "), "after a restore")
	}
}

func TestACommitDuringAReplacementIsKept(t *testing.T) {
	edits := newEdits()
	for at, isReached := int64(1), true; isReached; at++ {
		f := newCrashFixture(t, edits)
		u := f.openFor(better("1.0.5", 0))
		branch := u.Status.PullRequest.Branch
		f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
		var requests atomic.Int64
		f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if requests.Add(1) == at {
				f.git.Commit(branch, map[string]string{"web.yaml": "mine"})
			}
			next.ServeHTTP(w, r)
		})
		f.reconcile(u, day)
		isReached = requests.Load() >= at
		hasCommit := f.git.File(branch, "web.yaml") == "mine"
		f.Expect(hasCommit).To(Equal(isReached))
	}
}

func TestAUsersActionDuringARenderingCounts(t *testing.T) {
	for reason, change := range map[string]func(*gitserver.PullRequest){
		"PullRequestDeclined":  func(p *gitserver.PullRequest) { p.State = "closed" },
		"PullRequestLeftAlone": func(p *gitserver.PullRequest) { p.Body = "Mine" },
	} {
		f := newFixture(t)
		u := f.openFor(better("1.0.5", 0))
		writes := f.git.Writes()
		f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
		f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if strings.Contains(r.URL.Path, "/blobs/") {
				f.git.Edit(1, change)
			}
			next.ServeHTTP(w, r)
		})
		f.expect(u, day, reason)
		f.Expect(f.git.Writes()).To(Equal(writes))
	}
}

func TestARevertDeclinesTheTag(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.Merge(1)
	f.expect(u, poll, "PullRequestMerged")
	f.expect(u, poll, "PullRequestMerged")
	f.Expect(f.countCheck(u, "PullRequestMerged")).To(Equal(cost{requests: 1}))
	f.editStatus(u, func() { // as versions before 0.6.0 stored it
		u.Status.PullRequest.InputsHash = "earlier"
		u.Status.PullRequest.NextCheckTime = metav1.Time{}
	})
	f.git.Commit("main", files)
	f.Expect(f.expect(u, day, "PullRequestDeclined")).To(ContainSubstring("user reverted"))
	f.judge(u, better("1.0.5", 0), better("1.0.6", 0))
	f.expect(u, 0, "PullRequestOpen")
	f.expectStates("merged", "open")
}

func TestAReopeningCountsEvenAfterTheNextPullRequest(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0), better("1.0.4", 0))
	f.git.Close(1)
	f.expect(u, poll, "PullRequestDeclined")
	f.Expect(f.countCheck(u, "PullRequestDeclined")).To(Equal(cost{requests: 2}))
	f.git.Reopen(1)
	f.expect(u, poll, "PullRequestLeftAlone")
	f.Expect(u.Status.PullRequest.DeclinedTags).To(BeEmpty())

	f.git.Close(1)
	f.expect(u, day, "PullRequestDeclined")
	f.judge(u, u.Status.Candidates...)
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))
	f.git.Reopen(1)
	f.git.Commit("main", map[string]string{"a": "b"})
	f.expect(u, poll, "PullRequestLeftAlone")
	f.expectStates("open", "closed")
}

func TestAUserCanDeclineAPullRequestThatCandorOnceClosed(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.judge(u)
	f.expect(u, 0, "PullRequestClosed")
	f.git.Reopen(1)
	f.judge(u, better("1.0.5", 0))
	f.expect(u, 0, "PullRequestLeftAlone")
	f.git.Close(1)
	f.expect(u, day, "PullRequestDeclined")
	f.expect(u, day, "PullRequestDeclined")
	f.expectStates("closed")
}

func TestTheChecksOfAnEndedPullRequestSlowDownAndEnd(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.Close(1)
	f.expect(u, poll, "PullRequestDeclined")
	f.expect(u, 7*day, "PullRequestDeclined")
	requests := f.git.Requests()
	for range 24 {
		f.expect(u, day/24, "PullRequestDeclined")
	}
	f.Expect(f.git.Requests()).To(Equal(requests+3), "one check reads the branch, the list and the pull request")

	f.judge(u, better("1.0.6", 0), better("1.0.5", 0))
	f.expect(u, 0, "PullRequestOpen")
	f.git.Merge(2)
	f.expect(u, poll, "PullRequestMerged")
	requests = f.git.Requests()
	f.edit(u, func() { u.Spec.Containers = nil }) // the rollout
	f.expect(u, 0, "PullRequestMerged")
	f.expect(u, 40*day, "PullRequestMerged")
	f.Expect(f.git.Requests()).To(Equal(requests))
}

func TestASupersededPullRequestStaysUntilTheBudgetAllowsTheNext(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.judge(u, better("1.0.6", 1), better("1.0.5", 0))
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("Comments", ConsistOf(ContainSubstring("1.0.6 removes more")))))
	f.expect(u, day, "PullRequestOpen")
	f.expectStates("closed", "open")
	f.Expect(u.Status.PullRequest).To(And(HaveField("Tag", "1.0.6"), HaveField("Caveat", BeEmpty()), HaveField("Wait", BeNil())))
}

func TestATouchedPullRequestGetsOneCommentDespiteACrash(t *testing.T) {
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f, isPublic := newCrashFixture(t, edits), steps%2 == 0
		f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.OmitVulnerabilities = &isPublic })
		u := f.openFor(better("1.0.5", 0))
		f.git.Commit(u.Status.PullRequest.Branch, map[string]string{"a": "b"})
		f.judge(u, rejected("1.0.5"))
		f.steps = steps
		f.reconcile(u, 0)
		hasCrashed, f.steps = f.steps == 0, -1
		f.Expect(f.expect(u, poll, "PullRequestLeftAlone")).To(ContainSubstring("CVE-2026-9"))
		f.Expect(f.countCheck(u, "PullRequestLeftAlone")).To(Equal(costOfOpen))
		comments := f.git.PullRequests()[0].Comments
		f.Expect(comments).To(ConsistOf(ContainSubstring("rejected")))
		f.Expect(strings.Contains(comments[0], "CVE")).To(Equal(!isPublic))
	}
}

func TestABranchPrefixAppliesOnlyToNewPullRequests(t *testing.T) {
	f := newFixture(t)
	web := f.openFor(better("1.0.5", 0))
	f.git.Protect("candor/*")
	db := f.addUpdate("shop", "db")
	f.Expect(f.expect(db, day, "GitRefused")).To(ContainSubstring("branchPrefix"))
	f.edit(f.policy, func() { f.policy.Spec.Fixes.Rules = &candorv1alpha1.FixRules{BranchPrefix: "deps/"} })
	f.expect(db, 0, "PullRequestOpen")
	f.Expect(db.Status.PullRequest.Branch).To(HavePrefix("deps/db-1.0.5-"))
	f.expect(web, day, "PullRequestOpen")
	f.editStatus(web, func() { web.Status.PullRequest = nil })
	f.expect(web, 0, "PullRequestConflict")
	f.expectStates("open", "open")
}

// rollOut replaces an ImageUpdate with the one for the next running image.
func (f *fixture) rollOut(previous *candorv1alpha1.ImageUpdate, running candorv1alpha1.Candidate) *candorv1alpha1.ImageUpdate {
	f.edit(previous, func() { previous.Spec.Containers = nil })
	f.judge(previous)
	f.reconcile(previous, 0)
	f.Expect(f.Delete(f.ctx, previous)).To(Succeed())
	u := f.addUpdate("shop", "web")
	f.edit(u, func() { u.Spec.Image.Tag, u.Spec.Image.Digest = running.Tag, running.Digest })
	return u
}

func TestAUsersCommitNextToTheEditIsNoConflict(t *testing.T) {
	f := newFixture(t)
	f.git.Commit("main", withNeighbor("web", "1.0.0", 0))
	u := f.openFor(better("1.0.5", 0))
	branch := u.Status.PullRequest.Branch
	expectAfter := func(branch, tag string, neighbor int, caveat candorv1alpha1.Caveat) {
		f.git.Commit(branch, withNeighbor("web", tag, neighbor))
		f.expect(u, poll, "PullRequestLeftAlone")
		f.ExpectWithOffset(1, u.Status.PullRequest.Caveat).To(Equal(caveat))
	}
	expectAfter(branch, "1.0.5", 1, "")
	expectAfter("main", "1.0.0", 2, candorv1alpha1.CaveatConflicting)
	expectAfter(branch, "1.0.9", 2, candorv1alpha1.CaveatOutdated)
	expectAfter(branch, "1.0.5", 2, "")
	expectAfter("main", "1.2.0", 2, candorv1alpha1.CaveatConflicting)
}
