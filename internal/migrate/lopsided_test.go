// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAStoredProposalThatAddsMoreThanItRemovesIsScannedAgain(t *testing.T) {
	g, better := NewWithT(t), candorv1alpha1.Candidate{
		Tag: "2.1", Verdict: candorv1alpha1.VerdictBetter,
		Removed: &candorv1alpha1.VulnerabilitySet{Total: 1, BySeverity: candorv1alpha1.SeverityCounts{Critical: 1}},
		Added:   &candorv1alpha1.VulnerabilitySet{Total: 40, BySeverity: candorv1alpha1.SeverityCounts{High: 40}},
	}
	status := &candorv1alpha1.ImageUpdateStatus{
		RegistryCheck: &candorv1alpha1.RegistryCheck{Kind: "Tags"}, Candidates: []candorv1alpha1.Candidate{better}, Proposal: &better,
	}
	ImageUpdateStatus(status)
	g.Expect(status.Offer()).To(BeNil())
	g.Expect(status.Candidates).To(ConsistOf(candorv1alpha1.Candidate{Tag: "2.1"}))
}
