// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// A page keeps a Record for each group of each history. A Record therefore has only the dates that queries read, and points to those that
// it can usually share with the previous Record. They must not be changed.

// closing is empty for open IDs, and equal for the IDs that one scan has closed.
type closing struct {
	Outcome    candorv1alpha1.Outcome
	ClosedTime metav1.Time
	FixedBy    string
}

// rareDates is equal for most Records of a Finding.
type rareDates struct {
	Exception       candorv1alpha1.ScannerException
	SuppressionTime metav1.Time

	deadlineStartTime metav1.Time
	earlierStates     string
	// at is the time that the Record describes, or zero for now.
	at time.Time
}

// setDates copies the dates of the IDs at a time. previous can be nil.
func (r *Record) setDates(d *candorv1alpha1.EntryDates, at time.Time, previous *Record) {
	r.Rank = findings.RankOf(string(d.Severity))
	r.Change, r.FirstSeenTime = d.Change, d.FirstSeenTime
	r.NoFix, r.Suppressed = d.NoFix, d.Suppressed

	if previous != nil {
		r.closing, r.rareDates = previous.closing, previous.rareDates
	}
	r.closing = reuse(r.closing, closing{d.Outcome, d.ClosedTime, d.FixedBy})
	r.rareDates = reuse(r.rareDates, rareDates{d.Exception, d.SuppressionTime, d.DeadlineStartTime, d.EarlierStates, at})
}

// reuse returns a pointer to value, which is known if that has the same value.
func reuse[T comparable](known *T, value T) *T {
	if known != nil && *known == value {
		return known
	}
	return new(value)
}

// TimeToFix returns how long closed IDs were open. Time spent suppressed does not count.
func (r *Record) TimeToFix() time.Duration {
	return history.Item{EntryDates: candorv1alpha1.EntryDates{
		FirstSeenTime: r.FirstSeenTime, DeadlineStartTime: r.deadlineStartTime, ClosedTime: r.ClosedTime,
		Suppressed: r.Suppressed, SuppressionTime: r.SuppressionTime,
	}}.TimeToFix()
}

// EarlierStateAt returns the state that the IDs had at a time, or the zero value if no state has ended since.
func (r *Record) EarlierStateAt(t time.Time) candorv1alpha1.EntryDates {
	if state, isEarlier := history.StateAt(candorv1alpha1.EntryDates{EarlierStates: r.earlierStates}, t); isEarlier {
		return state
	}
	return candorv1alpha1.EntryDates{}
}

func (r *Record) absences() []history.Absence {
	if r.earlierStates == "" {
		return nil
	}
	return history.Absences(&candorv1alpha1.EntryDates{EarlierStates: r.earlierStates})
}
