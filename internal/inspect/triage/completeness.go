// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
)

// Completeness describes how far back the records of some Findings reach, and what Candor has deleted since. The overview page and the
// exports use it to warn about the period that they show. It is unrelated to coverage, which Basis describes. The zero value stands for
// no Findings.
type Completeness struct {
	// Start is the earliest start of any history, but not earlier than the histories are kept. Other Findings can have shorter histories.
	Start time.Time
	// ExpiredUntil is the time before which Findings that have ended may have been deleted because of their age.
	ExpiredUntil time.Time
	// Evicted holds the namespaces that have exceeded their number of Findings, and Truncated the Findings whose history has reached a limit.
	Evicted, Truncated Losses
}

// Losses maps names to the time up to which their records are incomplete.
type Losses map[string]time.Time

// AddNamespaceOf adds the deletions that f's status records for its namespace, because a deleted Finding leaves no record of its own.
// name is the namespace's key in Evicted.
func (c *Completeness) AddNamespaceOf(f *candorv1alpha1.Finding, name string, now time.Time) {
	if expired := history.ExpiredUntil(&f.Status, now); expired.After(c.ExpiredUntil) {
		c.ExpiredUntil = expired
	}
	if f.Status.Retention != nil {
		c.Evicted.add(name, f.Status.Retention.EvictedUntilTime.Time)
	}
}

// AddFinding adds the start of f's history, and any truncation of that history or of status.deadlines. name is f's key in Truncated.
func (c *Completeness) AddFinding(f *candorv1alpha1.Finding, name string, now time.Time) {
	c.Truncated.add(name, history.TruncatedUntil(f.Spec.History))
	c.Truncated.add(name, deadline.TruncatedUntil(f))

	start := cmp.Or(f.Status.FirstSeenTime.Time, now)
	if f.Spec.History != nil {
		start = f.Spec.History.StartTime.Time
	}
	if oldestKept := now.Add(-history.RetentionFor(history.RecordedRetention(&f.Status))); start.Before(oldestKept) {
		start = oldestKept
	}
	if c.Start.IsZero() || start.Before(c.Start) {
		c.Start = start
	}
}

// IsUnconfirmedAt reports whether f is stale and was already unconfirmed at the given time. An export for that time is not final, because
// f's next report decides what its entries were.
func IsUnconfirmedAt(f *candorv1alpha1.Finding, at time.Time) bool {
	switch h := f.Spec.History; {
	case outcomeOf(f) != candorv1alpha1.OutcomeStale:
		return false
	case h != nil && len(h.Open) > 0:
		// The Finding became stale as a whole, and its history still lists the IDs as open.
		return !closedTime(f).After(at)
	default:
		// Each ID has its own time, because IDs can vanish from the reports before their Finding becomes stale.
		return slices.ContainsFunc(ListRecordsAt(f, nil, at), func(r *Record) bool { return r.IsLastKnown })
	}
}

// HasUnconfirmedRemoval reports whether f has lost IDs with an unconfirmed removal from start to end.
func HasUnconfirmedRemoval(f *candorv1alpha1.Finding, start, end time.Time) bool {
	return f.Spec.History != nil && history.HasGroup(f.Spec.History.Closed, func(g candorv1alpha1.EntryGroup) bool {
		return history.IsUnconfirmedRemoval(&f.Spec, &g.EntryDates) && isWithin(g.ClosedTime.Time, start, end)
	})
}

func (l *Losses) add(name string, until time.Time) {
	if !until.After((*l)[name]) {
		return
	}
	if *l == nil {
		*l = Losses{}
	}
	(*l)[name] = until
}

// Since returns the sorted names whose records are incomplete in a period with the given start, and the time up to which any of them is.
func (l Losses) Since(start time.Time) (names []string, until time.Time) {
	for _, name := range sets.List(sets.KeySet(l)) {
		if l[name].Before(start) {
			continue
		}
		names = append(names, name)
		if l[name].After(until) {
			until = l[name]
		}
	}
	return names, until
}
