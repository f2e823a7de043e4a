// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"context"
	"errors"
	runtimemetrics "runtime/metrics"
	"runtime/pprof"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

const (
	idlePoll            = 4 * time.Millisecond
	listPoll            = 20 * time.Millisecond
	startPoll           = 50 * time.Millisecond
	activeWorkersMetric = "controller_runtime_active_workers"
)

// Settle waits until the Findings controllers have processed all earlier writes, including their own. It does not wait for requests that
// are queued with a delay. Writes count only if they come from a Manager, or from a client with the Cluster's Config.
//
// A change is always in one of three places: on its way to the manager, in a goroutine that can run, or in a worker. Settle checks the
// first by comparing the resources that were written, and the others with WaitUntilIdle.
func (m *Manager) Settle(ctx context.Context) {
	GinkgoHelper()
	if !m.hasStarted {
		Eventually(m.manager.Elected()).Should(BeClosed(), "the manager is the leader")
		Eventually(m.haveCachesSynced).WithPolling(startPoll).Should(BeTrue(), "the controllers have started")
		m.waitForChanges(ctx)
		m.hasStarted = true
	}
	for {
		m.WaitUntilIdle()
		written := m.cluster.activity.TakeWritten()
		if len(written) == 0 {
			return
		}
		m.waitForChanges(ctx, written...)
	}
}

// waitForChanges waits until the manager has received the current versions of the given resources, or of all if none are given.
func (m *Manager) waitForChanges(ctx context.Context, resources ...string) {
	GinkgoHelper()
	waitFor := func(name string, isCurrent func(context.Context, ...string) bool) {
		GinkgoHelper()
		Eventually(func() bool { return isCurrent(ctx, resources...) }).WithPolling(listPoll).
			Should(BeTrue(), "the manager has received the %s after writes to %v", name, resources)
	}
	waitFor("custom resources", m.hasCurrentResources) // first, because the policies select the reports
	waitFor("reports", m.HasCurrentReports)
	waitFor("revisions", m.HasCurrentRevisions)
	waitFor("workloads", m.hasCurrentWorkloads)
}

// WaitUntilIdle waits until no worker is busy, no request to the API server is pending, and no other goroutine can run. All events that
// the manager has received are then processed, and all later checks are scheduled.
func (m *Manager) WaitUntilIdle() {
	GinkgoHelper()
	Eventually(m.isIdle).WithPolling(idlePoll).Should(BeTrue(), "the manager is idle")
}

// isIdle checks the requests and workers both before and after the goroutines, because work can move between them at any time.
func (m *Manager) isIdle() bool {
	before, finished := m.cluster.activity.Requests()
	if before != finished || HasBusyWorkers() || canOtherGoroutinesRun() || HasBusyWorkers() {
		return false
	}
	after, _ := m.cluster.activity.Requests()
	return after == before
}

// canOtherGoroutinesRun reveals the work that no metric counts, such as an event between an informer's store and a work queue. However
// busy the machine is, a goroutine that has been handed an event is runnable until it has passed the event on.
func canOtherGoroutinesRun() bool {
	samples := []runtimemetrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
	runtimemetrics.Read(samples)
	return samples[0].Value.Uint64()+samples[1].Value.Uint64() > 1
}

// HasBusyWorkers reports whether a controller in this process is reconciling.
func HasBusyWorkers() bool { return Sum(activeWorkers(), activeWorkersMetric) != 0 }

// activeWorkers returns a registry with only one of controller-runtime's metrics, which is much cheaper to gather than all of them.
// Registering a duplicate is the only way to get the collector.
var activeWorkers = sync.OnceValue(func() prometheus.Gatherer {
	options := prometheus.GaugeOpts{Name: activeWorkersMetric, Help: "Number of currently used workers per controller"}
	err := metrics.Registry.Register(prometheus.NewGaugeVec(options, []string{"controller"}))
	duplicate, isDuplicate := errors.AsType[prometheus.AlreadyRegisteredError](err)
	Expect(isDuplicate).To(BeTrue(), "controller-runtime has changed %s: %v", activeWorkersMetric, err)
	registry := prometheus.NewRegistry()
	registry.MustRegister(duplicate.ExistingCollector)
	return registry
})

// haveCachesSynced reports whether no controller is waiting for a cache. Such a controller sleeps between polls, so it appears to be idle.
// controller-runtime has no API that reports when the workers have started.
func (m *Manager) haveCachesSynced() bool {
	GinkgoHelper()
	m.WaitUntilIdle()
	var stacks strings.Builder
	Expect(pprof.Lookup("goroutine").WriteTo(&stacks, 1)).To(Succeed())
	return !strings.Contains(stacks.String(), ".WaitForSync") && !strings.Contains(stacks.String(), ".WaitForCacheSync")
}
