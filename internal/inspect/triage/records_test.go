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
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/scans"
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
		scannedWith(-1, history.Scan{Entries: open, Unsuppressed: open[:3], Close: scans.CloseAs(candorv1alpha1.OutcomeResolved)}))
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
			scannedWith(-2, history.Scan{Close: scans.CloseAs(candorv1alpha1.OutcomeWorkloadGone)}))),
	)
	s := Summarize(records, Window{daysFromNoon(-31).Time, daysFromNoon(-7).Time, noon})
	g.Expect(s.Days[31].Open).To(Equal(Counts{findings.High: 2, findings.Critical: 1}))
	g.Expect(s.Totals).To(Equal(Totals{Open: Tally{3, 2, 3}, New: Tally{2, 2, 2}, Fixed: Tally{1, 1, 1}, Overdue: Tally{2, 2, 2}}))
	g.Expect(s.Days).To(HaveLen(32))
	for daysAgo, open := range map[int]int{31: 0, 30: 4, 27: 4, 26: 2, 12: 3, 4: 4, 3: 4, 2: 3, 0: 3} {
		g.Expect(s.Days[31-daysAgo].Open.Total()).To(Equal(open), "%d days ago", daysAgo)
	}
	g.Expect(s.FixTimes).To(Equal([]FixTime{
		{Rank: findings.Critical},
		{Rank: findings.High, Fixed: 3, Median: 4 * day, WithDeadline: 3, OnTime: 2, MinDeadline: 10 * day, MaxDeadline: 10 * day},
	}))

	past := Summarize(records, Window{daysFromNoon(-25).Time, daysFromNoon(-25).Time, daysFromNoon(-15).Time})
	g.Expect(past.Totals).To(Equal(Totals{Open: Tally{2, 1, 2}, Overdue: Tally{2, 1, 2}}))
}

func detailsOf(t *testing.T, cluster string, list ...candorv1alpha1.Finding) (all []*Detail) {
	for _, f := range list {
		details, err := NewPlanner(policy.Set{}, RuleSet{}, noon).listDetails(t.Context(), &f, recordsOf(f), entryIndex{})
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		for i := range details {
			details[i].Cluster, all = cluster, append(all, &details[i])
		}
	}
	return all
}

func TestListVulnerabilities_CountsAContainerOnceInEachCluster(t *testing.T) {
	g, web := NewWithT(t), newFinding("web", "HIGH", scanned(-5, high("A"), critical("B")))
	otherScanner := newFinding("web", "HIGH", scanned(-9, high("A")))
	all, tally := ListVulnerabilities(slices.Concat(detailsOf(t, "eu", web, otherScanner), detailsOf(t, "us", otherScanner)), noon)
	g.Expect(tally).To(Equal(Tally{2, 2, 3}))
	g.Expect(all).To(HaveExactElements(
		And(HaveField("ID", "B"), HaveField("Containers", 1)),
		And(HaveField("ID", "A"), HaveField("Containers", 2), HaveField("DueTime", daysFromNoon(1).Time)),
	))
}

func TestListImages_CountsAnIDAsRemainingIfOneFindingHasNoFix(t *testing.T) {
	for unfixed := range 2 {
		list := []candorv1alpha1.Finding{newFinding("a", "HIGH", scanned(-1, high("A"))), newFinding("b", "HIGH", scanned(-1, high("A")))}
		for i := range list {
			list[i].Spec.Evidence.Artifact = candorv1alpha1.Artifact{Repository: "web"}
			list[i].Spec.History.Open[0].NoFix = i == unfixed
		}
		NewWithT(t).Expect(ListImages(detailsOf(t, "", list...), noon)).To(HaveExactElements(
			HaveField("Distinct", Rebuild{Remaining: 1})))
	}
}

func TestListActions_ListsAnImageOnceWithItsMostUrgentUpgrade(t *testing.T) {
	var details []*Detail
	for name, entries := range map[string][]findings.Entry{
		"web":  {{ID: "A", Package: "libtls", Fixed: "1.2-1"}, {ID: "X", Package: "shell", Fixed: "1.1-1"}},
		"blog": {{ID: "B", Package: "shell", Fixed: "1.10-1"}, {ID: "X", Package: "shell", Fixed: "1.1-1"}},
		"api":  {{ID: "A", Package: "libtls", Fixed: "1.2-1"}, {ID: "B", Package: "shell", Fixed: "1.10-1"}},
	} {
		f := newFinding(name, "HIGH", withExploits("X"), scanned(-1, high(entries[0].ID), high(entries[1].ID)))
		f.Spec.Evidence.Artifact.Repository = name
		for _, d := range detailsOf(t, "", f) {
			e := entries[slices.IndexFunc(entries, func(e findings.Entry) bool { return e.ID == d.ID })]
			e.Installed, e.Ecosystem = "1.0-1", findings.EcosystemDeb
			d.Entries, details = []findings.Entry{e}, append(details, d)
		}
	}
	g, actions := NewWithT(t), ListActions(details, func(*Detail) *nextstep.Update { return nil }, nil, noon)
	g.Expect(actions).To(HaveExactElements(
		And(HaveField("Package", "shell"), HaveField("Images", []string{"blog", "web"}), HaveField("Tasks", HaveEach(HaveField("Urgency.Worst.IsExploited", true)))),
		And(HaveField("Images", []string{"api"}), HaveField("Tasks", HaveEach(HaveField("Urgency.Worst.IsExploited", false)))),
	))
	version, others := actions[0].Upgrades()
	g.Expect(version).To(Equal("1.10-1"))
	g.Expect(others).To(Equal(1))
}

func TestRecordedDeadlinesNeedNoPolicyAndDescribeTheirOwnIDs(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", withExploits("B"), scanned(-20, high("A")), scanned(-1, high("A"), high("B")))
	f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: 10}}}
	f.Status.DueTime = daysFromNoon(-10)
	g.Expect(Window{End: noon}.Count(ListRecords(&f, nil), "overdue")).To(Equal(Tally{1, 1, 1}))
	g.Expect(RankProblems([]candorv1alpha1.Finding{f}, nil, noon)[0].Reason).To(HavePrefix("exploited: B; others overdue by 10d; 2 high"))
}

func TestListVulnerabilities_ClaimsNoFixWithoutVersions(t *testing.T) {
	scan, signal := newFinding("web", "HIGH", scanned(-1, high("CVE-2"))), newFinding("api", "HIGH", scanned(-1, high("CVE-1")))
	signal.Spec.Source.Provider = findings.ProviderWebhook
	all, _ := ListVulnerabilities(detailsOf(t, "", scan, signal), noon)
	NewWithT(t).Expect(all).To(HaveExactElements(HaveField("HasFix", true), HaveField("HasFix", false)))
}

func summarizeDays(f candorv1alpha1.Finding, start, end int) Summary {
	return Summarize(recordsOf(f), Window{daysFromNoon(start).Time, daysFromNoon(start).Time, daysFromNoon(end).Time})
}

func suppressed(day int, entries ...findings.Entry) findingOption {
	return scannedWith(day, history.Scan{Entries: entries, Close: scans.CloseAs(candorv1alpha1.OutcomeResolved)})
}

func TestSummarize_ALaterSuppressionDoesNotChangeAPeriod(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-30, high("A")), suppressed(-5, high("A")))
	past, current := summarizeDays(f, -31, -10), summarizeDays(f, -31, 0)
	g.Expect(past.Totals).To(Equal(Totals{Open: Tally{1, 1, 1}, New: Tally{1, 1, 1}, Overdue: Tally{1, 1, 1}}))
	g.Expect(current.Totals).To(Equal(Totals{Suppressed: Tally{1, 1, 1}}))
}

func TestSummarize_SuppressedIDsDoNotShortenTheTimeToFix(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", suppressed(-30, high("A")), scanned(-1)), -31, 0)
	const allowed = 10 * 24 * time.Hour
	want := []FixTime{{Rank: findings.High, MinDeadline: allowed, MaxDeadline: allowed}}
	NewWithT(t).Expect(s).To(And(HaveField("Fixed", Tally{}), HaveField("FixTimes", want)))
}

func TestSummarize_TheMedianOfAnEvenNumberIsBetweenTheMiddleValues(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", scanned(-40, high("A"), high("B")), scanned(-38, high("B")), scanned(0)), -41, 0)
	NewWithT(t).Expect(s.FixTimes[0].Median).To(Equal(21 * 24 * time.Hour))
}

func TestSummarize_CountsAFixAtTheStartOfThePeriod(t *testing.T) {
	s := summarizeDays(newFinding("web", "HIGH", scanned(-9, high("A")), scanned(-5)), -5, 0)
	NewWithT(t).Expect([]int{s.Fixed.Vulnerabilities, s.Days[0].Open.Total()}).To(Equal([]int{1, 0}))
}

func TestSummarize_WaitingForAFixIsNotLate(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-30, unfixed("A")), scanned(-3, high("A")), scanned(-1))
	g.Expect(summarizeDays(f, -31, 0).FixTimes[0].IsLate()).To(BeTrue())
	p := builder.Policy("team-a", "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 10, StartWhen: candorv1alpha1.DeadlineStartFixAvailable}
	s := Summarize(ListRecords(&f, []candorv1alpha1.SignalPolicy{*p}), Window{daysFromNoon(-31).Time, noon, noon})
	g.Expect(s.FixTimes[0]).To(And(HaveField("Median", 29*24*time.Hour), HaveField("OnTime", 1), HaveField("IsLate()", false)))
}

func TestSummarize_AScannerOutageIsNoProgress(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", withExploits("A"), scanned(-30, high("A"), high("B"), high("C")), scanned(-25, high("A"), high("B")))
	f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: 10}}}
	before := summarizeDays(f, -31, 0)
	f.Spec.Observed, f.Status.LastChangeTime = candorv1alpha1.OutcomeStale, daysFromNoon(-2)
	after := summarizeDays(f, -31, 0)
	g.Expect([]Tally{after.Open, after.Exploited, after.Overdue, after.Fixed}).To(Equal([]Tally{before.Open, before.Exploited, before.Overdue, before.Fixed}))
	g.Expect([]Tally{after.LastKnown, after.OfLastKnown.Exploited}).To(Equal([]Tally{{2, 1, 2}, {1, 1, 1}}))
	g.Expect(after.Days[28:30]).To(HaveExactElements(
		And(HaveField("LastKnown", 0), HaveField("Total()", 2)), And(HaveField("LastKnown", 2), HaveField("Total()", 2))))

	f.Spec.Observed = candorv1alpha1.OutcomeWorkloadGone
	g.Expect(summarizeDays(f, -31, 0).Open).To(BeZero())
	f.Spec.Observed, f.Spec.Source.Provider = candorv1alpha1.OutcomeStale, findings.ProviderWebhook
	g.Expect(summarizeDays(f, -31, 0).Open).To(BeZero(), "a signal ends by becoming stale")
}

func TestAnIDThatOneScanLacksIsLastKnownOnlyIfItsFindingIsStale(t *testing.T) {
	lacking := func(day int, entries ...findings.Entry) findingOption {
		return scannedWith(day, history.Scan{Entries: entries, Unsuppressed: entries, Close: scans.CloseAs(candorv1alpha1.OutcomeStale)})
	}
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-30, high("A"), high("B")), lacking(-20, high("B")))
	g.Expect(summarizeDays(f, -31, 0).LastKnown).To(BeZero())
	lacking(-5)(&f)
	f.Spec.Observed = candorv1alpha1.OutcomeStale
	g.Expect(summarizeDays(f, -31, 0).LastKnown).To(Equal(Tally{1, 1, 1}))
}

func TestFindingsAndVulnerabilitiesHaveTheSameOrder(t *testing.T) {
	list := []candorv1alpha1.Finding{
		newFinding("fresh-exploit", "CRITICAL", withExploits("X"), scanned(-40, high("A")), scanned(-1, high("A"), critical("X")), withEPSS(99)),
		newFinding("late-exploit", "HIGH", withExploits("Y"), scanned(-20, high("Y"))),
	}
	var details []*Detail
	for i := range list {
		list[i].Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: 10}}}
		list[i].Status.DueTime = daysFromNoon(-10)
		details = append(details, detailsOf(t, "", list[i])...)
	}
	g := NewWithT(t)
	vulnerabilities, _ := ListVulnerabilities(details, noon)
	g.Expect(vulnerabilities).To(HaveExactElements(HaveField("ID", "Y"), HaveField("ID", "X"), HaveField("ID", "A")))
	g.Expect(RankProblems(list, nil, noon)).To(HaveExactElements(HaveField("Finding", "late-exploit"), HaveField("Finding", "fresh-exploit")))
}

func TestLastKnownIDsSortByUrgencyAmongTheReportedOnes(t *testing.T) {
	stale := closedAgo("", 1, candorv1alpha1.OutcomeStale, "").EntryDates
	lastKnown := &Record{IsLastKnown: true}
	stale.Severity = candorv1alpha1.SeverityHigh
	lastKnown.setDates(&stale, time.Time{}, nil)
	exploited := &Record{Rank: findings.High, IsExploited: true, closing: &closing{}, rareDates: &rareDates{}}
	low := &Record{Rank: findings.Low, closing: &closing{}, rareDates: &rareDates{}}

	sorted := slices.SortedFunc(slices.Values([]*Record{lastKnown, low, exploited}), CompareRecords)

	NewWithT(t).Expect(sorted).To(HaveExactElements(exploited, lastKnown, low))
}
