// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// PlannedPods returns the pod that each CronJob is going to start, for Checker.Add. A suspended or deleted CronJob has none.
func PlannedPods(cronJobs ...batchv1.CronJob) []corev1.Pod {
	var pods []corev1.Pod
	for i := range cronJobs {
		c := &cronJobs[i]
		if isSuspended := c.Spec.Suspend != nil && *c.Spec.Suspend; isSuspended || c.DeletionTimestamp != nil {
			continue
		}
		pods = append(pods, corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: c.Namespace, Name: c.Name, CreationTimestamp: c.CreationTimestamp,
				OwnerReferences: []metav1.OwnerReference{{Kind: "CronJob", Name: c.Name, Controller: new(true)}},
			},
			Spec: c.Spec.JobTemplate.Spec.Template.Spec,
		})
	}
	return pods
}
