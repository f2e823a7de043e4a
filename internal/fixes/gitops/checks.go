// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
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
	return r.Checks != nil && r.Checks.Failed == "" && r.Checks.WatchEndTime.IsZero() && r.Caveat != candorv1alpha1.CaveatConflicting
}

func (f Facts) mustReadChecks() bool {
	isIdle := f.Base.IsIdle && IsSettled(f.Record) && f.Record.Checks.Commit == f.Pull.Commit
	return !f.HasReadChecks && !isIdle && f.Pull.Commit != ""
}

// ObserveChecks returns a record's Checks after the server has returned them.
func ObserveChecks(f Facts, checks forge.Checks) *candorv1alpha1.PullRequestChecks {
	last := f.Record.Checks
	next := &candorv1alpha1.PullRequestChecks{Commit: f.Pull.Commit, Failed: fault.OneLine(strings.Join(checks.Failed, ", "), maxFailed)}
	mayGetConflict := f.isExternal() && !f.Base.IsIdle // GitHub looks for one only after a request for the pull request
	switch {
	case last == nil, last.Commit != next.Commit, checks.IsPending, mayGetConflict:
		next.WatchEndTime = metav1.NewTime(f.Now.Add(watchTime))
	case f.Now.Before(last.WatchEndTime.Time):
		next.WatchEndTime = last.WatchEndTime
	}
	return next
}

func (f Facts) checksCaveat() candorv1alpha1.Caveat {
	if f.Record.Checks != nil && f.Record.Checks.Failed != "" {
		return candorv1alpha1.CaveatChecksFailed
	}
	return ""
}
