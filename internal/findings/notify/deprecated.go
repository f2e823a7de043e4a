// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"math"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// MigrateFindingStatus converts a status that an earlier version stored. Delivered events are not sent again, and undelivered events
// remain due.
func MigrateFindingStatus(f *candorv1alpha1.Finding) {
	sinks, isMigrated := f.MigrateStatus()
	if !isMigrated {
		return
	}
	current := StateOf(&f.Status)
	f.Status.PreviousState = current
	for key, undelivered := range sinks {
		known := parseState(current)
		switch undelivered.Type {
		case candorv1alpha1.EventCreated:
			known = state{}
		case candorv1alpha1.EventEscalated:
			known.status = string(undelivered.PreviousSeverity)
		case candorv1alpha1.EventResolved:
			known.status = string(f.Status.Severity)
		case candorv1alpha1.EventRecurred:
			known = state{status: statusResolved}
		case candorv1alpha1.EventSuppressionEnded:
			known = state{status: statusSuppressed}
		}
		if f.Status.NotifiedStates == nil {
			f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
		}
		f.Status.NotifiedStates[key] = candorv1alpha1.NotifiedState(known.String())
	}
}

// migrateSinkStatus converts a status that an earlier version stored, so that the sink does not receive a second summary or budget
// notification.
func migrateSinkStatus(p *candorv1alpha1.SignalPolicy, status *candorv1alpha1.SinkStatus) {
	if !status.Migrate() {
		return
	}
	status.SummaryTime = metav1.NewTime(status.SummaryTime.Add(quietPeriod))
	if c := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted); c != nil && c.Status == metav1.ConditionTrue {
		status.BudgetExhaustedTime = c.LastTransitionTime
	}
}

// The following types add the deprecated keys that existing receivers read to the Webhook and CloudEvents formats.

type eventWithDeprecatedKeys struct {
	Event
	At    time.Time `json:"at"`
	Brief string    `json:"brief,omitempty"`
}

func (m Message) eventsWithDeprecatedKeys() []eventWithDeprecatedKeys {
	var events []eventWithDeprecatedKeys
	for _, e := range m.Events {
		if !e.isAboutEntries() {
			events = append(events, eventWithDeprecatedKeys{e, e.Time, e.counts})
		}
	}
	return events
}

type deprecatedKeys struct {
	At                  time.Time         `json:"at"`
	Muted               *int              `json:"muted,omitempty"`
	Since               time.Time         `json:"since,omitzero"`
	Changed             map[string]int    `json:"changed,omitempty"`
	ResolvedHeldPercent *int              `json:"resolvedHeldPercent,omitempty"`
	Spent               map[string]int64  `json:"spent,omitempty"`
	Budget              *deprecatedBudget `json:"budget,omitempty"`
	deprecatedBudgetKeys
}

type deprecatedBudget struct {
	candorv1alpha1.BudgetStatus
	deprecatedBudgetKeys
}

type deprecatedBudgetKeys struct {
	CostMicros int64        `json:"costMicros,omitempty"`
	NextFree   *metav1.Time `json:"nextFree,omitempty"`
}

func (m Message) deprecatedKeys() deprecatedKeys {
	keys := deprecatedKeys{At: m.Time}
	switch m.Kind {
	case KindSummary:
		keys.Muted = &m.Summary.Suppressed
	case KindBudgetExhausted:
		keys.deprecatedBudgetKeys = deprecatedBudgetKeys{m.Budget.Cost.Millionths(), m.Budget.ResetTime}
		keys.Budget = &deprecatedBudget{m.Budget.BudgetStatus, keys.deprecatedBudgetKeys}
	case KindDigest:
		d := m.Digest
		resolved, recurred := d.Changes[candorv1alpha1.EventResolved], d.Changes[candorv1alpha1.EventRecurred]
		keys.Muted, keys.Since = &d.Suppressed, m.Time.Add(-time.Duration(d.WindowSeconds)*time.Second)
		keys.Changed = map[string]int{
			"created": d.Changes[candorv1alpha1.EventCreated], "escalated": d.Changes[candorv1alpha1.EventEscalated], "resolved": resolved, "recurred": recurred,
		}
		if resolved+recurred > 0 {
			keys.ResolvedHeldPercent = new(int(math.Round(100 * float64(resolved) / float64(resolved+recurred))))
		}
		var usage candorv1alpha1.BudgetStatus
		if d.LLMUsage != nil {
			usage = *d.LLMUsage
		}
		keys.Spent = map[string]int64{"calls": usage.Calls, "tokens": usage.Tokens, "costMicros": usage.Cost.Millionths(), "shared": 0}
	}
	return keys
}

// addDeprecatedAnnotations adds the annotations that existing Alertmanager templates read.
func addDeprecatedAnnotations(annotations map[string]string, f *candorv1alpha1.Finding) {
	if counts := findings.Brief(f.Spec.Evidence); counts != "" {
		annotations["brief"] = counts
	}
}
