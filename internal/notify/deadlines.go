// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A chat sink receives a line at once when an ID first reaches a stage in any of its Findings. If further Findings reach that stage
// later, they are left to the daily message. An ID is due soon in the last fifth of its period. This file covers only the Findings that
// are sent by ID: the others, and programs, get DueSoon and Overdue events from judgeState.
//
// dueNews calls deadlineDelay, findDeadlines and addTo, in that order. The sink's deadlinesTime is the time up to which it was notified
// of deadlines. A group's closedTime is zero while its IDs are open, and the function earlier ignores a zero time.

// stage is how near an ID is to its deadline.
type stage int

const (
	onTime stage = iota
	dueSoon
	overdue
)

func stageAt(p deadline.Period, at time.Time) stage {
	switch {
	case p.Due.IsZero() || at.Before(p.DueSoon()):
		return onTime
	case at.Before(p.Due):
		return dueSoon
	default:
		return overdue
	}
}

func (s state) stage() stage {
	switch {
	case s.deadline.date == "":
		return onTime
	case s.isOverdue():
		return overdue
	default:
		return dueSoon
	}
}

// notifiedStage returns the stage that the sink knows for some IDs of f. Time alone changes it, so the sink's status records up to when the
// sink was notified. A new policy or rating can also move a deadline into the past, so the sink must have received f's state as well.
func (s *survey) notifiedStage(f *candorv1alpha1.Finding, ids standing) stage {
	notified := stageAt(ids.period, findings.Earliest(s.deadlinesTimeOf(f), ids.closedTime))
	if notified == onTime || !ids.closedTime.IsZero() { // The Finding's state covers only its open IDs.
		return notified
	}
	stored := s.track(f)
	known := s.lastNotifiedState(stored)
	if s.isInSummary(stored) {
		known = stored.current
	}
	// The state of a Finding that has ended has no deadline, but the sink still knows the stage that a returned ID had when it left.
	beforeAbsence := stageAt(ids.period, ids.absenceStart)
	return min(notified, max(known.stage(), beforeAbsence))
}

// deadlinesTimeOf returns the time up to which the sink was notified of f's deadlines. Earlier versions announced those of failed checks
// for each Finding, without advancing deadlinesTime.
func (s *survey) deadlinesTimeOf(f *candorv1alpha1.Finding) time.Time {
	if isVulnerability(f) {
		return s.deadlinesTime
	}
	return later(s.deadlinesTime, findings.Earliest(s.status.ChecksStartTime.Time, s.now))
}

// isOnlyAboutDeadline reports whether e is about a deadline, and none of the Finding's entries has changed as well.
func (e pendingEvent) isOnlyAboutDeadline() bool {
	isAboutDeadline := e.Type == candorv1alpha1.EventDueSoon || e.Type == candorv1alpha1.EventOverdue
	return isAboutDeadline && e.entriesSince.IsZero()
}

// deadlineDelay returns how long the deadlines that have passed wait for those that follow within 2 hours of the first. A backlog's
// deadlines are as far apart as its first scans, and would otherwise be one message for each image. Other changes do not wait.
func (s *survey) deadlineDelay(pending []pendingEvent) time.Duration {
	if s.awaitsStatuses() {
		return changingRecheck
	}
	var first, last time.Time
	for _, e := range pending {
		if e.isOnlyAboutDeadline() {
			first = findings.Earliest(first, e.Time)
		}
	}
	times := s.pendingStageTimes()
	for _, t := range times {
		first = findings.Earliest(first, t)
	}
	for _, t := range times {
		if t.After(first) && t.Sub(first) <= maxFirstScan { // maxFirstScan, two hours, is the time allowed for a scanner's first pass.
			last = later(last, t)
		}
	}
	if first.After(s.now) || last.IsZero() { // No deadline has passed, or none follows it.
		return 0
	}
	// The additional wait lets the finding controller write the last deadline to its Finding's status.
	return max(last.Sub(s.now)+max(s.GroupingDelay, changingRecheck), 0)
}

// awaitsStatuses reports whether the Findings are catching up with their deadlines, as after an outage. The wait is limited to 5
// minutes, because a Finding may be impossible to write.
func (s *survey) awaitsStatuses() bool {
	isBehind := func(f *candorv1alpha1.Finding) bool {
		return !f.Status.DueTime.IsZero() && stageAt(s.firstPeriodOf(f), s.now) > stateOf(&f.Status).stage()
	}
	if !slices.ContainsFunc(s.findings, isBehind) {
		s.News.behindSince = time.Time{}
		return false
	}
	s.News.behindSince = findings.Earliest(s.News.behindSince, s.now)
	return timeRemaining(s.News.behindSince, maxStormDelay, s.now) > 0
}

// firstPeriodOf returns the period that ends first. Unlike the others, it needs only the cached Finding.
func (s *survey) firstPeriodOf(f *candorv1alpha1.Finding) deadline.Period {
	return deadline.PeriodFor(s.Policies.For(findings.IdentityOf(f)), f, s.now)
}

// pendingStageTimes returns the past and future times at which open IDs reach a stage that the sink has yet to receive.
func (s *survey) pendingStageTimes() []time.Time {
	var times []time.Time
	add := func(p deadline.Period, since time.Time) {
		for reached, t := range [...]time.Time{dueSoon: p.DueSoon(), overdue: p.Due} {
			if t.After(since) && s.subscribesTo(stageEvents[reached]) {
				times = append(times, t)
			}
		}
	}
	for _, f := range s.findings {
		switch {
		case f.Status.DueTime.IsZero(), !s.subscribesToAny(candorv1alpha1.EventDueSoon, candorv1alpha1.EventOverdue):
			// The sink receives no deadline of this Finding.
		case stateOf(&f.Status).stage() == onTime:
			// No ID can reach a stage before the Finding's first deadline does, and that one needs no request. If it has just passed, the status
			// may still follow. If it passed more than a quietPeriod ago, the Finding cannot be written, and must not delay the others.
			add(s.firstPeriodOf(f), s.now.Add(-quietPeriod))
		default:
			for _, g := range s.groupsOf(f) {
				if g.closedTime.IsZero() {
					add(g.period, s.deadlinesTimeOf(f))
				}
			}
		}
	}
	return times
}

// dueDeadlines holds the IDs whose stage has risen in some Finding.
type dueDeadlines struct {
	survey *survey
	risen  []risenIDs
	// hasMoved is true if the sink's deadlinesTime must advance.
	hasMoved bool
	// isDelayed is true while the deadlineDelay lasts.
	isDelayed bool
	// wait is the time until the delay ends, or until the next stage in a Finding that is already due soon or overdue.
	wait time.Duration
}

type risenIDs struct {
	finding *candorv1alpha1.Finding
	group   idGroup
	stage   stage
}

// findDeadlines reads only the Findings that are due soon or overdue.
func (s *survey) findDeadlines(delay time.Duration) *dueDeadlines {
	d := &dueDeadlines{survey: s, isDelayed: delay > 0, wait: cmp.Or(delay, maxWait)}
	if !s.subscribesToAny(candorv1alpha1.EventDueSoon, candorv1alpha1.EventOverdue) {
		return d
	}
	for _, f := range s.findings {
		limit := stateOf(&f.Status).stage()
		if limit == onTime {
			continue
		}
		// Without a stored deadlinesTime, the survey assumes the current time, so no deadline would ever pass until one is stored.
		d.hasMoved = d.hasMoved || !s.hasDeadlinesTime
		for _, g := range s.groupsOf(f) {
			d.add(f, g, limit)
		}
	}
	return d
}

// add checks one group of IDs. limit is the stage in the Finding's status. The IDs count as at most that urgent, so that their line waits
// for the Finding's event.
func (d *dueDeadlines) add(f *candorv1alpha1.Finding, g idGroup, limit stage) {
	s := d.survey
	if !g.closedTime.IsZero() || g.period.Due.IsZero() {
		return
	}
	for _, next := range []time.Time{g.period.DueSoon(), g.period.Due} {
		if next.After(s.now) {
			d.wait = min(d.wait, next.Sub(s.now)+s.GroupingDelay)
		}
	}
	current := min(stageAt(g.period, s.now), limit)
	hasTimePassed := current > stageAt(g.period, s.deadlinesTimeOf(f))
	_, isPending := s.pending[f.UID]
	switch {
	case hasTimePassed && d.isDelayed:
		// The deadline waits for those that follow, so that a backlog is one message.
	case !hasTimePassed && !isPending:
		// Neither the time nor a change to the Finding can have raised the stage.
	case current > s.notifiedStage(f, g.standing) && s.subscribesTo(stageEvents[current]):
		d.risen = append(d.risen, risenIDs{f, g, current})
		d.hasMoved = d.hasMoved || hasTimePassed
	}
}

var (
	stageEvents = [...]candorv1alpha1.EventType{dueSoon: candorv1alpha1.EventDueSoon, overdue: candorv1alpha1.EventOverdue}
	stageNews   = [...]sinkformat.NewsChange{dueSoon: sinkformat.NewsDueSoon, overdue: sinkformat.NewsOverdue}
)

func (d *dueDeadlines) ids() []string {
	ids := sets.New[string]()
	for _, r := range d.risen {
		for id := range r.group.all() {
			ids.Insert(id)
		}
	}
	return ids.UnsortedList()
}

// addTo adds the IDs that are more urgent than the sink knows from any Finding. An ID that is in the news anyway shows its deadline there.
// It returns the Findings in which an ID has only become as urgent as elsewhere.
func (d *dueDeadlines) addTo(changes *changeSet, known map[string]knowledge) sets.Set[types.UID] {
	inNews, deferred := sets.New(changes.ids()...), sets.New[types.UID]()
	byFinding := map[*candorv1alpha1.Finding]map[string]stage{}
	for _, r := range d.risen {
		for id := range r.group.all() {
			switch {
			case inNews.Has(id):
				// The ID's other line shows the deadline.
			case r.stage <= known[id].stage:
				// The sink knows this stage from another Finding, so the daily message is enough.
				deferred.Insert(r.finding.UID)
			case byFinding[r.finding] == nil:
				byFinding[r.finding] = map[string]stage{id: r.stage}
			default:
				byFinding[r.finding][id] = r.stage
			}
		}
	}
	isComplete := d.survey.forAll(slices.Collect(maps.Keys(byFinding)), func(f *candorv1alpha1.Finding) bool {
		details, isRead := d.survey.readForLine(f)
		if !isRead {
			return false
		}
		var due []itemChange
		keyOf := newsKey(f)
		for _, item := range latestItems(details.Finding.Spec.History) {
			if change := stageNews[byFinding[f][keyOf(item.ID)]]; change != "" {
				due = append(due, itemChange{item, change})
			}
		}
		changes.add(details, position{}, due)
		return true
	})
	d.survey.isIncomplete = d.survey.isIncomplete || !isComplete
	return deferred
}
