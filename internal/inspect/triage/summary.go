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
	"github.com/candor-dev/candor/internal/findings/history"
)

// Window is the period of a Summary. New and fixed IDs are counted from Recent to End, but Days and FixTimes cover Start to End.
// The overview page uses 7 days for the former and 125 days for the latter. An exported report uses its period for both.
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

// counter computes a Tally. The Records of a container must be adjacent.
type counter struct {
	state State
	tally Tally
	// ids is nil if the distinct IDs are not needed.
	ids  sets.Set[string]
	last *Record
}

func (c *counter) add(r *Record, occurrences int) {
	if !r.IsInSameContainer(c.last) {
		c.tally.Containers++
	}
	c.last = r
	c.tally.Occurrences += occurrences
	if c.ids != nil {
		c.tally.Vulnerabilities = c.ids.Insert(r.IDs...).Len()
	}
}

// count returns a Tally for each state. It makes one pass, because reading the Records from memory takes longer than judging them.
func (w Window) count(records []*Record, needsIDs bool, states ...State) map[State]Tally {
	counters := make([]counter, len(states))
	for i, state := range states {
		counters[i].state = state
		if needsIDs {
			counters[i].ids = sets.New[string]()
		}
	}
	shared := findOverlaps(records)
	for _, r := range records {
		for i := range counters {
			hasState := func(r *Record) bool { return w.HasState(r, counters[i].state) }
			if hasState(r) {
				counters[i].add(r, shared.countNew(r, hasState))
			}
		}
	}
	tallies := map[State]Tally{}
	for _, c := range counters {
		tallies[c.state] = c.tally
	}
	return tallies
}

// Count counts the Records that are in a state. The Records of a container must be adjacent.
func (w Window) Count(records []*Record, state State) Tally {
	return w.count(records, true, state)[state]
}

// Totals has a Tally for each State. Open includes Exploited, Overdue and LastKnown.
type Totals struct{ Open, Exploited, Overdue, LastKnown, Suppressed, New, Fixed Tally }

// Totals counts Records. Those of a container must be adjacent.
func (w Window) Totals(records []*Record) Totals { return w.totals(records, true) }

// OccurrenceTotals is like Totals without the distinct IDs.
func (w Window) OccurrenceTotals(records []*Record) Totals { return w.totals(records, false) }

func (w Window) totals(records []*Record, needsIDs bool) Totals {
	t := w.count(records, needsIDs, StateOpen, StateExploited, StateOverdue, StateLastKnown, StateSuppressed, StateNew, StateFixed)
	return Totals{
		Open: t[StateOpen], Exploited: t[StateExploited], Overdue: t[StateOverdue], LastKnown: t[StateLastKnown],
		Suppressed: t[StateSuppressed], New: t[StateNew], Fixed: t[StateFixed],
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
	// ExploitedDeadline is the shortest time that the policies allow for the exploited IDs, or zero.
	ExploitedDeadline time.Duration
}

// Summarize counts the IDs in a period.
func Summarize(records []*Record, w Window) Summary {
	s := Summary{Totals: w.Totals(records)}
	for t := w.End; !t.Before(w.Start); t = t.Add(-24 * time.Hour) {
		s.Days = append(s.Days, Day{Time: t})
	}
	slices.Reverse(s.Days)
	var byRank [len(Counts{})]*fixTimer
	var lastKnown []*Record
	shared := findOverlaps(records)
	for _, r := range records {
		if !r.IsPresentDuring(w.Start, w.End) {
			continue
		}
		if byRank[r.Rank] == nil {
			byRank[r.Rank] = newFixTimer(r.Rank)
		}
		byRank[r.Rank].add(r, w, shared)
		if r.IsLastKnown {
			lastKnown = append(lastKnown, r)
		}
		addToDays(s.Days, r, shared)
	}
	s.OfLastKnown = w.Totals(lastKnown)
	for _, timer := range slices.Backward(byRank[:]) {
		if timer != nil {
			s.FixTimes = append(s.FixTimes, timer.result())
		}
	}
	return s
}

// addToDays counts a Record on the days on which it was open.
func addToDays(days []Day, r *Record, shared overlaps) {
	// The days are sorted, so the Record is open on one range of them. Absences are the times within that range during which the IDs were
	// suppressed, or their workload did not exist.
	days = days[sort.Search(len(days), func(i int) bool { return r.hasAppearedBy(days[i].Time) }):]
	days = days[:sort.Search(len(days), func(i int) bool { return !r.IsOpenAt(days[i].Time) })]
	absences := r.absences()
	for i := range days {
		t := days[i].Time
		if isAbsentAt(absences, t) {
			continue
		}
		n := shared.countNew(r, func(other *Record) bool {
			return other.IsOpenAt(t) && !isAbsentAt(other.absences(), t)
		})
		if r.IsLastKnown && !r.ClosedTime.After(days[i].Time) {
			days[i].LastKnown += n
		} else {
			days[i].Open[r.Rank] += n
		}
	}
}

func isAbsentAt(absences []history.Absence, t time.Time) bool {
	return slices.ContainsFunc(absences, func(a history.Absence) bool { return !t.Before(a.Start) && t.Before(a.End) })
}

// fixTimer computes a FixTime.
type fixTimer struct {
	FixTime
	// durations holds the number of IDs that took each time.
	durations map[time.Duration]int
}

// MedianFixTime returns the median Record.TimeToFix of the unsuppressed IDs of any severity that were fixed in a Window. The boolean is
// false if there are none.
func MedianFixTime(records []*Record, w Window) (time.Duration, bool) {
	timer, shared := newFixTimer(0), findOverlaps(records)
	for _, r := range records {
		if r.IsFixed() {
			timer.add(r, w, shared)
		}
	}
	return timer.result().Median, timer.Fixed > 0
}

func newFixTimer(rank findings.Rank) *fixTimer {
	return &fixTimer{FixTime{Rank: rank}, map[time.Duration]int{}}
}

func (t *fixTimer) add(r *Record, w Window, shared overlaps) {
	hasDeadline := !r.period().Due.IsZero()
	allowed := r.period().Due.Sub(r.period().Start)
	if hasDeadline && r.IsExploited {
		t.ExploitedDeadline = min(cmp.Or(t.ExploitedDeadline, allowed), allowed)
	} else if hasDeadline {
		t.MinDeadline, t.MaxDeadline = min(cmp.Or(t.MinDeadline, allowed), allowed), max(t.MaxDeadline, allowed)
	}
	if !r.IsFixedDuring(w.Start, w.End) {
		return
	}
	n := shared.countNew(r, func(other *Record) bool { return other.IsFixedDuring(w.Start, w.End) })
	t.Fixed += n
	t.durations[r.TimeToFix()] += n
	if hasDeadline {
		t.WithDeadline += n
		if !r.ClosedTime.After(r.Deadline.Due) {
			t.OnTime += n
		}
	}
}

func (t *fixTimer) result() FixTime {
	// The median is the mean of the two middle durations, so each adds half of its value. seen counts the IDs with shorter durations.
	result, seen := t.FixTime, 0
	for _, duration := range slices.Sorted(maps.Keys(t.durations)) {
		for _, middle := range []int{(t.Fixed - 1) / 2, t.Fixed / 2} { // equal if the number is odd
			if seen <= middle && middle < seen+t.durations[duration] {
				result.Median += duration / 2
			}
		}
		seen += t.durations[duration]
	}
	return result
}

// IsLate reports whether more than half of the fixes with a deadline missed it. The Median does not show that, because a deadline can
// start when a fix is available.
func (t FixTime) IsLate() bool { return 2*t.OnTime < t.WithDeadline }
