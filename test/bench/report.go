// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"k8s.io/client-go/discovery"
)

// requests counts API server requests. Each key is a verb and a resource, for example "PUT findings/status".
type requests map[string]float64

// countRequests reads the cumulative request counts from the API server's metrics.
func (b *bench) countRequests(ctx context.Context) (requests, error) {
	client, err := discovery.NewDiscoveryClientForConfig(b.cluster.Config)
	if err != nil {
		return nil, fmt.Errorf("creating a client: %w", err)
	}
	page, err := client.RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the API server's metrics: %w", err)
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(page))
	if err != nil {
		return nil, fmt.Errorf("reading the API server's metrics: %w", err)
	}
	counts := requests{}
	for _, series := range families["apiserver_request_total"].GetMetric() {
		labels := map[string]string{}
		for _, l := range series.GetLabel() {
			labels[l.GetName()] = l.GetValue()
		}
		counts[labels["verb"]+" "+path.Join(labels["resource"], labels["subresource"])] += series.GetCounter().GetValue()
	}
	return counts, nil
}

// since returns the difference between r and an earlier snapshot. Unchanged counts are omitted.
func (r requests) since(before requests) requests {
	later := requests{}
	for what, n := range r {
		if n > before[what] {
			later[what] = n - before[what]
		}
	}
	return later
}

func (r requests) writes(resource string) float64 {
	sum := 0.0
	for _, verb := range []string{"POST", "PUT", "PATCH", "APPLY", "DELETE"} {
		sum += r[verb+" "+resource]
	}
	return sum
}

// ownWrites counts the writes to Candor's resources.
func (r requests) ownWrites() float64 {
	sum := 0.0
	for _, resource := range []string{"findings", "imageupdates", "signalpolicies"} {
		sum += r.writes(resource) + r.writes(resource+"/status")
	}
	return sum
}

// String lists the most frequent requests, for example "1000 x PUT findings/status, 1000 x PATCH findings".
func (r requests) String() string {
	most := slices.SortedFunc(maps.Keys(r), func(a, b string) int { return cmp.Or(cmp.Compare(r[b], r[a]), cmp.Compare(a, b)) })
	var parts []string
	for _, what := range most[:min(len(most), 8)] {
		parts = append(parts, fmt.Sprintf("%.0f x %s", r[what], what))
	}
	return strings.Join(parts, ", ")
}

// printStep prints a step's duration, its request counts and the manager's peak memory usage.
func (b *bench) printStep(ctx context.Context, name string, duration time.Duration, before requests) error {
	after, err := b.countRequests(ctx)
	if err != nil {
		return err
	}
	memory := ""
	if b.manager != nil {
		if peak := b.manager.peakMiB(); peak > 0 {
			memory = fmt.Sprintf("  peak memory %d MiB", peak)
			b.peak = max(b.peak, peak)
		}
	}
	step := after.since(before)
	fmt.Printf("%-56s %7.1f s  %6.0f Finding writes, %6.0f status writes%s\n", name, duration.Seconds(),
		step.writes("findings"), step.writes("findings/status"), memory)
	fmt.Println("  requests:", step)
	fmt.Printf("  GET requests: %.0f for workloads, %.0f for Findings\n", step["GET deployments"]+step["GET replicasets"], step["GET findings"])
	return nil
}

// printHeap prints the manager's live heap. The share of a report includes its Finding, Deployment and ReplicaSets.
func (b *bench) printHeap(ctx context.Context) error {
	if b.manager == nil {
		return nil
	}
	heap, err := b.manager.liveHeap(ctx)
	if err != nil {
		return err
	}
	incomplete, err := b.manager.metric(ctx, "candor_reports_incomplete{")
	if err != nil {
		return err
	}
	fmt.Printf("  live heap: %.1f MiB, %.2f KiB for each report; %.0f reports have omitted entries\n", heap/(1<<20),
		(heap-b.idleHeap)/1024/float64(b.size.reports), incomplete)
	return nil
}

func (b *bench) printSummary() {
	fmt.Println()
	var baselines, firstStarts float64
	for i, r := range b.rounds {
		baseline, firstStart := (r.createDuration + r.updateDuration).Seconds(), r.firstStartDuration.Seconds()
		fmt.Printf("first start, round %d: %.1f s = %.2f x baseline (%.1f s)\n", i+1, firstStart, firstStart/baseline, baseline)
		baselines, firstStarts = baselines+baseline, firstStarts+firstStart
	}
	if len(b.rounds) > 0 {
		fmt.Printf("first start, all rounds: %.2f x baseline; %.0f reports/s\n", firstStarts/baselines, float64(len(b.rounds)*b.size.reports)/firstStarts)
	}
	for _, result := range b.results {
		fmt.Println(result)
	}
	b.printNotifications()
	fmt.Printf("peak memory: %d MiB\n", b.peak)
}
