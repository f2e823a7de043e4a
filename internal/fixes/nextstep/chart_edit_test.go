// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAStepNamesTheChartsFieldOnlyIfAUserMustEditIt(t *testing.T) {
	const (
		chart   = "proposal: {tag: v2, chart: {name: web, version: 2.0.1}}, "
		oci     = "proposal: {tag: v2, chart: {name: web, version: 2.0.1, repository: 'oci://charts.test'}}, "
		release = "origin: {kind: HelmRelease, namespace: a, name: b, chart: web}, "
		argo    = "origin: {kind: Application, namespace: a, name: b, chart: web, obstacle: {kind: Application, cause: ManualSync}}, "
	)
	git := func(reason string) string { return "conditions: [{type: PullRequest, reason: " + reason + "}]" }

	g := NewWithT(t)
	for status, want := range map[string]string{
		chart:                            "set the version of web in Git",
		chart + release:                  "set spec.chart.spec.version of HelmRelease a/b to 2.0.1.",
		oci + release:                    "ref.tag",
		chart + argo + git("GitRefused"): "set targetRevision of the chart's source in Application a/b to 2.0.1.",
	} {
		step := Of(parseUpdate(t, status))
		g.Expect(step.Describe(noon)).To(ContainSubstring(want))
		g.Expect(step.Message).NotTo(ContainSubstring(want), "the text for programs")
	}

	for _, status := range []string{
		"proposal: {tag: v2}, " + release,
		chart + git("GitRateLimited"),
		chart + git("PromotionRequired"),
		chart + argo + git("RolloutPending"),
		chart + "pullRequest: {state: Open, url: URL, tag: 2.0.1}",
	} {
		g.Expect(Of(parseUpdate(t, status)).Describe(noon)).NotTo(ContainSubstring("To update the chart"), status)
	}
}
