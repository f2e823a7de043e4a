// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file adds the counts of IDs and the next steps to the summary and the digest of a chat sink. Both count only the IDs that the sink
// selects. The summary counts a held ID as open, and the digest does not.

// overview is a summary or a digest in the making.
type overview struct {
	*sinkformat.Overview
	updates nextstep.Index
	todo    nextstep.List
	// shared holds the containers that two scanners report on, and counted those of them that Progress.Places includes.
	shared, counted sets.Set[findings.Identity]
}

// setFirstSteps adds the overview and the most urgent tasks to a chat sink's summary. It returns false if a Finding could not be read.
func (c chatPlanner) setFirstSteps(m *Message, list []*candorv1alpha1.Finding) bool {
	o := c.buildOverview(list, c.groupAlike(list, c.now), func(o *overview, alike []*candorv1alpha1.Finding, whole *candorv1alpha1.Finding) {
		if isStaleCheck(whole) {
			return
		}
		// The summary also stands for the IDs that the latest scan lacks, because their return is not announced.
		groups := slices.DeleteFunc(c.selectedGroups(whole), func(g ratedGroup) bool { return !g.IsPresent(c.now) })
		if !isMissingScan(whole) { // The line about the scans counts these containers, which have failed no check.
			o.countOpen(alike, groups)
		}
		c.addOpen(o, alike, groups)
	})
	if o == nil {
		return false
	}
	o.Scans = c.countScans(list)
	m.Overview, m.Steps = o.Overview, c.describeTasks(o.todo.First(maxSteps))
	m.receipt.Announcements = c.summaryAnnouncements(m.Overview)
	m.receipt.LastOverviewTime = metav1.NewTime(c.now)
	m.receipt.ConcernsHash = hashConcerns(m.ListConcerns())

	// The summary also stands for the steps that it omits. Otherwise, a backlog would count as changes for days. An ending is
	// recorded only if the summary lists it, so that the first digest reports the others.
	for _, f := range c.listFollowUps(firstUpdateOf(m.Steps)) {
		if !f.isEnding || slices.ContainsFunc(m.Steps, f.todo.IsSame) {
			m.stepRecords = append(m.stepRecords, f.stepRecord)
		}
	}
	return true
}

// setProgress turns a daily message into a digest, or leaves it empty if isDigestNeeded finds no change and no reminder due. It returns
// false if a Finding could not be read. The caller then retries.
//
// The steps are in this order: the most urgent task, the changed steps, the waiting fixes for new exploits, the ready pull requests and
// other waiting steps while there are fewer than maxSteps, and the merged fixes that a person must deploy.
func (c chatPlanner) setProgress(m *Message, list []*candorv1alpha1.Finding) bool {
	since := c.digestStart()
	// The line about the scans counts the containers without one, which have failed no check.
	counted := slices.DeleteFunc(c.groupAlike(list, since), func(alike []*candorv1alpha1.Finding) bool { return isMissingScan(alike[0]) })
	o := c.buildOverview(list, counted, func(o *overview, alike []*candorv1alpha1.Finding, whole *candorv1alpha1.Finding) {
		groups := c.selectedGroups(whole)
		countChanges(o.progressOf(whole), groups, o.placesOf(alike[:1]), since)
		if isStaleCheck(whole) {
			return
		}
		open := slices.DeleteFunc(groups, func(g ratedGroup) bool { return g.Outcome != "" })
		o.countOpen(alike, open)
		c.addOpen(o, alike, open)
	})
	if o == nil {
		return false
	}
	o.ShortLived = c.countShortLived(list, since)
	o.Scans = c.countScans(list)
	lasting := slices.DeleteFunc(slices.Clone(list), c.wasShortLived) // the changes of the others are no reason for a message
	m.Digest, m.Overview, m.Steps = c.buildDigest(lasting, c.status.LastDigestTime.Time), o.Overview, c.describeTasks(o.todo.First(1))

	followUps := c.listFollowUps(firstUpdateOf(m.Steps))
	hasChangedSteps := c.addDigestSteps(m, followUps)
	c.addPullRequests(m, o.updates.ListReady(c.selectsProposal), followUps)
	c.addUndeployed(m)
	c.addMerges(m)
	rejected := c.listRejectedPullRequests()
	m.addWarnings(rejected)

	concerns := slices.Concat(m.ListConcerns(), slices.Sorted(maps.Keys(rejected)))
	facts := digestFacts{hasChanges: m.HasChanges() || hasChangedSteps, concernsHash: hashConcerns(concerns), followUps: followUps}
	m.receipt.ConcernsHash = facts.concernsHash
	m.receipt.LastOverviewTime = metav1.NewTime(c.now)

	if !c.isDigestNeeded(facts) { // The empty message is not sent, but its receipt still starts the next interval.
		m.Digest = nil
		m.Overview = nil
		m.Steps = nil
		m.receipt.LastOverviewTime = c.lastOverviewTime()
	}
	return true
}

// buildOverview calls add for each result of groupAlike, with its first Finding's IDs. It returns nil if a Finding could not be read. If
// that takes too long, the result has neither IDs nor tasks, because a part of them would look like the whole.
func (c chatPlanner) buildOverview(
	list []*candorv1alpha1.Finding, groups [][]*candorv1alpha1.Finding,
	add func(o *overview, alike []*candorv1alpha1.Finding, whole *candorv1alpha1.Finding),
) *overview {
	var firsts []*candorv1alpha1.Finding
	byFirst := make(map[*candorv1alpha1.Finding][]*candorv1alpha1.Finding, len(groups))
	for _, alike := range groups {
		firsts = append(firsts, alike[0])
		byFirst[alike[0]] = alike
	}

	o := c.newOverview(list)
	state := c.buildPart(func() bool {
		return c.forAll(firsts, func(f *candorv1alpha1.Finding) bool {
			whole, isRead := c.ReadFinding(f)
			if isRead {
				add(o, byFirst[f], whole)
			}
			return isRead
		})
	})

	switch state {
	case partUnread:
		return nil
	case partTooSlow:
		o = c.newOverview(list)
		o.OmitsIDs = true
		o.todo = nextstep.List{}
	case partBuilt:
	}
	return o
}

// newOverview counts what the cached Findings show. Others counts the open Findings whose IDs are not counted, such as exposed secrets.
func (c chatPlanner) newOverview(list []*candorv1alpha1.Finding) *overview {
	o := &overview{Overview: &sinkformat.Overview{HasExploitData: c.HasExploitData}, updates: nextstep.NewIndex(c.Updates, time.Time{})}
	o.ExploitOutages = c.ExploitOutages
	o.shared = c.findSharedContainers(list)
	o.counted = sets.New[findings.Identity]()
	o.todo.IsIdle = c.listRunning().IsIdle
	for _, f := range list {
		isCountedByID := isSentByID(f) && !isMissingScan(f)
		if c.isOpenForSink(f) && !isCountedByID {
			o.Others++
		}
		if c.isOpenForSink(f) && provider.ClassOf(f.Spec.Source.Provider) == findings.ClassSecret {
			o.Secrets++
		}
		if c.isOpenForSink(f) && !isSentByID(f) {
			o.todo.AddFinding(f, c.now)
		}
		if c.selects(f) && f.Spec.Evidence != nil {
			o.Omitted.AddExploits(f)
		}
	}
	return o
}

// addOpen adds the tasks and the exploits of Findings that have the same IDs.
func (c chatPlanner) addOpen(o *overview, alike []*candorv1alpha1.Finding, groups []ratedGroup) {
	if isVulnerability(alike[0]) {
		v := c.viewerOf(alike[0])
		// The overview states which IDs it omits. A sink's own minimum can be below the policy's, but Findings store no such ID.
		stored := min(v.filter.MinRank, cmp.Or(v.filter.MinExploitedRank, v.filter.MinRank))
		o.Omitted.Unfixed, o.Omitted.Below = v.filter.IgnoreUnfixed, max(v.minExploitedRank, stored)
	}
	for _, f := range alike {
		if isVulnerability(f) {
			o.todo.AddVulnerabilities(f, o.updates.For(f), openIDs(groups))
		} else {
			o.todo.AddChecks(f, openIDs(groups))
		}
		for id, rated := range openIDs(groups) {
			if rated.IsExploited {
				o.AddExploited(c.ratedID(f, id, rated), c.workloadOf(f, position{}))
			}
		}
	}
}

func openIDs(groups []ratedGroup) iter.Seq2[string, urgency.Entry] {
	return func(yield func(string, urgency.Entry) bool) {
		for _, g := range groups {
			for _, id := range g.ids {
				if g.Outcome == "" && !yield(id, g.urgency) {
					return
				}
			}
		}
	}
}

func (c chatPlanner) isOpenForSink(f *candorv1alpha1.Finding) bool {
	return c.isRelevant(f) && verify.IsOpen(f.Status.VerificationOutcome) && !isSuppressed(f)
}

// isStaleCheck reports whether a Finding's failed checks have lost their report. That is how a deleted Role or Service looks, because Candor
// may not read those kinds. Such checks are neither open nor a next step.
func isStaleCheck(f *candorv1alpha1.Finding) bool {
	return f.Spec.Observed == candorv1alpha1.OutcomeStale && !isVulnerability(f)
}

// findSharedContainers returns the containers for which the sink selects the vulnerabilities of more than one scanner.
func (r *recipient) findSharedContainers(list []*candorv1alpha1.Finding) sets.Set[findings.Identity] {
	seen, shared := sets.New[findings.Identity](), sets.New[findings.Identity]()
	for _, f := range list {
		if !isVulnerability(f) || !r.selects(f) {
			continue
		}
		container := sinkformat.PlaceOf(f)
		if seen.Has(container) {
			shared.Insert(container)
		}
		seen.Insert(container)
	}
	return shared
}

func (o *overview) placesOf(alike []*candorv1alpha1.Finding) sinkformat.Places {
	var places sinkformat.Places
	for _, f := range alike {
		if place := sinkformat.PlaceOf(f); isVulnerability(f) && o.shared.Has(place) {
			places.Shared = append(places.Shared, place)
		} else {
			places.Single++
		}
	}
	return places
}

func (o *overview) progressOf(f *candorv1alpha1.Finding) *sinkformat.Progress {
	if isVulnerability(f) {
		return &o.Vulnerabilities
	}
	return &o.Checks
}

// groupAlike groups the sink's Findings that have the same open IDs, so that one request is enough for all workloads of an image. A
// Finding stays alone if its own dates matter. Findings that are not sent by ID, or are WorkloadGone or Replaced, are omitted.
func (c chatPlanner) groupAlike(list []*candorv1alpha1.Finding, since time.Time) [][]*candorv1alpha1.Finding {
	var groups [][]*candorv1alpha1.Finding
	indexes := map[[2]string]int{}
	for _, f := range list {
		isGone := f.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone || f.Spec.Observed == candorv1alpha1.OutcomeReplaced
		if isGone || !c.selects(f) || !isSentByID(f) {
			continue
		}
		h := f.Spec.History
		// A history's digest is a hash of its open entries, and is empty without any.
		key := [2]string{f.Spec.Source.Provider, h.Digest}
		switch i, isKnown := indexes[key]; {
		case h.ChangeTime.After(since), isPast(f.Status.DueTime, c.now), history.HeldRank(h, c.now) != findings.Unknown:
			// Which IDs are new, overdue or held differs between the workloads of one image.
			groups = append(groups, []*candorv1alpha1.Finding{f})
		case h.Digest == "", isStaleCheck(f):
			// The Finding has no open ID to count.
		case isKnown:
			groups[i] = append(groups[i], f)
		default:
			indexes[key] = len(groups)
			groups = append(groups, []*candorv1alpha1.Finding{f})
		}
	}
	return groups
}

// ratedGroup is a group of IDs with its urgency under the sink's own policy.
type ratedGroup struct {
	itemGroup
	keys    []string
	urgency urgency.Entry
}

// selectedGroups returns the open and closed IDs of a complete Finding that are in the sink's view.
func (c chatPlanner) selectedGroups(f *candorv1alpha1.Finding) []ratedGroup {
	v := c.viewerOf(f)
	var groups []ratedGroup
	for _, g := range latestGroups(f) {
		seen := v.current(g.Item)
		if !seen.isSelected {
			continue
		}
		rated := ratedGroup{itemGroup: g, urgency: urgency.OfItem(f, g.Item, c.now)}
		rated.urgency.Rank, rated.urgency.IsExploited = seen.rank, seen.isExploited
		for _, id := range g.ids {
			rated.keys = append(rated.keys, history.Key(id))
		}
		groups = append(groups, rated)
	}
	return groups
}

// countOpen counts IDs that are open in each of some Findings.
func (o *overview) countOpen(alike []*candorv1alpha1.Finding, groups []ratedGroup) {
	if len(groups) == 0 {
		return
	}

	p, places := o.progressOf(alike[0]), o.placesOf(alike)
	p.Places += places.Single
	for _, container := range places.Shared {
		if !o.counted.Has(container) {
			o.counted.Insert(container)
			p.Places++
		}
	}

	for _, g := range groups {
		p.Open.Add(g.keys, places)
		if g.urgency.Rank == findings.Critical {
			p.Critical.Add(g.keys, places)
		}
		if g.urgency.IsFixable {
			p.Fixable.Add(g.keys, places)
		}
		if g.urgency.IsExploited {
			p.Exploited.Add(g.keys, places)
		}
		if g.urgency.IsOverdue {
			p.Overdue.Add(g.keys, places)
		}
	}
}

// countChanges counts the IDs that one Finding has gained and lost.
func countChanges(p *sinkformat.Progress, groups []ratedGroup, places sinkformat.Places, since time.Time) {
	for _, g := range groups {
		switch {
		case g.SuppressionTime.After(since):
			p.Unsuppressed.Add(g.keys, places)
		case g.AppearanceTime().After(since):
			p.New.Add(g.keys, places)

			// If the IDs have left and returned, both count, so that the changes add up to the open IDs.
			if before, isKnown := g.BeforeReturn(); isKnown && wasOpenAt(g.EntryDates, since) {
				countClosed(p, g.keys, places, before.EntryDates, since)
			}
		}
		countClosed(p, g.keys, places, g.EntryDates, since)
	}
}

// wasOpenAt reports whether an earlier state shows that an ID was open at a time.
func wasOpenAt(dates candorv1alpha1.EntryDates, at time.Time) bool {
	state, isEarlier := history.StateAt(dates, at)
	if !isEarlier || history.AddedTime(nil, &dates).After(at) {
		return false
	}
	return state.Outcome == "" || state.ClosedTime.After(at)
}

// countClosed counts IDs that were fixed after since, or that a scan has dropped without proof.
func countClosed(p *sinkformat.Progress, keys []string, places sinkformat.Places, dates candorv1alpha1.EntryDates, since time.Time) {
	if !dates.ClosedTime.After(since) {
		return
	}
	if dates.Outcome == candorv1alpha1.OutcomeStale {
		p.Dropped.Add(keys, places)
	}
	if dates.Outcome == candorv1alpha1.OutcomeResolved {
		p.Fixed.Add(keys, places)
	}
}

// countShortLived counts the short-lived workloads that have ended after since. A digest shows this number instead of their changes.
func (c chatPlanner) countShortLived(list []*candorv1alpha1.Finding, since time.Time) int {
	workloads := sets.New[[3]string]()
	for _, f := range list {
		hasJustEnded := f.Status.LastChangeTime.After(since) && !f.Spec.Tracking.End.Late
		if hasJustEnded && c.wasShortLived(f) && c.isRelevant(f) {
			workloads.Insert([3]string{f.Namespace, f.Spec.Source.Kind, f.Spec.Source.Name})
		}
	}
	return len(workloads)
}
