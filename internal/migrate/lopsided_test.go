// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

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

func TestOnlyAnEarlierVersionsDoubtfulGainMayBeLopsided(t *testing.T) {
	const removes, adds = "removed: {bySeverity: {critical: 1}}, ", "added: {bySeverity: {high: 2}}, "
	for stored, want := range map[string]bool{
		removes + adds + "verdict: Better":                                      true,
		removes + "added: {bySeverity: {unknown: 2}}, verdict: Better":          true,
		adds + "removed: {bySeverity: {unknown: 2}}, verdict: Better":           true,
		removes + adds + "verdict: Better, buildDates: {}":                      false,
		removes + adds + "verdict: Better, removedHashes: '1:'":                 false,
		removes + adds + "verdict: TradeOff":                                    false,
		removes + "added: {bySeverity: {high: 1}}, verdict: Better":             false,
		removes + "added: {bySeverity: {medium: 2}}, verdict: Better":           false,
		adds + "removed: {bySeverity: {high: 1}}, verdict: Better":              false,
		adds + "removed: {bySeverity: {critical: 1, high: 1}}, verdict: Better": false,
		removes + "verdict: Better":                                             false,
		adds + "verdict: Better":                                                false,
	} {
		g := NewWithT(t)
		var c candorv1alpha1.Candidate
		g.Expect(yaml.UnmarshalStrict([]byte("{"+stored+"}"), &c)).To(Succeed())
		g.Expect(mayBeLopsided(c)).To(Equal(want), stored)
	}
}
