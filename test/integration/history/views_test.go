// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
)

// This file states what each sink must be told. It must not use the packages under test.
//
// Once a sink is up, it has been told each fact that its own policy selects in the latest reports, and it is told no fact twice. A program
// is told for each workload, and a chat sink once for all of its workloads. Only a summary, a message about a whole Finding, and the
// cases that updateBelief names can stand for a fact.

// holdPeriod is how long a lost fact can return without being news. holdMargin allows for the rounding of times.
const holdPeriod, holdMargin = 7 * day, time.Minute

var forever = time.Date(3000, time.January, 1, 0, 0, 0, 0, time.UTC)

// fact is something about an ID that a sink's policy selects.
type fact string

const (
	present   fact = "present"
	severe    fact = "CRITICAL"
	fixable   fact = "fixable"
	exploited fact = "exploited"
)

var allFacts = []fact{present, severe, fixable, exploited}

// sighting is what the latest reports have shown of an ID in a workload.
type sighting struct {
	entries                   []entry
	isExploited, isSuppressed bool
	owner                     string
	revision                  int
	// ratedUntil, fixableUntil and exploitedUntil are the times until which a view can hold each severity, the fix and the exploit.
	ratedUntil                   [critical + 1]time.Time
	fixableUntil, exploitedUntil time.Time
}

func (v *sighting) equals(other *sighting) bool {
	return slices.Equal(v.entries, other.entries) && v.isExploited == other.isExploited && v.isSuppressed == other.isSuppressed &&
		v.owner == other.owner && v.revision == other.revision
}

// holdAfter sets the times in v. A further change to an ID can renew a hold.
func (v *sighting) holdAfter(previous *sighting, now time.Time) {
	next := func(until time.Time, isTrue bool) time.Time {
		switch {
		case isTrue:
			return forever
		case until.Before(now):
			return until
		case until.Equal(forever) || !slices.Equal(v.entries, previous.entries):
			return now.Add(holdPeriod + holdMargin)
		default:
			return until
		}
	}
	for severity := range v.ratedUntil {
		isRated := slices.ContainsFunc(v.entries, func(e entry) bool { return e.severity >= severity })
		v.ratedUntil[severity] = next(previous.ratedUntil[severity], isRated)
	}
	v.fixableUntil = next(previous.fixableUntil, slices.ContainsFunc(v.entries, func(e entry) bool { return e.hasFix }))
	v.exploitedUntil = next(previous.exploitedUntil, v.isExploited && len(v.entries) > 0)
}

// belief is the state of one fact about an ID in one workload, for one sink.
type belief struct {
	// isTrue is true if the latest report has the fact. gained is the time since which it could be sent, and appeared the time since
	// which the view may have held it.
	isTrue           bool
	gained, appeared time.Time
	// certainUntil is the time until which the sink's view must hold the fact.
	certainUntil time.Time
	// isTold is true if the sink has received the fact. isRecorded is true if Candor must also know that.
	isTold, isRecorded bool
	// isAllClear is true if a chat sink has last received that the ID is fixed everywhere.
	isAllClear bool
	// awaitsReturn is true from a fix until Candor has had time to deliver the return of the ID to a chat sink.
	awaitsReturn bool
	// handedOver is the uptime at which a told fact has passed to the owner of another sink.
	handedOver time.Duration
}

type beliefKey struct {
	subject
	fact fact
}

func (to *sink) belief(w *workload, id string, f fact) *belief {
	key := beliefKey{subject{w, id}, f}
	if to.beliefs[key] == nil {
		to.beliefs[key] = &belief{}
	}
	return to.beliefs[key]
}

func (to *sink) governs(w *workload) bool { return to.namespace == "" || to.namespace == w.namespace }

// has reports whether the sink's own policy, minimum severity and owners select a fact in a sighting.
func (to *sink) has(v *sighting, f fact) bool {
	if !to.selectsOwner(v.owner) || to.isChat() && v.isSuppressed {
		return false
	}
	return slices.ContainsFunc(v.entries, func(e entry) bool {
		if !to.policy.selects(e) || e.severity < to.minSeverity {
			return false
		}
		switch f {
		case severe:
			return e.severity == critical
		case fixable:
			return e.hasFix
		case exploited:
			return v.isExploited && to.isChat() // programs receive an event about the Finding
		default:
			return true
		}
	})
}

// canHold reports whether the sink's view can have a fact, although the latest report may lack it.
func (s *simulation) canHold(to *sink, w *workload, id string, f fact) bool {
	v, now := w.sightings[id], s.clock.Now()
	needsFix := to.policy.ignoreUnfixed || f == fixable
	switch {
	case v == nil || !to.governs(w) || !to.selectsOwner(v.owner) || v.ratedUntil[to.minSeverity].Before(now):
		return false
	case needsFix && v.fixableUntil.Before(now):
		return false
	case f == severe:
		return !v.ratedUntil[critical].Before(now)
	case f == exploited:
		return !v.exploitedUntil.Before(now)
	default:
		return true
	}
}

// scope returns the workloads that a message about w also stands for.
func (s *simulation) scope(to *sink, w *workload) []*workload {
	if to.isChat() {
		return s.workloads
	}
	return []*workload{w}
}

// isTold reports whether the sink has received a fact that its view can still hold.
func (s *simulation) isTold(to *sink, w *workload, id string, f fact) bool {
	return slices.ContainsFunc(s.scope(to, w), func(w *workload) bool { return s.canHold(to, w, id, f) && to.belief(w, id, f).isTold })
}

// updateViews applies the report that Candor has just read. fixed holds the IDs that a new image has removed.
func (s *simulation) updateViews(w *workload, fixed sets.Set[string]) {
	entries, owner := map[string][]entry{}, s.ownerOf(w)
	for _, e := range w.report {
		if !s.isPaused && e.severity != low {
			entries[e.id] = append(entries[e.id], e)
		}
	}
	for _, id := range sets.List(sets.KeySet(entries).Union(sets.KeySet(w.sightings))) {
		previous := w.sightings[id]
		if previous == nil {
			previous = &sighting{}
		}
		next := &sighting{entries: entries[id], isExploited: !s.kev[id].IsZero(), owner: owner, revision: len(w.images)}
		next.isSuppressed = len(next.entries) > 0 && s.isSuppressed(w, id)
		if next.equals(previous) {
			continue
		}
		s.logf(w, id, "revision %d of %s: %v, suppressed: %t", next.revision, owner, next.entries, next.isSuppressed)
		s.forgetLapsed(w, id)
		next.holdAfter(previous, s.clock.Now())
		w.sightings[id] = next
		for _, to := range s.sinks {
			if owner != previous.owner && !to.selectsOwner(owner) {
				to.allowRepeatsAbout(subject{w, id})
			}
			for _, f := range allFacts {
				if to.governs(w) {
					s.updateBelief(to, beliefKey{subject{w, id}, f}, previous, fixed.Has(id))
				}
			}
		}
		if next.ratedUntil[unrated].Before(s.clock.Now()) {
			delete(w.sightings, id)
		}
	}
}

// forgetFixedIDs allows a message about the return of each fixed ID. An ID that a scan has only omitted stays known.
func (to *sink) forgetFixedIDs() {
	for key, b := range to.beliefs {
		if key.isFixed() || b.isAllClear || b.awaitsReturn { // the sink may not have received the return yet
			b.isRecorded = false
		}
	}
}

func (about subject) isFixed() bool {
	r := about.workload.records[about.id]
	return r != nil && !r.isOpen() && r.wasFixed
}

// forgetLapsed makes the facts that have left a view news again.
func (s *simulation) forgetLapsed(w *workload, id string) {
	for _, to := range s.sinks {
		for _, f := range allFacts {
			if b := to.beliefs[beliefKey{subject{w, id}, f}]; b != nil {
				if !s.canHold(to, w, id, f) {
					b.isTold, b.appeared = false, time.Time{}
				}
				b.isRecorded = b.isRecorded && b.certainUntil.After(s.clock.Now())
			}
		}
	}
}

func (s *simulation) updateBelief(to *sink, key beliefKey, previous *sighting, isFixed bool) {
	w, now := key.workload, s.clock.Now()
	b, v := to.belief(w, key.id, key.fact), w.sightings[key.id]
	wasTrue := b.isTrue
	if wasTrue && b.isTold && !to.selectsOwner(v.owner) {
		b.handedOver = s.uptime
	}
	// An owner that has lasted only while the manager was down need not count, so the sink may keep what it was told.
	isBackUnnoticed := b.handedOver != 0 && b.handedOver == s.uptime
	b.isTrue = to.has(v, key.fact)
	b.isTold = s.canHold(to, w, key.id, key.fact) && (isBackUnnoticed || s.isTold(to, w, key.id, key.fact))
	isOld := !b.appeared.IsZero() || slices.Equal(v.entries, previous.entries) // one package can have the rating, and another the fix
	hidesHeldFact := v.isSuppressed && !previous.isSuppressed && isOld && s.canHold(to, w, key.id, key.fact)
	if hidesHeldFact && !to.exists && !to.isChat() { // the fact is older than both the Suppression and the program
		b.isTold = true
	}
	held := earlier(b.certainUntil, now.Add(holdPeriod-holdMargin))
	switch {
	case b.isTrue && wasTrue && v.isSuppressed && !previous.isSuppressed: // the user has seen the ID, so a program need not receive it
		b.isTold = true
	case b.isTrue && v.isSuppressed && previous.isSuppressed && v.owner != previous.owner: // nor need the program of a later owner
		b.isTold, b.certainUntil = true, forever
	case b.isTrue && wasTrue && v.isSuppressed == previous.isSuppressed:
	case b.isTrue:
		if !wasTrue && b.isRecorded {
			s.counts["quiet return of "+string(key.fact)]++
		}
		b.gained, b.appeared, b.certainUntil = now, cmp.Or(b.appeared, now), forever
		if previous.owner != "" && !to.selectsOwner(previous.owner) { // a summary also stands for a recent change of owner
			b.appeared = w.started
		}
	case isFixed && to.isChat(): // a rollback is left to the daily message, unless isAllClear is set
		b.awaitsReturn = true
		b.certainUntil = held
		b.isTold = b.isTold || to.exists && s.canHold(to, w, key.id, key.fact) && !previous.isSuppressed
	case isFixed:
		*b = belief{}
	case !to.selectsOwner(v.owner), to.isChat() && (v.isSuppressed || v.owner != previous.owner), !w.keepsAllPackages(key.id):
		b.certainUntil = time.Time{}
	default:
		b.certainUntil = held
	}
}

// receiveFact checks that a message about a fact is true and new. Call markTold afterwards.
func (s *simulation) receiveFact(to *sink, w *workload, id string, f fact) {
	isPossible := false
	for _, other := range s.scope(to, w) {
		if !s.canHold(to, other, id, f) {
			continue
		}
		isPossible = isPossible || !other.sightings[id].isSuppressed || other.records[id] == nil || !other.records[id].isOpen()
		if b := to.belief(other, id, f); b.isRecorded && b.certainUntil.After(s.clock.Now()) {
			s.failAbout(other, id, "%s was told twice that the ID is %s", to.name, f)
		}
	}
	if !isPossible {
		s.failAbout(w, id, "%s was told that the ID is %s, but its policy selects no such ID", to.name, f)
	}
	s.counts[fmt.Sprint(to.format, " ", f)]++
}

// markTold notes a message about one fact. Such a message also has the ID's other facts.
func (s *simulation) markTold(to *sink, w *workload, id string, named fact) {
	for _, w := range s.scope(to, w) {
		s.waive(to, w, id)
		if b := to.belief(w, id, named); b.isTrue && !w.sightings[id].isSuppressed {
			b.isRecorded = true
			to.lastBeliefs = append(to.lastBeliefs, b)
		}
	}
}

// waive notes a message that stands for all facts about an unsuppressed ID.
func (s *simulation) waive(to *sink, w *workload, id string) {
	to.belief(w, id, present).isAllClear = false
	for _, f := range allFacts {
		if s.canHold(to, w, id, f) && !w.sightings[id].isSuppressed {
			to.belief(w, id, f).isTold = true
		}
	}
}

func (s *simulation) waiveWorkload(to *sink, w *workload) {
	for _, id := range slices.Sorted(maps.Keys(w.sightings)) {
		s.logf(w, id, "%s received a message about the whole Finding", to.name)
		s.waive(to, w, id)
	}
}

// receiveSummary notes a summary. It replaces the earlier changes and the first scans, but not the last 10 minutes, or the time
// since a policy was recreated.
func (s *simulation) receiveSummary(to *sink) {
	recent := cmp.Or(to.recreated, s.clock.Now()).Add(-10 * time.Minute)
	for key, b := range to.beliefs {
		b.isAllClear = false
		isCovered := !b.appeared.After(recent) || !key.workload.started.Before(recent)
		if isCovered && !key.isFixed() && s.canHold(to, key.workload, key.id, key.fact) && !key.workload.sightings[key.id].isSuppressed {
			b.isTold = true
		}
	}
	if to.isChat() { // an ID can also leave between the recreation of a policy and its summary
		to.forgetFixedIDs()
	}
	s.counts["summary"]++
}

// checkDelivery fails if a sink lacks a fact that Candor has had enough time to deliver.
func (s *simulation) checkDelivery(to *sink) {
	const maxRetryDelay, maxGroupingDelay = time.Hour, 2 * time.Minute
	ready := later(s.manager.started, to.downUntil.Add(maxRetryDelay))
	for key, b := range to.beliefs {
		w := key.workload
		if b.isTrue && s.clock.Since(later(b.gained, ready)) > maxGroupingDelay {
			b.awaitsReturn = false
		}

		switch {
		case !b.isTrue && !b.certainUntil.After(s.clock.Now()) && !s.canHold(to, w, key.id, key.fact):
			delete(to.beliefs, key)
		case b.isAllClear && b.isTrue && s.clock.Since(later(b.gained, ready)) > maxGroupingDelay:
			s.failAbout(w, key.id, "%s still takes the ID for fixed everywhere", to.name)
		case !to.exists || !b.isTrue || b.isRecorded || w.sightings[key.id].isSuppressed:
		case key.fact == fixable && !to.receivesFixes():
		case s.clock.Since(later(b.gained, ready)) <= maxGroupingDelay:
		case !s.isTold(to, w, key.id, key.fact):
			s.failAbout(w, key.id, "%s has not been told that the ID is %s", to.name, key.fact)
		default:
			b.isTold, b.isRecorded = true, true
		}
	}
}
