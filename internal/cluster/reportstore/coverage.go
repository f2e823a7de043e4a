// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// Coverage is the result of CheckCoverage.
type Coverage struct {
	Containers []coverage.Container
	// NewestPod is the latest creation time of the Pods.
	NewestPod time.Time
	// Shared has a key for each digest without a current report of its own. The values are the reports about it in all namespaces.
	Shared map[string][]findings.Report
}

// CheckCoverage lists the Pods and CronJobs of a namespace, or of all if it is empty, and compares them with the reports. It sets the
// checker's Cluster.
func (c *Cluster) CheckCoverage(ctx context.Context, namespace string, checker coverage.Checker) (Coverage, error) {
	result, cached := Coverage{Shared: map[string][]findings.Report{}}, newCheckCache(c)
	checker.Cluster = cached
	err := c.visitAllPods(ctx, namespace, func(pods []corev1.Pod) error {
		for i := range pods {
			if created := pods[i].CreationTimestamp.Time; created.After(result.NewestPod) {
				result.NewestPod = created
			}
		}
		return checker.Add(ctx, pods)
	})
	if err != nil {
		return Coverage{}, err
	}
	result.Containers = checker.Containers()
	for key, reports := range cached.images {
		result.Shared[key.digest] = append(result.Shared[key.digest], reports...)
	}
	return result, nil
}

// visitAllPods passes a namespace's Pods to visit, page by page, and then those that its CronJobs are going to start.
func (c *Cluster) visitAllPods(ctx context.Context, namespace string, visit func([]corev1.Pod) error) error {
	for page, isLast := "", false; !isLast; {
		var pods corev1.PodList
		if err := c.live.List(ctx, &pods, client.InNamespace(namespace), client.Limit(podPageSize), client.Continue(page)); err != nil {
			return fmt.Errorf("listing the pods in namespace %s: %w", namespace, err)
		}
		if err := visit(pods.Items); err != nil {
			return err
		}
		page, isLast = pods.Continue, pods.Continue == ""
	}
	for page, isLast := "", false; !isLast; {
		var cronJobs batchv1.CronJobList
		if err := c.live.List(ctx, &cronJobs, client.InNamespace(namespace), client.Limit(podPageSize), client.Continue(page)); err != nil {
			return fmt.Errorf("listing the CronJobs in namespace %s: %w", namespace, err)
		}
		if err := visit(coverage.PlannedPods(cronJobs.Items...)); err != nil {
			return err
		}
		page, isLast = cronJobs.Continue, cronJobs.Continue == ""
	}
	return nil
}

// checkCache implements coverage.Cluster. It reads a pod template or an image's reports once for each check, instead of once for each Pod.
type checkCache struct {
	*Cluster
	// templates holds the results of readTemplate.
	templates map[findings.Subject]map[string]string
	// images holds the results of ImageReports.
	images map[imageKey][]findings.Report
}

type imageKey struct{ provider, digest string }

func newCheckCache(cluster *Cluster) *checkCache {
	return &checkCache{Cluster: cluster, templates: map[findings.Subject]map[string]string{}, images: map[imageKey][]findings.Report{}}
}

// LacksContainer implements reader.Cluster.
func (c *checkCache) LacksContainer(ctx context.Context, namespace string, resource reader.Ref, container string) (bool, error) {
	images, err := c.readTemplate(ctx, namespace, resource)
	_, exists := images[container]
	return len(images) > 0 && !exists, err
}

// TemplateImage implements coverage.Cluster.
func (c *checkCache) TemplateImage(ctx context.Context, id findings.Identity, controller reader.Ref) (string, error) {
	images, err := c.readTemplate(ctx, id.Namespace, controller)
	return images[id.Container], err
}

// readTemplate maps the containers in a resource's pod template to their images. The result is empty if the template is unknown.
func (c *checkCache) readTemplate(ctx context.Context, namespace string, resource reader.Ref) (map[string]string, error) {
	key := findings.Subject{Namespace: namespace, Kind: resource.Kind, Name: resource.Name}
	if images, isKnown := c.templates[key]; isKnown {
		return images, nil
	}

	images := map[string]string{}
	pod, exists, err := c.ReadPodSpec(ctx, namespace, resource)
	if exists {
		for _, container := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
			images[container.Name] = container.Image
		}
	}
	c.templates[key] = images
	return images, err
}

// ImageReports implements coverage.Cluster.
func (c *checkCache) ImageReports(reportType findings.ReportType, digest string) []findings.Report {
	key := imageKey{reportType.Provider, digest}
	if _, isKnown := c.images[key]; !isKnown {
		c.images[key] = c.Pool.DescribeImage(key.provider, digest)
	}
	return c.images[key]
}
