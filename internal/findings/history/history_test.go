// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

var start = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

func onDay(n int) time.Time { return start.AddDate(0, 0, n) }

// parseEntries reads entries of the form ID:SEVERITY[:PACKAGE[:FIXED]].
func parseEntries(texts ...string) []findings.Entry {
	var entries []findings.Entry
	for _, text := range texts {
		parts := append(strings.Split(text, ":"), "", "")
		entries = append(entries, findings.Entry{ID: parts[0], Rank: findings.RankOf(parts[1]), Package: parts[2], Fixed: parts[3]})
	}
	return entries
}

// scanOf returns a complete scan under a policy whose minimum severity is HIGH.
func scanOf(reported ...string) Scan {
	return scanWith(policy.Filter{MinRank: findings.High}, parseEntries(reported...))
}

func scanWith(filter policy.Filter, reported []findings.Entry) Scan {
	selected, reportedKeys := filter.Select(reported).Entries, Keys(reported)
	return Scan{
		Entries: selected, Unsuppressed: selected, Filter: filter, PreviousFilter: &filter, HasVersions: true,
		Close: func(item Item) Item {
			item.Outcome = candorv1alpha1.OutcomeResolved
			if reportedKeys.Has(Key(item.ID)) {
				item.Outcome = candorv1alpha1.OutcomeOutOfPolicy
			}
			return item
		},
	}
}

func (s Scan) with(change func(*Scan)) Scan {
	change(&s)
	return s
}

// legend explains the result of describe in the message of a failure.
const legend = `Each line is an ID, its severity, the day when it was first seen, and further facts as "fact@day". The facts are its last
change, "fix" for a published fix, "start" and "fixStart" for the starts of its deadlines, and its outcome.`

// describe formats each item as legend explains.
func describe(h *candorv1alpha1.History) []string {
	var lines []string
	for _, i := range slices.Concat(OpenEntries(h), ClosedEntries(h)) {
		day := func(t time.Time) int { return int(t.Sub(start) / (24 * time.Hour)) }
		line := fmt.Sprintf("%s %s %d", i.ID, i.Severity, day(i.FirstSeenTime.Time))
		for _, fact := range []struct {
			name string
			time metav1.Time
		}{
			{string(i.Change), i.ChangeTime},
			{"fix", i.FixAvailableTime},
			{"start", i.DeadlineStartTime},
			{"fixStart", i.FixDeadlineStartTime},
			{string(i.Outcome), i.ClosedTime},
		} {
			if !fact.time.IsZero() {
				line += fmt.Sprintf(" %s@%d", fact.name, day(fact.time.Time))
			}
		}
		lines = append(lines, line)
	}
	return lines
}

func TestUpdateRecordsEachID(t *testing.T) {
	suppressed := func(s *Scan) { s.Unsuppressed = nil }
	incomplete := func(s *Scan) { s.Close, s.IsPresent = nil, true }
	deleted := func(s *Scan) {
		s.Close = func(item Item) Item {
			item.Outcome = candorv1alpha1.OutcomeWorkloadGone
			return item
		}
	}
	openElsewhereSince := func(day int) func(*Scan) {
		return func(s *Scan) { s.Inherited = OpenEntries(Update(nil, scanOf("A:HIGH"), onDay(day)).History) }
	}
	widened := func(s *Scan) { s.PreviousFilter = &policy.Filter{MinRank: findings.Critical} }
	for name, test := range map[string]struct {
		scans map[int]Scan
		want  []string
	}{
		"an ID in two packages": {map[int]Scan{0: scanOf("A:HIGH:x", "A:CRITICAL:y"), 1: scanOf("A:CRITICAL:y")}, []string{"A CRITICAL 0 New@0"}},
		"a new and a fixed ID":  {map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf("B:HIGH")}, []string{"B HIGH 3 New@3", "A HIGH 0 New@0 Resolved@3"}},
		"a higher rating":       {map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf("A:CRITICAL")}, []string{"A CRITICAL 0 Escalated@3"}},
		"a published fix":       {map[int]Scan{0: scanOf("A:HIGH:x"), 3: scanOf("A:HIGH:x:2")}, []string{"A HIGH 0 New@0 fix@3"}},
		"a rollback":            {map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf(), 10: scanOf("A:HIGH")}, []string{"A HIGH 0 Returned@10"}},
		"a late return": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf(), 11: scanOf("A:HIGH")}, []string{"A HIGH 11 Returned@11", "A HIGH 0 New@0 Resolved@3"},
		},
		"an old fix": {map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf(), 129: scanOf("B:HIGH")}, []string{"B HIGH 129 New@129"}},
		"a fix in the last quarter": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf(), 128: scanOf("B:HIGH")}, []string{"B HIGH 128 New@128", "A HIGH 0 New@0 Resolved@3"},
		},
		"an old fix with a longer retention": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf(), 900: scanOf("B:HIGH").with(func(s *Scan) { s.Retention = RetentionFor(0) })},
			[]string{"B HIGH 900 New@900", "A HIGH 0 New@0 Resolved@3"},
		},
		"a workload that was gone for eight days": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf().with(deleted), 11: scanOf("A:HIGH")}, []string{"A HIGH 0 Returned@11"},
		},
		"a workload that returns beside a younger one": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf().with(deleted), 20: scanOf("A:HIGH").with(openElsewhereSince(15))}, []string{"A HIGH 0"},
		},
		"a workload that returns beside its heir": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf().with(deleted), 20: scanOf("A:HIGH").with(openElsewhereSince(0))}, []string{"A HIGH 0"},
		},
		"a workload that returns beside an older one": {
			map[int]Scan{2: scanOf("A:HIGH"), 3: scanOf().with(deleted), 20: scanOf("A:HIGH").with(openElsewhereSince(1))},
			[]string{"A HIGH 1", "A HIGH 2 New@2 WorkloadGone@3"},
		},
		"a rating below the minimum": {map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf("A:LOW")}, []string{"A HIGH 0 New@0 OutOfPolicy@3"}},
		"a rating that is raised again": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf("A:LOW"), 128: scanOf("A:HIGH")}, []string{"A HIGH 0 Returned@128"},
		},
		"a rating that is raised after the retention": {
			map[int]Scan{0: scanOf("A:HIGH"), 3: scanOf("A:LOW"), 129: scanOf("A:HIGH")}, []string{"A HIGH 129 Returned@129"},
		},
		"a wider policy": {
			map[int]Scan{0: scanOf("A:CRITICAL"), 3: scanOf("A:CRITICAL", "B:HIGH", "C:CRITICAL").with(widened)},
			[]string{"C CRITICAL 3 New@3", "A CRITICAL 0 New@0", "B HIGH 3"},
		},
		"a wider policy that combines the rating and the fix of two packages": {
			map[int]Scan{0: scanOf(), 3: scanWith(policy.Filter{MinRank: findings.Low}, parseEntries("A:HIGH:x", "A:LOW:y:2", "B:HIGH:x")).with(
				func(s *Scan) { s.PreviousFilter = &policy.Filter{MinRank: findings.High, IgnoreUnfixed: true} })},
			[]string{"B HIGH 3", "A HIGH 3 New@3"},
		},
		"another spelling":    {map[int]Scan{0: scanOf("KSV014:HIGH"), 3: scanOf("AVD-KSV-0014:HIGH")}, []string{"KSV014 HIGH 0 New@0"}},
		"spaces and percents": {map[int]Scan{0: scanOf("Shell in %20 pod:HIGH")}, []string{"Shell in %20 pod HIGH 0 New@0"}},
		"a suppression": {
			map[int]Scan{0: scanOf("A:HIGH"), 2: scanOf("A:HIGH").with(suppressed), 7: scanOf("A:HIGH")}, []string{"A HIGH 0 New@0 start@5"},
		},
		"an ID that was suppressed from the start": {
			map[int]Scan{0: scanOf("A:HIGH").with(suppressed), 7: scanOf("A:HIGH")}, []string{"A HIGH 0 New@7 start@7"},
		},
		"a suppression after a published fix": {
			map[int]Scan{0: scanOf("A:HIGH:x"), 3: scanOf("A:HIGH:x:2"), 20: scanOf("A:HIGH:x:2").with(suppressed), 21: scanOf("A:HIGH:x:2")},
			[]string{"A HIGH 0 New@0 fix@3 start@1 fixStart@4"},
		},
		"a fix that is published during a suppression": {
			map[int]Scan{0: scanOf("A:HIGH:x"), 2: scanOf("A:HIGH:x").with(suppressed), 3: scanOf("A:HIGH:x:2").with(suppressed), 7: scanOf("A:HIGH:x:2")},
			[]string{"A HIGH 0 New@0 fix@7 start@5"},
		},
		"a revision without a report": {
			map[int]Scan{0: scanOf("A:CRITICAL", "B:HIGH"), 3: scanOf("A:HIGH", "C:HIGH").with(incomplete)},
			[]string{"A CRITICAL 0 New@0", "C HIGH 3 New@3", "B HIGH 0 New@0"},
		},
		"an unscanned rollback": {
			map[int]Scan{0: scanOf("A:HIGH", "B:HIGH"), 1: scanOf("B:HIGH"), 2: scanOf(), 3: scanOf().with(incomplete)},
			[]string{"B HIGH 0 Returned@3", "A HIGH 0 New@0 Resolved@1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var h *candorv1alpha1.History
			for _, day := range slices.Sorted(maps.Keys(test.scans)) {
				h = Update(h, test.scans[day], onDay(day)).History
				g.Expect(Update(h, test.scans[day], onDay(day+200)).History).To(BeIdenticalTo(h), "the same scan changes nothing")
			}
			g.Expect(describe(h)).To(Equal(test.want), legend)
		})
	}
}

func TestNewPackageVersionIsRecognizedWithoutTheIDs(t *testing.T) {
	h := Update(nil, scanOf("A:HIGH:x:2"), start).History
	h.Open = nil
	next := scanOf("A:HIGH:x:3, 4")
	next.Entries[0].Installed = "1.5"
	NewWithT(t).Expect(next.IsRecorded(h, start)).To(BeTrue())
	NewWithT(t).Expect(scanOf("A:HIGH:x").IsRecorded(h, start)).To(BeFalse())
}

func TestFindingReopensAsNewUnlessAnIDReturns(t *testing.T) {
	resolved := Update(Update(nil, scanOf("A:HIGH"), start).History, scanOf(), onDay(1)).History
	NewWithT(t).Expect(Update(resolved, scanOf("B:HIGH"), onDay(2)).History.ReopenedAsNew).To(BeTrue())
	NewWithT(t).Expect(Update(resolved, scanOf("A:HIGH", "B:HIGH"), onDay(2)).History.ReopenedAsNew).To(BeFalse())
}

func TestChangeTimeIncreasesEvenIfTheClockDoesNot(t *testing.T) {
	first := Update(nil, scanOf("A:HIGH"), start).History
	second := Update(first, scanOf("A:HIGH", "B:HIGH"), start.Add(-time.Hour)).History
	NewWithT(t).Expect(second.ChangeTime.Time).To(Equal(start.Add(time.Second)))
}

func TestAllTimesAreConvertedToUTC(t *testing.T) {
	g := NewWithT(t)
	var dates candorv1alpha1.EntryDates
	var all []*metav1.Time
	for _, parent := range []any{&dates, &dates.RatingTimes} {
		for _, field := range reflect.ValueOf(parent).Elem().Fields() {
			if value, isTime := field.Addr().Interface().(*metav1.Time); isTime {
				value.Time = start.In(time.FixedZone("CET", 3600))
				all = append(all, value)
			}
		}
	}
	dates = inUTC(dates)
	g.Expect(all).To(HaveEach(HaveField("Location()", time.UTC)))
}

func manyEntries(n int, rank findings.Rank, format string) []findings.Entry {
	entries := make([]findings.Entry, n)
	for i := range entries {
		entries[i] = findings.Entry{ID: fmt.Sprintf(format, i), Rank: rank}
	}
	return entries
}

func TestLimitHoldsAYearOfChangesTo5000IDs(t *testing.T) {
	g, filter, entries := NewWithT(t), policy.Filter{MinRank: findings.High}, manyEntries(5000, findings.High, "GHSA-aaaa-bbbb-%04d")
	var h *candorv1alpha1.History
	for week := range 52 {
		if testing.Short() && week%51 > 0 {
			continue
		}
		h = Update(h, scanWith(filter, entries[:5000-51+week]), onDay(7*week)).History
	}
	g.Expect(OpenEntries(h)).To(HaveLen(5000))
	replaced := Update(h, scanWith(filter, manyEntries(5000, findings.High, "GHSA-cccc-dddd-%04d")), onDay(400)).History
	g.Expect(OpenEntries(replaced)).To(HaveLen(5000), "closed IDs give way")
	g.Expect(TruncatedUntil(h)).To(BeZero())
	g.Expect(TruncatedUntil(replaced)).To(Equal(onDay(400)))
	g.Expect(jsonBytes(replaced)).To(BeNumerically("<=", MaxBytes))

	fixed := Update(replaced, scanOf(), onDay(401)).History
	g.Expect(TruncatedUntil(fixed)).To(BeTemporally(">=", onDay(400)), "without an open ID")
}

func TestLeastSevereIDsBeyondTheLimitAreCounted(t *testing.T) {
	g, filter := NewWithT(t), policy.Filter{MinRank: findings.High}
	count := 49900
	if testing.Short() {
		count = 14000
	}
	critical, high := manyEntries(100, findings.Critical, "CVE-2020-%05d"), manyEntries(count, findings.High, "CVE-2024-%05d")
	h := Update(nil, scanWith(filter, slices.Concat(critical, high)), start).History
	g.Expect(jsonBytes(h)).To(BeNumerically("<=", MaxBytes))
	g.Expect(len(OpenEntries(h)) + int(h.Omitted)).To(Equal(count + 100))
	g.Expect(strings.Fields(h.Open[0].IDs)).To(HaveLen(100))
	g.Expect(h.BySeverity[1].Open).To(BeEquivalentTo(count))

	result := Update(h, scanWith(filter, slices.Concat(critical, high[:100], parseEntries("CVE-2026-1:HIGH"))), onDay(1))
	g.Expect(result.Opened).To(ConsistOf(HaveField("ID", "CVE-2026-1")), "IDs that were omitted are not new")
	g.Expect(result.History.Omitted).To(BeZero())
}
