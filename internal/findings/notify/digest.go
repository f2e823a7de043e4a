// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Summary counts the open Findings that are relevant to a sink.
type Summary struct {
	// Open is the number of open Findings, excluding suppressed ones.
	Open       int                             `json:"open"`
	BySeverity map[candorv1alpha1.Severity]int `json:"bySeverity"`
	Suppressed int                             `json:"suppressed"`
	// Exploited is the number of open Findings with known exploits. Overdue is the number of open Findings whose deadline has passed.
	Exploited int `json:"exploited,omitempty"`
	Overdue   int `json:"overdue,omitempty"`
}

// Digest contains a Summary and the changes since the previous digest.
type Digest struct {
	Summary
	WindowSeconds int64 `json:"windowSeconds"`
	// StillPresent, Recurred, Resolved and Stale count the unsuppressed Findings by outcome. Resolved includes Findings whose workload was
	// deleted.
	StillPresent int `json:"stillPresent"`
	Recurred     int `json:"recurred"`
	Resolved     int `json:"resolved"`
	Stale        int `json:"stale"`
	// Changes holds the number of changes for each event type.
	Changes map[candorv1alpha1.EventType]int `json:"changes"`
	// Entries counts the IDs in the Findings.
	Entries EntryCounts `json:"entryCounts"`
	// LLMUsage is the LLM usage in the current budget window. That window can differ from the digest period.
	LLMUsage *candorv1alpha1.BudgetStatus `json:"llmUsage,omitempty"`
}

// EntryCounts counts unsuppressed IDs, such as CVEs. An ID counts once for each Finding.
type EntryCounts struct {
	// New and Fixed cover the time since the previous digest. New includes IDs that have returned.
	New   int `json:"new"`
	Fixed int `json:"fixed"`
	// Overdue is the number of open IDs whose deadline has passed.
	Overdue int `json:"overdue"`
}

// ExhaustedBudget describes the LLM usage of a namespace whose budget is exhausted.
type ExhaustedBudget struct {
	ExhaustedTime time.Time `json:"exhaustedTime"`
	candorv1alpha1.BudgetStatus
}

func (t Target) summarize(findings []*candorv1alpha1.Finding) Summary {
	s := Summary{BySeverity: map[candorv1alpha1.Severity]int{}}
	for _, f := range findings {
		switch {
		case !t.isRelevant(f) || !verify.IsOpen(f.Status.VerificationOutcome):
		case isSuppressed(f):
			s.Suppressed++
		default:
			s.Open++
			s.BySeverity[f.Status.Severity]++
			if f.Status.ExploitedDate != "" {
				s.Exploited++
			}
			if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue) {
				s.Overdue++
			}
		}
	}
	return s
}

func (d *Digest) isEmpty() bool {
	return d.Open == 0 && d.Stale == 0 && len(d.Changes) == 0 && d.Entries == EntryCounts{} && (d.LLMUsage == nil || d.LLMUsage.Calls == 0)
}

func (t Target) buildDigest(findings []*candorv1alpha1.Finding, since, now time.Time) *Digest {
	d := &Digest{
		Summary: t.summarize(findings), WindowSeconds: int64(now.Sub(since) / time.Second),
		Changes: map[candorv1alpha1.EventType]int{}, LLMUsage: t.Policy.Status.Budget,
	}
	for _, f := range findings {
		if !t.isRelevant(f) || isSuppressed(f) {
			continue
		}
		switch f.Status.VerificationOutcome {
		case candorv1alpha1.OutcomeStillPresent:
			d.StillPresent++
		case candorv1alpha1.OutcomeRecurred:
			d.Recurred++
		case candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeWorkloadGone:
			d.Resolved++
		case candorv1alpha1.OutcomeStale:
			d.Stale++
		}
		// A Finding that has been both created and resolved since the last digest counts as two changes.
		if f.Status.FirstSeenTime.After(since) && !isInherited(f) {
			d.Changes[candorv1alpha1.EventCreated]++
		}
		event := eventSince(f.Status.PreviousState, f, func(candorv1alpha1.EventType) bool { return true })
		isCreation := event == candorv1alpha1.EventCreated && f.Status.PreviousState == ""
		if event != "" && f.Status.LastChangeTime.After(since) && !isCreation && !isInheritedAndGone(f) {
			d.Changes[event]++
		}
	}
	return d
}

// countEntries returns the EntryCounts for a digest. The boolean is false if a Finding could not be read.
func (t Target) countEntries(list []*candorv1alpha1.Finding, since, now time.Time) (EntryCounts, bool) {
	var counts EntryCounts
	isNew := func(c candorv1alpha1.Change) bool {
		return c == candorv1alpha1.ChangeNew || c == candorv1alpha1.ChangeReturned
	}
	for _, f := range list {
		isOverdue := meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue)
		hasCounts := isOverdue || EntriesTime(f).After(since)
		if !hasCounts || !t.selects(f) || f.Spec.History == nil {
			continue
		}
		details, isRead := t.Read(f)
		if !isRead {
			return counts, false
		}
		h, policies := details.Finding.Spec.History, t.Policies.For(findings.IdentityOf(f))
		for _, item := range slices.Concat(history.OpenEntries(h), history.ClosedEntries(h)) {
			if !t.selectsItem(f, item, f.Spec.Evidence != nil && !item.ExploitedStart(f.Spec.Evidence.Exploited).IsZero()) {
				continue
			}
			hasOpened := isNew(item.Change) && item.ChangeTime.After(since)
			hasOpenedAndChanged := item.Change != "" && item.FirstSeenTime.After(since)
			if hasOpened || hasOpenedAndChanged {
				counts.New++
			}
			if item.IsFixed() && item.ClosedTime.After(since) {
				counts.Fixed++
			}
			if due := deadline.PeriodForItem(policies, f, item).Due; isOverdue && item.Outcome == "" && !due.IsZero() && !now.Before(due) {
				counts.Overdue++
			}
		}
	}
	return counts, true
}

// isRelevant reports whether f is selected by the SignalPolicy and meets the sink's minimum severity.
func (t Target) isRelevant(f *candorv1alpha1.Finding) bool {
	return t.selects(f) && findings.RankOf(string(f.Status.Severity)) >= t.minRank(f)
}

func isSuppressed(f *candorv1alpha1.Finding) bool {
	return meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
}

func (t Target) summaryMessage(findings []*candorv1alpha1.Finding, now time.Time) Message {
	s := t.summarize(findings)
	m := t.newMessage(KindSummary, now, fmt.Sprint(s))
	m.Summary, m.startsSuppressedEvents = &s, t.subscribesTo(candorv1alpha1.EventSuppressed)
	return m
}

func (t Target) digestMessage(findings []*candorv1alpha1.Finding, since, now time.Time) (m Message, isComplete bool) {
	m = t.newMessage(KindDigest, now, formatTime(since))
	m.Digest = t.buildDigest(findings, since, now)
	m.Digest.Entries, isComplete = t.countEntries(findings, since, now)
	return m, isComplete
}

func (t Target) budgetMessage(exhausted, now time.Time) Message {
	m := t.newMessage(KindBudgetExhausted, now, formatTime(exhausted))
	m.Budget = &ExhaustedBudget{ExhaustedTime: exhausted.UTC()}
	if t.Policy.Status.Budget != nil {
		m.Budget.BudgetStatus = *t.Policy.Status.Budget
	}
	return m
}
