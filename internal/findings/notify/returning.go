// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// A scanner can miss IDs in one scan of an unchanged image. The Finding then loses its severity, its known exploits or its deadline until
// the IDs return with their old dates. This file keeps that return from being announced.

// wouldRepeatOnReturn reports whether f has just lost known exploits or a deadline that the sink knows only from its summary. Without a
// stored state, the sink would be notified of them when they return.
func (t Target) wouldRepeatOnReturn(f *candorv1alpha1.Finding) bool {
	_, _, isRecorded := t.storedState(f)
	summary := StatusOf(t.Policy, t.Sink.Name).SummaryTime
	isInSummary := !isRecorded && f.Status.FirstSeenTime.Before(&summary)
	if !isInSummary || sinkformat.FormatOf(t.Sink).IsStateless || !t.selects(f) {
		return false
	}
	previous, current := parseState(f.Status.PreviousState), parseState(StateOf(&f.Status))
	hasLostDeadline := previous.deadline != "" && previous.deadline != current.deadline
	hasLost := hasLostDeadline || previous.exploited > current.exploited
	return hasLost && current.severity() != "" && findings.RankOf(previous.status) >= t.minRank(f)
}

// lessSevereSince returns the time before which the sink knows the IDs of an Escalated event, or the zero time if the event is news in any
// case.
func (t Target) lessSevereSince(e pendingEvent, entriesNotifiedUntil time.Time) time.Time {
	since, _ := time.Parse(time.RFC3339, parseState(e.NotifiedState).lastDecrease)
	if _, until, _ := t.storedState(e.source); until.IsZero() && since.IsZero() {
		since = entriesNotifiedUntil.Add(time.Second) // the sink has only received the summary, which includes its last second
	}
	if since.After(e.Time) || EntriesTime(e.source).Before(since) {
		return time.Time{}
	}
	return since
}

// hasOnlyOlderEntries reports whether f has unsuppressed IDs of a severity, and none of them has changed at or after the given time.
func hasOnlyOlderEntries(f *candorv1alpha1.Finding, severity candorv1alpha1.Severity, since time.Time) bool {
	hasEntries := false
	for _, item := range history.OpenEntries(f.Spec.History) {
		if item.Suppressed || item.Severity != severity {
			continue
		}
		isOlder := item.FirstSeenTime.Time.Before(since) && item.ChangeTime.Time.Before(since) && item.SuppressionTime.Time.Before(since)
		if !isOlder {
			return false
		}
		hasEntries = true
	}
	return hasEntries
}

// withoutEscalation returns the event that remains of e for a sink that knows the severity.
func (t Target) withoutEscalation(e pendingEvent) pendingEvent {
	known := parseState(e.NotifiedState)
	known.status = string(e.Severity)
	return t.withKnownState(e, known)
}
