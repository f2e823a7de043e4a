// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAVersionBeyondTheScopeNeedsAVerdictOnlyIfAPullRequestSetsIt(t *testing.T) {
	const later = "candidates: [{tag: 2.0.0, beyondScope: true}], "
	checkStatuses(t, IsJudged, []example{
		{true, later},
		{false, later + "pullRequest: {state: Open, tag: 2.0.0}"},
		{false, later + "pullRequest: {others: [{version: 2.0.0}]}"},
	})
}

func TestAnotherToolsLargerStepDoesNotMakeAReleaseIgnored(t *testing.T) {
	settings := &Settings{Rules: &candorv1alpha1.FixRules{Ignore: []string{"shop/db"}}}
	const chart = "candidates: [{chart: {name: store, currentVersion: 1.0.0, images: [" + changesDB + "], version: "
	checkStatuses(t, settings.IgnoredInRelease, []example{
		{"", "candidates: [{tag: 1.0.1}]"},
		{"", chart + "1.1.0}}], pullRequest: {others: [{version: 1.1.0}]}"},
		{ContainSubstring("shop/db"), chart + "1.0.1}}], pullRequest: {others: [{version: 1.0.1}]}"},
	})
}

func TestAKnownLaterReleaseBringsNoFurtherOne(t *testing.T) {
	later := LaterTags(runningTag("1.0.0", "2.0.0"), []string{"2.0.0", "3.0.0", "4.0.0"}, candorv1alpha1.UpdateScopeMinor)
	NewWithT(t).Expect(later).To(Equal([]string{"2.0.0", "4.0.0"}))
}
