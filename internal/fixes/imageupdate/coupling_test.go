// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func withWorker(c candorv1alpha1.Candidate, digest string) candorv1alpha1.Candidate {
	return WithCompanions(c, []candorv1alpha1.ImageChange{{
		From: candorv1alpha1.Artifact{Repository: "shop/worker", Tag: "1.0.0", Digest: "old"},
		To:   candorv1alpha1.Artifact{Repository: "shop/worker", Tag: c.Tag, Digest: digest},
	}})
}

func TestAVerdictCoversTheCompanions(t *testing.T) {
	g := NewWithT(t)
	fixed := Comparison{newBaseline("alpine"), newReport("alpine", "")}
	alone := Judge(candorv1alpha1.Candidate{Tag: "1.0.1"}, []Comparison{fixed})
	coupled := withWorker(alone, "new")
	g.Expect(coupled.Verdict).To(BeEmpty())
	g.Expect(Pairs(coupled)).To(HaveLen(2))

	better := Judge(coupled, []Comparison{fixed, fixed})
	g.Expect(withWorker(better, "new").Verdict).To(Equal(candorv1alpha1.VerdictBetter))
	g.Expect(withWorker(better, "pushed again").Verdict).To(BeEmpty())
	g.Expect(Judge(coupled, []Comparison{fixed, {newBaseline("alpine"), newReport("alpine", "KEV2/CRITICAL/x")}})).To(And(
		HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("Message", HaveSuffix("adds KEV2 (CRITICAL, exploited) in worker 1.0.1."))))
	g.Expect(Judge(coupled, []Comparison{fixed, {Baseline: newBaseline("alpine")}}).Verdict).To(Equal(candorv1alpha1.VerdictUnknown))

	missing := withWorker(alone, "")
	g.Expect(missing).To(And(HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("Message", ContainSubstring("shop/worker:1.0.1"))))
	g.Expect(Pairs(missing)).To(BeEmpty())

	u := &candorv1alpha1.ImageUpdate{}
	u.Status.Candidates = []candorv1alpha1.Candidate{better}
	settings := &Settings{Rules: &candorv1alpha1.FixRules{Ignore: []string{"shop/worker"}}}
	g.Expect(settings.IgnoredInRelease(u)).To(ContainSubstring("shop/worker"))

	u.Status.Coupling = &candorv1alpha1.Coupling{Companions: []candorv1alpha1.Artifact{missing.Companions[0].From}}
	g.Expect(AdviseCompanions(u)).To(BeNil())
	u.Status.Candidates[0] = missing
	g.Expect(AdviseCompanions(u).Message).To(ContainSubstring("together with worker"))
}

func TestAMinorVersionOfAControllerHidesNoPatch(t *testing.T) {
	judge := func(tag, remaining string) candorv1alpha1.Candidate {
		return newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: tag}, newReport("alpine", remaining))
	}
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Spec.Image.Tag = "v1.5.0"
	u.Status.Candidates = []candorv1alpha1.Candidate{judge("v1.5.3", "A/CRITICAL/ssl"), judge("v1.7.0", "")}
	tags := []string{"v1.5.3", "v1.7.0", "v1.6.0", "v1.5.2", "v1.5.1"}
	g.Expect(ChooseFor(u, nil).Tag).To(Equal("v1.7.0"))
	g.Expect(PreferPatches(u, tags)).To(Equal(tags))
	g.Expect(AdviseInstallation(u)).To(BeNil())

	u.Status.Coupling = &candorv1alpha1.Coupling{CRDs: "source.toolkit.fluxcd.io"}
	g.Expect(PreferPatches(u, tags)).To(HaveExactElements("v1.5.3", "v1.5.2", "v1.7.0", "v1.6.0", "v1.5.1"))
	for _, pr := range []*candorv1alpha1.PullRequestStatus{
		nil, {State: candorv1alpha1.PullRequestOpen, Tag: "v1.5.3"}, {State: candorv1alpha1.PullRequestMerged, Tag: "v1.7.0"},
	} {
		u.Status.PullRequest = pr
		g.Expect(ChooseFor(u, nil).Tag).To(Equal("v1.5.3"))
	}
	g.Expect(AdviseInstallation(u).Message).To(MatchRegexp("v1.7.0 removes.*flux bootstrap"))

	u.Status.Candidates[0] = judge("v1.5.3", "")
	g.Expect(AdviseInstallation(u)).To(BeNil())
}
