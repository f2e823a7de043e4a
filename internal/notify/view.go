// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// view is what one sink sees of an ID at one time. News is the difference between two views, which entries.go computes for events
// and judge.go for chat's lines. A view does not show whether the ID is still present.
type view struct {
	// rank is the scanner's severity. The sink's own policy assigns that of an unrated entry.
	rank findings.Rank
	// isSelected is true if the ID meets the minimum severity, is not suppressed, and has a fix if the policy ignores unfixed IDs.
	isSelected          bool
	hasFix, isExploited bool
	// exploitHiddenBy names the Suppression that hides an exploited ID of at least the sink's minimum severity. Only chat sets it.
	exploitHiddenBy string
}

// viewer computes the views of one Finding's IDs for one sink. It applies only the sink's own policy, but it sees only the IDs that the
// Finding stores. A sink's minimum below those of all policies therefore adds none.
type viewer struct {
	filter policy.Filter
	// minRank and minExploitedRank are the lowest ranks that the sink receives.
	minRank, minExploitedRank findings.Rank
	// exploited lists the Finding's exploited IDs that are not suppressed, and hidden lists those that are.
	exploited []candorv1alpha1.ExploitedVulnerability
	hidden    []candorv1alpha1.SuppressedExploit
	// now is never before the history's last change, which can be dated a few seconds ahead.
	now time.Time
}

func (r *recipient) viewerOf(f *candorv1alpha1.Finding) viewer {
	filter, _ := policy.FilterFor([]candorv1alpha1.SignalPolicy{*r.Policy}, f.Spec.Source.Provider)
	own := r.sinkMinRank()
	v := viewer{filter: filter, now: later(r.now, EntriesTime(f))}
	// The sink's own minimum replaces those of the policy. An exploit can only lower the minimum.
	v.minRank = cmp.Or(own, filter.MinRank)
	v.minExploitedRank = min(cmp.Or(own, filter.MinExploitedRank, filter.MinRank), v.minRank)
	if f.Spec.Evidence != nil {
		v.exploited, v.hidden = f.Spec.Evidence.Exploited, f.Spec.Evidence.SuppressedExploited
	}
	return v
}

// current returns the view of the item's current facts, whether or not the item is still present.
func (v viewer) current(item history.Item) view {
	return v.judge(item, item.Facts(v.exploited, v.now))
}

// at returns the view of the facts that the item had at an earlier time, whether or not the item was present then.
func (v viewer) at(item history.Item, at time.Time) view {
	return v.judge(item, item.FactsAt(item.Facts(v.exploited, v.now), at))
}

func (v viewer) judge(item history.Item, facts history.Facts) view {
	result := view{rank: facts.Rating, hasFix: facts.HasFix, isExploited: facts.IsExploited}
	// An ID that lacks a rating in some package gets the severity that the sink's policy assigns to unrated entries, but at most the severity
	// that the Finding shows for the ID.
	for _, entry := range facts.Entries() {
		result.rank = max(result.rank, min(v.filter.Rank(entry), item.Rank()))
	}
	minRank := v.minRank
	if facts.IsExploited {
		minRank = v.minExploitedRank
	}
	isIgnored := v.filter.IgnoreUnfixed && !facts.HasFix
	result.isSelected = result.rank >= minRank && !isIgnored && !item.Suppressed
	return result
}

// exploitHiddenBy returns view.exploitHiddenBy at a time. Whether there is a fix does not matter, because the risk was accepted without
// the exploit.
func (v viewer) exploitHiddenBy(item history.Item, at time.Time) string {
	for _, hidden := range v.hidden {
		isKnown := hidden.ID == item.ID && item.Suppressed && !hidden.ExploitedTime.After(at)
		if isKnown && v.current(item).rank >= v.minExploitedRank {
			return hidden.SuppressedBy
		}
	}
	return ""
}

// isRecent reports whether the item is open, or was closed within 7 days.
func (v viewer) isRecent(item history.Item) bool {
	isOpen := item.Outcome == ""
	return isOpen || item.ClosedRecently(v.now)
}

// latestItems returns one item for each ID in a history: the open one, or else the one that was closed last.
func latestItems(h *candorv1alpha1.History) []history.Item {
	items := history.OpenEntries(h)
	isListed := make(map[string]bool, len(items))
	for _, item := range items {
		isListed[item.ID] = true
	}
	for _, item := range history.ClosedEntries(h) {
		if !isListed[item.ID] {
			isListed[item.ID] = true
			items = append(items, item)
		}
	}
	return items
}

// itemGroup lists IDs that have the same history and exploit data. Item stands for each of them.
type itemGroup struct {
	history.Item
	ids []string
}

// latestGroups has the same IDs as latestItems. A Finding has hundreds of IDs but few groups, so judging the groups is much faster.
func latestGroups(f *candorv1alpha1.Finding) []itemGroup {
	h := f.Spec.History
	if h == nil {
		return nil
	}
	exploited := sets.New[string]()
	if f.Spec.Evidence != nil {
		for _, v := range f.Spec.Evidence.Exploited {
			exploited.Insert(v.ID)
		}
		for _, v := range f.Spec.Evidence.SuppressedExploited {
			exploited.Insert(v.ID)
		}
	}
	var groups []itemGroup
	listed := make(sets.Set[string], h.Total)
	for _, stored := range slices.Concat(h.Open, h.Closed) {
		// The open groups come first, and then the latest closed ones, so the first group that has an ID counts.
		ids := slices.DeleteFunc(history.SplitIDs(stored.IDs), listed.Has)
		listed.Insert(ids...)
		for _, id := range ids {
			if exploited.Has(id) { // exploit data is looked up by ID, so no other ID can stand for this one
				groups = append(groups, itemGroup{history.NewItem(id, stored.EntryDates), []string{id}})
			}
		}
		if ids = slices.DeleteFunc(ids, exploited.Has); len(ids) > 0 {
			groups = append(groups, itemGroup{history.NewItem(ids[0], stored.EntryDates), ids})
		}
	}
	return groups
}

// itemChange is a change to an ID in one Finding.
type itemChange struct {
	item   history.Item
	change sinkformat.NewsChange
}

// fixedBy returns the image that brought the fix, if the change is a fix.
func (c itemChange) fixedBy() string {
	if c.change != sinkformat.NewsFixed && c.change != sinkformat.NewsFixedInSome {
		return ""
	}
	return c.item.FixedBy
}

// changesIn returns each ID of a complete Finding for whose group changeOf returns a change.
func changesIn(f *candorv1alpha1.Finding, changeOf func(history.Item) sinkformat.NewsChange) []itemChange {
	var changes []itemChange
	for _, g := range latestGroups(f) {
		change := changeOf(g.Item)
		if change == "" {
			continue
		}
		for _, id := range g.ids {
			changes = append(changes, itemChange{history.Item{ID: id, EntryDates: g.EntryDates}, change})
		}
	}
	return changes
}
