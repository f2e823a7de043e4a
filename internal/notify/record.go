// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Only this file encodes and decodes the values of a Finding's status.notifiedStates, and its status.previousState, which is a STATE:
//
//	STATE[;entries=TIME][;deferred=TIME[/TIME]]
//
// STATE is status/recurrences/suppressionEnd/exploited/deadline/lastDecrease, without trailing empty fields. Examples are "HIGH/0",
// "Resolved/0", "Suppressed" and "HIGH/0/2026-03-01T12:00:00Z/2026-02-27/2026-03-08!", where "!" marks the deadline as overdue. Idempotency
// keys hash this text, so it must not change.
//
// The first TIME after "deferred=" is the time of the deferral. The second is the sink's position before it, and is missing if the Finding
// was new to the sink.
const (
	statusResolved   = "Resolved"
	statusSuppressed = "Suppressed"
	overdueMark      = "!"
	entriesPrefix    = ";entries="
	deferralPrefix   = ";deferred="
)

// record is what a Finding stores for one sink. A missing record is not a zero state: without one, the sink's summary can stand for the
// Finding, whereas the zero state means that the sink has confirmed no event about it.
type record struct {
	// state is the last state that the sink was notified about.
	state state
	// entriesTime is the time up to which the sink was notified of changes to the Finding's entries, or zero.
	entriesTime time.Time
	deferral    deferral
}

// deferral records that a Finding has changes for a chat sink's next daily message. recipient.track drops a deferral that is older than
// the last daily message, so that message need not remove it from the Finding.
type deferral struct {
	// notified is the sink's position before these changes.
	notified position
	// time is when the first of them was deferred.
	time time.Time
}

func (d deferral) isSet() bool { return !d.time.IsZero() }

func parseRecord(stored candorv1alpha1.NotifiedState) record {
	text, deferralText, isDeferred := strings.Cut(string(stored), deferralPrefix)
	stateText, entriesText, _ := strings.Cut(text, entriesPrefix)
	r := record{state: parseState(candorv1alpha1.NotifiedState(stateText)), entriesTime: parseTime(entriesText)}
	if isDeferred {
		deferred, notified, wasNotified := strings.Cut(deferralText, "/")
		r.deferral = deferral{time: parseTime(deferred), notified: position{isNew: !wasNotified, time: parseTime(notified)}}
	}
	return r
}

func (r record) format() candorv1alpha1.NotifiedState {
	text := string(r.state.format())
	if !r.entriesTime.IsZero() {
		text += entriesPrefix + formatTime(r.entriesTime)
	}
	if r.deferral.isSet() {
		text += deferralPrefix + formatTime(r.deferral.time)
	}
	if r.deferral.isSet() && !r.deferral.notified.isNew {
		text += "/" + formatTime(r.deferral.notified.time)
	}
	return candorv1alpha1.NotifiedState(text)
}

func parseState(stored candorv1alpha1.NotifiedState) state {
	var s state
	rest := string(stored)
	for _, field := range [...]*string{&s.status, &s.recurrences, &s.suppressionEnd, &s.exploited, &s.deadline.date, &s.lastDecrease} {
		*field, rest, _ = strings.Cut(rest, "/")
	}
	s.deadline.date, s.deadline.isOverdue = strings.CutSuffix(s.deadline.date, overdueMark)
	return s
}

func (s state) format() candorv1alpha1.NotifiedState {
	due := s.deadline.date
	if s.deadline.isOverdue {
		due += overdueMark
	}
	text := strings.Join([]string{s.status, s.recurrences, s.suppressionEnd, s.exploited, due, s.lastDecrease}, "/")
	return candorv1alpha1.NotifiedState(strings.TrimRight(text, "/"))
}

// StateOf returns the stored form of a Finding's current state.
func StateOf(s *candorv1alpha1.FindingStatus) candorv1alpha1.NotifiedState {
	return stateOf(s).format()
}

func previousStateOf(f *candorv1alpha1.Finding) state { return parseState(f.Status.PreviousState) }

// suppressedPosition is the point up to which a sink has received the Suppressed events about a Finding. It is stored as ENTRIES/RULES,
// under a key of its own in status.notifiedStates.
type suppressedPosition struct {
	// entries is a time in the Finding's history.
	entries time.Time
	// rules is the creation time of the newest Suppression. It is needed because a Suppression that matches only IDs that are already hidden
	// leaves no trace in the history.
	rules time.Time
}

func parseSuppressedPosition(stored candorv1alpha1.NotifiedState) suppressedPosition {
	entries, rules, _ := strings.Cut(string(stored), "/")
	return suppressedPosition{parseTime(entries), parseTime(rules)}
}

func (p suppressedPosition) format() candorv1alpha1.NotifiedState {
	return candorv1alpha1.NotifiedState(formatTime(p.entries) + "/" + formatTime(p.rules))
}

// parseTime returns the zero time if text is empty or invalid.
func parseTime(text string) time.Time {
	if text == "" {
		return time.Time{} // an error would be allocated for each Finding
	}
	parsed, _ := time.Parse(time.RFC3339, text)
	return parsed
}
