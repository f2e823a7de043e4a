// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// summary holds a SeverityHistory for each rank.
type summary [findings.Critical + 1]candorv1alpha1.SeverityHistory

func (s *summary) of(rank findings.Rank) *candorv1alpha1.SeverityHistory {
	s[rank].Severity = rank.Severity()
	return &s[rank]
}

// summarize sets the fields of h that deadlines and notifications read from the manager's cache.
func summarize(h *candorv1alpha1.History, items []Item, scan Scan) {
	var byRank summary
	now := h.ChangeTime.Time
	for _, item := range items {
		switch {
		case item.Suppressed:
		case item.IsFixed():
			postpone(&byRank.of(item.Rank()).FixedTime, item.ClosedTime.Time)
		case item.Outcome == "":
			byRank.addOpen(item)
			byRank.addGains(item, now)
			h.ExploitedStartTime.Time = findings.Earliest(h.ExploitedStartTime.Time, item.ExploitedStart(scan.Exploited))
		case item.IsPresent(now):
			byRank.addGains(item, now)
			if slices.ContainsFunc(item.Facts(nil, now).Entries(), scan.Filter.Matches) { // otherwise, the policies have dropped the ID
				postpone(&byRank.of(item.Rank()).HeldUntilTime, item.ClosedTime.Add(ReturnWindow))
			}
		}
	}
	for _, s := range slices.Backward(byRank[findings.Low:]) {
		if s.Severity != "" {
			h.BySeverity = append(h.BySeverity, s)
		}
	}
}

func (s *summary) addOpen(item Item) {
	own := s.of(item.Rank())
	own.Open++
	own.DeadlineStartTime.Time = findings.Earliest(own.DeadlineStartTime.Time, item.DeadlineStart())
	own.FixDeadlineStartTime.Time = findings.Earliest(own.FixDeadlineStartTime.Time, item.FixDeadlineStart())
}

// addGains records the item's latest changes under the highest severity that a sink can see.
func (s *summary) addGains(item Item, now time.Time) {
	facts := item.Facts(nil, now)
	highest := s.of(max(item.Rank(), facts.Rating))
	if facts.Rating > item.Rank() {
		postpone(&highest.HeldUntilTime, item.LoweredTime.Add(ReturnWindow))
	}
	for _, gained := range gainTimes(&item.EntryDates) {
		postpone(&highest.ChangeTime, gained.Time)
	}
	postpone(&highest.ChangeTime, item.SuppressionTime.Time)
	if facts.HasFix {
		postpone(&highest.FixAvailableTime, item.FixAvailableTime.Time)
	}
}

// postpone moves t to another time if that is later.
func postpone(t *metav1.Time, other time.Time) { t.Time = latest(t.Time, other) }

// HeldRank returns the highest rank of the IDs that h holds, although the latest scan has lowered them or lacks them. h can be nil, and
// does not need the open and closed fields.
func HeldRank(h *candorv1alpha1.History, now time.Time) findings.Rank {
	if h == nil {
		return findings.Unknown
	}
	for _, s := range h.BySeverity {
		if !s.HeldUntilTime.Time.Before(now) {
			return findings.RankOf(string(s.Severity))
		}
	}
	return findings.Unknown
}
