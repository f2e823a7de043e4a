// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

func isKustomization(file string) bool {
	return slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization"}, path.Base(file))
}

// readIncludes returns the paths of the files and directories that a kustomization includes.
func readIncludes(file string, root *yaml.Node) []string {
	var paths []string
	for _, key := range []string{"resources", "bases", "components", "patchesStrategicMerge", "patches"} {
		if list := lookUp(root, key); list != nil {
			for _, item := range list.node.Content {
				if name := item.Value + text(item, "path"); name != "" {
					paths = append(paths, path.Join(path.Dir(file), name))
				}
			}
		}
	}
	return paths
}

// excludeOverridden excludes the places whose image a kustomization replaces, because editing them would have no effect. The includes
// are keyed by the directory of each kustomization.
func excludeOverridden(places []Place, includes map[string][]string) {
	for _, override := range slices.Clone(places) {
		if override.overrides == "" || override.Exclusion != "" || override.Image.Version() == "" {
			continue
		}
		included := slices.Clone(includes[path.Dir(override.File)])
		for i := 0; i < len(included); i++ {
			for _, next := range includes[included[i]] {
				if !slices.Contains(included, next) {
					included = append(included, next)
				}
			}
		}
		for i, p := range places {
			isIncluded := slices.ContainsFunc(included, func(name string) bool {
				return name == p.File || name == path.Dir(p.File) && isKustomization(p.File)
			})
			// Kustomize does not change Helm values, which have no resource or are part of another tool's resource.
			isAffected := p.container != nil || p.overrides != "" || strings.HasSuffix(p.YAMLPath, "].image")
			if p.File != override.File && isIncluded && isAffected && isSameRepository(p.Image.Repository, override.overrides) {
				places[i].Exclusion = "overridden by " + override.File
			}
		}
	}
}
