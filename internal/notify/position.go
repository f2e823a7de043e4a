// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// position is the point in a Finding's history up to which a chat sink has been notified. It is computed from the Finding's record,
// or without one, from the sink's summary. It covers one Finding only: judgeChange decides whether the sink knows an ID from another.
type position struct {
	// isNew is true if the sink has received nothing about the Finding, which is new or has a new owner.
	isNew bool
	// time is the time in the Finding's history up to which the sink has been notified. It is zero if isNew is true.
	time time.Time
	// start is one quietPeriod before the sink's summary or, if the sink selects by owner, the Finding's last change of owner if that is
	// later. The sink knows no ID that had left by then.
	start time.Time
	// pendingExploits lists the IDs of a pending Exploited event. Earlier versions stored no time at which an ID became exploited, so only
	// this list shows that such an exploit is news.
	pendingExploits []string
}

func (c chatPlanner) positionOf(f tracked) position {
	p := position{isNew: c.isNewToSink(f), start: c.status.SummaryTime.Add(-quietPeriod)}
	if _, reassigned := ownerChange(f.Finding); SelectsByOwner(&c.Sink) {
		p.start = later(p.start, reassigned)
	}
	if !p.isNew {
		p.time = c.entriesNotifiedUntil(f)
	}
	return p
}

func (c chatPlanner) positionOfEvent(e pendingEvent) position {
	notified := c.positionOf(c.track(e.source))
	if e.Type == candorv1alpha1.EventExploited {
		notified.pendingExploits = e.Exploited
	}
	return notified
}

// isBeforeClosing reports whether an item of f was closed after the position. For a new position, each closed item counts, unless it was
// closed under a previous owner.
func (p position) isBeforeClosing(f *candorv1alpha1.Finding, item history.Item) bool {
	_, reassigned := ownerChange(f)
	if p.isNew {
		return item.ClosedTime.After(reassigned)
	}
	return item.ClosedTime.After(p.time)
}

// notifiedView returns the view of an item that the sink has received, or the zero view if the ID would be news to the sink.
func (v viewer) notifiedView(item history.Item, p position) view {
	// An ID that a recreated workload has inherited has only an OpenedTime.
	appeared := later(item.AppearanceTime(), item.OpenedTime.Time)
	if item.AbsenceStart().After(p.start) {
		// The ID has returned within 7 days, and the sink can know it from before that absence, so the return is no new appearance.
		appeared = item.FirstSeenTime.Time
	}
	hadLeft := !item.IsPresent(v.now) && item.ClosedTime.Time.Before(p.start)
	hasSuppressionChanged := item.SuppressionTime.After(p.time) // the ID was hidden at the position, or is hidden now
	if p.isNew || hadLeft || appeared.After(p.time) || hasSuppressionChanged {
		return view{}
	}
	if notified := v.atPosition(item, p); notified.isSelected {
		return notified
	}
	return view{}
}

// atPosition returns the view that an item had at a sink's position, whether or not the item was present then.
func (v viewer) atPosition(item history.Item, p position) view {
	earlier := v.at(item, p.time)
	if item.ExploitedTime.IsZero() && slices.Contains(p.pendingExploits, item.ID) {
		earlier.isExploited = false
	}
	return earlier
}
