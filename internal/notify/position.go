// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// position is the point in a Finding's history up to which a chat sink has been notified.
type position struct {
	// isNew is true if the sink has received nothing about the Finding, which is new or has a new owner.
	isNew bool
	// time is the time in the Finding's history up to which the sink has been notified.
	time time.Time
	// start is the time of the sink's summary or of the Finding's last change of owner. The sink knows no ID that had left by then.
	start time.Time
	// pendingExploits lists exploited IDs that the sink has not received. Earlier versions recorded no time for those.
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

// isBeforeClosing reports whether an item of f was closed after the position. What ended under a previous owner does not count.
func (p position) isBeforeClosing(f *candorv1alpha1.Finding, item history.Item) bool {
	_, reassigned := ownerChange(f)
	if p.isNew {
		return item.ClosedTime.After(reassigned)
	}
	return item.ClosedTime.After(p.time)
}

// notifiedView returns the view of an item that the sink has received, or the zero view. An ID that has returned within 7 days counts as
// received.
func (v viewer) notifiedView(item history.Item, p position) view {
	appeared := later(item.AppearanceTime(), item.OpenedTime.Time)
	if item.AbsenceStart().After(p.start) {
		appeared = item.FirstSeenTime.Time
	}
	hadLeft := !item.IsPresent(v.now) && item.ClosedTime.Time.Before(p.start)
	if p.isNew || hadLeft || appeared.After(p.time) || item.SuppressionTime.After(p.time) {
		return view{}
	}
	if notified := v.atPosition(item, p); notified.isSelected {
		return notified
	}
	return view{}
}

// atPosition is like at for a sink's position.
func (v viewer) atPosition(item history.Item, p position) view {
	earlier := v.at(item, p.time)
	if item.ExploitedTime.IsZero() && slices.Contains(p.pendingExploits, item.ID) {
		earlier.isExploited = false
	}
	return earlier
}
