// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package jobscanner stands in for Trivy Operator when it scans Candor's Jobs. It is separate from registryserver, so that tests without
// a cluster do not link client-go.
package jobscanner

import (
	"context"
	"strings"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

// scannedJobs has the UIDs of the Jobs that have a report, so that polling Scan costs one request.
var scannedJobs sync.Map

// Scan writes the missing reports about the containers of a namespace's Jobs. Like Trivy Operator, it reports no tag for an image
// that is referenced by digest, and scans only one image of a Job, because the others wait in vain for the lock of Trivy's cache.
func Scan(ctx context.Context, c client.Client, registry *registryserver.Server, namespace string) error {
	var jobs batchv1.JobList
	if err := c.List(ctx, &jobs, client.InNamespace(namespace)); err != nil {
		return err
	}
	for _, job := range jobs.Items {
		container := job.Spec.Template.Spec.Containers[0]
		host, image, _ := strings.Cut(container.Image, "/")
		repository, digest, _ := strings.Cut(image, "@")
		artifact := candorv1alpha1.Artifact{Registry: host, Repository: repository, Digest: digest}
		report := registry.Report(namespace, "Job", job.Name, container.Name, artifact)
		if _, isScanned := scannedJobs.Load(job.UID); isScanned || report == nil {
			continue
		}
		if err := c.Create(ctx, report); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		scannedJobs.Store(job.UID, true)
	}
	return nil
}
