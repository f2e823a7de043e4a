// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// RateLimiter limits the rate of fetches from each server or database. A RateLimiter is safe for concurrent use.
type RateLimiter struct {
	// Rate is the maximum number of fetches per second for each target. Zero means no limit. Burst is the maximum number of fetches from a
	// target that can start without a delay. A Burst below 1 is treated as 1.
	Rate  float64
	Burst int

	mu      sync.Mutex
	targets map[string]*rate.Limiter
}

// Delay reserves a fetch from target and returns how long to wait before fetching. The reservation is stored in `state`, and later calls
// reuse it until the delay has elapsed.
func (l *RateLimiter) Delay(state *State, target string, now time.Time) time.Duration {
	if l.Rate <= 0 {
		return 0
	}
	if state.reserved.IsZero() || state.target != target {
		state.reserved, state.target = l.reserve(target, now), target
	}
	if delay := state.reserved.Sub(now); delay > 0 {
		return delay
	}
	state.reserved = time.Time{}
	return 0
}

func (l *RateLimiter) reserve(target string, now time.Time) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	burst := max(l.Burst, 1)
	for name, limiter := range l.targets {
		if limiter.TokensAt(now) >= float64(burst) {
			delete(l.targets, name) // a full limiter is equivalent to a new one
		}
	}
	if l.targets == nil {
		l.targets = map[string]*rate.Limiter{}
	}
	if l.targets[target] == nil {
		l.targets[target] = rate.NewLimiter(rate.Limit(l.Rate), burst)
	}
	return now.Add(l.targets[target].ReserveN(now, 1).DelayFrom(now))
}
