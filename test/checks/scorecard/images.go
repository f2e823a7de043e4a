// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	disconnectedAnnotation = "features.operators.openshift.io/disconnected"
	imageAnnotation        = "containerImage"
	relatedVariable        = "RELATED_IMAGE_"
	// proxyImage is the name of the image that the release file shared-page.yaml uses beside the manager's.
	proxyImage = "shared-page-proxy"
)

// checkImages checks that spec.relatedImages lists exactly the images that the bundle uses. Mirroring tools rely on this list and require
// digests. An unreleased image may use a tag instead, as long as the bundle does not claim to support disconnected clusters.
func checkImages(b *Bundle, n *notes) {
	used := map[string]bool{}
	for _, d := range b.strategy().DeploymentSpecs {
		pod := d.Spec.Template.Spec
		for _, c := range append(slices.Clone(pod.InitContainers), pod.Containers...) {
			for _, image := range containerImages(c) {
				used[image] = true
			}
		}
	}
	if image := b.CSV.Annotations[imageAnnotation]; !used[image] {
		n.errorf("the annotation %s contains the image %s, which no container uses", imageAnnotation, image)
	}
	pinned := true
	for _, related := range b.CSV.Spec.RelatedImages {
		if !used[related.Image] && related.Name != proxyImage {
			n.errorf("spec.relatedImages contains %s, which no container uses", related.Image)
		}
		delete(used, related.Image)
		if !strings.Contains(related.Image, "@sha256:") {
			pinned = false
			n.remarkf("%s has a tag instead of a digest. For a release, use a digest: make bundle IMG=…@sha256:…", related.Image)
		}
	}
	for image := range used {
		n.errorf("spec.relatedImages lacks %s", image)
	}
	switch claim := b.CSV.Annotations[disconnectedAnnotation]; {
	case claim == "true" && !pinned:
		n.errorf("the annotation %s is true, but an image has a tag, which mirrors do not support", disconnectedAnnotation)
	case claim != "true" && pinned:
		n.errorf("the annotation %s is %q, but all images have a digest", disconnectedAnnotation, claim)
	}
}

func containerImages(c corev1.Container) []string {
	found := []string{c.Image}
	for _, variable := range c.Env {
		if strings.HasPrefix(variable.Name, relatedVariable) {
			found = append(found, variable.Value)
		}
	}
	return found
}
