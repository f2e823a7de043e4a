// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file decides when Pods are worth reading. Candor caches no Pods, so each reading is a request.

// maxExpected is the number of containers that are read because of a pull request alone. A change to a Pod brings any other one in.
const maxExpected = 10

// Intervals between two readings of a container's Pods. A deadline or the settleTime can pass without a change to any Pod.
const (
	startRecheck   = time.Minute
	failureRecheck = 5 * time.Minute
	idleRecheck    = time.Hour
)

// ListContainers returns the containers that have u's image, or have had it before a rollout.
func ListContainers(u *candorv1alpha1.ImageUpdate) []candorv1alpha1.AffectedContainer {
	containers := slices.Clip(u.Spec.Containers)
	for _, r := range u.Status.Rollouts {
		if !slices.Contains(containers, r.Container) {
			containers = append(containers, r.Container)
		}
	}
	return containers
}

// Recheck returns the time between two readings of a container's Pods. It is zero if only a change to a Pod can change the record.
func Recheck(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, now time.Time) time.Duration {
	has := func(matches func(candorv1alpha1.Rollout) bool) bool {
		return slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
			return r.Container == c && r.EndTime.IsZero() && matches(r)
		})
	}
	isUndecided := func(r candorv1alpha1.Rollout) bool { return r.State != candorv1alpha1.RolloutRunning }
	isFresh := func(r candorv1alpha1.Rollout) bool {
		return isUndecided(r) && now.Sub(r.StartTime.Time) < startDeadline
	}

	position := slices.Index(u.Spec.Containers, c)
	isExpected := imageupdate.PinnedTag(&u.Status) != "" && position >= 0 && position < maxExpected

	switch {
	case has(isFresh):
		return startRecheck
	case has(isUndecided), slices.Contains(u.Status.FailingWorkloads, nameWorkload(c)):
		return failureRecheck
	case isExpected, has(func(candorv1alpha1.Rollout) bool { return true }):
		return idleRecheck
	default:
		return 0
	}
}

// MaxAge returns how long an Observation is current, given the result of Recheck. A young back-off needs a second reading, because a Pod
// without a probe changes only when it is about to start or has just crashed.
func (o *Observation) MaxAge(recheck time.Duration) time.Duration {
	if slices.ContainsFunc(o.groups, Pod.isRestarting) {
		return min(cmp.Or(recheck, settleTime), settleTime)
	}
	return recheck
}

// MayChange reports whether a changed Pod of a container's workload can change the record. A restart or a flickering probe cannot.
func MayChange(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, pod *corev1.Pod, now time.Time) bool {
	p, isRelevant := ReadPod(pod, c.Container, now)
	if !isRelevant {
		return false
	}
	isKnownToFail := slices.Contains(u.Status.FailingWorkloads, nameWorkload(c))
	isNewFailure := p.isInBackOff() && !isKnownToFail

	r, isNew := identify(p, u.Spec.Image, listReleases(u))
	if !isNew { // the baseline matters only if there is a version to deploy
		return isNewFailure && u.Status.Offer() != nil && !isDeployedTo(u, c, "")
	}

	rollout := find(u, c, r)
	switch {
	case rollout == nil, !rollout.EndTime.IsZero():
		return true
	case rollout.State == candorv1alpha1.RolloutRunning:
		return isNewFailure && isOnTrial(rollout, now)
	case pod.DeletionTimestamp != nil: // the workload may be going back
		return true
	default:
		return isNewFailure && rollout.State == candorv1alpha1.RolloutStarting
	}
}

// isDeployedTo reports whether a container has a version now. An empty version stands for any candidate.
func isDeployedTo(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, version string) bool {
	return slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
		isVersion := version == "" || r.Version() == version
		return r.Container == c && r.EndTime.IsZero() && isVersion
	})
}
