// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// NotStoredError indicates that Fleet Management accepted a request but ignored some of its operations. The remaining operations were
// applied.
type NotStoredError struct {
	// Keys lists the attribute keys whose updates had no effect.
	Keys []string
}

// Error implements error.
func (e *NotStoredError) Error() string {
	return fmt.Sprintf("Fleet Management accepted the change to %q but did not apply it", e.Keys)
}

// BulkUpdateCollectors applies ops, in order, to each collector in ids. An error normally means that no collector was changed. However, the
// update may be partial in two cases:
//   - The error wraps a *NotStoredError.
//   - The operations use several kinds of keys (see keyKind) whose path formats have not been verified yet.
//
// The API documents one path format for remote attributes, but other clients use another. Responses do not show whether an operation took
// effect. BulkUpdateCollectors therefore verifies the format once for each kind of key by reading the first collector before and after the
// update. If the documented format is rejected or has no effect, BulkUpdateCollectors falls back to the undocumented format.
func (c *Client) BulkUpdateCollectors(ctx context.Context, ids []string, ops []Op) error {
	if len(ids) == 0 || !slices.ContainsFunc(ops, c.paths.isUnverified) {
		return c.applyOps(ctx, ids, ops, documentedPath)
	}
	before, err := c.GetCollector(ctx, ids[0])
	if err != nil {
		return err
	}
	missing, err := c.tryPath(ctx, ids, ops, documentedPath, before)
	if e := (*Error)(nil); len(missing) == 0 || errors.As(err, &e) && !e.isAPIResponse() {
		return err
	}
	missing, pointerErr := c.tryPath(ctx, ids, missing, pointerPath, before)
	switch {
	case len(missing) == 0:
		return nil
	case pointerErr != nil && (err == nil || fault.Of(pointerErr, "").Kind != fault.Terminal):
		return pointerErr // the API accepted the path but the request failed for another reason
	case err != nil:
		return err // both formats failed, so the path is not the cause
	}
	notStored := &NotStoredError{}
	for _, op := range missing {
		notStored.Keys = append(notStored.Keys, op.Key)
	}
	return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: notStored}
}

// tryPath sends ops in the given path format and returns the operations that had no effect. The `before` argument is a snapshot of the
// first collector, taken before the update. If the collector cannot be read back, tryPath assumes success and leaves verification to the
// next request.
func (c *Client) tryPath(ctx context.Context, ids []string, ops []Op, format pathFormat, before Collector) (missing []Op, err error) {
	if err := c.applyOps(ctx, ids, ops, format); err != nil {
		return ops, err
	}
	if live, err := c.GetCollector(ctx, ids[0]); err == nil {
		for _, op := range ops {
			switch {
			case !c.paths.isUnverified(op):
			case !op.isInEffect(live):
				missing = append(missing, op)
			case !op.isInEffect(before):
				c.paths.markVerified(op.Key, format)
			}
		}
	}
	return missing, nil
}

func (o Op) isInEffect(c Collector) bool {
	value, exists := c.RemoteAttributes[o.Key]
	if o.Kind == OpRemove {
		return !exists
	}
	return exists && value == o.Value
}

// applyOps sends ops in a single request. The format argument applies only to keys whose path format has not been verified yet.
func (c *Client) applyOps(ctx context.Context, ids []string, ops []Op, format pathFormat) error {
	request := &collectorv1.BulkUpdateCollectorsRequest{Ids: ids}
	for _, op := range ops {
		request.Ops = append(request.Ops, op.toProto(c.paths.formatFor(op.Key, format)))
	}
	_, err := call[collectorv1.BulkUpdateCollectorsResponse](ctx, c, collectorService+"BulkUpdateCollectors", request)
	return err
}

// pathFormat determines how an operation addresses a remote attribute.
type pathFormat int

const (
	// documentedPath is remoteAttributes.KEY.
	documentedPath pathFormat = iota
	// pointerPath addresses an attribute with a JSON pointer (RFC 6901) of the form /remote_attributes/KEY.
	pointerPath
)

var escapePointer = strings.NewReplacer("~", "~0", "/", "~1")

func (f pathFormat) path(key string) string {
	if f == pointerPath {
		return "/remote_attributes/" + escapePointer.Replace(key)
	}
	return "remoteAttributes." + key
}

// keyKind identifies a class of keys that need the same path format. Dots and slashes matter because they are also path separators.
type keyKind struct{ dots, slashes bool }

func classifyKey(key string) keyKind {
	return keyKind{dots: strings.Contains(key, "."), slashes: strings.ContainsAny(key, "/~")}
}

// attributePaths records the verified path format for each kind of key. The zero value is ready to use.
type attributePaths struct {
	mu       sync.Mutex
	verified map[keyKind]pathFormat
}

func (p *attributePaths) formatFor(key string, unverified pathFormat) pathFormat {
	p.mu.Lock()
	defer p.mu.Unlock()
	if format, verified := p.verified[classifyKey(key)]; verified {
		return format
	}
	return unverified
}

func (p *attributePaths) isUnverified(op Op) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, verified := p.verified[classifyKey(op.Key)]
	return !verified
}

func (p *attributePaths) markVerified(key string, format pathFormat) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.verified == nil {
		p.verified = map[keyKind]pathFormat{}
	}
	p.verified[classifyKey(key)] = format
}
