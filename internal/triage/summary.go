// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

// Window is the period of a Summary. Changes are counted from Recent to End.
type Window struct{ Start, Recent, End time.Time }

// Counts holds a number for each findings.Rank.
type Counts [findings.Critical + 1]int

// Total returns the sum of the counts.
func (c Counts) Total() (total int) {
	for _, n := range c {
		total += n
	}
	return total
}

// Summary counts the IDs in Records. An ID counts once for each Finding.
type Summary struct {
	// Open, Exploited, Overdue and Suppressed describe the end of the Window. Open includes Exploited and Overdue.
	Open                           Counts
	Exploited, Overdue, Suppressed int
	// New, Fixed and NewlyOverdue count the recent changes. NewlyOverdue is part of Overdue.
	New, Fixed, NewlyOverdue int
	// Days has a sample for every 24 hours, oldest first. The last one is the end of the Window.
	Days []Day
	// FixTimes has an element for each severity with an ID in the Window, most severe first.
	FixTimes []FixTime
}

// Day holds the numbers of open IDs at a time.
type Day struct {
	Time time.Time
	Open Counts
}

// FixTime describes how fast the IDs of one severity were fixed.
type FixTime struct {
	Rank   findings.Rank
	Fixed  int
	Median time.Duration
	// WithDeadline is the number of fixed IDs that had a deadline, and OnTime is the number of those that met it.
	WithDeadline, OnTime int
	// MinDeadline and MaxDeadline are the times that the policies allow for IDs without known exploits. They are zero if there are none.
	MinDeadline, MaxDeadline time.Duration
}

// Summarize counts the IDs in a period.
func Summarize(records []*Record, w Window) Summary {
	var s Summary
	for t := w.End; !t.Before(w.Start); t = t.Add(-24 * time.Hour) {
		s.Days = append(s.Days, Day{Time: t})
	}
	slices.Reverse(s.Days)
	var byRank [len(s.Open)][]*Record
	for _, r := range records {
		if !r.IsPresentDuring(w.Start, w.End) {
			continue
		}
		byRank[r.Rank] = append(byRank[r.Rank], r)
		s.count(r, w)
		days := s.Days[sort.Search(len(s.Days), func(i int) bool { return !r.FirstSeenTime.After(s.Days[i].Time) }):]
		for i := range sort.Search(len(days), func(i int) bool { return !r.IsOpenAt(days[i].Time) }) {
			days[i].Open[r.Rank] += len(r.IDs)
		}
	}
	for _, sameRank := range slices.Backward(byRank[:]) {
		if len(sameRank) > 0 {
			s.FixTimes = append(s.FixTimes, measureFixTime(sameRank, w))
		}
	}
	return s
}

func (s *Summary) count(r *Record, w Window) {
	add := func(count *int, applies bool) {
		if applies {
			*count += len(r.IDs)
		}
	}
	isOpen, isOverdue := r.IsOpenAt(w.End), r.IsOverdueAt(w.End)
	add(&s.Open[r.Rank], isOpen)
	add(&s.Exploited, isOpen && r.IsExploited)
	add(&s.Suppressed, !isOpen && r.isPresentAt(w.End))
	add(&s.Overdue, isOverdue)
	add(&s.NewlyOverdue, isOverdue && !r.due.Before(w.Recent))
	add(&s.New, r.IsNewDuring(w.Recent, w.End))
	add(&s.Fixed, r.IsFixedDuring(w.Recent, w.End))
}

// measureFixTime requires at least one Record, and Records of the same rank.
func measureFixTime(records []*Record, w Window) FixTime {
	result, fixed := FixTime{Rank: records[0].Rank}, map[time.Duration]int{}
	for _, r := range records {
		hasDeadline := !r.Deadline.Due.IsZero()
		if allowed := r.Deadline.Due.Sub(r.Deadline.Start); hasDeadline && !r.IsExploited {
			result.MinDeadline, result.MaxDeadline = min(cmp.Or(result.MinDeadline, allowed), allowed), max(result.MaxDeadline, allowed)
		}
		if !r.IsFixedDuring(w.Start, w.End) {
			continue
		}
		result.Fixed += len(r.IDs)
		fixed[r.TimeToFix()] += len(r.IDs)
		if hasDeadline {
			result.WithDeadline += len(r.IDs)
			if !r.ClosedTime.After(r.Deadline.Due) {
				result.OnTime += len(r.IDs)
			}
		}
	}
	seen := 0
	for _, duration := range slices.Sorted(maps.Keys(fixed)) {
		for _, middle := range []int{(result.Fixed - 1) / 2, result.Fixed / 2} { // equal if the number is odd
			if seen <= middle && middle < seen+fixed[duration] {
				result.Median += duration / 2
			}
		}
		seen += fixed[duration]
	}
	return result
}

// IsLate reports whether most fixes missed their deadline. The Median cannot tell, because a deadline can start when a fix is available.
func (t FixTime) IsLate() bool { return 2*t.OnTime < t.WithDeadline }
