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
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/internal/findings/verify"
)

func (t Target) summarize(findings []*candorv1alpha1.Finding) sinkformat.Summary {
	s := sinkformat.Summary{BySeverity: map[candorv1alpha1.Severity]int{}}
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

func (t Target) buildDigest(findings []*candorv1alpha1.Finding, since, now time.Time) *sinkformat.Digest {
	d := &sinkformat.Digest{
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
		event := eventSince(previousStateOf(f), f, allEvents)
		isCreation := event == candorv1alpha1.EventCreated && previousStateOf(f).isNew()
		if event != "" && f.Status.LastChangeTime.After(since) && !isCreation && !isInheritedAndGone(f) {
			d.Changes[event]++
		}
	}
	return d
}

// countEntries returns the EntryCounts for a digest. The boolean is false if a Finding could not be read.
func (t Target) countEntries(list []*candorv1alpha1.Finding, since, now time.Time) (sinkformat.EntryCounts, bool) {
	var counts sinkformat.EntryCounts
	isNew := func(c candorv1alpha1.Change) bool {
		return c == candorv1alpha1.ChangeNew || c == candorv1alpha1.ChangeReturned
	}
	for _, f := range list {
		isOverdue := meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue)
		hasCounts := isOverdue || EntriesTime(f).After(since)
		if !hasCounts || !t.selects(f) || f.Spec.History == nil {
			continue
		}
		whole, isRead := t.ReadFinding(f)
		if !isRead {
			return counts, false
		}
		h, policies := whole.Spec.History, t.Policies.For(findings.IdentityOf(f))
		viewer := t.viewerOf(f, now)
		for _, item := range slices.Concat(history.OpenEntries(h), history.ClosedEntries(h)) {
			if !viewer.current(item).isSelected {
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
	inView := make([]*candorv1alpha1.Finding, len(findings))
	for i, f := range findings {
		inView[i] = withHeldIDs(f, now)
	}
	s := t.summarize(inView)
	m := t.newMessage(sinkformat.KindSummary, now, fmt.Sprint(s))
	m.Summary, m.startsSuppressedEvents = &s, t.subscribesTo(candorv1alpha1.EventSuppressed)
	return m
}

// digestMessage returns the digest for the time since the previous one. The boolean is false if a Finding could not be read.
func (t Target) digestMessage(findings []*candorv1alpha1.Finding, since, now time.Time) (Message, bool) {
	m, isComplete := t.dailyMessage(findings, since, now)
	if !isComplete {
		return m, false
	}
	m.Digest = t.buildDigest(findings, since, now)
	m.Digest.Entries, isComplete = t.countEntries(findings, since, now)
	return m, isComplete
}

func (t Target) receivesDigests() bool {
	return t.DigestInterval > 0 && t.subscribesTo(candorv1alpha1.EventDigest)
}

func (t Target) budgetMessage(exhausted, now time.Time) Message {
	m := t.newMessage(sinkformat.KindBudgetExhausted, now, formatTime(exhausted))
	m.Budget = &sinkformat.ExhaustedBudget{ExhaustedTime: exhausted.UTC()}
	if t.Policy.Status.Budget != nil {
		m.Budget.BudgetStatus = *t.Policy.Status.Budget
	}
	return m
}
