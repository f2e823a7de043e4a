// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ReturnWindow is how long a fixed ID keeps its dates if it returns, for example after a rollback.
const ReturnWindow = 7 * 24 * time.Hour

// Changes lists what a scan has changed.
type Changes struct {
	// Opened holds the IDs that are new or have returned, and Fixed those that were fixed.
	Opened, Fixed []Item
}

// Result is the result of Update.
type Result struct {
	History *candorv1alpha1.History
	Changes
}

// Update applies a scan to a history, which is nil for a new Finding. It does not modify previous, and returns it if nothing has changed.
func Update(previous *candorv1alpha1.History, s Scan, now time.Time) Result {
	previous = withoutFutureTimes(previous, s.Exploited, now)
	u := newUpdate(previous, s, now)
	current, recorded := s.Items(), make(map[string]Item, len(s.Entries))
	for _, item := range OpenEntries(previous) {
		recorded[Key(item.ID)] = item
	}
	if s.IsPresent && len(current) == 0 && len(recorded) == 0 {
		current = u.lastClosedItems()
		u.previouslySelected = current
	}
	u.rename(recorded, current)
	for key, item := range current {
		known, isOpen := recorded[key]
		if !isOpen {
			u.open[key] = u.add(key, item)
			continue
		}
		if s.Close == nil { // a revision without a report may still have the recorded state
			item = item.withRanks(max(item.Rank(), known.Rank()), max(item.rating(), known.rating()))
			item.NoFix = item.NoFix && known.NoFix
		}
		u.open[key] = u.change(key, known, item)
	}
	for key, item := range recorded {
		switch _, isSelected := current[key]; {
		case isSelected:
		case s.Close == nil:
			u.open[key] = u.suppress(item, s.keepsSuppressed(item))
		default:
			u.close(u.remember(item, s.Close(item)))
		}
	}
	for _, id := range s.Fixed {
		u.fixClosed(Key(id))
	}
	for _, earlier := range []map[string]Item{recorded, u.reopened} {
		for key, before := range earlier {
			if after, isOpen := u.open[key]; isOpen {
				u.open[key] = u.remember(before, after)
			}
		}
	}
	h := &candorv1alpha1.History{Digest: digest(u.open, s.Exploited), StartTime: u.now, ChangeTime: u.now}
	if previous != nil {
		if h.Digest == previous.Digest && len(u.Fixed) == 0 {
			return Result{History: previous}
		}
		h.StartTime, h.ReopenedAsNew = previous.StartTime, previous.ReopenedAsNew
		if len(recorded) == 0 {
			h.ReopenedAsNew = !u.hasReturned
		}
	}
	closed := slices.DeleteFunc(u.closed, func(i Item) bool { return i.Outcome == "" || !u.isRetained(i.ClosedTime.Time) })
	open := slices.AppendSeq(make([]Item, 0, len(u.open)), maps.Values(u.open))
	store(h, open, closed, s)
	if previous != nil && s.Close == nil && previous.Omitted > 0 { // the omitted IDs may still be running
		h.Omitted = max(h.Omitted, previous.Omitted)
		if equality.Semantic.DeepEqual(h.Open, previous.Open) {
			return Result{History: previous}
		}
	}
	return Result{h, u.Changes}
}

// update holds the state of one call to Update.
type update struct {
	Changes
	scan     Scan
	previous *candorv1alpha1.History
	// now is later than all earlier changes, so that a time identifies the changes that a sink has received.
	now  metav1.Time
	open map[string]Item
	// closed holds the closed items, newest first, and lastClosed the index of the most recent one for each Key.
	closed     []Item
	lastClosed map[string]int
	inherited  map[string]Item
	// reopened holds the closed records of the IDs that have returned and keep their dates.
	reopened map[string]Item
	// previouslySelected holds the IDs that the previous filter would select now. Any other ID is of unknown age, so it gets no change.
	previouslySelected map[string]Item
	// exploited holds the Key of each unsuppressed ID with known exploits.
	exploited sets.Set[string]
	// lastListed is the last open item that the previous history had room for. It is nil if that history omitted nothing.
	lastListed  *Item
	hasReturned bool
}

func newUpdate(previous *candorv1alpha1.History, s Scan, now time.Time) *update {
	u := &update{
		scan: s, previous: previous, open: make(map[string]Item, len(s.Entries)),
		closed: ClosedEntries(previous), lastClosed: map[string]int{},
		inherited: chooseInherited(s.Inherited, now), previouslySelected: map[string]Item{}, reopened: map[string]Item{},
	}
	if s.DeployedTime != nil {
		u.scan.DeployedTime = sync.OnceValue(s.DeployedTime)
	}
	u.exploited = sets.New[string]()
	for _, e := range s.Unsuppressed {
		if e.Exploit != nil {
			u.exploited.Insert(Key(e.ID))
		}
	}
	now = now.Truncate(time.Second)
	if previous != nil {
		now = latest(now, previous.ChangeTime.Add(time.Second))
		if previous.Omitted > 0 && len(previous.Open) > 0 {
			u.lastListed = new(slices.MaxFunc(OpenEntries(previous), compareImportance))
		}
	}
	u.now = metav1.NewTime(now)
	if s.PreviousFilter != nil {
		u.previouslySelected = s.merge(s.Entries, *s.PreviousFilter)
	}
	if s.EarlierFilter != nil {
		maps.Copy(u.previouslySelected, s.merge(s.Entries, *s.EarlierFilter))
	}
	for i, item := range slices.Backward(u.closed) {
		u.lastClosed[Key(item.ID)] = i
	}
	return u
}

// lastClosedItems returns the items that were closed most recently, by Key.
func (u *update) lastClosedItems() map[string]Item {
	items := map[string]Item{}
	for _, item := range closedLast(u.closed) {
		dates := candorv1alpha1.EntryDates{Severity: item.Severity, NoFix: item.NoFix, Suppressed: u.scan.keepsSuppressed(item)}
		dates.Exception = item.Exception
		items[Key(item.ID)] = Item{item.ID, dates}.withRanks(item.Rank(), item.rating())
	}
	return items
}

// rename moves the record of a flaw to the ID under which it is reported now.
func (u *update) rename(recorded, current map[string]Item) {
	move := func(from, to string) {
		item, isRecorded := recorded[from]
		_, isStillReported := current[from]
		_, isTaken := recorded[to]
		if renamed, isReported := current[to]; isRecorded && isReported && !isStillReported && !isTaken {
			item.ID = renamed.ID
			recorded[to] = item
			delete(recorded, from)
		}
	}
	for _, pair := range u.scan.Renamed {
		move(Key(pair.FormerID), Key(pair.ID))
		move(Key(pair.ID), Key(pair.FormerID))
	}
}

// add returns the record of an ID that is not listed as open.
func (u *update) add(key string, current Item) Item {
	item, change := current, candorv1alpha1.ChangeNew
	item.FirstSeenTime, item.Suppressed = u.now, false
	i, wasClosed := u.lastClosed[key]
	inherited, isInherited := u.inherited[key]
	u.hasReturned = u.hasReturned || wasClosed
	isStillSuppressed := wasClosed && u.closed[i].Suppressed && current.Suppressed
	wasOpenElsewhere := isInherited && inherited.Outcome == "" && !isStillSuppressed
	switch {
	case wasOpenElsewhere, isInherited && !wasClosed:
		item, change = inherit(inherited, current)
		if u.previous != nil { // a new history has this time as its start
			item.EarlierStates = formatInheritance(u.now.Time)
		}
		if wasClosed && u.hasOlderDeadline(u.closed[i], inherited) {
			item, _ = inherit(u.resume(&u.closed[i]), current)
		}
		if wasHereRecently := wasClosed && u.closed[i].ClosedRecently(u.now.Time); u.previous != nil && !wasHereRecently {
			item.OpenedTime = u.now // the other Finding can have other sinks
		}
	case wasClosed:
		item, change = u.reopen(&u.closed[i], item)
	case u.lastListed != nil && compareImportance(current, *u.lastListed) > 0:
		item.FirstSeenTime = u.previous.StartTime // the ID may have been omitted
		return u.suppress(item, current.Suppressed)
	}
	item = u.change(key, item, current)
	if change != "" && u.wasSelected(key, current) {
		item.Change, item.ChangeTime = change, u.now
		item.OpenedTime = metav1.Time{}
		item.DeployedTime = u.deployedTime(key)
		u.Opened = append(u.Opened, item)
	}
	return item
}

func (u *update) deployedTime(key string) metav1.Time {
	if u.scan.DeployedTime == nil || !u.exploited.Has(key) {
		return metav1.Time{}
	}
	return metav1.NewTime(u.scan.DeployedTime().Truncate(time.Second))
}

// wasSelected reports whether an ID would be recorded without a policy that has just been widened. An ID can also have its rating in one
// package and its fix in another. Its facts then meet a policy that ignores unfixed entries, so that policy's sinks need its change.
func (u *update) wasSelected(key string, current Item) bool {
	if _, isSelected := u.previouslySelected[key]; isSelected {
		return true
	}
	filter := u.scan.PreviousFilter
	return filter != nil && filter.IgnoreUnfixed && slices.ContainsFunc(current.Facts(nil, u.now.Time).Entries(), filter.Matches)
}

// reopen returns the record of a closed ID that is selected again, and its change, if any. If the ID keeps its dates, closed
// loses its outcome.
func (u *update) reopen(closed *Item, fresh Item) (Item, candorv1alpha1.Change) {
	isSoon := closed.ClosedRecently(u.now.Time)
	if !isSoon && !u.isUnfixed(*closed) {
		return fresh, candorv1alpha1.ChangeReturned
	}

	wasRemoved := closed.Unconfirmed || u.scan.WasRemoved
	hasBlinked := isSoon && closed.wasNeverGone() && !wasRemoved
	item := u.resume(closed)
	if hasBlinked {
		return item, ""
	}

	item.ReturnedSoon = isSoon
	return item, candorv1alpha1.ChangeReturned
}

// resume returns a closed record as an open one. closed loses its outcome, and becomes an earlier state of the result.
func (u *update) resume(closed *Item) Item {
	u.reopened[Key(closed.ID)] = *closed
	closed.Outcome = ""
	return asOpen(*closed)
}

// isUnfixed reports whether a closed ID still has its deadline. Only a fix ends a deadline, not a gap in the scans or a deleted workload.
func (u *update) isUnfixed(closed Item) bool {
	return !closed.IsFixed() && u.isRetained(closed.ClosedTime.Time)
}

// hasOlderDeadline reports whether a recreated workload's own record of an ID is at least as old as that of another Finding.
func (u *update) hasOlderDeadline(own, inherited Item) bool {
	return u.isUnfixed(own) && !own.DeadlineStart().After(inherited.DeadlineStart())
}

func (u *update) isRetained(t time.Time) bool {
	return u.now.Sub(t) <= cmp.Or(u.scan.Retention, DefaultRetention)
}

func asOpen(item Item) Item {
	item.Outcome, item.ClosedTime, item.DueTime = "", metav1.Time{}, metav1.Time{}
	item.Exploited, item.ExploitedDate = false, ""
	item.FixedBy = ""
	item.Unconfirmed = false
	return item
}

// change applies the current state of an ID to its record.
func (u *update) change(key string, item, current Item) Item {
	item = u.changeSeverity(key, item, current)
	item = u.changeFix(key, item, current.NoFix)
	item = u.changeExploited(key, item)
	item.Exception = current.Exception
	return u.suppress(item, current.Suppressed)
}

// changeSeverity records an escalation, unless only a wider policy shows it, or the rating returns to where it recently was.
func (u *update) changeSeverity(key string, item, current Item) Item {
	known := max(item.Rank(), item.heldRating(u.now.Time))
	if current.Rank() > known && u.previouslySelected[key].Rank() > known {
		item.OpenedTime = metav1.NewTime(cmp.Or(item.AppearanceTime(), item.OpenedTime.Time, item.FirstSeenTime.Time))
		item.Change = candorv1alpha1.ChangeEscalated
		item.ChangeTime = u.now
	}
	item = u.changeRating(key, item, current)
	return item.withRanks(current.Rank(), current.rating())
}

// changeRating records since when the ID has had each rating, and holds a rating that a scan of an unchanged image has lowered.
func (u *update) changeRating(key string, item, current Item) Item {
	held := item.heldRating(u.now.Time)
	switch rating := current.rating(); {
	case rating == item.rating():
	case rating >= held:
		item.LoweredFrom = ""
		item.LoweredTime = metav1.Time{}
	case rating < item.rating() && u.scan.isUnchanged(item):
		item.LoweredFrom = held.Severity()
		item.LoweredTime = u.lossTime(key)
	}
	for rank := held + 1; rank <= current.rating(); rank++ {
		*ratingTime(&item.RatingTimes, rank) = u.now
	}
	if current.Unrated && !item.Unrated {
		item.RatingTimes.Unrated = u.now
	}
	return item
}

// lossTime returns the time since which an ID has lacked a rating or a fix. If that loss closed the ID, a wider policy that selects it again
// must not extend the hold.
func (u *update) lossTime(key string) metav1.Time {
	if closed, isReopened := u.reopened[key]; isReopened && closed.wasNeverGone() {
		return closed.ClosedTime
	}
	return u.now
}

// changeExploited records when the ID became known to be exploited.
func (u *update) changeExploited(key string, item Item) Item {
	wasExploited := !item.ExploitedTime.IsZero() || isListed(item.ID, u.scan.PreviousExploited)
	if !wasExploited && u.exploited.Has(key) {
		item.ExploitedTime = u.now
	}
	return item
}

// changeFix records that an ID has gained or lost its fixed version.
func (u *update) changeFix(key string, item Item, noFix bool) Item {
	hasBlinked := isRecent(item.NoFixTime, u.now.Time)
	switch {
	case item.NoFix == noFix:
	case noFix && u.scan.isUnchanged(item):
		item.NoFixTime = u.lossTime(key)
	case noFix: // the package with the fix was upgraded, and another one remains
		item.FixAvailableTime, item.FixDeadlineStartTime = metav1.Time{}, metav1.Time{}
	case hasBlinked:
		item.NoFixTime = metav1.Time{}
	default:
		item.FixAvailableTime, item.FixDeadlineStartTime, item.NoFixTime = u.now, metav1.Time{}, metav1.Time{}
	}
	item.NoFix = noFix
	return item
}

// suppress starts or ends the suppression of an item. The deadline does not run in between.
func (u *update) suppress(item Item, isSuppressed bool) Item {
	if item.Suppressed == isSuppressed {
		return item
	}
	if !isSuppressed {
		// No sink was notified about the changes during the suppression, so they take effect now.
		for _, gained := range gainTimes(&item.EntryDates) {
			if !gained.IsZero() && !gained.Before(&item.SuppressionTime) {
				*gained = u.now
			}
		}
		pause := u.now.Sub(item.SuppressionTime.Time)
		switch {
		case item.FixAvailableTime.IsZero():
		case item.FixAvailableTime.Before(&item.SuppressionTime):
			item.FixDeadlineStartTime = metav1.NewTime(item.fixStart().Add(pause))
		default:
			item.FixAvailableTime = u.now
		}
		item.DeadlineStartTime = metav1.NewTime(item.DeadlineStart().Add(pause))
	}
	item.Suppressed, item.SuppressionTime = isSuppressed, u.now
	return item
}

// fixClosed records the fix of an ID that was closed without one. The time in between becomes an earlier state.
func (u *update) fixClosed(key string) {
	i, wasClosed := u.lastClosed[key]
	_, isOpen := u.open[key]
	if !wasClosed || isOpen {
		return
	}
	before := u.closed[i]
	if before.Outcome == "" || before.IsFixed() {
		return
	}

	fixed := u.scan.Close(u.remember(before, asOpen(before)))
	fixed.Outcome = candorv1alpha1.OutcomeResolved
	u.closed[i].Outcome = ""
	u.close(fixed)
}

func (u *update) close(item Item) {
	item.ClosedTime = u.now
	if item.ExploitedTime.IsZero() && isListed(item.ID, u.scan.PreviousExploited) { // the evidence is about to lose this fact
		item.ExploitedTime = item.FirstSeenTime
	}
	if item.IsFixed() {
		item.FixedBy = u.scan.FixedBy
		u.Fixed = append(u.Fixed, item)
	}
	u.closed = append(u.closed, item)
}
