// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// A Finding's status has only its current and its previous state, so a second change would erase the state that a sink last received. This
// file records that state ahead of a delivery, and records the decreases in severity, which have no delivery. Both concern only chat
// sinks and programs, because Alertmanager receives the current state each time.

// StatesBeforeDelivery returns the last delivered state of each Finding that has a pending event, unless that state is already stored.
// The notification controller stores them before it plans. An event that is only about entries usually needs none.
func (t Target) StatesBeforeDelivery(list []*candorv1alpha1.Finding) []FindingState {
	rules, r := t.plannerAt(time.Time{})
	var states []FindingState
	for _, f := range list {
		if !r.selects(f) {
			continue
		}
		if ahead, isNeeded := rules.recordAhead(r.track(f)); isNeeded {
			states = append(states, newFindingState(f, r.key, ahead.format()))
		}
	}
	return states
}

// KeepNotifiedStates stores the StatesBeforeDelivery of all sinks of the policies in f's status. Doing so as part of the change to f saves
// one write for each sink. If f's state is unchanged, only two kinds of sinks are considered: failing ones, because their next attempt can
// be an hour away, and those that f was reassigned to, because f records only one previous owner.
//
// The finding controller calls it after updating f's status, and writes the result. No record is written while f has maxNotifiedStates.
func KeepNotifiedStates(f *candorv1alpha1.Finding, policies []candorv1alpha1.SignalPolicy, isStateChanged bool) {
	for i := range policies {
		for _, sink := range SinksOf(&policies[i]) {
			if !SelectsOwner(&policies[i], &sink, f.Owner()) || len(f.Status.NotifiedStates) >= maxNotifiedStates {
				continue
			}
			rules, r := Target{Policy: &policies[i], Sink: sink}.plannerAt(time.Time{})
			if isStateChanged || r.isFailing() || r.isReassigned(f) {
				r.keep(rules, r.track(f))
			}
		}
	}
}

func (r *recipient) keep(rules planner, f tracked) {
	ahead, isNeeded := rules.recordAhead(f)
	if !isNeeded && rules.keepsStates() && r.wouldRepeatOnReturn(f) {
		// f has lost a severity, an exploit or a deadline. With a record of the state before, their return is no event.
		ahead = record{state: previousStateOf(f.Finding)}
		isNeeded = true
	}
	if !isNeeded {
		return
	}

	if f.Status.NotifiedStates == nil {
		f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
	}
	f.Status.NotifiedStates[r.key] = ahead.format()
}

// recordBefore returns the record to store before the delivery of e, and whether it must be written. e is nil if no event is pending.
func (r *recipient) recordBefore(f tracked, e *pendingEvent) (record, bool) {
	if e == nil {
		return record{}, false
	}
	since := f.record.entriesTime
	// Without a recorded time, the sink's summary supplies one. A failing sink needs a record, because the time of its summary is lost if
	// the policy is recreated.
	if r.isFailing() && since.IsZero() {
		since = e.entriesSince
	}
	switch {
	case e.IsAboutEntries() && since.Equal(f.record.entriesTime): // the history itself keeps the times of these changes
		return record{}, false
	case e.IsAboutEntries() && f.isRecorded:
		// Only the time is added.
		return r.ifChanged(f, f.record.state, since)
	case e.IsAboutEntries():
		// A record needs a state. No event about the state is pending, so the current one counts as known.
		return r.ifChanged(f, f.current, since)
	case e.known.isResolved() && e.Type != candorv1alpha1.EventResolved:
		// If the Finding ends again before the delivery is confirmed, this record lets the sink receive that end.
		return r.ifChanged(f, unconfirmedRecurrence, since)
	default:
		return r.ifChanged(f, e.known, since)
	}
}

// ifChanged returns f's record with the given values, and whether f lacks it under the sink's current key. An equal record under the key of
// an earlier version does not count.
func (r *recipient) ifChanged(f tracked, known state, entriesTime time.Time) (record, bool) {
	_, hasCurrentKey := f.Status.NotifiedStates[r.key]
	isStored := hasCurrentKey && known == f.record.state && entriesTime.Equal(f.record.entriesTime)
	return record{known, entriesTime, f.record.deferral}, !isStored
}

// addDecreases lowers the severity in the existing record of each Finding that has become less severe. A decrease causes no event, but a
// later increase must count as an escalation.
func (r *recipient) addDecreases(p *Plan, list []*candorv1alpha1.Finding) {
	// The plan already writes a record for these Findings, which includes any decrease.
	judged := sets.New(p.judged...)
	for _, cached := range list {
		if !r.selectsOwner(cached.Owner()) || judged.Has(cached.UID) {
			continue
		}
		f := r.track(cached)
		// A held severity has not decreased yet, because its return must be no escalation.
		rank := max(f.current.rank(), history.HeldRank(f.Spec.History, r.now))
		if f.current.isOpen() && rank < f.record.state.rank() {
			f.record.state.status = rank.String()
			// The time gives a repeated escalation an idempotency key of its own.
			f.record.state.lastDecrease = formatTime(f.Status.LastChangeTime.Time)
			p.States = append(p.States, newFindingState(cached, r.key, f.record.format()))
		}
	}
}
