// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"path"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// Environment returns the end of a title, such as " in apps/prod (east)". Different files mean different pull requests, so the edited
// file tells environments apart. root lists the repository's root, and cluster can be empty.
func Environment(found manifest.Result, root []render.Entry, cluster string) string {
	var text string
	file := found.Places[0].File
	if location := locate(file); location != "." && !isOnlyEnvironment(file, root) {
		segments := strings.Split(location, "/")
		for i := range segments {
			segments[i] = plain(segments[i])
		}
		text = " in " + strings.Join(segments, "/")
	}
	isNamed := slices.Contains(strings.Split(file, "/"), cluster)
	if cluster != "" && !isNamed && !found.IsShared {
		text += " (" + plain(cluster) + ")"
	}
	return text
}

// locate omits a file's name if Kustomize or Helm prescribes it.
func locate(file string) string {
	switch strings.TrimSuffix(path.Base(file), path.Ext(file)) {
	case "kustomization", "values", "Chart":
		return path.Dir(file)
	default:
		return file
	}
}

// isOnlyEnvironment reports whether the repository is too flat to have a file for each environment.
func isOnlyEnvironment(file string, root []render.Entry) bool {
	directories := 0
	for _, e := range root {
		if e.IsDir && !strings.HasPrefix(e.Name, ".") {
			directories++
		}
	}
	isValuesVariant := strings.Contains(path.Base(locate(file)), "values")
	return directories <= 1 && strings.Count(file, "/") <= 1 && !isValuesVariant
}
