// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"context"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	"github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1/collectorv1connect"
	"google.golang.org/protobuf/proto"
)

// collectorService implements the procedures of CollectorService that Candor calls.
type collectorService struct {
	collectorv1connect.UnimplementedCollectorServiceHandler
	server *Server
}

// GetCollector implements CollectorService.
func (c collectorService) GetCollector(_ context.Context, request *connect.Request[collectorv1.GetCollectorRequest]) (*connect.Response[collectorv1.Collector], error) {
	c.server.mutex.Lock()
	defer c.server.mutex.Unlock()
	collector, found := c.server.collectors.get(request.Msg.GetId())
	if !found {
		return nil, notFound("collector", request.Msg.GetId())
	}
	return connect.NewResponse(collector), nil
}

// ListCollectors implements CollectorService.
func (c collectorService) ListCollectors(_ context.Context, request *connect.Request[collectorv1.ListCollectorsRequest]) (*connect.Response[collectorv1.Collectors], error) {
	wanted, err := parseMatchers(request.Msg.GetMatchers())
	if err != nil {
		return nil, err
	}
	c.server.mutex.Lock()
	listed := c.server.collectors.list()
	c.server.mutex.Unlock()
	if len(wanted) > 0 {
		all := listed
		listed = nil
		for _, collector := range all {
			if wanted.matchAll(newAttributes(collector)) {
				listed = append(listed, collector)
			}
		}
	}
	return connect.NewResponse(&collectorv1.Collectors{Collectors: listed}), nil
}

// UpdateCollector implements CollectorService. The name and the remote attributes are cleared if the request omits them.
func (c collectorService) UpdateCollector(_ context.Context, request *connect.Request[collectorv1.UpdateCollectorRequest]) (*connect.Response[collectorv1.Collector], error) {
	given := request.Msg.GetCollector()
	if err := checkCollector(given); err != nil {
		return nil, err
	}
	c.server.mutex.Lock()
	defer c.server.mutex.Unlock()
	existing, found := c.server.collectors.get(given.GetId())
	if !found {
		return nil, notFound("collector", given.GetId())
	}
	next := proto.CloneOf(existing)
	next.Name, next.RemoteAttributes, next.UpdatedAt = given.GetName(), proto.CloneOf(given).GetRemoteAttributes(), c.server.now()
	if given.Enabled != nil || c.server.options.OmittedEnabledDisables {
		next.Enabled = proto.Bool(given.GetEnabled())
	}
	if given.GetCollectorType() != collectorv1.CollectorType_COLLECTOR_TYPE_UNSPECIFIED {
		next.CollectorType = given.GetCollectorType()
	}
	c.server.collectors.put(next.GetId(), next)
	return connect.NewResponse(next), nil
}

func checkCollector(collector *collectorv1.Collector) error {
	if collector.GetId() == "" {
		return invalidArgument("collector id is required")
	}
	return checkRemote(collector.GetRemoteAttributes())
}
