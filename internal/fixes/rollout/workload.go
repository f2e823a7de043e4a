// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
)

const jobKind, cronJobKind = "Job", "CronJob"

// workload is what a workload's own resource shows.
type workload struct {
	// template is the container's image in the Pod template. It is zero if that is unknown.
	template image
	// containers has the names in the template, which lacks those that a webhook injects.
	containers []string
	// wantsPods is false for a workload that is scaled to zero, or that only starts Jobs.
	wantsPods bool
	// deadline is how long a container can take to become ready.
	deadline time.Duration
	// hasTimedOut is true if the controller reports that the template's rollout has stopped making progress.
	hasTimedOut bool
	// isRejected is true if the controller has gone back from the template. isAnalyzed is true if an analysis of its Pods was the reason.
	isRejected, isAnalyzed bool
	// isAnalysisBroken is true if the reason was that the analysis could not run, as when its metrics provider is down.
	isAnalysisBroken bool
	// rejectionTime is set for a controller whose status does not show which template it has rejected.
	rejectionTime time.Time
}

// blamesTemplate reports whether the controller's rejection speaks against a template whose rollout began at start.
func (w workload) blamesTemplate(start time.Time) bool {
	isEarlier := !w.rejectionTime.IsZero() && w.rejectionTime.Before(start)
	return w.isRejected && !w.isAnalysisBroken && !isEarlier
}

// workloadResource has the fields of all kinds of workloads that matter. Argo Rollouts and OpenShift follow the Deployment's.
type workloadResource struct {
	Spec struct {
		Replicas                *int32                  `json:"replicas"`
		ProgressDeadlineSeconds *int32                  `json:"progressDeadlineSeconds"`
		Template                corev1.PodTemplateSpec  `json:"template"`
		JobTemplate             batchv1.JobTemplateSpec `json:"jobTemplate"`
	} `json:"spec"`
	Status struct {
		// ObservedGeneration is a string in Argo Rollouts.
		ObservedGeneration     intstr.IntOrString `json:"observedGeneration"`
		DesiredNumberScheduled int32              `json:"desiredNumberScheduled"`
		Conditions             []metav1.Condition `json:"conditions"`
	} `json:"status"`
}

// SetWorkload includes the workload's resource. It must precede AddPod.
func (o *Observation) SetWorkload(object *unstructured.Unstructured) error {
	var resource workloadResource
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &resource); err != nil {
		return fmt.Errorf("reading %s %s: %w", object.GetKind(), object.GetName(), err)
	}
	spec, status, w := &resource.Spec, &resource.Status, &o.workload

	template := &spec.Template
	if object.GetKind() == cronJobKind {
		template = &spec.JobTemplate.Spec.Template
	}
	w.template, _ = findImage(&template.Spec, o.Container.Container)
	for _, c := range slices.Concat(template.Spec.InitContainers, template.Spec.Containers) {
		w.containers = append(w.containers, c.Name)
	}
	w.wantsPods = ptr.Deref(spec.Replicas, status.DesiredNumberScheduled) > 0

	// The conditions describe the previous template until the controller has seen this one.
	observed := int64(status.ObservedGeneration.IntValue())
	progress := ptr.Deref(meta.FindStatusCondition(status.Conditions, "Progressing"), metav1.Condition{})
	if observed != 0 && observed < object.GetGeneration() {
		progress = metav1.Condition{}
	}

	switch progress.Reason {
	case "ProgressDeadlineExceeded":
		w.hasTimedOut = true
		w.isRejected = object.GetKind() == "DeploymentConfig"
		w.deadline = time.Duration(ptr.Deref(spec.ProgressDeadlineSeconds, int32(waitTime.Seconds()))) * time.Second
	case "RolloutAborted":
		w.isRejected = true
		w.isAnalyzed = strings.Contains(progress.Message, "assessed Failed")
		w.isAnalysisBroken = strings.Contains(progress.Message, "assessed Error")
	default:
		w.deadline = max(startDeadline, time.Duration(ptr.Deref(spec.ProgressDeadlineSeconds, 0))*time.Second)
	}
	return nil
}

// SetCanary includes the Canary with which Flagger tries the workload's template. The caller adds the primary's Pods too, because those
// are the ones that the template must replace. A Canary also fails if its Pods never start.
func (o *Observation) SetCanary(object *unstructured.Unstructured) {
	status := deployer.Read[struct {
		Phase      string
		Conditions []metav1.Condition
	}](object.Object["status"])
	o.workload.isRejected = status.Phase == "Failed"

	// The phase stays until Flagger notices the next template. It renews the status's own time meanwhile, but not the condition's.
	if promoted := meta.FindStatusCondition(status.Conditions, "Promoted"); promoted != nil {
		o.workload.rejectionTime = promoted.LastTransitionTime.Time
	}
}

// AddJob includes one of the workload's Jobs. It must follow AddPod. A Job can delete its Pods when it fails, so only the Job shows that.
func (o *Observation) AddJob(job *batchv1.Job) {
	template, hasContainer := findImage(&job.Spec.Template.Spec, o.Container.Container)
	if !hasContainer {
		return
	}

	attempt, hasAttempt := o.attempts[job.Name]
	run := pod{image: cmp.Or(attempt.image, template), name: job.Name, created: job.CreationTimestamp.Time, isRun: true}
	failure := cmp.Or(findJobCondition(job, batchv1.JobFailureTarget), findJobCondition(job, batchv1.JobFailed))
	hasHadPods := hasAttempt || job.Status.Active+job.Status.Succeeded+job.Status.Failed > 0

	switch {
	case findJobCondition(job, batchv1.JobComplete) != nil:
		run.works = true
		run.hasStarted = true
		run.isFinished = true
	case failure != nil:
		run.isFinished = true
		run.trouble = candorv1alpha1.FailureJob
		// A Job that has passed its deadline may never have had a node. One that has used up its retries has had exits.
		isExhausted := failure.Reason != batchv1.JobReasonDeadlineExceeded
		hasLostPods := !hasAttempt && isExhausted && job.Spec.Template.Spec.RestartPolicy == corev1.RestartPolicyNever // failed Pods would remain
		run.hasStarted = attempt.hasStarted || (!hasAttempt && isExhausted && !hasLostPods)
		run.hasPod = hasAttempt
		isEvicted := hasAttempt && !attempt.hasStarted
		if hasLostPods || isEvicted || attempt.trouble == candorv1alpha1.FailureRestOfPod {
			run.trouble = candorv1alpha1.FailureRestOfPod
		}
	case !hasHadPods && !ptr.Deref(job.Spec.Suspend, false) && o.Time.Sub(run.created) >= waitTime:
		run.trouble = candorv1alpha1.FailureNoPod
	default: // its Pods speak for it
		return
	}
	o.add(run)
}

// findJobCondition returns nil unless the condition is true.
func findJobCondition(job *batchv1.Job, conditionType batchv1.JobConditionType) *batchv1.JobCondition {
	for i, c := range job.Status.Conditions {
		if c.Type == conditionType && c.Status == corev1.ConditionTrue {
			return &job.Status.Conditions[i]
		}
	}
	return nil
}
