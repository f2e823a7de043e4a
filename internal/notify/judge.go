// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A scanner reaches the workloads of a cluster one by one, but a person wants to read about a vulnerability once. A chat sink is therefore
// notified in two steps: changeOf finds the change to an ID in one Finding, and judgeChange compares it with what the sink knows from all Findings.

// comparison compares one Finding with a chat sink's position in it.
type comparison struct {
	chatPlanner
	viewer  viewer
	finding *candorv1alpha1.Finding
	told    position
	// wantsNewIDs is true if the sink subscribes to NewEntries, or to an event about the Finding as a whole that stands for its new IDs.
	wantsNewIDs bool
}

// changeOf returns the most important change to an ID that the sink subscribes to, or "".
func (c comparison) changeOf(item history.Item) sinkformat.NewsChange {
	current := c.viewer.current(item)
	switch {
	case c.hasHiddenExploit(item):
		return sinkformat.NewsHiddenExploit
	case !current.isSelected:
		return ""
	case !item.IsPresent(c.viewer.now) && !c.told.isBeforeClosing(c.finding, item): // the sink knows that the ID has left
		return ""
	case item.IsFixed() && isMissingScan(c.finding) && c.finding.Spec.Observed != candorv1alpha1.OutcomeResolved: // only the cause has changed
		return ""
	case item.IsFixed() && c.receivesFixAt(c.finding, item.ClosedTime.Time):
		return sinkformat.NewsFixed
	case item.IsFixed():
		return ""
	case !c.viewer.isRecent(item):
		return c.deletionOf(item)
	case c.wantsNewIDs && c.isUnsuppressed(item):
		return sinkformat.NewsUnsuppressed
	case c.wantsNewIDs && c.hasAppeared(item): // also in a Job that has ended in the meantime
		return sinkformat.NewsNew
	default:
		before := c.viewer.atPosition(item, c.told)
		before.isExploited = before.isExploited || current.isExploited && c.isExploitInSummary(item)
		return cmp.Or(c.gainBetween(before, current), c.deletionOf(item))
	}
}

// judgeChange returns the change to announce now for a change in some workloads, or "" if the daily message is enough. known is what the
// sink knows about the ID from all of its Findings, and sent is what it has recently received.
func (c chatPlanner) judgeChange(key changeKey, known knowledge, sent announced) sinkformat.NewsChange {
	gain := c.gainBetween(known.view, key.view)
	recent := announced(newerThan(sent, history.ReturnWindow, c.now))
	switch {
	case key.change == sinkformat.NewsDeleted:
		return ""
	case key.change == sinkformat.NewsFixed && known.isPresent: // other workloads have the ID, or run an image that had it
		return ""
	case key.change == sinkformat.NewsFixed:
		return sinkformat.NewsFixed
	case key.change == sinkformat.NewsHiddenExploit && slices.Contains(known.suppressions, key.exploitHiddenBy):
		return ""
	case key.change == sinkformat.NewsHiddenExploit:
		return sinkformat.NewsHiddenExploit
	case sent.isAllClear():
		return sinkformat.NewsReturned
	case !known.isSelected && len(recent) > 0 && key.isNewWorkload && !key.isExploited: // such as the next preview namespace
		return c.gainBetween(recent.view(), key.view)
	case !known.isSelected: // the first sighting, or a return after the ID was gone everywhere for 7 days
		return key.change
	case gain == "" && key.deployedTime.After(known.exploitFirstSeen): // older Pods have only been rescanned
		return sinkformat.NewsSpread
	default:
		return gain
	}
}

// gainBetween returns the most important difference between two views of an ID that the sink subscribes to, or "".
func (c chatPlanner) gainBetween(before, after view) sinkformat.NewsChange {
	switch {
	case after.isExploited && !before.isExploited && c.subscribesTo(candorv1alpha1.EventExploited):
		return sinkformat.NewsExploited
	case after.rank > before.rank && c.subscribesToAny(candorv1alpha1.EventNewEntries, candorv1alpha1.EventEscalated):
		return sinkformat.NewsEscalated
	case after.hasFix && !before.hasFix && c.subscribesTo(candorv1alpha1.EventFixAvailable):
		return sinkformat.NewsFixAvailable
	default:
		return ""
	}
}

func (c comparison) hasAppeared(item history.Item) bool {
	return !c.viewer.told(item, c.told).isSelected || item.AppearanceTime().After(c.told.time)
}

// hasHiddenExploit reports whether an open ID has become exploited while suppressed, or has appeared that way.
func (c comparison) hasHiddenExploit(item history.Item) bool {
	isNew := c.viewer.exploitHiddenBy(item, c.viewer.now) != c.viewer.exploitHiddenBy(item, c.told.time)
	return isNew && item.Outcome == "" && c.subscribesTo(candorv1alpha1.EventExploited)
}

// isUnsuppressed reports whether the end of a suppression has brought the ID into the sink's view.
func (c comparison) isUnsuppressed(item history.Item) bool {
	_, reassigned := ownerChange(c.finding)
	return item.SuppressionTime.After(cmp.Or(c.told.time, reassigned, c.finding.Spec.History.StartTime.Time))
}

func (c comparison) deletionOf(item history.Item) sinkformat.NewsChange {
	if item.Outcome == candorv1alpha1.OutcomeWorkloadGone && c.subscribesTo(candorv1alpha1.EventResolved) {
		return sinkformat.NewsDeleted
	}
	return ""
}
