// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command bench measures Candor's performance at scale against a real API server. It reports durations, request counts, CPU time and memory
// usage. As a baseline, it also times the same writes without Candor.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/kube"
)

// size holds the command-line flags.
type size struct {
	reports, namespaces, entries, workers int
	// collectors is the number of collectors in the Fleet Management benchmark. If it is 0, the Findings benchmark runs instead.
	collectors int
	// pprof is the address of Candor's pprof endpoint, or "0" to disable the endpoint.
	pprof string
}

func main() {
	log.SetLogger(logr.Discard())
	var s size
	flag.IntVar(&s.reports, "reports", 10_000, "number of reports, each for a different workload")
	flag.IntVar(&s.namespaces, "namespaces", 50, "number of namespaces")
	flag.IntVar(&s.entries, "entries", 40, "number of vulnerabilities in each report")
	flag.IntVar(&s.workers, "workers", 8, "number of parallel requests of the benchmark")
	flag.IntVar(&s.collectors, "collectors", 0, "number of collectors in Fleet Management; 0 selects the benchmark for Findings")
	flag.StringVar(&s.pprof, "pprof", "0", "address of Candor's pprof endpoint; 0 disables it")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, s)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, s size) error {
	// By default, the API server rereads all reports every five minutes to check its cache. This check adds about 20 seconds of CPU time to
	// whichever step is running.
	cluster, err := kube.Start(kube.Options{Scheme: app.NewScheme(), FeatureGates: "DetectCacheInconsistency=false"})
	if err != nil {
		return err
	}
	defer func() { _ = cluster.Stop() }()
	if err := cluster.InstallManagerRBAC(ctx); err != nil {
		return err
	}
	if s.collectors == 0 {
		if err := cluster.InstallTrivyCRDs(ctx); err != nil {
			return err
		}
	}
	dir, err := os.MkdirTemp("", "candor-bench-")
	if err != nil {
		return fmt.Errorf("creating a directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	config, err := cluster.ManagerConfig(ctx)
	if err != nil {
		return err
	}
	managerClient, err := client.New(config, client.Options{Scheme: app.NewScheme()})
	if err != nil {
		return fmt.Errorf("creating a client: %w", err)
	}
	b := &bench{cluster: cluster, managerClient: managerClient, size: s, dir: dir}
	if err := b.build(ctx); err != nil {
		return err
	}
	if s.collectors > 0 {
		return b.runFleet(ctx)
	}
	return b.runFindings(ctx)
}

// runFindings runs the benchmark for reports and Findings.
func (b *bench) runFindings(ctx context.Context) error {
	s := b.size
	if err := b.startSinks(); err != nil {
		return err
	}
	defer b.sinks.Close()
	fmt.Printf("%d reports of %d entries in %d namespaces, %d parallel requests\n", s.reports, s.entries, s.namespaces, s.workers)
	type step struct {
		name string
		do   func(context.Context) error
	}
	steps := []step{{"load: namespaces, ReplicaSets, reports, policies", b.load}}
	// A garbage collection in the API server can change one measurement by 10%, so measure three rounds.
	for round := range 3 {
		if round > 0 {
			steps = append(steps, step{"reset: stop Candor and delete the Findings", b.resetFindings})
		}
		steps = append(steps,
			step{"baseline: create Findings without Candor", b.createFindings},
			step{"baseline: update the statuses of the Findings", b.updateStatuses},
			step{"baseline: delete the Findings", b.deleteFindings},
			step{"first start: process all reports", b.firstStart},
		)
	}
	steps = append(steps, []step{
		{"notifications: send a summary to each sink", b.waitForSummaries},
		{"restart: process unchanged reports", b.restart},
		{"rescan: delete and recreate all reports", b.recreateReports},
		{"updates: change 50 reports per second", b.updateReports},
		{"explanations: create Explanations in Audit mode", b.createExplanations},
		{"exploit data: read EPSS scores", b.publishScores(1)},
		{"exploit data: read new EPSS scores of 30 days", b.publishScores(30)},
	}...)
	for _, step := range steps {
		start, cpu := time.Now(), cpuTimes()
		before, err := b.countRequests(ctx)
		if err != nil {
			return err
		}
		if err := step.do(ctx); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
		if err := b.printStep(ctx, step.name, time.Since(start), before); err != nil {
			return err
		}
		fmt.Println("  CPU time:", formatCPUTimes(cpu, cpuTimes()))
	}
	b.printSummary()
	return b.manager.stop()
}
