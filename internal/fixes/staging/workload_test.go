// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file models a workload in staging, with its controller and the kubelet. It knows nothing of Candor's rules. Each time is the
// duration since staging's merge.

const tick = 10 * time.Second

func at(t time.Duration) metav1.Time { return metav1.NewTime(now.Add(t)) }

// period reports whether something applies at a time.
type period func(t time.Duration) bool

func (p period) has(t time.Duration) bool { return p != nil && p(t) }

func from(start time.Duration) period { return func(t time.Duration) bool { return t >= start } }

func between(start, end time.Duration) period {
	return func(t time.Duration) bool { return t >= start && t < end }
}

func daily(start, end time.Duration) period {
	return func(t time.Duration) bool { return between(start, end)(t % day) }
}

// symptom reports whether something happens to a Pod at a time.
type symptom func(p *simulatedPod, t time.Duration) bool

func (s symptom) affects(p *simulatedPod, t time.Duration) bool { return s != nil && s(p, t) }

func anyVersion(when period) symptom {
	return func(_ *simulatedPod, t time.Duration) bool { return when(t) }
}

func newVersion(when period) symptom {
	return func(p *simulatedPod, t time.Duration) bool { return p.tag == fixed && when(t) }
}

// afterRunning staggers the replicas by a minute.
func afterRunning(d time.Duration) symptom {
	return func(p *simulatedPod, t time.Duration) bool {
		return p.tag == fixed && t-p.started >= d+time.Duration(p.index)*time.Minute
	}
}

func whileYoungerThan(d time.Duration) symptom {
	return func(p *simulatedPod, t time.Duration) bool { return p.tag == fixed && t-p.started < d }
}

type workload struct {
	// namespace, name and kind default to staging, web and Deployment. pull defaults to Merged, and replicas to 1.
	namespace, name, kind string
	pull                  candorv1alpha1.PullRequestState
	replicas              int
	// aheadWith is a tag that the workload had before the vulnerability was known, so that it has no ImageUpdate.
	aheadWith string
	// nextTag replaces the merged one at nextTime.
	nextTag  string
	nextTime time.Duration
	// hasWrongSetting replaces the Pods with ones that exit. isAsleep scales the workload to zero, or suspends it.
	hasWrongSetting, isAsleep period
	exits, isUnready          symptom
	// waitsFor is why no container is created while isWaiting applies.
	waitsFor  string
	isWaiting period
	// isRecreated is true if the old Pods go before the new ones start.
	isRecreated bool

	pods, changed []*simulatedPod
	template      template
	templateTime  time.Duration
	isComplete    bool
}

type template struct {
	tag             string
	hasWrongSetting bool
}

type simulatedPod struct {
	template
	index                               int
	created, started, changed, restarts time.Duration
	hasStarted, isRunning, isReady      bool
	isFinished, hasFailed               bool
	restartCount                        int32
	backOff                             time.Duration
	waitsFor                            string
	lastExit                            *corev1.ContainerStateTerminated
}

func (w *workload) container() candorv1alpha1.AffectedContainer {
	return candorv1alpha1.AffectedContainer{Kind: w.kind, Name: w.name, Container: "app"}
}

func (w *workload) tagAt(t time.Duration) string {
	switch {
	case w.aheadWith != "":
		return w.aheadWith
	case t < 0 || w.pull != candorv1alpha1.PullRequestMerged:
		return vulnerable
	case w.nextTag != "" && t >= w.nextTime:
		return w.nextTag
	default:
		return fixed
	}
}

func (w *workload) replicasAt(t time.Duration) int {
	if w.isAsleep.has(t) {
		return 0
	}
	return cmp.Or(w.replicas, 1)
}

// advance plays one tick.
func (w *workload) advance(t time.Duration) {
	w.changed = w.changed[:0]
	if w.kind == "CronJob" {
		w.runHourly(t)
		return
	}

	if next := (template{w.tagAt(t), w.hasWrongSetting.has(t)}); next != w.template {
		w.template, w.templateTime, w.isComplete = next, t, false
		w.pods = slices.DeleteFunc(w.pods, func(p *simulatedPod) bool { return w.isRecreated || !p.isReady })
	}

	replicas := w.replicasAt(t)
	w.pods = slices.DeleteFunc(w.pods, func(p *simulatedPod) bool { return p.index >= replicas })
	for index := range replicas {
		if !slices.ContainsFunc(w.pods, func(p *simulatedPod) bool { return p.index == index && p.template == w.template }) {
			w.pods = append(w.pods, &simulatedPod{template: w.template, index: index, created: t, changed: t, restarts: t})
		}
	}

	for _, p := range w.pods {
		before := *p
		w.runKubelet(p, t)
		if before != *p || p.created == t {
			w.changed = append(w.changed, p)
		}
	}

	if !slices.ContainsFunc(w.pods, func(p *simulatedPod) bool { return p.template == w.template && !p.isReady }) {
		w.pods = slices.DeleteFunc(w.pods, func(p *simulatedPod) bool { return p.template != w.template })
		w.isComplete = true
	}
}

// runHourly keeps the last four runs. Each takes a minute.
func (w *workload) runHourly(t time.Duration) {
	switch {
	case t%time.Hour == 0 && !w.isAsleep.has(t):
		run := &simulatedPod{tag: w.tagAt(t), index: int(t / time.Hour), created: t, started: t, hasStarted: true, isRunning: true}
		w.pods = append(w.pods[max(len(w.pods)-3, 0):], run)
		w.changed = append(w.changed, run)
	case len(w.pods) > 0 && t == w.pods[len(w.pods)-1].created+time.Minute:
		run := w.pods[len(w.pods)-1]
		run.isRunning, run.isFinished, run.hasFailed = false, true, w.exits.affects(run, t)
		w.changed = append(w.changed, run)
	}
}

// runKubelet restarts a container at once, and then after 10 seconds to 5 minutes. Ten minutes of running reset that delay.
func (w *workload) runKubelet(p *simulatedPod, t time.Duration) {
	p.waitsFor = ""
	switch {
	case !p.hasStarted && w.isWaiting.has(t):
		p.waitsFor = w.waitsFor
	case !p.isRunning && t >= p.restarts:
		if p.hasStarted {
			p.restartCount++
		}
		p.isRunning, p.hasStarted, p.started = true, true, t
	case p.isRunning && (p.hasWrongSetting || w.exits.affects(p, t)):
		if t-p.started >= 10*time.Minute {
			p.backOff = 0
		}
		p.isRunning, p.restarts = false, t+p.backOff
		p.backOff = min(max(2*p.backOff, tick), 5*time.Minute)
		p.lastExit = &corev1.ContainerStateTerminated{ExitCode: 137, StartedAt: at(p.started), FinishedAt: at(t)}
	}

	if isReady := p.isRunning && t-p.started >= 2*tick && !w.isUnready.affects(p, t); isReady != p.isReady {
		p.isReady, p.changed = isReady, t
	}
}

// build returns the Pod as the API server has it.
func (w *workload) build(p *simulatedPod) *corev1.Pod {
	pod := &corev1.Pod{Name: fmt.Sprint(w.name, p.template, p.index), CreationTimestamp: at(p.created)}
	pod.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyAlways, Containers: []corev1.Container{{Name: "app", Image: "shop/web:" + p.tag}}}
	if w.kind == "CronJob" {
		pod.Spec.RestartPolicy = corev1.RestartPolicyNever
		pod.OwnerReferences = []metav1.OwnerReference{{Kind: "Job", Name: pod.Name, Controller: new(true)}}
	}
	if p.waitsFor == "Unschedulable" {
		pod.Status.Phase = corev1.PodPending
		return pod
	}

	ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: at(p.changed)}
	if p.isReady {
		ready.Status = corev1.ConditionTrue
	}
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, StartTime: new(at(p.created)), Conditions: []corev1.PodCondition{ready}}

	status := corev1.ContainerStatus{Name: "app", Ready: p.isReady, RestartCount: p.restartCount}
	status.LastTerminationState.Terminated = p.lastExit
	if p.hasStarted {
		status.ImageID = "shop/web@sha256:" + p.tag
	}
	switch {
	case p.hasFailed:
		pod.Status.Phase, status.State.Terminated = corev1.PodFailed, &corev1.ContainerStateTerminated{ExitCode: 1}
	case p.isFinished:
		pod.Status.Phase, status.State.Terminated = corev1.PodSucceeded, &corev1.ContainerStateTerminated{}
	case p.isRunning:
		status.State.Running = &corev1.ContainerStateRunning{StartedAt: at(p.started)}
	default:
		status.State.Waiting = &corev1.ContainerStateWaiting{Reason: cmp.Or(p.waitsFor, "CrashLoopBackOff")}
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{status}
	return pod
}

// observe reads the workload, its Pods and its Jobs.
func (w *workload) observe(u *candorv1alpha1.ImageUpdate, t time.Duration) *rollout.Observation {
	template := map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "app", "image": "shop/web:" + w.tagAt(t)}}}}
	object := map[string]any{"kind": w.kind, "spec": map[string]any{"replicas": int64(w.replicasAt(t)), "template": template}}
	switch {
	case w.kind == "CronJob":
		object["spec"] = map[string]any{"jobTemplate": map[string]any{"spec": map[string]any{"template": template}}}
	case w.kind == "Deployment" && !w.isComplete && t-w.templateTime >= 10*time.Minute:
		object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "Progressing", "reason": "ProgressDeadlineExceeded"}}}
	}

	o := rollout.NewObservation(u, w.container(), at(t).Time)
	if err := o.SetWorkload(&unstructured.Unstructured{Object: object}); err != nil {
		panic(err)
	}
	for _, p := range w.pods {
		pod := w.build(p)
		o.AddPod(pod)
		if p.isFinished {
			o.AddJob(jobOf(pod))
		}
	}
	return o
}

func jobOf(finished *corev1.Pod) *batchv1.Job {
	condition := batchv1.JobCondition{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}
	if finished.Status.Phase == corev1.PodFailed {
		condition.Type = batchv1.JobFailed
	}

	job := &batchv1.Job{Name: finished.Name, CreationTimestamp: finished.CreationTimestamp}
	job.Spec.Template.Spec = finished.Spec
	job.Status.Conditions = []batchv1.JobCondition{condition}
	return job
}
