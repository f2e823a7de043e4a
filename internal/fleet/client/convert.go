// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"fmt"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// sourceGrafana is SOURCE_TYPE_GRAFANA, which the generated code does not define yet.
const sourceGrafana pipelinev1.PipelineSource_SourceType = 3

// Values of Collector.Type.
const (
	CollectorAlloy       = string(fleetmanagementv1alpha1.ConfigTypeAlloy)
	CollectorOTel        = string(fleetmanagementv1alpha1.ConfigTypeOTel)
	CollectorUnspecified = "Unspecified"
)

func (p Pipeline) toProto() (*pipelinev1.Pipeline, error) {
	message := &pipelinev1.Pipeline{
		Name:       p.Name,
		Contents:   p.Contents,
		Matchers:   p.Matchers,
		Enabled:    &p.Enabled,
		Source:     p.Source.toProto(),
		ConfigType: pipelinev1.ConfigType_CONFIG_TYPE_ALLOY,
	}
	if p.ConfigType == fleetmanagementv1alpha1.ConfigTypeOTel {
		message.ConfigType = pipelinev1.ConfigType_CONFIG_TYPE_OTEL
	}
	if p.ID != "" {
		message.Id = &p.ID
	}
	if len(p.Metadata) > 0 {
		metadata, err := structpb.NewStruct(p.Metadata)
		if err != nil {
			return nil, &fault.Fault{
				Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError,
				Err: fmt.Errorf("encoding the pipeline metadata: %w", err),
			}
		}
		message.Metadata = metadata
	}
	return message, nil
}

func pipelineFromProto(message *pipelinev1.Pipeline) Pipeline {
	pipeline := Pipeline{
		ID:         message.GetId(),
		Name:       message.GetName(),
		Contents:   message.GetContents(),
		Matchers:   message.GetMatchers(),
		Enabled:    message.Enabled == nil || message.GetEnabled(), // pipelines are enabled by default
		ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy,
		Source:     sourceFromProto(message.GetSource()),
		CreatedAt:  timeFromProto(message.GetCreatedAt()),
		UpdatedAt:  timeFromProto(message.GetUpdatedAt()),
	}
	if message.GetConfigType() == pipelinev1.ConfigType_CONFIG_TYPE_OTEL {
		pipeline.ConfigType = fleetmanagementv1alpha1.ConfigTypeOTel
	}
	if message.GetMetadata() != nil {
		pipeline.Metadata = message.GetMetadata().AsMap()
	}
	return pipeline
}

// toProto converts s to its protobuf form. It returns nil if s is nil or Fleet Management does not support the source type.
func (s *Source) toProto() *pipelinev1.PipelineSource {
	if s == nil {
		return nil
	}
	message := &pipelinev1.PipelineSource{Namespace: s.Namespace}
	switch s.Type {
	case fleetmanagementv1alpha1.SourceGit:
		message.Type = pipelinev1.PipelineSource_SOURCE_TYPE_GIT
	case fleetmanagementv1alpha1.SourceTerraform:
		message.Type = pipelinev1.PipelineSource_SOURCE_TYPE_TERRAFORM
	case fleetmanagementv1alpha1.SourceGrafana:
		message.Type = sourceGrafana
	default:
		return nil
	}
	return message
}

func sourceFromProto(message *pipelinev1.PipelineSource) *Source {
	source := &Source{Namespace: message.GetNamespace()}
	switch message.GetType() {
	case pipelinev1.PipelineSource_SOURCE_TYPE_GIT:
		source.Type = fleetmanagementv1alpha1.SourceGit
	case pipelinev1.PipelineSource_SOURCE_TYPE_TERRAFORM:
		source.Type = fleetmanagementv1alpha1.SourceTerraform
	case sourceGrafana:
		source.Type = fleetmanagementv1alpha1.SourceGrafana
	default:
		if message.GetType() == pipelinev1.PipelineSource_SOURCE_TYPE_UNSPECIFIED && source.Namespace == "" {
			return nil
		}
		source.Type = fleetmanagementv1alpha1.SourceUnspecified
	}
	return source
}

func (c Collector) toProto() *collectorv1.Collector {
	message := &collectorv1.Collector{Id: c.ID, Name: c.Name, Enabled: c.Enabled, RemoteAttributes: c.RemoteAttributes}
	switch c.Type {
	case CollectorAlloy:
		message.CollectorType = collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY
	case CollectorOTel:
		message.CollectorType = collectorv1.CollectorType_COLLECTOR_TYPE_OTEL
	}
	return message
}

func collectorFromProto(message *collectorv1.Collector) Collector {
	collector := Collector{
		ID:               message.GetId(),
		Name:             message.GetName(),
		Enabled:          message.Enabled,
		Type:             CollectorUnspecified,
		LocalAttributes:  message.GetLocalAttributes(),
		RemoteAttributes: message.GetRemoteAttributes(),
		CreatedAt:        timeFromProto(message.GetCreatedAt()),
		UpdatedAt:        timeFromProto(message.GetUpdatedAt()),
		MarkedInactiveAt: timeFromProto(message.GetMarkedInactiveAt()),
	}
	switch message.GetCollectorType() {
	case collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY:
		collector.Type = CollectorAlloy
	case collectorv1.CollectorType_COLLECTOR_TYPE_OTEL:
		collector.Type = CollectorOTel
	}
	return collector
}

func (o Op) toProto(format pathFormat) *collectorv1.Operation {
	message := &collectorv1.Operation{Path: format.path(o.Key)}
	switch o.Kind {
	case OpAdd:
		message.Op, message.Value = collectorv1.Operation_ADD, &o.Value
	case OpReplace:
		message.Op, message.Value, message.OldValue = collectorv1.Operation_REPLACE, &o.Value, o.Old
	case OpRemove:
		message.Op = collectorv1.Operation_REMOVE
		if o.Value != "" {
			message.Value = &o.Value
		}
	}
	return message
}

// timeFromProto converts a protobuf timestamp to a time.Time. It returns the zero time if the timestamp is unset.
func timeFromProto(message *timestamppb.Timestamp) time.Time {
	if message == nil {
		return time.Time{}
	}
	return message.AsTime()
}
