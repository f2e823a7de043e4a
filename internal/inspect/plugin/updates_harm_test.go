// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestEachOutputNamesTheResourceThatAnUpdateHarms(t *testing.T) {
	const (
		loss      = "deletes CustomResourceDefinition orders.example.com with all its custom resources"
		candidate = "tag: v2, " + removesOne + "chart: {name: web, currentVersion: 1.0.0, version: 1.0.1, images: [{from: {tag: v1}, to: {tag: v2}}], " +
			"harms: [{type: Deleted, kind: CustomResourceDefinition, name: orders.example.com}]}"
	)
	proposal := "proposal: {verdict: Better, " + candidate + "}, "
	tradeOff := "tradeOff: {verdict: TradeOff, " + addsOne + ", " + candidate + "}, "
	pullRequest := "pullRequest: {state: Open, tag: 1.0.1, commit: c, url: '" + pullRequestURL + "'}, " + withCondition("PullRequest", "True", "PullRequestOpen")
	suggestion := withCondition("Ready", "True", "Proposed")

	for _, status := range []string{proposal + pullRequest, proposal + suggestion, tradeOff + pullRequest, tradeOff + suggestion} {
		for name, output := range printEverywhere(t, status, "web") {
			NewWithT(t).Expect(plainText(output)).To(ContainSubstring(loss), "%s for %s", name, status)
			NewWithT(t).Expect(plainText(output)).NotTo(MatchRegexp("Ready ?[Tt]o ?[Mm]erge|Merge LINK|Deploy the new version"), "%s for %s", name, status)
		}
	}
}

func TestEachOutputWarnsThatANewDigestOfLatestCanBeAnyVersion(t *testing.T) {
	proposal := "proposal: {verdict: Better, tag: latest, " + removesOne + "}, "
	pullRequest := "pullRequest: {state: Open, tag: latest, commit: c, url: '" + pullRequestURL + "'}, " + withCondition("PullRequest", "True", "PullRequestOpen")

	for _, status := range []string{proposal + pullRequest, proposal + withCondition("Ready", "True", "Proposed")} {
		for name, output := range printEverywhere(t, status, "web:latest") {
			NewWithT(t).Expect(plainText(output)).To(ContainSubstring("can move to any version"), "%s for %s", name, status)
		}
	}
}
