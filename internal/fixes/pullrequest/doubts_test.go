// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// testDoubt is a reason for a review. A text states it if it matches the pattern.
type testDoubt struct {
	pattern string
	isChart bool
	add     func(*candorv1alpha1.Candidate)
}

func withResult(state candorv1alpha1.RolloutState) func(*candorv1alpha1.Candidate) {
	return func(c *candorv1alpha1.Candidate) {
		c.RolloutResult = &candorv1alpha1.RolloutResult{State: state, OtherNamespace: true}
	}
}

func withHarm(harm candorv1alpha1.Harm) func(*candorv1alpha1.Candidate) {
	return func(c *candorv1alpha1.Candidate) { c.Chart.Harms = []candorv1alpha1.Harm{harm} }
}

var testDoubts = map[candorv1alpha1.Objection]testDoubt{
	candorv1alpha1.ObjectionRolledBack: {"went back|gone back|rolled back", false, func(c *candorv1alpha1.Candidate) {
		c.Rollback = &candorv1alpha1.WorkloadRollback{Workload: "Deployment/web", Rollback: candorv1alpha1.Rollback{From: candorv1alpha1.Artifact{Tag: c.Tag}}}
	}},
	candorv1alpha1.ObjectionRolloutFailed: {"failed in another namespace", false, withResult(candorv1alpha1.RolloutFailed)},
	candorv1alpha1.ObjectionTakenBack:     {"another namespace has reverted|taken back in another", false, withResult(candorv1alpha1.RolloutTakenBack)},
	candorv1alpha1.ObjectionTradeOff: {"trade-off|CVE-ADDED", false, func(c *candorv1alpha1.Candidate) {
		c.Verdict, c.Added = candorv1alpha1.VerdictTradeOff, critical(1, "CVE-ADDED")
	}},
	candorv1alpha1.ObjectionDataLoss:       {"its data|lose data", true, withHarm(candorv1alpha1.Harm{Type: candorv1alpha1.HarmDeleted, Kind: "PersistentVolumeClaim", Name: "db"})},
	candorv1alpha1.ObjectionImmutableField: {"server refuses|immutable", true, withHarm(candorv1alpha1.Harm{Type: candorv1alpha1.HarmRefused, Kind: "Service", Name: "db"})},
	candorv1alpha1.ObjectionUnconfirmedRemovals: {"(?i)unconfirmed|not confirm|has the fixes|only hide", false, func(c *candorv1alpha1.Candidate) {
		c.Unconfirmed, c.ConfirmedVerdict = critical(1, "CVE-HIDDEN"), candorv1alpha1.VerdictBetter
	}},
	candorv1alpha1.ObjectionUnproven: {"staging has not proven|no proof from staging", false, func(c *candorv1alpha1.Candidate) {
		c.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnproven}
	}},
	candorv1alpha1.ObjectionMajorUpdate: {"major update|to 2.0.0", true, func(c *candorv1alpha1.Candidate) { c.Chart.Images[0].To.Tag = "2.0.0" }},
}

// doubtedTag is the version that has the doubt in each text.
const doubtedTag = "1.0.5"

func newGain(tag string, removals int32, isChart bool) candorv1alpha1.Candidate {
	c := candorv1alpha1.Candidate{
		Tag: tag, Digest: "sha256:" + tag, Verdict: candorv1alpha1.VerdictBetter,
		Removed: critical(removals, "CVE-REMOVED"), Added: &candorv1alpha1.VulnerabilitySet{}, Remaining: &candorv1alpha1.VulnerabilitySet{},
	}
	if isChart {
		images := []candorv1alpha1.ImageChange{{From: candorv1alpha1.Artifact{Repository: "web", Tag: "1.0.0"}, To: candorv1alpha1.Artifact{Repository: "web", Tag: tag, Digest: c.Digest}}}
		c.Chart = &candorv1alpha1.ChartUpdate{Name: "web", CurrentVersion: "1.0.0", Version: tag, Images: images}
	}
	return c
}

// offering returns the Facts for an update without a pull request that offers the first candidate.
func offering(candidates ...candorv1alpha1.Candidate) Facts {
	f := newFacts("")
	f.Update.Status = candorv1alpha1.ImageUpdateStatus{Candidates: candidates}
	f.Update.Status.SetOffer(candidates[0].DeepCopy())
	f.Record.Tag, f.Record.Digest = candidates[0].Version(), candidates[0].Digest
	return f
}

func opening(candidates ...candorv1alpha1.Candidate) Facts {
	f := offering(candidates...)
	ownIsOpen(&f)
	f.Record = NoteJudgments(f)
	f.Update.Status.PullRequest = new(f.Record)
	f.Update.Status.Conditions = []metav1.Condition{{Type: "PullRequest", Status: "True", Reason: "PullRequestOpen"}}
	return f
}

func stepOf(f Facts) string { return nextstep.Of(f.Update).Describe(f.Now) }

func commentBeside(f Facts) string {
	proposes("1.0.7", "", 0)(&f)
	f.Update.Status.PullRequest = &f.Record
	return ptr.Deref(commentOnFirst(f, false), VerdictComment{}).Text
}

// gainFunc returns a candidate without a doubt.
type gainFunc = func(tag string, removals int32) candorv1alpha1.Candidate

// recommendations has each text that can recommend the candidate c.
var recommendations = map[string]func(c candorv1alpha1.Candidate, gain gainFunc) string{
	"the description": func(c candorv1alpha1.Candidate, _ gainFunc) string {
		return Body(Description{Update: offering(c).Update})
	},
	"the step for a pull request": func(c candorv1alpha1.Candidate, _ gainFunc) string { return stepOf(opening(c)) },
	"the message of a suggestion": func(c candorv1alpha1.Candidate, _ gainFunc) string {
		return doubtedTag + " " + nextstep.Of(offering(c).Update).Message
	},
	"the Ready condition": func(c candorv1alpha1.Candidate, _ gainFunc) string {
		return imageupdate.Describe(offering(c).Update)
	},
	"the stored advice": func(c candorv1alpha1.Candidate, _ gainFunc) string {
		c.BeyondScope = true
		return imageupdate.AdviseLaterRelease(offering(c).Update, &c, "").Message
	},
	"a later release": func(c candorv1alpha1.Candidate, gain gainFunc) string {
		c.BeyondScope = true
		return stepOf(offering(gain("1.0.1", 1), c))
	},
	"the correction of a crash": func(c candorv1alpha1.Candidate, gain gainFunc) string {
		crashed := gain("1.0.1", 5)
		crashed.RolloutResult = &candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutFailed}
		return stepOf(offering(crashed, c))
	},
	"the fix while a search waits": func(c candorv1alpha1.Candidate, _ gainFunc) string {
		f := offering(c)
		f.Update.Status.SetOffer(nil)
		f.Update.Status.Conditions = []metav1.Condition{{Type: "Ready", Reason: "RegistryRateLimited"}}
		return stepOf(f)
	},
	"the pull request to merge instead": func(c candorv1alpha1.Candidate, gain gainFunc) string {
		return commentBeside(opening(c, gain("1.0.7", 4)))
	},
	"the proposal to take instead": func(c candorv1alpha1.Candidate, gain gainFunc) string {
		return commentBeside(offering(c, gain("1.0.7", 4)))
	},
	"a smaller update": func(c candorv1alpha1.Candidate, gain gainFunc) string {
		return commentBeside(offering(gain("1.0.7", 5), c))
	},
}

func TestEachTextThatNamesAVersionStatesEachDoubt(t *testing.T) {
	for name, describe := range recommendations {
		for objection, doubt := range testDoubts {
			t.Run(name+"/"+string(objection), func(t *testing.T) {
				g := NewWithT(t)
				gain := func(tag string, removals int32) candorv1alpha1.Candidate {
					return newGain(tag, removals, doubt.isChart)
				}
				c := gain(doubtedTag, 5)
				g.Expect(describe(c, gain)).To(And(ContainSubstring(doubtedTag), Not(MatchRegexp(doubt.pattern))), "without the doubt")

				doubt.add(&c)
				g.Expect(imageupdate.ListDoubts(offering(c).Update, &c)).To(ConsistOf(HaveField("Objection", objection)))
				g.Expect(describe(c, gain)).To(Or(MatchRegexp(doubt.pattern), Not(ContainSubstring(doubtedTag))))
				g.Expect(describe(c, gain)).NotTo(MatchRegexp(`Merge \S+ \(.?` + doubtedTag))
			})
		}
	}
}
