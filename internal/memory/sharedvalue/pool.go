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
	// values maps a hash to a weak.Pointer[T].
	values sync.Map
}

// Share returns an earlier value with the same JSON, or else its argument. The result must not be changed.
func (p *Pool[T]) Share(value *T) *T {
	hash := sha256.New()
	if value == nil || json.NewEncoder(hash).Encode(value) != nil {
		return value
	}
	sum := [sha256.Size]byte(hash.Sum(nil))
	if known, isKnown := p.values.Load(sum); isKnown {
		if earlier := known.(weak.Pointer[T]).Value(); earlier != nil {
			return earlier
		}
	}
	pointer := weak.Make(value)
	p.values.Store(sum, pointer)
	runtime.AddCleanup(value, func(stale weak.Pointer[T]) { p.values.CompareAndDelete(sum, stale) }, pointer)
	return value
}
