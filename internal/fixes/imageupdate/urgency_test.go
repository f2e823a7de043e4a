// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

func TestOnlyUnsuppressedEntriesWithAFixMakeAScanUrgent(t *testing.T) {
	g, b := NewWithT(t), newBaseline("alpine")
	assess := func(entries string) (candorv1alpha1.Urgency, string) {
		b.Report = newReport("alpine", "B/HIGH/zlib "+entries)
		return b.Assess()
	}
	high, hash := assess("")
	for entries, want := range map[string]struct {
		urgency   candorv1alpha1.Urgency
		needsScan bool
	}{
		"A/CRITICAL/unfixed":            {high, false},
		"C/LOW/bash":                    {high, false},
		"KEV1/HIGH/unfixed":             {high, true},
		"SUPPRESSED/CRITICAL/xml":       {high, true},
		"A/HIGH/ssl A/HIGH/crypto":      {candorv1alpha1.Urgency{Count: 2, Severity: "HIGH"}, true},
		"A/CRITICAL/ssl KEV1/HIGH/curl": {candorv1alpha1.Urgency{Count: 1, Severity: "HIGH", Exploited: true, ExploitsHash: Hash("KEV1")}, true},
	} {
		got, otherHash := assess(entries)
		g.Expect(got).To(Equal(want.urgency), entries)
		hasChanged := otherHash != hash
		g.Expect(hasChanged).To(Equal(want.needsScan), entries)
	}
	b.Overdue = sets.New(history.Key("B"))
	got, _ := assess("A/CRITICAL/ssl")
	g.Expect(got).To(Equal(candorv1alpha1.Urgency{Count: 1, Severity: "HIGH", Overdue: true}))
}

func TestAProposalIsAsUrgentAsTheEntriesThatItRemoves(t *testing.T) {
	g, b, u := NewWithT(t), newBaseline("alpine"), &candorv1alpha1.ImageUpdate{}
	u.Spec.Urgency, _ = b.Assess()
	g.Expect(UrgencyOf(u).Worst.IsExploited).To(BeTrue())
	u.Status.Proposal = new(b.Judge(candorv1alpha1.Candidate{}, newReport("alpine", "KEV1/HIGH/curl")))
	want := urgency.Group{Worst: urgency.Entry{IsFixable: true, Rank: findings.Critical}, Entries: 1}
	g.Expect(UrgencyOf(u)).To(Equal(want))
}

func TestAProposalThatRemovesAllFixesBecomesAsUrgentAsItsImage(t *testing.T) {
	const low = "proposal: {removesAllFixable: true, urgency: {count: 1, severity: LOW}}, "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) findings.Rank {
		u.Spec.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: "HIGH"}
		return UrgencyOf(u).Worst.Rank
	}, []example{
		{findings.High, low + "scan: {}"},
		{findings.Low, low + "scan: {fixableHash: old}"},
		{findings.Low, low + awaitsScan + "scan: {}"},
		{findings.Critical, "proposal: {removesAllFixable: true, urgency: {count: 1, severity: CRITICAL}}, scan: {}"},
		{findings.Unknown, "proposal: {}"},
	})
}

func TestAnIDIsAsUrgentAsItsWorstPackage(t *testing.T) {
	NewWithT(t).Expect(storeUrgency(newReport("", "A/LOW/a A/HIGH/b A/LOW/c").Entries, nil)).To(Equal(candorv1alpha1.Urgency{Count: 1, Severity: "HIGH"}))
}

func TestOnlyUnsuppressedIDsPastTheirDeadlineAreOverdue(t *testing.T) {
	f := fromYAML[candorv1alpha1.Finding](`status: {dueTime: '2026-02-01T00:00:00Z', deadlines: [{highDays: 31}]}, spec: {source: {provider: trivy}, history: {open: [
		{ids: A, severity: HIGH, firstSeenTime: '2026-01-01T00:00:00Z'},
		{ids: B, severity: HIGH, firstSeenTime: '2026-01-01T00:00:00Z', suppressed: true},
		{ids: C, severity: HIGH, firstSeenTime: '2027-01-01T00:00:00Z'}]}}`)
	NewWithT(t).Expect(OverdueKeys(&f, buildTime)).To(Equal(sets.New(history.Key("A"))))
}

func TestAnExploitMakesAnImageUrgentWithoutItsReport(t *testing.T) {
	g := NewWithT(t)
	g.Expect(LastKnownReport(make([]candorv1alpha1.Finding, 1))).To(BeNil())

	for item, wantHash := range map[string]string{"": Hash("KEV1"), "noFix: true": "", "suppressed: true": ""} {
		f := fromYAML[candorv1alpha1.Finding]("spec: {history: {open: [{ids: B, severity: HIGH}, {ids: KEV1, severity: HIGH, " + item + "}]}}")
		b := newBaseline("alpine")
		b.Report = LastKnownReport([]candorv1alpha1.Finding{f})
		for i, e := range b.Report.Entries {
			if e.ID == "KEV1" {
				b.Report.Entries[i].Exploit = &candorv1alpha1.ExploitedVulnerability{ID: e.ID}
			}
		}

		got, _ := b.Assess()
		g.Expect(got).To(Equal(candorv1alpha1.Urgency{Count: 1, Severity: "HIGH", Exploited: wantHash != "", ExploitsHash: wantHash}), item)
	}
}
