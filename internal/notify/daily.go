// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// The daily message lists the changes that a chat sink has not received at once, such as a known CVE in a further workload. dueNews
// marks their Findings with a deferral. This file builds only the lines, and addDigest adds the overview or the changed steps. If
// leavesChangesToDigest is true, the sink subscribes to Digest but omits other events, so the digest must also name their changes.

// dailyInterval is the time between the daily messages to a chat sink that receives no digests.
const dailyInterval = 24 * time.Hour

// dailyDelay returns the time until the daily message is due. Without digests, it is due only if changes were deferred, or if a step
// has changed.
func (c chatPlanner) dailyDelay(list []*candorv1alpha1.Finding) time.Duration {
	if c.receivesDigests() {
		return c.digestDelay()
	}

	last := c.status.LastDigestTime.Time
	if len(c.listEndings()) > 0 { // A step has no time at which it changed, so only the limit of one message a day applies.
		return timeRemaining(last, dailyInterval, c.now)
	}

	var oldest time.Time // the time of the oldest deferral
	for _, f := range list {
		if isSentByID(f) && c.selects(f) {
			oldest = findings.Earliest(oldest, c.track(f).record.deferral.time)
		}
	}
	if oldest.IsZero() {
		return maxWait
	}

	// Skipping whole days keeps the message at the same time of day.
	idleTime := findings.Earliest(oldest, c.now).Sub(last).Truncate(dailyInterval)
	return timeRemaining(last.Add(idleTime), dailyInterval, c.now)
}

// addDailyChanges adds the deferred changes to m, except those that an earlier or a planned message names. If a Finding could not be
// read, it adds nothing, and returns false.
func (c chatPlanner) addDailyChanges(m *Message, list []*candorv1alpha1.Finding, planned []Message) bool {
	changed := slices.DeleteFunc(slices.Clone(list), func(f *candorv1alpha1.Finding) bool {
		// The sink has received the new IDs of a short-lived workload at once, and the workload is gone.
		isKnown := c.wasShortLived(f) && !c.leavesChangesToDigest()
		return isKnown || !isSentByID(f) || !c.selects(f) || !c.digestDeferral(f).isSet()
	})

	changes, sent, before := newChangeSet(c), c.announcedByID(planned), c.forDigest().newSurvey(list)
	isComplete := c.forAll(changed, func(f *candorv1alpha1.Finding) bool {
		details, isRead := c.readForLine(f)
		if !isRead {
			return false
		}
		d := c.digestDeferral(f)
		changes.add(details, d.notified, c.deferredChanges(details.Finding, d, sent))
		if c.leavesChangesToDigest() {
			// The survey must show what the sink knew before the deferred changes. A stored deferral lacks the position's start.
			d.notified.start = c.positionOf(c.track(f)).start
			before.addPending(details.Finding, d.notified)
		}
		return true
	})
	if !isComplete {
		return false
	}

	if c.leavesChangesToDigest() {
		if !c.renameOmittedNews(changes, before, list, sent) || !c.addOmittedEvents(m, list) {
			return false
		}
		m.announcing = c.announcingUntil(c.now) // The lines are recorded, so that a later digest can take back an all-clear.
	}
	m.News = changes.lines()
	return true
}

// wasShortLived reports whether f's workload is gone, and was a run, a Pod or a Job, stopped long ago, or came and went within one day
// since the last daily message.
func (c chatPlanner) wasShortLived(f *candorv1alpha1.Finding) bool {
	if f.Spec.Observed != candorv1alpha1.OutcomeWorkloadGone {
		return false
	}
	if f.Spec.Tracking.End.Late || history.IsRun(&f.Spec) {
		return true
	}
	dayStart := later(c.status.LastDigestTime.Time, f.Status.LastChangeTime.Add(-dailyInterval))
	return f.Spec.Source.Kind == "Pod" || f.Spec.Source.Kind == "Job" || f.Status.FirstSeenTime.After(dayStart)
}

// deferredChanges returns the changes to a complete Finding that no message has named.
func (c chatPlanner) deferredChanges(f *candorv1alpha1.Finding, d deferral, sent map[string]announced) []itemChange {
	day := dailyComparison{
		comparison:   comparison{chatPlanner: c.forDigest(), viewer: c.viewerOf(f), finding: f, notified: d.notified, wantsNewIDs: true},
		start:        later(c.status.LastDigestTime.Time, d.time.Add(-dailyInterval)),
		deferred:     d.time,
		isOnlyDigest: c.leavesChangesToDigest(),
	}
	if c.leavesChangesToDigest() { // Such a sink may receive deadlines only in its digest, which then needs all since the last one.
		day.start = c.status.LastDigestTime.Time
	}
	keyOf := newsKey(f)
	var changes []itemChange
	for _, changed := range changesIn(f, day.changeOrDeadline) {
		switch change := day.withoutAnnounced(changed, sent[keyOf(changed.item.ID)]); {
		case change == "":
			// A message has already named the change.
		case !c.leavesChangesToDigest() || !c.wasShortLived(f):
			changes = append(changes, itemChange{changed.item, day.dailyName(change)})
		case change == sinkformat.NewsNew:
			// A short-lived workload is listed only for an ID that is new to the sink. renameOmittedNews drops the others.
			changes = append(changes, itemChange{changed.item, sinkformat.NewsReached})
		}
	}
	return changes
}

// describeDeferral returns the reason why the changes to a complete Finding wait for the daily message, for kubectl candor why.
func (c chatPlanner) describeDeferral(f *candorv1alpha1.Finding) string {
	if f.Spec.Tracking.End.Late {
		return "The workload stopped long ago, so its end is not announced."
	}
	if c.subscribesTo(candorv1alpha1.EventDigest) && c.omitsEvents() {
		return "The next digest covers the latest change."
	}
	// A fix is the reason only if no other change was deferred.
	reason := "The next daily message covers the latest change."
	for _, changed := range c.deferredChanges(f, c.track(f).record.deferral, c.announcedByID(nil)) {
		id := findings.Clean(changed.item.ID, findings.MaxName)
		switch changed.change {
		case sinkformat.NewsDeleted:
			return "A deleted workload is left to the next daily message."
		case sinkformat.NewsUnconfirmedInSome:
			reason = "Other workloads still had " + id + " when it left this one, so the next daily message reports the removal."
		case sinkformat.NewsFixedInSome:
			reason = "Other workloads could still have " + id + " when it was fixed here, so the next daily message reports the fix."
		default:
			return "The sink already knows " + id + ", so the next daily message reports it for this workload."
		}
	}
	return reason
}

// dailyComparison compares a Finding with the sink's position before the deferred changes.
type dailyComparison struct {
	comparison
	// start is the time after which a deadline is listed, and deferred is the time of the first deferral.
	start, deferred time.Time
	// isOnlyDigest is true if the sink leaves changes to the digest, so that its announcements can be from a digest.
	isOnlyDigest bool
}

// changeOrDeadline prefers any other change to a deadline, because the ID's line shows the deadline too.
func (c dailyComparison) changeOrDeadline(item history.Item) sinkformat.NewsChange {
	return cmp.Or(c.changeOf(item), c.deadlineSince(item, c.start))
}

// withoutAnnounced returns what remains of a change after the announcements of its ID. A scan often brings one change that is sent at once
// together with another that is deferred.
func (c dailyComparison) withoutAnnounced(changed itemChange, sent announced) sinkformat.NewsChange {
	change := changed.change
	for _, a := range sent {
		named := sinkformat.NewsChange(a.Change)
		if named == sinkformat.NewsReturned {
			named = sinkformat.NewsNew
		}
		// The announcement of an exploit also counts the Findings that were written after it.
		wasCounted := change == sinkformat.NewsExploited && !c.isOnlyDigest && changed.item.AppearanceTime().Before(a.Time.Time)
		switch {
		case named != change:
			// The announcement was about another change to the ID.
		case wasCounted && !changed.item.ExploitedTime.Before(&a.Time):
			// This Finding got the exploit after the message that had counted it. Only its later changes remain.
			c.notified = position{time: changed.item.ExploitedTime.Time}
			change = c.changeOrDeadline(changed.item)
		case wasCounted, !a.Time.Time.Before(c.deferred):
			// The announcement covered this Finding, so only the changes since that message remain. Stored times have whole seconds,
			// so those in the announcement's own second count as later.
			c.notified, c.start = position{time: a.Time.Add(-time.Second)}, a.Time.Time
			change = c.changeOrDeadline(changed.item)
		}
	}
	return change
}

// dailyName returns the name that a change has in the daily message. An ID's first appearance and its all-clear are sent at once, so a
// deferred appearance is in a further workload, and a deferred fix is in only some. If the sink omits those events, renameOmittedNews
// corrects the name afterwards.
func (c dailyComparison) dailyName(change sinkformat.NewsChange) sinkformat.NewsChange {
	isBacklog := c.finding.Spec.History.Total > maxInitialEntries || !isVulnerability(c.finding)
	switch {
	case change == sinkformat.NewsFixed:
		return sinkformat.NewsFixedInSome
	case change == sinkformat.NewsUnconfirmed:
		return sinkformat.NewsUnconfirmedInSome
	case c.finding.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone:
		return sinkformat.NewsDeleted
	case change == sinkformat.NewsNew && c.notified.isNew && isBacklog && !isMissingScan(c.finding):
		// A new workload with over 10 IDs, or with failed checks, is only named in the line about added workloads.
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
	current := stageAt(period, c.viewer.now)
	if current <= stageAt(period, since) || !c.subscribesTo(stageEvents[current]) {
		return ""
	}
	return stageNews[current]
}
