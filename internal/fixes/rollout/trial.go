// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// A trial has two times: since when a version has worked, and when Candor last saw it work. Only Pods move them, and never a clock. The
// Pods' own times say what has happened while Candor did not look.

const (
	// RenewalTime is how far a trial's seenTime can lag behind. Each renewal is a write.
	RenewalTime = 6 * time.Hour
	// maxSleep is the longest time without Pods that counts for a trial. It covers a night, and the lag of the last sight before it.
	maxSleep = 24 * time.Hour
)

// Renewal says when a later seenTime is worth a write. For the zero value, it never is.
type Renewal struct {
	// IsAwaited is true if another environment can wait for the trial.
	IsAwaited bool
	// Ends has the times at which such a wait can end.
	Ends []time.Time
}

// IsDue reports whether a stored seenTime should give way to a later one.
func (r Renewal) IsDue(stored, seen time.Time) bool {
	return r.IsAwaited && (seen.Sub(stored) >= RenewalTime || r.HasEndBetween(stored, seen))
}

// HasEndBetween reports whether a wait can end after one time, and by another.
func (r Renewal) HasEndBetween(after, by time.Time) bool {
	return slices.ContainsFunc(r.Ends, func(end time.Time) bool { return end.After(after) && !end.After(by) })
}

// Sighting is what the Pods with a version show at one moment.
type Sighting struct {
	// IsDown is true if no Pod works or may be about to.
	IsDown bool
	// since is the time from which all ready Pods have worked, and seen the time up to which they have. Both are zero unless the
	// version works.
	since, seen time.Time
	// crashed is the time of the latest repeated crash or failed run, or zero.
	crashed time.Time
	// isRun is true if the times are those of a run. There are no Pods between runs.
	isRun bool
}

// sight lets runs speak only if there are no other Pods. A failed run counts in either case.
func (l pods) sight(now time.Time) Sighting {
	s := Sighting{crashed: l.findCrash()}
	servers := l.without(func(p pod) bool { return p.isRun })
	successes := l.without(func(p pod) bool { return !isSuccess(p) || !p.created.After(s.crashed) })

	switch {
	case servers.all(isDown):
		s.IsDown = true
	case servers.has(isUnsteady):
		// The other Pods cannot vouch for this one.
	case servers.has(works):
		for _, p := range servers.without(func(p pod) bool { return !p.works }) {
			s.since = later(s.since, later(p.started, p.readied))
		}
		s.since = cmp.Or(s.since, now)
		s.seen = now
	case len(servers) == 0 && len(successes) > 0:
		s.since = slices.MaxFunc(successes, func(a, b pod) int { return a.created.Compare(b.created) }).created
		s.seen = s.since
		s.isRun = true
	}
	return s
}

// isUnsteady is false for a Pod that is in its first attempt, or that cannot start for a cause outside its image.
func isUnsteady(p pod) bool { return !p.works && (p.hasRestarted || p.hasFault()) }

func (l pods) findCrash() time.Time {
	var latest time.Time
	for _, p := range l {
		latest = later(latest, p.crashed)
		if p.isRun && p.hasFault() {
			latest = later(latest, p.created)
		}
	}
	return latest
}

// findCrash returns zero before a container's third exit. A watch omits the last state, so the restart stands for the exit.
func findCrash(s corev1.ContainerStatus, now time.Time) time.Time {
	exits := s.RestartCount
	if awaitsRestart(s) || (s.State.Terminated != nil && s.State.Terminated.ExitCode != 0) {
		exits++
	}
	if exits < maxRestarts {
		return time.Time{}
	}

	if s.State.Running != nil {
		return s.State.Running.StartedAt.Time
	}
	exit := ptr.Deref(cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated), corev1.ContainerStateTerminated{})
	return cmp.Or(exit.FinishedAt.Time, now)
}

// Continue returns a trial after the Sighting. An interrupted trial has no times until the version works again, so further crashes cause
// no write.
func (s Sighting) Continue(trial candorv1alpha1.Trial, renewal Renewal) candorv1alpha1.Trial {
	if trial.Interrupted && trial.StartTime.IsZero() {
		s.since = s.seen // the Pod that has crashed can be gone, and the others are older
	}
	if s.IsDown || s.crashed.After(trial.StartTime.Time) {
		trial = candorv1alpha1.Trial{Interrupted: true}
	}

	switch gap := s.since.Sub(trial.SeenTime.Time); {
	case s.seen.IsZero():
		// Without Pods, or with Pods that are starting, the trial neither gains nor loses.
	case trial.StartTime.IsZero():
		trial.StartTime = stamp(later(s.since, s.crashed))
		trial.SeenTime = stamp(s.seen)
	case !renewal.IsDue(trial.SeenTime.Time, s.seen):
		// The stored time is recent enough.
	case gap >= maxSleep && !s.isRun:
		trial.StartTime = stamp(trial.StartTime.Add(gap))
		trial.SeenTime = stamp(s.seen)
	default:
		trial.SeenTime = stamp(s.seen)
	}
	return trial
}

// continueTrial returns the trial of a rollout whose state is decided.
func (e evidence) continueTrial(r *candorv1alpha1.Rollout) candorv1alpha1.Trial {
	if r.State != candorv1alpha1.RolloutRunning {
		return candorv1alpha1.Trial{}
	}
	if !e.isPresent() {
		return r.Trial
	}

	s := e.own.sight(e.Time)
	s.crashed = later(s.crashed, later(e.finalExit, e.rest.findCrash()))

	// A chart's trial covers its whole release.
	s.IsDown = s.IsDown || e.rest.has(isDown)
	if e.rest.has(func(p pod) bool { return !p.isRun && !p.works }) {
		s.seen = time.Time{}
	}

	trial := s.Continue(r.Trial, e.Renewal)
	trial.Interrupted = trial.Interrupted || trial.StartTime.IsZero() // the workload runs, so trouble has kept the trial from beginning
	trial.Interrupted = trial.Interrupted || !r.FailureTime.IsZero()  // another cluster learns of a recovered failure only through the trial
	return trial
}

// AddOtherPod includes a Pod of the namespace if it has trouble and isInRelease returns true. That function can make requests, and is
// not called for a sound Pod.
func (o *Observation) AddOtherPod(source *corev1.Pod, isInRelease func() bool) {
	p, isRelevant := readWholePod(source, o.Time)
	hasTrouble := p.trouble != "" || isUnsteady(p) || !p.crashed.IsZero()
	if isRelevant && hasTrouble && isInRelease() {
		o.rest = append(o.rest, p)
	}
}

func readWholePod(source *corev1.Pod, now time.Time) (pod, bool) {
	o := Observation{Time: now, updatesWholePod: true, workload: workload{deadline: startDeadline}}
	o.Container.Container = source.Spec.Containers[0].Name
	return o.readLonePod(source)
}

// readLonePod is for a Pod whose Job is not read, so that its failure must stand for that of the run.
func (o *Observation) readLonePod(source *corev1.Pod) (pod, bool) {
	p, isRelevant := o.readPod(source)
	if isFailedAttempt(p) {
		p.trouble = candorv1alpha1.FailureJob
	}
	return p, isRelevant && source.DeletionTimestamp == nil
}

// NeedsRelease reports whether o's container gets its version together with other workloads, and their Pods can matter to its trial.
// They always do before a trial has begun, because the first sight can be late enough to prove a version before any update cites it.
func NeedsRelease(u *candorv1alpha1.ImageUpdate, o *Observation) bool {
	if !o.updatesWholePod || imageupdate.OriginKey(u.Status.Origin) == "" {
		return false
	}
	if o.Renewal.IsAwaited {
		return o.pods.has(works)
	}

	releases := listReleases(u, o)
	return o.pods.has(func(p pod) bool {
		r, isNew := identify(p.image, u.Spec.Image, releases)
		if !isNew || !p.works {
			return false
		}
		rollout := find(u, o.Container, r)
		return rollout == nil || rollout.Trial.StartTime.IsZero()
	})
}
