// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// readSnapshot compares a namespace's Pods with the scanners' reports. Without a scanner, it makes no request and the result is empty.
func (r *Reconciler) readSnapshot(
	ctx context.Context, namespace string, policies []candorv1alpha1.SignalPolicy, scanners findings.ReportTypes, now time.Time,
) (snapshot, error) {
	s := snapshot{findings: map[findings.Identity]*candorv1alpha1.Finding{}, scannedRecently: sets.New[findings.Identity]()}
	all, err := cache.ListFindings(ctx, r.Client, namespace, client.DisableReadYourWritesConsistency)
	if err != nil || len(scanners) == 0 {
		return s, err
	}
	checker := coverage.Checker{Types: scanners, Findings: map[findings.Identity]*candorv1alpha1.Finding{}, Now: now}
	for _, f := range all {
		id := findings.IdentityOf(f)
		switch {
		case !findings.IsManaged(f):
		case id.Provider == coverage.Provider:
			s.findings[id] = f
		case slices.Contains(scanners.Providers(), id.Provider):
			checker.Findings[id] = f
			hasWaitedForGrace := f.Spec.Observed == candorv1alpha1.OutcomeStale || f.Spec.Tracking.Unscanned
			if !hasWaitedForGrace {
				id.Provider = ""
				s.scannedRecently.Insert(id)
			}
		}
	}
	ends, err := r.listCoverageEnds(ctx, namespace, scanners)
	s.isSkipped = len(ends) == 0 && isSkippable(namespace, policies) && !r.expectsRescan(namespace, now)
	if err != nil || s.isSkipped {
		return s, err
	}
	checked, err := r.Cluster.CheckCoverage(ctx, namespace, checker)
	if err != nil {
		return s, err
	}
	s.containers = checked.Containers
	s.newestPod = checked.NewestPod
	s.wantedDigests = sets.KeySet(checked.Shared)
	for _, reports := range checked.Shared {
		for _, report := range reports {
			ends = append(ends, coverage.CoversUntil(report.Updated, report.Lifetime))
		}
	}
	s.nextExpiry = findNextExpiry(ends, now)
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

// listCoverageEnds returns coverage.CoversUntil for each of the scanners' reports in a namespace.
func (r *Reconciler) listCoverageEnds(ctx context.Context, namespace string, scanners findings.ReportTypes) ([]time.Time, error) {
	var times []time.Time
	for _, scanner := range scanners {
		reports, err := r.Cluster.List(ctx, scanner, toolscache.NamespaceIndex, namespace)
		if err != nil {
			return nil, err
		}
		for _, report := range reports {
			times = append(times, coverage.CoversUntil(report.Updated(), report.Lifetime()))
		}
	}
	return times, nil
}

// findNextExpiry returns the time at which the next of the scans is outdated, or zero.
func findNextExpiry(ends []time.Time, now time.Time) time.Time {
	var next time.Time
	for _, end := range ends {
		if expiry := end.Add(time.Second); expiry.After(now) {
			next = findings.Earliest(next, expiry)
		}
	}
	return next
}
