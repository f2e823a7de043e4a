// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// news is what a chat sink receives now about vulnerabilities and failed checks.
type news struct {
	lines []sinkformat.NewsLine
	// events holds the events that the lines or the next daily message cover.
	events []pendingEvent
	// coversDeadlines is true if the delivery advances the time up to which the sink was notified of deadlines.
	coversDeadlines bool
	// completeUntil dates the announcements. It is now, or the time of the first change whose Finding could not be read, but at most
	// maxStormDelay ago.
	completeUntil time.Time
	// isUnread is true if all news waits for a Finding that could not be read.
	isUnread bool
	// wait is the time until the next check.
	wait time.Duration
}

// dueNews compares the changes in the pending events with what the sink knows from all of its Findings. pending has only Findings that
// are sent by ID, whose notification window has ended. judgeChange decides which changes become lines now, and the others are left to the
// daily message. A deadline can cause a line without a pending event.
func (c chatPlanner) dueNews(pending []pendingEvent, list []*candorv1alpha1.Finding) news {
	all := c.newSurvey(list)
	if c.subscribesToAny(candorv1alpha1.EventDueSoon, candorv1alpha1.EventOverdue) {
		// The search for deadlines needs the IDs of these Findings, which are cheaper to read together.
		all.prefetch(func(f *candorv1alpha1.Finding) bool { return stateOf(&f.Status).stage() != onTime })
	}

	changes := newChangeSet(c)
	result := news{wait: maxWait, completeUntil: c.now}
	delay := all.deadlineDelay(pending)
	if delay > 0 { // These events stay pending, and share a message with the deadlines that follow.
		pending = slices.DeleteFunc(slices.Clone(pending), pendingEvent.isOnlyAboutDeadline)
	}
	result.events = c.keepReadable(pending, func(pendingEvent) bool { return true }, func(e *pendingEvent) bool {
		details, isRead := c.read(e.source)
		if !isRead {
			result.wait = changingRecheck
			result.completeUntil = findings.Earliest(result.completeUntil, later(e.Time, c.now.Add(-maxStormDelay)))
			return false
		}
		f, notified := details.Finding, c.positionOfEvent(*e)
		compared := comparison{chatPlanner: c, viewer: c.viewerOf(f), finding: f, notified: notified}
		compared.wantsNewIDs = c.wantsNewIDs(*e, notified)
		changes.add(details, notified, changesIn(f, compared.changeOf))
		all.addPending(f, notified)
		return true
	})
	result.isUnread = len(pending) > 0 && len(result.events) == 0

	deadlines := all.findDeadlines(delay)
	known := all.lookUp(slices.Concat(changes.ids(), deadlines.ids()))
	// An ID gets no all-clear while a report has it, or a container that may have it awaits a scan. addUnrecorded marks it as present.
	all.addUnrecorded(known, changes.allClears(known), list)
	sent := c.announcedByID(nil)
	// deferred has the Findings with a change that is not sent at once.
	deferred := changes.keep(func(key changeKey) sinkformat.NewsChange { return c.judgeChange(key, known[key.id], sent[key.id]) })
	deferred = deferred.Union(deadlines.addTo(changes, known))
	all.addAffected(changes)
	if all.isIncomplete { // The sink may know any of the IDs from the Finding that could not be read, so all lines wait.
		return news{wait: changingRecheck, isUnread: true}
	}
	result.lines = changes.lines()
	all.markLowerBounds(result.lines, list)
	countAwaitedRescans(result.lines, all.findings)
	for i := range result.events {
		e := &result.events[i]
		hasDailyChanges := deferred.Has(e.UID) || c.leavesChangesToDigest()
		if hasDailyChanges && !e.deferral.isSet() { // An earlier deferral already covers these changes.
			e.deferral = deferral{notified: c.forDigest().positionOf(c.track(e.source)), time: c.now}
		}
	}
	result.coversDeadlines = deadlines.hasMoved
	result.wait = min(result.wait, deadlines.wait)
	return result
}

// wantsNewIDs reports whether the sink subscribes to NewEntries, or e stands for its Finding's new IDs.
func (c chatPlanner) wantsNewIDs(e pendingEvent, notified position) bool {
	switch e.Type {
	case candorv1alpha1.EventCreated, candorv1alpha1.EventRecurred, candorv1alpha1.EventEscalated, candorv1alpha1.EventSuppressionEnded:
		return true
	default:
		// The event has another type if the Finding has changed again, or has ended, before the sink received Created.
		hasMissedCreation := notified.isNew && c.subscribesTo(candorv1alpha1.EventCreated)
		return hasMissedCreation || c.subscribesTo(candorv1alpha1.EventNewEntries)
	}
}

// addNews adds one message with n's lines and with single, the events of the Findings that are not sent by ID. Those of n's events that
// no line names are only recorded. An empty message is not sent.
func (c chatPlanner) addNews(p *Plan, n news, single []pendingEvent) {
	isNamed := sets.New[types.UID]()
	var key []string
	for _, line := range n.lines {
		key = append(key, string(line.Change), line.IDs[0].ID, formatTime(line.DueTime))
		for _, w := range line.Workloads {
			isNamed.Insert(w.UID)
		}
	}
	var events []pendingEvent
	for _, e := range n.events {
		if e.IsInNews = isNamed.Has(e.UID); e.IsInNews {
			events = append(events, e)
		} else {
			p.store(c.now, e)
		}
	}
	for _, e := range c.storeSilent(p, single) {
		events = append(events, e.withCauses())
	}
	// A line about a deadline can have no event, so the lines supply the key unless withEvents replaces it.
	m := c.newMessage(sinkformat.KindEntries, key...)
	if len(events) > 0 {
		m = m.withEvents(events)
	}
	m.News, m.announcing = n.lines, c.announcingUntil(n.completeUntil)
	if n.coversDeadlines {
		m.receipt.DeadlinesTime = metav1.NewTime(c.now)
	}
	p.add(m)
	p.checkWithin(n.wait)
	p.LacksMessage = p.LacksMessage || n.isUnread
}
