// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// This file maps a change between two states to at most one event about the whole Finding. events.go chooses the known state, applies the
// minimum severity, and adds the events about entries. For a Finding that is sent by ID, chat then compares the IDs, and may send nothing.
// The alerts for open Findings follow the current state without any event.

// state is the part of a Finding's status that triggers notifications. The zero value stands for a Finding that is not verified yet or,
// as the known state, one that is new to the sink.
type state struct {
	// status is the severity if the Finding is open, and statusResolved or statusSuppressed otherwise.
	status string
	// recurrences is the value of status.timesRecurred. It is empty if the sink's count is unknown.
	recurrences string
	// suppressionEnd is the time when the Finding's most recent suppression ended.
	suppressionEnd string
	// exploited is the most recent date on which any of the Finding's vulnerabilities was added to the KEV catalog.
	exploited string
	// deadline is zero until the due date is near.
	deadline dueDate
	// lastDecrease is the time when the severity last decreased. It is set only in a record, and distinguishes between repeated
	// escalations to the same severity.
	lastDecrease string
}

var (
	suppressedState = state{status: statusSuppressed}
	// unconfirmedRecurrence is the state of a resolved Finding whose Recurred event the sink may have received.
	unconfirmedRecurrence = state{status: statusResolved}
)

type dueDate struct {
	date      string
	isOverdue bool
}

// isAfter orders by date, and puts the same date later once it has passed.
func (d dueDate) isAfter(other dueDate) bool {
	if d.date == other.date {
		return d.isOverdue && !other.isOverdue
	}
	return d.date > other.date
}

// stateOf returns the state of a Finding. The Stale and OutOfPolicy outcomes do not change the state, because the problem may still be
// present.
func stateOf(s *candorv1alpha1.FindingStatus) state {
	// PreviousOutcome is set only while a Finding is OutOfPolicy, or is Stale after it was resolved. It is the outcome from before.
	outcome := s.VerificationOutcome
	if outcome == candorv1alpha1.OutcomeOutOfPolicy || s.PreviousOutcome != "" {
		outcome = s.PreviousOutcome
	}
	condition := meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionSuppressed)
	current := state{status: string(s.Severity), recurrences: strconv.Itoa(int(s.TimesRecurred)), exploited: s.ExploitedDate}
	switch {
	case outcome == "": // the Finding has not been verified yet
		return state{}
	case verify.HasEnded(outcome):
		return state{status: statusResolved, recurrences: current.recurrences}
	case condition != nil && condition.Status == metav1.ConditionTrue:
		return suppressedState
	case condition != nil && condition.Reason == candorv1alpha1.ReasonSuppressionEnded:
		current.suppressionEnd = formatTime(condition.LastTransitionTime.Time)
	}
	overdue := meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionOverdue)
	if overdue != nil && overdue.Reason != candorv1alpha1.ReasonOnTime && current.isOpen() {
		current.deadline = dueDate{s.DueTime.UTC().Format(time.DateOnly), overdue.Status == metav1.ConditionTrue}
	}
	return current
}

func (s state) isNew() bool { return s == state{} }

func (s state) isOpen() bool { return s.rank() != findings.Unknown }

func (s state) isResolved() bool { return s.status == statusResolved }

func (s state) isOverdue() bool { return s.deadline.isOverdue }

func (s state) rank() findings.Rank { return findings.RankOf(s.status) }

// severity returns the severity of an open Finding, or an empty string for other states.
func (s state) severity() candorv1alpha1.Severity {
	if !s.isOpen() {
		return ""
	}
	return candorv1alpha1.Severity(s.status)
}

func allEvents(candorv1alpha1.EventType) bool { return true }

// eventSince is like eventBetween for f's current state. A resolved Finding that reopens with only other entries is a new problem, so it
// causes Created instead of Recurred.
func eventSince(known state, f *candorv1alpha1.Finding, isSubscribed func(candorv1alpha1.EventType) bool) candorv1alpha1.EventType {
	current := stateOf(&f.Status)
	if h := f.Spec.History; h != nil && h.ReopenedAsNew && known.isResolved() && current.isOpen() {
		known = state{}
	}
	endedSuppressed := current.isResolved() && previousStateOf(f) == suppressedState
	if endedSuppressed && known.isResolved() && known != unconfirmedRecurrence {
		return "" // the Finding was suppressed when it came back, so the sink received no recurrence that needs an end
	}
	return eventBetween(known, current, isSubscribed)
}

// eventBetween returns the most important event caused by a change in state from known to current. It considers only event types
// for which isSubscribed returns true. If there is no such event, the result is empty. A lower severity and the start of a suppression
// cause none.
func eventBetween(known, current state, isSubscribed func(candorv1alpha1.EventType) bool) candorv1alpha1.EventType {
	wasOpen, isOpen := known.isOpen(), current.isOpen()
	hasRecurred := current.recurrences != known.recurrences
	if !isOpen {
		// Of the changes to a state that is not open, only Resolved is an event here. If the Finding recurred and ended again between two
		// deliveries, only the count shows it.
		cameAndWent := known.status == statusResolved && hasRecurred
		hadProblem := wasOpen || cameAndWent
		if current.isResolved() && hadProblem && isSubscribed(candorv1alpha1.EventResolved) {
			return candorv1alpha1.EventResolved
		}
		return ""
	}

	wentAndCame := wasOpen && hasRecurred
	// A sink that subscribes to Exploited but not to Recurred must still learn that an exploited problem is back.
	isExploitBack := current.exploited != "" && hasRecurred
	isOverdueForLaterDeadline := current.isOverdue() && current.deadline.isAfter(known.deadline)
	hasBecomeOverdue := current.isOverdue() && !known.isOverdue()

	// The most important event comes first. The later ones also apply to a new Finding, for a sink that does not subscribe to Created.
	for _, change := range []struct {
		event       candorv1alpha1.EventType
		hasHappened bool
	}{
		{candorv1alpha1.EventCreated, known.status == ""},
		{candorv1alpha1.EventRecurred, known.status == statusResolved || wentAndCame},
		{candorv1alpha1.EventSuppressionEnded, known.status == statusSuppressed || current.suppressionEnd != known.suppressionEnd},
		{candorv1alpha1.EventEscalated, wasOpen && findings.RankOf(current.status) > findings.RankOf(known.status)},
		{candorv1alpha1.EventExploited, isExploitBack || current.exploited > known.exploited},
		{candorv1alpha1.EventOverdue, hasBecomeOverdue || isOverdueForLaterDeadline},
		{candorv1alpha1.EventDueSoon, !current.isOverdue() && current.deadline.isAfter(known.deadline)},
	} {
		if change.hasHappened && isSubscribed(change.event) {
			return change.event
		}
	}
	return ""
}
