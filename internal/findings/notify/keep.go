// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// StatesBeforeDelivery returns the last delivered state of each Finding that has a pending event, unless that state is already stored.
func (t Target) StatesBeforeDelivery(findings []*candorv1alpha1.Finding) []FindingState {
	status := StatusOf(t.Policy, t.Sink.Name)
	if sinkformat.FormatOf(t.Sink).IsStateless || status.SummaryTime.IsZero() {
		return nil
	}
	isFailing, stateKey := meta.IsStatusConditionFalse(status.Conditions, candorv1alpha1.ConditionReady), StateKey(t.Policy, t.Sink.Name)
	var states []FindingState
	for _, e := range t.pendingEvents(findings, status) {
		f := t.track(e.source)
		stored, until, isRecorded := f.record.state, f.record.entriesTime, f.isRecorded
		known, since := e.known, until
		if isFailing && until.IsZero() { // otherwise, the time would be lost with the sink's status if the policy is recreated
			since = e.entriesSince
		}
		switch {
		case t.receivesNews(e.source) && t.positionOf(e.source, summarizedUntil(status)).isNew:
			known, since = state{}, time.Time{}
		case e.IsAboutEntries() && since.Equal(until): // the history itself keeps the times of these changes
			continue
		case e.IsAboutEntries() && isRecorded:
			known = stored
		case e.IsAboutEntries():
			known = e.current
		case known.isResolved() && e.Type != candorv1alpha1.EventResolved:
			known = unconfirmedRecurrence
		}
		if _, hasCurrentKey := e.source.Status.NotifiedStates[stateKey]; !hasCurrentKey || known != stored || !since.Equal(until) {
			states = append(states, newFindingState(e.source, stateKey, record{known, since, e.deferral}.format()))
		}
	}
	return states
}

// KeepNotifiedStates stores the StatesBeforeDelivery of all sinks of the policies in f's status. Doing so as part of the change to f saves
// one write for each sink. If f's state is unchanged, only two kinds of sinks are considered: failing ones, because their next attempt can
// be an hour away, and those that f was reassigned to, because f records only one previous owner.
func KeepNotifiedStates(f *candorv1alpha1.Finding, policies []candorv1alpha1.SignalPolicy, isStateChanged bool) {
	for i := range policies {
		for _, sink := range SinksOf(&policies[i]) {
			if !SelectsOwner(&policies[i], &sink, f.Owner()) {
				continue
			}
			t, status := Target{Policy: &policies[i], Sink: sink}, StatusOf(&policies[i], sink.Name)
			isFailing := meta.IsStatusConditionFalse(status.Conditions, candorv1alpha1.ConditionReady)
			if !isStateChanged && !isFailing && !t.isReassigned(f, summarizedUntil(status)) {
				continue
			}
			state, isNeeded := t.stateToKeep(f)
			if !isNeeded || len(f.Status.NotifiedStates) >= maxNotifiedStates {
				continue
			}
			if f.Status.NotifiedStates == nil {
				f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
			}
			f.Status.NotifiedStates[StateKey(&policies[i], sink.Name)] = state
		}
	}
}

// stateToKeep returns the state that KeepNotifiedStates stores for the sink, if any.
func (t Target) stateToKeep(f *candorv1alpha1.Finding) (candorv1alpha1.NotifiedState, bool) {
	if states := t.StatesBeforeDelivery([]*candorv1alpha1.Finding{f}); len(states) > 0 {
		return states[0].State, true
	}
	return f.Status.PreviousState, t.wouldRepeatOnReturn(f)
}

// SeverityDecreases returns the state of each Finding that has become less severe since the sink was last notified. It skips Findings that
// appear in the delivered messages. Sinks are never notified of a decrease, but the caller stores the returned states so that a later
// increase counts as an escalation.
func (t Target) SeverityDecreases(list []*candorv1alpha1.Finding, delivered []Message, now time.Time) []FindingState {
	if sinkformat.FormatOf(t.Sink).IsStateless {
		return nil
	}
	var states []FindingState
	for _, f := range list {
		if !t.selectsOwner(f.Owner()) {
			continue
		}
		stored := t.track(f).record
		known := &stored.state
		rank := max(findings.RankOf(string(f.Status.Severity)), history.HeldRank(f.Spec.History, now))
		if rank < known.rank() && stateOf(&f.Status).isOpen() {
			known.status, known.lastDecrease = rank.String(), formatTime(f.Status.LastChangeTime.Time)
			state := stored.format()
			states = append(states, FindingState{f.Namespace, f.Name, f.UID, StateKey(t.Policy, t.Sink.Name), state})
		}
	}
	sent := sets.New[types.UID]()
	for _, message := range delivered {
		for _, e := range message.pending {
			if e.suppressedUntil.entries.IsZero() {
				sent.Insert(e.UID)
			}
		}
	}
	return slices.DeleteFunc(states, func(s FindingState) bool { return sent.Has(s.UID) })
}
