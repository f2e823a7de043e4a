// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxImageIDBytes is the maximum length of an image ID in a Finding.
const maxImageIDBytes = 160

// RunningImage is an image that a pod runs.
type RunningImage struct {
	// ID is the digest by which the node knows the image.
	ID string
	// Scanned is the image in the report about the pod's revision and tag.
	Scanned candorv1alpha1.Artifact
}

// StartedContainer is a container whose image a node has pulled.
type StartedContainer struct {
	Pod, Name string
	// Controller controls the pod.
	Controller   Ref
	Tag, ImageID string
}

// StartedContainers omits the pods that have finished or are terminating.
func StartedContainers(pods []corev1.Pod) []StartedContainer {
	var started []StartedContainer
	for i := range pods {
		pod := &pods[i]
		if hasFinished(pod) || pod.DeletionTimestamp != nil {
			continue
		}
		for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if id := imageID(status); id != "" {
				image, _ := containerImage(pod, status.Name)
				started = append(started, StartedContainer{pod.Name, status.Name, ControllerOf(pod), tagOf(image), id})
			}
		}
	}
	return started
}

// RunningImages returns the images of those containers that belong to the view and have a report.
func (v View) RunningImages(containers []StartedContainer) []RunningImage {
	var images []RunningImage
	for _, c := range containers {
		if c.Name != v.id.Container || !v.hasPod(c.Pod, c.Controller) {
			continue
		}
		subjects := []Ref{{PodKind, c.Pod}, c.Controller, {v.id.Kind, v.id.Name}}
		for _, report := range v.parts {
			if report.Artifact.Tag == c.Tag && slices.Contains(subjects, Ref{report.Subject.Kind, report.Subject.Name}) {
				images = append(images, RunningImage{c.ImageID, report.Artifact})
			}
		}
	}
	return images
}

// IsRebuilt reports whether the scanner has found another image under the tag of the previous one, and no longer reports on the latter.
func (v View) IsRebuilt(previous candorv1alpha1.Artifact) bool {
	return v.isTagMoved(previous) && !v.HasScanned(previous.Digest)
}

// EarlierImages returns the argument for CheckPods that lists a Finding's other images. After a rebuild, it includes the IDs by which the
// nodes know the former builds. spec must have evidence.
func (v View) EarlierImages(spec *candorv1alpha1.FindingSpec) []string {
	earlier := slices.Clip(spec.EarlierDigests)
	if !v.IsRebuilt(spec.Evidence.Artifact) {
		return earlier
	}
	for _, image := range spec.Tracking.ImageIDs {
		if !v.HasScanned(image.ScannedDigest) {
			earlier = append(earlier, image.ID)
		}
	}
	return earlier
}

// imageID returns the digest of a container's image, or that of the image's configuration if the node knows no other.
func imageID(status corev1.ContainerStatus) string {
	return findings.Clean(status.ImageID[strings.LastIndexByte(status.ImageID, '@')+1:], maxImageIDBytes)
}
