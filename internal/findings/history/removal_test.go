// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAWithdrawnAdvisoryIsNoUnconfirmedRemoval(t *testing.T) {
	month := func(m time.Month) metav1.Time { return metav1.Date(2026, m, 1, 0, 0, 0, 0, time.UTC) }
	closed := func(id string, outcome candorv1alpha1.Outcome, m time.Month, isMarked bool) candorv1alpha1.EntryGroup {
		dates := candorv1alpha1.EntryDates{FirstSeenTime: month(time.January), ClosedTime: month(m), Outcome: outcome, Unconfirmed: isMarked}
		return candorv1alpha1.EntryGroup{IDs: id, EntryDates: dates}
	}
	const stale, fixed = candorv1alpha1.OutcomeStale, candorv1alpha1.OutcomeResolved

	for name, groups := range map[string][]candorv1alpha1.EntryGroup{
		"before":         {closed("removed", stale, 6, true), closed("withdrawn", stale, 2, false)},
		"without a mark": {closed("library", fixed, 7, false), closed("removed", stale, 6, false), closed("withdrawn", stale, 2, false)},
		"afterwards":     {closed("library", fixed, 7, false), closed("withdrawn", stale, 6, false), closed("removed", stale, 2, true)},
	} {
		spec := &candorv1alpha1.FindingSpec{Observed: fixed, History: &candorv1alpha1.History{ChangeTime: groups[0].ClosedTime, Closed: groups}}
		spec.Tracking.UnconfirmedRemoval = true
		for _, group := range groups {
			NewWithT(t).Expect(IsUnconfirmedRemoval(spec, &group.EntryDates)).To(Equal(group.IDs == "removed"), "%s: %s", name, group.IDs)
		}
	}
}
