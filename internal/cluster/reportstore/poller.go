// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

const (
	// pollRetry is the delay after the first failure, and between checks whether the provider has been configured.
	pollRetry = time.Minute
	// maxPollOutage is how long a Poller keeps its reports while every attempt fails. The Findings' grace period starts afterwards.
	maxPollOutage = time.Hour
)

// Poller fetches and caches reports that are not Kubernetes resources. It replaces the reports only after a complete response. Its phases
// are those of a gate, with Absent for a provider that is not configured.
type Poller struct {
	ReportType findings.ReportType
	// Connect returns the connection for one attempt. The boolean is false if the provider is not configured.
	Connect func() (findings.Connection, bool, error)
	// OnChange is called for each report that has changed.
	OnChange func(context.Context, ReportChange)
	Pool     *pool.Pool
	Interval time.Duration
	Clock    clock.Clock
	Log      logr.Logger

	// reports holds the indexed reports by name. Only the goroutine that runs Start uses it.
	reports map[types.NamespacedName]*pool.Report

	mu       sync.Mutex
	state    crdgate.State
	index    toolscache.Indexer
	handlers []func(crdgate.State)
}

// AddEventHandler registers a function to be called after each state change.
func (p *Poller) AddEventHandler(handler func(crdgate.State)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers = append(p.handlers, handler)
}

// State returns the current state.
func (p *Poller) State() crdgate.State {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state
}

// Indexer implements Source.
func (p *Poller) Indexer() toolscache.Indexer {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.index
}

// Start implements manager.Runnable. It returns when ctx is canceled.
func (p *Poller) Start(ctx context.Context) error {
	var failingSince time.Time
	for {
		delay, err := p.poll(ctx)
		switch {
		case ctx.Err() != nil:
			return nil
		case err == nil:
			failingSince = time.Time{}
		default:
			if failingSince.IsZero() {
				failingSince = p.Clock.Now()
			}
			outage := p.Clock.Since(failingSince)
			delay = min(max(outage, pollRetry), p.Interval)
			p.Log.Error(err, "Failed to fetch reports, retrying", "after", delay.Round(time.Second).String())
			p.recordFailure(ctx, err, outage)
		}
		timer := p.Clock.NewTimer(delay)
		select {
		case <-ctx.Done():
			timer.Stop()
			return nil
		case <-timer.C():
		}
	}
}

// poll updates the reports and returns the time until the next update.
func (p *Poller) poll(ctx context.Context) (time.Duration, error) {
	connection, isConfigured, err := p.Connect()
	if err != nil {
		return 0, err
	}
	if !isConfigured {
		return pollRetry, p.replace(ctx, nil, crdgate.State{Phase: crdgate.Absent})
	}
	defer connection.Client.CloseIdleConnections()
	if p.State().Phase < crdgate.Starting {
		p.setState(crdgate.State{Phase: crdgate.Starting})
	}
	reports, err := p.fetch(ctx, connection)
	// Outdated reports still get new vulnerabilities, so they are used, and the state has the error.
	if _, isOutdated := errors.AsType[findings.OutdatedError](err); err != nil && !isOutdated {
		p.releaseMissing(reports, p.reports)
		return 0, err
	}
	return p.Interval, p.replace(ctx, reports, crdgate.State{Phase: crdgate.Serving, Err: err})
}

func (p *Poller) fetch(ctx context.Context, connection findings.Connection) (map[types.NamespacedName]*pool.Report, error) {
	reports := make(map[types.NamespacedName]*pool.Report, len(p.reports))
	err := p.ReportType.Fetch(ctx, connection, func(full *unstructured.Unstructured) {
		reports[types.NamespacedName{Namespace: full.GetNamespace(), Name: full.GetName()}] = p.Pool.Add(p.ReportType, full)
	})
	return reports, err
}

// recordFailure keeps the reports during a short outage. After a long one, it discards them so that the Findings become stale.
func (p *Poller) recordFailure(ctx context.Context, err error, outage time.Duration) {
	if outage < maxPollOutage {
		p.setState(crdgate.State{Phase: max(p.State().Phase, crdgate.Starting), Err: err})
	} else if err := p.replace(ctx, nil, crdgate.State{Phase: crdgate.Serving, Err: err}); err != nil {
		p.Log.Error(err, "Failed to discard outdated reports")
	}
}

// replace replaces all reports at once, and then sets the state.
func (p *Poller) replace(ctx context.Context, reports map[types.NamespacedName]*pool.Report, state crdgate.State) error {
	index := toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, ReportIndexers())
	for _, report := range reports {
		if err := index.Add(report); err != nil {
			return fmt.Errorf("indexing %s: %w", report.GetName(), err)
		}
	}
	p.mu.Lock()
	previous, isInitial := p.reports, p.state.Phase != crdgate.Serving
	p.reports, p.index = reports, index
	p.mu.Unlock()
	p.releaseMissing(previous, reports)
	for key, report := range reports {
		if !report.Equal(previous[key]) {
			p.OnChange(ctx, ReportChange{Old: previous[key], New: report, IsInitial: isInitial})
		}
	}
	for key, report := range previous {
		if reports[key] == nil {
			p.OnChange(ctx, ReportChange{Old: report})
		}
	}
	p.setState(state)
	return nil
}

// releaseMissing releases the reports that are not in kept.
func (p *Poller) releaseMissing(reports, kept map[types.NamespacedName]*pool.Report) {
	for key, report := range reports {
		if kept[key] == nil {
			p.Pool.Release(report)
		}
	}
}

func (p *Poller) setState(state crdgate.State) {
	p.mu.Lock()
	previous, handlers := p.state, p.handlers
	p.state = state
	p.mu.Unlock()
	if previous.Phase != state.Phase || fmt.Sprint(previous.Err) != fmt.Sprint(state.Err) {
		for _, handler := range handlers {
			handler(state)
		}
	}
}
