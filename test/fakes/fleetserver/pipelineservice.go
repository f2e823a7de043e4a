// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"context"

	"connectrpc.com/connect"
	"github.com/grafana/alloy/syntax/scanner"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1/pipelinev1connect"
	"google.golang.org/protobuf/proto"
)

// pipelineService implements the procedures of PipelineService that Candor calls.
type pipelineService struct {
	pipelinev1connect.UnimplementedPipelineServiceHandler
	server *Server
}

// GetPipeline implements PipelineService.
func (p pipelineService) GetPipeline(_ context.Context, request *connect.Request[pipelinev1.GetPipelineRequest]) (*connect.Response[pipelinev1.Pipeline], error) {
	p.server.mutex.Lock()
	defer p.server.mutex.Unlock()
	pipeline := p.server.pipelines.byID(request.Msg.GetId())
	if pipeline == nil {
		return nil, notFound("pipeline", request.Msg.GetId())
	}
	return connect.NewResponse(pipeline), nil
}

// GetPipelineID implements PipelineService.
func (p pipelineService) GetPipelineID(_ context.Context, request *connect.Request[pipelinev1.GetPipelineIDRequest]) (*connect.Response[pipelinev1.GetPipelineIDResponse], error) {
	p.server.mutex.Lock()
	defer p.server.mutex.Unlock()
	pipeline := p.server.pipelines.byName(request.Msg.GetName())
	if pipeline == nil {
		return nil, notFound("pipeline", request.Msg.GetName())
	}
	return connect.NewResponse(&pipelinev1.GetPipelineIDResponse{Id: pipeline.GetId()}), nil
}

// ListPipelines implements PipelineService.
func (p pipelineService) ListPipelines(_ context.Context, request *connect.Request[pipelinev1.ListPipelinesRequest]) (*connect.Response[pipelinev1.Pipelines], error) {
	p.server.mutex.Lock()
	listed := p.server.pipelines.list()
	p.server.mutex.Unlock()
	filter := request.Msg
	var found []*pipelinev1.Pipeline
	for _, pipeline := range listed {
		if filter.Enabled != nil && filter.GetEnabled() != pipeline.GetEnabled() {
			continue
		}
		if filter.GetConfigType() != pipelinev1.ConfigType_CONFIG_TYPE_UNSPECIFIED && filter.GetConfigType() != pipeline.GetConfigType() {
			continue
		}
		if len(filter.GetLocalAttributes())+len(filter.GetRemoteAttributes()) > 0 {
			matches, err := parseMatchers(pipeline.GetMatchers())
			if err != nil || !matches.matchAll(attributes{local: filter.GetLocalAttributes(), remote: filter.GetRemoteAttributes()}) {
				continue
			}
		}
		found = append(found, pipeline)
	}
	return connect.NewResponse(&pipelinev1.Pipelines{Pipelines: found}), nil
}

// CreatePipeline implements PipelineService. It ignores the ID in the request.
func (p pipelineService) CreatePipeline(_ context.Context, request *connect.Request[pipelinev1.CreatePipelineRequest]) (*connect.Response[pipelinev1.Pipeline], error) {
	return p.write(request.Msg.GetPipeline(), request.Msg.GetValidateOnly(), func(next *pipelinev1.Pipeline) (*pipelinev1.Pipeline, error) {
		if p.server.pipelines.byName(next.GetName()) != nil {
			return nil, nameTaken(next.GetName())
		}
		return nil, nil
	})
}

// UpdatePipeline implements PipelineService.
func (p pipelineService) UpdatePipeline(_ context.Context, request *connect.Request[pipelinev1.UpdatePipelineRequest]) (*connect.Response[pipelinev1.Pipeline], error) {
	return p.write(request.Msg.GetPipeline(), request.Msg.GetValidateOnly(), p.server.pipelines.findTarget)
}

// UpsertPipeline implements PipelineService. It looks up the pipeline by name and ignores the ID.
func (p pipelineService) UpsertPipeline(_ context.Context, request *connect.Request[pipelinev1.UpsertPipelineRequest]) (*connect.Response[pipelinev1.Pipeline], error) {
	return p.write(request.Msg.GetPipeline(), request.Msg.GetValidateOnly(), func(next *pipelinev1.Pipeline) (*pipelinev1.Pipeline, error) {
		return p.server.pipelines.byName(next.GetName()), nil
	})
}

// write validates and stores the given pipeline. If preview is true, nothing is stored. The findExisting callback must return the pipeline
// to replace, or nil if a new pipeline should be created.
func (p pipelineService) write(given *pipelinev1.Pipeline, preview bool, findExisting func(next *pipelinev1.Pipeline) (existing *pipelinev1.Pipeline, err error)) (*connect.Response[pipelinev1.Pipeline], error) {
	next, err := p.server.normalize(given)
	if err != nil {
		return nil, err
	}
	p.server.mutex.Lock()
	defer p.server.mutex.Unlock()
	existing, err := findExisting(next)
	if err != nil {
		return nil, err
	}
	next.Id = nil
	if preview && existing == nil {
		return connect.NewResponse(next), nil
	}
	p.server.pipelines.setIDAndTimestamps(next, existing, p.server.now())
	if !preview {
		p.server.pipelines.store(next, existing, p.server.now())
	}
	return connect.NewResponse(next), nil
}

// normalize validates a pipeline from a client and returns a copy with defaults applied.
func (s *Server) normalize(given *pipelinev1.Pipeline) (*pipelinev1.Pipeline, error) {
	if given == nil {
		return nil, invalidArgument("pipeline is required")
	}
	if err := checkPipeline(given); err != nil {
		return nil, err
	}
	if s.options.IdentifierNames && !scanner.IsValidIdentifier(given.GetName()) {
		return nil, invalidArgument("the pipeline name is not a valid identifier")
	}
	contents, err := formatContents(given.GetConfigType(), given.GetContents())
	if err != nil {
		return nil, err
	}
	next := proto.CloneOf(given)
	next.Contents, next.Enabled = contents, proto.Bool(given.GetEnabled())
	if s.options.OmitEnabled && given.GetEnabled() {
		next.Enabled = nil
	}
	if next.ConfigType == pipelinev1.ConfigType_CONFIG_TYPE_UNSPECIFIED {
		next.ConfigType = pipelinev1.ConfigType_CONFIG_TYPE_ALLOY
	}
	if next.Source.GetType() == pipelinev1.PipelineSource_SOURCE_TYPE_UNSPECIFIED {
		next.Source = nil
	}
	if s.options.DropMetadata {
		next.Metadata = nil
	}
	return next, nil
}

// DeletePipeline implements PipelineService.
func (p pipelineService) DeletePipeline(_ context.Context, request *connect.Request[pipelinev1.DeletePipelineRequest]) (*connect.Response[pipelinev1.DeletePipelineResponse], error) {
	p.server.mutex.Lock()
	defer p.server.mutex.Unlock()
	existing := p.server.pipelines.byID(request.Msg.GetId())
	if existing == nil {
		return nil, notFound("pipeline", request.Msg.GetId())
	}
	p.server.pipelines.remove(existing, p.server.now())
	return connect.NewResponse(&pipelinev1.DeletePipelineResponse{}), nil
}
