// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/builder"
)

// recordsOf allows 10 days for high vulnerabilities and 2 days for known exploits.
func recordsOf(f candorv1alpha1.Finding) []*Record {
	p := builder.Policy("team-a", "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 10, ExploitedDays: 2}
	return ListRecords(&f, []candorv1alpha1.SignalPolicy{*p})
}

func statesOf(f candorv1alpha1.Finding) map[string]RecordState {
	states := map[string]RecordState{}
	for _, r := range recordsOf(f) {
		for _, id := range r.IDs {
			states[id] = r.State(noon)
		}
	}
	return states
}

func TestListRecords_GivesEachIDItsOwnState(t *testing.T) {
	g := NewWithT(t)
	open := []findings.Entry{high("A"), high("B"), high("C"), high("D 1")}
	f := newFinding("web", "HIGH", withExploits("B"), scanned(-5, append(open, high("E"))...),
		scannedWith(-1, history.Scan{Entries: open, Unsuppressed: open[:3], Missing: candorv1alpha1.OutcomeResolved}))
	f.Spec.Evidence.Exploited[0].DateAdded = "2020-01-01"
	g.Expect(statesOf(f)).To(Equal(map[string]RecordState{"A": "Open", "B": "Overdue", "C": "Open", "D 1": "Suppressed", "E": "Fixed"}))
	f.Spec.Observed = candorv1alpha1.OutcomeStale
	g.Expect(statesOf(f)).To(And(HaveKeyWithValue("A", RecordState("Stale")), HaveKeyWithValue("E", RecordFixed)))
	f.Spec.Observed = candorv1alpha1.OutcomeReplaced
	g.Expect(statesOf(f)).To(BeEmpty())
}

func TestListRecords_CountsOnlyCVEsFromOtherToolsAsVulnerabilities(t *testing.T) {
	f := newFinding("web", "HIGH", scanned(-1, high("CVE-2026-90001"), high("KSV014")))
	f.Spec.Source.Provider = findings.ProviderWebhook
	vulnerabilities := slices.DeleteFunc(recordsOf(f), func(r *Record) bool { return !r.IsVulnerability })
	NewWithT(t).Expect(vulnerabilities).To(ConsistOf(HaveField("IDs", []string{"CVE-2026-90001"})))
}

func TestSummarize_CountsTheStateAtTheEndAndTheRecentChanges(t *testing.T) {
	g, day := NewWithT(t), 24*time.Hour
	records := slices.Concat(
		recordsOf(newFinding("web", "HIGH",
			scanned(-30, high("A"), high("B"), high("C"), high("D")), scanned(-26, high("C"), high("D")), scanned(-3, high("D"), critical("E")))),
		recordsOf(newFinding("api", "HIGH", scanned(-12, high("A")))),
		recordsOf(newFinding("gone", "HIGH", scanned(-4, high("A")),
			scannedWith(-2, history.Scan{Missing: candorv1alpha1.OutcomeWorkloadGone}))),
	)
	s := Summarize(records, Window{daysFromNoon(-31).Time, daysFromNoon(-7).Time, noon})
	g.Expect(s.Open).To(Equal(Counts{findings.High: 2, findings.Critical: 1}))
	g.Expect([]int{s.New, s.Fixed, s.Overdue, s.NewlyOverdue}).To(Equal([]int{2, 1, 2, 1}))
	g.Expect(s.Days).To(HaveLen(32))
	for daysAgo, open := range map[int]int{31: 0, 30: 4, 27: 4, 26: 2, 12: 3, 4: 4, 3: 4, 2: 3, 0: 3} {
		g.Expect(s.Days[31-daysAgo].Open.Total()).To(Equal(open), "%d days ago", daysAgo)
	}
	g.Expect(s.FixTimes).To(Equal([]FixTime{
		{Rank: findings.Critical},
		{Rank: findings.High, Fixed: 3, Median: 4 * day, WithDeadline: 3, OnTime: 2, MinDeadline: 10 * day, MaxDeadline: 10 * day},
	}))

	past := Summarize(records, Window{daysFromNoon(-25).Time, daysFromNoon(-25).Time, daysFromNoon(-15).Time})
	g.Expect([]int{past.Open.Total(), past.Overdue, past.New, past.Fixed}).To(Equal([]int{2, 2, 0, 0}))
}

func TestListVulnerabilities_CountsAWorkloadOnceInEachCluster(t *testing.T) {
	web := recordsOf(newFinding("web", "HIGH", scanned(-5, high("A"), critical("B"), unfixed("C"))))
	sidecar := recordsOf(newFinding("web", "HIGH", scanned(-9, high("A"))))
	all := ListVulnerabilities([][]*Record{slices.Concat(web, sidecar), sidecar}, func(id string) bool { return id != "C" })
	NewWithT(t).Expect(all).To(HaveExactElements(
		And(HaveField("ID", "B"), HaveField("Workloads", 1)),
		And(HaveField("ID", "A"), HaveField("Workloads", 2), HaveField("DueTime", daysFromNoon(1).Time)),
	))
}

func TestListVulnerabilities_ClaimsNoFixWithoutVersions(t *testing.T) {
	scan, signal := newFinding("web", "HIGH", scanned(-1, high("CVE-2"))), newFinding("api", "HIGH", scanned(-1, high("CVE-1")))
	signal.Spec.Source.Provider = findings.ProviderWebhook
	all := ListVulnerabilities([][]*Record{recordsOf(scan), recordsOf(signal)}, func(string) bool { return true })
	NewWithT(t).Expect(all).To(HaveExactElements(HaveField("HasFix", true), HaveField("HasFix", false)))
}

func summarizeDays(f candorv1alpha1.Finding, start, end int) Summary {
	return Summarize(recordsOf(f), Window{daysFromNoon(start).Time, daysFromNoon(start).Time, daysFromNoon(end).Time})
}

func suppressed(day int, entries ...findings.Entry) findingOption {
	return scannedWith(day, history.Scan{Entries: entries, Missing: candorv1alpha1.OutcomeResolved})
}

func TestSummarize_ALaterSuppressionDoesNotChangeAPeriod(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-30, high("A")), suppressed(-5, high("A")))
	past, current := summarizeDays(f, -31, -10), summarizeDays(f, -31, 0)
	g.Expect([]int{past.Open.Total(), past.New, past.Overdue, past.NewlyOverdue, past.Suppressed}).To(Equal([]int{1, 1, 1, 1, 0}))
	g.Expect([]int{current.Open.Total(), current.New, current.Overdue, current.Suppressed}).To(Equal([]int{0, 0, 0, 1}))
}

func TestSummarize_SuppressedIDsDoNotShortenTheTimeToFix(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", suppressed(-30, high("A")), scanned(-1)), -31, 0)
	NewWithT(t).Expect(s).To(And(HaveField("Fixed", 0), HaveField("FixTimes", []FixTime{{Rank: findings.High}})))
}

func TestSummarize_TheMedianOfAnEvenNumberIsBetweenTheMiddleValues(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", scanned(-40, high("A"), high("B")), scanned(-38, high("B")), scanned(0)), -41, 0)
	NewWithT(t).Expect(s.FixTimes[0].Median).To(Equal(21 * 24 * time.Hour))
}

func TestSummarize_CountsAFixAtTheStartOfThePeriod(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", scanned(-9, high("A")), scanned(-5)), -5, 0)
	NewWithT(t).Expect([]int{s.Fixed, s.Days[0].Open.Total()}).To(Equal([]int{1, 0}))
}

func TestSummarize_WaitingForAFixIsNotLate(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-30, unfixed("A")), scanned(-3, high("A")), scanned(-1))
	g.Expect(summarizeDays(f, -31, 0).FixTimes[0].IsLate()).To(BeTrue())
	p := builder.Policy("team-a", "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 10, StartWhen: candorv1alpha1.DeadlineStartFixAvailable}
	s := Summarize(ListRecords(&f, []candorv1alpha1.SignalPolicy{*p}), Window{daysFromNoon(-31).Time, noon, noon})
	g.Expect(s.FixTimes[0]).To(And(HaveField("Median", 29*24*time.Hour), HaveField("OnTime", 1), HaveField("IsLate()", false)))
}
