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

// OverTime returns the time from which a workload that has finished no longer counts, or the zero time if it can still run.
func (v View) OverTime() time.Time {
	if v.finished.IsZero() {
		return time.Time{}
	}
	return v.finished.Add(finishedPeriod)
}

// IsOver reports whether OverTime has passed.
func (v View) IsOver(now time.Time) bool {
	return !v.finished.IsZero() && !now.Before(v.OverTime())
}

// readFinishTime returns the time when a workload stopped for good, or the zero time. pods are its reported Pods.
func (r Reader) readFinishTime(ctx context.Context, v *View, revisions []revision, pods []string) (time.Time, error) {
	workload := Ref{v.id.Kind, v.id.Name}
	_, isBuiltIn := findings.WorkloadKinds[workload.Kind]
	switch {
	case workload.Kind == jobKind:
		job, _, err := r.Cluster.Object(ctx, v.id.Namespace, workload)
		return job.Finished, err
	case workload.Kind == PodKind:
		pods = append(pods, workload.Name)
	case isBuiltIn, startsFurtherJobs(workload.Kind), v.HasOwnEntries():
		return time.Time{}, nil
	}

	var last time.Time
	for _, revision := range revisions {
		if revision.Finished.IsZero() { // only Jobs finish
			return time.Time{}, nil
		}
		if revision.Finished.After(last) {
			last = revision.Finished
		}
	}

	for _, pod := range pods {
		finished, err := r.Cluster.PodFinishTime(ctx, v.id.Namespace, pod)
		if err != nil || finished.IsZero() {
			return time.Time{}, err
		}
		if finished.After(last) {
			last = finished
		}
	}
	return last, nil
}

// startsFurtherJobs reports whether a kind is known to run again, as OpenKruise's AdvancedCronJob and KEDA's ScaledJob do. If another
// owner starts a Job after its end, its Finding recurs.
func startsFurtherJobs(kind string) bool {
	return strings.HasSuffix(kind, "CronJob") || kind == "ScaledJob"
}

// FinishTime returns the time when a Pod succeeded or failed, or the zero time. An evicted Pod can lack the times of its containers.
func FinishTime(pod *corev1.Pod) time.Time {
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

// jobFinishTime is like FinishTime for a Job. A failed Job has no completion time.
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
