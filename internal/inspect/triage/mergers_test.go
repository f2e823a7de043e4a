// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func TestTheHistorySaysWhoMerged(t *testing.T) {
	f := newFinding("web", "HIGH")
	update := func(finding, fields string) candorv1alpha1.ImageUpdate {
		u := fromYAML[candorv1alpha1.ImageUpdate]("status: {pullRequestHistory: [{state: Merged, version: 1.0.1, " + fields + "}], " +
			"rollouts: [{container: {finding: " + finding + "}, tag: 1.0.1, digest: 'sha256:a'}]}")
		u.Namespace = f.Namespace
		return u
	}

	for name, test := range map[string]struct {
		updates []candorv1alpha1.ImageUpdate
		merger  candorv1alpha1.Merger
		text    string
	}{
		"Candor":   {[]candorv1alpha1.ImageUpdate{update("web", "url: pull/1, automatic: true")}, "Candor", "Candor merged"},
		"a person": {[]candorv1alpha1.ImageUpdate{update("web", "url: pull/1"), update("api", "url: pull/2, automatic: true")}, "Person", "a user"},
		"Candor, for another image of the release": {
			[]candorv1alpha1.ImageUpdate{update("web", "url: pull/1"), update("api", "url: pull/1, automatic: true")}, "Candor", "Candor merged",
		},
	} {
		g, merges := NewWithT(t), nextstep.IndexMerges(test.updates)
		g.Expect(ListUpdateSteps(&f, test.updates, noon)).To(HaveExactElements(HaveField("Reason", ContainSubstring(test.text))), name)

		for _, image := range []string{"web:1.0.1", "web:1.0.1@sha256:a", "web@sha256:a"} {
			g.Expect(FindFixingMerge(merges, &f, image)).To(Equal(FixingMerge{"pull/1", test.merger}), name)
		}
		for _, image := range []string{"", "web:11.0.1", "web:1.0.1@sha256:b"} {
			g.Expect(FindFixingMerge(merges, &f, image)).To(BeZero(), name)
		}

		later := f.DeepCopy()
		later.Status.Merges = merges.ListFor(later)
		for _, remaining := range [][]candorv1alpha1.ImageUpdate{test.updates[:1], nil} {
			g.Expect(FindFixingMerge(nextstep.IndexMerges(remaining), later, "web:1.0.1")).To(Equal(FixingMerge{"pull/1", test.merger}), name)
		}
	}
}

func TestWhyAndTopSayWhoIsGoingToMerge(t *testing.T) {
	for plan, want := range map[string]struct{ why, top string }{
		"Candor, reason: NotReady": {"Candor merges it", "it needs a person before Candor merges it"},
		"Person, reason: NoProbe":  {"Candor does not merge", "a person must merge it"},
	} {
		f := newFinding("web", "HIGH")
		u := fromYAML[candorv1alpha1.ImageUpdate]("spec: {containers: [{finding: web}]}, status: {proposal: {tag: 1.0.1, verdict: Better}, " +
			"pullRequest: {state: Open, url: pull/1, tag: 1.0.1, caveat: ChangesRequested, mergePlan: {merger: " + plan + "}}}")
		u.Namespace = f.Namespace

		row, _ := FindUpdateWait(&f, []candorv1alpha1.ImageUpdate{u}, noon)
		NewWithT(t).Expect(row.WhyRow).To(And(HaveField("Name", "Needs a person"), HaveField("Reason", ContainSubstring(want.why))))
		NewWithT(t).Expect(describeMerger(nextstep.Of(&u))).To(HaveSuffix(want.top))
	}
}
