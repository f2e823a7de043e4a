// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package urgency defines the one order in which Candor spends scans, pull requests, lines of a message and lines of an LLM request.
//
// Urgency belongs to a single entry. Combining the severity of one entry with the fix of another would put an image with an unfixable
// CRITICAL and a fixable HIGH level with one whose CRITICAL can be fixed today.
//
// The order is independent of the order in which entries are hashed, so changing it changes no fingerprint.
package urgency

import (
	"cmp"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

// Entry holds the facts about one entry that decide its urgency. The zero value is the least urgent vulnerability.
type Entry struct {
	IsExploited bool
	// IsFixable is true for a vulnerability with a fixed version, and for every failed check or exposed secret.
	IsFixable bool
	// IsCheck is true for a failed check. It follows the other entries of its severity, even if it is overdue.
	IsCheck        bool
	IsOverdue      bool
	Rank           findings.Rank
	EPSSPercentile uint8
}

// OfVulnerability returns the urgency of a report's vulnerability, which has no deadline.
func OfVulnerability(e findings.Entry) Entry {
	return Entry{IsExploited: e.Exploit != nil, IsFixable: e.Fixed != "", Rank: e.Rank, EPSSPercentile: e.EPSSPercentile}
}

// Compare returns a negative number if e is more urgent than other, so sorting puts the most urgent entry first.
func (e Entry) Compare(other Entry) int {
	return cmp.Or(e.compareWithoutEPSS(other), cmp.Compare(other.EPSSPercentile, e.EPSSPercentile))
}

// Most returns the more urgent of two entries.
func Most(a, b Entry) Entry {
	if b.Compare(a) < 0 {
		return b
	}
	return a
}

func (e Entry) compareWithoutEPSS(other Entry) int {
	return cmp.Or(
		trueFirst(e.IsExploited, other.IsExploited),
		trueFirst(e.isSevereAndFixable(), other.isSevereAndFixable()),
		trueFirst(e.IsOverdue && !e.IsCheck, other.IsOverdue && !other.IsCheck),
		cmp.Compare(other.Rank, e.Rank),
		trueFirst(!e.IsCheck, !other.IsCheck),
		trueFirst(e.IsOverdue, other.IsOverdue),
	)
}

func (e Entry) isSevereAndFixable() bool { return e.IsFixable && e.Rank >= findings.High }

// Group is the urgency of several entries, such as those of a Finding or an image, or those that an update removes.
type Group struct {
	// Worst is the most urgent entry.
	Worst Entry
	// Entries is the number of entries that are as urgent as Worst, apart from their EPSS.
	Entries    int
	Containers int
	// Since is the time when the group appeared.
	Since time.Time
	// IsIdle is true if none of the containers has a Pod. Such a group comes after all others.
	IsIdle bool
}

// Add includes one entry in the group.
func (g *Group) Add(e Entry) { g.add(e, 1) }

func (g *Group) add(e Entry, times int) {
	switch order := e.compareWithoutEPSS(g.Worst); {
	case times == 0:
	case g.Entries == 0, order < 0:
		g.Worst, g.Entries = e, times
	case order == 0:
		g.Entries += times
		if e.EPSSPercentile > g.Worst.EPSSPercentile {
			g.Worst = e
		}
	}
}

// Merge includes more containers of the same image, whose entries therefore do not add up.
func (g *Group) Merge(other Group) {
	if g.Entries == 0 || cmp.Or(other.Worst.Compare(g.Worst), cmp.Compare(g.Entries, other.Entries)) < 0 {
		g.Worst, g.Entries = other.Worst, other.Entries
	}
	if g.Containers == 0 || other.Since.Before(g.Since) {
		g.Since = other.Since
	}
	g.IsIdle = other.IsIdle && (g.IsIdle || g.Containers == 0)
	g.Containers += other.Containers
}

// Compare returns a negative number if g is more urgent than other. Callers break the remaining ties by name.
func (g Group) Compare(other Group) int {
	return cmp.Or(
		trueFirst(!g.IsIdle, !other.IsIdle),
		g.Worst.Compare(other.Worst),
		cmp.Compare(other.Entries, g.Entries),
		cmp.Compare(other.Containers, g.Containers),
		g.Since.Compare(other.Since),
	)
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}
