// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"sort"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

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

// Tally is the unit in which people count: distinct IDs, and the containers that have them.
type Tally struct {
	Vulnerabilities int `json:"vulnerabilities"`
	Containers      int `json:"containers"`
}

// String returns a text such as "3 vulnerabilities in 70 containers".
func (t Tally) String() string {
	noun := "vulnerabilities"
	if t.Vulnerabilities == 1 {
		noun = "vulnerability"
	}
	return fmt.Sprintf("%d %s in %s", t.Vulnerabilities, noun, findings.FormatCount(t.Containers, "container"))
}

// Count counts the Records that are in a state. The Records of a container must be adjacent.
func (w Window) Count(records []*Record, state string) Tally {
	var last *Record
	ids, containers := sets.New[string](), 0
	for _, r := range records {
		if !w.HasState(r, state) {
			continue
		}
		if ids.Insert(r.IDs...); !r.IsInSameContainer(last) {
			containers++
		}
		last = r
	}
	return Tally{len(ids), containers}
}

// HasState reports whether a Record is "open", "exploited", "overdue" or "suppressed" at the end of the Window, or is recently "new" or
// "fixed". All Records have any other state.
func (w Window) HasState(r *Record, state string) bool {
	switch state {
	case "open":
		return r.IsOpenAt(w.End)
	case "exploited":
		return r.IsExploited && r.IsOpenAt(w.End)
	case "overdue":
		return r.IsOverdueAt(w.End)
	case "suppressed":
		return r.isPresentAt(w.End) && r.isSuppressedAt(w.End)
	case "new":
		return r.IsNewDuring(w.Recent, w.End)
	case "fixed":
		return r.IsFixedDuring(w.Recent, w.End)
	default:
		return true
	}
}

// Totals counts the Records in each state of Window.HasState. Open includes Exploited and Overdue.
type Totals struct{ Open, Exploited, Overdue, Suppressed, New, Fixed Tally }

// Totals counts Records. Those of a container must be adjacent.
func (w Window) Totals(records []*Record) Totals {
	count := func(state string) Tally { return w.Count(records, state) }
	return Totals{count("open"), count("exploited"), count("overdue"), count("suppressed"), count("new"), count("fixed")}
}

// Summary describes a Window.
type Summary struct {
	Totals
	// Days has a sample for every 24 hours, oldest first. The last one is the end of the Window.
	Days []Day
	// FixTimes has an element for each severity with an ID in the Window, most severe first.
	FixTimes []FixTime
}

// Day holds the numbers of distinct open IDs at a time. An ID counts with its highest severity.
type Day struct {
	Time time.Time
	Open Counts
}

// FixTime describes how fast the IDs of one severity were fixed. An ID counts once for each container.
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
	s := Summary{Totals: w.Totals(records)}
	for t := w.End; !t.Before(w.Start); t = t.Add(-24 * time.Hour) {
		s.Days = append(s.Days, Day{Time: t})
	}
	slices.Reverse(s.Days)
	type presence struct {
		rank findings.Rank
		days big.Int // a bit for each day on which the ID was open in any container
	}
	var byRank [len(Counts{})][]*Record
	byID := map[string]*presence{}
	for _, r := range records {
		if !r.IsPresentDuring(w.Start, w.End) {
			continue
		}
		byRank[r.Rank] = append(byRank[r.Rank], r)
		var days big.Int
		first := sort.Search(len(s.Days), func(i int) bool { return !r.FirstSeenTime.After(s.Days[i].Time) })
		for i := first; i < len(s.Days) && r.IsOpenAt(s.Days[i].Time); i++ {
			days.SetBit(&days, i, 1)
		}
		for _, id := range r.IDs {
			p := byID[id]
			if p == nil {
				p = &presence{}
				byID[id] = p
			}
			p.rank = max(p.rank, r.Rank)
			p.days.Or(&p.days, &days)
		}
	}
	for _, p := range byID {
		for i := range s.Days {
			s.Days[i].Open[p.rank] += int(p.days.Bit(i))
		}
	}
	for _, sameRank := range slices.Backward(byRank[:]) {
		if len(sameRank) > 0 {
			s.FixTimes = append(s.FixTimes, measureFixTime(sameRank, w))
		}
	}
	return s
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
