// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxFindings is the maximum number of events that addEvents puts into one message.
	maxFindings = 10000
	// maxEvents and maxChanges limit the events about whole Findings and the changed entries in a Webhook or CloudEvents message. A
	// change counts once for each Finding. maxIDs limits the distinct IDs, which take more space.
	maxEvents, maxChanges, maxIDs = 200, 10000, 2000
	// maxSummary is the maximum length of a Finding's summary in a message, in bytes.
	maxSummary = 1024
)

// Message is a notification, together with what its delivery changes.
type Message struct {
	sinkformat.Message
	// pending holds the events whose delivery is recorded in the Findings.
	pending []pendingEvent
	// receipt holds what the delivery sets in the sink's status.
	receipt candorv1alpha1.SinkStatus
	// stepRecords holds the steps that the delivery records in the sink's status. If liveSubjects is set, the records of all other subjects
	// are removed.
	stepRecords  stepRecords
	liveSubjects sets.Set[string]
	// announcing is set if the sink's status records the lines in News.
	announcing announcing
	// division is set if the message is a part of one that the sink has rejected as too large.
	division *division
	// isFirst is true if a chat sink has accepted no message yet.
	isFirst bool
}

// pendingEvent is a change to a Finding that a sink has not received.
type pendingEvent struct {
	sinkformat.Event
	// known is the last state that the sink was notified about. current is the current state of the Finding.
	known, current state
	// source is the cached Finding.
	source *candorv1alpha1.Finding
	// entriesSince is the time after which entries have changed. It is zero if none has.
	entriesSince time.Time
	// omitsReturned is true if the sink assumes that the IDs that have returned were never gone.
	omitsReturned bool
	// deferral is set if the Finding has changes for the next daily message.
	deferral deferral
	// stateKey is the key in status.notifiedStates under which the delivery is recorded.
	stateKey string
	// suppressedUntil is set if the event covers the Finding's suppressed entries between two positions, instead of its state.
	suppressedSince, suppressedUntil suppressedPosition
}

func (r *recipient) newEvent(f *candorv1alpha1.Finding, event candorv1alpha1.EventType, known, current state) pendingEvent {
	source := f.Spec.Source
	e := pendingEvent{known: known, current: current, source: f, stateKey: r.key}
	e.Event = sinkformat.Event{
		Kind: "Finding" + string(event), Cluster: r.Cluster, Namespace: f.Namespace, Finding: f.Name, UID: f.UID,
		Severity: f.Status.Severity, PreviousSeverity: known.severity(), Outcome: f.Status.VerificationOutcome, TimesRecurred: f.Status.TimesRecurred,
		Provider: findings.Clean(source.Provider, findings.MaxKind),
		Resource: r.resourceOf(f),
		Summary:  findings.Clean(f.Spec.Summary, maxSummary), Fingerprint: f.Status.Fingerprint,
		Key:  hash(string(f.UID), r.policyID(), r.Sink.Name, string(record{state: current, entriesTime: EntriesTime(f)}.format())),
		Time: f.Status.LastChangeTime.UTC(), Type: event,
		Owner: f.Owner(), URL: r.Page.Finding(f.Namespace, f.Name),
	}
	// A Finding can reach the same severity more than once, and a sink would drop the second event as a duplicate if the keys were equal.
	if event == candorv1alpha1.EventEscalated {
		e.Key = hash(e.Key, known.lastDecrease)
	}
	if event == candorv1alpha1.EventResolved {
		e.Unconfirmed = f.Spec.Tracking.UnconfirmedRemoval
		return e
	}
	if !f.Status.DueTime.IsZero() {
		due := f.Status.DueTime.UTC()
		e.DueTime = &due
	}
	if f.Spec.Evidence != nil {
		for _, v := range f.Spec.Evidence.Exploited {
			// An Exploited event names only the exploits that are new to the sink. After a recurrence, all of them are.
			isNewToSink := v.DateAdded > known.exploited || current.recurrences != known.recurrences
			if event != candorv1alpha1.EventExploited || isNewToSink {
				e.Exploited = append(e.Exploited, v.ID)
			}
		}
		// The total includes the exploits that the Finding does not list. If a listed one is too old for this event, those are too.
		if len(e.Exploited) == len(f.Spec.Evidence.Exploited) {
			e.ExploitedTotal = f.Spec.Evidence.ExploitedTotal
		}
	}
	return e
}

func (r *recipient) resourceOf(f *candorv1alpha1.Finding) sinkformat.Resource {
	source := f.Spec.Source
	return sinkformat.Resource{
		Namespace: r.resourceNamespace(f), Kind: findings.Clean(source.Kind, findings.MaxKind),
		Name: findings.Clean(source.Name, findings.MaxName), Container: findings.Clean(source.Container, findings.MaxName),
	}
}

// newMessage returns an empty message. The idempotency key is derived from the values in key, so those values must uniquely identify the
// content that the caller adds to the message.
func (r *recipient) newMessage(kind sinkformat.Kind, key ...string) Message {
	return Message{Message: sinkformat.Message{
		Kind: kind, Cluster: r.Cluster, Namespace: r.Policy.Namespace, Policy: r.Policy.Name, Sink: r.Sink, Time: r.now.UTC(),
		Key: hash(append(key, string(r.Policy.UID), r.Sink.Name, string(kind))...), Page: r.Page, Runbooks: r.Runbooks,
	}}
}

// storeSilent records the events that announce nothing, and returns the others.
func (r *recipient) storeSilent(p *Plan, events []pendingEvent) []pendingEvent {
	for _, e := range events {
		if e.isSilent() {
			p.store(r.now, e)
		}
	}
	return slices.DeleteFunc(events, pendingEvent.isSilent)
}

// addEvents puts events into as few messages as the sink's format allows. Chat uses it only for Suppressed events, and addNews for the
// other changes that it receives at once.
func (r *recipient) addEvents(p *Plan, events []pendingEvent) {
	format := sinkformat.FormatOf(r.Sink)
	// CloudEvents and the sink of spec.webhook expect one request for each event about a whole Finding, unlike a Webhook in spec.sinks.
	// Events about entries share a message in every format.
	isSingle := format.IsSingle || r.Sink.Name == candorv1alpha1.WebhookSinkName
	var batches [][]pendingEvent
	var batch []pendingEvent
	listed, changes, ids := 0, 0, sets.New[string]()
	for _, e := range r.storeSilent(p, events) {
		if isSingle && !e.IsAboutEntries() {
			batches = append(batches, []pendingEvent{e})
			continue
		}
		isTooLong := listed == maxEvents || changes+len(e.Entries) > maxChanges || len(ids)+len(e.Entries) > maxIDs
		// Only a complete format lists every event and entry. The others shorten their lists, so only maxFindings limits them.
		isFull := format.IsComplete && isTooLong
		if isFull || len(batch) == maxFindings {
			batches, batch, listed, changes, ids = append(batches, batch), nil, 0, 0, sets.New[string]()
		}
		for _, c := range e.Entries {
			ids.Insert(c.ID)
		}
		batch, changes = append(batch, e), changes+len(e.Entries)
		if !e.IsAboutEntries() {
			listed++
		}
	}
	for _, batch := range append(batches, batch) {
		if len(batch) > 0 {
			p.add(r.newMessage(sinkformat.KindEvents).withEvents(batch))
		}
	}
}

// withEvents returns m with the events, which must not be empty. It replaces m's key, and its kind with KindEntries if all events are
// about entries, or else with KindEvents.
func (m Message) withEvents(events []pendingEvent) Message {
	m.Kind, m.pending, m.Key = sinkformat.KindEntries, events, events[0].Key
	m.Events = make([]sinkformat.Event, len(events))
	for i, e := range events {
		m.Events[i] = e.Event
	}
	if slices.ContainsFunc(events, func(e pendingEvent) bool { return !e.IsAboutEntries() }) {
		m.Kind = sinkformat.KindEvents
	}
	if len(events) > 1 {
		keys := make([]string, len(events))
		for i, event := range events {
			keys[i] = event.Key
		}
		m.Key = hash(keys...)
	}
	return m
}

// Record marks m as delivered in the sink's status. A time that is zero in the receipt keeps its stored value. It is also called
// for an empty message, which is never sent, and for a dispensable one that the sink has rejected.
func (m Message) Record(status *candorv1alpha1.SinkStatus) {
	status.Alarms = m.recordAlarms(status.Alarms)
	status.GreetingTime = cmp.Or(m.receipt.GreetingTime, status.GreetingTime)
	status.SummaryTime = cmp.Or(m.receipt.SummaryTime, status.SummaryTime)
	status.LastDigestTime = cmp.Or(m.receipt.LastDigestTime, status.LastDigestTime)
	status.DeadlinesTime = cmp.Or(m.receipt.DeadlinesTime, status.DeadlinesTime)
	status.FixesStartTime = cmp.Or(m.receipt.FixesStartTime, status.FixesStartTime)
	status.ChecksStartTime = cmp.Or(m.receipt.ChecksStartTime, status.ChecksStartTime)
	status.DeletedNamespacesTime = cmp.Or(m.receipt.DeletedNamespacesTime, status.DeletedNamespacesTime)
	status.BudgetExhaustedTime = cmp.Or(m.receipt.BudgetExhaustedTime, status.BudgetExhaustedTime)
	status.SuppressedEventsStartTime = cmp.Or(m.receipt.SuppressedEventsStartTime, status.SuppressedEventsStartTime)
	status.NotifiedSteps = m.recordSteps(status.NotifiedSteps)
	if !m.receipt.LastOverviewTime.IsZero() { // An overview without concerns has an empty hash, which must replace the stored one.
		status.LastOverviewTime = m.receipt.LastOverviewTime
		status.ConcernsHash = m.receipt.ConcernsHash
	}

	status.Announcements = slices.Concat(status.Announcements, m.receipt.Announcements)
	isSentDigest := m.Kind == sinkformat.KindDigest && !m.IsEmpty()
	// Announcements expire only with a message, so that they outlast an outage, and their expiry costs no write of its own.
	if m.IsAnnouncement() || isSentDigest {
		status.Announcements = newerThan(status.Announcements, announcementLifetime, m.Time)
	}
	if m.IsAnnouncement() {
		status.Announcements = limitAnnouncements(append(status.Announcements, m.announcements()...), m.announcing.maxBytes)
	}
}

// FindingState identifies a Finding and the state to store in its status.notifiedStates field.
type FindingState struct {
	Namespace string
	Name      string
	UID       types.UID
	Key       string
	State     candorv1alpha1.NotifiedState
}

// StatesAfterDelivery returns the notified state to store for each Finding once m has been delivered.
func (m Message) StatesAfterDelivery() []FindingState {
	var states []FindingState
	for _, e := range m.pending {
		states = append(states, e.stateAfter(m.Time))
	}
	return states
}

// stateAfter returns the value to store once the sink has received e.
func (e pendingEvent) stateAfter(now time.Time) FindingState {
	if e.isAboutSuppressions() {
		return newFindingState(e.source, e.stateKey, e.suppressedUntil.format())
	}
	// The record keeps what the sink knows from held IDs, so that their return is no event.
	current := keepHeld(e.known, e.current, e.source, now)
	switch {
	case !current.isOpen():
		// Only an open Finding can be escalated, so no other needs lastDecrease.
	case current.rank() < e.known.rank():
		current.lastDecrease = formatTime(e.Time)
	default:
		current.lastDecrease = e.known.lastDecrease
	}
	return newFindingState(e.source, e.stateKey, record{current, EntriesTime(e.source), e.deferral}.format())
}

func (e pendingEvent) isAboutSuppressions() bool { return !e.suppressedUntil.entries.IsZero() }

func newFindingState(f *candorv1alpha1.Finding, key string, value candorv1alpha1.NotifiedState) FindingState {
	return FindingState{f.Namespace, f.Name, f.UID, key, value}
}

func hash(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}
