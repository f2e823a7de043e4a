// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Facts is what the history knows about an ID, without any policy's judgment.
//
// Scanners blink: one scan of an unchanged image can lack an ID, its rating or its fix. Such a loss takes effect only after ReturnWindow.
// Until then the fact is held, and its return is no change. A fact can therefore not leave and return without a new time.
type Facts struct {
	// Rating is the scanner's highest rating. It is Unknown if the scanner has rated no package.
	Rating findings.Rank
	// IsUnrated is true if a package has no rating, so that a policy can assign a higher severity.
	IsUnrated bool
	// HasFix is also true for IDs that need no fixed version, such as checks.
	HasFix      bool
	IsExploited bool
}

// Entries returns the entries that a policy's filter can select or reject on behalf of the ID.
func (f Facts) Entries() []findings.Entry {
	entry := findings.Entry{Rank: f.Rating}
	if !f.HasFix {
		entry.Package = "unfixed"
	}
	if f.IsExploited {
		entry.Exploit = &candorv1alpha1.ExploitedVulnerability{}
	}
	if !f.IsUnrated {
		return []findings.Entry{entry}
	}
	unrated := entry
	unrated.Rank = findings.Unknown
	return []findings.Entry{entry, unrated}
}

// Facts returns the item's facts, including those that are held. exploited is the Finding's evidence.exploited.
func (i Item) Facts(exploited []candorv1alpha1.ExploitedVulnerability, now time.Time) Facts {
	return Facts{
		Rating:      i.heldRating(now),
		IsUnrated:   i.Unrated,
		HasFix:      !i.NoFix || isRecent(i.NoFixTime, now),
		IsExploited: !i.ExploitedTime.IsZero() || isListed(i.ID, exploited),
	}
}

// Entry returns what the last scan has shown about the item. The history has neither packages nor versions.
func (i Item) Entry() findings.Entry {
	entry := findings.Entry{
		ID: i.ID, Rank: i.rating(), Package: findings.Unnamed, Installed: findings.Unnamed, Exception: i.Exception, IsUnlisted: true,
	}
	if !i.NoFix {
		entry.Fixed = findings.Unnamed
	}
	return entry
}

// FactsAt returns those of the item's current facts that it already had at an earlier time.
func (i Item) FactsAt(current Facts, at time.Time) Facts {
	earlier := current
	for earlier.Rating > findings.Unknown && i.RatingTime(earlier.Rating).After(at) {
		earlier.Rating--
	}
	wasRatedLater := i.RatingTimes.Low.After(at)
	lostRatingLater := i.RatingTimes.Unrated.After(at)
	earlier.IsUnrated = wasRatedLater || current.IsUnrated && !lostRatingLater
	earlier.HasFix = current.HasFix && !i.FixAvailableTime.After(at)
	earlier.IsExploited = current.IsExploited && !i.ExploitedTime.After(at)
	return earlier
}

// IsPresent reports whether the item is open or held.
func (i Item) IsPresent(now time.Time) bool {
	return i.Outcome == "" || i.wasNeverGone() && i.ClosedRecently(now)
}

// ClosedRecently reports whether the item was closed within ReturnWindow, for any reason.
func (i Item) ClosedRecently(now time.Time) bool { return isRecent(i.ClosedTime, now) }

// HeldUntil returns the next time at which a held fact ends or ClosedRecently becomes false. The result is zero if there is no such time.
func (i Item) HeldUntil(now time.Time) time.Time {
	var end time.Time
	for _, lost := range []metav1.Time{i.ClosedTime, i.LoweredTime, i.NoFixTime} {
		if isRecent(lost, now) {
			end = findings.Earliest(end, lost.Add(ReturnWindow))
		}
	}
	return end
}

// AppearanceTime returns the time when the item appeared or last returned. It is zero for an ID that was already there when a wider policy
// selected it, or that was known from another Finding.
func (i Item) AppearanceTime() time.Time {
	if i.Change == candorv1alpha1.ChangeEscalated {
		return i.OpenedTime.Time
	}
	return i.ChangeTime.Time
}

// AbsenceStart returns the time when an item that has returned within ReturnWindow was closed. If the history has forgotten that time, the
// result is the time of the return. It is zero for any other item.
func (i Item) AbsenceStart() time.Time {
	if !i.ReturnedSoon {
		return time.Time{}
	}
	before, _ := i.BeforeReturn()
	return findings.Earliest(before.ClosedTime.Time, i.AppearanceTime())
}

// BeforeReturn returns the closed state of an item that has returned within ReturnWindow. The boolean is false if the history has forgotten
// that state, and for any other item. After a later return, the closed state is an item of its own.
func (i Item) BeforeReturn() (Item, bool) {
	if !i.ReturnedSoon {
		return Item{}, false
	}
	dates, isKnown := StateAt(i.EntryDates, i.AppearanceTime().Add(-time.Second))
	return Item{ID: i.ID, EntryDates: dates}, isKnown
}

// RatingTime returns the time when the item's rating reached a rank, or the zero time if it has had that rank from the start.
func (i Item) RatingTime(rank findings.Rank) time.Time { return ratingTime(&i.RatingTimes, rank).Time }

func ratingTime(times *candorv1alpha1.RatingTimes, rank findings.Rank) *metav1.Time {
	return [...]*metav1.Time{&times.Unrated, &times.Low, &times.Medium, &times.High, &times.Critical}[rank]
}

// gainTimes returns pointers to the times at which the item gained a fact other than its fix.
func gainTimes(d *candorv1alpha1.EntryDates) [8]*metav1.Time {
	rated := &d.RatingTimes
	return [...]*metav1.Time{&d.ChangeTime, &d.OpenedTime, &d.ExploitedTime, &rated.Unrated, &rated.Low, &rated.Medium, &rated.High, &rated.Critical}
}

// rating returns the scanner's rating in the latest scan that had the item.
func (i Item) rating() findings.Rank {
	if i.Unrated {
		return findings.RankOf(string(i.Rating))
	}
	return i.Rank()
}

func (i Item) heldRating(now time.Time) findings.Rank {
	if !isRecent(i.LoweredTime, now) {
		return i.rating()
	}
	return max(i.rating(), findings.RankOf(string(i.LoweredFrom)))
}

// withRanks returns the item with the severity that the policies assign, and with the scanner's rating.
func (i Item) withRanks(severity, rating findings.Rank) Item {
	i.Severity = severity.Severity()
	i.Unrated = rating < severity
	i.Rating = ""
	if i.Unrated && rating != findings.Unknown {
		i.Rating = rating.Severity()
	}
	return i
}

// wasNeverGone reports whether a closed item was dropped by the scanner or the policies, instead of leaving the workload.
func (i Item) wasNeverGone() bool {
	return i.Outcome == candorv1alpha1.OutcomeOutOfPolicy || i.Outcome == candorv1alpha1.OutcomeStale
}

// withEscalationTimes completes an escalation that an earlier version recorded without openedTime and ratingTimes.
func (i Item) withEscalationTimes() Item {
	if i.Change == candorv1alpha1.ChangeEscalated && i.OpenedTime.IsZero() {
		i.OpenedTime = i.FirstSeenTime
		*ratingTime(&i.RatingTimes, max(i.Rank(), findings.RankOf(string(i.LoweredFrom)))) = i.ChangeTime
	}
	return i
}

func isRecent(t metav1.Time, now time.Time) bool {
	return !t.IsZero() && now.Truncate(time.Second).Sub(t.Time) <= ReturnWindow
}

func isListed(id string, exploited []candorv1alpha1.ExploitedVulnerability) bool {
	return slices.ContainsFunc(exploited, func(v candorv1alpha1.ExploitedVulnerability) bool { return v.ID == id })
}
