// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// podPageSize is the maximum number of Pods in memory.
const podPageSize = 100

// readSnapshot compares a namespace's Pods with the scanners' reports. Without a scanner, it makes no request and the result is empty.
func (r *Reconciler) readSnapshot(
	ctx context.Context, namespace string, policies []candorv1alpha1.SignalPolicy, scanners findings.ReportTypes, now time.Time,
) (snapshot, error) {
	s := snapshot{findings: map[findings.Identity]*candorv1alpha1.Finding{}, scannedBefore: sets.New[findings.Identity]()}
	all, err := cache.ListFindings(ctx, r.Client, namespace, client.DisableReadYourWritesConsistency)
	if err != nil || len(scanners) == 0 {
		return s, err
	}
	cluster := newCheckCache(r.Cluster)
	checker := coverage.Checker{Cluster: cluster, Types: scanners, Findings: map[findings.Identity]*candorv1alpha1.Finding{}, Now: now}
	for _, f := range all {
		id := findings.IdentityOf(f)
		switch {
		case !findings.IsManaged(f):
		case id.Provider == coverage.Provider:
			s.findings[id] = f
		case slices.Contains(scanners.Providers(), id.Provider):
			checker.Findings[id] = f
			id.Provider = ""
			s.scannedBefore.Insert(id)
		}
	}
	scanTimes, err := r.listScanTimes(ctx, namespace, scanners)
	s.isSkipped = len(scanTimes) == 0 && isSkippable(namespace, policies) && !r.expectsRescan(namespace, now)
	if err != nil || s.isSkipped {
		return s, err
	}
	err = r.visitPods(ctx, namespace, func(pods []corev1.Pod) error {
		for i := range pods {
			s.newestPod = later(s.newestPod, pods[i].CreationTimestamp.Time)
		}
		return checker.Add(ctx, pods)
	})
	if err != nil {
		return s, err
	}
	s.containers = checker.Containers()
	s.wantedDigests = cluster.wantedDigests()
	s.nextExpiry = findNextExpiry(append(scanTimes, cluster.scanTimes()...), now)
	return s, nil
}

// expectsRescan reports whether one of a namespace's reports has changed or was deleted within the grace period.
func (r *Reconciler) expectsRescan(namespace string, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return now.Before(r.namespaces[namespace].lastReportChange.Add(r.Grace))
}

// isSkippable reports whether a namespace belongs to the platform, and has no SignalPolicy of its own that asks for coverage.
func isSkippable(namespace string, policies []candorv1alpha1.SignalPolicy) bool {
	asksForCoverage := func(p candorv1alpha1.SignalPolicy) bool {
		return !policy.IsCluster(&p) && slices.Contains(p.Spec.Providers, coverage.Provider)
	}
	return coverage.IsPlatformNamespace(namespace) && !slices.ContainsFunc(policies, asksForCoverage)
}

// visitPods passes a namespace's Pods to visit, page by page, and then those that its CronJobs are going to start.
func (r *Reconciler) visitPods(ctx context.Context, namespace string, visit func([]corev1.Pod) error) error {
	for page, isLast := "", false; !isLast; {
		var pods corev1.PodList
		if err := r.APIReader.List(ctx, &pods, client.InNamespace(namespace), client.Limit(podPageSize), client.Continue(page)); err != nil {
			return fmt.Errorf("listing the pods in namespace %s: %w", namespace, err)
		}
		if err := visit(pods.Items); err != nil {
			return err
		}
		page, isLast = pods.Continue, pods.Continue == ""
	}
	for page, isLast := "", false; !isLast; {
		var cronJobs batchv1.CronJobList
		if err := r.APIReader.List(ctx, &cronJobs, client.InNamespace(namespace), client.Limit(podPageSize), client.Continue(page)); err != nil {
			return fmt.Errorf("listing the CronJobs in namespace %s: %w", namespace, err)
		}
		if err := visit(coverage.PlannedPods(cronJobs.Items...)); err != nil {
			return err
		}
		page, isLast = cronJobs.Continue, cronJobs.Continue == ""
	}
	return nil
}

// listScanTimes returns one time for each of the scanners' reports in a namespace.
func (r *Reconciler) listScanTimes(ctx context.Context, namespace string, scanners findings.ReportTypes) ([]time.Time, error) {
	var times []time.Time
	for _, scanner := range scanners {
		reports, err := r.Cluster.List(ctx, scanner, toolscache.NamespaceIndex, namespace)
		if err != nil {
			return nil, err
		}
		for _, report := range reports {
			times = append(times, report.Updated())
		}
	}
	return times, nil
}

// findNextExpiry returns the time at which the next of the scans is outdated, or zero.
func findNextExpiry(scanTimes []time.Time, now time.Time) time.Time {
	var next time.Time
	for _, scanned := range scanTimes {
		if expiry := scanned.Add(coverage.MaxAge + time.Second); expiry.After(now) {
			next = earliest(next, expiry)
		}
	}
	return next
}
