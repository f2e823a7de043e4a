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
	"github.com/candor-dev/candor/internal/fault"
)

// NotStoredError is returned if Fleet Management accepts operations but does not apply them. All other operations in the request were
// applied.
type NotStoredError struct {
	// Keys are the keys of the operations that had no effect.
	Keys []string
}

// Error implements error.
func (e *NotStoredError) Error() string {
	return fmt.Sprintf("Fleet Management accepted the change to %q but did not apply it", e.Keys)
}

// BulkUpdateCollectors applies the operations in order to each collector. An error means that no collector has changed, unless it is a
// *NotStoredError or the operations span several kinds of keys (see keyKind) whose paths have not been verified yet.
//
// The documented path of a remote attribute differs from the one that other clients send, and a response does not show whether an operation
// had an effect. Until a path has been verified for a kind of key, BulkUpdateCollectors reads the first collector before and after the
// change. If the documented path is rejected or has no effect, it tries the other one.
func (c *Client) BulkUpdateCollectors(ctx context.Context, ids []string, ops []Op) error {
	if len(ids) == 0 || !slices.ContainsFunc(ops, c.paths.isUnverified) {
		return c.applyOps(ctx, ids, ops, documentedPath)
	}
	before, err := c.GetCollector(ctx, ids[0])
	if err != nil {
		return err
	}
	missing, err := c.tryPath(ctx, ids, ops, documentedPath, before)
	if e := (*Error)(nil); len(missing) == 0 || errors.As(err, &e) && !e.isResultOfAPI() {
		return err
	}
	missing, pointerErr := c.tryPath(ctx, ids, missing, pointerPath, before)
	switch {
	case len(missing) == 0:
		return nil
	case pointerErr != nil && (err == nil || fault.Of(pointerErr, "").Kind != fault.Terminal):
		return pointerErr // the API accepts this path but failed for another reason
	case err != nil:
		return err // both paths fail, so the path is not the cause
	}
	notStored := &NotStoredError{}
	for _, op := range missing {
		notStored.Keys = append(notStored.Keys, op.Key)
	}
	return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: notStored}
}

// tryPath applies the operations using one path format and returns those that had no effect. before is the first collector as it was before
// the change. If the collector cannot be read afterward, tryPath assumes that all operations took effect, and the next request is verified
// instead.
func (c *Client) tryPath(ctx context.Context, ids []string, ops []Op, form pathForm, before Collector) (missing []Op, err error) {
	if err := c.applyOps(ctx, ids, ops, form); err != nil {
		return ops, err
	}
	if live, err := c.GetCollector(ctx, ids[0]); err == nil {
		for _, op := range ops {
			switch {
			case !c.paths.isUnverified(op):
			case !op.isInEffect(live):
				missing = append(missing, op)
			case !op.isInEffect(before):
				c.paths.remember(op.Key, form)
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

// applyOps sends one request. form is the path format for keys whose format has not been verified yet.
func (c *Client) applyOps(ctx context.Context, ids []string, ops []Op, form pathForm) error {
	request := &collectorv1.BulkUpdateCollectorsRequest{Ids: ids}
	for _, op := range ops {
		request.Ops = append(request.Ops, op.message(c.paths.formFor(op.Key, form)))
	}
	_, err := call[collectorv1.BulkUpdateCollectorsResponse](ctx, c, collectorService+"BulkUpdateCollectors", request)
	return err
}

// pathForm is the path format that an operation uses to address a remote attribute.
type pathForm int

const (
	// documentedPath is remoteAttributes.KEY.
	documentedPath pathForm = iota
	// pointerPath is /remote_attributes/KEY, a JSON pointer (RFC 6901).
	pointerPath
)

var escapePointer = strings.NewReplacer("~", "~0", "/", "~1")

func (f pathForm) path(key string) string {
	if f == pointerPath {
		return "/remote_attributes/" + escapePointer.Replace(key)
	}
	return "remoteAttributes." + key
}

// keyKind groups the keys that need the same path format. Dots and slashes matter because they also separate the parts of a path.
type keyKind struct{ dots, slashes bool }

func kindOfKey(key string) keyKind {
	return keyKind{dots: strings.Contains(key, "."), slashes: strings.ContainsAny(key, "/~")}
}

// attributePaths records the verified path format for each kind of key. The zero value is ready to use.
type attributePaths struct {
	mu       sync.Mutex
	verified map[keyKind]pathForm
}

func (p *attributePaths) formFor(key string, unverified pathForm) pathForm {
	p.mu.Lock()
	defer p.mu.Unlock()
	if form, verified := p.verified[kindOfKey(key)]; verified {
		return form
	}
	return unverified
}

func (p *attributePaths) isUnverified(op Op) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, verified := p.verified[kindOfKey(op.Key)]
	return !verified
}

func (p *attributePaths) remember(key string, form pathForm) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.verified == nil {
		p.verified = map[keyKind]pathForm{}
	}
	p.verified[kindOfKey(key)] = form
}
