// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// UrgencyOf returns the urgency of the vulnerabilities that u's offer removes, or ScanUrgency if there is no offer. It orders updates
// in the queue for pull requests and in lists, and affects no verdict. Package urgency defines the order.
func UrgencyOf(u *candorv1alpha1.ImageUpdate) urgency.Group {
	p := u.Status.Offer()
	if p == nil {
		return ScanUrgency(u)
	}
	proposed := groupOf(u, p.Urgency)

	// Deadlines pass and scores rise without another scan, so the offer's stored urgency can be too low. If the offer still removes all
	// that has a fix, the image's current urgency applies where it is higher. Compare is negative if scan is more urgent.
	if scan := ScanUrgency(u); p.RemovesAllFixable && !IsBeingScanned(u) && hasSameFixes(u) && scan.Compare(proposed) < 0 {
		return scan
	}
	return proposed
}

// ScanUrgency returns spec.urgency, which covers the selected, unsuppressed vulnerabilities in u's image that have a fix.
func ScanUrgency(u *candorv1alpha1.ImageUpdate) urgency.Group { return groupOf(u, u.Spec.Urgency) }

// storeUrgency converts entries to the API's Urgency, and stores nothing. An update removes them, or they have a fix, so all count as
// fixable. Each ID counts once, with its most urgent entry. Count includes only the IDs that are as urgent as the worst one, apart from
// EPSS. ExploitsHash and ExploitedDate cover all exploits.
func storeUrgency(entries []findings.Entry, overdue sets.Set[string]) candorv1alpha1.Urgency {
	byID := map[string]urgency.Entry{}
	for _, entry := range entries {
		e := urgency.OfVulnerability(entry)
		e.IsFixable = true
		e.IsOverdue = overdue.Has(history.Key(entry.ID))
		if known, isKnown := byID[entry.ID]; !isKnown || e.Compare(known) < 0 {
			byID[entry.ID] = e
		}
	}
	if len(byID) == 0 {
		return candorv1alpha1.Urgency{}
	}
	var g urgency.Group
	for _, e := range byID {
		g.Add(e)
	}
	stored := candorv1alpha1.Urgency{
		Count: int32(g.Entries), Severity: g.Worst.Rank.String(), Exploited: g.Worst.IsExploited, Overdue: g.Worst.IsOverdue,
		EPSSPercentile: int32(g.Worst.EPSSPercentile),
	}

	exploited := sets.New[string]()
	for _, entry := range entries {
		if entry.Exploit != nil {
			exploited.Insert(entry.ID)
			stored.ExploitedDate = max(stored.ExploitedDate, entry.Exploit.DateAdded)
		}
	}
	if len(exploited) > 0 {
		stored.ExploitsHash = Hash(sets.List(exploited)...)
	}
	return stored
}

// OverdueKeys returns the history.Key of each unsuppressed ID whose deadline has passed. f must not come from the cache,
// which omits the history.
func OverdueKeys(f *candorv1alpha1.Finding, now time.Time) sets.Set[string] {
	keys := sets.New[string]()
	for _, item := range history.OpenEntries(f.Spec.History) {
		if !item.Suppressed && urgency.OfItem(f, item, now).IsOverdue {
			keys.Insert(history.Key(item.ID))
		}
	}
	return keys
}

// LastKnownReport returns the open, unsuppressed IDs of an image's Findings in the place of a missing report, or nil if there are none. It
// has no packages, so it can only be assessed. The Findings must not come from the cache, which omits the history.
func LastKnownReport(list []candorv1alpha1.Finding) *findings.Report {
	var entries []findings.Entry
	for i := range list {
		for _, item := range history.OpenEntries(list[i].Spec.History) {
			if !item.Suppressed {
				entries = append(entries, item.Entry())
			}
		}
	}

	if len(entries) == 0 {
		return nil
	}
	return &findings.Report{Entries: entries}
}

// Assess returns the values for spec.urgency and spec.fixableHash. The hash covers the selected entries that have a fix or an exploit,
// including suppressed ones. The baseline must have a report.
func (b Baseline) Assess() (candorv1alpha1.Urgency, string) {
	var fixable []findings.Entry
	contents := sets.New[string]()
	for _, e := range b.Filter.Select(b.Report.Entries).Entries {
		isWanted, hasFix, isExploited := b.Wanted.Has(e.ID), e.Fixed != "", e.Exploit != nil
		if isWanted && hasFix {
			fixable = append(fixable, e)
		}
		if hasFix || isExploited {
			contents.Insert(fmt.Sprint(e.ID, " ", e.Package, " ", e.Rank, " ", e.Fixed, " ", isWanted, isExploited))
		}
	}
	return storeUrgency(fixable, b.Overdue), Hash(sets.List(contents)...)
}

func groupOf(u *candorv1alpha1.ImageUpdate, stored candorv1alpha1.Urgency) urgency.Group {
	return urgency.Group{
		Worst: urgency.Entry{
			IsExploited: stored.Exploited, IsFixable: stored.Count > 0, IsOverdue: stored.Overdue,
			Rank: findings.RankOf(stored.Severity), EPSSPercentile: uint8(stored.EPSSPercentile),
		},
		Entries: int(stored.Count), Containers: len(u.Spec.Containers), Since: u.CreationTimestamp.Time,
	}
}
