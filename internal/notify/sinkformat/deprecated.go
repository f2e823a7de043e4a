// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// The following types add the deprecated keys that existing receivers read to the Webhook and CloudEvents formats.

type eventWithDeprecatedKeys struct {
	Event
	At    time.Time `json:"at"`
	Brief string    `json:"brief,omitempty"`
}

func (m Message) eventsWithDeprecatedKeys() []eventWithDeprecatedKeys {
	var events []eventWithDeprecatedKeys
	for _, e := range m.Events {
		if !e.IsAboutEntries() {
			events = append(events, eventWithDeprecatedKeys{e, e.Time, e.Counts})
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
