// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

func TestAProposalIsDescribedWithAllThatAMergeDeploys(t *testing.T) {
	const plain = "web 1.0.0 → 1.0.1 removes 1 vulnerability and adds none."
	const proposal = "proposal: {" + removesOne
	checkStatuses(t, DescribeWithAdvice, []example{
		{plain, hasWorker + proposal + "tag: 1.0.1}"},
		{plain, proposal + "tag: 1.0.1, companions: [{}]}"},
		{plain + " Restart.", proposal + "tag: 1.0.1}, advice: {message: Restart.}"},
		{ContainSubstring("include worker"), hasWorker + proposal + "tag: 1.0.1, companions: [{}]}"},
		{ContainSubstring("pushed again"), proposal + "tag: 1.0.0}"},
		{ContainSubstring("staging already runs it"), proposal + "tag: 1.0.1, runningIn: staging}"},
		{match.Substrings("store v1 → v2", "Not compared: db"), proposal + "chart: {name: store, currentVersion: v1, version: v2, notCompared: db}}"},
		{match.Substrings("1 exploited vulnerability and", "minimum age"), "proposal: {" + waitsForAge + "verdict: Better, removed: {total: 1, exploited: 1}}"},
		{HaveSuffix("2 vulnerabilities and adds none."), "tradeOff: {verdict: TradeOff, removed: {total: 2}}"},
		{ContainSubstring("), but adds A"), "tradeOff: {verdict: TradeOff, removed: {total: 1, exploited: 1}, added: {total: 1, top: [{id: A}]}}"},
	})
}

func TestTheNumberOfNewerVersionsNamesTheScope(t *testing.T) {
	g := NewWithT(t)
	g.Expect(DescribeNewer(0, candorv1alpha1.UpdateScopePatch)).To(Equal("no newer patch version"))
	g.Expect(DescribeNewer(2, candorv1alpha1.UpdateScopeMinor)).To(Equal("2 newer patch or minor versions"))
}

func TestAnImageIsNamedByItsTagOrElseByItsDigest(t *testing.T) {
	for want, image := range map[string]candorv1alpha1.Artifact{
		"nginx:1.27":       {Repository: "nginx", Tag: "1.27", Digest: "sha256:abc"},
		"nginx@sha256:abc": {Repository: "nginx", Digest: "sha256:abc"},
		"nginx":            {Repository: "nginx"},
	} {
		NewWithT(t).Expect(DescribeImage(image)).To(Equal(want))
	}
}
