// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package urgency

import (
	"cmp"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

func expectOrder[T interface{ Compare(T) int }](t *testing.T, ordered []T) {
	t.Helper()
	for i, a := range ordered {
		for j, b := range ordered {
			if got, want := a.Compare(b), cmp.Compare(i, j); got != want {
				t.Errorf("comparing %+v with %+v gives %d, want %d", a, b, got, want)
			}
		}
	}
}

func TestEntriesAreOrderedByExploitFixDeadlineSeverityAndEPSS(t *testing.T) {
	expectOrder(t, []Entry{
		{IsExploited: true, IsFixable: true, Rank: findings.High},
		{IsExploited: true, Rank: findings.Critical},
		{IsExploited: true, Rank: findings.Low},
		{IsFixable: true, IsOverdue: true, Rank: findings.High},
		{IsFixable: true, Rank: findings.Critical, EPSSPercentile: 91},
		{IsFixable: true, Rank: findings.Critical},
		{IsFixable: true, Rank: findings.High, EPSSPercentile: 99},
		{IsOverdue: true, Rank: findings.Medium},
		{Rank: findings.Critical},
		{IsFixable: true, Rank: findings.Medium},
		{},
	})
}

func TestAFailedCheckFollowsTheVulnerabilitiesOfItsSeverity(t *testing.T) {
	expectOrder(t, []Group{
		{Worst: Entry{IsFixable: true, IsCheck: true, Rank: findings.Critical}, Entries: 1, Containers: 1},
		{Worst: Entry{IsFixable: true, Rank: findings.High}, Entries: 1, Containers: 1},
		{Worst: Entry{IsFixable: true, IsCheck: true, IsOverdue: true, Rank: findings.High}, Entries: 1, Containers: 1},
		{Worst: Entry{IsFixable: true, IsCheck: true, Rank: findings.High}, Entries: 9, Containers: 9},
	})
}

func TestTiesGoToMoreEntriesThenMoreContainersThenTheOlderGroup(t *testing.T) {
	high := Entry{Rank: findings.High}
	earlier, later := time.Unix(1, 0), time.Unix(2, 0)
	expectOrder(t, []Group{
		{Worst: Entry{Rank: findings.Critical}, Entries: 1, Containers: 1, Since: later},
		{Worst: high, Entries: 2, Containers: 1, Since: later},
		{Worst: high, Entries: 1, Containers: 2, Since: later},
		{Worst: high, Entries: 1, Containers: 1, Since: earlier},
		{Worst: high, Entries: 1, Containers: 1, Since: later},
	})
}

func TestGroupHasTheFactsOfOneEntryForAnyOrder(t *testing.T) {
	worst := Entry{IsFixable: true, Rank: findings.High, EPSSPercentile: 92}
	entries := []Entry{
		worst,
		{IsFixable: true, Rank: findings.High},
		{IsOverdue: true, Rank: findings.Critical, EPSSPercentile: 99},
		{IsFixable: true, Rank: findings.Low},
	}
	random := rand.New(rand.NewPCG(1, 1))
	for range 100 {
		random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		var got Group
		for _, e := range entries {
			got.Add(e)
		}
		if want := (Group{Worst: worst, Entries: 2}); got != want {
			t.Fatalf("%+v gives %+v, want %+v", entries, got, want)
		}
	}
}
