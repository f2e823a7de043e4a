// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Containers returns the images to compare, keyed by container name. The result is empty if no candidate needs a scan.
func Containers(u *candorv1alpha1.ImageUpdate) map[string]candorv1alpha1.Artifact {
	images := map[string]candorv1alpha1.Artifact{}
	for _, c := range u.Status.Candidates {
		changes := imageupdate.Changes(u.Spec.Image, c)
		for i, pair := range imageupdate.Pairs(c) {
			images[pair.Current] = changes[i].From
			images[pair.Candidate] = changes[i].To
		}
	}
	return images
}

// ContainersFor returns the distinct containers that the candidates with the given indexes need.
func ContainersFor(u *candorv1alpha1.ImageUpdate, indexes []int) []string {
	containers := sets.New[string]()
	for _, i := range indexes {
		for _, pair := range imageupdate.Pairs(u.Status.Candidates[i]) {
			containers.Insert(pair.Current, pair.Candidate)
		}
	}
	return sets.List(containers)
}

// CandidatesOf returns the containers that are compared with that of a running image. The result is empty for any other container.
func CandidatesOf(u *candorv1alpha1.ImageUpdate, container string) []string {
	var candidates []string
	for _, c := range u.Status.Candidates {
		for _, pair := range imageupdate.Pairs(c) {
			if pair.Current == container {
				candidates = append(candidates, pair.Candidate)
			}
		}
	}
	return candidates
}
