// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"bytes"
	"context"
	"math"
	"net/http/httptrace"
	"runtime"
	runtimemetrics "runtime/metrics"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/candor-dev/candor/test/support/suite"
)

// waitUntilIdle waits until the manager has processed all earlier changes. Delayed work, such as a retry, does not start until the clock
// advances. The check sends no request, and its result does not depend on the speed of the machine.
func (env *environment) waitUntilIdle() {
	GinkgoHelper()
	if env.manager == nil {
		return
	}
	Eventually(env.findWork).WithTimeout(timeout).WithPolling(2*time.Millisecond).Should(BeEmpty(), "the manager is still busy")
}

// findWork describes work that the manager has not finished. It returns an empty string if there is none.
func (env *environment) findWork() string {
	current := inputs{writes: written.count(), now: env.clock.Now(), held: env.fleet.Held()}
	if current == env.processed && current.held == 0 {
		return ""
	}
	if work := env.findPendingInput(); work != "" {
		return work
	}
	if suite.HasBusyWorkers() {
		return "a reconciliation is in progress"
	}
	work := env.findPendingInput() // other goroutines can run while the metrics are gathered
	if work == "" {
		env.processed = current
	}
	return work
}

// inputs summarizes what can wake an idle manager. Webhook calls are omitted, because they end before the request that caused them.
type inputs struct {
	writes int
	now    time.Time
	// held is the number of requests that Fleet Management is delaying.
	held int
}

// findPendingInput describes something that will make the manager continue, or returns an empty string.
func (env *environment) findPendingInput() string {
	switch {
	case !env.scheduler.areOthersBlocked():
		return "a goroutine can run"
	case env.requests.Active() > 0:
		return "a request to the API server is in progress"
	case env.fleetTracer.countSent() != env.fleet.Held():
		return "a request to Fleet Management is in progress"
	}
	return env.findUncachedWrite()
}

// scheduler detects work that is on its way from a cache or a timer to a work queue, where no metric shows it. It requires GOMAXPROCS=1,
// so that no other goroutine runs at the same time as the caller.
type scheduler struct {
	// permanentSyscalls is the lowest number of goroutines seen in system calls. Those goroutines wait for signals and child processes.
	permanentSyscalls uint64
}

func newScheduler() *scheduler {
	s := &scheduler{permanentSyscalls: math.MaxUint64}
	s.areOthersBlocked()
	return s
}

// areOthersBlocked yields the processor, and then reports whether all other goroutines wait for a channel, a lock or the network.
func (s *scheduler) areOthersBlocked() bool {
	runtime.Gosched()
	samples := []runtimemetrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}, {Name: "/sched/goroutines/not-in-go:goroutines"}}
	runtimemetrics.Read(samples)
	runnable := samples[0].Value.Uint64()
	syscalls := samples[1].Value.Uint64()
	s.permanentSyscalls = min(s.permanentSyscalls, syscalls)
	return runnable == 0 && syscalls == s.permanentSyscalls
}

// requestTracer is a trace.TracerProvider that tracks the manager's requests to Fleet Management. The server cannot track them, because it
// does not see a request during the TLS handshake or while the client reads the response.
type requestTracer struct {
	noop.TracerProvider
	// sent holds the spans of the requests in progress. It excludes requests that wait for the rate limiter, which uses the fake clock.
	sent sync.Map
}

func (t *requestTracer) Tracer(string, ...trace.TracerOption) trace.Tracer {
	return spanStarter{sent: &t.sent}
}

func (t *requestTracer) countSent() int {
	n := 0
	for range t.sent.Range {
		n++
	}
	return n
}

type spanStarter struct {
	noop.Tracer
	sent *sync.Map
}

func (s spanStarter) Start(ctx context.Context, _ string, _ ...trace.SpanStartOption) (context.Context, trace.Span) {
	span := &requestSpan{sent: s.sent}
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GetConn: func(string) { s.sent.Store(span, nil) }}), span
}

type requestSpan struct {
	noop.Span
	sent *sync.Map
}

func (s *requestSpan) End(...trace.SpanEndOption) { s.sent.Delete(s) }

// startupLog reads the log, which is the only place where a controller reports that its watches have synced.
type startupLog struct {
	// starting is the number of controllers that are enabled but have not started their workers.
	starting atomic.Int32
}

// Write implements io.Writer.
func (l *startupLog) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(`"Controller enabled"`)) || bytes.Contains(line, []byte(`"Pipelines will report`)) {
		l.starting.Add(1)
	}
	if bytes.Contains(line, []byte(`"Starting workers"`)) {
		l.starting.Add(-1)
	}
	return len(line), nil
}
