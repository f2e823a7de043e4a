// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestAnImageVolumeIsNotScanned(t *testing.T) {
	g, pod := NewWithT(t), newPod("web", "", "a")
	pod.Spec.Volumes = []corev1.Volume{
		{Name: "app", VolumeSource: corev1.VolumeSource{Image: &corev1.ImageVolumeSource{Reference: "shop/plugins:1.0"}}},
		{Name: "cache", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}},
	}

	basis := readBasis(t, pod, scannedAt(newReport("Pod", "web", xz), noon))
	g.Expect(basis.Containers).To(HaveLen(2))
	g.Expect(basis.Unscanned()).To(ConsistOf(And(
		HaveField("Container.Container", "app.volume"), HaveField("Image", "shop/plugins:1.0"), HaveField("Cause", coverage.ImageVolume))))
}
