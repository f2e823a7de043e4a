// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// awaitCluster returns an ImageUpdate that waits for the cluster "staging", after its first check.
func (f *fixture) awaitCluster() *candorv1alpha1.ImageUpdate {
	f.running = f.newReconciler()
	f.edit(f.policy, func() { f.policy.Spec.Fixes.After = &candorv1alpha1.Staging{Clusters: []string{"staging"}} })

	u := f.addUpdate("shop", "web")
	f.editStatus(u, func() {
		u.Status.Proposal.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown}
		u.Status.Candidates, u.Status.Proposal = []candorv1alpha1.Candidate{*u.Status.Proposal}, nil
		u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	})
	f.expect(u, 0, "NoProposal")
	f.reconcile(u, 0) // each write causes a reconciliation
	return u
}

// countRequests reconciles u after some time, and returns the number of requests to Git.
func (f *fixture) countRequests(u *candorv1alpha1.ImageUpdate, after time.Duration) int {
	requests := f.git.Requests()
	f.reconcile(u, after)
	return f.git.Requests() - requests
}

func TestAWaitForAnotherClusterIsWrittenOnlyIfItHasNews(t *testing.T) {
	f := newFixture(t)
	u := f.awaitCluster()

	writes := 0
	for range day / poll {
		version := u.ResourceVersion
		f.Expect(f.countRequests(u, poll-time.Second)).To(BeZero())
		f.Expect(f.countRequests(u, time.Second)).NotTo(BeZero())
		f.Expect(f.countRequests(u, 0)).To(BeZero())
		if u.ResourceVersion != version {
			writes++
		}
	}
	f.Expect(writes).To(Equal(4), "as for any image without a proposal")

	f.git.Open("candor/web-0123456789", "Update staging", map[string]string{"staging.txt": "new"})
	f.git.Edit(1, func(p *gitserver.PullRequest) {
		p.Body = "<!-- candor update staging " + rollout.IDOf(&u.Status.Candidates[0]) + " other -->"
	})
	f.reconcile(u, poll)
	f.Expect(u.Status.PullRequest.OtherOutcomes).To(ConsistOf(HaveField("State", candorv1alpha1.StagingPending)))
}

func TestARestartKeepsTheTimesAtWhichAWaitReadsGit(t *testing.T) {
	f := newFixture(t)
	u := f.awaitCluster()
	version := u.ResourceVersion

	for range 3 {
		f.running = f.newReconciler()
		f.Expect(f.countRequests(u, time.Minute)).To(BeZero())
		f.Expect(f.running.Reconcile(f.ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(u)})).
			To(Equal(ctrl.Result{RequeueAfter: poll - time.Minute}))
		f.Expect(f.countRequests(u, poll-time.Minute)).NotTo(BeZero())
	}
	f.Expect(u.ResourceVersion).To(Equal(version))
}

func TestAWaitForAnotherClusterRespectsARateLimit(t *testing.T) {
	f := newFixture(t)
	u := f.awaitCluster()
	f.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Retry-After", "3600")
		w.WriteHeader(http.StatusTooManyRequests)
	})

	f.expect(u, poll, "GitRateLimited")
	f.Expect(f.countRequests(u, 0)).To(BeZero())
	f.Expect(f.countRequests(u, 2*poll)).To(BeZero())
	f.Expect(f.countRequests(u, 2*poll)).NotTo(BeZero())
}

func TestAReopeningKeepsTheOutcomeThatAMergedPullRequestIsOwed(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	f.running.Cluster = "staging"

	t.Log("a user declines 1.0.6, merges 1.0.5, and reverts it")
	u := f.openFor(better("1.0.6", 0), better("1.0.5", 0))
	f.git.Close(1)
	f.expect(u, day, "PullRequestDeclined")
	f.judge(u, u.Status.Candidates...)
	f.expect(u, 0, "PullRequestOpen")
	f.git.Merge(2)
	f.expect(u, poll, "PullRequestMerged")
	f.git.Commit("main", files)
	f.expect(u, day, "PullRequestDeclined")
	owed := ContainElement(HaveField("URL", HaveSuffix("/2")))
	f.Expect(u.Status.PullRequest.Outcomes).To(owed)

	t.Log("the user reopens the pull request for 1.0.6")
	f.judge(u, u.Status.Candidates...)
	f.git.Reopen(1)
	f.git.Commit("main", map[string]string{"a": "b"})
	f.expect(u, poll, "PullRequestLeftAlone")
	f.Expect(u.Status.PullRequest.Number).To(BeEquivalentTo(1))
	f.Expect(u.Status.PullRequest.Outcomes).To(owed)
}

// markUpdate opens a pull request with the marker of the cluster "staging" for u's first candidate.
func (f *fixture) markUpdate(u *candorv1alpha1.ImageUpdate, author gitserver.Account) {
	number := int64(len(f.git.PullRequests()) + 1)
	f.git.Open(fmt.Sprint("candor/web-0123456789-", number), "Update staging", map[string]string{"staging.txt": "new"})
	f.git.Edit(number, func(p *gitserver.PullRequest) {
		p.Author = author
		p.Body = "<!-- candor update staging " + rollout.IDOf(&u.Status.Candidates[0]) + " other -->"
	})
}

func TestAMarkerCountsOnlyIfItsAuthorMayWrite(t *testing.T) {
	f := newFixture(t)
	u := f.awaitCluster()
	idle := f.countRequests(u, poll)

	f.markUpdate(u, gitserver.Reader)
	f.markUpdate(u, gitserver.Reader)
	f.Expect(f.countRequests(u, poll)).To(Equal(idle+1), "one request for each author")
	f.Expect(f.countRequests(u, poll)).To(Equal(idle))
	f.Expect(u.Status.PullRequest.OtherOutcomes).To(BeEmpty())

	f.markUpdate(u, gitserver.Writer)
	f.reconcile(u, poll)
	f.Expect(u.Status.PullRequest.OtherOutcomes).To(ConsistOf(HaveField("URL", HaveSuffix("/3"))))
}

func TestAnOutcomeThatAnotherClusterHasOverwrittenIsWrittenAgain(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	f.running.Cluster = "staging"
	u := f.openFor(better("1.0.5", 0))
	f.git.Merge(1)
	f.expect(u, poll, "PullRequestMerged")
	before := f.git.PullRequests()[0].Body

	t.Log("the version fails, and the old image loses its Findings")
	now := metav1.NewTime(f.clock.Now())
	f.editStatus(u, func() {
		u.Status.Rollouts = []candorv1alpha1.Rollout{{
			Container: u.Spec.Containers[0], Tag: "1.0.5", Digest: u.Status.PullRequest.Digest,
			State: candorv1alpha1.RolloutFailed, Cause: candorv1alpha1.FailureCrash, ContainerStartTime: now, FailureTime: now,
		}}
		u.Status.Proposal = nil
	})
	f.edit(u, func() { u.Spec.Containers = nil })
	f.reconcile(u, 0)
	hasOutcome := ContainSubstring("<!-- candor outcome staging ")
	f.Expect(f.git.PullRequests()[0].Body).To(hasOutcome)

	t.Log("another cluster has read the description before that edit")
	f.git.Edit(1, func(p *gitserver.PullRequest) {
		p.Body = "<!-- candor outcome lab 1 Failed 1 " + p.Commit + " -->\nText\n\n" + before
	})
	f.reconcile(u, poll)
	f.Expect(f.git.PullRequests()[0].Body).To(And(hasOutcome, ContainSubstring("<!-- candor outcome lab ")))

	t.Log("the checks end once the outcome has stayed")
	writes := f.git.Writes()
	f.reconcile(u, poll)
	f.Expect(f.git.Writes()).To(Equal(writes))
	f.Expect(f.countRequests(u, day)).To(BeZero())
}

func TestAnUpdateThatWaitsForALimitHearsOfAFailureWithoutAWriteForEachPoll(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	f.running.Cluster = "production"
	f.setBudget(1, 7*86400)
	f.expect(f.addUpdate("shop", "db"), 0, "PullRequestOpen")
	u := f.addUpdate("shop", "web")
	f.editStatus(u, func() { u.Status.Proposal.Removed.Top[0].Exploited = false })
	f.expect(u, 0, "PullRequestLimitReached")
	f.reconcile(u, 0) // each write causes a reconciliation

	writes := 0
	for range day / poll {
		version := u.ResourceVersion
		f.reconcile(u, poll)
		if u.ResourceVersion != version {
			writes++
		}
	}
	f.Expect(writes).To(Equal(1), "for the daily search")

	t.Log("an outage of Git changes nothing")
	version := u.ResourceVersion
	f.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
	f.Expect(f.countRequests(u, poll)).To(Equal(1))
	f.Expect(u.ResourceVersion).To(Equal(version))
	f.git.Intercept(nil)

	t.Log("staging reports a failure")
	f.git.Open("staging", "Update staging", map[string]string{"staging.txt": "new"})
	f.git.Merge(2)
	f.git.Edit(2, func(p *gitserver.PullRequest) {
		p.Body = "<!-- candor outcome staging " + rollout.IDOf(u.Status.Proposal) + " Failed 1 " + p.Commit + " -->"
	})
	f.reconcile(u, poll)
	f.Expect(u.Status.PullRequest.OtherOutcomes).To(ConsistOf(HaveField("State", candorv1alpha1.StagingFailed)))
}
