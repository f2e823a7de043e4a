// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func otherCandidate(f *Facts) *candorv1alpha1.Candidate {
	return imageupdate.FindVersion(f.Update, "1.2.0")
}

func critical(count int32, id string) *candorv1alpha1.VulnerabilitySet {
	return &candorv1alpha1.VulnerabilitySet{
		Total: count, BySeverity: candorv1alpha1.SeverityCounts{Critical: count},
		Top: []candorv1alpha1.Vulnerability{{ID: id, Severity: "CRITICAL", Package: "openssl"}},
	}
}

func otherAdds(count int32) change {
	return func(f *Facts) { otherCandidate(f).Added = critical(count, "CVE-2026-2000") }
}

func otherIs(verdict candorv1alpha1.Verdict) change {
	return func(f *Facts) { otherCandidate(f).Verdict = verdict }
}

func ownIsOpen(f *Facts) {
	f.Record.State, f.Record.URL = candorv1alpha1.PullRequestOpen, "https://git.test/shop/deploy/pull/4"
}

// commentOn returns the comment on a pull request for 1.2.0.
func commentOn(changes ...change) *VerdictComment {
	f := newFacts("")
	f.Update.Status.Proposal.Removed = critical(1, "CVE-2026-1000")
	proposes("1.2.0", candorv1alpha1.VerdictBetter, 0)(&f)
	c := otherCandidate(&f)
	c.Digest = "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
	c.Removed, c.ScanTime = critical(1, "CVE-2026-1000"), metav1.NewTime(f.Now)
	c.BuildDates = &candorv1alpha1.BuildDates{CandidateTime: metav1.NewTime(f.Now.Add(-100 * time.Hour))}
	for _, change := range changes {
		change(&f)
	}
	return commentOnFirst(f, false)
}

// commentOnFirst does what the end of a check does for the first of the other pull requests.
func commentOnFirst(f Facts, omitVulnerabilities bool) *VerdictComment {
	f.Record = NoteJudgments(f)
	return CommentFor(f, &forge.PullRequest{Number: f.Record.Others[0].Number}, omitVulnerabilities)
}

// withDB adds db 1.0.6 to the pull request.
func withDB(verdict candorv1alpha1.Verdict) change {
	return func(f *Facts) {
		db := newFacts("")
		db.Update.Name = "db"
		db.Update.Spec.Image.Repository = "db"
		db.Record.PlaceHash = "db"
		proposes("1.0.6", verdict, 0)(&db)
		db.Update.Status.Candidates[0].Added = critical(1, "CVE|1")
		db.Record.Others[0].ContentHash = Hash(nil) + Hash("", "", "") // it has seen the pull request that commentOnFirst passes
		db.Record.Others[0].SingleUpdate = false
		db.Update.Status.PullRequest = new(NoteJudgments(db))
		f.Siblings = append(f.Siblings, db.Update)
	}
}

func TestACommentOnASimpleUpdateIsShort(t *testing.T) {
	NewWithT(t).Expect(len(commentOn(withdrawn).Text)).To(BeNumerically("<=", 513))
}

func TestTheFirstLineOfACommentHasTheStep(t *testing.T) {
	const own = "https://git.test/shop/deploy/pull/4 (`1.0.5`)"
	ownIsTradeOff := func(f *Facts) { tradeOff(f); f.Record.Draft = true }
	for step, changes := range map[string][]change{
		"Review and merge this pull request if its checks pass.": {},
		"Merge " + own + " instead.":                             {ownIsOpen},
		"minimum age. Merge " + own + " instead.":                {ownIsOpen, tooNew},
		"minimum age. Review the trade-off " + own + " instead.": {ownIsOpen, ownIsTradeOff, tooNew},
		"(`1.0.5`) instead.":                                     {ownIsOpen, func(f *Facts) { f.Record.Caveat = candorv1alpha1.CaveatChecksFailed }},
		"minimum age. Candor proposes `1.0.5` instead.":          {tooNew},
	} {
		NewWithT(t).Expect(commentOn(changes...).Text).To(MatchRegexp(`^\*\*[^*]*\Q%s\E\*\*`, step))
	}
}

func TestTheObjectionToAGroupOutlastsAnotherImagesComparison(t *testing.T) {
	comment := commentOn(ownIsOpen, withDB(candorv1alpha1.VerdictRejected), func(f *Facts) {
		f.Record.State = candorv1alpha1.PullRequestMerged
		f.Record.Others[0].CommentedVersion = "1.2.0"
	})
	NewWithT(t).Expect(comment.Text).To(And(MatchRegexp(`^\*\*Do not merge .* rejected .db 1.0.6.`), Not(ContainSubstring("web"))))
}

func TestACommentOnAGroupHasARowForEachImage(t *testing.T) {
	g := NewWithT(t)
	comment := commentOn(withDB(candorv1alpha1.VerdictRejected), tooNew)
	g.Expect(strings.Split(comment.Text, "\n")[:6]).To(HaveExactElements(
		"**Do not merge this pull request: Candor has rejected `db 1.0.6`.**", "", "| Update | Objection | Scan |", "|---|---|---|",
		HavePrefix("| `db 1.0.6` | It is rejected. | It removes no vulnerabilities, and adds 1 vulnerability (1 critical), `CVE\\|1`."),
		HavePrefix("| `web 1.2.0` | It does not reach the minimum age before 2001-09-09 02:46 UTC. | It removes 1 vulnerability"),
	))
	g.Expect(commentOn(withDB(candorv1alpha1.VerdictRejected), tooNew, ownIsOpen).Hash).To(Equal(comment.Hash))
	g.Expect(commentOn(withDB(candorv1alpha1.VerdictRejected)).Hash).NotTo(Equal(comment.Hash))
	g.Expect(commentOn(withDB(candorv1alpha1.VerdictRejected), otherAdds(1)).Hash).To(Equal(commentOn(withDB(candorv1alpha1.VerdictRejected)).Hash))
	g.Expect(commentOn(withDB(candorv1alpha1.VerdictUnknown)).Text).To(And(HavePrefix("**Review all changes"), ContainSubstring("| `db 1.0.6` | Unknown |")))
}

func TestACommentOnOtherChangesCorrectsTheAdviceToMergeButRepeatsNoWarning(t *testing.T) {
	g := NewWithT(t)
	grouped := func(f *Facts) {
		f.Record.Others[0].SingleUpdate = false
		f.Cluster = "east"
	}

	comment := commentOn(withdrawn, grouped)
	g.Expect(comment.Text).To(And(HavePrefix("**Review all changes"), ContainSubstring("checked only `web 1.2.0`, and only for cluster `east`.")))
	g.Expect(comment.IsAmong([]string{commentOn(withdrawn).Text})).To(BeFalse())
	g.Expect(commentOn(tooNew, grouped).Hash).To(Equal(commentOn(tooNew).Hash))
}

func TestOnlyAWarningDoesNotWaitForTheOtherScans(t *testing.T) {
	g := NewWithT(t)
	g.Expect(commentOn(withDB(""))).To(BeNil())
	g.Expect(commentOn(withDB(""), otherAdds(1), otherIs(candorv1alpha1.VerdictRejected)).Text).To(ContainSubstring("It awaits its scan."))
}

func TestACommentReturnsAfterItsRetraction(t *testing.T) {
	g, first := NewWithT(t), commentOn(withdrawn)
	retraction := commentOn(withdrawn, func(f *Facts) {
		f.Update.Spec.Containers = nil
		f.Record.Others[0].CommentedVersion, f.Record.Others[0].CommentHash = first.Version, first.Hash
	})
	g.Expect(retraction.Text).To(ContainSubstring("no open Findings"))
	g.Expect(first.IsAmong([]string{first.Text})).To(BeTrue())
	g.Expect(first.IsAmong([]string{first.Text, retraction.Text})).To(BeFalse())
}
