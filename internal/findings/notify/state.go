// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Values of state.status for resolved and suppressed Findings.
const (
	statusResolved   = "Resolved"
	statusSuppressed = "Suppressed"
)

// overdueMark is appended to a state's due date once the deadline has passed.
const overdueMark = "!"

// state is the part of a Finding's status that triggers notifications. In its text form, the fields are separated by slashes and trailing
// empty fields are omitted. Examples include "HIGH/0", "Resolved/0", "Suppressed" and "HIGH/0/2026-03-01T12:00:00Z/2026-02-27/2026-03-08!".
type state struct {
	// status is the severity if the Finding is open, and "Resolved" or "Suppressed" otherwise. It is empty for a new Finding.
	status string
	// recurrences is the value of status.timesRecurred.
	recurrences string
	// suppressionEnd is the time when the Finding's most recent suppression ended.
	suppressionEnd string
	// exploited is the most recent date on which any of the Finding's vulnerabilities was added to the KEV catalog.
	exploited string
	// deadline is the due date, followed by overdueMark if the Finding is overdue. The field is empty until the due date is near.
	deadline string
	// lastDecrease is the time when the severity last decreased. It is set only in states that are stored in status.notifiedStates. The
	// timestamp distinguishes between repeated escalations to the same severity.
	lastDecrease string
}

// entriesPrefix introduces the second part of a value in status.notifiedStates. That part is the time up to which the sink has been notified
// of changes to the Finding's entries.
const entriesPrefix = ";entries="

// storedState returns the first two parts of the sink's value in f's status.notifiedStates. The boolean is false if there is no such value.
// Times that lie in the future are dropped, because they would hide all changes until then.
func (t Target) storedState(f *candorv1alpha1.Finding) (candorv1alpha1.NotifiedState, time.Time, bool) {
	key, isRecorded := findStateKey(f, t.Policy, t.Sink.Name)
	text, _, _ := strings.Cut(string(f.Status.NotifiedStates[key]), deferralPrefix)
	known, text, _ := strings.Cut(text, entriesPrefix)
	until, _ := time.Parse(time.RFC3339, text)
	if until.After(EntriesTime(f)) {
		until = time.Time{}
	}
	s, latest := parseState(candorv1alpha1.NotifiedState(known)), f.Status.LastChangeTime.UTC().AddDate(0, 0, 1)
	if s.exploited > f.Status.ExploitedDate && s.exploited > latest.Format(time.DateOnly) {
		s.exploited = ""
		known = s.String()
	}
	return candorv1alpha1.NotifiedState(known), until, isRecorded
}

// withEntriesTime is the inverse of storedState.
func withEntriesTime(known candorv1alpha1.NotifiedState, until time.Time) candorv1alpha1.NotifiedState {
	if until.IsZero() {
		return known
	}
	return known + candorv1alpha1.NotifiedState(entriesPrefix+formatTime(until))
}

// EntriesTime returns the time of the latest change to f's history, or the zero time.
func EntriesTime(f *candorv1alpha1.Finding) time.Time {
	if f.Spec.History == nil {
		return time.Time{}
	}
	return f.Spec.History.ChangeTime.Time
}

// firstScanTime returns the time when f's history began. Earlier times in the history were inherited. The result is the zero time if the
// stored time cannot be right.
func firstScanTime(f *candorv1alpha1.Finding) time.Time {
	if h := f.Spec.History; h != nil && !h.StartTime.After(h.ChangeTime.Time) {
		return h.StartTime.Time
	}
	return time.Time{}
}

// sinceFirstScan returns since, or the moment before f's first scan if that is later.
func sinceFirstScan(f *candorv1alpha1.Finding, since time.Time) time.Time {
	if start := firstScanTime(f); start.After(since) {
		return start.Add(-time.Second)
	}
	return since
}

// eventSince is like eventBetween for f's current state. A Finding that was resolved is new again if none of its entries has returned.
func eventSince(known candorv1alpha1.NotifiedState, f *candorv1alpha1.Finding, isSubscribed func(candorv1alpha1.EventType) bool) candorv1alpha1.EventType {
	current, wasResolved := StateOf(&f.Status), parseState(known).status == statusResolved
	if h := f.Spec.History; h != nil && h.ReopenedAsNew && wasResolved && parseSeverity(current) != "" {
		known = ""
	}
	endedSuppressed := parseState(current).status == statusResolved && f.Status.PreviousState == statusSuppressed
	if endedSuppressed && wasResolved && parseState(known).recurrences != "" {
		return "" // the sink was not notified that the Finding was back
	}
	return eventBetween(known, current, isSubscribed)
}

func parseState(text candorv1alpha1.NotifiedState) state {
	fields := append(strings.Split(string(text), "/"), "", "", "", "", "")
	return state{fields[0], fields[1], fields[2], fields[3], fields[4], fields[5]}
}

func (s state) String() string {
	return strings.TrimRight(strings.Join([]string{s.status, s.recurrences, s.suppressionEnd, s.exploited, s.deadline, s.lastDecrease}, "/"), "/")
}

// StateOf returns the state of a Finding. The Stale and OutOfPolicy outcomes do not change the state, because the problem may still be
// present.
func StateOf(s *candorv1alpha1.FindingStatus) candorv1alpha1.NotifiedState {
	outcome := s.VerificationOutcome
	if outcome == candorv1alpha1.OutcomeOutOfPolicy || s.PreviousOutcome != "" {
		outcome = s.PreviousOutcome
	}
	condition := meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionSuppressed)
	current := state{status: string(s.Severity), recurrences: fmt.Sprint(s.TimesRecurred), exploited: s.ExploitedDate}
	switch {
	case outcome == "":
		return ""
	case verify.HasEnded(outcome):
		current = state{status: statusResolved, recurrences: current.recurrences}
	case condition != nil && condition.Status == metav1.ConditionTrue:
		current = state{status: statusSuppressed}
	case condition != nil && condition.Reason == candorv1alpha1.ReasonSuppressionEnded:
		current.suppressionEnd = formatTime(condition.LastTransitionTime.Time)
	}
	if overdue := meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionOverdue); overdue != nil && overdue.Reason != candorv1alpha1.ReasonOnTime && current.severity() != "" {
		current.deadline = s.DueTime.UTC().Format(time.DateOnly)
		if overdue.Status == metav1.ConditionTrue {
			current.deadline += overdueMark
		}
	}
	return candorv1alpha1.NotifiedState(current.String())
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// severity returns the severity of an open Finding, or an empty string for other states.
func (s state) severity() candorv1alpha1.Severity {
	if findings.RankOf(s.status) == findings.Unknown {
		return ""
	}
	return candorv1alpha1.Severity(s.status)
}

func (s state) rank() findings.Rank { return findings.RankOf(s.status) }

func parseSeverity(text candorv1alpha1.NotifiedState) candorv1alpha1.Severity {
	return parseState(text).severity()
}

func (s state) isOverdue() bool { return strings.HasSuffix(s.deadline, overdueMark) }

// eventBetween returns the most important event caused by a change in state from knownText to currentText. It considers only event types
// for which isSubscribed returns true. If there is no such event, the result is empty.
func eventBetween(knownText, currentText candorv1alpha1.NotifiedState, isSubscribed func(candorv1alpha1.EventType) bool) candorv1alpha1.EventType {
	known, current := parseState(knownText), parseState(currentText)
	wasOpen, isOpen := known.severity() != "", current.severity() != ""
	hasRecurred := current.recurrences != known.recurrences
	if !isOpen {
		cameAndWent := known.status == statusResolved && hasRecurred
		hasEnded := current.status == statusResolved && (wasOpen || cameAndWent)
		if hasEnded && isSubscribed(candorv1alpha1.EventResolved) {
			return candorv1alpha1.EventResolved
		}
		return ""
	}
	for _, change := range []struct {
		event       candorv1alpha1.EventType
		hasHappened bool
	}{
		{candorv1alpha1.EventCreated, known.status == ""},
		{candorv1alpha1.EventRecurred, known.status == statusResolved || wasOpen && hasRecurred},
		{candorv1alpha1.EventSuppressionEnded, known.status == statusSuppressed || current.suppressionEnd != known.suppressionEnd},
		{candorv1alpha1.EventEscalated, wasOpen && findings.RankOf(current.status) > findings.RankOf(known.status)},
		{candorv1alpha1.EventExploited, current.exploited != "" && hasRecurred || current.exploited > known.exploited},
		{candorv1alpha1.EventOverdue, current.isOverdue() && (!known.isOverdue() || current.deadline > known.deadline)},
		{candorv1alpha1.EventDueSoon, !current.isOverdue() && current.deadline > known.deadline},
	} {
		if change.hasHappened && isSubscribed(change.event) {
			return change.event
		}
	}
	return ""
}
