// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

func (f *fixture) expectReason(u *candorv1alpha1.ImageUpdate, reason string) {
	f.ExpectWithOffset(1, nextstep.Of(u)).To(And(HaveField("State", nextstep.NeedsPerson), HaveField("Reason", reason)))
}

func TestAnotherBaseBranchOrTitleEndsTheReadinessUntilItIsUndone(t *testing.T) {
	f := newFixture(t)
	f.edits = newEdits()
	f.git.CreateBranch("production")
	u := f.openFor(better("1.0.5", 0))

	f.git.ChangeBase(1, "production")
	f.settle(poll, u)
	f.expectReason(u, "Retargeted")
	f.git.ChangeBase(1, "main")
	f.settle(poll, u)
	f.expectReady(u, 1)

	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title += " (do not merge)" })
	f.settle(poll, u)
	f.expectReason(u, "Retitled")
	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title = "Update web to 1.0.5" })
	f.settle(poll, u)
	f.expectReady(u, 1)

	f.Expect(u.Status.PullRequest).To(And(HaveField("Title", "Update web to 1.0.5"), HaveField("JudgedBranch", "main")))
	f.expectComments(1)
}

func TestAnotherToolsPullRequestForAnotherBranchIsNoFix(t *testing.T) {
	f := newFixture(t)
	f.git.CreateBranch("production")
	f.pushGroup(1, "db:1.0.5")
	db := f.addSearched("shop", "db", better("1.0.5", 0))
	f.settle(0, db)
	f.expectReady(db, 1)

	f.git.ChangeBase(1, "production")
	f.settle(poll, db)
	f.expectReady(db, 2)
}

func TestAPullRequestWithARequestForChangesIsNotReplaced(t *testing.T) {
	for _, provider := range []candorv1alpha1.GitProvider{"github", "gitlab"} {
		f := newFixture(t)
		if provider == "gitlab" {
			f.git = gitserver.StartGitLab(t, files)
			f.useServer(provider, f.git.URL)
		}
		u := f.openFor(better("1.0.5", 0))

		f.git.AddReview(1, 7, gitserver.ChangesRequested)
		f.judge(u, urgent("1.0.6"), better("1.0.5", 0))
		f.expect(u, day, "PullRequestLeftAlone")
		f.expectStates("open")

		f.git.Close(1)
		f.reconcile(u, poll)
		f.judge(u, urgent("1.0.6"), better("1.0.5", 0))
		f.settle(day, u)
		f.expectStates("closed", "open")
		f.expectReason(u, judgment.ReasonEarlierDecline)
	}
}

func TestARevertThatNoImageUpdateHasSeenNeedsAReviewOfTheNextVersion(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.Merge(1)
	f.Expect(f.Delete(f.ctx, u)).To(Succeed())
	f.git.Commit("main", map[string]string{"web.yaml": files["web.yaml"]})

	u = f.addSearched("shop", "web", urgent("1.0.6"))
	f.settle(7*day, u)
	f.expectStates("merged", "open")
	f.expectReason(u, judgment.ReasonEarlierDecline)
}

func TestABranchThatTheServerHasUpdatedStaysCandorsOwn(t *testing.T) {
	for _, update := range []func(*gitserver.Server, int64) bool{(*gitserver.Server).UpdateByMerge, (*gitserver.Server).UpdateByRebase} {
		f := newFixture(t)
		f.edits = newEdits()
		u := f.openFor(better("1.0.5", 0))

		for _, notes := range []string{"first", "second"} {
			f.git.Commit("main", map[string]string{"notes.txt": notes})
			f.Expect(update(f.git, 1)).To(BeTrue())
			f.expect(u, poll, "PullRequestOpen")
			f.expectReady(u, 1)
		}

		f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
		f.settle(day, u)
		f.expectStates("closed", "open")
		f.expectReady(u, 2)
	}
}

func TestNewRulesReplaceOnlyAPullRequestWhoseCheckHasFailed(t *testing.T) {
	f := newFixture(t)
	f.edits = newEdits()
	u := f.openFor(better("1.0.5", 0))
	f.setCheck("pending")
	f.setRules()
	f.expect(u, day, "PullRequestOpen")
	f.expectStates("open")

	f.setCheck("failure")
	f.expect(u, poll, "PullRequestOpen")
	f.expectStates("closed", "open")
	f.expectSignOff(f.git.Head(u.Status.PullRequest.Branch))
	f.expectReady(u, 2)

	f.git.Edit(2, func(p *gitserver.PullRequest) { p.Check = "failure" })
	f.settle(day, u)
	f.expectStates("closed", "open")
	f.expectReason(u, "ChecksFailed")
}

func TestAPullRequestThatAUserHasMadeADraftIsNotReplaced(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))

	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title = "WIP: " + p.Title })
	f.judge(u, urgent("1.0.6"), better("1.0.5", 0))
	f.expect(u, day, "PullRequestLeftAlone")
	f.expectStates("open")
}

func TestTheOriginalTitleIsKnownAfterARestoreOrAnUpgrade(t *testing.T) {
	f := newFixture(t)
	f.edits = newEdits()
	u := f.openFor(better("1.0.5", 0))

	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Body = "Another cluster has revised this text.\n" + p.Body })
	f.settle(poll, u)
	f.editStatus(u, func() { u.Status.PullRequest.Title = "" })
	f.settle(poll, u)
	f.expectReady(u, 1)

	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title += " (do not merge)" })
	f.editStatus(u, func() { u.Status.PullRequest = nil })
	f.settle(poll, u)
	f.expectReason(u, "Retitled")
}

func TestABranchThatGiteaHasUpdatedStaysCandorsOwn(t *testing.T) {
	if testing.Short() {
		t.Skip("the test starts Gitea")
	}
	s, f := gitea.Start(t, "127.0.0.1:0"), newFixture(t)
	repository := s.CreateRepository(t, "deploy", files)
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "git"}}
	f.edit(secret, func() { secret.Data["token"] = []byte(s.Token) })
	f.useServer("gitea", s.URL)
	u := f.openFor(better("1.0.5", 0))
	first := u.Status.PullRequest.Commit

	repository.RequireUpToDate("ci")
	repository.SetCheck(u.Status.PullRequest.Branch, "ci", "success")
	repository.Commit("main", map[string]string{"notes.txt": "Another change"})
	repository.WaitUntilBehind(1)
	repository.UpdateBranch(1)
	f.Eventually(func() string { // the first checks precede Gitea's own
		f.settle(poll, u)
		return u.Status.PullRequest.JudgedCommit
	}, 5*time.Minute, 100*time.Millisecond).ShouldNot(Equal(first))

	repository.SetCheck(u.Status.PullRequest.Branch, "ci", "success")
	repository.WaitUntilMergeable(1)

	f.expect(u, poll, "PullRequestOpen")
	f.Expect(u.Status.PullRequest.JudgedCommit).NotTo(BeElementOf("", first))
}
