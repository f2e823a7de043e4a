// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// matchesImage reports whether any of an image's names matches any of the patterns. The pattern "PREFIX/*" matches all names that start
// with "PREFIX/". Letter case and spaces around a pattern are ignored.
func matchesImage(patterns, names []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		pattern = strings.ToLower(strings.TrimSpace(pattern))
		prefix, isPrefix := strings.CutSuffix(pattern, "*")
		return slices.ContainsFunc(names, func(name string) bool {
			return name == pattern || isPrefix && strings.HasSuffix(prefix, "/") && strings.HasPrefix(name, prefix)
		})
	})
}

// imageNames returns the lowercase names by which users can refer to the given image. Users can omit the registry and, for Docker Hub
// images, the "library/" prefix.
func imageNames(image candorv1alpha1.Artifact) []string {
	if image.Repository == "" {
		return nil
	}
	image.Registry, image.Repository = strings.ToLower(image.Registry), strings.ToLower(image.Repository)
	repositories, registries := []string{image.Repository}, []string{image.Registry}
	if imagename.IsDockerHub(image.Registry) {
		registries = imagename.DockerHubHosts
		if short, isOfficial := strings.CutPrefix(image.Repository, "library/"); isOfficial {
			repositories = append(repositories, short)
		}
	}
	names := slices.Clone(repositories)
	for _, registry := range registries {
		for _, repository := range repositories {
			if registry != "" {
				names = append(names, registry+"/"+repository)
			}
		}
	}
	return names
}
