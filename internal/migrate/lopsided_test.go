// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAStoredProposalThatAddsMoreThanItRemovesBecomesATradeOff(t *testing.T) {
	g, better := NewWithT(t), candorv1alpha1.Candidate{
		Tag: "2.1", Verdict: candorv1alpha1.VerdictBetter,
		Removed: &candorv1alpha1.VulnerabilitySet{Total: 1, BySeverity: candorv1alpha1.SeverityCounts{Critical: 1}},
		Added:   &candorv1alpha1.VulnerabilitySet{Total: 40, BySeverity: candorv1alpha1.SeverityCounts{High: 40}},
	}
	status := &candorv1alpha1.ImageUpdateStatus{
		RegistryCheck: &candorv1alpha1.RegistryCheck{Kind: "Tags"}, Candidates: []candorv1alpha1.Candidate{better}, Proposal: &better,
	}
	ImageUpdateStatus(status)
	g.Expect(status.Proposal).To(BeNil())
	g.Expect(status.TradeOff.Verdict).To(Equal(candorv1alpha1.VerdictTradeOff))
	g.Expect(status.Candidates).To(ConsistOf(*status.TradeOff))
}
