// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
)

const day = 24 * time.Hour

// storyClock is the manager's clock. It runs at normal speed, but starts in the past so that the demo can skip days and delays.
type storyClock struct {
	*clocktesting.FakeClock
	mu sync.Mutex
	// lag is how far the clock is behind the real time.
	lag time.Duration
}

// startClock returns a clock that runs until ctx is done.
func startClock(ctx context.Context, lag time.Duration) *storyClock {
	c := &storyClock{FakeClock: clocktesting.NewFakeClock(time.Now().Add(-lag)), lag: lag}
	go wait.Until(func() { c.skip(0) }, pollInterval, ctx.Done())
	return c
}

// NewTicker returns a real ticker, because a fake one would visit each of its ticks in the skipped days.
func (c *storyClock) NewTicker(period time.Duration) clock.Ticker {
	return clock.RealClock{}.NewTicker(period)
}

func (c *storyClock) skip(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lag -= d
	c.SetTime(time.Now().Add(-c.lag))
}

func (c *storyClock) setLag(lag time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lag = lag
	c.SetTime(time.Now().Add(-c.lag))
}
