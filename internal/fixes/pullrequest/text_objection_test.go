// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func rolledOutElsewhere(state candorv1alpha1.RolloutState, since int64) change {
	return func(f *Facts) {
		f.Update.Status.Proposal.RolloutResult = &candorv1alpha1.RolloutResult{State: state, OtherNamespace: true, Time: metav1.Unix(since, 0)}
	}
}

func describe(f Facts) string {
	f.Update.Status.PullRequest = &f.Record
	return Body(Description{Update: f.Update})
}

func TestADescriptionStatesEachReasonForAReview(t *testing.T) {
	for want, apply := range map[string]change{
		"`web 1.0.5` has failed in another namespace": rolledOutElsewhere(candorv1alpha1.RolloutFailed, 0),
		"another namespace has reverted `web 1.0.5`":  rolledOutElsewhere(candorv1alpha1.RolloutTakenBack, 0),
		"a user declined the update to `1.0.4`":       declined("1.0.4"),
		"a user reverted the update to `1.0.4`": func(f *Facts) {
			f.Record = RolledBack(f.Record, &forge.PullRequest{URL: "https://git.example/1"}, "1.0.4")
		},
		"a workload went back from `1.0.1`": func(f *Facts) {
			f.Update.Spec.Rollbacks = []candorv1alpha1.WorkloadRollback{{Rollback: candorv1alpha1.Rollback{From: candorv1alpha1.Artifact{Tag: "1.0.1"}}}}
		},
	} {
		g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
		before := describe(f)
		g.Expect(HasOutdatedNotes(f, before)).To(BeFalse())

		apply(&f)
		g.Expect(HasOutdatedNotes(f, before)).To(BeTrue(), want)
		g.Expect(describe(f)).To(And(HavePrefix("**Review"), ContainSubstring(want)))
		g.Expect(HasOutdatedNotes(f, describe(f))).To(BeFalse(), want)

		without := newFacts(candorv1alpha1.PullRequestOpen)
		g.Expect(HasOutdatedNotes(without, describe(f))).To(BeTrue(), "the objection has ended")
	}
}

func TestTheCorrectedReleaseCostsOneEdit(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	f.Update.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.6", Verdict: candorv1alpha1.VerdictBetter}}
	g.Expect(describe(f)).NotTo(ContainSubstring("1.0.6"))

	later := &f.Update.Status.Candidates[0]
	later.Verdict = ""
	rolledOutElsewhere(candorv1alpha1.RolloutFailed, 0)(&f)
	before := describe(f)

	later.Verdict = candorv1alpha1.VerdictBetter
	edited := describe(f)
	g.Expect(edited).To(ContainSubstring("such as `1.0.6`, close this one"))
	g.Expect(HasOutdatedNotes(f, before)).To(BeTrue())
	g.Expect(HasOutdatedNotes(f, edited)).To(BeFalse())

	later.Verdict = ""
	g.Expect(HasOutdatedNotes(f, edited)).To(BeFalse(), "during a rescan")
}

func TestACorrectedReleaseWithADoubtIsNotNamed(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	f.Update.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.6", Verdict: candorv1alpha1.VerdictBetter}}
	rolledOutElsewhere(candorv1alpha1.RolloutFailed, 0)(&f)
	named := describe(f)

	f.Update.Status.Candidates[0].Unconfirmed = &candorv1alpha1.VulnerabilitySet{Total: 1}
	edited := describe(f)
	g.Expect(edited).To(ContainSubstring("a later release, close this one"))
	g.Expect(edited).NotTo(ContainSubstring("1.0.6"))
	g.Expect(HasOutdatedNotes(f, named)).To(BeTrue())
	g.Expect(HasOutdatedNotes(f, edited)).To(BeFalse())
}

func TestASuccessElsewhereCostsOneEdit(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	before := describe(f)

	rolledOutElsewhere(candorv1alpha1.RolloutRunning, 1e9)(&f)
	edited := describe(f)
	g.Expect(HasOutdatedNotes(f, before)).To(BeTrue())
	g.Expect(edited).To(ContainSubstring("at 2001-09-09 01:46 UTC"))

	rolledOutElsewhere(candorv1alpha1.RolloutRunning, 2e9)(&f)
	g.Expect(HasOutdatedNotes(f, edited)).To(BeFalse())
	f.Update.Status.Proposal.RolloutResult = nil
	g.Expect(HasOutdatedNotes(f, edited)).To(BeFalse())
}

func TestAPullRequestThatAUserHasChangedGetsEachObjectionAndItsEndOnce(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	f.Pull = &forge.PullRequest{Body: describe(f)}
	touched(&f)

	var comments []string
	check := func() {
		for range 2 {
			if text, marker := ObjectionComment(f); text != "" {
				g.Expect(IsLatestObjection(comments, marker)).To(BeFalse())
				comments, f.Record.CommentedObjection = append(comments, text), marker
				g.Expect(IsLatestObjection(comments, marker)).To(BeTrue())
			}
		}
	}

	check()
	for _, state := range []candorv1alpha1.RolloutState{"Failed", "Running", "Failed"} {
		rolledOutElsewhere(state, 0)(&f)
		check()
	}
	g.Expect(comments).To(HaveExactElements(ContainSubstring("has failed"), ContainSubstring("no longer apply"), ContainSubstring("has failed")))
}

func TestTheHistoryHasOnlyTheChangesThatCandorHasSeen(t *testing.T) {
	g := NewWithT(t)
	record := func(state candorv1alpha1.PullRequestState) Record {
		return Record{State: state, URL: "1", Tag: "1.0.5"}
	}
	g.Expect(NoteChange(nil, record("Merged"), record("Merged"), time.Now())).To(BeEmpty())

	var history History
	var before Record
	for _, state := range []candorv1alpha1.PullRequestState{"Reserved", "Open", "Paused", "Open", "Merged", "Reverted", ""} {
		history, before = NoteChange(history, before, record(state), time.Now()), record(state)
	}
	g.Expect(history).To(HaveExactElements(
		HaveField("State", BeEquivalentTo("Open")), HaveField("State", BeEquivalentTo("Merged")), HaveField("State", BeEquivalentTo("Reverted"))))

	for range candorv1alpha1.MaxPullRequestEvents {
		history = NoteChange(history, record("Declined"), record("Open"), time.Now())
		history = NoteChange(history, record("Open"), record("Declined"), time.Now())
	}
	g.Expect(history).To(HaveLen(candorv1alpha1.MaxPullRequestEvents))
}
