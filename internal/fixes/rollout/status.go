// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file has what the outputs read from the stored records.

// maxFirstRun is how long an obsolete ImageUpdate waits for a workload's first Pod with the version. It covers a monthly CronJob.
const maxFirstRun = 35 * 24 * time.Hour

// ListProblems returns the rollouts that need a user: the alarms last, from the least to the most urgent, and otherwise in the order of
// the status.
func ListProblems(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.Rollout {
	var blocked, alarms []*candorv1alpha1.Rollout
	for i := range u.Status.Rollouts {
		switch r := &u.Status.Rollouts[i]; {
		case !isCurrent(u, r):
		case IsAlarm(r):
			alarms = append(alarms, r)
		case r.State == candorv1alpha1.RolloutBlocked:
			blocked = append(blocked, r)
		}
	}

	slices.SortStableFunc(alarms, func(a, b *candorv1alpha1.Rollout) int { return compareAlarms(b, a) })
	return append(blocked, alarms...)
}

// isCurrent reports whether a rollout's problem still needs a user. A revert ends that need, even if the Pods lag behind, unless the
// workload is down or one of its Pods is stuck.
func isCurrent(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) bool {
	isDeployed := r.EndTime.IsZero() && !IsReverted(u, r)
	return isDeployed || IsDown(r) || r.StuckPod != "" || awaitsRevert(u, r)
}

// awaitsRevert reports whether a deployer has undone a failed rollout. Only a user can revert the merge.
func awaitsRevert(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) bool {
	if r.State != candorv1alpha1.RolloutFailed || r.EndTime.IsZero() || !r.DeletionTime.IsZero() {
		return false
	}
	merged, isMerged := findMerged(u)
	if !isMerged || !merged.isSame(releaseOf(r)) {
		return false
	}

	// The record shows a revert only once the previous image is scanned again.
	m := u.Status.PullRequest.AutomaticMerge
	hasMergedRevert := m != nil && m.Version == r.Version() && m.RevertState == candorv1alpha1.PullRequestMerged
	return !hasMergedRevert && HasGoneBack(u, r)
}

// HasGoneBack reports whether the container of an ended rollout has u's image again.
func HasGoneBack(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) bool {
	return slices.Contains(u.Spec.Containers, r.Container) && !isDeployedTo(u, r.Container, "")
}

// IsFollowing reports whether a rollout needs a user, or has yet to show whether its version works.
func IsFollowing(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	return FindProblem(u) != nil || slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
		isUndecided := r.State == candorv1alpha1.RolloutStarting && now.Sub(r.StartTime.Time) < maxFirstRun
		return r.EndTime.IsZero() && (isUndecided || (r.State == candorv1alpha1.RolloutRunning && isOnTrial(&r, now)))
	})
}

// FindProblem returns the last result of ListProblems, or nil.
func FindProblem(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Rollout {
	problems := ListProblems(u)
	if len(problems) == 0 {
		return nil
	}
	return problems[len(problems)-1]
}

// FindAlarm is like FindProblem, but returns nil unless that is an alarm.
func FindAlarm(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Rollout {
	if r := FindProblem(u); r != nil && IsAlarm(r) {
		return r
	}
	return nil
}

// HasRecovered reports whether a Pod works with a version that has failed, or whose rollout was blocked.
func HasRecovered(r *candorv1alpha1.Rollout) bool {
	hasWorkingPod := !r.ContainerStartTime.IsZero() && r.OutageTime.IsZero() && (r.State != candorv1alpha1.RolloutBlocked || !r.FailureTime.IsZero())
	return r.Cause != "" && r.EndTime.IsZero() && hasWorkingPod && r.State != candorv1alpha1.RolloutFailed && !IsAlarm(r)
}

// IsReverted reports whether Git has lost the version since the rollout failed.
func IsReverted(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) bool {
	pr := u.Status.PullRequest
	return pr != nil && pr.State == candorv1alpha1.PullRequestReverted && pr.Digest == r.Digest
}

// IsDeployed reports whether each of u's containers already has Pods with a version.
func IsDeployed(u *candorv1alpha1.ImageUpdate, version string) bool {
	lacksVersion := func(c candorv1alpha1.AffectedContainer) bool { return !isDeployedTo(u, c, version) }
	return version != "" && len(u.Spec.Containers) > 0 && !slices.ContainsFunc(u.Spec.Containers, lacksVersion)
}

// AwaitsDeployment reports whether one of u's containers has yet to get a version. Pods and Jobs get no new image.
func AwaitsDeployment(u *candorv1alpha1.ImageUpdate, version string) bool {
	return slices.ContainsFunc(u.Spec.Containers, func(c candorv1alpha1.AffectedContainer) bool {
		return c.Kind != reader.PodKind && c.Kind != jobKind && !isDeployedTo(u, c, version)
	})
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

// FindLaterRelease returns the nearest release after a failed one that a scan has found better, or nil. It skips the releases that wait,
// have a bad rollout or were declined. The result can have other doubts, which imageupdate.ListDoubts returns.
func FindLaterRelease(u *candorv1alpha1.ImageUpdate, failed *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	var nearest *candorv1alpha1.Candidate
	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		isUsable := c.Verdict == candorv1alpha1.VerdictBetter && imageupdate.WaitsUntil(c).IsZero() && !imageupdate.IsHeldByStaging(c)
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

var causeClauses = map[candorv1alpha1.FailureCause]string{
	candorv1alpha1.FailureCrash:         "a container keeps crashing",
	candorv1alpha1.FailureRefused:       "the node refuses the image's user, entrypoint or platform",
	candorv1alpha1.FailureDeadline:      "the Pods did not become ready in time",
	candorv1alpha1.FailureJob:           "a Job has failed",
	candorv1alpha1.FailureRejected:      "its controller has rejected the new Pods, and has gone back",
	candorv1alpha1.FailureDeployer:      "Helm could not deploy it",
	candorv1alpha1.FailureNoNode:        "no node has room for a Pod, or suits it",
	candorv1alpha1.FailureNotCreated:    "a node does not create the containers, as when it cannot mount a volume",
	candorv1alpha1.FailureConfiguration: "a container lacks a Secret or a ConfigMap",
	candorv1alpha1.FailureImagePull:     "a node cannot pull an image",
	candorv1alpha1.FailureNoPod:         "no new Pod was created, as when a quota or a policy forbids that",
	candorv1alpha1.FailureRestOfPod:     "another part of the Pod does not work",
	candorv1alpha1.FailureOldPods:       "Pods with the previous image remain after a day",
}

// DescribeCause returns a clause such as "a container keeps crashing".
func DescribeCause(cause candorv1alpha1.FailureCause) string {
	return cmp.Or(causeClauses[cause], "of the cause "+string(cause))
}

// DescribeProblem returns a sentence about a rollout that has failed or is blocked.
func DescribeProblem(namespace string, r *candorv1alpha1.Rollout) string {
	workload, version := r.Container.Kind+" "+namespace+"/"+r.Container.Name, cmp.Or(r.Version(), "the new image")
	if r.State == candorv1alpha1.RolloutFailed {
		return fmt.Sprintf("%s has failed with %s, because %s.", workload, version, DescribeCause(r.Cause))
	}
	return fmt.Sprintf("The rollout of %s to %s is blocked, because %s.", version, workload, DescribeCause(r.Cause))
}
