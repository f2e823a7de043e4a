// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"path"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// RepositoryOf returns the registry and repository of the image that evidence names, or "" if there is none. evidence can be nil.
func RepositoryOf(evidence *candorv1alpha1.Evidence) string {
	if evidence == nil || evidence.Artifact.Repository == "" {
		return ""
	}
	return path.Join(evidence.Artifact.Registry, evidence.Artifact.Repository)
}
