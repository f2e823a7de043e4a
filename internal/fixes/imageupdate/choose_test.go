// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAPullRequestYieldsOnlyToAnExploitedOrCriticalFix(t *testing.T) {
	for name, test := range map[string]struct {
		state candorv1alpha1.PullRequestState
		// old and newer list the entries that remain in the two candidates.
		old, newer, declined, want string
	}{
		"one more HIGH":                   {"Open", "B/HIGH/zlib", "", "", "old"},
		"one more CRITICAL":               {"Open", "A/CRITICAL/ssl", "", "", "newer"},
		"exploited instead of CRITICAL":   {"Open", "KEV1/HIGH/curl", "A/CRITICAL/ssl", "", "newer"},
		"CRITICAL instead of exploited":   {"Open", "A/CRITICAL/ssl", "KEV1/HIGH/curl", "", "old"},
		"a declined fix":                  {"Open", "KEV1/HIGH/curl", "", "newer", "old"},
		"a merge that awaits its rollout": {"Merged", "KEV1/HIGH/curl", "", "", "old"},
		"a reverted merge":                {"Reverted", "", "B/HIGH/zlib", "old", "newer"},
	} {
		judge := func(tag, entries string) candorv1alpha1.Candidate {
			return newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: tag, Digest: "sha256:" + tag}, newReport("alpine", entries))
		}
		status := &candorv1alpha1.ImageUpdateStatus{
			Candidates:  []candorv1alpha1.Candidate{judge("newer", test.newer), judge("old", test.old)},
			PullRequest: &candorv1alpha1.PullRequestStatus{State: test.state, Tag: "old", DeclinedTags: []string{test.declined}},
		}
		for range 2 {
			status.Proposal = Choose(status)
			NewWithT(t).Expect(status.Proposal.Tag).To(Equal(test.want), name)
		}
	}
}

func TestABetterCandidateComesFirstUnlessATradeOffRemovesMoreExploits(t *testing.T) {
	type record = candorv1alpha1.PullRequestStatus
	const leavesExploited, leavesCritical = "KEV1/HIGH/curl", "A/CRITICAL/ssl"
	for name, test := range map[string]struct {
		better string
		pr     record
		want   string
	}{
		"as many exploits":            {leavesCritical, record{}, "better"},
		"more exploits":               {leavesExploited, record{}, "trade-off"},
		"a server without drafts":     {leavesExploited, record{DraftsUnsupported: true}, "better"},
		"a declined trade-off":        {leavesExploited, record{DeclinedTags: []string{"trade-off"}}, "better"},
		"a declined better one":       {leavesCritical, record{DeclinedTags: []string{"better"}}, "trade-off"},
		"an open draft":               {leavesCritical, record{State: "Open", Tag: "trade-off"}, "better"},
		"another tool's pull request": {leavesCritical, record{State: "Open", Tag: "trade-off", External: true}, "trade-off"},
		"an open pull request":        {leavesCritical, record{State: "Open", Tag: "better"}, "better"},
		"one that leaves an exploit":  {leavesExploited, record{State: "Open", Tag: "better"}, "trade-off"},
		"the same without drafts":     {leavesExploited, record{State: "Open", Tag: "better", DraftsUnsupported: true}, "better"},
	} {
		status := &candorv1alpha1.ImageUpdateStatus{PullRequest: &test.pr, Candidates: []candorv1alpha1.Candidate{
			newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: "trade-off", Digest: "1"}, newReport("alpine", "N/CRITICAL/x")),
			newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: "better", Digest: "2"}, newReport("alpine", test.better)),
		}}
		status.SetOffer(Choose(status))
		NewWithT(t).Expect(status.Offer().Tag).To(Equal(test.want), name)
		NewWithT(t).Expect(status.Proposal != nil).To(Equal(test.want == "better"), name)
	}
}

func TestTheImagesOfAReleaseFollowOnePullRequest(t *testing.T) {
	u := updateWith("candidates: [{tag: 1.0.2, verdict: TradeOff, removed: {exploited: 1}, added: {}}, {" + removesOne + "tag: 1.0.1}]")
	checkStatuses(t, func(sibling *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
		return ChooseFor(u, []*candorv1alpha1.ImageUpdate{sibling})
	}, []example{
		{haveTag("1.0.2"), ""},
		{haveTag("1.0.1"), "pullRequest: {draftsUnsupported: true}"},
		{haveTag("1.0.1"), "pullRequest: {state: Merged, tag: 1.0.1}"},
	})
}

func TestAVersionThatKeepsTheImageIsNoOfferForIt(t *testing.T) {
	NewWithT(t).Expect(ChooseFor(updateWith("candidates: [{"+removesOne+"chart: {images: ["+changesDB+"]}}]"), nil)).To(BeNil())
}

func TestADeclinedVersionIsNotWorthAWait(t *testing.T) {
	u := updateWith("pullRequest: {declinedTags: [1.0.1, 1.0.2]}, candidates: [{" + removesOne + waitsForAge + "tag: 1.0.2}, {" + removesOne + "tag: 1.0.1}]")
	NewWithT(t).Expect(Choose(&u.Status)).To(haveTag("1.0.1"))
}
