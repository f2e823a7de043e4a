// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Observation is what the cluster shows about one container of a workload. Its size does not grow with the number of Pods.
type Observation struct {
	Container candorv1alpha1.AffectedContainer
	// Time is the time of the reading.
	Time time.Time
	// IsGone is true if the workload no longer exists.
	IsGone bool
	// HasPassedDeadline is true if a Deployment reports that its latest rollout has stopped making progress.
	HasPassedDeadline bool

	// groups has one Pod for each combination of image and health, with the latest times of that group.
	groups []Pod
}

// Add includes one of the workload's Pods.
func (o *Observation) Add(pod *corev1.Pod) {
	p, isRelevant := ReadPod(pod, o.Container.Container, o.Time)
	if !isRelevant || pod.DeletionTimestamp != nil {
		return
	}

	i := slices.IndexFunc(o.groups, func(group Pod) bool {
		group.created, group.started = p.created, p.started
		return group == p
	})
	if i < 0 {
		o.groups = append(o.groups, p)
		return
	}
	o.groups[i].created = slices.MaxFunc([]time.Time{o.groups[i].created, p.created}, time.Time.Compare)
	o.groups[i].started = slices.MaxFunc([]time.Time{o.groups[i].started, p.started}, time.Time.Compare)
}

// IsEmpty reports whether no Pod counts.
func (o *Observation) IsEmpty() bool { return len(o.groups) == 0 }

// listPods omits the finished runs that a later Pod has followed, because Kubernetes keeps them as a history.
func (o *Observation) listPods() []Pod {
	return slices.DeleteFunc(slices.Clone(o.groups), func(p Pod) bool {
		return p.isFinished && slices.ContainsFunc(o.groups, func(other Pod) bool { return other.created.After(p.created) })
	})
}

// findFailure returns the gravest evidence against some of the workload's Pods, or an empty string.
func (o *Observation) findFailure(pods []Pod) candorv1alpha1.FailureCause {
	has := func(h health) bool { return slices.ContainsFunc(pods, func(p Pod) bool { return p.health == h }) }
	hasOwnDeadline := o.Container.Kind == "Deployment"

	switch {
	case has(crashing):
		return candorv1alpha1.FailureCrash
	case has(unpullable):
		return candorv1alpha1.FailureImagePull
	case o.HasPassedDeadline && (has(starting) || has(stuck)), !hasOwnDeadline && has(stuck):
		return candorv1alpha1.FailureDeadline
	default:
		return ""
	}
}

func areReady(pods []Pod) bool {
	return len(pods) > 0 && !slices.ContainsFunc(pods, func(p Pod) bool { return p.health != ready })
}
