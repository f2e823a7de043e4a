// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// UrgencyOf returns the urgency of u's proposal, or of its scan if it has no proposal.
func UrgencyOf(u *candorv1alpha1.ImageUpdate) urgency.Group {
	p := u.Status.Proposal
	if p == nil {
		return ScanUrgency(u)
	}
	proposed := groupOf(u, p.Urgency)
	if proposed.Entries == 0 && p.Removed != nil { // earlier versions stored no urgency
		for _, v := range p.Removed.Top {
			proposed.Add(urgency.Entry{IsExploited: v.Exploited, IsFixable: true, Rank: findings.RankOf(v.Severity)})
		}
	}
	// Deadlines pass and scores rise without another scan.
	if scan := ScanUrgency(u); p.RemovesAllFixable && !IsBeingScanned(u) && hasSameFixes(u) && scan.Compare(proposed) < 0 {
		return scan
	}
	return proposed
}

// ScanUrgency returns the urgency of the vulnerabilities in u's image that have a fix.
func ScanUrgency(u *candorv1alpha1.ImageUpdate) urgency.Group { return groupOf(u, u.Spec.Urgency) }

func groupOf(u *candorv1alpha1.ImageUpdate, stored candorv1alpha1.Urgency) urgency.Group {
	return urgency.Group{
		Worst: urgency.Entry{
			IsExploited: stored.Exploited, IsFixable: stored.Count > 0, IsOverdue: stored.Overdue,
			Rank: findings.RankOf(stored.Severity), EPSSPercentile: uint8(stored.EPSSPercentile),
		},
		Entries: int(stored.Count), Containers: len(u.Spec.Containers), Since: u.CreationTimestamp.Time,
	}
}
