// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	// shippedMemoryMiB is the memory target for the limit in config/manager.
	shippedMemoryMiB = 410
	// overloadReports is the size of the cluster that the overload data represents. A smaller benchmark gets proportionally less memory.
	overloadReports = 100_000
	// minOverloadReports keeps that memory well above what an idle manager needs.
	minOverloadReports = 25_000
	// imagesPerCriticalImage applies to the overload data.
	imagesPerCriticalImage = 5

	criticalFindings = `candor_findings{outcome="StillPresent",severity="CRITICAL"`
)

func (s size) memoryMiB() int {
	if s.data == overload {
		return shippedMemoryMiB * s.reports / overloadReports
	}
	return shippedMemoryMiB
}

// isCritical reports whether the workload with index i has a CRITICAL vulnerability.
func (s size) isCritical(i int) bool {
	return s.data != overload || i/workloadsPerImage%imagesPerCriticalImage == 0
}

// findings returns the number of Findings that the first start must create.
func (s size) findings() int {
	count := 0
	for i := range s.reports {
		if s.isCritical(i) {
			count++
		}
	}
	return count
}

// checkOverload checks that Candor reports its memory limit, and still creates a Finding for a new CRITICAL vulnerability.
func (b *bench) checkOverload(ctx context.Context) error {
	start := time.Now()
	if err := b.replace(ctx, b.report(workloadsPerImage, builder.Vulnerability("CVE-2027-00001", "libc6", "CRITICAL"))); err != nil {
		return fmt.Errorf("updating a report: %w", err)
	}
	if err := b.manager.waitForMetric(ctx, criticalFindings, float64(b.size.findings()+1)); err != nil {
		return err
	}
	latency := time.Since(start)
	incomplete, err := b.manager.metric(ctx, `candor_reports_incomplete{reason="cluster_limit"`) // triggers CandorMemoryLimitReached
	if err != nil {
		return err
	}
	var policies candorv1alpha1.SignalPolicyList
	if err := b.cluster.Client.List(ctx, &policies); err != nil {
		return fmt.Errorf("listing the policies: %w", err)
	}
	limited := 0
	for _, p := range policies.Items {
		if meta.IsStatusConditionTrue(p.Status.Conditions, candorv1alpha1.ConditionMemoryLimitReached) {
			limited++
		}
	}
	if limited == 0 || incomplete == 0 {
		return fmt.Errorf("the limit is not reported: %d policies have the condition, and %.0f reports count for the alert", limited, incomplete)
	}
	b.results = append(b.results,
		fmt.Sprintf("overload: GOMEMLIMIT=%dMiB; %d of %d policies have the condition; %.0f reports count for the alert",
			b.size.memoryMiB(), limited, len(policies.Items), incomplete),
		fmt.Sprintf("overload: all %d CRITICAL workloads have a Finding, and another got one after %.1f s", b.size.findings(), latency.Seconds()))
	return nil
}
