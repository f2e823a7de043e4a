// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// WithoutSearch returns a record whose next check must look for the edit.
func WithoutSearch(r Record) Record {
	r.BaseCommit, r.ReadsHash = "", ""
	return r
}

// IsWorthStoring reports whether a check has changed more in an ImageUpdate's status than its own schedule and the commit that it has
// seen. A restarted manager gets those two back from one check, which the ImageUpdates of a repository mostly share.
func IsWorthStoring(stored, next *candorv1alpha1.ImageUpdate, now time.Time, pollInterval time.Duration) bool {
	if stored.Status.PullRequest == nil || next.Status.PullRequest == nil {
		return !equality.Semantic.DeepEqual(stored.Status, next.Status)
	}

	last, record := recordOf(stored), recordOf(next)
	if last.BaseCommit != "" && record.BaseCommit != "" {
		record.BaseCommit = last.BaseCommit
	}
	if isRoutineSchedule(last, next, now, pollInterval) {
		record.NextCheckTime = last.NextCheckTime
	}

	rest := next.Status
	rest.PullRequest = &record
	return !equality.Semantic.DeepEqual(stored.Status, rest)
}

// isRoutineSchedule reports whether the stored time of the next check can stay, although u has a later one.
func isRoutineSchedule(last Record, u *candorv1alpha1.ImageUpdate, now time.Time, pollInterval time.Duration) bool {
	stored, next := last.NextCheckTime.Time, recordOf(u).NextCheckTime.Time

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
