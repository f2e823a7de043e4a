// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// newExploitDays is the number of days after its addition to the KEV catalog on which an exploit is still new.
const newExploitDays = 7

// Priority is the class of an update in the queues for searches, scans and pull requests. A higher class comes first. For scans and
// pull requests, urgency decides within a class. A higher class also has higher default limits on pull requests: see limits.go.
// Searches and scans use ScanPriority, which needs no offer. A pull request uses ProposalPriority.
//
// Old exploits affect many images, so a new one has a class of its own. Its age comes from the catalog, and not from Candor's first sight
// of it, because all exploits would otherwise be new after an installation.
type Priority int

const (
	// PriorityRoutine is for an update that removes no exploited vulnerability.
	PriorityRoutine Priority = iota
	// PriorityExploited is for an update that removes an exploited vulnerability.
	PriorityExploited
	// PriorityNewExploit is for an update that removes a vulnerability that the KEV catalog has added within a week.
	PriorityNewExploit
)

// ScanPriority returns the priority of the vulnerabilities in u's image that have a fix.
func ScanPriority(u *candorv1alpha1.ImageUpdate, now time.Time) Priority {
	return priorityOf(u.Spec.Urgency, now)
}

// ProposalPriority returns the priority of the vulnerabilities that u's offer removes. Without an offer, it is PriorityRoutine.
func ProposalPriority(u *candorv1alpha1.ImageUpdate, now time.Time) Priority {
	offer := u.Status.Offer()
	switch {
	case offer == nil:
		return PriorityRoutine
	case offer.RemovesAllFixable && hasSameFixes(u):
		// The offer removes everything in u's own urgency. That can rank higher, because earlier versions stored no exploitedDate in a verdict.
		return max(priorityOf(offer.Urgency, now), ScanPriority(u, now))
	default:
		return priorityOf(offer.Urgency, now)
	}
}

// RemovesNewExploit reports whether a candidate removes a new exploit. c can be nil.
func RemovesNewExploit(c *candorv1alpha1.Candidate, now time.Time) bool {
	return c != nil && priorityOf(c.Urgency, now) == PriorityNewExploit
}

// AwaitsFixForNewExploit reports whether u's image has a new exploit with a fix, and no offer that removes all of its fixable
// exploits. The catalog often adds several IDs for one product. While it is true, Candor searches hourly instead of every six hours.
func AwaitsFixForNewExploit(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	if ScanPriority(u, now) != PriorityNewExploit {
		return false
	}

	offer := u.Status.Offer()
	if offer == nil || mayKeepExploit(offer) {
		return true
	}
	// hasSameFixes is false if the image's fixable vulnerabilities have changed since the scan. The hashes are equal if the offer removes
	// exactly those exploits that have a fix now.
	leavesNothing := offer.RemovesAllFixable && hasSameFixes(u)
	return !leavesNothing && offer.Urgency.ExploitsHash != u.Spec.Urgency.ExploitsHash
}

func priorityOf(stored candorv1alpha1.Urgency, now time.Time) Priority {
	switch {
	case !stored.Exploited:
		return PriorityRoutine
	case stored.ExploitedDate >= now.UTC().AddDate(0, 0, -newExploitDays).Format(time.DateOnly):
		return PriorityNewExploit
	default:
		return PriorityExploited
	}
}
