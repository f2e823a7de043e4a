// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/reader"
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
	add := func(c candorv1alpha1.AffectedContainer) {
		if !slices.Contains(containers, c) {
			containers = append(containers, c)
		}
	}

	for _, r := range u.Status.Rollouts {
		add(r.Container)
	}
	for _, c := range u.Spec.FormerContainers {
		add(c)
	}
	return containers
}

// ListFormer returns the value for spec.formerContainers if an ImageUpdate gets other containers. Pods and Jobs get no new image.
func ListFormer(stored *candorv1alpha1.ImageUpdateSpec, containers []candorv1alpha1.AffectedContainer) []candorv1alpha1.AffectedContainer {
	former := slices.DeleteFunc(slices.Concat(stored.Containers, stored.FormerContainers), func(c candorv1alpha1.AffectedContainer) bool {
		return c.Kind == reader.PodKind || c.Kind == jobKind || slices.Contains(containers, c)
	})
	return former[:min(len(former), candorv1alpha1.MaxRollouts)]
}

// Recheck returns the time between two readings of a container's Pods. It is zero if only a change to a Pod can change the record.
func Recheck(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, now time.Time) time.Duration {
	var interval time.Duration
	need := func(other time.Duration) { interval = min(cmp.Or(interval, other), other) }

	for _, r := range u.Status.Rollouts {
		isUndecided := !r.OutageTime.IsZero() || (r.EndTime.IsZero() && r.State != candorv1alpha1.RolloutRunning)
		switch {
		case r.Container != c:
		case isUndecided && now.Sub(later(r.StartTime.Time, r.EndTime.Time)) < startDeadline:
			need(startRecheck)
		case isUndecided:
			need(failureRecheck)
		case r.EndTime.IsZero(), r.State == candorv1alpha1.RolloutFailed: // a failure ends after its workload
			need(idleRecheck)
		}
	}

	if slices.Contains(u.Status.FailingWorkloads, nameWorkload(c)) {
		need(failureRecheck)
	}
	if position := slices.Index(u.Spec.Containers, c); imageupdate.PinnedTag(&u.Status) != "" && position >= 0 && position < maxExpected {
		need(idleRecheck)
	}
	return interval
}

// MaxAge returns how long an Observation is current, given the result of Recheck.
func (o *Observation) MaxAge(recheck time.Duration) time.Duration {
	isRestarting := func(p pod) bool { return p.hasFault() && !p.isDown && !p.isRun }
	isIdle := !o.workload.wantsPods && !o.pods.has(func(p pod) bool { return !p.isFinished })

	switch {
	case o.pods.has(isRestarting): // a Pod without a probe changes only when it is about to start or has just crashed
		return min(cmp.Or(recheck, settleTime), settleTime)
	case isIdle && recheck > 0: // its next Pod causes a reading
		return idleRecheck
	default:
		return recheck
	}
}

// MayChange reports whether a changed Pod of a container's workload can change the record. A restart or a flickering probe cannot. The Pod
// needs only its images, its phase, and the states and restart counts of its containers.
func MayChange(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, source *corev1.Pod, now time.Time) bool {
	o := NewObservation(u, c, now)
	p, isRelevant := o.readPod(source)
	if !isRelevant {
		return false
	}
	o.add(p)

	keepsCrashing := slices.ContainsFunc(listStatuses(source), func(s corev1.ContainerStatus) bool {
		// During a back-off, the kubelet can show the last exit instead.
		hasExited := s.State.Terminated != nil && s.State.Terminated.ExitCode != 0
		return (awaitsRestart(s) || hasExited) && s.RestartCount >= maxRestarts && source.DeletionTimestamp == nil
	})
	isNewFailure := keepsCrashing && !slices.Contains(u.Status.FailingWorkloads, nameWorkload(c))
	isEnding := source.DeletionTimestamp != nil || p.isFinished

	r, isNew := identify(p.image, u.Spec.Image, listReleases(u, o))
	if !isNew {
		changesBaseline := isNewFailure && u.Status.Offer() != nil && !isDeployedTo(u, c, "") // it matters only if there is a version to deploy
		return changesBaseline || (isEnding && hasServingAlarm(u, c))
	}

	switch rollout := find(u, c, r); {
	case rollout == nil:
		return len(u.Status.Rollouts) < candorv1alpha1.MaxRollouts || findDispensable(u, isNewFailure) >= 0
	case !rollout.EndTime.IsZero():
		return true
	case rollout.State == candorv1alpha1.RolloutRunning:
		isInterrupted := !rollout.Trial.StartTime.IsZero() && p.crashed.After(rollout.Trial.StartTime.Time)
		return isInterrupted || (isNewFailure && isOnTrial(rollout, now))
	case isEnding, p.hasStarted && rollout.ContainerStartTime.IsZero(): // the Pod may be gone before the next reading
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

// hasServingAlarm reports whether a container has failed with a version, while its old Pods keep the workload up.
func hasServingAlarm(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer) bool {
	return slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
		return r.Container == c && r.EndTime.IsZero() && IsAlarm(&r) && r.OutageTime.IsZero()
	})
}
