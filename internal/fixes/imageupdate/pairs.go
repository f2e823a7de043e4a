// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// A scan names each of its images like a container, because Candor requests a scan from Trivy Operator with a Job that has the image.

// CurrentContainer is the name of the container for the running image.
const CurrentContainer = "current"

// Pair names the containers for two images that a verdict compares.
type Pair struct{ Current, Candidate string }

// Pairs returns the images that c's verdict compares, in the order of Changes. The result is empty if c is judged without a scan,
// because an image lacks a required platform, the registry does not serve it, or a chart version lists no changed image. A candidate
// with pairs is not always scanned: PlanScan decides that.
func Pairs(c candorv1alpha1.Candidate) []Pair {
	if c.MissingPlatforms != "" || IsUnpublished(&c) || IsUnavailable(c) || slices.ContainsFunc(c.Companions, isUnpublished) {
		return nil
	}

	pairs := []Pair{{CurrentContainer, ContainerFor(c)}}
	changes := c.Companions
	if c.Chart != nil { // a chart lists each image that it changes, so the running one needs no pair of its own
		pairs = nil
		changes = c.Chart.Images
	}
	for _, change := range changes {
		pairs = append(pairs, Pair{containerForImage(change.From), containerForImage(change.To)})
	}
	return pairs
}

// containerForImage returns the name of the container for a companion or an image of a chart.
func containerForImage(image candorv1alpha1.Artifact) string {
	return "image-" + Hash(Reference(image))[:8]
}

// ContainerFor returns the name of the container for a candidate.
func ContainerFor(c candorv1alpha1.Candidate) string { return "candidate-" + Hash(c.Digest)[:8] }
