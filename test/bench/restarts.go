// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// cost is what a manager needs from its start until it is idle.
type cost struct {
	cpu       time.Duration
	allocated float64
	peakMiB   int
	// writes is the number of requests that changed a Finding or its status.
	writes float64
}

// restartCost holds the costs of one binary's start without any reports, and of its restart with all reports and Findings.
type restartCost struct{ empty, full cost }

// allocatedKiB returns the memory that each report adds to a restart's allocations.
func (c restartCost) allocatedKiB(reports int) float64 {
	return (c.full.allocated - c.empty.allocated) / 1024 / float64(reports)
}

func (b *bench) printRestarts(ctx context.Context) error {
	binaries := strings.Split(b.size.restarts, ",")
	costs, err := b.measureRestarts(ctx, binaries)
	if err != nil {
		return err
	}
	fmt.Printf("\nA restart with %d reports of %s data. Net figures omit the cost of a start without reports.\n", b.size.reports, b.size.data)
	n := float64(b.size.reports)
	for i, c := range costs {
		fmt.Println(binaries[i])
		fmt.Printf("  CPU time for each report:  %.2f ms (net %.2f), %.2f x the first binary\n", c.full.cpu.Seconds()*1000/n,
			(c.full.cpu-c.empty.cpu).Seconds()*1000/n, c.full.cpu.Seconds()/costs[0].full.cpu.Seconds())
		fmt.Printf("  allocated for each report: %.0f KiB (net %.0f)\n", c.full.allocated/1024/n, c.allocatedKiB(b.size.reports))
		fmt.Printf("  peak memory:               %d MiB (net %.1f KiB for each report), %.2f x the first binary\n", c.full.peakMiB,
			float64(c.full.peakMiB-c.empty.peakMiB)*1024/n, float64(c.full.peakMiB)/float64(costs[0].full.peakMiB))
		fmt.Printf("  writes to Findings:        %.0f\n", c.full.writes)
	}
	return nil
}

// measureRestarts restarts each binary on the same reports, with the Findings that this binary writes. A first start takes ten times as
// long as a restart, so the binaries process only the first workload of each image. The other Findings are copies, written to etcd.
func (b *bench) measureRestarts(ctx context.Context, binaries []string) ([]restartCost, error) {
	b.size.writesToEtcd, b.size.sinks = true, 0
	if err := errors.Join(b.startSinks(), b.createPolicies(ctx)); err != nil {
		return nil, err
	}
	defer b.sinks.Close()
	costs, originals := make([]restartCost, len(binaries)), make([]candorv1alpha1.FindingList, len(binaries))
	var steps []step
	forEachBinary := func(name string, do func(i int) error) {
		for i, binary := range binaries {
			steps = append(steps, step{name + " " + binary, func(context.Context) error { b.size.manager = binary; return do(i) }})
		}
	}
	load := func(name string, areOriginals bool) {
		steps = append(steps, step{name, func(ctx context.Context) error {
			return b.runInParallel(b.size.reports, func(i int) error {
				if isOriginal := i%workloadsPerImage == 0; isOriginal != areOriginals {
					return nil
				}
				return b.createWorkload(ctx, i)
			})
		}})
	}
	forEachBinary("start without reports:", func(i int) (err error) {
		costs[i].empty, err = b.measureStart(ctx, 0)
		return err
	})
	load("load the first workload of each image", true)
	forEachBinary("write their Findings:", func(i int) error {
		_, err := b.measureStart(ctx, b.size.images())
		return errors.Join(err, b.cluster.Client.List(ctx, &originals[i]))
	})
	load("load the other workloads", false)
	copied := map[string]bool{}
	forEachBinary("copy the Findings and restart:", func(i int) (err error) {
		if err = b.copyFindings(ctx, originals[i].Items, copied); err == nil {
			costs[i].full, err = b.measureStart(ctx, b.size.reports)
		}
		return err
	})
	for _, step := range steps {
		start := time.Now()
		if err := step.do(ctx); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
		fmt.Printf("%6.1f s  %s\n", time.Since(start).Seconds(), step.name)
	}
	return costs, nil
}

// copyFindings stores each Finding for all workloads of its image. It skips the versions in copied, and adds the others.
func (b *bench) copyFindings(ctx context.Context, originals []candorv1alpha1.Finding, copied map[string]bool) error {
	err := b.runInParallel(len(originals), func(n int) error {
		original := &originals[n]
		first, err := strconv.Atoi(strings.TrimPrefix(original.Spec.Source.Name, "workload-"))
		for i := first; err == nil && !copied[original.ResourceVersion] && i < min(first+workloadsPerImage, b.size.reports); i++ {
			err = b.copyFinding(ctx, original, i)
		}
		return err
	})
	for i := range originals {
		copied[originals[i].ResourceVersion] = true
	}
	return err
}

func (b *bench) copyFinding(ctx context.Context, original *candorv1alpha1.Finding, i int) error {
	data, err := json.Marshal(original)
	if err != nil {
		return err
	}
	f := &candorv1alpha1.Finding{}
	if err := json.Unmarshal([]byte(strings.ReplaceAll(string(data), original.Spec.Source.Name, workload(i))), f); err != nil {
		return err
	}
	f.Namespace, f.ResourceVersion = b.namespace(i), ""
	f.Name, f.Status.Fingerprint = findings.IdentityOf(f).FindingName(), findings.Fingerprint(findings.Of(f))
	return b.putInEtcd(ctx, f)
}

// measureStart runs the manager until it has processed the given number of reports and Findings, and is idle.
func (b *bench) measureStart(ctx context.Context, reports int) (c cost, err error) {
	before, err := b.countRequests(ctx)
	if err != nil {
		return c, err
	}
	p, err := b.startWithSinks(ctx)
	if err != nil {
		return c, err
	}
	want := map[string]int{
		`controller_runtime_reconcile_total{controller="signalpolicy"`: b.size.namespaces,
		`controller_runtime_reconcile_total{controller="finding"`:      reports,
		`candor_reports_ingested_total{`:                               reports,
	}
	// A scrape lists all Findings, so it waits until the manager seems to be done. A heap profile allocates megabytes, so there is only one.
	for isDone := false; !isDone; isDone = p.hasReached(ctx, want) {
		if c.cpu, err = p.waitUntilQuiet(ctx); err != nil {
			return c, err
		}
		c.peakMiB = p.peakMiB()
	}
	if c.allocated, err = fetchSum(ctx, p.pprof+"/heap?debug=1", "# TotalAlloc ="); err != nil {
		return c, errors.Join(err, p.stop())
	}
	after, err := b.countRequests(ctx)
	c.writes = after.since(before).writes("findings") + after.since(before).writes("findings/status")
	return c, errors.Join(err, p.stop())
}

// waitUntilQuiet returns the process's CPU time once it has hardly changed for two seconds.
func (p *process) waitUntilQuiet(ctx context.Context) (time.Duration, error) {
	for previous := -time.Second; ; {
		used := p.cpuTime()
		if used-previous <= clockTick {
			return used, nil
		}
		previous = used
		if err := p.sleep(ctx, 2*time.Second); err != nil {
			return 0, err
		}
	}
}

// hasReached reports whether the queues are empty, and the series with each prefix add up to at least the given value.
func (p *process) hasReached(ctx context.Context, want map[string]int) bool {
	page, err := fetchPage(ctx, p.metrics)
	for prefix, value := range want {
		if sum, _ := sumLines(page, prefix); sum < float64(value) {
			return false
		}
	}
	depth, _ := sumLines(page, "workqueue_depth{")
	return err == nil && depth == 0
}
