// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const mergedUpdate = "pullRequest: {state: Merged, url: 'https://git.test/pull/9', tag: v2}, "

// bringDown fails the workload of the backlog's last ImageUpdate, whose Finding the new image has resolved.
func (b *backlog) bringDown() {
	f, u := &b.Findings[len(b.Findings)-1], &b.Updates[len(b.Updates)-1]
	f.Spec.Observed, f.Status.VerificationOutcome, f.Spec.History.Open = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved, nil

	u.Spec.Containers = nil
	u.Status.Rollouts = []candorv1alpha1.Rollout{{
		Container: candorv1alpha1.AffectedContainer{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name, Finding: f.Name}, Tag: "v2",
		State: candorv1alpha1.RolloutFailed, Cause: candorv1alpha1.FailureCrash, OutageTime: march(8),
	}}
}

func TestAnOutageComesFirstOnEachPageWithItsWayBack(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	b.add("blog", "1.0.0", pullRequest, "stdlib").Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-stdlib"}}
	b.add("mail", "1.0.0", mergedUpdate, "zip")
	b.bringDown()

	const outage = `is down since.*Revert <a href="https://git.test/pull/9">`
	g.Expect(b.render("")).To(MatchRegexp(`(?s)Fix first.*` + outage + `.*Merge blog`))
	g.Expect(b.render("updates")).To(MatchRegexp(`(?s)>Down<.*` + outage + `.*blog v1`))
	g.Expect(b.render("finding?name=mail/web")).To(MatchRegexp(`(?s)>Down<.*` + outage + `.*id="ending"`))

	g.Expect(b.render("?namespace=mail")).To(And(ContainSubstring("is down"), Not(ContainSubstring("No Finding is open"))))
	g.Expect(b.render("?namespace=blog") + b.render("finding?name=blog/web")).NotTo(ContainSubstring("is down"))
}

func TestNoHeadingRecommendsAVersionThatHasFailedOrWasDeclined(t *testing.T) {
	const offer = "proposal: {tag: v2, verdict: Better, removed: {total: 1, top: [{id: CVE-stdlib}]}"

	for status, objection := range map[string]string{
		offer + "}, " + mergedUpdate + "rollouts: [{container: {finding: web}, tag: v2, state: Failed}]": "has failed",
		offer + ", rolloutResult: {state: Failed, otherNamespace: true}}":                                "has failed elsewhere",
		offer + ", rolloutResult: {state: TakenBack, otherNamespace: true}}":                             "was taken back elsewhere",
		offer + ", stagingResult: {state: Failed}}":                                                      "has failed in staging",
		offer + "}, pullRequest: {state: Declined, tag: v2, declinedTags: [v2]}":                         "was declined",
	} {
		g, b := NewWithT(t), &backlog{t: t}
		b.add("feed", "1.0.0", status, "stdlib")

		g.Expect(b.listTasks()).NotTo(ContainElement(ContainSubstring("→")), objection)
		g.Expect(b.render("updates")).To(ContainSubstring("feed v1 → v2 " + objection + "<"))
		g.Expect(b.render("vulnerability?id=CVE-stdlib")).To(ContainSubstring("No recommended update removes it"), objection)
	}
}
