// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// podPageSize is the maximum number of Pods in memory.
const podPageSize = 100

// readSnapshot compares a namespace's Pods with the scanners' reports. Without a scanner, it makes no request and the result is empty.
func (r *Reconciler) readSnapshot(ctx context.Context, namespace string, scanners findings.ReportTypes, now time.Time) (snapshot, error) {
	s := snapshot{findings: map[findings.Identity]*candorv1alpha1.Finding{}}
	all, err := cache.ListFindings(ctx, r.Client, namespace, client.DisableReadYourWritesConsistency)
	if err != nil || len(scanners) == 0 {
		return s, err
	}
	for _, f := range all {
		if f.Spec.Source.Provider == coverage.Provider && findings.IsManaged(f) {
			s.findings[findings.IdentityOf(f)] = f
		}
	}
	checker := coverage.Checker{Cluster: templateCache{r.Cluster, map[findings.Subject]bool{}}, Types: scanners, Now: now}
	for page := ""; ; {
		var pods corev1.PodList
		if err := r.APIReader.List(ctx, &pods, client.InNamespace(namespace), client.Limit(podPageSize), client.Continue(page)); err != nil {
			return s, fmt.Errorf("listing the pods in namespace %s: %w", namespace, err)
		}
		if err := checker.Add(ctx, pods.Items); err != nil {
			return s, err
		}
		for i := range pods.Items {
			s.newestPod = later(s.newestPod, pods.Items[i].CreationTimestamp.Time)
		}
		page = pods.Continue
		if page == "" {
			break
		}
	}
	s.containers = checker.Containers()
	s.nextExpiry, err = r.findNextExpiry(ctx, namespace, scanners, now)
	return s, err
}

// findNextExpiry returns the time at which the next of a namespace's reports is outdated, or zero.
func (r *Reconciler) findNextExpiry(ctx context.Context, namespace string, scanners findings.ReportTypes, now time.Time) (time.Time, error) {
	var next time.Time
	for _, scanner := range scanners {
		reports, err := r.Cluster.List(ctx, scanner, toolscache.NamespaceIndex, namespace)
		if err != nil {
			return time.Time{}, err
		}
		for _, report := range reports {
			if expiry := report.Updated().Add(coverage.MaxAge + time.Second); expiry.After(now) {
				next = earliest(next, expiry)
			}
		}
	}
	return next, nil
}

// templateCache reads a pod template once for each check, instead of once for each Pod.
type templateCache struct {
	reader.Cluster
	lacks map[findings.Subject]bool
}

// LacksContainer implements reader.Cluster.
func (c templateCache) LacksContainer(ctx context.Context, namespace string, resource reader.Ref, container string) (bool, error) {
	key := findings.Subject{Namespace: namespace, Kind: resource.Kind, Name: resource.Name, Container: container}
	if lacks, isKnown := c.lacks[key]; isKnown {
		return lacks, nil
	}
	lacks, err := c.Cluster.LacksContainer(ctx, namespace, resource, container)
	c.lacks[key] = lacks
	return lacks, err
}
