// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAShortRetentionDoesNotShortenTheHistory(t *testing.T) {
	g := NewWithT(t)
	g.Expect(RetentionFor(time.Hour)).To(Equal(DefaultRetention))
	g.Expect(RetentionFor(2 * DefaultRetention)).To(Equal(2 * DefaultRetention))
}

func TestAStatusRecordsUntilWhenFindingsHaveExpired(t *testing.T) {
	const today = 100
	for name, test := range map[string]struct {
		isUpgraded bool
		// retentions maps days to the retention, in days, with which the manager has started.
		retentions map[int]int
		want       time.Time
	}{
		"a Finding without a status":   {},
		"an earlier version":           {true, nil, onDay(70)},
		"a new installation":           {false, map[int]int{90: 125}, onDay(-25)},
		"an upgrade and a restart":     {true, map[int]int{50: 125, 60: 125}, onDay(20)},
		"an upgrade long ago":          {true, map[int]int{0: 125}, onDay(-25)},
		"a shorter retention":          {false, map[int]int{0: 125, 50: 7}, onDay(93)},
		"a retention that was short":   {false, map[int]int{0: 7, 50: 125, 60: 400}, onDay(43)},
		"no limit":                     {false, map[int]int{0: 0}, time.Time{}},
		"no limit after a shorter one": {false, map[int]int{0: 7, 50: 0}, onDay(43)},
	} {
		t.Run(name, func(t *testing.T) {
			var status candorv1alpha1.FindingStatus
			if test.isUpgraded {
				status.VerificationOutcome = candorv1alpha1.OutcomeStillPresent
			}

			for _, day := range slices.Sorted(maps.Keys(test.retentions)) {
				period := time.Duration(test.retentions[day]) * 24 * time.Hour
				status.Retention = NextRetention(&status, period, onDay(day))
				status.VerificationOutcome = candorv1alpha1.OutcomeStillPresent
				NewWithT(t).Expect(NextRetention(&status, period, onDay(900))).To(Equal(status.Retention), "time alone causes no write")
			}

			NewWithT(t).Expect(ExpiredUntil(&status, onDay(today))).To(Equal(test.want))
		})
	}
}

func TestAnotherRetentionKeepsTheRecordOfAnEviction(t *testing.T) {
	status := candorv1alpha1.FindingStatus{Retention: &candorv1alpha1.Retention{}}
	status.Retention.EvictedUntilTime.Time = start
	NewWithT(t).Expect(NextRetention(&status, time.Hour, onDay(1)).EvictedUntilTime.Time).To(Equal(start))
}
