// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// While a history holds an ID that the scanner has lowered or missed, the Finding's status lacks that ID's severity, exploits and deadline.
// This file keeps them in what the sink knows about the Finding as a whole, so that their return is no event. If a rescan lowers
// a HIGH Finding to MEDIUM, the record of a chat sink or a program stays HIGH, and a return to HIGH within 7 days causes no Escalated.
// A Finding's alert in Alertmanager follows the status instead.

// maxHistoryLead is how far the time of a change in a history can be ahead of the clock, because each change takes at least a second.
const maxHistoryLead = 5 * time.Second

// keepHeld returns the state to store for a sink that knows an earlier state and has received the current one.
func keepHeld(known, current state, f *candorv1alpha1.Finding, now time.Time) state {
	held := history.HeldRank(f.Spec.History, now)
	isStillOpen := known.isOpen() && current.isOpen() && known.recurrences == current.recurrences
	if held == findings.Unknown || !isStillOpen {
		return current
	}
	// The sink keeps the severity that it knows, but only as far as a held ID still justifies it.
	current.status = max(current.rank(), min(known.rank(), held)).String()
	current.exploited = max(current.exploited, known.exploited)
	current.deadline = cmp.Or(current.deadline, known.deadline)
	return current
}

// withoutHeldRank returns known with the severity that f had before its latest rise, if a change to an ID has caused that rise. known can
// have the severity of a held ID, which would hide the escalation. The mere return of the held ID is no such change, and leaves known as it
// is. notified is the time up to which the sink knows f's IDs.
func withoutHeldRank(known state, f *candorv1alpha1.Finding, notified time.Time) state {
	previous := previousStateOf(f)
	rank := findings.RankOf(string(f.Status.Severity))
	hasRisen := previous.isOpen() && previous.rank() < rank
	isEscalatedAnyway := known.rank() < rank
	if !hasRisen || isEscalatedAnyway || f.Spec.History == nil {
		return known
	}
	for _, s := range f.Spec.History.BySeverity {
		// A change in the history that is later than the one in the status cannot have caused it.
		isCause := s.Severity == f.Status.Severity && !s.ChangeTime.After(f.Status.LastChangeTime.Add(maxHistoryLead))
		if isCause && s.ChangeTime.After(notified) {
			known.status = previous.status
		}
	}
	return known
}

// wouldRepeatOnReturn reports whether f has just lost something that can return, and the sink has no stored state that remembers it. The
// caller then records f's previous state, so that the return is no event.
func (r *recipient) wouldRepeatOnReturn(f tracked) bool {
	if f.isRecorded || r.status.SummaryTime.IsZero() || !r.selects(f.Finding) {
		return false
	}
	previous, current := previousStateOf(f.Finding), f.current
	hasLostSeverity := min(previous.rank(), history.HeldRank(f.Spec.History, f.Status.LastChangeTime.Time)) > current.rank()
	hasLostDeadline := previous.deadline.date != "" && previous.deadline != current.deadline
	hasLostExploit := previous.exploited > current.exploited
	hasLost := hasLostSeverity || hasLostDeadline || hasLostExploit
	return hasLost && current.isOpen() && previous.rank() >= r.minRank(f.Finding)
}

// withHeldIDs returns f as a summary counts it: open at the highest severity of its open and held IDs, which can return without an
// event. A Finding that has ended stays as it is. f is not modified.
func withHeldIDs(f *candorv1alpha1.Finding, now time.Time) *candorv1alpha1.Finding {
	rank := history.HeldRank(f.Spec.History, now)
	if hasOpenIDs := f.Spec.History != nil && f.Spec.History.Digest != ""; hasOpenIDs {
		rank = max(rank, findings.RankOf(string(f.Status.Severity)))
	}
	if rank == findings.Unknown || stateOf(&f.Status).status == statusResolved { // Nothing is present, or a return is a Recurred event.
		return f
	}
	held := *f
	held.Status.VerificationOutcome = candorv1alpha1.OutcomeStillPresent
	held.Status.Severity = rank.Severity()
	return &held
}
