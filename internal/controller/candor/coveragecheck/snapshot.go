// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/pool"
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
	cluster := newCheckCache(r.Cluster)
	checker := coverage.Checker{Cluster: cluster, Types: scanners, Findings: map[findings.Identity]*candorv1alpha1.Finding{}, Now: now}
	for _, f := range all {
		switch {
		case !findings.IsManaged(f):
		case f.Spec.Source.Provider == coverage.Provider:
			s.findings[findings.IdentityOf(f)] = f
		default:
			checker.Findings[findings.IdentityOf(f)] = f
		}
	}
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
	s.containers, s.wantedDigests = checker.Containers(), cluster.wantedDigests
	s.nextExpiry, err = r.findNextExpiry(ctx, namespace, scanners, cluster.sharedReports, now)
	return s, err
}

// findNextExpiry returns the time at which the next of a namespace's reports or of the shared ones is outdated, or zero.
func (r *Reconciler) findNextExpiry(
	ctx context.Context, namespace string, scanners findings.ReportTypes, shared []*pool.Report, now time.Time,
) (time.Time, error) {
	all := slices.Clone(shared)
	for _, scanner := range scanners {
		reports, err := r.Cluster.List(ctx, scanner, toolscache.NamespaceIndex, namespace)
		if err != nil {
			return time.Time{}, err
		}
		all = append(all, reports...)
	}
	var next time.Time
	for _, report := range all {
		if expiry := report.Updated().Add(coverage.MaxAge + time.Second); expiry.After(now) {
			next = earliest(next, expiry)
		}
	}
	return next, nil
}
