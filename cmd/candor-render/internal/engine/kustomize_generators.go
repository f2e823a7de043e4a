// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
)

// takeGenerators removes the selected generators from a kustomization, and returns them. One file can have several generators.
func (j *job) takeGenerators(directory string, k *types.Kustomization, isSelected func(resource) bool) []resource {
	var taken []resource
	var kept []string
	for _, entry := range k.Generators {
		generators := j.readGenerators(directory, entry)
		if !slices.ContainsFunc(generators, isSelected) {
			kept = append(kept, entry)
			continue
		}

		for _, g := range generators {
			if isSelected(g) {
				taken = append(taken, g)
			} else {
				kept = append(kept, string(encodeResources([]resource{g})))
			}
		}
	}

	k.Generators = kept
	return taken
}

// readGenerators parses an item of generators, which is a path or has the YAML itself. Kustomize reports an item that is not valid.
func (j *job) readGenerators(directory, entry string) []resource {
	content := []byte(entry)
	if !strings.Contains(entry, "\n") {
		content = j.read(path.Join(directory, entry)).Content
	}
	generators, _ := parseResources(content)
	return generators
}
