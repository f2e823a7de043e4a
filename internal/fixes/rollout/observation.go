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

// Observation is what the cluster shows about one container of a workload. Its size does not grow with the number of Pods.
type Observation struct {
	Container candorv1alpha1.AffectedContainer
	// Time is the time of the reading.
	Time time.Time
	// IsGone is true if the workload no longer exists.
	IsGone bool
	// Renewal says when a trial is worth a write.
	Renewal Renewal

	// updatesWholePod is true if the version can change the Pod's other containers too, as that of a chart does.
	updatesWholePod bool
	workload        workload
	// pods has one item for each combination of image and state, with the latest times and the first name of that group.
	pods pods
	// attempts maps the name of a Job to one of its Pods, which is zero if it was evicted.
	attempts map[string]pod
	// isReplacing is true if a Pod is being deleted.
	isReplacing bool
	// hasOtherPods is true if a Pod lacks the container.
	hasOtherPods bool
	// finalExit is the latest result of findFinalExit.
	finalExit time.Time
	// rest has the Pods of a chart's other workloads that have trouble.
	rest pods
}

// NewObservation returns an empty Observation of a container that has or had u's image.
func NewObservation(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, now time.Time) *Observation {
	return &Observation{
		Container: c, Time: now, workload: workload{deadline: startDeadline},
		updatesWholePod: imageupdate.IsInRelease(u) || imageupdate.KindOf(u) == candorv1alpha1.SearchChart,
	}
}

// AddPod includes one of the workload's Pods.
func (o *Observation) AddPod(source *corev1.Pod) {
	if source.DeletionTimestamp != nil { // it is no longer ready, whatever its image
		o.isReplacing = true
		return
	}

	if _, hasContainer := findImage(&source.Spec, o.Container.Container); !hasContainer {
		o.hasOtherPods = true
	}

	o.finalExit = later(o.finalExit, findFinalExit(source, o.Container.Container))
	p, isRelevant := o.readPod(source)
	if job := reader.ControllerOf(source); job.Kind == jobKind && !o.attempts[job.Name].hasStarted {
		if o.attempts == nil {
			o.attempts = map[string]pod{}
		}
		o.attempts[job.Name] = p
	}
	if isRelevant {
		o.add(p)
	}
}

func (o *Observation) add(p pod) {
	i := slices.IndexFunc(o.pods, func(group pod) bool {
		group.name, group.created, group.started = p.name, p.created, p.started
		group.readied, group.crashed = p.readied, p.crashed
		return group == p
	})
	if i < 0 {
		o.pods = append(o.pods, p)
		return
	}

	group := &o.pods[i]
	group.name = min(group.name, p.name)
	group.created = later(group.created, p.created)
	group.started = later(group.started, p.started)
	group.readied = later(group.readied, p.readied)
	group.crashed = later(group.crashed, p.crashed)
}

// pods is a part of a workload's Pods.
type pods []pod

func (l pods) has(matches func(pod) bool) bool { return slices.ContainsFunc(l, matches) }

func (l pods) all(matches func(pod) bool) bool {
	return len(l) > 0 && !l.has(func(p pod) bool { return !matches(p) })
}

func (l pods) without(matches func(pod) bool) pods {
	return slices.DeleteFunc(slices.Clone(l), matches)
}

func works(p pod) bool { return p.works }

func isDown(p pod) bool { return p.isDown }

// areFailing reports whether Pods that should keep running have started, and none works.
func (l pods) areFailing() bool {
	return !l.has(works) && l.has(func(p pod) bool { return p.hasStarted && !p.isRun && !p.isFinished })
}

// withoutHistory omits the finished runs that a later Pod or Job has followed.
func (l pods) withoutHistory() pods {
	return l.without(func(p pod) bool {
		return p.isFinished && l.has(func(other pod) bool { return other.created.After(p.created) })
	})
}

// findTrouble prefers a fault. It returns an empty string if no Pod has trouble.
func (l pods) findTrouble() candorv1alpha1.FailureCause {
	var troubles []candorv1alpha1.FailureCause
	for _, p := range l {
		if p.trouble != "" {
			troubles = append(troubles, p.trouble)
		}
	}
	slices.Sort(troubles) // the order of the Pods must not matter

	if i := slices.IndexFunc(troubles, isFault); i >= 0 {
		return troubles[i]
	}
	return cmp.Or(troubles...)
}

// latestStart returns now if no container runs, as after a Job.
func (l pods) latestStart(now time.Time) time.Time {
	return cmp.Or(slices.MaxFunc(l, func(a, b pod) int { return a.started.Compare(b.started) }).started, now)
}
