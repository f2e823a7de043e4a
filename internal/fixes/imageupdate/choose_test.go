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
			return newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: tag}, newReport("alpine", entries))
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
