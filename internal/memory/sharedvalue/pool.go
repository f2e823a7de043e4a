// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sharedvalue lets equal values share their memory. Unlike package unique, it accepts types that contain slices.
package sharedvalue

import (
	"crypto/sha256"
	"encoding/json"
	"runtime"
	"sync"
	"weak"
)

// Pool holds values for as long as they are in use. The zero value is ready, and is safe for concurrent use.
type Pool[T any] struct {
	// values maps a Key to a weak.Pointer[T].
	values sync.Map
}

// Key is a hash that identifies a value.
type Key [sha256.Size]byte

// KeyOf returns the Key for the value that is read from some data.
func KeyOf(data ...[]byte) Key {
	hash := sha256.New()
	for _, part := range data {
		hash.Write(part)
	}
	return Key(hash.Sum(nil))
}

// Share returns an earlier value with the same JSON, or else its argument. The result must not be changed.
func (p *Pool[T]) Share(value *T) *T {
	hash := sha256.New()
	if value == nil || json.NewEncoder(hash).Encode(value) != nil {
		return value
	}

	key := Key(hash.Sum(nil))
	if earlier := p.Find(key); earlier != nil {
		return earlier
	}
	p.Add(key, value)
	return value
}

// Find returns the value that was added with a key, or nil if it is no longer in use. The result must not be changed.
func (p *Pool[T]) Find(key Key) *T {
	if known, isKnown := p.values.Load(key); isKnown {
		return known.(weak.Pointer[T]).Value()
	}
	return nil
}

// Add offers a value to later calls of Find. The value must not be changed afterwards.
func (p *Pool[T]) Add(key Key, value *T) {
	pointer := weak.Make(value)
	p.values.Store(key, pointer)
	runtime.AddCleanup(value, func(stale weak.Pointer[T]) { p.values.CompareAndDelete(key, stale) }, pointer)
}
