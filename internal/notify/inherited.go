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

// isInherited reports whether f is about a known image under a new name, such as one run of a Workflow.
func isInherited(f *candorv1alpha1.Finding) bool { return f.Spec.Tracking.InheritedFrom != "" }

func isInheritedAndGone(f *candorv1alpha1.Finding) bool {
	return isInherited(f) && f.Status.VerificationOutcome == candorv1alpha1.OutcomeWorkloadGone
}

func (e pendingEvent) isAboutInheritedState() bool {
	return isInherited(e.source) && !e.IsAboutEntries() && !e.Reassigned
}

// withKnownState returns the event that remains of e for a sink that knows the given state. The result is silent if nothing remains.
func (r *recipient) withKnownState(e pendingEvent, known state) pendingEvent {
	event := cmp.Or(eventBetween(known, e.current, r.subscribesTo), candorv1alpha1.EventNewEntries)
	remaining := r.newEvent(e.source, event, known, e.current)
	remaining.entriesSince, remaining.deferral = e.entriesSince, e.deferral
	return remaining
}

// inheritedState returns the part of f's state that the sink knows from earlier Findings for the same image repository. If none of them is
// left, that is all of it.
func (r *recipient) inheritedState(f *candorv1alpha1.Finding, list []*candorv1alpha1.Finding) state {
	current := stateOf(&f.Status)
	known := state{recurrences: current.recurrences, suppressionEnd: current.suppressionEnd}
	var latestTime time.Time
	isLatestSuppressed, isFirstRunUnannounced := false, false
	for _, earlier := range list {
		if !isEarlierRun(earlier, f) {
			continue
		}
		if !r.selectsOwner(earlier.Owner()) {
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
		known.exploited = max(known.exploited, min(other.exploited, current.exploited))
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
		// The sink has missed the first run, or that run had another owner, so f is new to it.
		return state{}
	case known.status == "":
		return current
	}
	return known
}

func isEarlierRun(earlier, f *candorv1alpha1.Finding) bool {
	a, b := earlier.Spec.Evidence, f.Spec.Evidence
	if earlier.Namespace != f.Namespace || earlier.Spec.Source.Provider != f.Spec.Source.Provider || a == nil || b == nil {
		return false
	}
	return a.Artifact.Repository == b.Artifact.Repository && earlier.Status.FirstSeenTime.Before(&f.Status.FirstSeenTime)
}

// knownOpenState returns the last state that the sink knows of f from before its end.
func (r *recipient) knownOpenState(f *candorv1alpha1.Finding) state {
	stored := r.track(f)
	switch known := stored.record.state; {
	case known.isOpen() && known.recurrences == "":
		// Only lastNotifiedState makes such a state, as a guess for a Finding that ended before any delivery was confirmed.
		return state{}
	case stored.isRecorded && known.status != statusResolved:
		return known
	default:
		return lastOpenState(f)
	}
}

func lastOpenState(f *candorv1alpha1.Finding) state {
	if verify.IsOpen(f.Status.VerificationOutcome) {
		return stateOf(&f.Status)
	}
	return previousStateOf(f)
}
