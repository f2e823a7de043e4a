// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

const (
	// settleTime is how long a ready Pod must have run before it works. Without a probe, a Pod is ready until it crashes.
	settleTime = 2 * time.Minute
	// maxRestarts is the number of restarts at which an exit is a crash. Many programs exit once or twice while a database starts.
	maxRestarts = 3
	// waitTime is how long a Pod can wait for a node or a volume. An autoscaler or a large image needs minutes.
	waitTime = 10 * time.Minute
	// startDeadline applies to the workloads that have no deadline of their own.
	startDeadline = time.Hour
)

// image is the part of a reference that can differ between the versions in one container.
type image struct {
	tag, digest string
	// isPinned is true if the digest is from a spec instead of a node.
	isPinned bool
}

// findImage returns the image of a container. The boolean is false if the spec has no such container.
func findImage(spec *corev1.PodSpec, container string) (image, bool) {
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		if c.Name == container {
			_, tag, digest := imagename.Split(c.Image)
			return image{tag, digest, digest != ""}, true
		}
	}
	return image{}, false
}

// contradicts reports whether two specs name different images. A webhook can add a digest to a Pod, or replace its tag with one.
func (i image) contradicts(other image) bool {
	if i.isPinned && other.isPinned {
		return i.digest != other.digest
	}
	return i.tag != "" && other.tag != "" && i.tag != other.tag
}

// pod is what a Pod or a Job shows about one container.
type pod struct {
	image
	// works is true if the Pod is ready and has run for a while, or if the run has succeeded.
	works bool
	// hasStarted is true if a node has run the container, or has refused its image.
	hasStarted, hasRestarted bool
	// trouble is the reason why the Pod is not ready, once that has lasted too long.
	trouble candorv1alpha1.FailureCause
	// isDown is true if the trouble is more than a restart.
	isDown bool
	// isRun is true for a Job and its Pods.
	isRun, isFinished bool
	// hasPod is true for a failed Job that has kept a Pod.
	hasPod bool

	name string
	// created is the creation time, and started the latest start of a container, or zero.
	created, started time.Time
	// readied is the time since which a ready Pod has been ready, or zero.
	readied time.Time
	// crashed is the time of the latest exit of a container that keeps exiting, or zero.
	crashed time.Time
}

// isFault reports whether a cause can speak against a version. The others keep a container from starting, or lie elsewhere.
func isFault(cause candorv1alpha1.FailureCause) bool {
	return slices.Contains([]candorv1alpha1.FailureCause{
		candorv1alpha1.FailureCrash, candorv1alpha1.FailureRefused, candorv1alpha1.FailureDeadline, candorv1alpha1.FailureJob,
	}, cause)
}

func (p pod) hasFault() bool { return isFault(p.trouble) }

func showsFailure(p pod) bool { return p.hasFault() && p.hasPod }

// isPromising reports whether the Pod is in its first attempt, which can still show that another Pod's node is to blame.
func (p pod) isPromising() bool {
	return p.hasStarted && !p.works && !p.hasRestarted && p.trouble == "" && !p.isRun
}

// hasEndedInCrash reports whether the Pod has ended where another one would have restarted its container.
func (p pod) hasEndedInCrash() bool { return p.isFinished && p.trouble == candorv1alpha1.FailureCrash }

// readPod returns false if the Pod has no such container, or has ended for a reason that says nothing about its images, such as an eviction.
func (o *Observation) readPod(source *corev1.Pod) (pod, bool) {
	p := pod{
		name: source.Name, created: source.CreationTimestamp.Time, isRun: reader.ControllerOf(source).Kind == jobKind,
		isFinished: source.Status.Phase == corev1.PodSucceeded || source.Status.Phase == corev1.PodFailed,
	}
	var hasContainer bool
	p.image, hasContainer = findImage(&source.Spec, o.Container.Container)
	// An ended Pod remains long after its replacement, so it counts only until that one can work.
	hasCrashed := p.isFinished && o.Time.Sub(findFinalExit(source, o.Container.Container)) < settleTime
	if !hasContainer || (p.isFinished && !isCompletedRun(source) && !hasCrashed) {
		return pod{}, false
	}

	var restarts int32
	proof := settleTime
	for _, s := range listStatuses(source) {
		if s.Name == o.Container.Container {
			_, pulled, _ := strings.Cut(s.ImageID, "@")
			p.digest = cmp.Or(p.digest, pulled)
			p.hasStarted = s.State.Running != nil || s.State.Terminated != nil || s.RestartCount > 0 || isRefused(s)
			restarts = s.RestartCount
			proof = proofTimeOf(s)
		}
		if s.Name == o.Container.Container || o.updatesWholePod {
			p.crashed = later(p.crashed, findCrash(s, o.Time))
		}
		if running := s.State.Running; running != nil && running.StartedAt.After(p.started) {
			p.started = running.StartedAt.Time
		}
	}
	p.hasRestarted = restarts > 0

	switch {
	case hasCrashed:
		p.trouble = candorv1alpha1.FailureCrash
	case source.Status.Phase == corev1.PodSucceeded:
		p.works = true
	case p.isFinished: // its Job decides whether to try again
		isOwnAndDone := func(s corev1.ContainerStatus) bool { return s.Name == o.Container.Container && isDone(source, s) }
		if slices.ContainsFunc(listStatuses(source), isOwnAndDone) && !o.updatesWholePod {
			p.trouble = candorv1alpha1.FailureRestOfPod
		}
	case isReady(source):
		p.works = !p.isRun && o.Time.Sub(p.started) >= proof
		p.readied = findCondition(source, corev1.PodReady).LastTransitionTime.Time
	default:
		o.readTrouble(source, &p)
		if p.trouble == candorv1alpha1.FailureDeadline && restarts >= maxRestarts { // it is between two exits
			p.trouble = candorv1alpha1.FailureCrash
		}
	}
	return p, true
}

// proofTimeOf returns how long a container must have run before it works. After an exit, it must outlast its previous run, so that a
// program that crashes after a few minutes does not recover again and again.
func proofTimeOf(s corev1.ContainerStatus) time.Duration {
	last := ptr.Deref(s.LastTerminationState.Terminated, corev1.ContainerStateTerminated{})
	if last.StartedAt.IsZero() {
		return settleTime
	}
	return max(settleTime, min(2*last.FinishedAt.Sub(last.StartedAt.Time), startDeadline))
}

// readTrouble completes p for a Pod that is not ready.
func (o *Observation) readTrouble(source *corev1.Pod, p *pod) {
	trouble, culprit := findTrouble(source, o.Container.Container)
	if trouble == candorv1alpha1.FailureDeadline && p.isRun { // a run can take any time, and need never be ready
		return
	}

	waited := o.Time.Sub(unreadySince(source, p))
	if waited < o.patienceFor(trouble) {
		p.isDown = trouble == candorv1alpha1.FailureDeadline && waited >= waitTime
		return
	}

	p.trouble = trouble
	p.isDown = waited >= settleTime && !p.isRun
	isInjected := len(o.workload.containers) > 0 && !slices.Contains(o.workload.containers, culprit)
	if isFault(trouble) && culprit != o.Container.Container && (!o.updatesWholePod || isInjected) {
		p.trouble = candorv1alpha1.FailureRestOfPod
	}
}

// patienceFor returns how long a trouble must last before it counts.
func (o *Observation) patienceFor(trouble candorv1alpha1.FailureCause) time.Duration {
	switch trouble {
	case candorv1alpha1.FailureCrash, candorv1alpha1.FailureRefused:
		return 0
	case candorv1alpha1.FailureImagePull, candorv1alpha1.FailureConfiguration: // one refused pull already causes a back-off
		return settleTime
	case candorv1alpha1.FailureDeadline:
		return o.workload.deadline
	default:
		return waitTime
	}
}

// findTrouble returns why a Pod is not ready, and the container that is the reason, if any. It prefers the named one.
func findTrouble(source *corev1.Pod, container string) (trouble candorv1alpha1.FailureCause, culprit string) {
	var own, other candorv1alpha1.FailureCause
	for _, s := range listStatuses(source) {
		switch found := findContainerTrouble(source, s); {
		case s.Name == container:
			own = found
		case other == "" || (other == candorv1alpha1.FailureDeadline && found != ""):
			other, culprit = found, s.Name
		}
	}

	switch {
	case own == candorv1alpha1.FailureDeadline && other != "" && other != own: // it may be waiting for the other container
		return other, culprit
	case own != "":
		return own, container
	case other != "":
		return other, culprit
	case source.Status.Phase == corev1.PodRunning: // a readiness gate, or a lost node
		return candorv1alpha1.FailureRestOfPod, ""
	case source.Status.StartTime == nil:
		return candorv1alpha1.FailureNoNode, ""
	default:
		return candorv1alpha1.FailureNotCreated, ""
	}
}

// findContainerTrouble returns an empty string for a container that is ready, is done, or awaits an init container.
func findContainerTrouble(source *corev1.Pod, s corev1.ContainerStatus) candorv1alpha1.FailureCause {
	reason := ptr.Deref(s.State.Waiting, corev1.ContainerStateWaiting{}).Reason
	lastExit := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated, &corev1.ContainerStateTerminated{})

	switch {
	case s.Ready, isDone(source, s), reason == "PodInitializing":
		return ""
	case s.State.Running != nil:
		return candorv1alpha1.FailureDeadline
	case isRefused(s):
		return candorv1alpha1.FailureRefused
	case strings.Contains(reason, "Image"): // the kubelet has five such reasons
		return candorv1alpha1.FailureImagePull
	case reason == "CreateContainerConfigError":
		return candorv1alpha1.FailureConfiguration
	case lastExit.Reason == "StartError", s.State.Terminated == nil && !awaitsRestart(s):
		return candorv1alpha1.FailureNotCreated
	case s.RestartCount >= maxRestarts:
		return candorv1alpha1.FailureCrash
	default:
		return candorv1alpha1.FailureDeadline
	}
}

// awaitsRestart reports whether a container waits because of an exit. A restart rule can restart all containers of a Pod at once.
func awaitsRestart(s corev1.ContainerStatus) bool {
	waiting := s.State.Waiting
	return waiting != nil && (waiting.Reason == "CrashLoopBackOff" || waiting.Reason == "RestartingAllContainers")
}

// refusal matches what the kubelet, containerd and CRI-O report for an image's user, entrypoint or platform. Their reasons do not tell
// those from a missing Secret, mount or tag.
var refusal = regexp.MustCompile(`runAsNonRoot|unable to find user|no users found|exec: "|executable file|no command specified|` +
	`no match for platform|no image found in (manifest list|image index)`)

func isRefused(s corev1.ContainerStatus) bool {
	if waiting := s.State.Waiting; waiting != nil && refusal.MatchString(waiting.Message) {
		return true
	}
	// A program can write any message when it exits, but only the runtime sets this reason.
	exit := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated)
	return s.State.Running == nil && exit != nil && exit.Reason == "StartError" && refusal.MatchString(exit.Message)
}

func listStatuses(source *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(source.Status.InitContainerStatuses, source.Status.ContainerStatuses)
}

// isDone reports whether a container has ended as it was meant to. A native sidecar is an init container that is not meant to end.
func isDone(source *corev1.Pod, s corev1.ContainerStatus) bool {
	if s.State.Terminated == nil || s.State.Terminated.ExitCode != 0 {
		return false
	}
	isStep := func(c corev1.Container) bool {
		return c.Name == s.Name && ptr.Deref(c.RestartPolicy, "") != corev1.ContainerRestartPolicyAlways
	}
	return source.Spec.RestartPolicy != corev1.RestartPolicyAlways || slices.ContainsFunc(source.Spec.InitContainers, isStep)
}

// isCompletedRun reports whether a finished Pod was meant to end, and has done so by itself.
func isCompletedRun(source *corev1.Pod) bool {
	return source.Spec.RestartPolicy != corev1.RestartPolicyAlways && !isDisrupted(source)
}

// isDisrupted reports whether Kubernetes has ended a Pod. Only the kubelet's intervention sets a reason.
func isDisrupted(source *corev1.Pod) bool {
	return source.Status.Reason != "" || findCondition(source, corev1.DisruptionTarget).Status == corev1.ConditionTrue
}

// findFinalExit returns when a container has ended a Pod that was meant to keep running, or else zero. Only a container with a
// restartPolicy of its own can do that.
func findFinalExit(source *corev1.Pod, container string) time.Time {
	mayStayDown := slices.ContainsFunc(slices.Concat(source.Spec.InitContainers, source.Spec.Containers), func(c corev1.Container) bool {
		return c.Name == container && c.RestartPolicy != nil && *c.RestartPolicy != corev1.ContainerRestartPolicyAlways
	})
	if !mayStayDown || source.Spec.RestartPolicy != corev1.RestartPolicyAlways || isDisrupted(source) {
		return time.Time{}
	}

	for _, s := range listStatuses(source) {
		if s.Name == container && s.State.Terminated != nil && !isDone(source, s) {
			return s.State.Terminated.FinishedAt.Time
		}
	}
	return time.Time{}
}

func isReady(source *corev1.Pod) bool {
	isUnready := func(s corev1.ContainerStatus) bool { return !s.Ready && !isDone(source, s) }
	return len(source.Status.ContainerStatuses) > 0 && !slices.ContainsFunc(listStatuses(source), isUnready) &&
		findCondition(source, corev1.PodReady).Status != corev1.ConditionFalse
}

func findCondition(source *corev1.Pod, conditionType corev1.PodConditionType) corev1.PodCondition {
	for _, c := range source.Status.Conditions {
		if c.Type == conditionType {
			return c
		}
	}
	return corev1.PodCondition{}
}

// unreadySince does not count a wait for a node or an image against a container's first attempt.
func unreadySince(source *corev1.Pod, p *pod) time.Time {
	if source.Status.StartTime == nil {
		return cmp.Or(findCondition(source, corev1.PodScheduled).LastTransitionTime.Time, p.created)
	}

	since := later(source.Status.StartTime.Time, findCondition(source, corev1.PodReady).LastTransitionTime.Time)
	if p.hasStarted && !p.hasRestarted {
		return later(since, p.started)
	}
	return since
}

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }
