// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// tracked is a cached Finding, together with its record for one sink.
type tracked struct {
	*candorv1alpha1.Finding
	current state
	// record is zero unless isRecorded is true.
	record     record
	isRecorded bool
}

// track reads f's record. It drops a deferral that a daily message has ended, and times in the future, which would hide all changes until
// then.
func (t Target) track(f *candorv1alpha1.Finding) tracked {
	key, isRecorded := findStateKey(f, t.Policy, t.Sink.Name)
	if !isRecorded {
		return tracked{Finding: f, current: stateOf(&f.Status)}
	}
	r := parseRecord(f.Status.NotifiedStates[key])
	if r.entriesTime.After(EntriesTime(f)) {
		r.entriesTime = time.Time{}
	}
	latest := f.Status.LastChangeTime.UTC().AddDate(0, 0, 1)
	if r.state.exploited > f.Status.ExploitedDate && r.state.exploited > latest.Format(time.DateOnly) {
		r.state.exploited = ""
	}
	if r.deferral.time.Before(StatusOf(t.Policy, t.Sink.Name).LastDigestTime.Truncate(time.Second)) {
		r.deferral = deferral{}
	}
	return tracked{Finding: f, current: stateOf(&f.Status), record: r, isRecorded: true}
}
