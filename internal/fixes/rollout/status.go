// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file has what the outputs read from the stored records.

// ListFailures returns the failed rollouts that still need a user. A revert ends that need, even if the Pods lag behind.
func ListFailures(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.Rollout {
	var failures []*candorv1alpha1.Rollout
	for i := range u.Status.Rollouts {
		r := &u.Status.Rollouts[i]
		if r.State == candorv1alpha1.RolloutFailed && r.EndTime.IsZero() && !isReverted(u, r) {
			failures = append(failures, r)
		}
	}
	return failures
}

// FindFailure returns the latest result of ListFailures, or nil.
func FindFailure(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Rollout {
	failures := ListFailures(u)
	if len(failures) == 0 {
		return nil
	}
	return failures[len(failures)-1]
}

// isReverted reports whether Git has lost the version since the rollout failed.
func isReverted(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) bool {
	pr := u.Status.PullRequest
	return pr != nil && pr.State == candorv1alpha1.PullRequestReverted && pr.Digest == r.Digest
}

// IsDeployed reports whether each of u's containers already has Pods with a version.
func IsDeployed(u *candorv1alpha1.ImageUpdate, version string) bool {
	lacksVersion := func(c candorv1alpha1.AffectedContainer) bool { return !isDeployedTo(u, c, version) }
	return version != "" && len(u.Spec.Containers) > 0 && !slices.ContainsFunc(u.Spec.Containers, lacksVersion)
}

// ListDeployed returns the digests of the candidates that are in the cluster now, sorted.
func ListDeployed(u *candorv1alpha1.ImageUpdate) []string {
	var digests []string
	for _, r := range u.Status.Rollouts {
		if r.EndTime.IsZero() {
			digests = append(digests, r.Digest)
		}
	}
	slices.Sort(digests)
	return slices.Compact(digests)
}

// FindLaterRelease returns the nearest release after a failed one that a scan supports and that nothing speaks against, or nil.
func FindLaterRelease(u *candorv1alpha1.ImageUpdate, failed *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	var nearest *candorv1alpha1.Candidate
	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		isUsable := c.Verdict == candorv1alpha1.VerdictBetter && imageupdate.WaitsUntil(c).IsZero()
		hasObjection := imageupdate.HasBadRollout(c) || u.Status.PullRequest.Declines(c)
		if !isUsable || hasObjection || !imageupdate.IsSmallerStep(failed, c) {
			continue
		}

		if nearest == nil || imageupdate.IsSmallerStep(c, nearest) {
			nearest = c
		}
	}
	return nearest
}

// DescribeRunning returns a sentence if another namespace runs c, and otherwise an empty string. c can be nil.
func DescribeRunning(c *candorv1alpha1.Candidate) string {
	if c == nil || c.RolloutResult == nil || c.RolloutResult.State != candorv1alpha1.RolloutRunning {
		return ""
	}
	return fmt.Sprintf("Another namespace has been running this version since %s.", c.RolloutResult.Time.UTC().Format("2006-01-02 15:04 UTC"))
}

// DescribeCause returns a clause such as "a container keeps crashing".
func DescribeCause(cause candorv1alpha1.FailureCause) string {
	switch cause {
	case candorv1alpha1.FailureCrash:
		return "a container keeps crashing"
	case candorv1alpha1.FailureImagePull:
		return "a node cannot pull an image"
	case candorv1alpha1.FailureDeployer:
		return "Flux or Argo CD could not deploy it"
	default:
		return "the Pods did not become ready in time"
	}
}
