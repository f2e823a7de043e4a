// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/reader"
)

// volumeSuffix follows the name of a volume that counts as a container. The name of a real container has no dot, so the two cannot collide.
const volumeSuffix = ".volume"

// ImageVolumes returns the volumes with which a pod mounts images.
func ImageVolumes(pod *corev1.Pod) []corev1.Volume {
	var volumes []corev1.Volume
	for _, volume := range pod.Spec.Volumes {
		if volume.Image != nil {
			volumes = append(volumes, volume)
		}
	}
	return volumes
}

// addImageVolumes counts each image that a pod mounts as a container that is not covered. It can hold programs, and no scanner reads it.
func (c *Checker) addImageVolumes(pod *corev1.Pod, workload reader.Ref) {
	for _, volume := range ImageVolumes(pod) {
		c.keepWorst(Container{
			Namespace: pod.Namespace, Kind: workload.Kind, Name: workload.Name, Container: volume.Name + volumeSuffix,
			Image: volume.Image.Reference, Cause: ImageVolume, Since: pod.CreationTimestamp.Time,
		})
	}
}
