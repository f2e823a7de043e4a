// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"fmt"
	"strconv"

	"connectrpc.com/connect"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
)

const firstID = 1001

// pipelines stores the pipelines and their revisions. Pipelines are keyed by ID and have unique names. Callers must hold the server's
// mutex.
type pipelines struct {
	table[*pipelinev1.Pipeline]
	ids       map[string]string
	nextID    int
	revisions []*pipelinev1.PipelineRevision
}

func newPipelines() pipelines { return pipelines{ids: map[string]string{}, nextID: firstID} }

func (p *pipelines) byID(id string) *pipelinev1.Pipeline {
	pipeline, _ := p.get(id)
	return pipeline
}

func (p *pipelines) byName(name string) *pipelinev1.Pipeline { return p.byID(p.ids[name]) }

func (p *pipelines) find(idOrName string) *pipelinev1.Pipeline {
	if pipeline := p.byID(idOrName); pipeline != nil {
		return pipeline
	}
	return p.byName(idOrName)
}

// findTarget returns the stored pipeline that the given pipeline would replace. It searches by ID or, if the ID is empty, by name. It
// returns an error if there is no match or if another pipeline already has that name.
func (p *pipelines) findTarget(next *pipelinev1.Pipeline) (*pipelinev1.Pipeline, error) {
	existing := p.byName(next.GetName())
	if id := next.GetId(); id != "" {
		existing = p.byID(id)
	}
	if existing == nil {
		return nil, notFound("pipeline", next.GetId()+next.GetName())
	}
	if other := p.byName(next.GetName()); other != nil && other.GetId() != existing.GetId() {
		return nil, nameTaken(next.GetName())
	}
	return existing, nil
}

// setIDAndTimestamps fills in the new pipeline's ID and timestamps. If there is an existing pipeline, its ID and creation time are reused.
func (p *pipelines) setIDAndTimestamps(next, existing *pipelinev1.Pipeline, now *timestamppb.Timestamp) {
	next.CreatedAt, next.UpdatedAt = now, now
	switch {
	case existing != nil:
		next.Id, next.CreatedAt = proto.String(existing.GetId()), existing.GetCreatedAt()
	case next.GetId() == "":
		for p.byID(strconv.Itoa(p.nextID)) != nil {
			p.nextID++
		}
		next.Id = proto.String(strconv.Itoa(p.nextID))
		p.nextID++
	}
}

// store replaces the existing pipeline with a new one, which must have an ID and a unique name. To create a pipeline, pass nil as the
// existing pipeline.
func (p *pipelines) store(next, existing *pipelinev1.Pipeline, now *timestamppb.Timestamp) {
	if other := p.byName(next.GetName()); other != nil && other != existing {
		panic("fleetserver: another pipeline is named " + next.GetName())
	}
	operation := pipelinev1.PipelineRevision_INSERT
	if existing != nil {
		operation = pipelinev1.PipelineRevision_UPDATE
		delete(p.ids, existing.GetName())
	}
	p.ids[next.GetName()] = next.GetId()
	p.put(next.GetId(), next)
	p.record(next, operation, now)
}

func (p *pipelines) remove(existing *pipelinev1.Pipeline, now *timestamppb.Timestamp) {
	delete(p.ids, existing.GetName())
	p.table.remove(existing.GetId())
	p.record(existing, pipelinev1.PipelineRevision_DELETE, now)
}

func (p *pipelines) record(snapshot *pipelinev1.Pipeline, operation pipelinev1.PipelineRevision_Operation, now *timestamppb.Timestamp) {
	p.revisions = append(p.revisions, &pipelinev1.PipelineRevision{
		RevisionId: strconv.Itoa(len(p.revisions) + 1), Snapshot: snapshot, CreatedAt: now, Operation: operation,
	})
}

func invalidArgument(format string, args ...any) error {
	return connect.NewError(connect.CodeInvalidArgument, fmt.Errorf(format, args...))
}

// notFound returns a "not_found" error for the given ID. If the ID is empty, it returns an "invalid_argument" error instead.
func notFound(kind, id string) error {
	if id == "" {
		return invalidArgument("%s: an id or name is required", kind)
	}
	return connect.NewError(connect.CodeNotFound, fmt.Errorf("%s %q not found", kind, id))
}

func nameTaken(name string) error {
	return connect.NewError(connect.CodeAlreadyExists, fmt.Errorf("a pipeline named %q already exists", name))
}
