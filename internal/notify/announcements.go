// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// These sizes in bytes keep the announcements of 100 sinks well below the size limit of a resource.
const (
	maxSinkAnnouncements   = 16 << 10
	maxPolicyAnnouncements = 256 << 10
	// announcementOverhead is the size of an announcement without its IDs.
	announcementOverhead = 128
)

// announcementLifetime exceeds history.ReturnWindow, because an ID that returns at the end of that window is judged later.
const announcementLifetime = history.ReturnWindow + 24*time.Hour

// newsKey identifies one of f's IDs among all of a sink's Findings.
func newsKey(f *candorv1alpha1.Finding) func(id string) string {
	if isVulnerability(f) {
		return history.Key
	}
	return history.CheckKey
}

// announcing holds what a message needs to record its lines in the sink's status.
type announcing struct {
	// time is the time before which the lines cover the changes to their IDs in all Findings.
	time     time.Time
	maxBytes int
}

func (c chatPlanner) announcingUntil(t time.Time) announcing {
	return announcing{t, min(maxSinkAnnouncements, maxPolicyAnnouncements/max(len(c.Policy.Spec.Sinks), 1))}
}

// IsAnnouncement reports whether Record adds m's lines to the sink's status.
func (m Message) IsAnnouncement() bool { return len(m.News) > 0 && m.announcing.maxBytes > 0 }

// announcements puts the most urgent line last, where it is kept longest.
func (m Message) announcements() []candorv1alpha1.Announcement {
	var list []candorv1alpha1.Announcement
	for _, line := range slices.Backward(m.News) {
		if line.Change.IsOnlyDaily() {
			continue
		}
		keys := make([]string, len(line.IDs))
		for i, id := range line.IDs {
			keys[i] = id.Key
		}
		list = append(list, candorv1alpha1.Announcement{
			IDs: strings.Join(keys, idSeparator), Change: string(line.Change), Time: metav1.NewTime(m.announcing.time.Truncate(time.Second)),
			Severity: line.IDs[0].Rank.Severity(), Fixable: line.IDs[0].IsFixable,
		})
	}
	return list
}

// exploitInSummary is the change in the announcement of one ID that a summary has named as exploited.
const exploitInSummary = "ExploitedInSummary"

func (c chatPlanner) summaryAnnouncements(o *sinkformat.Overview) []candorv1alpha1.Announcement {
	var list []candorv1alpha1.Announcement
	for _, id := range o.NamedExploits() {
		list = append(list, candorv1alpha1.Announcement{IDs: id.Key, Change: exploitInSummary, Time: metav1.NewTime(c.now.Truncate(time.Second))})
	}
	return list
}

// isExploitInSummary reports whether the sink's summary has named the item's exploit. Other changes just before a summary are announced
// after it, because it only counts them.
func (c comparison) isExploitInSummary(item history.Item) bool {
	return slices.ContainsFunc(c.status.Announcements, func(a candorv1alpha1.Announcement) bool {
		return a.Change == exploitInSummary && a.IDs == newsKey(c.finding)(item.ID) && !item.ExploitedTime.After(a.Time.Time)
	})
}

// newerThan returns the announcements up to an age. It does not modify list.
func newerThan(list []candorv1alpha1.Announcement, age time.Duration, now time.Time) []candorv1alpha1.Announcement {
	return slices.DeleteFunc(slices.Clone(list), func(a candorv1alpha1.Announcement) bool {
		return now.Sub(a.Time.Time) > age || a.Time.Sub(now) > maxClockSkew
	})
}

// limitAnnouncements drops the oldest announcements, and the last IDs of the oldest one that remains.
func limitAnnouncements(list []candorv1alpha1.Announcement, room int) []candorv1alpha1.Announcement {
	for i, a := range slices.Backward(list) {
		room -= announcementOverhead
		if len(a.IDs) <= room {
			room -= len(a.IDs)
			continue
		}
		end := strings.LastIndex(a.IDs[:max(room, 0)], idSeparator)
		if end <= 0 {
			return list[i+1:]
		}
		list[i].IDs = a.IDs[:end]
		return list[i:]
	}
	return list
}

// announced holds the announcements of one ID, oldest first.
type announced []candorv1alpha1.Announcement

// announcedByID returns the sink's announcements by newsKey, including those of the messages that are about to be sent.
func (c chatPlanner) announcedByID(planned []Message) map[string]announced {
	list := slices.Clip(c.status.Announcements)
	for _, m := range planned {
		list = append(list, m.announcements()...)
	}
	byID := map[string]announced{}
	for _, a := range list {
		for id := range strings.SplitSeq(a.IDs, idSeparator) {
			byID[id] = append(byID[id], a)
		}
	}
	return byID
}

// isAllClear reports whether the sink has last received that the ID is fixed everywhere. A deadline does not take that back, although it
// can be sent before the return that has caused it.
func (list announced) isAllClear() bool {
	for _, a := range slices.Backward(list) {
		if change := sinkformat.NewsChange(a.Change); change != sinkformat.NewsDueSoon && change != sinkformat.NewsOverdue {
			return change == sinkformat.NewsFixed
		}
	}
	return false
}

func (list announced) view() view {
	var all view
	for _, a := range list {
		all.rank = max(all.rank, findings.RankOf(string(a.Severity)))
		all.hasFix = all.hasFix || a.Fixable
	}
	return all
}
