// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package urgency

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestAFindingHasTheUrgencyOfOneUnsuppressedID(t *testing.T) {
	type dates = candorv1alpha1.EntryDates
	now := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	recent, old := metav1.NewTime(now.AddDate(0, 0, -1)), metav1.NewTime(now.AddDate(0, 0, -60))
	f := &candorv1alpha1.Finding{}
	f.Status.Severity, f.Status.DueTime = "CRITICAL", recent
	f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 30}}}
	f.Spec.Evidence = &candorv1alpha1.Evidence{Fixable: 3}
	f.Spec.History = &candorv1alpha1.History{
		Open: []candorv1alpha1.EntryGroup{
			{IDs: "CVE-1 CVE-10", EntryDates: dates{Severity: "CRITICAL", FirstSeenTime: old, NoFix: true}},
			{IDs: "CVE-2", EntryDates: dates{Severity: "CRITICAL", FirstSeenTime: old, Suppressed: true}},
			{IDs: "CVE-3 CVE-4", EntryDates: dates{Severity: "HIGH", FirstSeenTime: recent}},
		},
		BySeverity: []candorv1alpha1.SeverityHistory{
			{Severity: "CRITICAL", Open: 2, DeadlineStartTime: old},
			{Severity: "HIGH", Open: 2, DeadlineStartTime: recent, FixDeadlineStartTime: recent},
		},
	}
	cached := f.DeepCopy()
	cached.Spec.Evidence, cached.Spec.History.Open = f.Spec.Evidence, nil
	expect := func(f *candorv1alpha1.Finding, at time.Time, worst Entry, entries int) {
		t.Helper()
		if got, want := OfFinding(f, at), (Group{Worst: worst, Entries: entries, Containers: 1}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	for _, f := range []*candorv1alpha1.Finding{f, cached} {
		expect(f, now, Entry{IsFixable: true, Rank: findings.High}, 2)
		expect(f, now.AddDate(0, 0, 30), Entry{IsFixable: true, IsOverdue: true, Rank: findings.High}, 2)
	}
	f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-1"}}
	expect(f, now, Entry{IsExploited: true, IsOverdue: true, Rank: findings.Critical}, 1)
	expect(cached, now, Entry{IsExploited: true}, 1)
}

func TestContainersOfOneImageAddUpButTheirEntriesDoNot(t *testing.T) {
	critical := Entry{Rank: findings.Critical}
	groups := []Group{
		{Worst: Entry{Rank: findings.High}, Entries: 9, Containers: 1, Since: time.Unix(1, 0)},
		{Worst: critical, Entries: 2, Containers: 1, Since: time.Unix(2, 0)},
		{Worst: critical, Entries: 3, Containers: 2, Since: time.Unix(3, 0)},
	}
	for first := range groups {
		var got Group
		for i := range groups {
			got.Merge(groups[(first+i)%len(groups)])
		}
		if want := (Group{Worst: critical, Entries: 3, Containers: 4, Since: time.Unix(1, 0)}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}
