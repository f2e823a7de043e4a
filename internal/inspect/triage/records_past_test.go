// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestRecordsShowTheStateOfAnEarlierDay(t *testing.T) {
	a := high("A")
	withoutEarlierStates := func(f *candorv1alpha1.Finding) { f.Spec.History.Open[0].EarlierStates = "" }
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    string
	}{
		"found later":                        {webFinding(scanned(-5, a)), ""},
		"fixed before":                       {webFinding(scanned(-20, a), scanned(-15)), "HIGH Fixed"},
		"fixed while suppressed":             {webFinding(suppressed(-20, a), scanned(-15)), "HIGH FixedWhileSuppressed"},
		"fixed later":                        {webFinding(scanned(-20, a), scanned(-5)), "HIGH Open counted"},
		"stale later":                        {webFinding(scanned(-20, a), staleSince(-5)), "HIGH Open counted"},
		"stale before":                       {webFinding(scanned(-20, a), staleSince(-15)), "HIGH Stale counted"},
		"absent, back, and stale":            {webFinding(scanned(-20, a), vanished(-11), scanned(-9, a), staleSince(-5)), "HIGH Stale"},
		"escalated later":                    {webFinding(scanned(-20, a), scanned(-5, critical("A"))), "HIGH Open counted"},
		"suppressed before":                  {webFinding(suppressed(-20, a)), "HIGH Suppressed"},
		"exploited later":                    {webFinding(scanned(-20, a), withExploits("A")), "HIGH Open counted"},
		"exploited on that day":              {webFinding(suppressed(-20, a), withEvidence("suppressedExploited: [{id: A, dateAdded: '2026-11-21'}]")), "HIGH Suppressed exploited"},
		"an exploit in the history":          {webFinding(withSpec("history: {closed: [{ids: A, severity: HIGH, outcome: Resolved, exploited: true}]}")), "HIGH Fixed exploited"},
		"an old history, fixable later":      {webFinding(scanned(-20, unfixed("A")), scanned(-5, a), withoutEarlierStates), "HIGH Open counted unfixed"},
		"an old history, suppressed later":   {webFinding(scanned(-20, a), suppressed(-5, a), withoutEarlierStates), "HIGH Open counted"},
		"an old history, suppressed then":    {webFinding(scanned(-20, a), suppressed(-15, a), scanned(-5, a), withoutEarlierStates), "HIGH Suppressed"},
		"an old history, suppressed briefly": {webFinding(scanned(-20, a), suppressed(-7, a), scanned(-5, a), withoutEarlierStates), "HIGH Open counted"},
	} {
		day := daysFromNoon(-10).Time
		var facts []string
		for _, r := range ListRecordsAt(test.finding, nil, day) {
			facts = append(facts, r.Rank.String(), string(r.State(day)))
			for fact, holds := range map[string]bool{"counted": r.IsOpenVulnerability(), "exploited": r.IsExploited, "unfixed": r.NoFix} {
				if holds {
					facts = append(facts, fact)
				}
			}
		}
		NewWithT(t).Expect(facts).To(ConsistOf(strings.Fields(test.want)), name)
	}
}

func TestAClosedIDKeepsTheDeadlineThatItHad(t *testing.T) {
	g := NewWithT(t)
	f := webFinding(scanned(-20, high("A")), scanned(-5), withStatus("deadlines: [{highDays: 30}]"))
	f.Spec.History.Closed[0].DueTime = daysFromNoon(-8)
	g.Expect(ListRecords(f, nil)[0].Deadline.Due).To(Equal(daysFromNoon(-8).Time))
	g.Expect(ListRecordsAt(f, nil, daysFromNoon(-10).Time)[0].Deadline.Due).To(Equal(daysFromNoon(10).Time), "an earlier day has its own deadlines")
}

func TestOverdueIDsStartWithTheMostUrgent(t *testing.T) {
	policies := policyFor("trivy")
	policies.Namespaced[0].Spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 5, HighDays: 10}
	f := webFinding(scanned(-20, high("A")), scanned(-7, high("A"), critical("B"), high("C")))
	NewWithT(t).Expect(ListOverdueIDs(f, policies, noon)).To(Equal([]string{"B", "A"}))
}

func TestAFindingWithoutAHistoryShowsWhichIDsLackAFix(t *testing.T) {
	f := webFinding(withEvidence("top: [{id: A, installedVersion: v1}, {id: B, installedVersion: v1, fixedVersion: v2}, {id: C}]"))
	NewWithT(t).Expect(ListRecords(f, nil)).To(HaveExactElements(HaveField("NoFix", true), HaveField("NoFix", false), HaveField("NoFix", false)))
}

func TestTwoFindingsCountAsOneContainerOnlyAtTheSameLocation(t *testing.T) {
	found := scanned(-1, high("A"))
	for other, want := range map[*candorv1alpha1.Finding]string{
		webFinding(found, fromProvider("rhacs")):                  "1 vulnerability in 1 container",
		webFinding(found, inNamespace("team-b")):                  "1 vulnerability in 2 containers",
		webFinding(found, withSpec("source: {kind: CronJob}")):    "1 vulnerability in 2 containers",
		webFinding(found, withSpec("source: {container: proxy}")): "1 vulnerability in 2 containers",
	} {
		records := slices.Concat(recordsOf(*webFinding(found)), recordsOf(*other))
		NewWithT(t).Expect(Window{End: noon}.Count(records, StateOpen).String()).To(Equal(want))
	}
}

func TestTheDaysOfAnEndedSuppressionCountNothing(t *testing.T) {
	var totals []int
	for _, day := range summarizeDays(*webFinding(scanned(-9, high("A")), suppressed(-3, high("A")), scanned(-1, high("A"))), -4, 0).Days {
		totals = append(totals, day.Total())
	}
	NewWithT(t).Expect(totals).To(Equal([]int{1, 0, 0, 1, 1}))
}

func TestASuppressedIDIsNotCountedAsLastKnown(t *testing.T) {
	NewWithT(t).Expect(summarizeDays(*webFinding(suppressed(-9, high("A")), staleSince(-1)), -4, 0).LastKnown).To(BeZero())
}

func TestAMedianNeedsAFixInItsPeriod(t *testing.T) {
	records := recordsOf(*webFinding(scanned(-9, high("A"), high("B")), scanned(-5, high("B"))))
	for start, want := range map[int]time.Duration{-7: 96 * time.Hour, -3: 0} {
		g := NewWithT(t)
		median, exists := MedianFixTime(records, Window{Start: daysFromNoon(start).Time, End: noon})
		g.Expect(median).To(Equal(want))
		g.Expect(exists).To(Equal(want > 0))
	}
}
