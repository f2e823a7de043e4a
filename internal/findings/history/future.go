// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxClockError is how far a recorded time can be ahead of the clock before it counts as wrong.
const maxClockError = 2 * time.Hour

// IsInFuture reports whether h has times that cannot be right, because a clock was fast or another client has edited them. It does not need
// the open and closed fields.
func IsInFuture(h *candorv1alpha1.History, now time.Time) bool {
	last := latest(h.StartTime.Time, h.ChangeTime.Time)
	for _, s := range h.BySeverity {
		last = latest(last, s.DeadlineStartTime.Time, s.FixDeadlineStartTime.Time, s.ChangeTime.Time, s.FixAvailableTime.Time, s.FixedTime.Time)
	}
	return last.Sub(now) > maxClockError
}

// withoutFutureTimes returns h, or a copy in which the times from the future are replaced by now. h can be nil.
func withoutFutureTimes(h *candorv1alpha1.History, exploited []candorv1alpha1.ExploitedVulnerability, now time.Time) *candorv1alpha1.History {
	if h == nil {
		return nil
	}
	isWrong := func(g candorv1alpha1.EntryGroup) bool {
		item := NewItem("", g.EntryDates)
		return limitTimes(item, now.Add(maxClockError)) != item
	}
	if !IsInFuture(h, now) && !HasGroup(h.Open, isWrong) {
		return h
	}
	open, closed := OpenEntries(h), ClosedEntries(h)
	now = now.Add(-time.Second) // the next change must be later
	for _, items := range [][]Item{open, closed} {
		for i := range items {
			if limited := limitTimes(items[i], now); limited != items[i] {
				limited.EarlierStates = "" // their ends are wrong too
				items[i] = limited
			}
		}
	}
	repaired := &candorv1alpha1.History{
		Digest: h.Digest, StartTime: limitTime(h.StartTime, now), ChangeTime: limitTime(h.ChangeTime, now), ReopenedAsNew: h.ReopenedAsNew,
	}
	store(repaired, open, closed, Scan{Exploited: exploited})
	repaired.Total, repaired.Omitted = h.Total, h.Omitted
	return repaired
}

func limitTimes(item Item, limit time.Time) Item {
	for _, t := range times(&item.EntryDates) {
		*t = limitTime(*t, limit)
	}
	return item
}

func limitTime(t metav1.Time, limit time.Time) metav1.Time {
	if t.After(limit) {
		return metav1.NewTime(limit.Truncate(time.Second))
	}
	return t
}
