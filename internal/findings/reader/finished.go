// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// finishedPeriod is how long work still counts after it has finished. Its image may be about to run again under another name.
const finishedPeriod = 7 * 24 * time.Hour

// Lifetime is the time in which a Pod, a Job or their owner has run. Finished is zero unless it has stopped for good.
type Lifetime struct{ Created, Finished time.Time }

// CreationTime returns the time when a Job or a Pod was created. For a custom resource, it is that of the oldest revision or reported Pod.
// The result is zero for other workloads, and if the time is unknown.
func (v View) CreationTime() time.Time { return v.lifetime.Created }

// OverTime returns the time from which a workload that has finished no longer counts, or the zero time if it can still run.
func (v View) OverTime() time.Time {
	if v.lifetime.Finished.IsZero() {
		return time.Time{}
	}
	return v.lifetime.Finished.Add(finishedPeriod)
}

// IsOver reports whether OverTime has passed.
func (v View) IsOver(now time.Time) bool {
	return !v.lifetime.Finished.IsZero() && !now.Before(v.OverTime())
}

// readLifetime returns the zero Lifetime for a workload that never finishes. pods are its reported Pods.
func (r Reader) readLifetime(ctx context.Context, v *View, revisions []revision, pods []string) (Lifetime, error) {
	workload := Ref{v.id.Kind, v.id.Name}
	_, isBuiltIn := findings.WorkloadKinds[workload.Kind]
	switch {
	case workload.Kind == jobKind:
		job, _, err := r.Cluster.Object(ctx, v.id.Namespace, workload)
		return Lifetime{job.Created, job.Finished}, err
	case workload.Kind == PodKind:
		pods = append(pods, workload.Name)
	case isBuiltIn, StartsFurtherJobs(workload.Kind), v.HasOwnEntries():
		return Lifetime{}, nil
	}

	var parts []Lifetime
	for _, revision := range revisions {
		parts = append(parts, Lifetime{revision.Created, revision.Finished}) // only Jobs finish
	}
	for _, pod := range pods {
		lifetime, err := r.Cluster.PodLifetime(ctx, v.id.Namespace, pod)
		if err != nil {
			return Lifetime{}, err
		}
		parts = append(parts, lifetime)
	}
	return span(parts), nil
}

// span returns the Lifetime that covers all parts.
func span(parts []Lifetime) Lifetime {
	if len(parts) == 0 {
		return Lifetime{}
	}

	first := slices.MinFunc(parts, func(a, b Lifetime) int { return a.Created.Compare(b.Created) })
	if slices.ContainsFunc(parts, func(part Lifetime) bool { return part.Finished.IsZero() }) {
		return Lifetime{Created: first.Created}
	}

	last := slices.MaxFunc(parts, func(a, b Lifetime) int { return a.Finished.Compare(b.Finished) })
	return Lifetime{first.Created, last.Finished}
}

// StartsFurtherJobs reports whether a kind is known to run again, as OpenKruise's AdvancedCronJob and KEDA's ScaledJob do. If another
// owner starts a Job after its end, its Finding recurs.
func StartsFurtherJobs(kind string) bool {
	return strings.HasSuffix(kind, "CronJob") || kind == "ScaledJob"
}

// LifetimeOf returns the Lifetime of a Pod.
func LifetimeOf(pod *corev1.Pod) Lifetime {
	return Lifetime{pod.CreationTimestamp.Time, podFinishTime(pod)}
}

// podFinishTime returns the time when a Pod succeeded or failed, or the zero time. An evicted Pod can lack the times of its containers.
func podFinishTime(pod *corev1.Pod) time.Time {
	if !hasFinished(pod) {
		return time.Time{}
	}

	var times []time.Time
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if ended := status.State.Terminated; ended != nil && ended.FinishedAt.Unix() > 0 {
			times = append(times, ended.FinishedAt.Time)
		}
	}
	for _, condition := range pod.Status.Conditions {
		if !condition.LastTransitionTime.IsZero() {
			times = append(times, condition.LastTransitionTime.Time)
		}
	}

	if len(times) == 0 {
		return pod.CreationTimestamp.Time
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// jobFinishTime is like podFinishTime for a Job. A failed Job has no completion time.
func jobFinishTime(job *unstructured.Unstructured) time.Time {
	conditions, _, _ := unstructured.NestedSlice(job.Object, "status", "conditions")
	for _, item := range conditions {
		condition, _ := item.(map[string]any)
		isFinal := condition["type"] == "Complete" || condition["type"] == "Failed"
		if isFinal && condition["status"] == "True" {
			text, _ := condition["lastTransitionTime"].(string)
			finished, _ := time.Parse(time.RFC3339, text)
			return finished
		}
	}
	return time.Time{}
}
