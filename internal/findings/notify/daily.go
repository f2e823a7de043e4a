// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// dailyInterval is the time between the daily messages to a chat sink that receives no digests.
const dailyInterval = 24 * time.Hour

// deferralPrefix introduces the optional last part of a value in status.notifiedStates.
const deferralPrefix = ";deferred="

// deferral records that a Finding has changes for a chat sink's next daily message. It ends with that message, which therefore writes no
// Finding.
type deferral struct {
	// told is the sink's position before these changes.
	told position
	// time is when the first of them was deferred.
	time time.Time
}

func (d deferral) isSet() bool { return !d.time.IsZero() }

// suffix returns the stored form, such as ";deferred=2026-03-01T12:00:00Z/2026-02-27T08:00:00Z". A new Finding has no second time.
func (d deferral) suffix() candorv1alpha1.NotifiedState {
	if !d.isSet() {
		return ""
	}
	text := deferralPrefix + formatTime(d.time)
	if !d.told.isNew {
		text += "/" + formatTime(d.told.time)
	}
	return candorv1alpha1.NotifiedState(text)
}

// deferralOf returns the deferral that f stores for the sink, unless a daily message has ended it.
func (t Target) deferralOf(f *candorv1alpha1.Finding) deferral {
	key, _ := findStateKey(f, t.Policy, t.Sink.Name)
	_, text, isDeferred := strings.Cut(string(f.Status.NotifiedStates[key]), deferralPrefix)
	if !isDeferred {
		return deferral{}
	}
	deferredText, toldText, wasTold := strings.Cut(text, "/")
	deferred, _ := time.Parse(time.RFC3339, deferredText)
	told, _ := time.Parse(time.RFC3339, toldText)
	if deferred.Before(StatusOf(t.Policy, t.Sink.Name).LastDigestTime.Truncate(time.Second)) {
		return deferral{}
	}
	return deferral{told: position{isNew: !wasTold, time: told}, time: deferred}
}

// dailyDelay returns the time until the daily message is due. That is always at the same time of day, and only if changes were deferred.
func (t Target) dailyDelay(list []*candorv1alpha1.Finding, last, now time.Time) time.Duration {
	var oldest time.Time
	for _, f := range list {
		if t.receivesNews(f) && t.selects(f) {
			oldest = earlier(oldest, t.deferralOf(f).time)
		}
	}
	if oldest.IsZero() {
		return maxWait
	}
	idleTime := earlier(oldest, now).Sub(last).Truncate(dailyInterval)
	return timeRemaining(last.Add(idleTime), dailyInterval, now)
}

// dailyMessage returns a message with the deferred changes. The boolean is false if a Finding could not be read.
func (t Target) dailyMessage(list []*candorv1alpha1.Finding, since, now time.Time) (Message, bool) {
	m := t.newMessage(sinkformat.KindDigest, now, formatTime(since))
	changes := newChangeSet(t, now)
	for _, f := range list {
		d := t.deferralOf(f)
		if !d.isSet() || !t.receivesNews(f) || !t.selects(f) {
			continue
		}
		details, isRead := t.readForLine(f)
		if !isRead {
			return m, false
		}
		f = details.Finding
		c := comparison{Target: t, viewer: t.viewerOf(f, now), finding: f, told: d.told, wantsNewIDs: true}
		dayStart := later(since, d.time.Add(-dailyInterval))
		changes.add(details, d.told, func(item history.Item) sinkformat.NewsChange {
			return cmp.Or(c.dailyChangeOf(item), c.deadlineSince(item, dayStart))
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
