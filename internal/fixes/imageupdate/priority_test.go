// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestAnExploitIsNewForAWeekEvenBesideAMoreSevereOne(t *testing.T) {
	g := NewWithT(t)
	added := time.Date(2026, time.March, 1, 20, 0, 0, 0, time.UTC)
	entries := []findings.Entry{
		{ID: "CVE-2026-1", Rank: findings.Critical},
		{ID: "CVE-2023-1", Rank: findings.Critical, Exploit: &candorv1alpha1.ExploitedVulnerability{DateAdded: "2023-10-10"}},
		{ID: "CVE-2026-2", Rank: findings.Medium, Exploit: &candorv1alpha1.ExploitedVulnerability{DateAdded: "2026-03-01"}},
	}

	u := &candorv1alpha1.ImageUpdate{}
	hashes := map[string]bool{}
	for i, want := range []Priority{PriorityRoutine, PriorityExploited, PriorityNewExploit} {
		u.Spec.Urgency = storeUrgency(entries[:i+1], nil)
		hashes[u.Spec.Urgency.ExploitsHash] = true
		g.Expect(ScanPriority(u, added)).To(Equal(want))
		g.Expect(AwaitsFixForNewExploit(u, added)).To(Equal(want == PriorityNewExploit))
	}
	g.Expect(hashes).To(HaveLen(3))
	g.Expect(ScanPriority(u, added.AddDate(0, 0, 7))).To(Equal(PriorityNewExploit))
	g.Expect(ScanPriority(u, added.AddDate(0, 0, 8))).To(Equal(PriorityExploited))

	for i, want := range []Priority{PriorityRoutine, PriorityExploited, PriorityNewExploit} {
		u.Status.Proposal = &candorv1alpha1.Candidate{Urgency: storeUrgency(entries[:i+1], nil)}
		g.Expect(ProposalPriority(u, added)).To(Equal(want), "only what the proposal removes counts")
		g.Expect(AwaitsFixForNewExploit(u, added)).To(Equal(want != PriorityNewExploit))
	}

	u.Spec.Urgency = storeUrgency(append(entries, findings.Entry{ID: "CVE-2026-3", Exploit: entries[2].Exploit}), nil)
	g.Expect(AwaitsFixForNewExploit(u, added)).To(BeTrue(), "the proposal leaves another exploit of the same day")
}

func TestAProposalCoversANewExploitOnlyIfItsScanDoes(t *testing.T) {
	for status, isCovered := range map[string]bool{
		"": false,
		"proposal: {removesAllFixable: true}, scan: {}":                 true,
		"proposal: {removesAllFixable: true}, scan: {fixableHash: old}": false,
	} {
		g := NewWithT(t)
		u := updateWith(status)
		u.Spec.Urgency = candorv1alpha1.Urgency{Exploited: true, ExploitedDate: "2027-01-02", ExploitsHash: "new"}
		isFirst := ProposalPriority(u, buildTime) == PriorityNewExploit
		g.Expect(isFirst).To(Equal(isCovered), status)
		g.Expect(AwaitsFixForNewExploit(u, buildTime)).To(Equal(!isCovered), status)
	}
}
