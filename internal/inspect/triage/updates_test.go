// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func describeUpdate(u candorv1alpha1.ImageUpdate) *Update {
	return NewUpdate(&nextstep.Update{Step: nextstep.Of(&u), Resource: &u})
}

func TestUpdateExplainsAMissingPullRequestOnlyForAProposal(t *testing.T) {
	g := NewWithT(t)
	var u candorv1alpha1.ImageUpdate
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}}
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Message: "Add the host."}}
	message := func() string {
		return describeUpdate(u).PullRequestMessage
	}
	g.Expect(message()).To(BeEmpty())
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.1", Removed: &candorv1alpha1.VulnerabilitySet{}, Added: &candorv1alpha1.VulnerabilitySet{}}
	g.Expect(message()).To(Equal("Add the host."))
	u.Status.Coupling = &candorv1alpha1.Coupling{CRDs: "widgets.example.com"} // the advice then has the same text
	g.Expect(message()).To(BeEmpty())
	u.Status.Coupling = nil
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State: candorv1alpha1.PullRequestOpen, URL: "https://git.test/1",
		Judgments: []candorv1alpha1.PullRequestJudgment{{URL: "https://git.test/1", Version: "1.0.1", Objection: candorv1alpha1.ObjectionNone}},
	}
	g.Expect(message()).To(BeEmpty())
}

func TestUpdateNamesTheDeclinedTagsBesideALesserProposal(t *testing.T) {
	var u candorv1alpha1.ImageUpdate
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}}
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.1", Removed: &candorv1alpha1.VulnerabilitySet{}, Added: &candorv1alpha1.VulnerabilitySet{}}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{"1.0.2"}}
	update := describeUpdate(u)
	NewWithT(t).Expect(update.Message).To(ContainSubstring("does not propose 1.0.2 again"))
}
