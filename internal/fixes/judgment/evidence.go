// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// JudgedCommit returns the commit at which the pull request that a status describes changes nothing but the update. The result is empty if
// Candor has no such evidence. pr can be nil.
func JudgedCommit(pr *candorv1alpha1.PullRequestStatus) string {
	if !isRecordedOpen(pr) {
		return ""
	}

	switch pr.Ownership() {
	case candorv1alpha1.OwnPullRequest:
		return pr.Commit
	case candorv1alpha1.ExternalPullRequest:
		for _, other := range pr.Others {
			if other.URL == pr.URL && other.IsConfirmed() && other.SingleUpdate {
				return other.Commit
			}
		}
		return ""
	default:
		return pr.JudgedCommit
	}
}

// mayChangeMore reports whether the recorded pull request may have changes that Candor has neither made nor had scanned.
func (r *Row) mayChangeMore() bool {
	return r.record.Ownership() != candorv1alpha1.OwnPullRequest && JudgedCommit(&r.record) == ""
}

// followsDecline reports whether a user has closed, reverted or rolled back another update from the running version.
func (r *Row) followsDecline() bool {
	_, isDeclined := imageupdate.FindObjectingDecline(r.Update, &r.record, r.Other.Version)
	isRolledBack := r.record.URL != "" && imageupdate.FindLatestRollback(r.Update) != nil
	return isDeclined || isRolledBack
}

// isDeployed reports whether the workloads already have the recorded pull request's version, and have not failed with it.
func (r *Row) isDeployed() bool {
	return r.record.URL != "" && rollout.IsDeployed(r.Update, r.Other.Version) && rollout.FindAlarm(r.Update) == nil
}

// hasBadVersion reports whether a workload has failed with the version, or has gone back from it. No check in Git can change that.
func (r *Row) hasBadVersion() bool {
	return imageupdate.HasBadRollout(r.Candidate) || imageupdate.IsRolledBack(r.Candidate)
}

// lacksEvidence reports whether the recorded pull request is not ready, even if the server has no conflict or failed check.
func (r *Row) lacksEvidence() bool {
	hasUsersVeto := r.record.Caveat == candorv1alpha1.CaveatRetitled || r.record.Caveat == candorv1alpha1.CaveatChangesRequested
	return r.mayChangeMore() || r.followsDecline() || hasUsersVeto || r.isUnconfirmed()
}

// NeedsReview reports whether a person must decide about one of u's candidates, whatever the state of its pull request. u must have a
// status.pullRequest.
func NeedsReview(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	_, followsDecline := imageupdate.FindObjectingDecline(u, u.Status.PullRequest, c.Version())
	return followsDecline || imageupdate.FindLatestRollback(u) != nil || len(ListReviews(u, c)) > 0
}
