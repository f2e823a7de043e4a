// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// WithoutSearch returns a record whose next check must look for the edit.
func WithoutSearch(r Record) Record {
	r.BaseCommit, r.ReadsHash = "", ""
	return r
}

// IsWorthStoring reports whether a check has changed more in an ImageUpdate's status than its own schedule and the commit that it has
// seen. A restarted manager gets the schedule back from ResumeSchedule, and the commit from its next check.
func IsWorthStoring(stored, next *candorv1alpha1.ImageUpdate, now time.Time, pollInterval time.Duration) bool {
	if stored.Status.PullRequest == nil || next.Status.PullRequest == nil {
		return !equality.Semantic.DeepEqual(stored.Status, next.Status)
	}

	last, record := recordOf(stored), recordOf(next)
	if last.BaseCommit != "" && record.BaseCommit != "" {
		record.BaseCommit = last.BaseCommit
	}
	if isRoutineSchedule(next, last.NextCheckTime.Time, record.NextCheckTime.Time, now, pollInterval) {
		record.NextCheckTime = last.NextCheckTime
	}

	rest := next.Status
	rest.PullRequest = &record
	return !equality.Semantic.DeepEqual(stored.Status, rest)
}

// ResumeSchedule returns the time of u's next check for a manager that has started at the given time. The previous manager has not stored
// its routine checks, so their time moves forward by whole intervals. A restart would otherwise check all ImageUpdates at once.
func ResumeSchedule(u *candorv1alpha1.ImageUpdate, start time.Time, pollInterval time.Duration) metav1.Time {
	record := recordOf(u)
	stored := record.NextCheckTime.Time

	isProvisional := record.BaseCommit == "" // its next check can be a retry
	if isProvisional || stored.IsZero() || !stored.Before(start) {
		return record.NextCheckTime
	}

	latest := stored.Add(start.Sub(stored).Truncate(pollInterval))
	next := latest.Add(pollInterval)
	if !isRoutineSchedule(u, stored, next, latest, pollInterval) { // the latest check would have been stored, so it has not run
		return record.NextCheckTime
	}
	return metav1.NewTime(next)
}

// isRoutineSchedule reports whether the stored time of u's next check can stay, although a check has now chosen a later one.
func isRoutineSchedule(u *candorv1alpha1.ImageUpdate, stored, next, now time.Time, pollInterval time.Duration) bool {
	switch {
	case next.Before(stored), next.Sub(now) > pollInterval: // a restart would delay the check, or add one
		return false
	case recordOf(u).Wait != nil: // the Queue takes an old time as a sign that the checks have stopped
		return false
	case imageupdate.ClassifyReason(Condition(u).Reason).IsGitFailure: // users see the time of the retry
		return false
	default: // the stored time shows whether this interval has had its search
		return stored.Add(-pollInterval).Truncate(idleSearchInterval).Equal(now.Truncate(idleSearchInterval))
	}
}
