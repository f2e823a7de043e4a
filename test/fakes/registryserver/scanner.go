// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registryserver

import (
	"context"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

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

// ScanJobs writes the missing reports about the containers of a namespace's Jobs. Like Trivy Operator, it reports no tag for an image
// that is referenced by digest, and scans only one image of a Job, because the others wait in vain for the lock of Trivy's cache.
func (s *Server) ScanJobs(ctx context.Context, c client.Client, namespace string) error {
	var jobs batchv1.JobList
	if err := c.List(ctx, &jobs, client.InNamespace(namespace)); err != nil {
		return err
	}
	for _, job := range jobs.Items {
		container := job.Spec.Template.Spec.Containers[0]
		host, image, _ := strings.Cut(container.Image, "/")
		repository, digest, _ := strings.Cut(image, "@")
		artifact := candorv1alpha1.Artifact{Registry: host, Repository: repository, Digest: digest}
		report := s.Report(namespace, "Job", job.Name, container.Name, artifact)
		if _, isScanned := s.scannedJobs.Load(job.UID); isScanned || report == nil {
			continue
		}
		if err := c.Create(ctx, report); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		s.scannedJobs.Store(job.UID, true)
	}
	return nil
}
