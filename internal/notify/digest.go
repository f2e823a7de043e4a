// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file counts for the digests of chat and programs. Alertmanager receives none. Both use buildDigest, but only programs use
// countEntries: chat counts its IDs in overview.go. Each planner's addDigest decides whether a digest is sent.

// maxRemovedIDs is the maximum number of IDs that a program's digest names for one Finding's unconfirmed removal.
const maxRemovedIDs = 25

// buildDigest counts the selected Findings that meet the sink's minimum severity. Only Summary counts suppressed ones. The counts
// by outcome are current totals, so Resolved includes Findings that ended before since. Changes covers the time after since, and has at
// most the creation and the latest change of each Finding.
func (r *recipient) buildDigest(findings []*candorv1alpha1.Finding, since time.Time) *sinkformat.Digest {
	d := &sinkformat.Digest{
		Summary: r.summarize(findings), WindowSeconds: int64(r.now.Sub(since) / time.Second),
		Changes: map[candorv1alpha1.EventType]int{}, LLMUsage: r.Policy.Status.Budget,
	}
	for _, f := range findings {
		if !r.isRelevant(f) || isSuppressed(f) {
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
		// The start and the end of an inherited Finding count as none, because a Job would otherwise add two with each run.
		if f.Status.FirstSeenTime.After(since) && !isInherited(f) {
			d.Changes[candorv1alpha1.EventCreated]++
		}
		event := eventSince(previousStateOf(f), f, allEvents)
		isCreation := event == candorv1alpha1.EventCreated && previousStateOf(f).isNew() // A creation was counted above.
		if event != "" && f.Status.LastChangeTime.After(since) && !isCreation && !isInheritedAndGone(f) {
			d.Changes[event]++
		}
	}
	return d
}

// countEntries sets d.Entries to the IDs that are new or fixed after since, and those that are overdue now. It also sets d.Removals. If a
// Finding could not be read, it sets nothing, and returns false.
func (r *recipient) countEntries(d *sinkformat.Digest, list []*candorv1alpha1.Finding, since time.Time) bool {
	isOverdue := func(f *candorv1alpha1.Finding) bool {
		return meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue)
	}
	counted := slices.DeleteFunc(slices.Clone(list), func(f *candorv1alpha1.Finding) bool {
		hasCounts := isOverdue(f) || EntriesTime(f).After(since)
		return !hasCounts || !r.selects(f) || f.Spec.History == nil
	})

	var counts sinkformat.EntryCounts
	var removals []sinkformat.Removal
	counter := occurrenceCounter{shared: r.findSharedContainers(list), counted: sets.New[occurrence]()}
	isComplete := r.forAll(counted, func(f *candorv1alpha1.Finding) bool {
		whole, isRead := r.ReadFinding(f)
		if !isRead {
			return false
		}
		h, policies := whole.Spec.History, r.Policies.For(findings.IdentityOf(f))
		viewer := r.viewerOf(f)
		var removed []string
		for _, item := range slices.Concat(history.OpenEntries(h), history.ClosedEntries(h)) {
			if !viewer.current(item).isSelected {
				continue
			}
			isNew := item.Change == candorv1alpha1.ChangeNew || item.Change == candorv1alpha1.ChangeReturned
			hasOpened := isNew && item.ChangeTime.After(since)
			// An item stores only its latest change, so a later one, such as an escalation, hides that the item is new.
			hasOpenedAndChanged := item.Change != "" && item.FirstSeenTime.After(since)
			if hasOpened || hasOpenedAndChanged {
				counter.add(&counts.New, f, item.ID)
			}
			if item.IsFixed() && item.ClosedTime.After(since) {
				counter.add(&counts.Fixed, f, item.ID)
			}
			if item.Unconfirmed && item.ClosedTime.After(since) {
				removed = append(removed, findings.Clean(item.ID, findings.MaxName))
			}
			due := deadline.PeriodForItem(policies, f, item).Due
			isOpen, isPastDue := item.Outcome == "", !due.IsZero() && !r.now.Before(due)
			if isOpen && isPastDue && isOverdue(f) {
				counter.add(&counts.Overdue, f, item.ID)
			}
		}
		if len(removed) > 0 {
			removals = append(removals, sinkformat.Removal{
				Namespace: f.Namespace, Finding: f.Name, IDs: removed[:min(len(removed), maxRemovedIDs)], Total: len(removed),
			})
		}
		return true
	})
	if !isComplete {
		return false
	}

	d.Entries = &counts
	setRemovals(d, removals)
	return true
}

// listPossibleRemovals returns the open Findings that have an unconfirmed removal, and have changed after since. The cache shows neither
// the IDs nor which change was the removal.
func (r *recipient) listPossibleRemovals(list []*candorv1alpha1.Finding, since time.Time) []sinkformat.Removal {
	var removals []sinkformat.Removal
	for _, f := range list {
		hasRemoval := f.Spec.Tracking.UnconfirmedRemoval && !history.EndedUnconfirmed(&f.Spec)
		if hasRemoval && EntriesTime(f).After(since) && r.selects(f) {
			removals = append(removals, sinkformat.Removal{Namespace: f.Namespace, Finding: f.Name})
		}
	}
	return removals
}

func setRemovals(d *sinkformat.Digest, removals []sinkformat.Removal) {
	slices.SortFunc(removals, func(a, b sinkformat.Removal) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Finding, b.Finding))
	})
	d.Removals = removals[:min(len(removals), maxEvents)]
	d.OmittedRemovals = len(removals) - len(d.Removals)
}

// occurrenceCounter counts an ID once in a container, even if two scanners report it.
type occurrenceCounter struct {
	// shared holds the containers that two scanners report on, and counted the occurrences in them.
	shared  sets.Set[findings.Identity]
	counted sets.Set[occurrence]
}

type occurrence struct {
	count     *int
	container findings.Identity
	key       string
}

func (c occurrenceCounter) add(count *int, f *candorv1alpha1.Finding, id string) {
	if container := sinkformat.PlaceOf(f); isVulnerability(f) && c.shared.Has(container) {
		o := occurrence{count, container, history.Key(id)}
		if c.counted.Has(o) {
			return
		}
		c.counted.Insert(o)
	}
	*count++
}

func isSuppressed(f *candorv1alpha1.Finding) bool {
	return meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
}

func (r *recipient) newDigestMessage() Message {
	m := r.newMessage(sinkformat.KindDigest, formatTime(r.status.LastDigestTime.Time))
	m.receipt.LastDigestTime = metav1.NewTime(r.now)
	return m
}

// digestStart returns the time after which a chat sink's overview counts changes. For the first digest, that is one second before the
// summary: stored times have whole seconds, and a summary follows a quietPeriod without changes, so a change in its second came after
// it.
func (r *recipient) digestStart() time.Time {
	last := r.status.LastDigestTime.Time
	if last.Equal(r.status.SummaryTime.Time) {
		return last.Add(-time.Second)
	}
	return last
}

func (r *recipient) digestDelay() time.Duration {
	return timeRemaining(r.status.LastDigestTime.Time, r.DigestInterval, r.now)
}

func (r *recipient) receivesDigests() bool {
	return r.DigestInterval > 0 && r.subscribesTo(candorv1alpha1.EventDigest)
}
