// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
)

// trialTime is how long a running version can still fail. A later outage is unlikely to be the version's fault.
const trialTime = 24 * time.Hour

// Record updates u's status.rollouts and status.failingWorkloads for one container. The same Observation changes nothing a second time.
func Record(u *candorv1alpha1.ImageUpdate, o *Observation, now time.Time) {
	releases, pods := listReleases(u), o.listPods()
	byRelease := map[release][]Pod{}
	var earlier []Pod
	for _, p := range pods {
		if r, isNew := identify(p, u.Spec.Image, releases); isNew {
			byRelease[r] = append(byRelease[r], p)
		} else {
			earlier = append(earlier, p)
		}
	}

	recordBaseline(u, o, earlier, len(byRelease) > 0)

	for _, r := range releases {
		e := evidence{Observation: o, wasFailing: slices.Contains(u.Status.FailingWorkloads, nameWorkload(o.Container))}
		for other, own := range byRelease {
			if other.isSame(r) {
				e.pods = own
			} else {
				e.hasSuccessor = true
			}
		}
		e.hasOtherPods = len(pods) > len(e.pods)

		merged, isMerged := findMerged(u)
		e.isInGit = isMerged && merged.isSame(r) && slices.Contains(u.Spec.Containers, o.Container)
		e.isDeployerFailing = e.isInGit && obstacle.IsDeployerFailing(u) && !u.Status.PullRequest.DeployerFailedBefore

		if rollout := findOrStart(u, r, e, now); rollout != nil {
			advance(rollout, e, now)
		}
	}
}

// recordBaseline notes whether the workload fails without a new version. Once it has one, its earlier state can no longer be observed.
func recordBaseline(u *candorv1alpha1.ImageUpdate, o *Observation, earlier []Pod, hasNewVersion bool) {
	name, failing := nameWorkload(o.Container), u.Status.FailingWorkloads
	isListed := slices.Contains(failing, name)
	isUnderWay := isDeployedTo(u, o.Container, "")
	if !hasNewVersion { // a later reading can still decide
		earlier = slices.DeleteFunc(earlier, Pod.isRestarting)
	}

	switch {
	case isListed && (o.IsGone || areReady(o.listPods())):
		u.Status.FailingWorkloads = slices.DeleteFunc(slices.Clone(failing), func(other string) bool { return other == name })
	case isListed, isUnderWay, len(failing) == candorv1alpha1.MaxRollouts:
		// The stored result stands.
	case hasNewVersion && !slices.ContainsFunc(earlier, Pod.isInBackOff):
		// A missed deadline is that of the new version.
	case o.findFailure(earlier) != "":
		u.Status.FailingWorkloads = append(slices.Clip(failing), name)
	}
}

func nameWorkload(c candorv1alpha1.AffectedContainer) string { return c.Kind + "/" + c.Name }

// evidence is the part of an Observation that concerns one release.
type evidence struct {
	*Observation
	// pods have the release. hasOtherPods is true if others do not, and hasSuccessor if one of those has another candidate.
	pods                       []Pod
	hasOtherPods, hasSuccessor bool
	wasFailing                 bool
	// isInGit is true if the release is merged, and the container still runs the vulnerable image.
	isInGit           bool
	isDeployerFailing bool
}

// blamesDeployer is false while Pods have the release, because a health check can time out before a slow start ends.
func (e evidence) blamesDeployer() bool {
	return e.isDeployerFailing && len(e.pods) == 0 && !e.hasSuccessor && !e.wasFailing && !e.IsGone
}

// findOrStart returns the rollout of a release to the container, or nil if it has not begun.
func findOrStart(u *candorv1alpha1.ImageUpdate, r release, e evidence, now time.Time) *candorv1alpha1.Rollout {
	if rollout := find(u, e.Container, r); rollout != nil {
		return rollout
	}
	if len(e.pods) == 0 && !e.blamesDeployer() {
		return nil
	}

	if rollouts := u.Status.Rollouts; len(rollouts) == candorv1alpha1.MaxRollouts {
		// An ended rollout makes room. Any other does so only for a failure, or two rollouts would displace each other again and again.
		i := slices.IndexFunc(rollouts, func(r candorv1alpha1.Rollout) bool { return !r.EndTime.IsZero() })
		if i < 0 && e.findFailure(e.pods) != "" && !e.wasFailing {
			i = slices.IndexFunc(rollouts, func(r candorv1alpha1.Rollout) bool { return r.State != candorv1alpha1.RolloutFailed })
		}
		if i < 0 {
			return nil
		}
		u.Status.Rollouts = slices.Delete(rollouts, i, i+1)
	}

	u.Status.Rollouts = append(u.Status.Rollouts, candorv1alpha1.Rollout{
		Container: e.Container, Tag: r.tag, Digest: r.digest, ChartVersion: r.chartVersion,
		State: candorv1alpha1.RolloutStarting, StartTime: stamp(now),
	})
	return &u.Status.Rollouts[len(u.Status.Rollouts)-1]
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
func advance(r *candorv1alpha1.Rollout, e evidence, now time.Time) {
	if len(e.pods) == 0 {
		advanceWithoutPods(r, e, now)
		return
	}

	if !r.EndTime.IsZero() && r.State == candorv1alpha1.RolloutRunning { // the version is deployed a second time
		r.State = candorv1alpha1.RolloutStarting
		r.ReadyTime = metav1.Time{}
	}
	r.EndTime = metav1.Time{}

	cause := e.findFailure(e.pods)
	switch {
	case r.State == candorv1alpha1.RolloutRunning:
		// One Pod that fails among ready ones, or a short back-off, does not speak against a version that has run.
		hasOutage := !slices.ContainsFunc(e.pods, Pod.mayWork)
		if hasOutage && isOnTrial(r, now) {
			fail(r, cause, now)
		}
	case areReady(e.pods) && !e.hasOtherPods:
		r.State = candorv1alpha1.RolloutRunning
		r.ReadyTime = stamp(latestStart(e.pods, now))
	case cause != "" && !e.wasFailing:
		fail(r, cause, now)
	}
}

func advanceWithoutPods(r *candorv1alpha1.Rollout, e evidence, now time.Time) {
	// A workload that has no Pods at all has not left the version. It may be replacing its only Pod.
	hasLeft := e.hasOtherPods || e.IsGone
	// A deployer can undo a failed rollout, but only a user can revert the merge.
	awaitsRevert := r.State == candorv1alpha1.RolloutFailed && e.isInGit && !e.hasSuccessor && !e.IsGone

	switch {
	case e.blamesDeployer():
		fail(r, candorv1alpha1.FailureDeployer, now)
		r.EndTime = metav1.Time{}
	case hasLeft && !awaitsRevert && r.EndTime.IsZero():
		r.EndTime = stamp(now)
	}
}

// fail keeps the time and the cause of a failure that is already recorded.
func fail(r *candorv1alpha1.Rollout, cause candorv1alpha1.FailureCause, now time.Time) {
	if r.State == candorv1alpha1.RolloutFailed {
		return
	}
	r.State = candorv1alpha1.RolloutFailed
	r.Cause = cause
	r.FailureTime = stamp(now)
	r.ReadyTime = metav1.Time{}
}

// isOnTrial counts from the latest recovery, so a version that keeps failing and recovering stays on trial.
func isOnTrial(r *candorv1alpha1.Rollout, now time.Time) bool {
	return now.Sub(r.ReadyTime.Time) < trialTime
}

// latestStart returns now if no container runs, as after a Job.
func latestStart(pods []Pod, now time.Time) time.Time {
	latest := slices.MaxFunc(pods, func(a, b Pod) int { return a.started.Compare(b.started) }).started
	if latest.IsZero() {
		return now
	}
	return latest
}

// stamp has the precision of a stored time, so that a record equals itself after it was read again.
func stamp(t time.Time) metav1.Time { return metav1.NewTime(t).Rfc3339Copy() }
