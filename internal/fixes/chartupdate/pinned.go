// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"path"

	"k8s.io/apimachinery/pkg/util/sets"
)

// These are the limits of status.registryCheck.pinnedRepositories.
const maxPinned, maxPinnedLength = 16, 512

// ListPinned returns the repositories of the new images that each of the versions sets by digest. A chart often pins a tag that moves, such
// as latest.
func ListPinned(versions []Candidate) []string {
	pinned, unpinned := sets.New[string](), sets.New[string]()
	for _, version := range versions {
		for _, change := range version.Changes {
			repository := path.Join(change.To.Registry, change.To.Repository)
			if change.To.Digest != "" && len(repository) <= maxPinnedLength {
				pinned.Insert(repository)
			} else {
				unpinned.Insert(repository)
			}
		}
	}

	list := sets.List(pinned.Difference(unpinned))
	return list[:min(len(list), maxPinned)]
}
