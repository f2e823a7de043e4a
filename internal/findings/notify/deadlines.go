// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// urgency is how near an ID is to its deadline.
type urgency int

const (
	onTime urgency = iota
	dueSoon
	overdue
)

func urgencyAt(p deadline.Period, at time.Time) urgency {
	switch {
	case p.Due.IsZero() || at.Before(p.DueSoon()):
		return onTime
	case at.Before(p.Due):
		return dueSoon
	default:
		return overdue
	}
}

func (s state) urgency() urgency {
	switch {
	case s.deadline.date == "":
		return onTime
	case s.isOverdue():
		return overdue
	default:
		return dueSoon
	}
}

// toldUrgency returns the urgency that the sink knows for some IDs of f. Time alone changes it, so the sink's status records up to when the
// sink was told. A new policy or rating can also move a deadline into the past, so the sink must have been told about f as well.
func (s *survey) toldUrgency(f *candorv1alpha1.Finding, ids standing) urgency {
	told := urgencyAt(ids.period, earlier(s.deadlinesTime, ids.closedTime))
	if told == onTime || !ids.closedTime.IsZero() {
		return told
	}
	stored := s.track(f)
	if s.isInSummary(stored) {
		return told
	}
	beforeAbsence := urgencyAt(ids.period, ids.absenceStart) // the state of a Finding that has ended has no deadline
	return min(told, max(s.lastNotifiedState(stored).urgency(), beforeAbsence))
}

// dueDeadlines holds the IDs whose urgency has risen in some Finding.
type dueDeadlines struct {
	survey *survey
	risen  []risenIDs
	// hasMoved is true if the sink's deadlinesTime must advance.
	hasMoved bool
	// wait is the time until the next deadline.
	wait time.Duration
}

type risenIDs struct {
	finding *candorv1alpha1.Finding
	group   idGroup
	urgency urgency
}

// findDeadlines reads only the Findings that are due soon or overdue.
func (s *survey) findDeadlines() *dueDeadlines {
	d := &dueDeadlines{survey: s, wait: maxWait}
	if !s.subscribesToAny(candorv1alpha1.EventDueSoon, candorv1alpha1.EventOverdue) {
		return d
	}
	for _, f := range s.findings {
		limit := stateOf(&f.Status).urgency()
		if limit == onTime {
			continue
		}
		d.hasMoved = d.hasMoved || !s.hasDeadlinesTime
		for _, g := range s.groupsOf(f) {
			d.add(f, g, limit)
		}
	}
	return d
}

// add checks one group of IDs. They are at most as urgent as the Finding's status says, so that they wait for the Finding's event.
func (d *dueDeadlines) add(f *candorv1alpha1.Finding, g idGroup, limit urgency) {
	s := d.survey
	if !g.closedTime.IsZero() || g.period.Due.IsZero() {
		return
	}
	for _, next := range []time.Time{g.period.DueSoon(), g.period.Due} {
		if next.After(s.now) {
			d.wait = min(d.wait, next.Sub(s.now)+s.GroupingDelay)
		}
	}
	current := min(urgencyAt(g.period, s.now), limit)
	hasTimePassed := current > urgencyAt(g.period, s.deadlinesTime)
	_, isPending := s.pending[f.UID]
	if !hasTimePassed && !isPending {
		return
	}
	if current > s.toldUrgency(f, g.standing) && s.subscribesTo(urgencyEvents[current]) {
		d.risen = append(d.risen, risenIDs{f, g, current})
		d.hasMoved = d.hasMoved || hasTimePassed
	}
}

var (
	urgencyEvents = [...]candorv1alpha1.EventType{dueSoon: candorv1alpha1.EventDueSoon, overdue: candorv1alpha1.EventOverdue}
	urgencyNews   = [...]sinkformat.NewsChange{dueSoon: sinkformat.NewsDueSoon, overdue: sinkformat.NewsOverdue}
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
	byFinding := map[*candorv1alpha1.Finding]map[string]urgency{}
	for _, r := range d.risen {
		for id := range r.group.all() {
			switch {
			case inNews.Has(id):
			case r.urgency <= known[id].urgency:
				deferred.Insert(r.finding.UID)
			case byFinding[r.finding] == nil:
				byFinding[r.finding] = map[string]urgency{id: r.urgency}
			default:
				byFinding[r.finding][id] = r.urgency
			}
		}
	}
	for f, ids := range byFinding {
		details, isRead := d.survey.readForLine(f)
		if !isRead {
			d.survey.isIncomplete = true
			break
		}
		changes.add(details, position{}, func(item history.Item) sinkformat.NewsChange { return urgencyNews[ids[history.Key(item.ID)]] })
	}
	return deferred
}
