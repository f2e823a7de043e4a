// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
)

// graceTime is how long a failure outlasts its workload.
const graceTime = 7 * 24 * time.Hour

// Record updates u's status.rollouts and status.failingWorkloads for one container. The same Observation changes nothing a second time.
func Record(u *candorv1alpha1.ImageUpdate, o *Observation) {
	learnDigests(u, o)
	releases := listReleases(u, o)
	identified := func(i image) (release, bool) { return identify(i, u.Spec.Image, releases) }
	hadFailed := slices.Contains(u.Status.FailingWorkloads, nameWorkload(o.Container))
	recordBaseline(u, o, o.pods.without(func(p pod) bool { _, isNew := identified(p.image); return isNew }))

	merged, isMerged := findMerged(u)
	current := o.pods.withoutHistory().without(func(p pod) bool { return p.isFinished && p.contradicts(o.workload.template) })
	for _, r := range releases {
		has := func(p pod) bool { found, isNew := identified(p.image); return isNew && found.isSame(r) }
		e := evidence{
			Observation: o, others: current.without(has), wasFailing: slices.Contains(u.Status.FailingWorkloads, nameWorkload(o.Container)),
			isInTemplate: has(pod{image: o.workload.template}), isReplaced: o.workload.template.contradicts(image{r.tag, r.digest, true}),
			isChart: r.chartVersion != "", hadFailed: hadFailed,
		}
		if e.isInTemplate || current.has(has) { // earlier runs count only while the workload has the release
			e.own = o.pods.without(func(p pod) bool { return !has(p) })
		}
		e.isUndone = isMerged && merged.isSame(r) && hasHelmFailed(u) && slices.Contains(u.Spec.Containers, o.Container) && !o.IsGone

		if rollout := findOrStart(u, r, e); rollout != nil {
			e.hadAlarm = IsAlarm(rollout) && isCurrent(u, rollout)
			advance(rollout, e)
		}
	}

	u.Status.Rollouts = slices.DeleteFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
		return r.Container == o.Container && !r.DeletionTime.IsZero() && o.Time.Sub(r.DeletionTime.Time) >= graceTime
	})
}

// hasHelmFailed ignores the other deployers, whose errors can concern any resource.
func hasHelmFailed(u *candorv1alpha1.ImageUpdate) bool {
	return obstacle.IsDeployerFailing(u) && u.Status.Origin.Kind == deployer.KindHelmRelease && !u.Status.PullRequest.DeployerFailedBefore
}

// recordBaseline notes whether the workload fails without a new version. Once it has one, only its remaining old Pods can show that.
func recordBaseline(u *candorv1alpha1.ImageUpdate, o *Observation, earlier pods) {
	name, failing := nameWorkload(o.Container), u.Status.FailingWorkloads
	isListed := slices.Contains(failing, name)

	hasNewVersion := len(earlier) < len(o.pods)
	isBroken := func(p pod) bool {
		isCertain := p.isDown || p.isRun || hasNewVersion // otherwise, a later reading can still decide
		return p.hasFault() && isCertain
	}

	switch {
	case isListed && (o.IsGone || o.pods.withoutHistory().without(isFailedAttempt).all(works)):
		u.Status.FailingWorkloads = slices.DeleteFunc(slices.Clone(failing), func(other string) bool { return other == name })
	case isListed, isDeployedTo(u, o.Container, "") && !earlier.areFailing(), len(failing) == candorv1alpha1.MaxRollouts:
		// The stored result stands.
	case earlier.without(isFailedAttempt).withoutHistory().has(isBroken) && !earlier.withoutHistory().has(isSuccess):
		u.Status.FailingWorkloads = append(slices.Clip(failing), name)
	}
}

// isFailedAttempt reports whether p is a Pod that its Job speaks for.
func isFailedAttempt(p pod) bool { return p.isFinished && !p.works && p.trouble == "" }

func isSuccess(p pod) bool { return p.isFinished && p.works }

func nameWorkload(c candorv1alpha1.AffectedContainer) string { return c.Kind + "/" + c.Name }

// findOrStart returns the rollout of a release to the container, or nil if it has not begun.
func findOrStart(u *candorv1alpha1.ImageUpdate, r release, e evidence) *candorv1alpha1.Rollout {
	if rollout := find(u, e.Container, r); rollout != nil {
		return rollout
	}

	rollout := candorv1alpha1.Rollout{
		Container: e.Container, Tag: r.tag, Digest: r.digest, ChartVersion: r.chartVersion,
		State: candorv1alpha1.RolloutStarting, StartTime: stamp(e.Time), WorkedBefore: !e.hadFailed,
	}
	switch {
	case e.isPresent():
	case e.isUndone && e.isChart && !e.wasFailing && !isDeployedTo(u, e.Container, ""): // Helm has refused the upgrade
		fail(&rollout, candorv1alpha1.FailureDeployer, e.Time)
	default:
		return nil
	}

	if advance(&rollout, e); !makeRoom(u, rollout.State == candorv1alpha1.RolloutFailed) {
		return nil
	}
	u.Status.Rollouts = append(u.Status.Rollouts, rollout)
	return &u.Status.Rollouts[len(u.Status.Rollouts)-1]
}

// makeRoom removes a rollout from a full list, and reports whether there is room.
func makeRoom(u *candorv1alpha1.ImageUpdate, isForFailure bool) bool {
	if len(u.Status.Rollouts) < candorv1alpha1.MaxRollouts {
		return true
	}
	i := findDispensable(u, isForFailure)
	if i >= 0 {
		u.Status.Rollouts = slices.Delete(u.Status.Rollouts, i, i+1)
	}
	return i >= 0
}

// findDispensable returns the index of an ended rollout, or -1. Any other yields only to a failure, or two rollouts would displace each
// other again and again.
func findDispensable(u *candorv1alpha1.ImageUpdate, isForFailure bool) int {
	i := slices.IndexFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return !r.EndTime.IsZero() && !isCurrent(u, &r) })
	if i < 0 && isForFailure {
		return slices.IndexFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return r.State != candorv1alpha1.RolloutFailed })
	}
	return i
}

func find(u *candorv1alpha1.ImageUpdate, container candorv1alpha1.AffectedContainer, r release) *candorv1alpha1.Rollout {
	for i := range u.Status.Rollouts {
		if rollout := &u.Status.Rollouts[i]; rollout.Container == container && releaseOf(rollout).isSame(r) {
			return rollout
		}
	}
	return nil
}

// advance applies the evidence to a rollout.
func advance(r *candorv1alpha1.Rollout, e evidence) {
	if e.isPresent() && !r.EndTime.IsZero() {
		restart(r, e)
	}
	r.ScaledToZero = e.isScaledToZero() && (e.hadAlarm || r.ScaledToZero)
	if e.own.has(func(p pod) bool { return p.hasStarted || p.hasFault() && !p.isRun }) {
		setOnce(&r.ContainerStartTime, e.Time)
	}

	decide(r, e)

	if e.hasLeft() {
		setOnce(&r.EndTime, e.Time)
	}
	r.StuckPod = ""
	if r.State == candorv1alpha1.RolloutFailed || r.State == candorv1alpha1.RolloutBlocked {
		r.StuckPod = e.findStuckPod()
	}

	if r.State == candorv1alpha1.RolloutFailed && e.IsGone {
		setOnce(&r.DeletionTime, e.Time)
	} else {
		r.DeletionTime = metav1.Time{}
	}

	dateOutage(r, e)
	r.Trial = e.continueTrial(r)
}

// dateOutage sets or clears the rollout's outageTime. Pods that are starting leave it as it is.
func dateOutage(r *candorv1alpha1.Rollout, e evidence) {
	switch {
	case e.IsGone, e.isScaledToZero(), e.lacksContainer(), e.own.has(works), e.others.has(works):
		r.OutageTime = metav1.Time{}
	case e.isPresent() && e.isOutage(r):
		setOnce(&r.OutageTime, e.Time)
	case IsAlarm(r) && (e.isPresent() || e.workload.wantsPods):
		// Only a Pod that works ends an alarm's outage. The previous version can fail too, as after a migration of its data.
	case !e.isPresent(), e.isIdle():
		r.OutageTime = metav1.Time{}
	}
}

// restart is for a version that is deployed a second time. A failure stands until a Pod works.
func restart(r *candorv1alpha1.Rollout, e evidence) {
	r.EndTime = metav1.Time{}
	if r.State == candorv1alpha1.RolloutFailed && e.hadAlarm { // the deployer is retrying
		return
	}

	r.StartTime = stamp(e.Time)
	r.WorkedBefore = !e.hadFailed
	if r.State != candorv1alpha1.RolloutFailed {
		r.State = candorv1alpha1.RolloutStarting
		r.Cause = ""
		r.ContainerStartTime = metav1.Time{}
		r.Trial = candorv1alpha1.Trial{}
		r.ReadyTime = metav1.Time{}
	}
}

// decide sets the state. Pods that are starting leave it as it is.
func decide(r *candorv1alpha1.Rollout, e evidence) {
	fault, hindrance := e.findFault(r), e.findObstacle(r)

	switch {
	case r.State == candorv1alpha1.RolloutRunning:
		// One Pod that fails among ready ones, or a short back-off, does not speak against a version that has run.
		isDropped := fault == candorv1alpha1.FailureRejected && !e.own.has(works)
		isBroken := fault != "" && e.own.all(isDown)
		if (isDropped || isBroken) && isOnTrial(r, e.Time) {
			fail(r, fault, e.Time)
		}
	case fault != "" && !e.wasFailing:
		fail(r, fault, e.Time)
	case e.hasRun():
		r.State = candorv1alpha1.RolloutRunning
		r.ReadyTime = stamp(later(e.own.latestStart(e.Time), r.FailureTime.Time))
	case !e.isPresent(), r.State == candorv1alpha1.RolloutFailed && !e.own.has(works):
	case r.State == candorv1alpha1.RolloutFailed && r.Cause == candorv1alpha1.FailureRejected:
		// A canary that is tried again has been ready before, so only its promotion counts.
	case e.isIdle():
		r.State = candorv1alpha1.RolloutStarting
		r.Cause = ""
	case r.State == candorv1alpha1.RolloutBlocked && slices.Contains([]candorv1alpha1.FailureCause{candorv1alpha1.FailureNoPod, candorv1alpha1.FailureJob, candorv1alpha1.FailureRejected}, hindrance):
		// A controller that gives up deletes the Pods that have shown the cause.
	case hindrance != "":
		r.State = candorv1alpha1.RolloutBlocked
		r.Cause = hindrance
	case r.State == candorv1alpha1.RolloutFailed, e.own.all(works):
		r.State = candorv1alpha1.RolloutStarting
	}
}

// fail keeps the time and the cause of a failure that is already recorded for this attempt.
func fail(r *candorv1alpha1.Rollout, cause candorv1alpha1.FailureCause, now time.Time) {
	if hasFailed(r) {
		return
	}
	r.State = candorv1alpha1.RolloutFailed
	r.Cause = cause
	r.FailureTime = stamp(now)
	r.ReadyTime = metav1.Time{}
	if cause != candorv1alpha1.FailureDeployer {
		setOnce(&r.ContainerStartTime, now)
	}
}

// isOnTrial counts from the latest recovery, so a version that keeps failing and recovering stays on trial.
func isOnTrial(r *candorv1alpha1.Rollout, now time.Time) bool {
	return now.Sub(r.ReadyTime.Time) < trialTime
}

func setOnce(field *metav1.Time, now time.Time) {
	if field.IsZero() {
		*field = stamp(now)
	}
}

// stamp has the precision of a stored time, so that a record equals itself after it was read again.
func stamp(t time.Time) metav1.Time { return metav1.NewTime(t).Rfc3339Copy() }
