// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"context"
	"strconv"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
)

const (
	listCollectorsV2 = "/collector.v2.CollectorService/ListCollectors"
	maxPageSize      = 500
)

// CollectorState is the state that a collector reports. Only version 2 of the API returns it.
type CollectorState struct {
	// Health is "healthy", "warning" or "error". Defaults to "healthy".
	Health string
	// LastSeen is the time of the last heartbeat. Defaults to the time of the request.
	LastSeen time.Time
	// Config is the configuration status: "UNSET", "APPLIED", "APPLYING" or "FAILED". Defaults to "APPLIED". Alloy versions before 1.12
	// remain "UNSET".
	Config string
	// ConfigError is the error message reported when Config is "FAILED". Alloy reports a position in the combined configuration and a
	// message, without the name of the pipeline: `2:1: cannot find the definition of component name "local.fiel"`.
	ConfigError string
}

// SetCollectorState sets the state that a collector reports if it has no running Alloy.
func (s *Server) SetCollectorState(id string, state CollectorState) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.states[id] = state
}

// listCollectorsV2 returns a page of collectors, oldest first. Filters are not supported.
func (s *Server) listCollectorsV2(_ context.Context, request *connect.Request[structpb.Struct]) (*connect.Response[structpb.Struct], error) {
	fields := request.Msg.GetFields()
	size := int(fields["pageSize"].GetNumberValue())
	if size > maxPageSize {
		return nil, invalidArgument("page_size must not exceed %d", maxPageSize)
	} else if size <= 0 {
		size = maxPageSize
	}
	start := 0
	if token := fields["pageToken"].GetStringValue(); token != "" {
		var err error
		if start, err = strconv.Atoi(token); err != nil {
			return nil, invalidArgument("page_token is invalid")
		}
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	all := s.collectors.list()
	start = min(start, len(all))
	end := min(start+size, len(all))
	page := make([]any, 0, end-start)
	for _, collector := range all[start:end] {
		message := messageV2(collector)
		if fields["includeState"].GetBoolValue() {
			message["state"] = s.states[collector.GetId()].message(s.clock.Now())
		}
		page = append(page, message)
	}
	response := map[string]any{"collectors": page}
	if end < len(all) {
		response["nextPageToken"] = strconv.Itoa(end)
	}
	message, err := structpb.NewStruct(response)
	return connect.NewResponse(message), err
}

func messageV2(collector *collectorv1.Collector) map[string]any {
	message := map[string]any{
		"id": collector.GetId(), "name": collector.GetName(), "enabled": collector.GetEnabled(), "collectorType": collector.GetCollectorType().String(),
		"localAttributes": anyMap(collector.GetLocalAttributes()), "remoteAttributes": anyMap(collector.GetRemoteAttributes()),
	}
	for name, timestamp := range map[string]*timestamppb.Timestamp{
		"createdAt": collector.GetCreatedAt(), "updatedAt": collector.GetUpdatedAt(), "markedInactiveAt": collector.GetMarkedInactiveAt(),
	} {
		if timestamp != nil {
			message[name] = timestamp.AsTime().Format(time.RFC3339Nano)
		}
	}
	return message
}

func (c CollectorState) message(now time.Time) map[string]any {
	if c.Health == "" {
		c.Health = "healthy"
	}
	if c.LastSeen.IsZero() {
		c.LastSeen = now
	}
	if c.Config == "" {
		c.Config = "APPLIED"
	}
	config := map[string]any{"status": "RemoteConfigStatuses_" + c.Config}
	if c.ConfigError != "" {
		config["errorMessage"] = c.ConfigError
	}
	return map[string]any{"status": c.Health, "lastSeen": c.LastSeen.UTC().Format(time.RFC3339Nano), "remoteConfigStatus": config}
}

func anyMap(attributes map[string]string) map[string]any {
	converted := make(map[string]any, len(attributes))
	for key, value := range attributes {
		converted[key] = value
	}
	return converted
}
