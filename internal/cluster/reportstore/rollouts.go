// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// PodHandler receives a changed Pod with its workload. The Pod has only its images, and the state of its containers.
type PodHandler func(ctx context.Context, workload reader.Ref, pod *corev1.Pod)

// SetPodHandler lets a second controller use the report controller's watch for Pods.
func (c *Cluster) SetPodHandler(handler PodHandler) { c.podHandler.Store(&handler) }

// CallPodHandler passes a change to the PodHandler, if there is one.
func (c *Cluster) CallPodHandler(ctx context.Context, workload reader.Ref, pod *corev1.Pod) {
	if handler := c.podHandler.Load(); handler != nil {
		(*handler)(ctx, workload, pod)
	}
}

// HasPassedDeadline reports whether a workload is a Deployment whose current rollout has exceeded its progressDeadlineSeconds.
func (c *Cluster) HasPassedDeadline(ctx context.Context, namespace string, workload reader.Ref) (bool, error) {
	if workload.Kind != reader.DeploymentKind {
		return false, nil
	}

	var object unstructured.Unstructured
	if state, err := c.get(ctx, namespace, workload, findings.WorkloadKinds[workload.Kind], &object); state != reader.WorkloadExists {
		return false, err
	}
	var deployment appsv1.Deployment
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &deployment); err != nil {
		return false, err
	}

	observed := deployment.Status.ObservedGeneration
	isOutdated := observed != 0 && observed < deployment.Generation
	isExceeded := func(c appsv1.DeploymentCondition) bool { return c.Reason == "ProgressDeadlineExceeded" }
	return !isOutdated && slices.ContainsFunc(deployment.Status.Conditions, isExceeded), nil
}
