// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/scans"
)

func TestHistoryKeepsTheDatesOfTheFinding(t *testing.T) {
	g := NewWithT(t)
	onDay := func(n int) metav1.Time { return metav1.Date(2026, time.March, 1+n, 12, 0, 0, 0, time.UTC) }
	f := &candorv1alpha1.Finding{
		Spec:   candorv1alpha1.FindingSpec{Evidence: &candorv1alpha1.Evidence{Top: []candorv1alpha1.Entry{{ID: "A", Severity: "HIGH"}}}},
		Status: candorv1alpha1.FindingStatus{FirstSeenTime: onDay(0), DeadlineStartTime: onDay(2), LastChangeTime: onDay(8)},
	}
	update := func(ids ...string) *candorv1alpha1.History {
		filter := policy.Filter{MinRank: findings.High}
		s := history.Scan{Filter: filter, PreviousFilter: &filter, Close: scans.CloseAs(candorv1alpha1.OutcomeResolved)}
		for _, id := range ids {
			s.Entries = append(s.Entries, findings.Entry{ID: id, Rank: findings.High})
		}
		s.Unsuppressed = s.Entries
		return history.Update(History(f, s, nil, onDay(9).Time), s, onDay(9).Time).History
	}
	known := candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: onDay(0), DeadlineStartTime: onDay(2)}
	g.Expect(update("A", "B").Open).To(BeComparableTo([]candorv1alpha1.EntryGroup{{IDs: "A B", EntryDates: known}}))
	g.Expect(update("A").ChangeTime).To(BeZero())

	fixed := known
	fixed.Outcome, fixed.ClosedTime = candorv1alpha1.OutcomeResolved, onDay(9)
	g.Expect(update().Closed).To(BeComparableTo([]candorv1alpha1.EntryGroup{{IDs: "A", EntryDates: fixed}}))

	f.Spec.Observed = candorv1alpha1.OutcomeResolved
	returned := known
	returned.Change, returned.ChangeTime, returned.ReturnedSoon = candorv1alpha1.ChangeReturned, onDay(9), true
	returned.EarlierStates = fmt.Sprintf("%d,HIGH,,,,,,,%d,,,Resolved,%d", onDay(9).Unix(), onDay(2).Unix(), onDay(8).Unix())
	g.Expect(update("A", "B").Open).To(BeComparableTo([]candorv1alpha1.EntryGroup{
		{IDs: "B", EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: onDay(9), Change: "New", ChangeTime: onDay(9)}},
		{IDs: "A", EntryDates: returned},
	}))
}
