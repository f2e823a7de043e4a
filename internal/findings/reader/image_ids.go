// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxImageIDBytes is the maximum length of an image ID in a Finding.
const maxImageIDBytes = 160

// revisionScanTime is how long the report about a new revision can follow the start of its pods, which the same rollout causes.
const revisionScanTime = 10 * time.Minute

// RunningImage is an image that a pod runs.
type RunningImage struct {
	// ID is the digest by which the node knows the image.
	ID string
	// Scanned is the image in the report about the pod's revision and tag.
	Scanned candorv1alpha1.Artifact
	// IsScanned is true if the pod's status or spec has a digest that a report has too.
	IsScanned bool
	// IsPulledWithScan is true if the time of the pull shows that the pod has the scanned build of its tag, or a later one.
	IsPulledWithScan bool
	// IsIDAmbiguous is that of the StartedContainer.
	IsIDAmbiguous bool
}

// StartedContainer is a container whose image a node has pulled.
type StartedContainer struct {
	Pod, Name  string
	PodCreated time.Time
	// Controller controls the pod.
	Controller                 Ref
	Tag, PinnedDigest, ImageID string
	// Pulled is a time after which the node asked the registry for the tag. It is zero if the node may have used its own copy.
	Pulled time.Time
	// IsIDAmbiguous is true if ImageID equals the scanner's digest only by chance, or never.
	IsIDAmbiguous bool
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
				started = append(started, StartedContainer{
					Pod: pod.Name, Name: status.Name, PodCreated: pod.CreationTimestamp.Time, Controller: ControllerOf(pod),
					Tag: tagOf(image), PinnedDigest: pinnedDigest(image), ImageID: id, Pulled: pullTime(pod, status.Name),
					IsIDAmbiguous: isIDAmbiguous(status),
				})
			}
		}
	}
	return started
}

// isIDAmbiguous is true on CRI-O, which knows an image by the digests of its index and of its platform, and reports the one that sorts
// first. It is also true for an imported image, whose ID is the digest of its configuration.
func isIDAmbiguous(status corev1.ContainerStatus) bool {
	return strings.HasPrefix(status.ContainerID, "cri-o://") || !strings.Contains(status.ImageID, "@")
}

// Runs reports whether the container is known by its digest to run an image.
func (c StartedContainer) Runs(image candorv1alpha1.Artifact) bool {
	return image.Digest != "" && (c.ImageID == image.Digest || c.PinnedDigest == image.Digest)
}

// MayRun reports whether nothing in the Pod's spec rules out an image. Another ImageID does not, because a node can know an image by another
// digest than the scanner.
func (c StartedContainer) MayRun(image candorv1alpha1.Artifact) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	namesAnother := differ(c.Tag, image.Tag) || differ(c.PinnedDigest, image.Digest)
	return c.Runs(image) || !namesAnother
}

// SelectContainers returns those containers that belong to the view, and to a revision that counts.
func (v View) SelectContainers(containers []StartedContainer) []StartedContainer {
	return slices.DeleteFunc(slices.Clone(containers), func(c StartedContainer) bool {
		isWorkload := v.id.Kind == PodKind && v.id.Name == c.Pod
		counts := isWorkload || v.controllers[c.Controller]
		return c.Name != v.id.Container || !counts
	})
}

func pullTime(pod *corev1.Pod, container string) time.Time {
	alwaysPulls := func(c corev1.Container) bool { return c.Name == container && c.ImagePullPolicy == corev1.PullAlways }
	if pod.Status.StartTime == nil || !slices.ContainsFunc(slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers), alwaysPulls) {
		return time.Time{}
	}
	return pod.Status.StartTime.Time
}

func (v View) isPulledWithScan(c StartedContainer, report findings.Report) bool {
	if c.Pulled.IsZero() || report.Updated.IsZero() || c.PinnedDigest != "" {
		return false
	}
	earliest := report.Updated
	if isAboutRevision := report.Subject.Kind != v.id.Kind; isAboutRevision {
		earliest = earliest.Add(-revisionScanTime)
	}
	return !c.Pulled.Before(earliest)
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
				images = append(images, RunningImage{
					ID: c.ImageID, Scanned: report.Artifact, IsIDAmbiguous: c.IsIDAmbiguous,
					IsScanned: v.HasScanned(c.ImageID) || v.HasScanned(c.PinnedDigest), IsPulledWithScan: v.isPulledWithScan(c, report),
				})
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
