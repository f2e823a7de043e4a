// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// FindMerge returns Candor's own merge of a rollout's version, if u's status has one.
func FindMerge(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) *candorv1alpha1.AutomaticMerge {
	if m := recordOf(u).AutomaticMerge; m != nil && m.Confirmed && m.Version == r.Version() {
		return m
	}
	return nil
}

// retention is how long an obsolete ImageUpdate keeps the record of an automatic merge. It covers a weekly summary. Each hour of it
// costs a reading of the Pods.
const retention = 8 * 24 * time.Hour

// IsRecent reports whether u must stay, because a summary has yet to list its merge.
func IsRecent(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	m := recordOf(u).AutomaticMerge
	return m != nil && m.Confirmed && now.Sub(m.Time.Time) < retention
}

// FindHolder returns the other ImageUpdate of the release that has merged the version with which u has failed or is blocked, or nil. One
// pull request changes all images of a release, and any of them can fail.
func FindHolder(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	problem := rollout.FindProblem(u)
	if problem == nil || FindMerge(u, problem) != nil {
		return nil
	}

	for _, other := range others {
		if m := FindMerge(other, problem); m != nil && isSameOrigin(u, other) && slices.Contains(m.Digests, problem.Digest) {
			return other
		}
	}
	return nil
}

// NeedsRevert reports whether a workload has failed with the merge that u's status records, or is down with it. Going back is no remedy if
// the previous version fails too.
func NeedsRevert(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) bool {
	m := recordOf(u).AutomaticMerge
	if m == nil || !m.Confirmed {
		return false
	}

	hasFailed := func(other *candorv1alpha1.ImageUpdate) bool {
		return isSameOrigin(u, other) && slices.ContainsFunc(rollout.ListProblems(other), func(r *candorv1alpha1.Rollout) bool {
			return r.Version() == m.Version && slices.Contains(m.Digests, r.Digest) && rollout.IsAlarm(r) && !rollout.FailsWithBothVersions(r)
		})
	}
	return hasFailed(u) || slices.ContainsFunc(others, hasFailed)
}
