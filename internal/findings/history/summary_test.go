// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestTheSummaryHasTheDaysForDeadlinesAndMessages(t *testing.T) {
	type row struct{ open, deadlineStart, fixAvailable, fixed, heldUntil int }
	high := scanOf("A:HIGH:x:2")
	dropped := scanWith(policy.Filter{MinRank: findings.Critical}, high.Entries)

	for name, test := range map[string]struct {
		scans scansByDay
		want  []row
		held  findings.Rank
	}{
		"no history":              {},
		"a suppressed ID":         {scans: scansByDay{0: high.with(whollySuppressed)}},
		"two open IDs":            {scans: scansByDay{1: high, 2: scanOf("A:HIGH", "B:HIGH")}, want: []row{{2, 1, never, never, never}}},
		"a new fix":               {scans: scansByDay{0: scanOf("A:HIGH:x"), 2: high}, want: []row{{1, 0, 2, never, never}}},
		"a fixed ID":              {scans: scansByDay{0: high, 2: scanOf()}, want: []row{{0, never, never, 2, never}}},
		"the policy drops an ID":  {scans: scansByDay{0: high, 2: dropped}, want: []row{{0, never, never, never, never}}},
		"the scanner drops an ID": {scansByDay{0: high, 2: scanOf("A:LOW")}, []row{{0, never, never, never, 9}}, findings.High},
		"a lowered rating": {
			scansByDay{0: scanOf("A:CRITICAL"), 2: high.with(ofSameImage)},
			[]row{{0, never, never, never, 9}, {1, 0, never, never, never}},
			findings.Critical,
		},
	} {
		h := replay(test.scans)
		var rows []row
		for _, s := range cmp.Or(h, &candorv1alpha1.History{}).BySeverity {
			rows = append(rows, row{
				int(s.Open), dayNumber(s.DeadlineStartTime.Time), dayNumber(s.FixAvailableTime.Time),
				dayNumber(s.FixedTime.Time), dayNumber(s.HeldUntilTime.Time),
			})
		}

		g := NewWithT(t)
		g.Expect(rows).To(Equal(test.want), name)
		g.Expect(HeldRank(h, onDay(9))).To(Equal(test.held), name)
		g.Expect(HeldRank(h, onDay(10))).To(Equal(findings.Unknown), name)
	}
}

func TestAMigratedHistoryCountsOnlyOpenIDs(t *testing.T) {
	for name, test := range map[string]struct {
		items map[string]Item
		total int32
	}{
		"no ID":       {nil, 0},
		"an open ID":  {map[string]Item{"A": parseItem(t, "")}, 1},
		"a closed ID": {map[string]Item{"A": parseItem(t, "outcome: Resolved, closedTime: @1")}, 0},
	} {
		NewWithT(t).Expect(Of(test.items, metav1.NewTime(start), nil).Total).To(Equal(test.total), name)
	}
}
