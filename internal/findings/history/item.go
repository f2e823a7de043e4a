// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Item is one ID with its history.
type Item struct {
	ID string
	candorv1alpha1.EntryDates
}

// Rank returns the rank of the item's severity.
func (i Item) Rank() findings.Rank { return findings.RankOf(string(i.Severity)) }

// IsFixed reports whether a scan proved that the item is gone.
func (i Item) IsFixed() bool { return i.Outcome == candorv1alpha1.OutcomeResolved }

// DeadlineStart returns the time from which the item's deadline is calculated.
func (i Item) DeadlineStart() time.Time {
	if !i.DeadlineStartTime.IsZero() {
		return i.DeadlineStartTime.Time
	}
	return i.FirstSeenTime.Time
}

// FixDeadlineStart is like DeadlineStart for a deadline that starts when a fix is available. It returns the zero time if there is no fix.
func (i Item) FixDeadlineStart() time.Time {
	if i.NoFix {
		return time.Time{}
	}
	return i.fixStart()
}

// fixStart is like FixDeadlineStart, even while the fixed version is missing from the reports.
func (i Item) fixStart() time.Time {
	return latest(i.DeadlineStart(), i.FixAvailableTime.Time, i.FixDeadlineStartTime.Time)
}

// IsExploited reports whether the item is among the exploited vulnerabilities, or was when it was closed.
func (i Item) IsExploited(exploited []candorv1alpha1.ExploitedVulnerability) bool {
	return i.Exploited || isListed(i.ID, exploited)
}

// ExploitedStart is like DeadlineStart for the deadline of a known exploit. The end of a suppression restarts that deadline. The result is
// the zero time if the item is not among the exploited vulnerabilities.
func (i Item) ExploitedStart(exploited []candorv1alpha1.ExploitedVulnerability) time.Time {
	for _, v := range exploited {
		if v.ID == i.ID {
			added, _ := time.Parse(time.DateOnly, v.DateAdded)
			return latest(i.DeadlineStart(), i.SuppressionTime.Time, added)
		}
	}
	return time.Time{}
}

// TimeToFix returns how long a closed item was open. Time spent suppressed does not count.
func (i Item) TimeToFix() time.Duration {
	end := i.ClosedTime
	if i.Suppressed {
		end = i.SuppressionTime
	}
	return max(end.Sub(i.DeadlineStart()), 0)
}

// ChangeSince returns the most important change to the item after the given time, and when it happened. The result is empty if there is
// none. Only changes for which isWanted returns true are considered.
func (i Item) ChangeSince(since time.Time, isWanted func(candorv1alpha1.Change) bool) (candorv1alpha1.Change, time.Time) {
	switch isOpen := i.Outcome == ""; {
	case i.IsFixed() && i.ClosedTime.After(since) && isWanted(candorv1alpha1.ChangeFixed):
		return candorv1alpha1.ChangeFixed, i.ClosedTime.Time
	case isOpen && i.Change == candorv1alpha1.ChangeEscalated && i.FirstSeenTime.After(since) && isWanted(candorv1alpha1.ChangeNew):
		return candorv1alpha1.ChangeNew, i.ChangeTime.Time
	case isOpen && i.ChangeTime.After(since) && isWanted(i.Change):
		return i.Change, i.ChangeTime.Time
	case isOpen && !i.NoFix && i.FixAvailableTime.After(since) && isWanted(candorv1alpha1.ChangeFixAvailable):
		return candorv1alpha1.ChangeFixAvailable, i.FixAvailableTime.Time
	default:
		return "", time.Time{}
	}
}

// OpenEntries returns the open items of h, which may be nil. The manager's cache omits them.
func OpenEntries(h *candorv1alpha1.History) []Item {
	if h == nil {
		return nil
	}
	return ungroup(h.Open)
}

// ClosedEntries is like OpenEntries for the closed items. An ID can occur more than once.
func ClosedEntries(h *candorv1alpha1.History) []Item {
	if h == nil {
		return nil
	}
	return ungroup(h.Closed)
}

// Unfixed returns the last record of each ID that is closed without a fix.
func Unfixed(h *candorv1alpha1.History) []Item {
	var unfixed []Item
	seen := sets.New[string]()
	for _, item := range slices.Concat(OpenEntries(h), ClosedEntries(h)) {
		if !seen.Has(Key(item.ID)) && item.Outcome != "" && !item.IsFixed() {
			unfixed = append(unfixed, item)
		}
		seen.Insert(Key(item.ID))
	}
	return unfixed
}

// Latest returns the items that a Finding's evidence stands for: the open ones, or else those that were closed last. If the Finding has no
// history, they are made from its top entries.
func Latest(spec *candorv1alpha1.FindingSpec) []Item {
	if spec.History != nil {
		if open := OpenEntries(spec.History); len(open) > 0 {
			return open
		}
		return closedLast(ClosedEntries(spec.History))
	}
	var items []Item
	if spec.Evidence != nil {
		for _, e := range spec.Evidence.Top {
			items = append(items, Item{e.ID, candorv1alpha1.EntryDates{Severity: findings.RankOf(e.Severity).Severity()}})
		}
	}
	return items
}

// closedLast returns the start of closed, which is sorted from newest to oldest.
func closedLast(closed []Item) []Item {
	if end := slices.IndexFunc(closed, func(i Item) bool { return !i.ClosedTime.Equal(&closed[0].ClosedTime) }); end >= 0 {
		return closed[:end]
	}
	return closed
}

// times returns pointers to the times in d that cannot be in the future. Unlike a slice, an array does not move d to the heap.
func times(d *candorv1alpha1.EntryDates) [17]*metav1.Time {
	rated := &d.RatingTimes
	return [...]*metav1.Time{
		&d.ChangeTime, &d.OpenedTime, &d.ExploitedTime, &rated.Unrated, &rated.Low, &rated.Medium, &rated.High, &rated.Critical,
		&d.FirstSeenTime, &d.DeadlineStartTime, &d.NoFixTime, &d.FixAvailableTime, &d.FixDeadlineStartTime, &d.SuppressionTime,
		&d.LoweredTime, &d.ClosedTime, &d.DeployedTime,
	}
}

var (
	escapeID   = strings.NewReplacer("%", "%25", " ", "%20")
	unescapeID = strings.NewReplacer("%25", "%", "%20", " ")
)

// NewItem returns the item for one ID of a stored group.
func NewItem(id string, dates candorv1alpha1.EntryDates) Item {
	return Item{id, dates}.withEscalationTimes()
}

func ungroup(groups []candorv1alpha1.EntryGroup) []Item {
	count := 0
	for group := range Groups(groups) {
		count += strings.Count(group.IDs, " ") + 1
	}
	return slices.AppendSeq(slices.Grow([]Item(nil), count), Items(groups))
}

// SplitIDs returns the IDs in the ids field of an EntryGroup.
func SplitIDs(text string) []string {
	ids := strings.Split(text, " ")
	if strings.Contains(text, "%") {
		for i, id := range ids {
			ids[i] = unescapeID.Replace(id)
		}
	}
	return ids
}

// latest returns the latest of the given times.
func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
