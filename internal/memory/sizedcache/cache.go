// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sizedcache has a cache that is limited by the size of its values instead of their number.
package sizedcache

import (
	"sync"

	"k8s.io/utils/lru"
)

// Cache evicts the values that were used least recently. It is safe for concurrent use.
type Cache[K comparable, V any] struct {
	mu     sync.Mutex
	items  *lru.Cache
	unused int
	limit  int
}

type item[V any] struct {
	value V
	size  int
}

// New returns a Cache in which the sizes of the values add up to at most limit.
func New[K comparable, V any](limit int) *Cache[K, V] {
	c := &Cache[K, V]{unused: limit, limit: limit}
	c.items = lru.NewWithEvictionFunc(0, func(_ lru.Key, evicted any) { c.unused += evicted.(item[V]).size })
	return c
}

// Add replaces the value for key. A value that exceeds the limit is not stored.
func (c *Cache[K, V]) Add(key K, value V, size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.items.Remove(key)
	if size > c.limit {
		return
	}
	for c.unused < size {
		c.items.RemoveOldest()
	}
	c.unused -= size
	c.items.Add(key, item[V]{value, size})
}

// Get returns the value for key. The boolean is false if there is none.
func (c *Cache[K, V]) Get(key K) (V, bool) {
	stored, _ := c.items.Get(key)
	found, exists := stored.(item[V])
	return found.value, exists
}

// Remove removes the value for key.
func (c *Cache[K, V]) Remove(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.items.Remove(key)
}
