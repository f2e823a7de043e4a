// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/scans"
)

// findingAfter returns an open Finding whose history has seen the given entries on the given days.
func findingAfter(byDay map[int][]findings.Entry) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{Status: openStatus(candorv1alpha1.SeverityCritical)}
	f.Spec.Source.Provider = "trivy"
	filter := policy.Filter{MinRank: findings.Low}
	for _, day := range slices.Sorted(maps.Keys(byDay)) {
		f.Spec.History = history.Update(f.Spec.History, history.Scan{
			Entries: byDay[day], Unsuppressed: byDay[day], Filter: filter, PreviousFilter: &filter, HasVersions: true, Close: scans.CloseAs(candorv1alpha1.OutcomeResolved),
		}, onDay(day)).History
	}
	f.Spec.History.Open, f.Spec.History.Closed = nil, nil // as in the manager's cache
	return f
}

func TestEachEntryHasItsOwnDeadline(t *testing.T) {
	high := findings.Entry{ID: "A", Rank: findings.High, Package: "x", Fixed: "2"}
	unfixed := findings.Entry{ID: "B", Rank: findings.Critical, Package: "x"}
	fixable := findings.Entry{ID: "B", Rank: findings.Critical, Package: "x", Fixed: "2"}
	check := findings.Entry{ID: "C", Rank: findings.Critical}
	const afterFix = candorv1alpha1.DeadlineStartFixAvailable
	for name, test := range map[string]struct {
		scans     map[int][]findings.Entry
		startWhen candorv1alpha1.DeadlineStart
		due       time.Time
	}{
		"a new critical entry":           {map[int][]findings.Entry{0: {high}, 10: {high, unfixed}}, "", onDay(17)},
		"an old high entry":              {map[int][]findings.Entry{0: {high}, 28: {high, unfixed}}, "", onDay(30)},
		"the old entry is fixed":         {map[int][]findings.Entry{0: {high}, 28: {high, unfixed}, 29: {unfixed}}, "", onDay(35)},
		"no fix yet":                     {map[int][]findings.Entry{0: {unfixed}}, afterFix, time.Time{}},
		"a published fix":                {map[int][]findings.Entry{0: {unfixed}, 20: {fixable}}, afterFix, onDay(27)},
		"a check, which needs no fix":    {map[int][]findings.Entry{0: {check}}, afterFix, onDay(7)},
		"a fix that changes no deadline": {map[int][]findings.Entry{0: {unfixed}, 20: {fixable}}, "", onDay(7)},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPolicy(candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 30, StartWhen: test.startWhen}, "trivy")
			NewWithT(t).Expect(PeriodFor([]candorv1alpha1.SignalPolicy{p}, findingAfter(test.scans), start).Due).To(Equal(test.due))
		})
	}
}

func TestSeedStartMovesNoDueTime(t *testing.T) {
	f := &candorv1alpha1.Finding{Status: openStatus(candorv1alpha1.SeverityCritical)}
	f.Spec.Source.Provider = "trivy"
	for deadlines, want := range map[candorv1alpha1.Deadlines]time.Time{
		{CriticalDays: 7, HighDays: 30}: start,
		{CriticalDays: 30, HighDays: 7}: onDay(23),
		{HighDays: 7}:                   onDay(10),
	} {
		policies := []candorv1alpha1.SignalPolicy{newPolicy(deadlines, "trivy")}
		NewWithT(t).Expect(SeedStart(policies, f, candorv1alpha1.SeverityHigh, onDay(10))).To(Equal(want), "%+v", deadlines)
	}
}
