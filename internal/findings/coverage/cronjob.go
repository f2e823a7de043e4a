// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings/reader"
)

const cronJobKind = "CronJob"

// IsStandIn reports whether a CronJob exists only to have an injected image scanned.
func IsStandIn(cronJob metav1.Object) bool {
	return cronJob.GetLabels()["app.kubernetes.io/component"] == "injected-image"
}

// PlannedPods returns the pod that each CronJob is going to start, for Checker.Add. A suspended or deleted CronJob has none.
func PlannedPods(cronJobs ...batchv1.CronJob) []corev1.Pod {
	var pods []corev1.Pod
	for i := range cronJobs {
		c := &cronJobs[i]
		isSuspended := c.Spec.Suspend != nil && *c.Spec.Suspend
		if !isSuspended && c.DeletionTimestamp == nil {
			pods = append(pods, planPod(c))
		}
	}
	return pods
}

func planPod(c *batchv1.CronJob) corev1.Pod {
	template := &c.Spec.JobTemplate.Spec.Template
	pod := corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: c.Name, Labels: template.Labels, CreationTimestamp: c.CreationTimestamp,
			OwnerReferences: []metav1.OwnerReference{{Kind: cronJobKind, Name: c.Name, Controller: new(true)}},
		},
		Spec: template.Spec,
	}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		if strings.Contains(container.Image, "@") { // the digest that is going to run is already known
			pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, corev1.ContainerStatus{Name: container.Name, ImageID: container.Image})
		}
	}
	return pod
}

// isPlanned reports whether PlannedPods has returned a pod. Real pods belong to a CronJob only through a Job.
func isPlanned(pod *corev1.Pod) bool { return reader.ControllerOf(pod).Kind == cronJobKind }
