// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"

	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
)

const pipelineService = "/pipeline.v1.PipelineService/"

// ListPipelines returns all pipelines, including their contents.
func (c *Client) ListPipelines(ctx context.Context) ([]Pipeline, error) {
	list, err := call[pipelinev1.Pipelines](ctx, c, pipelineService+"ListPipelines", &pipelinev1.ListPipelinesRequest{})
	if err != nil {
		return nil, err
	}
	pipelines := make([]Pipeline, 0, len(list.GetPipelines()))
	for _, pipeline := range list.GetPipelines() {
		pipelines = append(pipelines, pipelineFromProto(pipeline))
	}
	return pipelines, nil
}

// GetPipeline returns the pipeline with the given ID, or a NotFound fault if it does not exist.
func (c *Client) GetPipeline(ctx context.Context, id string) (Pipeline, error) {
	return convertResult(call[pipelinev1.Pipeline](ctx, c, pipelineService+"GetPipeline", &pipelinev1.GetPipelineRequest{Id: id}))
}

// PipelineID returns the ID of the pipeline with the given name, or a NotFound fault if there is no such pipeline.
func (c *Client) PipelineID(ctx context.Context, name string) (string, error) {
	found, err := call[pipelinev1.GetPipelineIDResponse](ctx, c, pipelineService+"GetPipelineID", &pipelinev1.GetPipelineIDRequest{Name: name})
	return found.GetId(), err
}

// CreatePipeline creates a pipeline and returns the stored version. If the name is already in use, the error matches ErrExists.
func (c *Client) CreatePipeline(ctx context.Context, pipeline Pipeline) (Pipeline, error) {
	message, err := pipeline.toProto()
	if err != nil {
		return Pipeline{}, err
	}
	message.Id = nil
	created, err := call[pipelinev1.Pipeline](ctx, c, pipelineService+"CreatePipeline", &pipelinev1.CreatePipelineRequest{Pipeline: message})
	return convertResult(created, addNameRemedy(err, pipeline.Name))
}

// UpdatePipeline overwrites the pipeline identified by pipeline.ID and returns the stored version. Changing Name renames the pipeline.
func (c *Client) UpdatePipeline(ctx context.Context, pipeline Pipeline) (Pipeline, error) {
	message, err := pipeline.toProto()
	if err != nil {
		return Pipeline{}, err
	}
	updated, err := call[pipelinev1.Pipeline](ctx, c, pipelineService+"UpdatePipeline", &pipelinev1.UpdatePipelineRequest{Pipeline: message})
	return convertResult(updated, addNameRemedy(err, pipeline.Name))
}

// ValidatePipeline checks whether Fleet Management would accept a pipeline. The pipeline is not stored.
func (c *Client) ValidatePipeline(ctx context.Context, pipeline Pipeline) error {
	message, err := pipeline.toProto()
	if err != nil {
		return err
	}
	_, err = call[pipelinev1.Pipeline](ctx, c, pipelineService+"UpsertPipeline", &pipelinev1.UpsertPipelineRequest{Pipeline: message, ValidateOnly: true})
	return addNameRemedy(err, pipeline.Name)
}

// DeletePipeline deletes the pipeline with the given ID. It returns a NotFound fault if the pipeline does not exist.
func (c *Client) DeletePipeline(ctx context.Context, id string) error {
	_, err := call[pipelinev1.DeletePipelineResponse](ctx, c, pipelineService+"DeletePipeline", &pipelinev1.DeletePipelineRequest{Id: id})
	return err
}

func convertResult(pipeline *pipelinev1.Pipeline, err error) (Pipeline, error) {
	if err != nil {
		return Pipeline{}, err
	}
	return pipelineFromProto(pipeline), nil
}
