// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAWaitingUpdateNamesADeclinedVersionThatRemovesAnExploit(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	u.Status.Candidates = []candorv1alpha1.Candidate{
		{Tag: "1.0.1", Verdict: candorv1alpha1.VerdictBetter, Removed: &candorv1alpha1.VulnerabilitySet{Total: 1}},
		{Tag: "1.0.2", Verdict: candorv1alpha1.VerdictBetter, Removed: &candorv1alpha1.VulnerabilitySet{Total: 2}},
	}
	u.Status.Proposal = &u.Status.Candidates[0]
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		DeclinedTags: []string{"1.0.2"}, Wait: &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitBudget},
	}

	g := NewWithT(t)
	g.Expect(Of(u).Message).NotTo(ContainSubstring("1.0.2"))

	u.Status.Candidates[1].Removed.Exploited = 1
	g.Expect(Of(u).Message).To(MatchRegexp("1.0.2 .* reopening"))
}
