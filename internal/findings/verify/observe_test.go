// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const grace = 2 * time.Hour

var (
	high    = findings.Entry{Rank: findings.High, ID: "CVE-1", Package: "p"}
	fixable = findings.Entry{Rank: findings.High, ID: "CVE-2", Package: "p", Fixed: "2"}
	low     = findings.Entry{Rank: findings.Low, ID: "CVE-3", Package: "p"}
	unrated = findings.Entry{ID: "CVE-4", Package: "p"}

	selectHigh = policy.Filter{MinRank: findings.High}
)

func newReport(entries ...findings.Entry) *findings.Report { return &findings.Report{Entries: entries} }

func newEvidence(entries ...findings.Entry) findings.Evidence {
	return findings.Evidence{Entries: entries, MaxRank: findings.High}
}

type decision struct {
	Observed candorv1alpha1.Outcome
	Evidence findings.Evidence
	Changes  bool
}

// noChange means that the Finding is not updated.
var noChange = decision{}

func changeTo(observed candorv1alpha1.Outcome) decision {
	return decision{Observed: observed, Changes: true}
}

func decide(snapshot verify.Snapshot) decision {
	snapshot.Grace = grace
	d := verify.Observe(snapshot)
	return decision{d.Observed, d.Evidence, d.Observed != ""}
}

func TestObserve_UsableReport(t *testing.T) {
	for name, test := range map[string]struct {
		snapshot verify.Snapshot
		want     decision
	}{
		"selected entries are still present": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high, low)}}, decision{stillPresent, newEvidence(high), true},
		},
		"a problem can return after its workload was deleted": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: workloadGone}}, decision{stillPresent, newEvidence(high), true},
		},
		"an empty report resolves a Finding": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(resolved),
		},
		"a report with less severe entries resolves a Finding": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(low)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(resolved),
		},
		"an empty report resolves a stale Finding": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: stale}}, changeTo(resolved),
		},
		"an empty report creates no Finding": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}}, noChange,
		},
		"an empty report about a deleted workload changes nothing": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: workloadGone}}, noChange,
		},
		"a new report reopens a stale Finding": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: stale}, UnprovenFor: 9 * grace}, decision{stillPresent, newEvidence(high), true},
		},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.snapshot)).To(BeComparableTo(test.want)) })
	}
}

func TestObserve_PolicyChanges(t *testing.T) {
	withFinding := func(filter policy.Filter, r *findings.Report) verify.Snapshot {
		return verify.Snapshot{Selected: true, Filter: filter, View: reader.View{Report: r}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}
	}
	for name, test := range map[string]struct {
		snapshot verify.Snapshot
		want     decision
	}{
		"no policy and no Finding":                    {verify.Snapshot{View: reader.View{Report: newReport(high)}}, noChange},
		"the last policy was deleted":                 {verify.Snapshot{View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(outOfPolicy)},
		"the last policy and the report were deleted": {verify.Snapshot{Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}, UnprovenFor: grace}, changeTo(outOfPolicy)},
		"a policy selects the provider again": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: outOfPolicy}}, decision{stillPresent, newEvidence(high), true},
		},
		"a lower minSeverity adds entries": {
			withFinding(policy.Filter{MinRank: findings.Low}, newReport(high, low)), decision{stillPresent, newEvidence(high, low), true},
		},
		"ignoreUnfixed excludes an entry":       {withFinding(policy.Filter{MinRank: findings.High, IgnoreUnfixed: true}, newReport(high, fixable)), decision{stillPresent, newEvidence(fixable), true}},
		"unknownSeverity HIGH includes entries": {withFinding(policy.Filter{MinRank: findings.High, UnknownRank: findings.High}, newReport(unrated)), decision{stillPresent, newEvidence(unrated), true}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.snapshot)).To(BeComparableTo(test.want)) })
	}
}

func TestObserve_EntriesWithoutSeverity(t *testing.T) {
	withFinding := func(missingFor time.Duration, entries ...findings.Entry) verify.Snapshot {
		return verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(entries...)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}, UnprovenFor: missingFor}
	}
	for name, test := range map[string]struct {
		snapshot verify.Snapshot
		want     decision
	}{
		"only unknown severities: no change within the grace period": {withFinding(grace-1, unrated, unrated), noChange},
		"only unknown severities: stale after the grace period":      {withFinding(grace, unrated), changeTo(stale)},
		"only unknown severities: never resolved":                    {withFinding(100*grace, unrated), changeTo(stale)},
		"only unknown severities: no new Finding":                    {verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(unrated)}, UnprovenFor: grace}, noChange},
		"unknown severities with less severe entries: resolved":      {withFinding(0, low, unrated), changeTo(resolved)},
		"unknown severities with selected entries: ignored":          {withFinding(0, high, unrated), decision{stillPresent, newEvidence(high), true}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.snapshot)).To(BeComparableTo(test.want)) })
	}
}

func TestObserve_MissingReport(t *testing.T) {
	withFinding := func(current candorv1alpha1.Outcome, missingFor time.Duration, gone bool) verify.Snapshot {
		return verify.Snapshot{Selected: true, Filter: selectHigh, Finding: &candorv1alpha1.FindingSpec{Observed: current}, UnprovenFor: missingFor, WorkloadGone: gone}
	}
	for name, test := range map[string]struct {
		snapshot  verify.Snapshot
		want      decision
		isMissing bool
	}{
		"the report is missing for the first time":                       {withFinding(stillPresent, 0, false), noChange, true},
		"just before the end of the grace period":                        {withFinding(stillPresent, grace-time.Nanosecond, false), noChange, true},
		"at the end of the grace period":                                 {withFinding(stillPresent, grace, false), changeTo(stale), true},
		"long after the grace period":                                    {withFinding(stale, 9*grace, false), noChange, true},
		"a Finding without an observation":                               {withFinding("", grace, false), changeTo(stale), true},
		"a deleted workload has no grace period":                         {withFinding(stillPresent, 0, true), changeTo(workloadGone), true},
		"the workload of a stale Finding was deleted":                    {withFinding(stale, grace, true), changeTo(workloadGone), true},
		"a resolved Finding needs no report":                             {withFinding(resolved, 9*grace, true), noChange, false},
		"a deleted workload needs no report":                             {withFinding(workloadGone, 9*grace, true), noChange, false},
		"a grace period starts when a policy selects the provider again": {withFinding(outOfPolicy, 0, false), noChange, true},
		"a policy selects the provider again, but the report is missing": {withFinding(outOfPolicy, grace, false), changeTo(stale), true},
		"no report is needed without a Finding":                          {verify.Snapshot{Selected: true, Filter: selectHigh, UnprovenFor: 9 * grace, WorkloadGone: true}, noChange, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(decide(test.snapshot)).To(BeComparableTo(test.want))
			g.Expect(test.snapshot.IsMissingReport()).To(Equal(test.isMissing))
		})
	}
}

func TestObserve_DistinguishesResolvedFromOutOfPolicy(t *testing.T) {
	shown := []findings.Entry{high}
	lessSevere := high
	lessSevere.Rank = findings.Medium
	for name, test := range map[string]struct {
		snapshot verify.Snapshot
		want     candorv1alpha1.Outcome
	}{
		"minSeverity was raised": {
			verify.Snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"ignoreUnfixed was set": {
			verify.Snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.High, IgnoreUnfixed: true}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"unknownSeverity was lowered": {
			verify.Snapshot{
				Selected: true, Filter: policy.Filter{MinRank: findings.High, UnknownRank: findings.Low}, View: reader.View{Report: newReport(unrated)}, Finding: &candorv1alpha1.FindingSpec{},
				TopEntries: []findings.Entry{unrated},
			},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"fixed, with a less severe entry left": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(low)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
		"the scanner lowered the severity": {
			verify.Snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(lessSevere)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"a resolved Finding stays resolved": {
			verify.Snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: candorv1alpha1.OutcomeResolved}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
		"fixed while out of policy": {
			verify.Snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: candorv1alpha1.OutcomeOutOfPolicy}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(decide(test.snapshot)).To(Equal(changeTo(test.want)))
		})
	}
}
