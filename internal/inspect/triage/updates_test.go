// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func describeUpdate(u candorv1alpha1.ImageUpdate) *Update {
	return NewUpdate(&nextstep.Update{Step: nextstep.Of(&u), Resource: &u})
}

func TestUpdateNamesTheDeclinedTagsBesideALesserProposal(t *testing.T) {
	var u candorv1alpha1.ImageUpdate
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}}
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.1", Removed: &candorv1alpha1.VulnerabilitySet{}, Added: &candorv1alpha1.VulnerabilitySet{}}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{"1.0.2"}}
	update := describeUpdate(u)
	NewWithT(t).Expect(update.Declined).To(ContainSubstring("does not propose 1.0.2 again"))
}
