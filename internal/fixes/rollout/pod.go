// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

const (
	// settleTime is how long a Pod must run before it counts as ready. Without a probe, a Pod is ready until it crashes.
	settleTime = 2 * time.Minute
	// maxRestarts is the number of restarts at which a back-off is a failure. Many programs exit once or twice while a database starts.
	maxRestarts = 3
	// retryTime is longer than a Job's first two delays, so that a Job gets as many attempts as a container.
	retryTime = 30 * time.Second
	// startDeadline applies to the kinds of workloads that have no deadline of their own.
	startDeadline = time.Hour
)

// health is what one Pod shows about its images.
type health int

const (
	starting health = iota
	// settling is for a ready Pod that has run for less than the settleTime.
	settling
	ready
	// stuck is for a Pod that has not been ready for the startDeadline.
	stuck
	unpullable
	crashing
)

// Pod is the part of a Pod that a record depends on.
type Pod struct {
	tag, digest string
	// isPinned is true if the digest is from the Pod's spec.
	isPinned bool
	health   health
	// isLasting is true if the Pod has not been ready for the settleTime.
	isLasting bool
	// isFinished is true for a run that has ended.
	isFinished bool
	// created is the Pod's creation time, and started the latest start of a container, or zero.
	created, started time.Time
}

func (p Pod) isInBackOff() bool { return p.health == crashing || p.health == unpullable }

// isRestarting reports whether a back-off is too young to tell a restart from an outage.
func (p Pod) isRestarting() bool { return p.isInBackOff() && !p.isLasting }

func (p Pod) mayWork() bool { return !p.isInBackOff() || p.isRestarting() }

// ReadPod returns the image of a container, and the health of its whole Pod. The boolean is false if the Pod has no such container, or has
// ended for a reason that says nothing about its images, such as an eviction.
func ReadPod(pod *corev1.Pod, container string, now time.Time) (Pod, bool) {
	containers := slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers)
	i := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == container })
	isFinished := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	if i < 0 || (isFinished && !isCompletedRun(pod)) {
		return Pod{}, false
	}

	p := Pod{created: pod.CreationTimestamp.Time, isFinished: isFinished}
	_, p.tag, p.digest = imagename.Split(containers[i].Image)
	p.isPinned = p.digest != ""

	for _, status := range listStatuses(pod) {
		if status.Name == container {
			_, pulled, _ := strings.Cut(status.ImageID, "@")
			p.digest = cmp.Or(p.digest, pulled)
		}
		if running := status.State.Running; running != nil && running.StartedAt.After(p.started) {
			p.started = running.StartedAt.Time
		}
	}

	p.health = readHealth(pod, p.started, now)
	p.isLasting = isFinished || timeUnready(pod, now) >= settleTime
	return p, true
}

func listStatuses(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

// isCompletedRun reports whether a finished Pod was meant to end, and has done so by itself. Only the kubelet's intervention sets a reason.
func isCompletedRun(pod *corev1.Pod) bool {
	return pod.Spec.RestartPolicy != corev1.RestartPolicyAlways && pod.Status.Reason == ""
}

func readHealth(pod *corev1.Pod, started, now time.Time) health {
	hasStatus := func(matches func(corev1.ContainerStatus) bool) bool {
		return slices.ContainsFunc(listStatuses(pod), matches)
	}
	hasFailedForGood := func(s corev1.ContainerStatus) bool {
		end := s.State.Terminated
		return end != nil && end.ExitCode != 0 && now.Sub(end.FinishedAt.Time) >= retryTime
	}
	keepsCrashing := func(s corev1.ContainerStatus) bool {
		return waitsFor(s, "CrashLoopBackOff") && s.RestartCount >= maxRestarts
	}
	lacksImage := func(s corev1.ContainerStatus) bool { return waitsFor(s, "ImagePullBackOff") }

	switch {
	case pod.Status.Phase == corev1.PodSucceeded:
		return ready
	case pod.Status.Phase == corev1.PodFailed && hasStatus(hasFailedForGood):
		return crashing
	case pod.Status.Phase == corev1.PodFailed: // the Job may be about to retry
		return starting
	case hasStatus(keepsCrashing):
		return crashing
	case hasStatus(lacksImage) && timeUnready(pod, now) >= settleTime: // one refused pull already causes a back-off
		return unpullable
	case isReady(pod) && now.Sub(started) >= settleTime:
		return ready
	case isReady(pod):
		return settling
	case timeUnready(pod, now) >= startDeadline && reader.ControllerOf(pod).Kind != "Job": // a Job's init container can take any time
		return stuck
	default:
		return starting
	}
}

func waitsFor(s corev1.ContainerStatus, reason string) bool {
	return s.State.Waiting != nil && s.State.Waiting.Reason == reason
}

func isReady(pod *corev1.Pod) bool {
	statuses := pod.Status.ContainerStatuses
	return len(statuses) > 0 && !slices.ContainsFunc(statuses, func(s corev1.ContainerStatus) bool { return !s.Ready })
}

// timeUnready is zero for a ready Pod, and for one that still waits for a node.
func timeUnready(pod *corev1.Pod, now time.Time) time.Duration {
	if pod.Status.StartTime == nil || isReady(pod) {
		return 0
	}

	since := pod.Status.StartTime.Time
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && c.LastTransitionTime.After(since) {
			since = c.LastTransitionTime.Time
		}
	}
	return now.Sub(since)
}
