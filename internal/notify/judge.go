// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file decides which changes to a vulnerability or a failed check a chat sink receives at once, that is, after the notification
// window. deadlines.go decides about deadlines. The daily message reuses changeOf, and judgeChange for the events that a sink omits.
//
// A scanner reaches the workloads of a cluster one by one, but a person wants to read about a vulnerability once. The decision therefore
// has two steps. If the scanner finds a CVE in one workload today and in another tomorrow, changeOf returns NewsNew both times. judgeChange
// confirms the first result, and leaves the second to the daily message, because the sink knows the CVE by then.

// comparison compares one Finding with a chat sink's position in it.
type comparison struct {
	chatPlanner
	viewer   viewer
	finding  *candorv1alpha1.Finding
	notified position
	// wantsNewIDs is true if the sink subscribes to NewEntries, or to an event about the Finding as a whole that stands for its new IDs.
	wantsNewIDs bool
}

// changeOf returns the most important change to an ID in one Finding since the sink's position. It returns "" if there is none, or if the
// sink does not subscribe to it.
func (c comparison) changeOf(item history.Item) sinkformat.NewsChange {
	current := c.viewer.current(item)
	switch {
	case c.hasHiddenExploit(item):
		// A suppressed ID is never selected, so this case must precede the next.
		return sinkformat.NewsHiddenExploit
	case !current.isSelected:
		return ""
	case !item.IsPresent(c.viewer.now) && !c.notified.isBeforeClosing(c.finding, item):
		// The ID had already left at the sink's position.
		return ""
	case item.IsFixed() && isMissingScan(c.finding) && c.finding.Spec.Observed != candorv1alpha1.OutcomeResolved:
		// A container without a scan has the cause as its ID. If another cause replaces that ID, the container is still not scanned.
		return ""
	case item.IsFixed() && c.receivesFixAt(c.finding, item.ClosedTime.Time):
		return sinkformat.NewsFixed
	case item.IsFixed():
		// The sink does not receive this fix, and no other change to a fixed ID matters.
		return ""
	case history.IsUnconfirmedRemoval(&c.finding.Spec, &item.EntryDates):
		return c.removalOf(item)
	case !c.viewer.isRecent(item):
		// After an outage of over 7 days, an ID that came and went is no longer worth announcing as new.
		return c.deletionOf(item)
	case c.wantsNewIDs && c.isUnsuppressed(item):
		return sinkformat.NewsUnsuppressed
	case c.wantsNewIDs && c.hasAppeared(item):
		// The ID may be closed by now, because a Job can end before the message about it is due.
		return sinkformat.NewsNew
	default:
		before := c.viewer.atPosition(item, c.notified)
		if current.isExploited && c.isExploitInSummary(item) { // The summary has named the exploit, so it is no gain.
			before.isExploited = true
		}
		return cmp.Or(c.gainBetween(before, current), c.deletionOf(item))
	}
}

// judgeChange returns the change to announce at once for a result of changeOf, or "" if the daily message is enough. known is what the
// sink knows about the ID from all of its Findings, and sent is what it has recently received.
func (c chatPlanner) judgeChange(key changeKey, known knowledge, sent announced) sinkformat.NewsChange {
	gain := c.gainBetween(known.view, key.view)
	recent := announced(newerThan(sent, history.ReturnWindow, c.now))
	switch {
	case key.change == sinkformat.NewsDeleted:
		// A deletion fixes nothing, and needs no action.
		return ""
	case key.change == sinkformat.NewsFixed && known.isPresent:
		// An all-clear could be false, because other workloads have the ID, or run an image that had it, and await their next scan.
		return ""
	case key.change == sinkformat.NewsFixed:
		return sinkformat.NewsFixed
	case key.change == sinkformat.NewsUnconfirmed && known.isReported:
		// Like a fix in only some workloads, this leaves the readers' work as it is.
		return ""
	case key.change == sinkformat.NewsUnconfirmed:
		return sinkformat.NewsUnconfirmed
	case key.change == sinkformat.NewsHiddenExploit && slices.Contains(known.suppressions, key.exploitHiddenBy):
		// The sink has already been notified that this Suppression hides the exploit, because of another workload.
		return ""
	case key.change == sinkformat.NewsHiddenExploit:
		return sinkformat.NewsHiddenExploit
	case sent.isAllClear():
		// The sink's readers believe that the ID is gone, so the all-clear is taken back at once.
		return sinkformat.NewsReturned
	case !known.isSelected && len(recent) > 0 && key.isNewWorkload && !key.isExploited:
		// The sink received the ID within 7 days, for Findings that were deleted since. Without this case, every preview namespace would
		// announce the same ID. An exploited ID is excepted, because it is named for each new namespace.
		return c.gainBetween(recent.view(), key.view)
	case !known.isSelected:
		// This is the ID's first workload, or the ID was gone everywhere for 7 days.
		return key.change
	case gain == "" && key.deployedTime.After(known.exploitFirstSeen):
		// A deployment has brought a known exploit into a further workload. An older deployment is no news, because the scanner has only
		// reached it late. deployedTime is zero for an ID that is not exploited.
		return sinkformat.NewsSpread
	default:
		// The sink knows the ID from another workload, so only a gain is news.
		return gain
	}
}

// gainBetween returns the most important difference between two views of an ID that the sink subscribes to, or "".
func (c chatPlanner) gainBetween(before, after view) sinkformat.NewsChange {
	switch {
	case after.isExploited && !before.isExploited && c.subscribesTo(candorv1alpha1.EventExploited):
		return sinkformat.NewsExploited
	case after.rank > before.rank && c.subscribesToAny(candorv1alpha1.EventNewEntries, candorv1alpha1.EventEscalated):
		return sinkformat.NewsEscalated
	case after.hasFix && !before.hasFix && c.subscribesTo(candorv1alpha1.EventFixAvailable):
		return sinkformat.NewsFixAvailable
	default:
		return ""
	}
}

// hasAppeared reports whether the ID has entered the Finding, or the sink's view of it, since the sink's position.
func (c comparison) hasAppeared(item history.Item) bool {
	return !c.viewer.notifiedView(item, c.notified).isSelected || item.AppearanceTime().After(c.notified.time)
}

// hasHiddenExploit reports whether an open ID has become exploited while suppressed, or has appeared that way.
func (c comparison) hasHiddenExploit(item history.Item) bool {
	isNew := c.viewer.exploitHiddenBy(item, c.viewer.now) != c.viewer.exploitHiddenBy(item, c.notified.time)
	return isNew && item.Outcome == "" && c.subscribesTo(candorv1alpha1.EventExploited)
}

// isUnsuppressed reports whether the end of a suppression has brought the ID into the sink's view.
func (c comparison) isUnsuppressed(item history.Item) bool {
	// The position of a Finding that is new to the sink has no time, so the change of owner or else the first scan replaces it.
	_, reassigned := ownerChange(c.finding)
	return item.SuppressionTime.After(cmp.Or(c.notified.time, reassigned, c.finding.Spec.History.StartTime.Time))
}

// removalOf returns NewsUnconfirmed for an unconfirmed removal, which counts as a Resolved event. An old removal is no news.
func (c comparison) removalOf(item history.Item) sinkformat.NewsChange {
	isNews := c.notified.isBeforeClosing(c.finding, item) && c.viewer.isRecent(item)
	if isNews && c.subscribesTo(candorv1alpha1.EventResolved) {
		return sinkformat.NewsUnconfirmed
	}
	return ""
}

// deletionOf returns NewsDeleted if the ID has left because its workload was deleted. That counts as a Resolved event.
func (c comparison) deletionOf(item history.Item) sinkformat.NewsChange {
	if item.Outcome == candorv1alpha1.OutcomeWorkloadGone && c.subscribesTo(candorv1alpha1.EventResolved) {
		return sinkformat.NewsDeleted
	}
	return ""
}
