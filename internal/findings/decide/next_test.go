// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
)

const (
	stillPresent = candorv1alpha1.OutcomeStillPresent
	resolved     = candorv1alpha1.OutcomeResolved
	workloadGone = candorv1alpha1.OutcomeWorkloadGone
	isStale      = candorv1alpha1.OutcomeStale
	outOfPolicy  = candorv1alpha1.OutcomeOutOfPolicy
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

// snapshot describes the input for a report without an image.
type snapshot struct {
	Selected     bool
	Filter       policy.Filter
	View         reader.View
	Finding      *candorv1alpha1.FindingSpec
	TopEntries   []findings.Entry
	WorkloadGone bool
	UnprovenFor  time.Duration
}

func judge(s snapshot) verdict {
	c := &fakeCluster{state: reader.WorkloadExists}
	if s.WorkloadGone {
		c.state = reader.WorkloadGone
	}
	if s.Finding != nil {
		c.finding = &candorv1alpha1.Finding{Spec: *s.Finding}
	}
	for _, e := range s.TopEntries {
		c.finding.Spec.Evidence = &candorv1alpha1.Evidence{Total: 1, Top: []candorv1alpha1.Entry{findings.TruncateEntry(e)}}
	}
	return newStep(c.finding, Input{IsGoverned: s.Selected, Filter: s.Filter, View: s.View, UnprovenFor: s.UnprovenFor, Grace: grace, Lookup: c}).judge()
}

func decide(s snapshot) decision {
	v := judge(s)
	return decision{v.outcome, v.entries, v.action != leave}
}

func TestNext_UsableReport(t *testing.T) {
	for name, test := range map[string]struct {
		input snapshot
		want  decision
	}{
		"selected entries are still present": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high, low)}}, decision{stillPresent, newEvidence(high), true},
		},
		"a problem can return after its workload was deleted": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: workloadGone}}, decision{stillPresent, newEvidence(high), true},
		},
		"an empty report resolves a Finding": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(resolved),
		},
		"a report with less severe entries resolves a Finding": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(low)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(resolved),
		},
		"an empty report resolves a stale Finding": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: isStale}}, changeTo(resolved),
		},
		"an empty report creates no Finding": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}}, noChange,
		},
		"an empty report about a deleted workload changes nothing": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: workloadGone}}, noChange,
		},
		"a new report reopens a stale Finding": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: isStale}, UnprovenFor: 9 * grace}, decision{stillPresent, newEvidence(high), true},
		},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.input)).To(BeComparableTo(test.want)) })
	}
}

func TestNext_PolicyChanges(t *testing.T) {
	withFinding := func(filter policy.Filter, r *findings.Report) snapshot {
		return snapshot{Selected: true, Filter: filter, View: reader.View{Report: r}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}
	}
	for name, test := range map[string]struct {
		input snapshot
		want  decision
	}{
		"no policy and no Finding":                    {snapshot{View: reader.View{Report: newReport(high)}}, noChange},
		"the last policy was deleted":                 {snapshot{View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}}, changeTo(outOfPolicy)},
		"the last policy and the report were deleted": {snapshot{Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}, UnprovenFor: grace}, changeTo(outOfPolicy)},
		"a policy selects the provider again": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: outOfPolicy}}, decision{stillPresent, newEvidence(high), true},
		},
		"a lower minSeverity adds entries": {
			withFinding(policy.Filter{MinRank: findings.Low}, newReport(high, low)), decision{stillPresent, newEvidence(high, low), true},
		},
		"ignoreUnfixed excludes an entry":       {withFinding(policy.Filter{MinRank: findings.High, IgnoreUnfixed: true}, newReport(high, fixable)), decision{stillPresent, newEvidence(fixable), true}},
		"unknownSeverity HIGH includes entries": {withFinding(policy.Filter{MinRank: findings.High, UnknownRank: findings.High}, newReport(unrated)), decision{stillPresent, newEvidence(unrated), true}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.input)).To(BeComparableTo(test.want)) })
	}
}

func TestNext_EntriesWithoutSeverity(t *testing.T) {
	withFinding := func(missingFor time.Duration, entries ...findings.Entry) snapshot {
		return snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(entries...)}, Finding: &candorv1alpha1.FindingSpec{Observed: stillPresent}, UnprovenFor: missingFor}
	}
	for name, test := range map[string]struct {
		input snapshot
		want  decision
	}{
		"only unknown severities: no change within the grace period": {withFinding(grace-1, unrated, unrated), noChange},
		"only unknown severities: stale after the grace period":      {withFinding(grace, unrated), changeTo(isStale)},
		"only unknown severities: never resolved":                    {withFinding(100*grace, unrated), changeTo(isStale)},
		"only unknown severities: no new Finding":                    {snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(unrated)}, UnprovenFor: grace}, noChange},
		"unknown severities with less severe entries: resolved":      {withFinding(0, low, unrated), changeTo(resolved)},
		"unknown severities with selected entries: ignored":          {withFinding(0, high, unrated), decision{stillPresent, newEvidence(high), true}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(decide(test.input)).To(BeComparableTo(test.want)) })
	}
}

func TestNext_MissingReport(t *testing.T) {
	withFinding := func(current candorv1alpha1.Outcome, missingFor time.Duration, gone bool) snapshot {
		return snapshot{Selected: true, Filter: selectHigh, Finding: &candorv1alpha1.FindingSpec{Observed: current}, UnprovenFor: missingFor, WorkloadGone: gone}
	}
	for name, test := range map[string]struct {
		input     snapshot
		want      decision
		isMissing bool
	}{
		"the report is missing for the first time":                       {withFinding(stillPresent, 0, false), noChange, true},
		"just before the end of the grace period":                        {withFinding(stillPresent, grace-time.Nanosecond, false), noChange, true},
		"at the end of the grace period":                                 {withFinding(stillPresent, grace, false), changeTo(isStale), true},
		"long after the grace period":                                    {withFinding(isStale, 9*grace, false), noChange, true},
		"a Finding without an observation":                               {withFinding("", grace, false), changeTo(isStale), true},
		"a deleted workload has no grace period":                         {withFinding(stillPresent, 0, true), changeTo(workloadGone), true},
		"the workload of a stale Finding was deleted":                    {withFinding(isStale, grace, true), changeTo(workloadGone), true},
		"a resolved Finding needs no report":                             {withFinding(resolved, 9*grace, true), noChange, false},
		"a deleted workload needs no report":                             {withFinding(workloadGone, 9*grace, true), noChange, false},
		"a grace period starts when a policy selects the provider again": {withFinding(outOfPolicy, 0, false), noChange, true},
		"a policy selects the provider again, but the report is missing": {withFinding(outOfPolicy, grace, false), changeTo(isStale), true},
		"no report is needed without a Finding":                          {snapshot{Selected: true, Filter: selectHigh, UnprovenFor: 9 * grace, WorkloadGone: true}, noChange, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(decide(test.input)).To(BeComparableTo(test.want))
			g.Expect(judge(test.input).isUnproven).To(Equal(test.isMissing && !test.input.WorkloadGone))
		})
	}
}

func TestNext_DistinguishesResolvedFromOutOfPolicy(t *testing.T) {
	shown := []findings.Entry{high}
	lessSevere := high
	lessSevere.Rank = findings.Medium
	for name, test := range map[string]struct {
		input snapshot
		want  candorv1alpha1.Outcome
	}{
		"minSeverity was raised": {
			snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"ignoreUnfixed was set": {
			snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.High, IgnoreUnfixed: true}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"unknownSeverity was lowered": {
			snapshot{
				Selected: true, Filter: policy.Filter{MinRank: findings.High, UnknownRank: findings.Low}, View: reader.View{Report: newReport(unrated)}, Finding: &candorv1alpha1.FindingSpec{},
				TopEntries: []findings.Entry{unrated},
			},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"fixed, with a less severe entry left": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(low)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
		"the scanner lowered the severity": {
			snapshot{Selected: true, Filter: selectHigh, View: reader.View{Report: newReport(lessSevere)}, Finding: &candorv1alpha1.FindingSpec{}, TopEntries: shown},
			candorv1alpha1.OutcomeOutOfPolicy,
		},
		"a resolved Finding stays resolved": {
			snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport(high)}, Finding: &candorv1alpha1.FindingSpec{Observed: candorv1alpha1.OutcomeResolved}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
		"fixed while out of policy": {
			snapshot{Selected: true, Filter: policy.Filter{MinRank: findings.Critical}, View: reader.View{Report: newReport()}, Finding: &candorv1alpha1.FindingSpec{Observed: candorv1alpha1.OutcomeOutOfPolicy}, TopEntries: shown},
			candorv1alpha1.OutcomeResolved,
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(decide(test.input)).To(Equal(changeTo(test.want)))
		})
	}
}
