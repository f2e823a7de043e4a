// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pageurl"
)

const (
	// maxFindings is the maximum number of Findings that one message is about.
	maxFindings = 10000
	// maxEvents and maxChanges limit the events and the changed entries in a message in the Webhook or CloudEvents format. A change counts
	// once for each Finding. maxIDs limits the distinct IDs, which take more space.
	maxEvents, maxChanges, maxIDs = 200, 10000, 2000
	// maxSummary is the maximum length of a Finding's summary in a message, in bytes.
	maxSummary = 1024
)

// Kind identifies the type of content in a message.
type Kind string

// Kinds of messages.
const (
	KindEvents          Kind = "Events"
	KindSummary         Kind = "Summary"
	KindDigest          Kind = "Digest"
	KindBudgetExhausted Kind = "BudgetExhausted"
	// KindEntries is like KindEvents if only the entries of the Findings have changed.
	KindEntries Kind = "Entries"
	// KindUpdates has proposed image updates.
	KindUpdates Kind = "Updates"
	// KindAlerts has the alerts that stand for Findings and budgets in Alertmanager.
	KindAlerts Kind = "Alerts"
)

// Message is the content of one HTTP request to a sink.
type Message struct {
	Kind    Kind
	Cluster string
	// Namespace is empty if Policy names a ClusterSignalPolicy.
	Namespace string
	Policy    string
	Sink      candorv1alpha1.Sink
	// Key is the idempotency key, which stays the same if the message is sent again.
	Key  string
	Time time.Time
	// page is the address of the shared page, if there is one.
	page pageurl.Base

	// Of the following fields, only the one that corresponds to Kind is set.
	Events  []Event
	Summary *Summary
	Digest  *Digest
	Budget  *ExhaustedBudget
	Alerts  []Alert
	Updates []Update

	// replacesDigest is true if this message is sent instead of a scheduled digest.
	replacesDigest bool
	// startsSuppressedEvents is true if the sink receives Suppressed events from this message on.
	startsSuppressedEvents bool
}

// Event is a change to a Finding. Its JSON encoding is part of the Webhook and CloudEvents formats.
type Event struct {
	// Kind is the event type prefixed with "Finding", such as "FindingCreated".
	Kind      string                  `json:"kind"`
	Cluster   string                  `json:"cluster,omitempty"`
	Namespace string                  `json:"namespace"`
	Finding   string                  `json:"finding"`
	UID       types.UID               `json:"uid"`
	Severity  candorv1alpha1.Severity `json:"severity"`
	// PreviousSeverity is the last severity that the sink was notified about.
	PreviousSeverity candorv1alpha1.Severity `json:"previousSeverity,omitempty"`
	Outcome          candorv1alpha1.Outcome  `json:"outcome"`
	TimesRecurred    int32                   `json:"timesRecurred"`
	Provider         string                  `json:"provider"`
	Resource         Resource                `json:"resource"`
	Summary          string                  `json:"summary"`
	Fingerprint      string                  `json:"fingerprint,omitempty"`
	// Exploited lists the vulnerabilities with known exploits. In an Exploited event, the list contains only the vulnerabilities added to
	// the KEV catalog since the last notification.
	Exploited []string `json:"exploited,omitempty"`
	// ExploitedTotal is the number of the Finding's vulnerabilities with known exploits. It is set only if Exploited may be incomplete.
	ExploitedTotal int32 `json:"exploitedTotal,omitempty"`
	// DueTime is the time by which the problem should be resolved.
	DueTime *time.Time `json:"dueTime,omitempty"`
	// Upgrade describes the first step of the Finding's upgrade plan.
	Upgrade string `json:"upgrade,omitempty"`
	// Inherited is true if the event is about a known image under a new name.
	Inherited bool `json:"inherited,omitempty"`
	// Owner is the Finding's owner, if it has one.
	Owner string `json:"owner,omitempty"`
	// Reassigned is true if a Created event is about an existing Finding whose owner has changed from PreviousOwner, which can be empty.
	Reassigned    bool   `json:"reassigned,omitempty"`
	PreviousOwner string `json:"previousOwner,omitempty"`
	// URL is the address of the Finding on the shared page, if there is one.
	URL string `json:"url,omitempty"`
	// Suppressed is set in a Suppressed event.
	Suppressed *SuppressedEntries `json:"suppressed,omitempty"`
	// entriesUpgrade describes the first step of the plan that concerns the changed entries.
	entriesUpgrade string
	// Key is the idempotency key, which stays the same if the event is sent again.
	Key string `json:"key"`
	// Time is the time of the change.
	Time time.Time `json:"time"`

	Type candorv1alpha1.EventType `json:"-"`
	// NotifiedState is the last state that the sink was notified about. State is the current state of the Finding.
	NotifiedState candorv1alpha1.NotifiedState `json:"-"`
	State         candorv1alpha1.NotifiedState `json:"-"`
	// counts is the number of entries by severity, such as "2 critical, 3 high".
	counts string
	// source is the cached Finding.
	source *candorv1alpha1.Finding
	// entriesSince is set if entries have changed. Those that changed after this time are in entries, or are counted in omittedEntries.
	entriesSince   time.Time
	entries        []EntryChange
	omittedEntries int
	// omitsReturned is true if the sink assumes that the IDs that have returned were never gone.
	omitsReturned bool
	// lessSevereSince is set in an Escalated event that may only undo a decrease. The sink knows the IDs from before this time.
	lessSevereSince time.Time
	// stateKey is the key in status.notifiedStates under which the delivery is recorded.
	stateKey string
	// suppressedUntil is set if the event covers the Finding's suppressed entries between two positions, instead of its state.
	suppressedSince, suppressedUntil suppressedPosition
}

// Resource identifies the resource that a Finding refers to.
type Resource struct {
	// Namespace is set only in the messages of a ClusterSignalPolicy, and only if the resource has a namespace.
	Namespace string `json:"namespace,omitempty"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Container string `json:"container,omitempty"`
}

func (t Target) newEvent(f *candorv1alpha1.Finding, event candorv1alpha1.EventType, known, state candorv1alpha1.NotifiedState) Event {
	source := f.Spec.Source
	e := Event{
		Kind: "Finding" + string(event), Cluster: t.Cluster, Namespace: f.Namespace, Finding: f.Name, UID: f.UID,
		Severity: f.Status.Severity, PreviousSeverity: parseSeverity(known), Outcome: f.Status.VerificationOutcome, TimesRecurred: f.Status.TimesRecurred,
		Provider: findings.Clean(source.Provider, findings.MaxKind),
		Resource: Resource{
			Namespace: t.resourceNamespace(f), Kind: findings.Clean(source.Kind, findings.MaxKind),
			Name: findings.Clean(source.Name, findings.MaxName), Container: findings.Clean(source.Container, findings.MaxName),
		},
		Summary: findings.Clean(f.Spec.Summary, maxSummary), Fingerprint: f.Status.Fingerprint,
		Key: hash(string(f.UID), t.policyID(), t.Sink.Name, string(withEntriesTime(state, EntriesTime(f)))), source: f,
		Time: f.Status.LastChangeTime.UTC(), Type: event, NotifiedState: known, State: state, counts: findings.Brief(f.Spec.Evidence),
		stateKey: StateKey(t.Policy, t.Sink.Name), Owner: f.Owner(), URL: t.Page.Finding(f.Namespace, f.Name),
	}
	if event == candorv1alpha1.EventEscalated { // a Finding can reach the same severity more than once
		e.Key = hash(e.Key, parseState(known).lastDecrease)
	}
	if event == candorv1alpha1.EventResolved {
		return e
	}
	if !f.Status.DueTime.IsZero() {
		due := f.Status.DueTime.UTC()
		e.DueTime = &due
	}
	if f.Spec.Evidence != nil {
		for _, v := range f.Spec.Evidence.Exploited {
			last := parseState(known)
			if event != candorv1alpha1.EventExploited || v.DateAdded > last.exploited || parseState(state).recurrences != last.recurrences {
				e.Exploited = append(e.Exploited, v.ID)
			}
		}
		if len(e.Exploited) == len(f.Spec.Evidence.Exploited) { // otherwise, the omitted vulnerabilities are too old for this event
			e.ExploitedTotal = f.Spec.Evidence.ExploitedTotal
		}
	}
	return e
}

// newMessage returns an empty message. The idempotency key is derived from the values in key, so those values must uniquely identify the
// content that the caller adds to the message.
func (t Target) newMessage(kind Kind, now time.Time, key ...string) Message {
	return Message{
		Kind: kind, Cluster: t.Cluster, Namespace: t.Policy.Namespace, Policy: t.Policy.Name, Sink: t.Sink, Time: now.UTC(),
		Key: hash(append(key, string(t.Policy.UID), t.Sink.Name, string(kind))...), page: t.Page,
	}
}

// eventMessages puts events into as few messages as the sink's format allows. Silent events come last, in a message that is empty.
func (t Target) eventMessages(events []Event, now time.Time) []Message {
	format := FormatOf(t.Sink)
	isSingle := format.isSingle || t.Sink.Name == candorv1alpha1.WebhookSinkName
	var batches [][]Event
	var batch, silent []Event
	listed, changes, ids := 0, 0, sets.New[string]()
	for _, e := range events {
		if e.isSilent() {
			silent = append(silent, e)
			continue
		}
		if isSingle && !e.isAboutEntries() {
			batches = append(batches, []Event{e})
			continue
		}
		isTooLong := listed == maxEvents || changes+len(e.entries) > maxChanges || len(ids)+len(e.entries) > maxIDs
		isFull := format.isComplete && isTooLong
		if isFull || len(batch) == maxFindings {
			batches, batch, listed, changes, ids = append(batches, batch), nil, 0, 0, sets.New[string]()
		}
		for _, c := range e.entries {
			ids.Insert(c.ID)
		}
		batch, changes = append(batch, e), changes+len(e.entries)
		if !e.isAboutEntries() {
			listed++
		}
	}
	var messages []Message
	for _, batch := range append(batches, batch, silent) {
		if len(batch) > 0 {
			messages = append(messages, t.newMessage(KindEvents, now).withEvents(batch))
		}
	}
	return messages
}

func (m Message) withEvents(events []Event) Message {
	m.Kind, m.Events, m.Key = KindEntries, events, events[0].Key
	if slices.ContainsFunc(events, func(e Event) bool { return !e.isAboutEntries() }) {
		m.Kind = KindEvents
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

// Split divides m's events evenly between two messages. It returns nil if m has fewer than two events.
func (m Message) Split() []Message {
	if len(m.Events) < 2 {
		return nil
	}
	middle := len(m.Events) / 2
	return []Message{m.withEvents(m.Events[:middle]), m.withEvents(m.Events[middle:])}
}

// IsEmpty reports whether m has no content. Empty messages do not need to be sent.
func (m Message) IsEmpty() bool {
	switch m.Kind {
	case KindSummary:
		return m.Summary.Open == 0
	case KindDigest:
		return m.Digest.isEmpty()
	case KindEntries:
		return !slices.ContainsFunc(m.Events, func(e Event) bool { return len(e.entries) > 0 })
	default:
		return false
	}
}

// Record marks m as delivered in the sink's status.
func (m Message) Record(status *candorv1alpha1.SinkStatus) {
	now := metav1.NewTime(m.Time)
	if m.replacesDigest {
		status.LastDigestTime = now
	}
	if m.startsSuppressedEvents {
		status.SuppressedEventsStartTime = now
	}
	switch m.Kind {
	case KindSummary:
		status.SummaryTime, status.LastDigestTime = now, now
	case KindDigest:
		status.LastDigestTime = now
	case KindBudgetExhausted:
		status.BudgetExhaustedTime = metav1.NewTime(m.Budget.ExhaustedTime)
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

func (e Event) stateToStore(state candorv1alpha1.NotifiedState) FindingState {
	return FindingState{e.Namespace, e.Finding, e.UID, e.stateKey, state}
}

// StatesAfterDelivery returns the notified state to store for each Finding once m has been delivered.
func (m Message) StatesAfterDelivery() []FindingState {
	var states []FindingState
	for _, e := range m.Events {
		if !e.suppressedUntil.entries.IsZero() {
			states = append(states, e.stateToStore(candorv1alpha1.NotifiedState(e.suppressedUntil.String())))
			continue
		}
		known, current := parseState(e.NotifiedState), parseState(e.State)
		if current.severity() != "" {
			current.lastDecrease = known.lastDecrease
			if findings.RankOf(current.status) < findings.RankOf(known.status) {
				current.lastDecrease = formatTime(e.Time)
			}
		}
		state := withEntriesTime(candorv1alpha1.NotifiedState(current.String()), EntriesTime(e.source))
		states = append(states, e.stateToStore(state))
	}
	return states
}

func hash(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}
