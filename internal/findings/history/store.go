// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// MaxBytes is the maximum size of a history's JSON encoding.
	MaxBytes = 192 << 10
	// summaryBytes is the part of MaxBytes that is reserved for the fields other than open and closed, and for markTruncated.
	summaryBytes = 2 << 10
)

// Of returns a history that has the given items, which are indexed by Key. They must all be open, or all be closed.
func Of(items map[string]Item, startTime metav1.Time, exploited []candorv1alpha1.ExploitedVulnerability) *candorv1alpha1.History {
	h, all := &candorv1alpha1.History{StartTime: startTime}, slices.Collect(maps.Values(items))
	if len(all) > 0 && all[0].Outcome != "" {
		store(h, nil, all, Scan{})
		return h
	}
	h.Digest = digest(items, exploited)
	store(h, all, nil, Scan{Exploited: exploited})
	return h
}

// store writes items to h, and summarizes them. If they exceed MaxBytes, it drops the earlier states, then the oldest closed items, and
// then the least important open items.
func store(h *candorv1alpha1.History, open, closed []Item, s Scan) {
	slices.SortFunc(open, compareImportance)
	slices.SortFunc(closed, func(a, b Item) int { return cmp.Or(b.ClosedTime.Compare(a.ClosedTime.Time), compareImportance(a, b)) })

	listed, fits := fill(h, open, closed)
	if !fits {
		lostUntil := latest(forgetStates(open), forgetStates(closed))
		listed, _ = fill(h, open, closed)
		if listed < len(closed) {
			lostUntil = latest(lostUntil, closed[listed].ClosedTime.Time)
		}
		markTruncated(h, lostUntil)
	}

	summarize(h, append(slices.Clip(open), closed[:listed]...), s)
}

// fill writes as many items to h as fit. It returns the number of closed items among them, and reports whether all items fit.
func fill(h *candorv1alpha1.History, open, closed []Item) (listed int, fits bool) {
	remaining := MaxBytes - summaryBytes
	h.Open, listed = group(open, &remaining)
	h.Total = int32(len(open))
	h.Omitted = int32(len(open) - listed)

	h.Closed, listed = group(closed, &remaining)
	return listed, remaining >= 0
}

// markTruncated records the result of TruncatedUntil in the group that h keeps longest. h must have no earlier states.
func markTruncated(h *candorv1alpha1.History, until time.Time) {
	switch {
	case until.IsZero():
	case len(h.Open) > 0:
		h.Open[0].EarlierStates = formatTruncation(until)
	case len(h.Closed) > 0:
		h.Closed[0].EarlierStates = formatTruncation(until)
	}
}

// compareImportance orders items by descending severity and then by descending ID, so that the CVEs of recent years come first.
func compareImportance(a, b Item) int {
	return cmp.Or(cmp.Compare(b.Rank(), a.Rank()), cmp.Compare(b.ID, a.ID))
}

// group combines items that have the same dates, until it has used up the remaining bytes. It returns the number of grouped items.
func group(items []Item, remaining *int) ([]candorv1alpha1.EntryGroup, int) {
	var groups []candorv1alpha1.EntryGroup
	var ids [][]string
	indexes, listed := map[candorv1alpha1.EntryDates]int{}, 0
	for _, item := range items {
		id, dates := escapeID.Replace(item.ID), inUTC(item.EntryDates)
		i, hasGroup := indexes[dates]
		*remaining -= jsonBytes(id) - len(`"`)
		if !hasGroup {
			*remaining -= jsonBytes(dates) + len(`"ids":"",`)
		}
		if *remaining < 0 {
			break
		}
		if !hasGroup {
			i = len(groups)
			indexes[dates] = i
			groups = append(groups, candorv1alpha1.EntryGroup{EntryDates: dates})
			ids = append(ids, nil)
		}
		ids[i] = append(ids[i], id)
		listed++
	}
	for i := range groups {
		slices.Sort(ids[i])
		groups[i].IDs = strings.Join(ids[i], " ")
	}
	return groups, listed
}

// inUTC makes dates comparable with ==.
func inUTC(d candorv1alpha1.EntryDates) candorv1alpha1.EntryDates {
	for _, t := range times(&d) {
		t.Time = t.UTC()
	}
	d.DueTime.Time = d.DueTime.UTC()
	return d
}

func jsonBytes(value any) int {
	text, _ := json.Marshal(value)
	return len(text)
}
