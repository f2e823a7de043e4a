// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package inventory caches pipelines and other items from Fleet Management. The cache also reflects the changes that this process makes.
// All controllers share the cache, so Candor sends only one list request per interval.
package inventory

import (
	"context"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// Inventory is a cache of items, keyed by ID. An Inventory is safe for concurrent use.
type Inventory[T any] struct {
	// List returns all items.
	List func(context.Context) ([]T, error)
	// ID returns the ID of an item.
	ID func(T) string
	// Name and Owner are optional functions that return the keys that Named and OwnedBy use to look up an item. Keys need not be unique.
	// Empty keys are not indexed.
	Name, Owner func(T) string
	Clock       clock.PassiveClock
	// MaxAge is the age at which Ensure refreshes the cache.
	MaxAge time.Duration

	listing sync.Mutex // held during a list request, so that concurrent callers share one request

	mu     sync.RWMutex
	byID   map[string]T
	names  index
	owners index
	listed time.Time
	// written tracks writes made while a list request is in flight, since the response might not reflect them. A nil value marks a
	// deletion.
	written map[string]*T
	// forgotten is true if Forget was called during a list request.
	forgotten bool
}

// Ensure refreshes the cache if it is older than MaxAge. Concurrent callers share one list request.
func (i *Inventory[T]) Ensure(ctx context.Context) error {
	_, err := i.EnsureWithin(ctx, i.MaxAge)
	return err
}

// EnsureWithin is like Ensure but uses the given age instead of MaxAge. The `listed` result is true if this call refreshed the cache.
func (i *Inventory[T]) EnsureWithin(ctx context.Context, age time.Duration) (listed bool, err error) {
	if i.isYoungerThan(age) {
		return false, nil
	}
	i.listing.Lock()
	defer i.listing.Unlock()
	if i.isYoungerThan(age) {
		return false, nil
	}
	err = i.list(ctx)
	return err == nil, err
}

// Refresh reloads the cache regardless of its age.
func (i *Inventory[T]) Refresh(ctx context.Context) error {
	i.listing.Lock()
	defer i.listing.Unlock()
	return i.list(ctx)
}

func (i *Inventory[T]) list(ctx context.Context) error {
	i.mu.Lock()
	i.written, i.forgotten = map[string]*T{}, false
	i.mu.Unlock()
	items, err := i.List(ctx)
	i.mu.Lock()
	defer i.mu.Unlock()
	written := i.written
	i.written = nil
	if err != nil {
		return err
	}
	i.byID = make(map[string]T, len(items))
	for _, item := range items {
		i.byID[i.ID(item)] = item
	}
	for id, item := range written {
		i.store(id, item)
	}
	if !i.forgotten {
		i.listed = i.Clock.Now()
	}
	i.names, i.owners = index{}, index{}
	for id := range i.byID {
		i.addToIndexes(id)
	}
	return nil
}

// store saves item under id, or deletes the entry if item is nil.
func (i *Inventory[T]) store(id string, item *T) {
	if item == nil {
		delete(i.byID, id)
	} else {
		i.byID[id] = *item
	}
}

// Listed returns the time of the last successful list request. It returns the zero time if the cache has never been populated or has been
// invalidated by Forget.
func (i *Inventory[T]) Listed() time.Time {
	i.mu.RLock()
	defer i.mu.RUnlock()
	return i.listed
}

// Forget forces the next call to Ensure to send a list request. Call it when the credentials change.
func (i *Inventory[T]) Forget() {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.listed, i.forgotten = time.Time{}, true
}

// Get returns the item with the given ID. Callers must not modify the item.
func (i *Inventory[T]) Get(id string) (T, bool) {
	i.mu.RLock()
	defer i.mu.RUnlock()
	item, exists := i.byID[id]
	return item, exists
}

// Named returns the items with the given name, sorted by ID.
func (i *Inventory[T]) Named(name string) []T {
	i.mu.RLock()
	defer i.mu.RUnlock()
	return i.get(i.names[name])
}

// OwnedBy returns the items with the given owner, sorted by ID.
func (i *Inventory[T]) OwnedBy(owner string) []T {
	i.mu.RLock()
	defer i.mu.RUnlock()
	return i.get(i.owners[owner])
}

func (i *Inventory[T]) get(ids []string) []T {
	items := make([]T, 0, len(ids))
	for _, id := range ids {
		items = append(items, i.byID[id])
	}
	return items
}

// All calls visit for each item, in no particular order, and stops if visit returns false. The visit function must not call any
// Inventory methods.
func (i *Inventory[T]) All(visit func(T) bool) {
	i.mu.RLock()
	defer i.mu.RUnlock()
	for _, item := range i.byID {
		if !visit(item) {
			return
		}
	}
}

// Put adds or replaces an item in the cache. Call Put whenever an item is read from or written to Fleet Management.
func (i *Inventory[T]) Put(item T) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.write(i.ID(item), &item)
}

// Drop evicts an item from the cache. Call it when the item no longer exists in Fleet Management.
func (i *Inventory[T]) Drop(id string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.write(id, nil)
}

func (i *Inventory[T]) write(id string, item *T) {
	if i.byID == nil {
		i.byID, i.names, i.owners = map[string]T{}, index{}, index{}
	}
	i.removeFromIndexes(id)
	i.store(id, item)
	i.addToIndexes(id)
	if i.written != nil {
		i.written[id] = item
	}
}

func (i *Inventory[T]) addToIndexes(id string) {
	if item, exists := i.byID[id]; exists {
		i.names.add(indexKey(i.Name, item), id)
		i.owners.add(indexKey(i.Owner, item), id)
	}
}

func (i *Inventory[T]) removeFromIndexes(id string) {
	if item, exists := i.byID[id]; exists {
		i.names.remove(indexKey(i.Name, item), id)
		i.owners.remove(indexKey(i.Owner, item), id)
	}
}

func indexKey[T any](key func(T) string, item T) string {
	if key == nil {
		return ""
	}
	return key(item)
}

func (i *Inventory[T]) isYoungerThan(age time.Duration) bool {
	i.mu.RLock()
	defer i.mu.RUnlock()
	return !i.listed.IsZero() && i.Clock.Since(i.listed) < age
}
