// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

var judgedWorker = []candorv1alpha1.ImageChange{{To: candorv1alpha1.Artifact{Repository: "worker"}}}

func editWithWorkers(count int) manifest.Result {
	found := testEdit
	found.Companions = slices.Repeat([]manifest.Image{manifest.ParseImage("worker:1.0.5")}, count)
	return found
}

func TestNothingIsWrittenUntilTheVerdictCoversTheMovedImages(t *testing.T) {
	g := NewWithT(t)
	for state, action := range map[candorv1alpha1.PullRequestState]Action{"": Propose, candorv1alpha1.PullRequestOpen: Compare} {
		f := newFacts(state)
		f.Pull = &forge.PullRequest{State: forge.Open}
		f.Edit = new(editWithWorkers(1))
		f.Update.Status.Coupling = Coupling(f.Update, *f.Edit)
		g.Expect(Next(f)).To(And(HaveField("Action", Report), HaveField("Result.Message", ContainSubstring("tag of worker"))))
		f.Update.Status.Proposal.Companions = judgedWorker
		g.Expect(Next(f).Action).To(Equal(action))
		f.Edit = &testEdit
		g.Expect(Next(f).Action).To(Equal(Report))
	}
	g.Expect(CheckCoupling(newFacts("").Update, editWithWorkers(candorv1alpha1.MaxCompanions+1)).Outcome).To(Equal(manifest.NotEditable))
}

func TestOnlyTheEditOfATagEndsACoupling(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	u.Status.Coupling = Coupling(u, editWithWorkers(1))
	g.Expect(Coupling(u, testEdit)).To(BeNil())
	g.Expect(Coupling(u, manifest.Result{Outcome: manifest.NotRendered}).Companions).To(HaveLen(1))
	u.Spec.Image.Tag = u.Status.Proposal.Tag
	g.Expect(Coupling(u, testEdit).Companions).To(HaveLen(1))
}

func TestRejectedCompanionsAreRenderedOnceForEachCommit(t *testing.T) {
	g, f := NewWithT(t), newFacts("")
	f.Update.Status.Proposal = nil
	f.Update.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.5", Verdict: candorv1alpha1.VerdictRejected, Companions: judgedWorker}}
	g.Expect(Next(f).Action).To(Equal(FindEdit))
	f.Base.IsUnchanged = true
	g.Expect(Next(f)).To(And(HaveField("Action", Report), HaveField("Result.Recheck", f.PollInterval), HaveField("Result.IsProvisional", false)))
}

func TestATouchedPullRequestIsRenderedOnlyAfterAChange(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	open(&f)
	touched(&f)
	g.Expect(Next(f).Action).To(Equal(FindEdit))
	unchanged(&f)
	g.Expect(Next(f)).To(And(HaveField("Action", Keep), HaveField("Result.IsProvisional", false)))
}
