// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// newReport parses entries of the form ID/SEVERITY/PACKAGE. IDs that start with KEV are exploited. The package "unfixed" has no fix.
func newReport(os, entries string) *findings.Report {
	report := &findings.Report{OSFamily: os}
	for entry := range strings.FieldsSeq(entries) {
		fields := strings.Split(entry, "/")
		e := findings.Entry{ID: fields[0], Rank: findings.RankOf(fields[1]), Package: fields[2]}
		if e.Package != "unfixed" {
			e.Fixed = "2"
		}
		if strings.HasPrefix(e.ID, "KEV") {
			e.Exploit = &candorv1alpha1.ExploitedVulnerability{ID: e.ID}
		}
		report.Entries = append(report.Entries, e)
	}
	return report
}

func newBaseline(os string) Baseline {
	return Baseline{
		Report: newReport(os, "A/CRITICAL/ssl A/CRITICAL/crypto KEV1/HIGH/curl B/HIGH/zlib SUPPRESSED/HIGH/xml C/LOW/bash"),
		Wanted: sets.New("A", "KEV1", "B"), Filter: policy.Filter{MinRank: findings.High},
	}
}

func TestVerdictsCompareIDs(t *testing.T) {
	const unchanged = "A/CRITICAL/ssl KEV1/HIGH/curl "
	for entries, want := range map[string]string{
		"":                                    "Better: 2 removes 3 vulnerabilities, 1 of them exploited, and adds none.",
		"A/CRITICAL/renamed B/HIGH/zlib":      "Better: 2 removes 1 exploited vulnerability and adds none.",
		unchanged + "N/MEDIUM/x M/LOW/x":      "Better: 2 removes 1 vulnerability and adds 2 (1 medium, 1 low).",
		"N/HIGH/x":                            "Better: 2 removes 3 vulnerabilities, 1 of them exploited, and adds 1 (1 high).",
		unchanged + "B/HIGH/zlib":             "Rejected: 2 removes no vulnerabilities.",
		unchanged + "N/HIGH/x":                "Rejected: 2 removes 1 vulnerability (1 high), but adds N (HIGH).",
		"N/CRITICAL/x":                        "TradeOff: 2 removes 3 vulnerabilities (1 critical, 2 high), 1 of them exploited, but adds N (CRITICAL).",
		"KEV2/LOW/x":                          "Rejected: 2 removes 3 vulnerabilities (1 critical, 2 high), 1 of them exploited, but adds KEV2 (LOW, exploited).",
		unchanged + "C/LOW/bash C/HIGH/other": "Rejected: 2 removes 1 vulnerability (1 high), but adds C (HIGH).",
	} {
		c := newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: "2"}, newReport("alpine", entries))
		NewWithT(t).Expect(string(c.Verdict)+": "+c.Message).To(Equal(want), entries)
	}
}

func TestAVersionThatFixesNothingRecordsWhetherItsAdditionsMatter(t *testing.T) {
	const unchanged = "A/CRITICAL/ssl KEV1/HIGH/curl B/HIGH/zlib "
	for added, want := range map[string]bool{"": false, "N/LOW/x M/MEDIUM/x": true, "N/LOW/x M/HIGH/x": false, "KEV2/LOW/x": false} {
		c := newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: "2"}, newReport("alpine", unchanged+added))
		NewWithT(t).Expect(c.AddsOnlyUnselected).To(Equal(want), added)
		isWatchedForExploits := len(listAdditions(c)) > 0
		NewWithT(t).Expect(isWatchedForExploits).To(Equal(want), added)
	}
}

func TestAnUnreadableOrUnscannedImageIsUnknown(t *testing.T) {
	partial := newReport("alpine", "")
	partial.IsPartial = true
	for name, test := range map[string]struct {
		baseline Baseline
		report   *findings.Report
	}{
		"no report":                {newBaseline("alpine"), nil},
		"a partial report":         {newBaseline("alpine"), partial},
		"no operating system":      {newBaseline("alpine"), newReport("", "")},
		"another operating system": {newBaseline("alpine"), newReport("debian", "")},
		"nothing detected":         {newBaseline(""), newReport("", "")},
		"no baseline":              {Baseline{}, newReport("alpine", "")},
	} {
		c := test.baseline.Judge(candorv1alpha1.Candidate{Tag: "2", Removed: &candorv1alpha1.VulnerabilitySet{Total: 3}}, test.report)
		NewWithT(t).Expect(c).To(And(HaveField("Verdict", candorv1alpha1.VerdictUnknown), HaveField("Removed", BeNil())), name)
	}
}

func TestAnOpenPullRequestKeepsItsProposalUntilAScanRejectsIt(t *testing.T) {
	g := NewWithT(t)
	judge := func(tag string, report *findings.Report) candorv1alpha1.Candidate {
		return newBaseline("alpine").Judge(candorv1alpha1.Candidate{Tag: tag}, report)
	}
	good, best := judge("good", newReport("alpine", "B/HIGH/zlib")), judge("best", newReport("alpine", ""))
	status := &candorv1alpha1.ImageUpdateStatus{Proposal: &good, Candidates: []candorv1alpha1.Candidate{good, best}}
	g.Expect(Choose(status).Tag).To(Equal("best"))
	status.PullRequest = &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{"best"}}
	g.Expect(Choose(status).Tag).To(Equal("good"))
	status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "good"}
	g.Expect(Choose(status).Tag).To(Equal("good"))
	status.Candidates[0] = judge("good", nil)
	g.Expect(Choose(status)).To(Equal(&good))
	status.Candidates[0].Digest = "sha256:pushed-again"
	g.Expect(Choose(status).Tag).To(Equal("best"))
	status.Candidates[0] = judge("good", newReport("alpine", "KEV2/CRITICAL/x"))
	g.Expect(Choose(status).Tag).To(Equal("best"))
}

func TestAnEndOfLifeSystemProvesNothing(t *testing.T) {
	for _, test := range []struct{ running, entries, want string }{
		{"", "", "Unknown"},
		{"", "C/LOW/npm", "Unknown"},
		{"alpine 3.11.2", "", "Unknown"},
		{"alpine 3.11.2", "B/HIGH/zlib", "Better"},
	} {
		baseline, report := newBaseline("alpine"), newReport("alpine", test.entries)
		baseline.Report.EndOfLifeOS, report.EndOfLifeOS = test.running, "alpine 3.11.9"
		c := baseline.Judge(candorv1alpha1.Candidate{Tag: "2"}, report)
		NewWithT(t).Expect(c.Verdict).To(BeEquivalentTo(test.want), "%+v", test)
		NewWithT(t).Expect(HasFailedScan(c)).To(BeFalse())
	}
}

func TestAFailedScanNamesTheImageThatHasNoReport(t *testing.T) {
	for reason, baseline := range map[candorv1alpha1.VerdictReason]Baseline{
		candorv1alpha1.UnknownScanFailed:        newBaseline("alpine"),
		candorv1alpha1.UnknownRunningScanFailed: {},
	} {
		c := baseline.Judge(candorv1alpha1.Candidate{Tag: "2"}, nil)
		NewWithT(t).Expect(c).To(And(Satisfy(HasFailedScan), HaveField("Reason", reason)))
	}
}

func TestAnOpenPullRequestSurvivesAFailedScanButNotAnEndOfLife(t *testing.T) {
	g, baseline := NewWithT(t), Baseline{Report: &findings.Report{OSFamily: "debian"}}
	proposal := candorv1alpha1.Candidate{Tag: "2.1", Digest: "sha256:21", Verdict: candorv1alpha1.VerdictBetter}
	chooseAfter := func(report *findings.Report) *candorv1alpha1.Candidate {
		return Choose(&candorv1alpha1.ImageUpdateStatus{
			Proposal: &proposal, Candidates: []candorv1alpha1.Candidate{baseline.Judge(proposal, report)},
			PullRequest: &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "2.1"},
		})
	}
	g.Expect(chooseAfter(nil)).To(Equal(&proposal))
	g.Expect(chooseAfter(&findings.Report{OSFamily: "debian", EndOfLifeOS: "debian 9"})).To(BeNil())
}

// judgeIDs compares two results of reportWith. All IDs of the running image are wanted.
func judgeIDs(before, after *findings.Report, filter policy.Filter) candorv1alpha1.Candidate {
	baseline := Baseline{Report: before, Wanted: sets.New[string](), Filter: filter}
	for _, e := range before.Entries {
		baseline.Wanted.Insert(e.ID)
	}
	return baseline.Judge(candorv1alpha1.Candidate{Tag: "2"}, after)
}

func TestATradeOffRemovesThreeTimesAsManyAtTheHighestSeverityThatChanges(t *testing.T) {
	const three = "HIGH-1 HIGH-2 HIGH-3"
	for _, test := range []struct{ before, after, unrated, want string }{
		{three, "HIGH-9", "", "TradeOff"},
		{three, "HIGH-9 MEDIUM-8 MEDIUM-9", "", "TradeOff"},
		{three, "HIGH-1 HIGH-9", "", "Rejected"},
		{three, "CRITICAL-9", "", "Rejected"},
		{three + " CRITICAL-1", "CRITICAL-9", "", "Rejected"},
		{three + " CRITICAL-1", "CRITICAL-1 HIGH-9", "", "TradeOff"},
		{"HIGH-1 HIGH-1 HIGH-1", "HIGH-9", "", "Rejected"},
		{three, "HIGH-9 UNKNOWN-9", "", "TradeOff"},
		{three, "HIGH-9 UNKNOWN-9", "HIGH", "Rejected"},
	} {
		c := judgeIDs(reportWith(test.before), reportWith(test.after), policy.Filter{UnknownRank: findings.RankOf(test.unrated)})
		NewWithT(t).Expect(c.Verdict).To(BeEquivalentTo(test.want), "%+v", test)
	}
}

func TestAnotherVendorsScoreIsNoAddition(t *testing.T) {
	for _, pair := range [][2]findings.Entry{
		{{Rank: findings.Medium, IsScored: true}, {Rank: findings.High, IsScored: true}},
		{{Rank: findings.Medium}, {Rank: findings.High, IsScored: true}},
		{{Rank: findings.Medium, IsScored: true}, {Rank: findings.High}},
		{{Rank: findings.Unknown}, {Rank: findings.High}},
	} {
		before, after := reportWith("HIGH-1"), reportWith("")
		pair[0].ID, pair[1].ID = "shared", "shared"
		before.Entries, after.Entries = append(before.Entries, pair[0]), pair[1:]
		NewWithT(t).Expect(judgeIDs(before, after, policy.Filter{}).Message).To(Equal("2 removes 1 vulnerability and adds none."), "%+v", pair)
	}
}

func TestASuppressedVulnerabilityIsNoAdditionUnlessItIsExploited(t *testing.T) {
	g, baseline := NewWithT(t), newBaseline("alpine")
	baseline.Accepted = sets.New("N", "KEV2")
	g.Expect(baseline.Judge(candorv1alpha1.Candidate{}, newReport("alpine", "N/CRITICAL/x"))).To(And(
		HaveField("Verdict", candorv1alpha1.VerdictBetter), HaveField("Message", HaveSuffix("adds none, apart from 1 suppressed (1 critical)."))))
	g.Expect(baseline.Judge(candorv1alpha1.Candidate{}, newReport("alpine", "KEV2/LOW/x")).Verdict).To(Equal(candorv1alpha1.VerdictRejected))
}

func TestABetterCandidateAddsNoMoreSevereVulnerabilitiesThanItRemoves(t *testing.T) {
	for _, test := range []struct{ before, after, unrated, want string }{
		{"CRITICAL-1", "HIGH-8", "", "Better"},
		{"CRITICAL-1", "HIGH-8 HIGH-9", "", "TradeOff"},
		{"CRITICAL-1 HIGH-1", "HIGH-8 HIGH-9", "", "Better"},
		{"CRITICAL-1 MEDIUM-1", "HIGH-8 HIGH-9", "", "TradeOff"},
		{"CRITICAL-1", "MEDIUM-8 MEDIUM-9", "", "Better"},
		{"CRITICAL-1", "UNKNOWN-8 UNKNOWN-9", "", "Better"},
		{"CRITICAL-1", "UNKNOWN-8 UNKNOWN-9", "HIGH", "TradeOff"},
		{"CRITICAL-1 UNKNOWN-1", "HIGH-8 HIGH-9", "", "TradeOff"},
		{"CRITICAL-1 UNKNOWN-1", "HIGH-8 HIGH-9", "HIGH", "Better"},
	} {
		g := NewWithT(t)
		c := judgeIDs(reportWith(test.before), reportWith(test.after), policy.Filter{UnknownRank: findings.RankOf(test.unrated)})
		g.Expect(c.Verdict).To(BeEquivalentTo(test.want), "%+v", test)
	}
}

func TestARemovalThatThePolicyDoesNotSelectStillOffsetsAnAddition(t *testing.T) {
	for minimum, want := range map[findings.Rank]string{findings.Critical: "Better", findings.High: "TradeOff"} {
		// With the minimum HIGH, HIGH-1 is unwanted because it is suppressed.
		baseline := Baseline{Report: reportWith("CRITICAL-1 HIGH-1"), Wanted: sets.New("CRITICAL-1"), Filter: policy.Filter{MinRank: minimum}}
		c := baseline.Judge(candorv1alpha1.Candidate{}, reportWith("HIGH-8 HIGH-9"))
		NewWithT(t).Expect(c.Verdict).To(BeEquivalentTo(want))
	}
}

func TestAReleaseGetsCreditOnlyForItsOwnImage(t *testing.T) {
	g := NewWithT(t)
	chart := &candorv1alpha1.ChartUpdate{Images: []candorv1alpha1.ImageChange{
		{To: candorv1alpha1.Artifact{Digest: "front"}}, {To: candorv1alpha1.Artifact{Digest: "worker"}},
	}}
	comparisons := []Comparison{{newBaseline("alpine"), newReport("alpine", "B/HIGH/zlib")}, {newBaseline("alpine"), newReport("alpine", "")}}
	for own, want := range map[string][]bool{"front": {true, false}, "worker": {true, true}, "unchanged": {false, false}} {
		removals, isStored := RemovalsOf(new(Judge(candorv1alpha1.Candidate{Digest: own, Chart: chart}, comparisons)))
		g.Expect(isStored).To(BeTrue())
		g.Expect([]bool{removals.Has("A"), removals.Has("B")}).To(Equal(want), own)
	}
}

func TestAGainIsClearAtThreeToOne(t *testing.T) {
	for _, severity := range []string{"critical", "high", "medium", "low"} {
		const counts = "removed: {bySeverity: {%[1]s: %[2]d}}, added: {bySeverity: {%[1]s: 1}}"
		checkCandidates(t, func(c candorv1alpha1.Candidate) bool { return isClearGain(c.Removed, c.Added) }, []example{
			{true, fmt.Sprintf(counts, severity, 3)},
			{false, fmt.Sprintf(counts, severity, 2)},
		})
	}
}

func TestTheWorstImageOfAReleaseDecides(t *testing.T) {
	g := NewWithT(t)
	judge := func(before, after *findings.Report) candorv1alpha1.Candidate {
		web := Comparison{Baseline{Report: reportWith("HIGH-1"), Wanted: sets.New("HIGH-1")}, reportWith("HIGH-2")}
		return Judge(withWorker(candorv1alpha1.Candidate{Tag: "2"}, "new"), []Comparison{web, {Baseline{Report: before}, after}})
	}
	g.Expect(judge(reportWith(""), reportWith("CRITICAL-1")).Message).To(ContainSubstring("CRITICAL-1 (CRITICAL) in worker"))
	g.Expect(judge(&findings.Report{IsPartial: true}, &findings.Report{}).Reason).To(Equal(candorv1alpha1.UnknownRunningScanFailed))
}

func TestRemovalsAreStoredOnlyIfTheyFit(t *testing.T) {
	var d difference
	for i := range maxHashes + 1 {
		d.removed = append(d.removed, findings.Entry{ID: fmt.Sprint(i)})
	}
	g := NewWithT(t)
	g.Expect(encodeRemovals(d)).To(BeEmpty())
	d.removed = d.removed[1:]
	g.Expect(len(encodeRemovals(d))).To(BeNumerically("~", 65536-hashLength, hashLength))
}
