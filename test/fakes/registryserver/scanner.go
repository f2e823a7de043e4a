// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registryserver

import (
	"context"
	"errors"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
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
	fields["registry"], fields["os"] = map[string]any{"server": s.Host}, map[string]any{"family": image.OS}
	fields["artifact"] = map[string]any{"repository": artifact.Repository, "tag": artifact.Tag, "digest": artifact.Digest}
	return report
}

// ScanJobs writes the missing reports about the containers of a namespace's Jobs. Like Trivy Operator, it reports no tag for an image
// that is referenced by digest, and scans only one image of a Job, because the others wait in vain for the lock of Trivy's cache.
func (s *Server) ScanJobs(ctx context.Context, c client.Client, namespace string) error {
	var jobs batchv1.JobList
	errs := []error{c.List(ctx, &jobs, client.InNamespace(namespace))}
	for _, job := range jobs.Items {
		for _, container := range job.Spec.Template.Spec.Containers[:1] {
			repository, digest, _ := strings.Cut(strings.TrimPrefix(container.Image, s.Host+"/"), "@")
			report := s.Report(namespace, "Job", job.Name, container.Name, candorv1alpha1.Artifact{Repository: repository, Digest: digest})
			if report != nil {
				errs = append(errs, client.IgnoreAlreadyExists(c.Create(ctx, report)))
			}
		}
	}
	return errors.Join(errs...)
}
