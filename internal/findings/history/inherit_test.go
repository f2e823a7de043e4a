// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhatAnIDInheritsFromOtherFindingsOnDay10(t *testing.T) {
	const (
		open       = "firstSeenTime: @2"
		fixed      = "outcome: Resolved, closedTime: @3"
		suppressed = "suppressed: true, suppressionTime: @1"
	)
	high := scanOf("A:HIGH")
	hidden := high.with(whollySuppressed)

	for name, test := range map[string]struct {
		own          scansByDay
		others       []string
		isSuppressed bool
		want         string
	}{
		"an open ID is no news":        {others: []string{open}, want: open},
		"the earliest deadline counts": {others: []string{"firstSeenTime: @4", open, "firstSeenTime: @3"}, want: open},
		"open comes before fixed":      {others: []string{fixed, open}, want: open},
		"open comes before suppressed": {others: []string{suppressed, open}, want: open},
		"a recently fixed ID returns":  {others: []string{fixed}, want: "change: Returned, changeTime: @10"},
		"a suppressed ID stays quiet":  {others: []string{suppressed}, isSuppressed: true, want: suppressed},
		"a change during the suppression is still to be announced": {
			others: []string{suppressed + ", change: New, changeTime: @1"}, isSuppressed: true, want: suppressed + ", change: New, changeTime: @1",
		},
		"a change before the suppression was announced": {
			others: []string{suppressed + ", change: New, changeTime: @0"}, isSuppressed: true, want: suppressed,
		},
		"an older fix is forgotten": {
			others: []string{"outcome: Resolved, closedTime: @2"}, want: "firstSeenTime: @10, change: New, changeTime: @10",
		},
		"it is new if only the other Finding suppresses it": {
			others: []string{suppressed}, want: "change: New, changeTime: @10, suppressionTime: @10, deadlineStartTime: @9",
		},
		"it stayed open elsewhere during a short absence": {own: scansByDay{4: high, 5: scanOf()}, others: []string{open}, want: open},
		"it stayed open elsewhere during a long absence": {
			own: scansByDay{0: high, 1: scanOf()}, others: []string{open}, want: open + ", openedTime: @10",
		},
		"its own record comes before another closed one": {
			own: scansByDay{4: high, 5: scanOf()}, others: []string{fixed},
			want: "firstSeenTime: @4, change: Returned, changeTime: @10, returnedSoon: true",
		},
		"its own suppression continues": {
			own: scansByDay{4: hidden, 5: scanOf()}, others: []string{open}, isSuppressed: true,
			want: "firstSeenTime: @4, change: Returned, changeTime: @10, returnedSoon: true, suppressed: true, suppressionTime: @4",
		},
		"its own suppression has ended": {own: scansByDay{4: hidden, 5: scanOf()}, others: []string{open}, want: open},
	} {
		t.Run(name, func(t *testing.T) {
			scan := high
			scan.IsSuppressed = test.isSuppressed
			for _, fields := range test.others {
				scan.Inherited = append(scan.Inherited, parseItem(t, fields))
			}

			expectRecord(t, Update(replay(test.own), scan, onDay(10)).History, test.want)
		})
	}
}

func TestAnInheritedIDIsAddedLaterThanItWasFirstSeen(t *testing.T) {
	for name, own := range map[string]scansByDay{
		"a new Finding":             {},
		"a Finding with another ID": {0: scanOf("B:HIGH")},
		"a Finding that had the ID": {4: scanOf("A:HIGH"), 5: scanOf()},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			own[10] = scanOf("A:HIGH").with(func(s *Scan) { s.Inherited = []Item{parseItem(t, "firstSeenTime: @2")} })
			own[12] = scanOf("A:CRITICAL")
			h := replay(own)

			dates := &h.Open[0].EntryDates
			g.Expect(dates.FirstSeenTime.Time).To(Equal(onDay(2)))
			g.Expect(AddedTime(h, dates)).To(Equal(onDay(10)))
			g.Expect(TruncatedUntil(h)).To(BeZero())
			g.Expect(Update(h, own[12], onDay(200)).History).To(BeIdenticalTo(h))
		})
	}
}
