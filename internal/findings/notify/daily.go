// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// dailyInterval is the time between the daily messages to a chat sink that receives no digests.
const dailyInterval = 24 * time.Hour

// dailyDelay returns the time until the daily message is due. Without digests, that is always at the same time of day, and only if
// changes were deferred.
func (c chatPlanner) dailyDelay(list []*candorv1alpha1.Finding) time.Duration {
	if c.receivesDigests() {
		return c.digestDelay()
	}
	last := c.status.LastDigestTime.Time
	var oldest time.Time
	for _, f := range list {
		if isSentByID(f) && c.selects(f) {
			oldest = earlier(oldest, c.track(f).record.deferral.time)
		}
	}
	if oldest.IsZero() {
		return maxWait
	}
	idleTime := earlier(oldest, c.now).Sub(last).Truncate(dailyInterval)
	return timeRemaining(last.Add(idleTime), dailyInterval, c.now)
}

// dailyMessage returns a message with the deferred changes. The boolean is false if a Finding could not be read.
func (c chatPlanner) dailyMessage(list []*candorv1alpha1.Finding) (Message, bool) {
	m := c.newDigestMessage()
	changes := newChangeSet(c)
	for _, f := range list {
		d := c.track(f).record.deferral
		if !d.isSet() || !isSentByID(f) || !c.selects(f) {
			continue
		}
		details, isRead := c.readForLine(f)
		if !isRead {
			return m, false
		}
		f = details.Finding
		compared := comparison{chatPlanner: c, viewer: c.viewerOf(f), finding: f, told: d.told, wantsNewIDs: true}
		dayStart := later(c.status.LastDigestTime.Time, d.time.Add(-dailyInterval))
		changes.add(details, d.told, func(item history.Item) sinkformat.NewsChange {
			return cmp.Or(compared.dailyChangeOf(item), compared.deadlineSince(item, dayStart))
		})
	}
	m.News = changes.lines()
	return m, true
}

// dailyChangeOf is like changeOf, with the names that changes have in the daily message.
func (c comparison) dailyChangeOf(item history.Item) sinkformat.NewsChange {
	change := c.changeOf(item)
	isBacklog := c.told.isNew && c.finding.Spec.History.Total > maxInitialEntries
	switch {
	case change == "":
		return ""
	case change == sinkformat.NewsFixed:
		return sinkformat.NewsFixedInSome
	case c.finding.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone:
		return sinkformat.NewsDeleted
	case change == sinkformat.NewsNew && isBacklog:
		return sinkformat.NewsAdded
	case change == sinkformat.NewsNew:
		return sinkformat.NewsReached
	default:
		return change
	}
}

// deadlineSince returns the change for an open ID that has become due soon or overdue after a time, or "".
func (c comparison) deadlineSince(item history.Item, since time.Time) sinkformat.NewsChange {
	if item.Outcome != "" || !c.viewer.current(item).isSelected {
		return ""
	}
	period := deadline.PeriodForItem(c.Policies.For(findings.IdentityOf(c.finding)), c.finding, item)
	current := urgencyAt(period, c.viewer.now)
	if current <= urgencyAt(period, since) || !c.subscribesTo(urgencyEvents[current]) {
		return ""
	}
	return urgencyNews[current]
}
