// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"path"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// nameFixingImage returns the image of the newest revision. The result is empty if the reports are not about images.
func (s *step) nameFixingImage() string {
	reports := s.Reports()
	if len(reports) == 0 || s.spec.Evidence == nil {
		return ""
	}
	return nameImage(reports[len(reports)-1].Artifact, s.spec.Evidence.Artifact)
}

// nameImage returns an image's name for people. It has the digest only if the tag does not distinguish the image from the other one.
func nameImage(image, other candorv1alpha1.Artifact) string {
	if image.Repository == "" {
		return ""
	}

	name := imagename.Shorten(path.Join(image.Registry, image.Repository))
	if image.Tag != "" {
		name += ":" + image.Tag
	}

	needsDigest := image.Tag == "" || hasSameName(image, other)
	if needsDigest && image.Digest != "" {
		name += "@" + image.Digest
	}
	return name
}

func hasSameName(a, b candorv1alpha1.Artifact) bool {
	return a.Tag != "" && a.Tag == b.Tag && a.Repository == b.Repository
}
