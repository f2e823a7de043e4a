// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package urgency

import (
	"iter"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// OfItem returns the urgency of an open ID in f's history. It has no EPSS, which a history does not store.
func OfItem(f *candorv1alpha1.Finding, item history.Item, now time.Time) Entry {
	return ofItem(f, item, listMissedDeadlines(f, now), now)
}

// listMissedDeadlines returns the policies with f's deadlines if f is overdue. Otherwise, none of its IDs can be.
func listMissedDeadlines(f *candorv1alpha1.Finding, now time.Time) []candorv1alpha1.SignalPolicy {
	if !hasPassed(f.Status.DueTime.Time, now) {
		return nil
	}
	return deadline.RecordedAt(f, time.Time{})
}

func ofItem(f *candorv1alpha1.Finding, item history.Item, missed []candorv1alpha1.SignalPolicy, now time.Time) Entry {
	e := Entry{IsExploited: isExploited(f, item.ID), IsFixable: !item.NoFix, IsCheck: hasChecks(f), Rank: item.Rank()}
	if len(missed) > 0 {
		e.IsOverdue = hasPassed(deadline.PeriodForItem(missed, f, item).Due, now)
	}
	return e
}

// OfOpenIDs yields the open, unsuppressed IDs in f's history with their urgency.
func OfOpenIDs(f *candorv1alpha1.Finding, now time.Time) iter.Seq2[string, Entry] {
	return func(yield func(string, Entry) bool) {
		if f.Spec.History == nil {
			return
		}

		missed := listMissedDeadlines(f, now)
		for group := range history.Groups(f.Spec.History.Open) {
			if group.Suppressed {
				continue
			}

			// Only exploits tell the IDs of a group apart.
			common := ofItem(f, history.Item{EntryDates: group.EntryDates}, missed, now)
			for _, id := range history.SplitIDs(group.IDs) {
				e := common
				if isExploited(f, id) {
					e = ofItem(f, history.Item{ID: id, EntryDates: group.EntryDates}, missed, now)
				}
				if !yield(id, e) {
					return
				}
			}
		}
	}
}

func isExploited(f *candorv1alpha1.Finding, id string) bool {
	return slices.ContainsFunc(evidenceOf(f).Exploited, func(v candorv1alpha1.ExploitedVulnerability) bool { return v.ID == id })
}

// OfFinding returns the urgency of the unsuppressed IDs of an open Finding, in one container. The EPSS is the highest of all these IDs,
// because a Finding stores no other.
//
// The manager's cache omits the IDs. For a cached Finding, the number of entries is therefore an upper bound, and an exploited entry has
// no severity, fix or deadline. Compare the result only with that of another cached Finding.
func OfFinding(f *candorv1alpha1.Finding, now time.Time) Group {
	g := Group{Containers: 1, Since: f.Status.FirstSeenTime.Time}
	switch h := f.Spec.History; {
	case h == nil:
		g.Add(ofWhole(f, now))
	case len(h.Open) == 0:
		g.addSummaries(f, now)
	default:
		for _, e := range OfOpenIDs(f, now) {
			g.Add(e)
		}
	}
	g.Worst.EPSSPercentile = uint8(evidenceOf(f).EPSSPercentile)
	return g
}

func (g *Group) addSummaries(f *candorv1alpha1.Finding, now time.Time) {
	g.add(Entry{IsExploited: true}, len(evidenceOf(f).Exploited))
	for _, s := range f.Spec.History.BySeverity {
		oldest := candorv1alpha1.EntryDates{Severity: s.Severity, FirstSeenTime: s.DeadlineStartTime, NoFix: true}
		if !s.FixDeadlineStartTime.IsZero() {
			oldest = candorv1alpha1.EntryDates{Severity: s.Severity, FirstSeenTime: s.FixDeadlineStartTime}
		}
		g.add(OfItem(f, history.Item{EntryDates: oldest}, now), int(s.Open))
	}
}

// ofWhole treats a Finding that has no history yet as one entry.
func ofWhole(f *candorv1alpha1.Finding, now time.Time) Entry {
	return Entry{
		IsExploited: len(evidenceOf(f).Exploited) > 0,
		IsFixable:   evidenceOf(f).Fixable > 0,
		IsCheck:     hasChecks(f),
		IsOverdue:   hasPassed(f.Status.DueTime.Time, now),
		Rank:        findings.RankOf(string(f.Status.Severity)),
	}
}

func hasChecks(f *candorv1alpha1.Finding) bool {
	return provider.ClassOf(f.Spec.Source.Provider) == findings.ClassCheck
}

var noEvidence candorv1alpha1.Evidence

func evidenceOf(f *candorv1alpha1.Finding) *candorv1alpha1.Evidence {
	if f.Spec.Evidence == nil {
		return &noEvidence
	}
	return f.Spec.Evidence
}

func hasPassed(due, now time.Time) bool { return !due.IsZero() && due.Before(now) }
