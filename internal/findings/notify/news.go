// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// receivesNews reports whether the sink is notified about f's vulnerabilities instead of about f.
func (t Target) receivesNews(f *candorv1alpha1.Finding) bool {
	return sinkformat.FormatOf(t.Sink).IsChat && f.Spec.History != nil && isVulnerability(f)
}

// receivesFixAt reports whether the sink is notified that some of f's IDs were fixed at a time.
func (t Target) receivesFixAt(f *candorv1alpha1.Finding, fixed time.Time) bool {
	switch {
	case t.subscribesTo(candorv1alpha1.EventEntriesFixed):
		return true
	case !t.receivesNews(f) || !t.subscribesTo(candorv1alpha1.EventResolved):
		return false
	case f.Spec.Observed == candorv1alpha1.OutcomeResolved && fixed.Equal(EntriesTime(f)):
		return true
	default: // earlier versions announced no other fixes, so the sink's position can be months before them
		start := StatusOf(t.Policy, t.Sink.Name).FixesStartTime.Time
		return !start.IsZero() && !fixed.Before(start)
	}
}

// receivesGains reports whether the sink is notified when one of f's IDs appears, becomes more severe or becomes exploited.
func (t Target) receivesGains(f *candorv1alpha1.Finding) bool {
	if t.subscribesTo(candorv1alpha1.EventNewEntries) {
		return true
	}
	return t.receivesNews(f) && t.subscribesToAny(candorv1alpha1.EventEscalated, candorv1alpha1.EventExploited)
}

// bringsOlderIDs reports whether f is new to a chat sink. Its IDs can then be news although its history shows no change.
func (t Target) bringsOlderIDs(f *candorv1alpha1.Finding, summarized time.Time) bool {
	if !t.receivesNews(f) || !t.subscribesTo(candorv1alpha1.EventNewEntries) {
		return false
	}
	return stateOf(&f.Status).isOpen() && t.isRelevant(f) && t.positionOf(f, summarized).isNew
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
	changes := newChangeSet(t, now)
	result := news{wait: maxWait}
	for _, e := range pending {
		details, isRead := t.read(e.source)
		if !isRead {
			result.wait = changingRecheck
			continue
		}
		f, told := details.Finding, t.positionOfEvent(e, all.summarized)
		c := comparison{Target: t, viewer: t.viewerOf(f, now), finding: f, told: told, wantsNewIDs: t.wantsNewIDs(e, told)}
		changes.add(details, told, c.changeOf)
		all.addPending(f, told)
		result.events = append(result.events, e)
	}
	deadlines := all.findDeadlines()
	known := all.lookUp(slices.Concat(changes.ids(), deadlines.ids()))
	deferred := changes.keep(func(c changeKey) sinkformat.NewsChange { return t.judge(c, known[c.id]) })
	deferred = deferred.Union(deadlines.addTo(changes, known))
	if all.isIncomplete {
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

// wantsNewIDs reports whether the sink subscribes to NewEntries, or e stands for its Finding's new IDs.
func (t Target) wantsNewIDs(e pendingEvent, told position) bool {
	switch e.Type {
	case candorv1alpha1.EventCreated, candorv1alpha1.EventRecurred, candorv1alpha1.EventEscalated, candorv1alpha1.EventSuppressionEnded:
		return true
	default:
		hasMissedCreation := told.isNew && t.subscribesTo(candorv1alpha1.EventCreated)
		return hasMissedCreation || t.subscribesTo(candorv1alpha1.EventNewEntries)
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
