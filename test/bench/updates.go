// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	updateRate     = 50 // reports per second
	updateDuration = 20 * time.Second
	updateTimeout  = time.Minute
)

// updateReports updates reports at a constant rate and measures how long each update takes to reach the Finding's status.
func (b *bench) updateReports(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, updateDuration+updateTimeout)
	defer cancel()
	c, err := client.NewWithWatch(b.cluster.Config, client.Options{Scheme: app.NewScheme()})
	if err != nil {
		return fmt.Errorf("creating a client: %w", err)
	}
	changes := min(int(updateDuration.Seconds())*updateRate, b.size.reports)
	latencies := &latencies{started: map[string]time.Time{}, done: make(chan struct{}), expected: changes}
	var list candorv1alpha1.FindingList
	if err := c.List(ctx, &list, client.Limit(1)); err != nil {
		return fmt.Errorf("listing Findings: %w", err)
	}
	// Use a RetryWatcher because the API server may close a watch that falls behind.
	findings, err := watchtools.NewRetryWatcherWithContext(ctx, list.ResourceVersion, watchFindings{c})
	if err != nil {
		return fmt.Errorf("watching Findings: %w", err)
	}
	defer findings.Stop()
	go latencies.measure(findings)
	tick := time.NewTicker(time.Second / updateRate)
	defer tick.Stop()
	var writes sync.WaitGroup
	failed := make(chan error, changes)
	for i := range changes {
		writes.Go(func() { failed <- b.updateReport(ctx, i, latencies) })
		<-tick.C
	}
	writes.Wait()
	close(failed)
	var errs []error
	for err := range failed {
		errs = append(errs, err)
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	select {
	case <-latencies.done:
	case <-ctx.Done():
		return fmt.Errorf("%d of %d Findings were not updated in time", latencies.pending(), changes)
	}
	b.latencies = latencies.results
	b.results = append(b.results, fmt.Sprintf("latency of %d updates at %d/s: %.2f s (p50), %.2f s (p99)", changes, updateRate,
		percentile(b.latencies, 50).Seconds(), percentile(b.latencies, 99).Seconds()))
	return nil
}

// watchFindings watches Findings in all namespaces.
type watchFindings struct{ client.WithWatch }

// WatchWithContext implements cache.WatcherWithContext.
func (w watchFindings) WatchWithContext(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	return w.Watch(ctx, &candorv1alpha1.FindingList{}, &client.ListOptions{Raw: &options})
}

// updateReport adds a vulnerability to the report with index i and records the start time of the update in l.
func (b *bench) updateReport(ctx context.Context, i int, l *latencies) error {
	id := findings.Identity{Provider: "trivy", Namespace: b.namespace(i), Kind: "Deployment", Name: workload(i), Container: "nginx"}
	l.start(id.FindingName())
	if err := b.replace(ctx, b.report(i, updatedVulnerability())); err != nil {
		return fmt.Errorf("updating a report: %w", err)
	}
	return nil
}

// updatedVulnerability has an ID that sorts first, so that each Finding lists it.
func updatedVulnerability() any {
	return builder.Vulnerability("CVE-2025-99999", "changed", "CRITICAL")
}

// latencies tracks how long each report update takes to reach the Finding's status.
type latencies struct {
	mu       sync.Mutex
	started  map[string]time.Time
	results  []time.Duration
	expected int
	// done is closed once all expected results have been recorded.
	done chan struct{}
}

func (l *latencies) start(finding string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.started[finding] = time.Now()
}

func (l *latencies) pending() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.started)
}

// measure consumes watch events and records a Finding's latency as soon as its status reflects the update.
func (l *latencies) measure(list watch.Interface) {
	for e := range list.ResultChan() {
		f, ok := e.Object.(*candorv1alpha1.Finding)
		if !ok || !isUpdated(f) || f.Status.Fingerprint != findings.Fingerprint(findings.Of(f)) {
			continue
		}
		l.mu.Lock()
		if start, isPending := l.started[f.Name]; isPending {
			l.results = append(l.results, time.Since(start))
			delete(l.started, f.Name)
			if len(l.results) == l.expected {
				close(l.done)
			}
		}
		l.mu.Unlock()
	}
}

func isUpdated(f *candorv1alpha1.Finding) bool {
	return f.Spec.Evidence != nil && slices.ContainsFunc(f.Spec.Evidence.Top, func(e candorv1alpha1.Entry) bool { return e.Package == "changed" })
}

func percentile(times []time.Duration, percent int) time.Duration {
	if len(times) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(times))
	return sorted[min(len(sorted)*percent/100, len(sorted)-1)]
}
