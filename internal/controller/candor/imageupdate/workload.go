// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// maxPinChecks is the maximum number of workloads that Candor reads to find out whether an image is pinned.
const maxPinChecks = 10

// workload is a resource that runs an ImageUpdate's image. It is zero if the resource does not exist or cannot be read.
type workload struct {
	reader.Ref
	pod       corev1.PodTemplateSpec
	container string
}

// imageIn returns the image that a pod sets for the workload's container, or an empty string.
func (w workload) imageIn(pod corev1.PodSpec) string {
	for _, container := range slices.Concat(pod.Containers, pod.InitContainers) {
		if container.Name == w.container {
			return container.Image
		}
	}
	return ""
}

// workloadReader reads the pod templates of the workloads that run an image.
type workloadReader struct{ *Sources }

func (r workloadReader) read(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, container candorv1alpha1.AffectedContainer,
) (workload, error) {
	resource := reader.Ref{Kind: container.Kind, Name: container.Name}
	if _, hasTemplate := findings.WorkloadKinds[resource.Kind]; !hasTemplate {
		report, err := r.readRunningReport(ctx, u, container, u.Spec.Image)
		if err != nil || report == nil {
			return workload{}, err
		}
		resource = reader.Ref{Kind: report.Subject.Kind, Name: report.Subject.Name}
	}
	pod, exists, err := r.Cluster.ReadPodSpec(ctx, u.Namespace, resource)
	if !exists {
		return workload{}, err
	}
	return workload{resource, pod, container.Container}, err
}

// readFirst returns the first workload that still exists. Searches and scans use its credentials and annotations.
func (r workloadReader) readFirst(ctx context.Context, u *candorv1alpha1.ImageUpdate) (workload, error) {
	for _, container := range u.Spec.Containers {
		if w, err := r.read(ctx, u, container); w.Name != "" || err != nil {
			return w, err
		}
	}
	return workload{}, nil
}

// isPinned reports whether a workload refers to the image by both its tag and a digest. The scanner reports a digest in either case.
func (r workloadReader) isPinned(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	if u.Spec.Image.Tag == "" || u.Spec.Image.Digest == "" {
		return false, nil
	}
	// The previous result stands while no workload can be read, such as during a rescan.
	needsRestart := u.Status.Advice != nil && u.Status.Advice.Action == candorv1alpha1.AdviceRestart
	wasPinned := imageupdate.KindOf(u) == candorv1alpha1.SearchTags && !needsRestart
	for _, container := range u.Spec.Containers[:min(len(u.Spec.Containers), maxPinChecks)] {
		w, err := r.read(ctx, u, container)
		if err != nil {
			return false, err
		}
		if strings.Contains(w.imageIn(w.pod.Spec), ":"+u.Spec.Image.Tag+"@") {
			return true, nil
		}
		wasPinned = wasPinned && w.Name == ""
	}
	return wasPinned, nil
}

// listPullSecrets returns the pull Secrets of the first workload. Those of its ServiceAccount, which Candor cannot read, appear in its pods.
func (r workloadReader) listPullSecrets(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]corev1.LocalObjectReference, error) {
	w, err := r.readFirst(ctx, u)
	references := w.pod.Spec.ImagePullSecrets
	if err != nil || len(references) > 0 || w.Name == "" || w.Kind == reader.PodKind {
		return references, err
	}
	err = r.Cluster.VisitPods(ctx, u.Namespace, w.Ref, func(pods []corev1.Pod) {
		for i := range pods {
			if len(references) == 0 && w.imageIn(pods[i].Spec) == w.imageIn(w.pod.Spec) {
				references = pods[i].Spec.ImagePullSecrets
			}
		}
	})
	return references, err
}

// findUnrendered returns a container that a rendered workload has only in the cluster, or nil. It skips Pods, to which webhooks add
// containers, and Jobs, which can be from earlier versions.
func (r workloadReader) findUnrendered(
	ctx context.Context, namespace string, rendered []chartupdate.Container,
) (*chartupdate.Container, error) {
	names := map[reader.Ref][]string{}
	var workloads []reader.Ref
	for _, c := range rendered {
		_, hasTemplate := findings.WorkloadKinds[c.Kind]
		if !hasTemplate || c.Kind == reader.PodKind || c.Kind == jobKind || c.Namespace != namespace {
			continue
		}
		ref := reader.Ref{Kind: c.Kind, Name: c.Workload}
		if names[ref] == nil {
			workloads = append(workloads, ref)
		}
		names[ref] = append(names[ref], c.Name)
	}
	for _, ref := range workloads {
		pod, _, err := r.Cluster.ReadPodSpec(ctx, namespace, ref)
		if err != nil {
			return nil, err
		}
		for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
			if !slices.Contains(names[ref], c.Name) {
				return &chartupdate.Container{Kind: ref.Kind, Workload: ref.Name, Name: c.Name}, nil
			}
		}
	}
	return nil, nil
}
