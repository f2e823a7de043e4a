// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

type scansByDay map[int]Scan

func replay(scans scansByDay) *candorv1alpha1.History {
	var h *candorv1alpha1.History
	for _, day := range slices.Sorted(maps.Keys(scans)) {
		h = Update(h, scans[day], onDay(day)).History
	}
	return h
}

func ofSameImage(s *Scan) { s.IsUnchanged = func(string) bool { return true } }

func ofOtherImage(s *Scan) { s.IsUnchanged = func(string) bool { return false } }

func duringGap(s *Scan) { s.Close = nil }

func whollySuppressed(s *Scan) { s.IsSuppressed = true }

// withNewExploit puts the first entry into the catalog.
func withNewExploit(s *Scan) {
	s.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: s.Entries[0].ID, DateAdded: "2026-03-01"}}
	s.Entries[0].Exploit = &s.Exploited[0]
}

// expectRecord compares the first item of h, without its earlier states, with the result of parseItem.
func expectRecord(t *testing.T, h *candorv1alpha1.History, fields string) {
	t.Helper()
	item := slices.Concat(OpenEntries(h), ClosedEntries(h))[0]
	item.EarlierStates = ""
	NewWithT(t).Expect(item).To(BeComparableTo(parseItem(t, fields)))
}

func TestWhatScansAddToTheRecordOfAnID(t *testing.T) {
	high := scanOf("A:HIGH:x:2")
	critical := scanOf("A:CRITICAL:x:2")
	unfixed := scanOf("A:HIGH:x")
	exploited := scanOf("A:HIGH:x:2").with(withNewExploit)
	unrated := func(entries ...string) Scan {
		return scanWith(policy.Filter{MinRank: findings.Low, UnknownRank: findings.High}, parseEntries(entries...))
	}
	deployed := func(s *Scan) { s.DeployedTime = func() time.Time { return start } }
	wasExploited := func(s *Scan) { s.PreviousExploited = exploited.Exploited }
	firstSuppressed := func(s *Scan) { s.Unsuppressed = s.Entries[1:] }
	keepsRule := func(s *Scan) { s.HasSuppressedEntries = true }
	requiredFix := func(s *Scan) { s.PreviousFilter = &policy.Filter{MinRank: findings.High, IgnoreUnfixed: true} }
	unratedWasCritical := func(s *Scan) { s.PreviousFilter = &policy.Filter{UnknownRank: findings.Critical} }
	recreatedPolicy := func(s *Scan) {
		s.EarlierFilter = s.PreviousFilter
		s.PreviousFilter = nil
	}

	for name, test := range map[string]struct {
		scans scansByDay
		want  string
	}{
		"a check needs no fix":          {scansByDay{0: scanOf("A:HIGH")}, ""},
		"one of two packages has a fix": {scansByDay{0: scanOf("A:HIGH:x:2", "A:HIGH:y")}, ""},
		"neither package has a fix":     {scansByDay{0: scanOf("A:HIGH:x", "A:HIGH:y")}, "noFix: true"},
		"the same image loses its fix":  {scansByDay{0: high, 1: unfixed.with(ofSameImage)}, "noFix: true, noFixTime: @1"},
		"the fix returns soon":          {scansByDay{0: high, 1: unfixed.with(ofSameImage), 2: high}, ""},
		"the fix returns late":          {scansByDay{0: high, 1: unfixed.with(ofSameImage), 9: high}, "fixAvailableTime: @9"},
		"another image has no fix":      {scansByDay{0: unfixed, 1: high, 2: unfixed.with(ofOtherImage)}, "noFix: true"},
		"a gap loses no fix":            {scansByDay{0: high, 1: unfixed.with(duringGap)}, ""},

		"the same image is rated lower": {scansByDay{0: critical, 1: high.with(ofSameImage)}, "loweredFrom: CRITICAL, loweredTime: @1"},
		"another image is rated lower":  {scansByDay{0: critical, 1: high.with(ofOtherImage)}, ""},
		"the rating returns soon":       {scansByDay{0: critical, 1: high.with(ofSameImage), 2: critical}, "severity: CRITICAL"},
		"a hold starts when the ID closes": {
			scansByDay{0: critical, 1: scanOf("A:LOW"), 3: high.with(ofSameImage)}, "loweredFrom: CRITICAL, loweredTime: @1",
		},
		"a suppressed package is no escalation": {scansByDay{0: high, 1: scanOf("A:CRITICAL:y:2", "A:HIGH:x:2").with(firstSuppressed)}, ""},
		"a wider policy is no escalation": {
			scansByDay{0: high, 1: scanOf("A:HIGH:x:2", "A:CRITICAL:y").with(requiredFix)}, "severity: CRITICAL, ratingTimes: {critical: @1}",
		},

		"no package is rated":   {scansByDay{0: unrated("A:")}, "unrated: true"},
		"one package is rated":  {scansByDay{0: unrated("A:", "A:LOW")}, "unrated: true, rating: LOW"},
		"the rating disappears": {scansByDay{0: high, 1: unrated("A:")}, "unrated: true, ratingTimes: {unrated: @1}"},
		"a former policy's rating is no escalation": {
			scansByDay{0: high, 1: unrated("A:").with(unratedWasCritical)}, "unrated: true, ratingTimes: {unrated: @1}",
		},

		"an exploit becomes known":      {scansByDay{0: high, 1: exploited}, "exploitedTime: @1"},
		"an exploit is deployed":        {scansByDay{0: exploited.with(deployed)}, "exploitedTime: @0, deployedTime: @0"},
		"another ID is deployed":        {scansByDay{0: high.with(deployed)}, ""},
		"an undated exploit is no news": {scansByDay{0: high, 1: exploited.with(wasExploited)}, ""},
		"an undated exploit is fixed": {
			scansByDay{0: high, 1: scanOf().with(wasExploited)}, "outcome: Resolved, closedTime: @1, exploitedTime: @0",
		},
		"another ID is fixed": {scansByDay{0: high, 1: scanOf()}, "outcome: Resolved, closedTime: @1"},

		"the worse package is suppressed": {scansByDay{0: scanOf("A:CRITICAL:x:2", "A:HIGH:y:2").with(firstSuppressed)}, ""},
		"a suppression outlasts a gap": {
			scansByDay{0: high, 1: high.with(firstSuppressed), 3: scanOf().with(duringGap).with(keepsRule)}, "suppressed: true, suppressionTime: @1",
		},
		"a Finding is suppressed during a gap": {
			scansByDay{0: high, 1: scanOf().with(duringGap).with(whollySuppressed)}, "suppressed: true, suppressionTime: @1",
		},
		"a suppression ends during a gap": {
			scansByDay{0: high, 1: high.with(firstSuppressed), 3: scanOf().with(duringGap)}, "suppressionTime: @3, deadlineStartTime: @2",
		},
		"it is news to a recreated policy": {scansByDay{0: high.with(recreatedPolicy)}, ""},
	} {
		t.Run(name, func(t *testing.T) { expectRecord(t, replay(test.scans), "change: New, changeTime: @0, "+test.want) })
	}
}

func TestARecordMovesOnlyToAnIDThatReplacesIt(t *testing.T) {
	renamed := func(entries ...string) Scan {
		return scanOf(entries...).with(func(s *Scan) { s.Renamed = []candorv1alpha1.RenamedID{{ID: "B", FormerID: "A"}} })
	}

	for name, test := range map[string]struct {
		scans scansByDay
		want  []string
	}{
		"B replaces A":        {scansByDay{0: scanOf("A:HIGH"), 2: renamed("B:HIGH")}, []string{"B HIGH 0 New@0"}},
		"both are reported":   {scansByDay{0: scanOf("B:HIGH"), 2: renamed("A:HIGH", "B:HIGH")}, []string{"A HIGH 2 New@2", "B HIGH 0 New@0"}},
		"neither is reported": {scansByDay{0: scanOf("A:HIGH"), 2: renamed()}, []string{"A HIGH 0 New@0 Resolved@2"}},
		"B has its own record": {
			scansByDay{0: scanOf("A:HIGH"), 1: scanOf("A:HIGH", "B:HIGH"), 2: renamed("B:HIGH")},
			[]string{"A HIGH 0 New@0 Resolved@2", "B HIGH 1 New@1"},
		},
	} {
		NewWithT(t).Expect(describe(replay(test.scans))).To(ConsistOf(test.want), name+"\n"+legend)
	}
}

func TestALoweredRatingIsNotCountedAsAFix(t *testing.T) {
	h := replay(scansByDay{0: scanOf("A:HIGH", "B:HIGH")})
	NewWithT(t).Expect(Update(h, scanOf("A:LOW"), onDay(1)).Fixed).To(ConsistOf(HaveField("ID", "B")))
}

func TestAnEarlierStateSaysWhetherAnIDWasExploited(t *testing.T) {
	exploited := scanOf("A:HIGH").with(withNewExploit)
	withdrawn := scanOf("A:HIGH").with(func(s *Scan) { s.PreviousExploited = exploited.Exploited })
	item := OpenEntries(replay(scansByDay{0: scanOf("A:HIGH"), 2: exploited, 4: withdrawn}))[0]

	for day, want := range map[int]bool{1: false, 3: true} {
		state, _ := StateAt(item.EntryDates, onDay(day))
		NewWithT(t).Expect(state).To(And(HaveField("Exploited", want), HaveField("ClosedTime", BeZero())), "day %d", day)
	}
}

func TestWhetherAScanIsRecordedIsKnownWithoutTheIDs(t *testing.T) {
	high := scanOf("A:HIGH")
	noReport := scanOf().with(duringGap)
	present := func(s *Scan) { s.IsPresent = true }

	for name, test := range map[string]struct {
		earlier scansByDay
		scan    Scan
		want    bool
	}{
		"no history":                    {nil, high, false},
		"the same entries":              {scansByDay{0: high}, high.with(present), true},
		"dates from the future":         {scansByDay{9: high}, high, false},
		"a fix":                         {scansByDay{0: high}, scanOf(), false},
		"a gap":                         {scansByDay{0: high}, noReport, true},
		"a new ID during a gap":         {scansByDay{0: high}, scanOf("B:HIGH").with(duringGap), false},
		"a suppression starts in a gap": {scansByDay{0: high}, noReport.with(whollySuppressed), false},
		"a suppression ends in a gap":   {scansByDay{0: scanOf("B:HIGH"), 1: high.with(whollySuppressed)}, noReport, false},
		"a gap after a fix":             {scansByDay{0: high, 1: scanOf()}, noReport, true},
		"a rollback without a report":   {scansByDay{0: high, 1: scanOf()}, noReport.with(present), false},
	} {
		NewWithT(t).Expect(test.scan.IsRecorded(replay(test.earlier), onDay(2))).To(Equal(test.want), name)
	}
}

func TestAnIDThatAFullHistoryMayHaveOmittedIsNoNews(t *testing.T) {
	for name, test := range map[string]struct {
		scan    Scan
		opened  int
		omitted int32
	}{
		"a less severe ID":             {scanOf("B:CRITICAL", "A:HIGH"), 0, 0},
		"an ID that would have fit":    {scanOf("B:CRITICAL", "C:CRITICAL"), 1, 0},
		"a gap keeps the omitted ones": {scanOf("C:CRITICAL").with(duringGap), 1, 5},
	} {
		full := replay(scansByDay{0: scanOf("B:CRITICAL")})
		full.Omitted = 5

		result := Update(full, test.scan, onDay(1))
		NewWithT(t).Expect(result).To(And(HaveField("Opened", HaveLen(test.opened)), HaveField("History.Omitted", test.omitted)), name)
	}
}

func TestADateFromTheFutureIsRepairedEvenIfTheSummaryLacksIt(t *testing.T) {
	h := replay(scansByDay{0: scanOf("A:HIGH")})
	h.Open[0].FirstSeenTime = metav1.NewTime(onDay(30))

	h = Update(h, scanOf("A:HIGH"), onDay(1)).History
	NewWithT(t).Expect(h.Open[0].FirstSeenTime.Time).To(BeTemporally("<=", onDay(1)))
}
