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
	// record is zero unless isRecorded is true. Without a record, the sink can still know the Finding from its summary.
	record     record
	isRecorded bool
}

// track reads f's record. It drops a deferral that a daily message has ended, and times that are too late for f's own history or status,
// which would hide all changes until then. It changes only the result, and not the stored record.
func (r *recipient) track(f *candorv1alpha1.Finding) tracked {
	text, isRecorded := f.Status.NotifiedStates[r.key]
	if !isRecorded { // Earlier versions had another key for the sinks of a ClusterSignalPolicy. A renamed sink has no record.
		text, isRecorded = f.Status.NotifiedStates[r.formerKey]
	}
	if !isRecorded {
		return tracked{Finding: f, current: stateOf(&f.Status)}
	}
	stored := parseRecord(text)
	if stored.entriesTime.After(EntriesTime(f)) {
		stored.entriesTime = time.Time{}
	}
	// A recorded exploit can be newer than the Finding's if its ID was fixed since, but not newer than the Finding's last change.
	latestPlausibleDate := f.Status.LastChangeTime.UTC().AddDate(0, 0, 1).Format(time.DateOnly)
	if stored.state.exploited > f.Status.ExploitedDate && stored.state.exploited > latestPlausibleDate {
		stored.state.exploited = ""
	}
	if stored.deferral.time.Before(r.status.LastDigestTime.Truncate(time.Second)) { // a record stores only whole seconds
		stored.deferral = deferral{}
	}
	return tracked{Finding: f, current: stateOf(&f.Status), record: stored, isRecorded: true}
}
