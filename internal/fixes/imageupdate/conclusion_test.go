// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func conclusionWith(tag string, facts SearchFacts) func(*candorv1alpha1.ImageUpdate) string {
	return func(u *candorv1alpha1.ImageUpdate) string {
		u.Spec.Image.Tag = tag
		c := Conclude(u, facts)
		return fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
	}
}

func TestAConclusionExplainsWhyThereIsNoProposal(t *testing.T) {
	const (
		listed      = "conditions: [{type: RegistryAvailable, status: 'True', message: Listed.}], "
		chart       = "registryCheck: {kind: Chart}, "
		rejected    = "{verdict: Rejected, message: Worse.}, "
		failed      = "{verdict: Unknown, reason: ScanFailed, message: Failed.}, "
		unavailable = "{verdict: Unknown, reason: Unavailable, message: Refused.}, "
		unreadable  = "{verdict: Unknown, message: Unreadable.}, "
	)
	checkStatuses(t, conclusionWith("1.0.0", SearchFacts{ScanRemedy: "Remedy."}), []example{
		{HavePrefix("True Proposed: "), "proposal: {" + removesOne + "}"},
		{MatchRegexp("^True TooNew: .* The wait ends at 2027-0"), "candidates: [{" + removesOne + waitsForAge + "}]"},
		{"True NoCandidates: Listed.", listed},
		{"True NoCandidates: Listed.", listed + "candidates: [{beyondScope: true, reason: ScanFailed}]"},
		{"True NoBetterImage: Worse. Listed.", listed + "candidates: [" + rejected + rejected + "]"},
		{HavePrefix("True NoBetterImage: The version that is best for"), "candidates: [{" + removesOne + "}]"},
		{"False ScanIncomplete: Refused. Failed. Remedy.", "candidates: [" + failed + unavailable + "]"},
		{HavePrefix("False ScanIncomplete: Refused. Unreadable. If the registry is a cache"), "candidates: [" + unreadable + unavailable + "]"},
		{"False ScanIncomplete: Unreadable. Compare the images yourself, or wait for a newer tag.", "candidates: [" + unreadable + "]"},
		{ContainSubstring("wait for a newer version. To check again now"), chart + "candidates: [" + unreadable + "]"},
		{HavePrefix("True NoBetterImage: "), chart + "candidates: [{verdict: Unknown, chart: {}}]"},
		{"False TooManyTags: Many.", chart + "conditions: [{type: ChartAvailable, status: 'False', reason: TooManyTags, message: Many.}]"},
	})
}

func TestAFloatingTagNeedsAVersionUnlessItIsPinnedOrHasMoved(t *testing.T) {
	const failed = "conditions: [{type: RegistryAvailable, status: 'False', reason: RegistryUnavailable, message: Down.}]"
	const unversioned = `False TagNotVersioned: The tag "stable" is not a version, so Candor proposes no other tag.`
	checkStatuses(t, conclusionWith("stable", SearchFacts{}), []example{
		{unversioned, "registryCheck: {kind: None}"},
		{unversioned + " The tag still refers to the running image.", ""},
		{HavePrefix(unversioned + " Candor could not check"), failed},
		{HavePrefix("True NoBetterImage"), "candidates: [{verdict: Rejected}]"},
		{HavePrefix("True NoCandidates"), "registryCheck: {kind: Chart}"},
	})
	checkStatuses(t, conclusionWith("stable", SearchFacts{IsPinned: true}), []example{{"False RegistryUnavailable: Down.", failed}})
}

func TestAScanForTheAdviceOnlyAddsToTheConclusion(t *testing.T) {
	checkStatuses(t, conclusionWith("", SearchFacts{ScanObstacle: "Forbidden."}), []example{
		{MatchRegexp("^True NoCandidates: .* could not scan a release beyond the scope. Forbidden.$"), "candidates: [{beyondScope: true}]"},
		{
			MatchRegexp("^False TagNotVersioned: .* only by its digest.* Found. Older. Candor could not scan the newest build. Forbidden.$"),
			"registryCheck: {kind: None, buildsMessage: Found.}, candidates: [{adviceOnly: true, message: Older.}]",
		},
	})
}
