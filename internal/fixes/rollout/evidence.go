// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// This file has the table of the package's documentation.

// trialTime is how long a running version can still fail, and how long a rollout can take. A later outage is unlikely to be the
// version's fault.
const trialTime = 24 * time.Hour

// evidence is the part of an Observation that concerns one release.
type evidence struct {
	*Observation
	// own has the Pods and runs with the release, and others the current ones without it.
	own, others pods
	// isInTemplate is true if the workload's template has the release, and isReplaced if it is known to have another image.
	isInTemplate, isReplaced bool
	// wasFailing is true if the workload does not work without the update. hadFailed is true if an earlier Observation has shown that.
	wasFailing, hadFailed bool
	// hadAlarm is true if the rollout had an alarm before this Observation.
	hadAlarm bool
	// isUndone is true if the release is merged, and its HelmRelease has failed. isChart is true if Helm itself can have refused it.
	isUndone, isChart bool
}

// isPresent reports whether the workload has the release now.
func (e evidence) isPresent() bool { return len(e.own) > 0 || e.isInTemplate }

// hasLeft is false for a workload without any Pods or a known template, which may be replacing its only Pod.
func (e evidence) hasLeft() bool {
	return !e.isPresent() && (len(e.others) > 0 || e.isReplaced || e.IsGone || e.lacksContainer())
}

// lacksContainer reports whether the container was removed or renamed.
func (e evidence) lacksContainer() bool {
	return e.hasOtherPods && len(e.pods) == 0 && !slices.Contains(e.workload.containers, e.Container.Container)
}

// isScaledToZero reports whether the workload has the release, but neither has nor needs Pods.
func (e evidence) isScaledToZero() bool {
	return e.isInTemplate && len(e.pods) == 0 && !e.workload.wantsPods && e.Container.Kind != cronJobKind
}

// isIdle reports whether the workload is scaled to zero, and not because its controller has rejected the release.
func (e evidence) isIdle() bool {
	return e.isScaledToZero() && !e.workload.isRejected
}

// hasRun reports whether all Pods work with the release, or one of its runs has succeeded.
func (e evidence) hasRun() bool {
	return e.own.has(func(p pod) bool { return p.works && p.isFinished }) || (e.own.all(works) && len(e.others) == 0)
}

// awaitsFirstAttempt reports whether a Pod has yet to show its result. The replacement of an ended Pod is a restart by another name.
func (e evidence) awaitsFirstAttempt() bool {
	return e.own.has(pod.isPromising) && !e.own.has(pod.hasEndedInCrash)
}

// findFault returns why the release does not work at all, or an empty string.
func (e evidence) findFault(r *candorv1alpha1.Rollout) candorv1alpha1.FailureCause {
	hasStarted := !r.ContainerStartTime.IsZero()
	trouble := e.own.findTrouble()
	wasRestOfPod := r.Cause == candorv1alpha1.FailureRestOfPod && !e.own.has(showsFailure)

	switch {
	case e.isInTemplate && e.workload.blamesTemplate(r.StartTime.Time) && hasStarted:
		return candorv1alpha1.FailureRejected
	case e.isInTemplate && e.workload.isAnalyzed && r.State != candorv1alpha1.RolloutBlocked: // the canary can have come and gone unseen
		return candorv1alpha1.FailureRejected
	case e.isUndone && !e.isPresent() && hasStarted:
		return candorv1alpha1.FailureDeployer
	case e.own.has(works), e.awaitsFirstAttempt(), !isFault(trouble):
		return ""
	case e.others.areFailing():
		return "" // the cause is likely to be something that both versions need, such as a database
	case trouble == candorv1alpha1.FailureJob && (!hasStarted || wasRestOfPod):
		return "" // the Job has deleted the Pod that has shown the cause
	default:
		return trouble
	}
}

// findObstacle returns why a rollout that has not failed needs a person, or an empty string.
func (e evidence) findObstacle(r *candorv1alpha1.Rollout) candorv1alpha1.FailureCause {
	age := e.Time.Sub(r.StartTime.Time)
	isGivenUp := e.workload.hasTimedOut || e.workload.isRejected
	isEmpty := e.workload.wantsPods && len(e.others) == 0 && !e.isReplacing
	hasStalled := e.workload.hasTimedOut && !e.isReplacing
	hasWaited := (isGivenUp || isEmpty) && age >= waitTime
	hasOldPods := e.others.has(func(p pod) bool { return !p.isRun })

	switch trouble := e.own.findTrouble(); {
	case isFault(trouble) && e.awaitsFirstAttempt():
		return "" // that Pod is about to decide between a failure and an obstacle
	case trouble != "":
		return trouble
	case len(e.own) == 0 && (hasStalled || hasWaited):
		if e.workload.isRejected {
			return candorv1alpha1.FailureRejected
		}
		return candorv1alpha1.FailureNoPod
	case hasOldPods && age >= trialTime:
		return candorv1alpha1.FailureOldPods
	default:
		return ""
	}
}

// isOutage reports whether a workload that should have Pods has none that works or may be about to.
func (e evidence) isOutage(r *candorv1alpha1.Rollout) bool {
	if hasFailed(r) { // a Pod with the version is down as soon as it has trouble again
		mayRecover := e.own.has(func(p pod) bool { return p.trouble == "" })
		return e.Container.Kind != cronJobKind && !mayRecover && len(e.others.without(isDown)) == 0
	}

	all := slices.Concat(e.own, e.others)
	return all.all(isDown) || (len(all) == 0 && e.workload.wantsPods && r.State == candorv1alpha1.RolloutBlocked)
}

// findStuckPod returns the name of a Pod that its controller waits for instead of replacing it, or an empty string.
func (e evidence) findStuckPod() string {
	stuck := e.own.without(func(p pod) bool { return p.works || !p.contradicts(e.workload.template) })
	if len(stuck) == 0 || (e.Container.Kind != "StatefulSet" && e.Container.Kind != "DaemonSet") {
		return ""
	}
	return slices.MinFunc(stuck, func(a, b pod) int { return cmp.Compare(a.name, b.name) }).name
}
