// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registryserver

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

// Report returns the VulnerabilityReport about a container that has a pushed image, or nil if the scan fails.
func (s *Server) Report(namespace, kind, name, container string, artifact candorv1alpha1.Artifact) *unstructured.Unstructured {
	s.mu.Lock()
	image, isPushed := s.images[artifact.Digest]
	s.mu.Unlock()
	if !isPushed || image.IsBroken {
		return nil
	}
	report := builder.VulnerabilityReport(namespace, kind, name, container, append([]any{}, image.Vulnerabilities...))
	fields := report.Object["report"].(map[string]any)
	fields["registry"], fields["os"] = map[string]any{"server": artifact.Registry}, map[string]any{"family": image.OS}
	fields["artifact"] = map[string]any{"repository": artifact.Repository, "tag": artifact.Tag, "digest": artifact.Digest}
	return report
}

// SetVulnerabilities changes the results of later scans of a pushed image, as an update of the scanner's database does.
func (s *Server) SetVulnerabilities(artifact candorv1alpha1.Artifact, entries []any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	image := s.images[artifact.Digest]
	image.Vulnerabilities = entries
	s.images[artifact.Digest] = image
}
