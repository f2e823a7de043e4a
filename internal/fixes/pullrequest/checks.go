// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// watchTime is how long a check can take to appear for a commit.
	watchTime = time.Hour
	// maxFailed is the maximum length of the names of the failed checks.
	maxFailed = 256
)

// IsSettled reports whether the server had nothing more to report about the open pull request, so that an idle check needs no details.
func IsSettled(r Record) bool {
	if r.Checks == nil || r.Checks.Hold == candorv1alpha1.HoldPending {
		return false
	}
	return r.Checks.Failed == "" && r.Checks.WatchEndTime.IsZero() && r.Caveat != candorv1alpha1.CaveatConflicting
}

// isAboutChecks is also true without a caveat. Any other caveat hides the result of the checks.
func isAboutChecks(caveat candorv1alpha1.Caveat) bool {
	return slices.Contains([]candorv1alpha1.Caveat{
		"", candorv1alpha1.CaveatChecksFailed, candorv1alpha1.CaveatChangesRequested, candorv1alpha1.CaveatChecksUnreadable,
	}, caveat)
}

func (f Facts) mustReadChecks() bool {
	isKnown := IsSettled(f.Record) && f.Record.Checks.Commit == f.Pull.Commit && isAboutChecks(f.Record.Caveat)
	isIdle := f.Base.IsIdle && isKnown && !f.mayHaveNewReview() && !f.IsWoken && !f.HasPassedSearchTime() // a check can run again for the same commit
	return !f.HasReadChecks && !isIdle && f.Pull.Commit != ""
}

// mayHaveNewReview relies on the time of the pull request's latest change, which each review renews.
func (f Facts) mayHaveNewReview() bool {
	return f.Record.Checks == nil || f.Pull.UpdateTime.Truncate(time.Second).After(f.Record.Checks.UpdateTime.Time)
}

// MustReadReviews reports whether a reading of the checks must include the reviews.
func MustReadReviews(f Facts) bool {
	wasUnreadable := f.Record.Caveat == candorv1alpha1.CaveatChecksUnreadable
	return f.mayHaveNewReview() || wasUnreadable || f.IsFresh || f.IsRetry || f.HasPassedSearchTime()
}

// ObserveReviews records whether a reviewer has requested changes. It must follow ObserveChecks.
func ObserveReviews(f Facts, hasChangeRequest bool) Record {
	r := f.Record
	r.Checks = r.Checks.DeepCopy()
	r.Checks.ChangesRequested, r.Checks.UpdateTime = hasChangeRequest, metav1.NewTime(f.Pull.UpdateTime).Rfc3339Copy()
	return r
}

// ObserveChecks records the checks that the server has returned. isComplete is false if Candor could not read all of them.
func ObserveChecks(f Facts, checks forge.Checks, isComplete bool) Record {
	r, last := f.Record, f.Record.Checks
	r.Checks = &candorv1alpha1.PullRequestChecks{
		Commit: f.Pull.Commit, Failed: fault.OneLine(strings.Join(checks.Failed, ", "), maxFailed),
		Passed: checks.HasPassed, StartTime: metav1.NewTime(f.Now).Rfc3339Copy(),
	}
	if last != nil { // a request for changes outlasts a commit
		r.Checks.ChangesRequested, r.Checks.UpdateTime = last.ChangesRequested, last.UpdateTime
	}
	if last != nil && last.Commit == r.Checks.Commit {
		r.Checks.StartTime = cmp.Or(last.StartTime, r.Checks.StartTime)
		r.Checks.Hold, r.Checks.HoldTime, r.Checks.HoldMessage = last.Hold, last.HoldTime, last.HoldMessage
		r.Checks.MergeAttempts, r.Checks.PendingTime = last.MergeAttempts, last.PendingTime
	}
	if r.Checks.PendingTime = cmp.Or(r.Checks.PendingTime, metav1.NewTime(f.Now).Rfc3339Copy()); !checks.IsPending {
		r.Checks.PendingTime = metav1.Time{}
	}

	if last != nil && last.Commit == r.Checks.Commit && checks.IsPending { // a new run hides the failure before it has a result
		r.Checks.Failed = cmp.Or(r.Checks.Failed, last.Failed)
	}
	mayGetConflict := f.isExternal() && !f.Base.IsIdle                                      // GitHub looks for one only after a request for the pull request
	mayEndSoon := checks.IsPending && f.Now.Sub(r.Checks.PendingTime.Time) < merge.Patience // a manual job can wait for ever
	switch {
	case last == nil, last.Commit != r.Checks.Commit, mayEndSoon, mayGetConflict:
		r.Checks.WatchEndTime = metav1.NewTime(f.Now.Add(watchTime))
	case f.Now.Before(last.WatchEndTime.Time):
		r.Checks.WatchEndTime = last.WatchEndTime
	}
	r.Caveat = ""
	if !isComplete {
		r.Caveat = candorv1alpha1.CaveatChecksUnreadable
	}
	return r
}

func (f Facts) checksCaveat() candorv1alpha1.Caveat {
	switch {
	case f.Record.Checks != nil && f.Record.Checks.Failed != "":
		return candorv1alpha1.CaveatChecksFailed
	case f.Record.Checks != nil && f.Record.Checks.ChangesRequested:
		return candorv1alpha1.CaveatChangesRequested
	case f.Record.Caveat == candorv1alpha1.CaveatChecksUnreadable:
		return candorv1alpha1.CaveatChecksUnreadable
	default:
		return ""
	}
}

func (f Facts) describeUnreadableChecks() string {
	text := "Candor cannot read its checks."
	if access := forge.ServerOf(GitServer(f.Settings).Provider).ChecksAccess; access != "" {
		text += " " + access
	}
	return text + " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
}
