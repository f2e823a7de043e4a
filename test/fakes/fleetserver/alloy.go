// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"cmp"
	"slices"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
)

// FailedPoll is the error that Alloy reports after the failure that FailNextPoll causes.
const FailedPoll = "unavailable: 502 Bad Gateway"

// Alloy describes a collector that polls the server on the server's clock. It behaves as Alloy 1.18 does:
//
//   - The poll that fetches a change still reports the previous state. The next report follows when the change is loaded or rejected, so
//     the state APPLYING never appears.
//   - A failed poll replaces the error of a rejection until the configuration changes.
//   - A stopped collector unregisters, which marks it inactive.
type Alloy struct {
	// PollInterval defaults to one minute.
	PollInterval time.Duration
	// LoadTime is how long Alloy takes to load or reject a changed configuration.
	LoadTime time.Duration
	// Load receives the contents of the collector's pipelines, and returns an error to reject them all. It must not call the Server. If
	// Load is nil, Alloy accepts everything.
	Load func(contents []string) error
}

// alloyProcess is a running Alloy.
type alloyProcess struct {
	Alloy
	// state is the state that the process reports next.
	state    CollectorState
	nextPoll time.Time
	mustFail bool
	// received is nil until the first poll has succeeded. rejection is the result of loading it.
	received  []string
	rejection error
	// loadedAt is zero unless the process is loading.
	loadedAt time.Time
}

// StartAlloy starts or restarts the process of an existing collector, which polls at once.
func (s *Server) StartAlloy(id string, alloy Alloy) {
	s.EditCollector(id, func(c *collectorv1.Collector) { c.MarkedInactiveAt = nil })

	s.mutex.Lock()
	defer s.mutex.Unlock()
	alloy.PollInterval = cmp.Or(alloy.PollInterval, time.Minute)
	s.processes[id] = &alloyProcess{Alloy: alloy, state: CollectorState{Config: "UNSET"}, nextPoll: s.clock.Now()}
	s.runProcesses()
}

// StopAlloy stops the process of a collector. The server keeps the last report.
func (s *Server) StopAlloy(id string) {
	s.EditCollector(id, func(c *collectorv1.Collector) { c.MarkedInactiveAt = s.now() })
	s.KillAlloy(id)
}

// KillAlloy ends the process of a collector before it can unregister, as the loss of its host does. The collector stays active.
func (s *Server) KillAlloy(id string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	delete(s.processes, id)
}

// FailNextPoll makes one poll of a running process fail. The report about that failure reaches the server.
func (s *Server) FailNextPoll(id string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	s.processes[id].mustFail = true
}

// runProcesses performs the polls and loads that are due. Call it with the mutex held, before a pipeline or collector is read or changed.
func (s *Server) runProcesses() {
	now := s.clock.Now()
	for id, process := range s.processes {
		for !cmp.Or(process.loadedAt, process.nextPoll).After(now) {
			if process.loadedAt.IsZero() {
				process.poll(s.contentsFor(id))
			} else {
				process.finishLoading()
			}
			s.states[id] = process.state
		}
	}
}

func (p *alloyProcess) poll(contents []string) {
	now := p.nextPoll
	p.state.LastSeen = now
	p.nextPoll = now.Add(max(p.PollInterval, p.LoadTime))

	switch {
	case p.mustFail:
		p.mustFail = false
		p.state.Config, p.state.ConfigError = "FAILED", FailedPoll
	case p.received == nil, !slices.Equal(p.received, contents):
		p.received = contents
		p.loadedAt = now.Add(p.LoadTime)
	case p.rejection == nil:
		p.state.Config, p.state.ConfigError = "APPLIED", ""
	}
}

func (p *alloyProcess) finishLoading() {
	p.state = CollectorState{Config: "APPLIED", LastSeen: p.loadedAt}
	p.loadedAt = time.Time{}
	if p.Load == nil {
		return
	}

	if p.rejection = p.Load(p.received); p.rejection != nil {
		p.state.Config, p.state.ConfigError = "FAILED", p.rejection.Error()
	}
}

// contentsFor returns the contents of the pipelines that an Alloy collector receives. The result is not nil.
func (s *Server) contentsFor(id string) []string {
	collector, _ := s.collectors.get(id)
	contents := []string{}
	for _, pipeline := range s.pipelines.list() {
		wanted, err := parseMatchers(pipeline.GetMatchers())
		isForAlloy := pipeline.GetConfigType() != pipelinev1.ConfigType_CONFIG_TYPE_OTEL
		if err == nil && isForAlloy && pipeline.GetEnabled() && wanted.matchAll(newAttributes(collector)) {
			contents = append(contents, pipeline.GetContents())
		}
	}
	return contents
}
