// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

// urgency decides what comes first, in every list of vulnerabilities, upgrades and Findings. An upgrade or a Finding has the urgency of its
// most urgent ID.
type urgency struct {
	isExploited, isOverdue bool
	rank                   findings.Rank
}

// compare puts the more urgent value first.
func (u urgency) compare(other urgency) int {
	return cmp.Or(trueFirst(u.isExploited, other.isExploited), trueFirst(u.isOverdue, other.isOverdue), cmp.Compare(other.rank, u.rank))
}

func (r *Record) urgency(now time.Time) urgency {
	return urgency{r.IsExploited, r.IsOverdueAt(now), r.Rank}
}

func (v *Vulnerability) urgency(now time.Time) urgency {
	return urgency{v.IsExploited, v.IsOverdue(now), v.Rank}
}

// findUrgency returns the urgency of the most urgent open ID in the records of a Problem's Finding. If the records lack the exploit or the
// deadline that the Finding shows, it returns that of the Finding as a whole.
func findUrgency(p *Problem, records []*Record, now time.Time) urgency {
	whole := urgency{len(p.Exploited) > 0, p.IsOverdue, findings.RankOf(string(p.Severity))}
	var most urgency
	hasOverdue := false
	for _, r := range records {
		if !r.IsOpenAt(now) {
			continue
		}
		own := r.urgency(now)
		hasOverdue = hasOverdue || own.isOverdue
		if own.compare(most) < 0 {
			most = own
		}
	}
	isPlain := !whole.isExploited && !whole.isOverdue
	if isPlain || most.isExploited != whole.isExploited || hasOverdue != whole.isOverdue {
		return whole
	}
	return most
}
