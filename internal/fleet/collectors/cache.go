// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package collectors caches the stack's collectors in memory and batches changes to them.
package collectors

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"

	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// retryDelay is the minimum time between a failed list request and the next attempt.
const retryDelay = 10 * time.Second

// Cache holds all collectors as of the last list request, plus the changes that this process has made since then. A Cache is safe for
// concurrent use.
type Cache struct {
	// List calls visit for each collector.
	List  func(ctx context.Context, visit func(client.Collector)) error
	Clock clock.PassiveClock
	// Changed is an optional callback that runs after each successful list request. It receives the IDs of the collectors that were added,
	// removed, changed or confirmed. Changes to CreatedAt, UpdatedAt, State.LastSeen and State.Config are ignored. The callback must not
	// block.
	Changed func(ids map[string]bool)
	// Applied is an optional callback that runs after this process has changed attributes. The callback must not block.
	Applied func(ops []client.Op)

	listing sync.Mutex // held during a list request, so that concurrent callers share one request
	// failure is the cached error from the last list request, and failedAt is when it occurred. Both fields are guarded by the `listing`
	// mutex.
	failure  error
	failedAt time.Time

	mu     sync.RWMutex
	byID   map[string]*client.Collector // the collectors are never changed in place
	listed time.Time
	// written contains the IDs of collectors that this process changed during the current list request. The response might not reflect
	// those changes.
	written map[string]bool
	// unconfirmed holds the last request for each collector whose cached attributes may lack the result of that request.
	unconfirmed map[string]*lostResponse
}

// Listed returns the time of the last successful list request, or the zero time if there has been none.
func (c *Cache) Listed() time.Time {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.listed
}

// Get returns the collector with the given ID and reports whether it was found. Callers must not modify the collector's maps.
func (c *Cache) Get(id string) (client.Collector, bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if collector := c.byID[id]; collector != nil {
		return *collector, true
	}
	return client.Collector{}, false
}

// All calls visit for each collector, in no particular order, and stops if visit returns false. The visit function must not call
// any Cache methods.
func (c *Cache) All(visit func(client.Collector) bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	for _, collector := range c.byID {
		if !visit(*collector) {
			return
		}
	}
}

// Len returns the number of collectors.
func (c *Cache) Len() int {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return len(c.byID)
}

// Refresh reloads the cache if it is older than maxAge. After a transient failure, calls return the cached error until retryDelay has
// elapsed.
func (c *Cache) Refresh(ctx context.Context, maxAge time.Duration) error {
	c.listing.Lock()
	defer c.listing.Unlock()
	if c.Clock.Since(c.Listed()) < maxAge {
		return nil
	}
	if c.failure != nil && c.Clock.Since(c.failedAt) < retryDelay {
		return c.failure
	}
	c.mu.Lock()
	c.written = map[string]bool{}
	c.mu.Unlock()
	started := c.Clock.Now()
	next, keys := make(map[string]*client.Collector, c.Len()), map[string]string{}
	err := c.List(ctx, func(collector client.Collector) {
		known, _ := c.Get(collector.ID)
		collector.LocalAttributes = compact(collector.LocalAttributes, known.LocalAttributes, keys)
		collector.RemoteAttributes = compact(collector.RemoteAttributes, known.RemoteAttributes, keys)
		collector.State.RecentChange = findRecentChange(&known, &collector, collector.UpdatedAt)
		next[collector.ID] = &collector
	})
	c.failure = nil
	// Cache only transient server failures. The client already delays requests after a Wait fault.
	if err != nil && fault.Of(err, "").Kind == fault.Retry && ctx.Err() == nil && !errors.Is(err, client.ErrOtherStack) {
		c.failure, c.failedAt = err, c.Clock.Now()
	}
	c.mu.Lock()
	written := c.written
	c.written = nil
	if err != nil {
		c.mu.Unlock()
		return err
	}
	for id := range written {
		if known := c.byID[id]; known != nil {
			next[id] = known
		} else {
			delete(next, id)
		}
	}
	changed := findChangedIDs(c.byID, next)
	c.confirmListed(started, changed)
	c.byID, c.listed = next, c.Clock.Now()
	c.mu.Unlock()
	if c.Changed != nil {
		c.Changed(changed)
	}
	return nil
}

// compact returns a map that has the same entries as `attributes` but uses less memory. If `known` has the same entries, compact returns
// `known`. Otherwise, it returns a copy of `attributes` with interned keys.
func compact(attributes, known map[string]string, keys map[string]string) map[string]string {
	if len(attributes) == 0 {
		return nil
	}
	if maps.Equal(attributes, known) {
		return known
	}
	shared := make(map[string]string, len(attributes))
	for key, value := range attributes {
		if _, exists := keys[key]; !exists {
			keys[key] = key
		}
		shared[keys[key]] = value
	}
	return shared
}

func findChangedIDs(before, after map[string]*client.Collector) map[string]bool {
	changed := map[string]bool{}
	for id, collector := range after {
		if known := before[id]; known == nil || !equalIgnoringTimes(known, collector) {
			changed[id] = true
		}
	}
	for id := range before {
		if after[id] == nil {
			changed[id] = true
		}
	}
	return changed
}

func equalIgnoringTimes(a, b *client.Collector) bool {
	return ptr.Equal(a.Enabled, b.Enabled) && a.Name == b.Name && a.Type == b.Type && a.MarkedInactiveAt.Equal(b.MarkedInactiveAt) &&
		a.State.Health == b.State.Health && a.State.ConfigError == b.State.ConfigError &&
		maps.Equal(a.LocalAttributes, b.LocalAttributes) && maps.Equal(a.RemoteAttributes, b.RemoteAttributes)
}

// Set stores a collector returned by GetCollector. That response does not include the collector's state, so Set keeps the cached state.
func (c *Cache) Set(collector client.Collector) {
	c.updateEntry(collector.ID, func(known *client.Collector) *client.Collector {
		if known != nil {
			collector.State = known.State
		}
		return &collector
	})
}

// Remove evicts a collector from the cache. Call it when the collector no longer exists in Fleet Management.
func (c *Cache) Remove(id string) {
	c.updateEntry(id, func(*client.Collector) *client.Collector { return nil })
}

// apply applies ops to a collector's cached remote attributes. Call it after the update has succeeded in Fleet Management.
func (c *Cache) apply(id string, ops []client.Op) {
	c.updateEntry(id, func(known *client.Collector) *client.Collector {
		if known == nil {
			return nil
		}
		changed := *known
		changed.RemoteAttributes = attributes.Apply(known.RemoteAttributes, ops)
		return &changed
	})
}

func (c *Cache) updateEntry(id string, change func(*client.Collector) *client.Collector) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byID == nil {
		c.byID = map[string]*client.Collector{}
	}
	if changed := change(c.byID[id]); changed != nil {
		if known := c.byID[id]; known != nil {
			changed.State.RecentChange = findRecentChange(known, changed, c.Clock.Now())
		}
		c.byID[id] = changed
	} else {
		delete(c.byID, id)
	}
	if c.written != nil {
		c.written[id] = true
	}
}
