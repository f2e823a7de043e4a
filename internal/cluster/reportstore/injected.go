// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// IsInjected reports whether a CronJob stands for injected containers, and a Pod in any namespace runs one of the digests.
func (c *Cluster) IsInjected(ctx context.Context, namespace string, cronJob reader.Ref, digests []string) (bool, error) {
	var object metav1.PartialObjectMetadata
	if _, err := c.get(ctx, namespace, cronJob, findings.WorkloadKinds[cronJob.Kind], &object); err != nil || !coverage.IsStandIn(&object) {
		return false, err
	}

	hasDigest := func(container reader.StartedContainer) bool {
		return slices.Contains(digests, container.ImageID) || slices.Contains(digests, container.PinnedDigest)
	}
	isRunning := false
	err := c.listPods(ctx, metav1.NamespaceAll, func(pods []corev1.Pod) {
		isRunning = isRunning || slices.ContainsFunc(reader.StartedContainers(pods), hasDigest)
	})
	return isRunning, err
}
