// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"maps"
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

// Tally counts distinct IDs, and the containers that have them.
type Tally struct {
	Vulnerabilities int `json:"vulnerabilities"`
	Containers      int `json:"containers"`
	// Occurrences counts an ID once for each container. It is the unit of progress, because every fix changes it.
	Occurrences int `json:"occurrences"`
}

// String returns a text such as "3 vulnerabilities in 70 containers".
func (t Tally) String() string {
	noun := "vulnerabilities"
	if t.Vulnerabilities == 1 {
		noun = "vulnerability"
	}
	return fmt.Sprintf("%d %s in %s", t.Vulnerabilities, noun, findings.FormatCount(t.Containers, "container"))
}

// State selects Records in a Window.
type State string

// States. New and fixed refer to the recent part of the Window, and the others to its end.
const (
	StateAll        State = "all"
	StateOpen       State = "open"
	StateExploited  State = "exploited"
	StateOverdue    State = "overdue"
	StateLastKnown  State = "stale"
	StateSuppressed State = "suppressed"
	StateNew        State = "new"
	StateFixed      State = "fixed"
)

// HasState reports whether a Record is in a state.
func (w Window) HasState(r *Record, state State) bool {
	switch state {
	case StateOpen:
		return r.IsOpenAt(w.End)
	case StateExploited:
		return r.IsExploited && r.IsOpenAt(w.End)
	case StateOverdue:
		return r.IsOverdueAt(w.End)
	case StateLastKnown:
		return r.IsLastKnown && r.IsOpenAt(w.End)
	case StateSuppressed:
		return r.isSuppressedAt(w.End) && r.isPresentAt(w.End)
	case StateNew:
		return r.IsNewDuring(w.Recent, w.End)
	case StateFixed:
		return r.IsFixedDuring(w.Recent, w.End)
	default:
		return true
	}
}

// Count counts the Records that are in a state. The Records of a container must be adjacent.
func (w Window) Count(records []*Record, state State) Tally {
	ids := sets.New[string]()
	tally := w.count(records, state, func(r *Record) { ids.Insert(r.IDs...) })
	tally.Vulnerabilities = len(ids)
	return tally
}

// CountOccurrences is like Count without the distinct IDs, which take most of the time.
func (w Window) CountOccurrences(records []*Record, state State) Tally {
	return w.count(records, state, func(*Record) {})
}

func (w Window) count(records []*Record, state State, visit func(*Record)) Tally {
	var tally Tally
	var last *Record
	for _, r := range records {
		if !w.HasState(r, state) {
			continue
		}
		if !r.IsInSameContainer(last) {
			tally.Containers++
		}
		tally.Occurrences += len(r.IDs)
		last = r
		visit(r)
	}
	return tally
}

// Totals has a Tally for each State. Open includes Exploited, Overdue and LastKnown.
type Totals struct{ Open, Exploited, Overdue, LastKnown, Suppressed, New, Fixed Tally }

// Totals counts Records. Those of a container must be adjacent.
func (w Window) Totals(records []*Record) Totals { return newTotals(records, w.Count) }

// OccurrenceTotals is like Totals without the distinct IDs.
func (w Window) OccurrenceTotals(records []*Record) Totals {
	return newTotals(records, w.CountOccurrences)
}

func newTotals(records []*Record, count func([]*Record, State) Tally) Totals {
	return Totals{
		Open:       count(records, StateOpen),
		Exploited:  count(records, StateExploited),
		Overdue:    count(records, StateOverdue),
		LastKnown:  count(records, StateLastKnown),
		Suppressed: count(records, StateSuppressed),
		New:        count(records, StateNew),
		Fixed:      count(records, StateFixed),
	}
}

// Summary describes a Window.
type Summary struct {
	Totals
	// OfLastKnown counts only the last known vulnerabilities.
	OfLastKnown Totals
	// Days has a sample for every 24 hours, oldest first. The last one is the end of the Window.
	Days []Day
	// FixTimes has an element for each severity with an ID in the Window, most severe first.
	FixTimes []FixTime
}

// Day holds the numbers of open occurrences at a time.
type Day struct {
	Time time.Time
	// Open omits the occurrences that are only LastKnown.
	Open      Counts
	LastKnown int
}

// Total returns the number of all open occurrences.
func (d Day) Total() int { return d.Open.Total() + d.LastKnown }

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
	var byRank [len(Counts{})][]*Record
	var lastKnown []*Record
	for _, r := range records {
		if !r.IsPresentDuring(w.Start, w.End) {
			continue
		}
		byRank[r.Rank] = append(byRank[r.Rank], r)
		if r.IsLastKnown {
			lastKnown = append(lastKnown, r)
		}
		addToDays(s.Days, r)
	}
	s.OfLastKnown = w.Totals(lastKnown)
	for _, sameRank := range slices.Backward(byRank[:]) {
		if len(sameRank) > 0 {
			s.FixTimes = append(s.FixTimes, measureFixTime(sameRank, w))
		}
	}
	return s
}

// addToDays counts a Record on the days on which it was open.
func addToDays(days []Day, r *Record) {
	days = days[sort.Search(len(days), func(i int) bool { return !r.FirstSeenTime.After(days[i].Time) }):]
	days = days[:sort.Search(len(days), func(i int) bool { return !r.IsOpenAt(days[i].Time) })]
	for i := range days {
		if r.IsLastKnown && !r.ClosedTime.After(days[i].Time) {
			days[i].LastKnown += len(r.IDs)
		} else {
			days[i].Open[r.Rank] += len(r.IDs)
		}
	}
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
