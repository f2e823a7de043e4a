// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	// quietNamespace has one workload, which the database update does not affect.
	quietNamespace = "quiet"
	clusterSink    = "cluster-sink"
	// silence is how long Candor must neither write a Finding nor notify a sink before the database update counts as finished.
	silence = 45 * time.Second
)

// createClusterPolicy creates a ClusterSignalPolicy with Slack sinks. The quiet namespace gets its own policy, so that its changes do
// not count as messages to those sinks.
func (b *bench) createClusterPolicy(ctx context.Context) error {
	if err := b.cluster.Client.Create(ctx, builder.Policy(quietNamespace, "default", []string{"trivy"})); err != nil {
		return fmt.Errorf("creating a policy: %w", err)
	}
	return b.cluster.Client.Create(ctx, builder.ClusterPolicy("platform", []string{"trivy"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
		s.NamespaceSelector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: []string{quietNamespace}},
		}}
		s.Sinks = b.clusterSinks()
	}))
}

func (b *bench) countClusterMessages() int {
	count := 0
	for _, request := range b.sinks.Requests(sinkserver.Slack) {
		if strings.Contains(request.Path, clusterSink) {
			count++
		}
	}
	return count
}

// updateDatabase adds the same CRITICAL vulnerability to many reports at once. Meanwhile, it keeps changing a report in the quiet namespace.
func (b *bench) updateDatabase(ctx context.Context) error {
	before, err := b.waitForSilence(ctx) // earlier steps can have pending notifications
	if err != nil {
		return err
	}
	workloads, messages, start := min(b.size.affected, b.size.reports), b.countClusterMessages(), time.Now()
	done := make(chan error, 1)
	go func() { done <- b.addVulnerability(ctx, workloads) }()
	var latencies, serverDelays, ownDelays []time.Duration
	for len(done) == 0 {
		serverDelay, latency, err := b.changeQuietReport(ctx, len(latencies))
		if err != nil {
			return err
		}
		latencies, serverDelays, ownDelays = append(latencies, latency), append(serverDelays, serverDelay), append(ownDelays, latency-serverDelay)
		time.Sleep(2 * time.Second)
	}
	duration := time.Since(start)
	after, err := b.waitForSilence(ctx)
	if err := errors.Join(err, <-done); err != nil {
		return err
	}
	served, findings := after.since(before), float64(workloads+len(latencies))
	b.results = append(b.results,
		fmt.Sprintf("database update: %d workloads in %.0f s; %.2f spec writes and %.2f status writes for each Finding; %d messages to the cluster sinks",
			workloads, duration.Seconds(), served.writes("findings")/findings, served.writes("findings/status")/findings,
			b.countClusterMessages()-messages),
		fmt.Sprintf("database update: latency of %d changes in a quiet namespace: %.2f s (p50), %.2f s (maximum)",
			len(latencies), percentile(latencies, 50).Seconds(), percentile(latencies, 100).Seconds()),
		fmt.Sprintf("database update: at most %.2f s until the API server's watch cache had a change, and at most %.2f s after that",
			percentile(serverDelays, 100).Seconds(), percentile(ownDelays, 100).Seconds()))
	return nil
}

// addVulnerability changes the first reports, and waits until Candor has written the spec and the status of as many Findings.
func (b *bench) addVulnerability(ctx context.Context, workloads int) error {
	before, err := b.manager.metric(ctx, updatedReports)
	if err != nil {
		return err
	}
	if err := b.runInParallel(workloads, func(i int) error {
		return b.replace(ctx, b.report(i, builder.Vulnerability("CVE-2027-00001", "libc6", "CRITICAL")))
	}); err != nil {
		return fmt.Errorf("updating a report: %w", err)
	}
	if err := b.manager.waitForMetric(ctx, updatedReports, before+float64(workloads)); err != nil {
		return err
	}
	return b.manager.waitUntilIdle(ctx)
}

// changeQuietReport returns the times that a change in the quiet namespace takes to reach the API server's watch cache, from which Candor
// receives it, and the Finding's status.
func (b *bench) changeQuietReport(ctx context.Context, change int) (serverDelay, latency time.Duration, err error) {
	report := builder.VulnerabilityReport(quietNamespace, "StatefulSet", "web", "nginx", []any{builder.Vulnerability(cveID(change), "zlib", "HIGH")})
	write, start := b.replace, time.Now()
	if change == 0 {
		write = b.create
	}
	if err := write(ctx, report); err != nil {
		return 0, 0, fmt.Errorf("changing the report in the quiet namespace: %w", err)
	}
	if err := wait.PollUntilContextCancel(ctx, 200*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		cached := report.DeepCopy()
		err := b.cluster.Client.Get(ctx, client.ObjectKeyFromObject(report), cached, &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}})
		return err == nil && strings.Contains(fmt.Sprint(cached.Object["report"]), cveID(change)), client.IgnoreNotFound(err)
	}); err != nil {
		return 0, 0, fmt.Errorf("reading the report in the quiet namespace: %w", err)
	}
	serverDelay = time.Since(start)
	id := findings.Identity{Provider: "trivy", Namespace: quietNamespace, Kind: "StatefulSet", Name: "web", Container: "nginx"}
	err = wait.PollUntilContextCancel(ctx, 200*time.Millisecond, false, func(ctx context.Context) (bool, error) {
		var f candorv1alpha1.Finding
		if err := b.cluster.Client.Get(ctx, client.ObjectKey{Namespace: quietNamespace, Name: id.FindingName()}, &f); err != nil {
			return false, client.IgnoreNotFound(err)
		}
		return strings.Contains(f.Spec.Summary, cveID(change)) && f.Status.Fingerprint == findings.Fingerprint(findings.Of(&f)), nil
	})
	return serverDelay, time.Since(start), err
}

// waitForSilence returns the request counts once Candor has finished its work.
func (b *bench) waitForSilence(ctx context.Context) (served requests, err error) {
	activity, since := 0.0, time.Now()
	err = wait.PollUntilContextCancel(ctx, 5*time.Second, true, func(ctx context.Context) (bool, error) {
		served, err = b.countRequests(ctx)
		if latest := served.writes("findings") + served.writes("findings/status") + float64(len(b.sinks.Requests())); latest != activity {
			activity, since = latest, time.Now()
		}
		return time.Since(since) >= silence, err
	})
	return served, err
}
