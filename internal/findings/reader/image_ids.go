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

// RunningImages returns the images of those pods that have started and have a report. Terminating pods are ignored.
func (v View) RunningImages(pods []corev1.Pod) []RunningImage {
	var images []RunningImage
	for i := range pods {
		pod := &pods[i]
		id := imageID(containerStatus(pod, v.id.Container))
		if id == "" || !v.isActive(pod) || pod.DeletionTimestamp != nil {
			continue
		}
		image, _ := containerImage(pod, v.id.Container)
		subjects := []Ref{{PodKind, pod.Name}, ControllerOf(pod), {v.id.Kind, v.id.Name}}
		for _, report := range v.parts {
			if report.Artifact.Tag == tagOf(image) && slices.Contains(subjects, Ref{report.Subject.Kind, report.Subject.Name}) {
				images = append(images, RunningImage{id, report.Artifact})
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
