// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"context"
	"fmt"
	"maps"
	"strings"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
)

// AttributePaths controls which path format BulkUpdateCollectors accepts for remote attributes.
type AttributePaths int

const (
	// DocumentedPaths accepts remoteAttributes.KEY, the documented format.
	DocumentedPaths AttributePaths = iota
	// PointerPaths accepts /remote_attributes/KEY, a JSON pointer (RFC 6901).
	PointerPaths
	// PointerPathsForSpecialKeys accepts a JSON pointer for keys that contain a dot or a slash, and the documented format for all other
	// keys.
	PointerPathsForSpecialKeys
	// NoPaths accepts neither format.
	NoPaths
)

const (
	pointerPrefix    = "/remote_attributes/"
	documentedPrefix = "remoteAttributes."
)

// BulkUpdateCollectors implements CollectorService. If any operation fails, no collector is changed.
func (c collectorService) BulkUpdateCollectors(_ context.Context, request *connect.Request[collectorv1.BulkUpdateCollectorsRequest]) (*connect.Response[collectorv1.BulkUpdateCollectorsResponse], error) {
	steps, err := c.server.parseOperations(request.Msg)
	if err != nil {
		return nil, err
	}
	c.server.mutex.Lock()
	defer c.server.mutex.Unlock()
	now := c.server.now()
	changed := make(map[string]*collectorv1.Collector, len(request.Msg.GetIds()))
	for _, id := range request.Msg.GetIds() {
		existing, found := c.server.collectors.get(id)
		if !found {
			return nil, notFound("collector", id)
		}
		remote := maps.Clone(existing.GetRemoteAttributes())
		if remote == nil {
			remote = map[string]string{}
		}
		if err := applySteps(steps, id, remote); err != nil {
			return nil, err
		}
		next := withRemote(existing, remote)
		next.UpdatedAt = now
		changed[id] = next
	}
	for id, next := range changed {
		c.server.collectors.put(id, next)
	}
	return connect.NewResponse(&collectorv1.BulkUpdateCollectorsResponse{}), nil
}

func applySteps(steps []step, id string, remote map[string]string) error {
	for _, step := range steps {
		if err := step(id, remote); err != nil {
			return err
		}
	}
	return checkAttributeCount(remote)
}

// withRemote returns a shallow copy of a collector in which the remote attributes are replaced with the given ones.
func withRemote(existing *collectorv1.Collector, remote map[string]string) *collectorv1.Collector {
	return &collectorv1.Collector{
		Id: existing.Id, Name: existing.Name, RemoteAttributes: remote, LocalAttributes: existing.LocalAttributes, Enabled: existing.Enabled,
		CreatedAt: existing.CreatedAt, UpdatedAt: existing.UpdatedAt, MarkedInactiveAt: existing.MarkedInactiveAt,
		CollectorType: existing.CollectorType,
	}
}

// step is an operation on the remote attributes of one collector.
type step func(id string, remote map[string]string) error

// parseOperations validates the operations and converts them to steps.
func (s *Server) parseOperations(request *collectorv1.BulkUpdateCollectorsRequest) ([]step, error) {
	switch {
	case len(request.GetIds()) == 0:
		return nil, invalidArgument("ids are required")
	case len(request.GetOps()) == 0:
		return nil, invalidArgument("ops are required")
	}
	steps := make([]step, 0, len(request.GetOps()))
	for _, operation := range request.GetOps() {
		next, err := s.parseOperation(operation)
		if err != nil {
			return nil, err
		}
		steps = append(steps, next)
	}
	return steps, nil
}

func (s *Server) parseOperation(operation *collectorv1.Operation) (step, error) {
	name, accepted := s.attributeName(operation.GetPath())
	switch {
	case !accepted && s.options.IgnoreOtherPaths:
		return func(string, map[string]string) error { return nil }, nil
	case !accepted:
		return nil, invalidArgument("path %q does not refer to a remote attribute", operation.GetPath())
	}
	if err := checkName(name); err != nil {
		return nil, err
	}
	switch kind := operation.GetOp(); kind {
	case collectorv1.Operation_ADD, collectorv1.Operation_REPLACE:
		if operation.Value == nil {
			return nil, invalidArgument("%s of %q needs a value", kind, name)
		}
		if err := checkValue(name, operation.GetValue()); err != nil {
			return nil, err
		}
		if kind == collectorv1.Operation_ADD {
			return add(name, operation.GetValue()), nil
		}
		return replace(name, operation.GetValue(), operation.OldValue), nil
	case collectorv1.Operation_REMOVE:
		return remove(name, operation.Value), nil
	case collectorv1.Operation_MOVE, collectorv1.Operation_COPY:
		from, accepted := s.attributeName(operation.GetFrom())
		if !accepted {
			return nil, invalidArgument("path %q does not refer to a remote attribute", operation.GetFrom())
		}
		return transfer(from, name, kind == collectorv1.Operation_MOVE), nil
	default:
		return nil, invalidArgument("operation %q is unknown", kind)
	}
}

func add(name, value string) step {
	return func(_ string, remote map[string]string) error {
		remote[name] = value
		return nil
	}
}

func replace(name, value string, old *string) step {
	return func(id string, remote map[string]string) error {
		if err := requireAttribute(id, remote, name, old); err != nil {
			return err
		}
		remote[name] = value
		return nil
	}
}

func remove(name string, value *string) step {
	return func(id string, remote map[string]string) error {
		if err := requireAttribute(id, remote, name, value); err != nil {
			return err
		}
		delete(remote, name)
		return nil
	}
}

func transfer(from, to string, move bool) step {
	return func(id string, remote map[string]string) error {
		if err := requireAttribute(id, remote, from, nil); err != nil {
			return err
		}
		value := remote[from]
		if move {
			delete(remote, from)
		}
		remote[to] = value
		return nil
	}
}

// requireAttribute checks that the remote map contains the named attribute. If value is not nil, the attribute must also equal *value, and
// any failure is reported as failed_precondition.
func requireAttribute(id string, remote map[string]string, name string, value *string) error {
	switch current, found := remote[name]; {
	case found && (value == nil || *value == current):
		return nil
	case value == nil:
		return invalidArgument("collector %q has no remote attribute %q", id, name)
	default:
		return connect.NewError(connect.CodeFailedPrecondition, fmt.Errorf("remote attribute %q of collector %q has a different value", name, id))
	}
}

// attributeName extracts the attribute name from the given path and reports whether the server accepts the path's format.
func (s *Server) attributeName(path string) (name string, accepted bool) {
	name, documented := strings.CutPrefix(path, documentedPrefix)
	if !documented {
		escaped, pointer := strings.CutPrefix(path, pointerPrefix)
		if name, accepted = unescape(escaped); !pointer || !accepted {
			return "", false
		}
	}
	switch s.options.AttributePaths {
	case DocumentedPaths:
		return name, documented
	case PointerPaths:
		return name, !documented
	case PointerPathsForSpecialKeys:
		return name, documented != strings.ContainsAny(name, "./")
	default:
		return name, false
	}
}

// unescape decodes a JSON pointer token.
func unescape(token string) (name string, ok bool) {
	rest := strings.NewReplacer("~0", "", "~1", "").Replace(token)
	return strings.NewReplacer("~1", "/", "~0", "~").Replace(token), !strings.ContainsAny(rest, "~/")
}
