// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// CheckPods returns a Gap if one of the workload's pods runs an image that the reports do not describe. Pods of other workloads are
// ignored. previous is the image in the existing Finding, and earlier lists the digests of its other images.
//
// A pod with a scanned tag and an unknown digest is a Gap only if needsProof is true and the tag is the previous one and was not rebuilt,
// because a runtime can report other digests than the scanner. RunningImages has the remaining evidence about such a pod.
func (v View) CheckPods(
	reportType findings.ReportType, pods []corev1.Pod, previous candorv1alpha1.Artifact, needsProof bool, earlier ...string,
) *Gap {
	var gap *Gap
	isTagMoved := v.isTagMoved(previous)
	for i := range pods {
		pod := &pods[i]
		image, hasContainer := containerImage(pod, v.id.Container)
		isTerminating := pod.DeletionTimestamp != nil
		if !v.isActive(pod) || isTerminating && !isTagMoved || v.id.Container != "" && !hasContainer {
			continue
		}
		ref, status := Ref{PodKind, pod.Name}, containerStatus(pod, v.id.Container)
		_, digest, _ := strings.Cut(status.ImageID, "@") // an ID without a repository is the digest of the image's configuration
		id := imageID(status)
		isFormerImage := id == previous.Digest || slices.Contains(earlier, id)
		switch {
		case v.IsContainerRemoved:
			return &Gap{IsStillRunning: true, Message: fmt.Sprintf("%s still has the container. Complete the rollout.", ref)}
		case v.HasScanned(digest) || v.HasScanned(pinnedDigest(image)):
		case isTagMoved && (isTerminating || status.ImageID == ""): // the next container can start from the node's copy of the tag
			gap = cmp.Or(gap, &Gap{Message: fmt.Sprintf(
				"%s is starting or terminating, and nodes can still have the tag's previous image. Check that the pods start.", ref)})
		case id != "" && isFormerImage && v.HasDigests():
			return &Gap{IsStillRunning: true, Message: fmt.Sprintf(
				"%s still runs the image %s, but the scanner reported on another image. Complete the rollout, or deploy the image by digest.",
				ref, id)}
		case v.HasPodRevisions && !slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Subject.Name == pod.Name }):
			gap = cmp.Or(gap, missingReport(reportType, ref))
		case v.lacksTag(tagOf(image)): // a different tag is evidence even without digests, but an equal tag is not
			unscanned := &Gap{IsStillRunning: !needsProof || tagOf(image) == previous.Tag, Message: fmt.Sprintf(
				"%s runs the tag %s, but the scanner reported on another tag. Complete or revert the rollout.", ref, tagOf(image))}
			if unscanned.IsStillRunning {
				return unscanned
			}
			gap = cmp.Or(gap, unscanned)
		case reportType.Class == findings.ClassVulnerability && v.IsRebuilt(previous) && usesTag(image, previous.Tag):
			// The digest alone decides nothing, so the caller must consult RunningImages.
		case needsProof && digest != "" && v.HasDigests() && !v.hasNewScannedTag(image, previous):
			gap = cmp.Or(gap, UnknownBuild(ref.String(), digest))
		}
	}
	return gap
}

// UnknownBuild returns the gap for a pod that runs an unknown digest. A restart is no remedy, because the node can reuse its copy.
func UnknownBuild(pod, digest string) *Gap {
	return &Gap{Message: fmt.Sprintf("%s runs the image %s, which the scanner has not reported on. Deploy the scanned image by digest.", pod, digest)}
}

// CountReady counts the workload's pods in which the container works or has succeeded, and those in which it fails or is not ready yet.
func (v View) CountReady(pods []corev1.Pod) (ready, unready int) {
	for i := range pods {
		pod := &pods[i]
		if !v.isActive(pod) || pod.DeletionTimestamp != nil {
			continue
		}

		status := containerStatus(pod, v.id.Container)
		hasSucceeded := status.State.Terminated != nil && status.State.Terminated.ExitCode == 0
		switch {
		case status.Ready || hasSucceeded:
			ready++
		case status.State != corev1.ContainerState{}:
			unready++
		}
	}
	return ready, unready
}

// AddRunningPods maps each digest that the workload's container runs to the name of one of its pods. Pods without a known digest have the
// empty key.
func (v View) AddRunningPods(byDigest map[string]string, pods []corev1.Pod) {
	for i := range pods {
		pod := &pods[i]
		if _, hasContainer := containerImage(pod, v.id.Container); !v.isActive(pod) || v.id.Container != "" && !hasContainer {
			continue
		}
		digest := RunningDigest(pod, v.id.Container)
		byDigest[digest] = cmp.Or(byDigest[digest], pod.Name)
	}
}

// RunningDigest returns the digest of the image that a container runs. The result is empty if the digest is unknown, or if the pod has
// finished or is terminating. A resolution does not wait for terminating pods, so they must not undo it.
func RunningDigest(pod *corev1.Pod, container string) string {
	if pod.DeletionTimestamp != nil || hasFinished(pod) {
		return ""
	}
	_, digest, _ := strings.Cut(containerStatus(pod, container).ImageID, "@")
	return digest
}

// Digests returns the digests that identify a container's image: the one that runs, and the one in the pod's spec. Both can be missing.
func Digests(pod *corev1.Pod, container string) []string {
	image, _ := containerImage(pod, container)
	digests := slices.Compact([]string{RunningDigest(pod, container), pinnedDigest(image)})
	return slices.DeleteFunc(digests, func(digest string) bool { return digest == "" })
}

// HasImage reports whether a node has pulled a container's image.
func HasImage(pod *corev1.Pod, container string) bool {
	return containerStatus(pod, container).ImageID != ""
}

func hasFinished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// isActive reports whether pod belongs to the workload and has not finished.
func (v View) isActive(pod *corev1.Pod) bool {
	return v.hasPod(pod.Name, ControllerOf(pod)) && !hasFinished(pod)
}

func (v View) hasPod(name string, controller Ref) bool {
	_, isControlled := v.controllers[controller]
	return isControlled || v.id.Kind == PodKind && v.id.Name == name
}

// isTagMoved reports whether the scanner found another digest under the tag of the previous image.
func (v View) isTagMoved(previous candorv1alpha1.Artifact) bool {
	return previous.Tag != "" && previous.Digest != "" && slices.ContainsFunc(v.parts, func(r findings.Report) bool {
		return r.Artifact.Tag == previous.Tag && r.Artifact.Digest != "" && r.Artifact.Digest != previous.Digest
	})
}

// HasImages reports whether the reports identify the images that were scanned.
func (v View) HasImages() bool { return v.HasDigests() || v.hasTags() }

func (v View) hasTags() bool {
	return slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Artifact.Tag != "" })
}

func (v View) lacksTag(tag string) bool {
	return tag != "" && v.hasTags() && !slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Artifact.Tag == tag })
}

// HasDigests reports whether one of the reports names the digest of its image.
func (v View) HasDigests() bool {
	return slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Artifact.Digest != "" })
}

// HasScanned reports whether one of the reports is about the image with the given digest.
func (v View) HasScanned(digest string) bool {
	return digest != "" && slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Artifact.Digest == digest })
}

// Describes reports whether the reports can be about an image in a pod template. The result is true for an empty image.
func (v View) Describes(image string) bool {
	if digest := pinnedDigest(image); digest != "" && v.HasDigests() {
		return v.HasScanned(digest)
	}
	return image == "" || !v.lacksTag(tagOf(image))
}

// hasNewScannedTag reports whether an image's tag was scanned and replaces the previous one. The tag is the only evidence if a node knows
// the image by another digest than the scanner, as after an import, with a mirror, or for one platform of several.
func (v View) hasNewScannedTag(image string, previous candorv1alpha1.Artifact) bool {
	if pinnedDigest(image) != "" { // the scanner would have reported this digest
		return false
	}
	tag := tagOf(image)
	return tag != previous.Tag && slices.ContainsFunc(v.parts, func(r findings.Report) bool { return r.Artifact.Tag == tag })
}

// usesTag reports whether an image reference leaves the choice of a build to the given tag.
func usesTag(image, tag string) bool { return tagOf(image) == tag && pinnedDigest(image) == "" }

// tagOf returns the tag in an image reference. The result is empty if the reference has only a digest.
func tagOf(image string) string {
	if _, tag, digest := imagename.Split(image); tag != "" || digest != "" {
		return tag
	}
	return "latest"
}

func pinnedDigest(image string) string {
	_, _, digest := imagename.Split(image)
	return digest
}

func containerImage(pod *corev1.Pod, name string) (string, bool) {
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			if containers[i].Name == name {
				return containers[i].Image, true
			}
		}
	}
	return "", false
}

func containerStatus(pod *corev1.Pod, name string) corev1.ContainerStatus {
	for _, statuses := range [][]corev1.ContainerStatus{pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses} {
		for i := range statuses {
			if statuses[i].Name == name {
				return statuses[i]
			}
		}
	}
	return corev1.ContainerStatus{}
}
