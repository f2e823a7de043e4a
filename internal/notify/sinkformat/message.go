// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sinkformat defines the content of notifications, and encodes it for each type of sink. Package notify decides what to send.
//
// Messages contain names, numbers and the evidence summary, but no LLM output. Some strings, such as image names, come from third parties,
// so each format must escape every string. Slack and Teams share their wording, which is in Message.describe.
package sinkformat

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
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
	// KindGreeting is the first message to a chat sink whose summary must wait or is empty.
	KindGreeting Kind = "Greeting"
	// KindUpdates has proposed image updates, or alarms. A program that knows only the former finds an empty list of them.
	KindUpdates Kind = "Updates"
	// KindDeletedNamespaces stands for the Resolved events that a program may have missed, because the manager was down.
	KindDeletedNamespaces Kind = "DeletedNamespaces"
	// KindAlerts has the alerts that stand for Findings, budgets and alarms in Alertmanager.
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
	// OwnerNamespaces lists the namespaces in which the owners that the Sink names have Findings. Only chat and mail use it, for commands.
	OwnerNamespaces []string
	// Key is the idempotency key, which stays the same if the message is sent again.
	Key  string
	Time time.Time
	// Page is the address of the shared page, if there is one.
	Page pageurl.Base
	// Runbooks is the URL of the directory with the runbooks. It can be empty.
	Runbooks string

	// Of the following fields, only the one that corresponds to Kind is set. The digest of a chat sink can also have Events.
	Events  []Event
	Summary *Summary
	Digest  *Digest
	Budget  *ExhaustedBudget
	Alerts  []Alert
	Updates []Update
	Alarms  []Alarm

	// DeletedNamespaces is set for KindDeletedNamespaces.
	DeletedNamespaces []DeletedNamespace

	// News is set only for chat sinks, in addition to Events or Digest. A message of KindDigest without a Digest is the daily message.
	News []NewsLine
	// OmitsChanges is true if a daily message lacks its News and Events, because the Findings could not be read in time.
	OmitsChanges bool
	// Overview and Steps are set only for chat sinks, in addition to Summary or Digest. The daily message can also have Steps.
	Overview *Overview
	Steps    []Todo
	// EarlierSteps is the number of steps that other parts of a divided message have before these.
	EarlierSteps int
	// PostponedSteps is the number of changed steps that are left to the next daily message.
	PostponedSteps int
	// IsShortened is true if the sink has rejected the message, which cannot be divided. See CanShorten.
	IsShortened bool
	// Advice has the next step for the Findings in News whose image has no proposal, by the Finding's UID.
	Advice map[types.UID]nextstep.Sentences
	// ReadySteps has the pull requests that are ready to merge, and that remove an ID whose deadline is in News, by the Finding's UID.
	ReadySteps map[types.UID]*nextstep.Step
}

// IsEmpty reports whether m has no content. Empty messages do not need to be sent.
func (m Message) IsEmpty() bool {
	hasOverview := m.Overview != nil && !m.Overview.isEmpty()
	if hasOverview || len(m.News) > 0 || len(m.Steps) > 0 || m.OmitsChanges {
		return false
	}
	switch m.Kind {
	case KindSummary:
		return m.Summary.Open == 0
	case KindDigest:
		return len(m.Events) == 0 && (m.Digest == nil || m.Digest.isEmpty())
	case KindEntries:
		return !slices.ContainsFunc(m.Events, func(e Event) bool { return len(e.Entries)+len(e.NewExploits) > 0 })
	case KindEvents: // the first of several messages has the news about all events
		return !slices.ContainsFunc(m.Events, func(e Event) bool { return !e.IsInNews })
	default:
		return false
	}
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
	// Unconfirmed is true in a Resolved event if the scanner may not have read the new image's system packages. That counts as no fix.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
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
	// Key is the idempotency key, which stays the same if the event is sent again.
	Key string `json:"key"`
	// Time is the time of the change.
	Time time.Time `json:"time"`

	Type candorv1alpha1.EventType `json:"-"`
	// Entries lists the changed IDs, and OmittedEntries counts the rest.
	Entries        []EntryChange `json:"-"`
	OmittedEntries int           `json:"-"`
	// NewExploits lists the exploits that are new to an Alertmanager sink. Each becomes an alert of its own.
	NewExploits []EntryChange `json:"-"`
	// EntriesUpgrade describes the first step of the plan that concerns the changed IDs.
	EntriesUpgrade string `json:"-"`
	// IsInNews is true if the message's News says everything about the event.
	IsInNews bool `json:"-"`
}

// IsAboutEntries reports whether only the Finding's entries have changed.
func (e Event) IsAboutEntries() bool {
	return e.Type == candorv1alpha1.EventNewEntries || e.Type == candorv1alpha1.EventFixAvailable || e.Type == candorv1alpha1.EventEntriesFixed
}

// DeletedNamespace is a namespace whose Findings from before Time have ended.
type DeletedNamespace struct {
	Name string    `json:"name"`
	Time time.Time `json:"time"`
}

// Resource identifies the resource that a Finding refers to.
type Resource struct {
	// Namespace is set only in the messages of a ClusterSignalPolicy, and only if the resource has a namespace.
	Namespace string `json:"namespace,omitempty"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Container string `json:"container,omitempty"`
}
