// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// A scanner reaches the workloads of a cluster one by one, but a person wants to read about a vulnerability once. A chat sink is therefore
// notified when its view of an ID across all of its Findings changes. Every other change is deferred to the daily message.

// receivesNews reports whether the sink is notified about f's vulnerabilities instead of about f.
func (t Target) receivesNews(f *candorv1alpha1.Finding) bool {
	return sinkformat.FormatOf(t.Sink).IsChat && f.Spec.History != nil && isVulnerability(f)
}

// receivesFixedIDs reports whether the sink is notified when some of f's IDs are fixed.
func (t Target) receivesFixedIDs(f *candorv1alpha1.Finding) bool {
	if t.subscribesTo(candorv1alpha1.EventEntriesFixed) {
		return true
	}
	return t.receivesNews(f) && t.subscribesTo(candorv1alpha1.EventResolved)
}

// bringsOlderIDs reports whether f is new to a chat sink. Its IDs can then be news although its history shows no change.
func (t Target) bringsOlderIDs(f *candorv1alpha1.Finding, summarized time.Time) bool {
	if !t.receivesNews(f) || !t.subscribesTo(candorv1alpha1.EventNewEntries) {
		return false
	}
	return parseSeverity(StateOf(&f.Status)) != "" && t.isRelevant(f) && t.positionOf(f, summarized).isNew
}

// judge returns the change to announce now for a change in some workloads, or "" if the daily message is enough. known is what the sink
// knows about the ID from all of its Findings.
func (t Target) judge(c changeKey, known knowledge) sinkformat.NewsChange {
	switch {
	case c.change == sinkformat.NewsDeleted:
		return ""
	case c.change == sinkformat.NewsFixed && known.isPresent: // other workloads still have the ID
		return ""
	case c.change == sinkformat.NewsFixed:
		return sinkformat.NewsFixed
	case !known.isSelected: // the first sighting, or a return after the ID was gone everywhere for 7 days
		return c.change
	case c.rank > known.rank && t.receivesEscalations():
		return sinkformat.NewsEscalated
	case c.isExploited && !known.isExploited && t.subscribesTo(candorv1alpha1.EventExploited):
		return sinkformat.NewsExploited
	case c.hasFix && !known.hasFix && t.subscribesTo(candorv1alpha1.EventFixAvailable):
		return sinkformat.NewsFixAvailable
	default:
		return ""
	}
}

func (t Target) receivesEscalations() bool {
	return t.subscribesTo(candorv1alpha1.EventNewEntries) || t.subscribesTo(candorv1alpha1.EventEscalated)
}

// changeIn returns the most important change to an ID in one Finding that the sink subscribes to, if any. hasEvent is true if the sink
// subscribes to an event about the Finding as a whole, which then stands for the IDs that have appeared.
func (t Target) changeIn(f *candorv1alpha1.Finding, v viewer, item history.Item, told position, hasEvent bool) sinkformat.NewsChange {
	before, now := v.told(item, told), v.current(item)
	if item.AppearanceTime().After(told.time) {
		before = view{}
	}
	isPresent, hasClosed := item.IsPresent(v.now), told.isBeforeClosing(f, item)
	if !now.isSelected || !isPresent && !hasClosed {
		return ""
	}
	if item.IsFixed() {
		return onlyIf(t.receivesFixedIDs(f), sinkformat.NewsFixed)
	}
	isRecent := isPresent || item.ClosedRecently(v.now)
	hasAppeared := isRecent && !before.isSelected
	wantsAppearance := hasEvent || t.subscribesTo(candorv1alpha1.EventNewEntries)
	wasSuppressed := !told.isNew && item.SuppressionTime.After(told.time) && item.AppearanceTime().Before(item.SuppressionTime.Time)
	return cmp.Or(
		onlyIf(hasAppeared && wantsAppearance && wasSuppressed, sinkformat.NewsUnsuppressed),
		onlyIf(hasAppeared && wantsAppearance, sinkformat.NewsNew),
		onlyIf(before.isSelected && isRecent && now.rank > before.rank && t.receivesEscalations(), sinkformat.NewsEscalated),
		onlyIf(isRecent && now.isExploited && !before.isExploited && t.subscribesTo(candorv1alpha1.EventExploited), sinkformat.NewsExploited),
		onlyIf(isRecent && now.hasFix && item.FixAvailableTime.After(told.time) && t.subscribesTo(candorv1alpha1.EventFixAvailable), sinkformat.NewsFixAvailable),
		onlyIf(item.Outcome == candorv1alpha1.OutcomeWorkloadGone && t.subscribesTo(candorv1alpha1.EventResolved), sinkformat.NewsDeleted),
	)
}

func onlyIf(condition bool, change sinkformat.NewsChange) sinkformat.NewsChange {
	if !condition {
		return ""
	}
	return change
}

// news is what a chat sink receives now about vulnerabilities.
type news struct {
	lines []sinkformat.NewsLine
	// events holds the events that the lines or the next daily message cover.
	events          []pendingEvent
	coversDeadlines bool
	// wait is the time until the next check.
	wait time.Duration
}

// dueNews compares the changes in the pending events with what the sink knows from all of its Findings.
func (t Target) dueNews(pending []pendingEvent, list []*candorv1alpha1.Finding, status candorv1alpha1.SinkStatus, now time.Time) news {
	all := t.newSurvey(list, status, now)
	changes := newChangeSet(t)
	result := news{wait: maxWait}
	for _, e := range pending {
		details, isRead := t.read(e.source)
		if !isRead {
			result.wait = changingRecheck
			continue
		}
		told := t.positionOfEvent(e, all.summarized)
		changes.addChanges(details, told, t.announcesIDs(e, told), now)
		all.addPending(details.Finding, told)
		result.events = append(result.events, e)
	}
	deadlines, isComplete := all.findDeadlines()
	var known map[string]knowledge
	if isComplete {
		known, isComplete = all.lookUp(slices.Concat(changes.ids(), deadlines.ids()))
	}
	if !isComplete {
		return news{wait: changingRecheck}
	}
	deferred := changes.keep(func(c changeKey) sinkformat.NewsChange { return t.judge(c, known[c.id]) })
	if !deadlines.addTo(changes, known, now) {
		return news{wait: changingRecheck}
	}
	result.lines = changes.lines()
	countAwaitedRescans(result.lines, all.findings)
	for i := range result.events {
		e := &result.events[i]
		if deferred.Has(e.UID) && !e.deferral.isSet() {
			e.deferral = deferral{told: t.positionOf(e.source, all.summarized), time: now}
		}
	}
	result.coversDeadlines = deadlines.hasMoved
	result.wait = min(result.wait, deadlines.wait)
	return result
}

// announcesIDs reports whether the sink subscribes to an event about the Finding as a whole that stands for new IDs.
func (t Target) announcesIDs(e pendingEvent, told position) bool {
	switch e.Type {
	case candorv1alpha1.EventRecurred, candorv1alpha1.EventEscalated, candorv1alpha1.EventSuppressionEnded:
		return true
	default:
		return t.subscribesTo(candorv1alpha1.EventCreated) && (told.isNew || e.Type == candorv1alpha1.EventCreated)
	}
}

// newsMessages is like eventMessages for a chat sink. The first message has the news.
func (t Target) newsMessages(n news, events []pendingEvent, now time.Time) []Message {
	isNamed := sets.New[types.UID]()
	var key []string
	for _, line := range n.lines {
		key = append(key, string(line.Change), line.IDs[0].ID, formatTime(line.DueTime))
		for _, w := range line.Workloads {
			isNamed.Insert(w.UID)
		}
	}
	var named, silent []pendingEvent
	for _, e := range n.events {
		if isNamed.Has(e.UID) {
			e.IsInNews = true
			named = append(named, e)
		} else {
			silent = append(silent, e.silenced())
		}
	}
	messages := t.eventMessages(slices.Concat(named, events, silent), now)
	if len(n.lines) == 0 && !n.coversDeadlines {
		return messages
	}
	if len(messages) == 0 {
		messages = []Message{t.newMessage(sinkformat.KindEntries, now, key...)}
	}
	messages[0].News = n.lines
	messages[0].coversDeadlines = n.coversDeadlines
	return messages
}

// silenced returns an event whose delivery only records the Finding's state.
func (e pendingEvent) silenced() pendingEvent {
	e.Type = candorv1alpha1.EventNewEntries
	e.entriesSince = time.Time{}
	return e
}
