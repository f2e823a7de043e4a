// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// A new workload, such as the next run of a Job, inherits the history of recent Findings for the same image repository in its namespace.
// This file calls those Findings earlier runs, and works out what a sink knows from them, so that no change is sent twice.
//
// Each planner's withoutInherited applies the result. Chat uses it only for the Findings that are not sent by ID, and then receives
// nothing for an unchanged run. A program still receives Created and Resolved for each run. A Finding's alert ignores inheritance.

// isInherited reports whether earlier runs had all entries of f's first scan. With one new entry, f is an ordinary new Finding.
func isInherited(f *candorv1alpha1.Finding) bool { return f.Spec.Tracking.InheritedFrom != "" }

// isInheritedAndGone reports whether f is a repeated run that has ended, which fixes nothing.
func isInheritedAndGone(f *candorv1alpha1.Finding) bool {
	return isInherited(f) && f.Status.VerificationOutcome == candorv1alpha1.OutcomeWorkloadGone
}

// isAboutInheritedState reports whether the sink may know e's change from an earlier run. An event about entries needs no such check,
// because the inherited history has their original times. After a change of owner, the sink has not received the earlier runs.
func (e pendingEvent) isAboutInheritedState() bool {
	return isInherited(e.source) && !e.IsAboutEntries() && !e.Reassigned
}

// withKnownState returns the event that remains of e for a sink that knows the given state. The result is silent if nothing remains.
func (r *recipient) withKnownState(e pendingEvent, known state) pendingEvent {
	// If the states cause no event, only the changed entries remain. Without any, a NewEntries event is silent.
	event := cmp.Or(eventBetween(known, e.current, r.subscribesTo), candorv1alpha1.EventNewEntries)
	remaining := r.newEvent(e.source, event, known, e.current)
	remaining.entriesSince, remaining.deferral = e.entriesSince, e.deferral
	return remaining
}

// inheritedState returns the part of f's state that the sink knows from earlier Findings for the same image repository. If all of them have
// been deleted, the sink is taken to know f's whole state. The zero state makes f new to the sink.
func (r *recipient) inheritedState(f *candorv1alpha1.Finding, list []*candorv1alpha1.Finding) state {
	current := stateOf(&f.Status)
	// Each Finding has its own count of recurrences and its own end of a suppression, so they must cause no event. known.status stays empty
	// until an earlier run has a severity that the sink knows.
	known := state{recurrences: current.recurrences, suppressionEnd: current.suppressionEnd}
	var latestTime time.Time
	isLatestSuppressed, isFirstRunUnannounced := false, false
	for _, earlier := range list {
		if !isEarlierRun(earlier, f) {
			continue
		}
		if !r.selectsOwner(earlier.Owner()) { // The sink has received nothing about another owner's run.
			isFirstRunUnannounced = true
			continue
		}
		if earlier.Status.FirstSeenTime.After(latestTime) {
			latestTime, isLatestSuppressed = earlier.Status.FirstSeenTime.Time, lastOpenState(earlier).status == statusSuppressed
		}
		other := r.knownOpenState(earlier)
		if isFirstRun := !isInherited(earlier); isFirstRun && other.status == "" {
			isFirstRunUnannounced = true
		}
		if findings.RankOf(other.status) > findings.RankOf(known.status) {
			known.status = other.status
		}
		// The sink knows the latest exploit date of any run, but the result is only a part of f's state, so f's own date is the limit.
		known.exploited = max(known.exploited, min(other.exploited, current.exploited))
		// The sink knows f's deadline if a run had the same one, or if it has received that even a later one has passed.
		isLaterAndOverdue := other.isOverdue() && other.deadline.isAfter(current.deadline)
		if other.deadline == current.deadline || isLaterAndOverdue {
			known.deadline = current.deadline
		}
	}
	switch {
	case isLatestSuppressed:
		// If f is not suppressed, the sink must receive that the suppression has ended.
		known.status = statusSuppressed
	case known.status == "" && isFirstRunUnannounced:
		// The sink knows no run, and has missed the first one or does not select the owner of some run, so f is new to it.
		return state{}
	case known.status == "":
		// No earlier run is left to compare with.
		return current
	}
	return known
}

// isEarlierRun compares the image repositories, because each run can have another name.
func isEarlierRun(earlier, f *candorv1alpha1.Finding) bool {
	a, b := earlier.Spec.Evidence, f.Spec.Evidence
	if earlier.Namespace != f.Namespace || earlier.Spec.Source.Provider != f.Spec.Source.Provider || a == nil || b == nil {
		return false
	}
	return findings.RepositoryOf(a) == findings.RepositoryOf(b) && earlier.Status.FirstSeenTime.Before(&f.Status.FirstSeenTime)
}

// knownOpenState returns the last state that the sink knows of f from before its end, or the zero state if it has confirmed none.
func (r *recipient) knownOpenState(f *candorv1alpha1.Finding) state {
	stored := r.track(f)
	switch known := stored.record.state; {
	case known.isOpen() && known.recurrences == "":
		// A severity without a count is only a guess, for a Finding that ended before any delivery was confirmed. The sink may have
		// missed that run, so the next one must be announced.
		return state{}
	case stored.isRecorded && known.status != statusResolved:
		return known
	default:
		// Either the summary stands for f, or the record of its end has replaced the open state. f's own status still has that state.
		return lastOpenState(f)
	}
}

// lastOpenState returns f's current state while it is open, and otherwise the state before its last change. The result can be
// suppressedState.
func lastOpenState(f *candorv1alpha1.Finding) state {
	if verify.IsOpen(f.Status.VerificationOutcome) {
		return stateOf(&f.Status)
	}
	return previousStateOf(f)
}
