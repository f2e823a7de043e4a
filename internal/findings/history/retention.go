// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// DefaultRetention is the default of --finding-retention. It allows a quarter to be exported during the next month.
	DefaultRetention = 125 * 24 * time.Hour
	// formerRetention is the default of the versions that did not write status.retention.
	formerRetention = 30 * 24 * time.Hour
	forever         = time.Duration(math.MaxInt64)
)

// RetentionFor returns how long a history keeps closed IDs and earlier states, for a value of --finding-retention. A short retention
// deletes whole Findings sooner, but does not shorten the history of the others.
func RetentionFor(findingRetention time.Duration) time.Duration {
	if findingRetention == 0 {
		return forever
	}
	return max(findingRetention, DefaultRetention)
}

// RecordedRetention returns the value of --finding-retention with which the manager wrote a status.
func RecordedRetention(status *candorv1alpha1.FindingStatus) time.Duration {
	if status.Retention == nil {
		return formerRetention
	}
	return time.Duration(status.Retention.PeriodSeconds) * time.Second
}

// ExpiredUntil returns the time before which Findings that have ended may have been deleted because of their age, or the zero time.
func ExpiredUntil(status *candorv1alpha1.FindingStatus, now time.Time) time.Time {
	var until time.Time
	if status.Retention != nil {
		until = status.Retention.ExpiredUntilTime.Time
	}

	period := RecordedRetention(status)
	isProcessed := status.VerificationOutcome != ""
	if period == 0 || !isProcessed {
		return until
	}
	return latest(until, now.Add(-period))
}

// NextRetention returns the next value of status.retention. It changes only together with the period.
//
// A longer period does not bring deleted Findings back, so each Finding that exists at the change records how far the previous period
// reached. These Findings outlive the time for which that matters, and unlike a policy, all users of an export can read them.
func NextRetention(previous *candorv1alpha1.FindingStatus, period time.Duration, now time.Time) *candorv1alpha1.Retention {
	seconds := int64(period / time.Second)
	if previous.Retention != nil && previous.Retention.PeriodSeconds == seconds {
		return previous.Retention.DeepCopy()
	}

	next := &candorv1alpha1.Retention{
		PeriodSeconds:    seconds,
		ExpiredUntilTime: metav1.NewTime(ExpiredUntil(previous, now).Truncate(time.Second)),
	}
	if previous.Retention != nil {
		next.EvictedUntilTime = previous.Retention.EvictedUntilTime
	}
	return next
}
