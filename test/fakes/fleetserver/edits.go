// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// The following methods simulate collector registration and changes made by other clients. They bypass validation, limits and rules, and do
// not appear in Calls. All arguments and results are copied.

// PutPipeline stores a pipeline, replacing any pipeline with the same ID or name, and returns the stored pipeline. It fills in the ID and
// timestamps if they are missing. Enabled defaults to true, and ConfigType defaults to Alloy.
func (s *Server) PutPipeline(pipeline *pipelinev1.Pipeline) *pipelinev1.Pipeline {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	next := proto.CloneOf(pipeline)
	if next.Enabled == nil {
		next.Enabled = proto.Bool(true)
	}
	if next.ConfigType == pipelinev1.ConfigType_CONFIG_TYPE_UNSPECIFIED {
		next.ConfigType = pipelinev1.ConfigType_CONFIG_TYPE_ALLOY
	}
	existing := s.pipelines.find(next.GetId())
	if existing == nil {
		existing = s.pipelines.find(next.GetName())
	}
	created, updated := next.GetCreatedAt(), next.GetUpdatedAt()
	s.pipelines.setIDAndTimestamps(next, existing, s.now())
	if created != nil {
		next.CreatedAt = created
	}
	if updated != nil {
		next.UpdatedAt = updated
	}
	s.pipelines.store(next, existing, s.now())
	return proto.CloneOf(next)
}

// EditPipeline applies the edit function to a pipeline. Changes to the ID are ignored. EditPipeline panics if the pipeline does not exist
// or if the new name is already in use.
func (s *Server) EditPipeline(idOrName string, edit func(*pipelinev1.Pipeline)) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	existing := s.pipelines.find(idOrName)
	if existing == nil {
		panic("fleetserver: no pipeline has the ID or name " + idOrName)
	}
	next := proto.CloneOf(existing)
	next.UpdatedAt = s.now()
	edit(next)
	next.Id = proto.String(existing.GetId())
	s.pipelines.store(next, existing, s.now())
}

// DeletePipeline deletes a pipeline and reports whether it existed.
func (s *Server) DeletePipeline(idOrName string) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	existing := s.pipelines.find(idOrName)
	if existing != nil {
		s.pipelines.remove(existing, s.now())
	}
	return existing != nil
}

// Pipeline returns the pipeline with the given ID or name, or nil if there is none.
func (s *Server) Pipeline(idOrName string) *pipelinev1.Pipeline {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return proto.CloneOf(s.pipelines.find(idOrName))
}

// Pipelines returns all pipelines, oldest first.
func (s *Server) Pipelines() []*pipelinev1.Pipeline {
	s.mutex.Lock()
	listed := s.pipelines.list()
	s.mutex.Unlock()
	return cloneAll(listed)
}

// Revisions returns the revisions of all pipelines, oldest first.
func (s *Server) Revisions() []*pipelinev1.PipelineRevision {
	s.mutex.Lock()
	listed := s.pipelines.revisions
	s.mutex.Unlock()
	return cloneAll(listed)
}

// PutCollector stores a collector, replacing any collector with the same ID. Missing timestamps are filled in, and Enabled defaults to
// true. PutCollector panics if the collector has no ID.
func (s *Server) PutCollector(collector *collectorv1.Collector) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	s.putCollector(proto.CloneOf(collector))
}

// PutCollectors calls the collector function for each index from 0 to n-1 and stores the results.
func (s *Server) PutCollectors(n int, collector func(i int) *collectorv1.Collector) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for i := range n {
		s.putCollector(proto.CloneOf(collector(i)))
	}
}

func (s *Server) putCollector(next *collectorv1.Collector) {
	if next.GetId() == "" {
		panic("fleetserver: a collector needs an ID")
	}
	if next.CreatedAt == nil {
		next.CreatedAt = s.now()
	}
	if next.UpdatedAt == nil {
		next.UpdatedAt = s.now()
	}
	if next.Enabled == nil {
		next.Enabled = proto.Bool(true)
	}
	s.collectors.put(next.GetId(), next)
}

// EditCollector applies the edit function to a collector. Changes to the ID are ignored. EditCollector panics if the collector does not
// exist.
func (s *Server) EditCollector(id string, edit func(*collectorv1.Collector)) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.runProcesses()
	existing, found := s.collectors.get(id)
	if !found {
		panic("fleetserver: no collector has the ID " + id)
	}
	next := proto.CloneOf(existing)
	next.UpdatedAt = s.now()
	edit(next)
	next.Id = id
	s.collectors.put(id, next)
}

// DeleteCollector deletes a collector and reports whether it existed.
func (s *Server) DeleteCollector(id string) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	_, found := s.collectors.get(id)
	s.collectors.remove(id)
	return found
}

// Collector returns the collector with the given ID, or nil if there is none.
func (s *Server) Collector(id string) *collectorv1.Collector {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	collector, _ := s.collectors.get(id)
	return proto.CloneOf(collector)
}

// Collectors returns all collectors, oldest first.
func (s *Server) Collectors() []*collectorv1.Collector {
	s.mutex.Lock()
	listed := s.collectors.list()
	s.mutex.Unlock()
	return cloneAll(listed)
}

func (s *Server) now() *timestamppb.Timestamp { return timestamppb.New(s.clock.Now()) }

func cloneAll[M proto.Message](messages []M) []M {
	copies := make([]M, len(messages))
	for i, message := range messages {
		copies[i] = proto.CloneOf(message)
	}
	return copies
}
