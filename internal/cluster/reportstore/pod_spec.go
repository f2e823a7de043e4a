// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// ReadPodSpec reads a pod's spec or a workload's pod template from the API server, with the labels and annotations of the resource itself.
// The boolean is false if the resource does not exist or cannot be read.
func (c *Cluster) ReadPodSpec(ctx context.Context, namespace string, resource reader.Ref) (corev1.PodTemplateSpec, bool, error) {
	var object unstructured.Unstructured
	var pod corev1.PodTemplateSpec
	if state, err := c.get(ctx, namespace, resource, findings.WorkloadKinds[resource.Kind], &object); state != reader.WorkloadExists {
		return pod, false, err
	}
	pod.Labels, pod.Annotations = object.GetLabels(), object.GetAnnotations()
	fields := object.Object
	for _, field := range []string{"spec", "jobTemplate", "spec", "template", "spec"} { // a pod has only the first, and a CronJob has all
		if nested, ok := fields[field].(map[string]any); ok {
			fields = nested
		}
	}
	isValid := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &pod.Spec) == nil
	return pod, isValid && len(pod.Spec.Containers) > 0, nil
}

// LacksContainer implements reader.Cluster.
func (c *Cluster) LacksContainer(ctx context.Context, namespace string, resource reader.Ref, container string) (bool, error) {
	pod, exists, err := c.ReadPodSpec(ctx, namespace, resource)
	isContainer := func(other corev1.Container) bool { return other.Name == container }
	return exists && !slices.ContainsFunc(slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers), isContainer), err
}
