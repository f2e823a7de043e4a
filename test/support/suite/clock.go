// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"context"
	"time"

	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
)

// NewClock returns a fake clock that advances only when a spec calls Step.
func NewClock() *clocktesting.FakeClock {
	return clocktesting.NewFakeClock(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC))
}

// NewRunningClock returns a fake clock that advances in real time until ctx is done. Specs can call Step to skip ahead. Because the
// controllers' work queues use this clock, short delays such as the backoff after a conflict elapse without a call to Step.
func NewRunningClock(ctx context.Context) *clocktesting.FakeClock {
	const tick = 50 * time.Millisecond
	c := NewClock()
	go func() {
		ticker := time.NewTicker(tick)
		defer ticker.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-ticker.C:
				c.Step(tick)
			}
		}
	}()
	return c
}

// timerClock makes its tickers from timers. A FakeClock's own tickers never stop, and a Step visits each of their ticks, so that every
// restart of a manager would make the clock slower.
type timerClock struct{ clock.WithTicker }

// NewTicker returns a ticker that ticks at most once for each Step.
func (c timerClock) NewTicker(period time.Duration) clock.Ticker {
	ctx, stop := context.WithCancel(context.Background())
	ticks := make(chan time.Time, 1)
	start := c.Now()
	timer := c.NewTimer(period)

	go func() {
		defer timer.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case now := <-timer.C():
				timer.Reset(period - c.Since(start)%period)
				if len(ticks) == 0 {
					ticks <- now
				}
			}
		}
	}()
	return ticker{ticks: ticks, stop: stop}
}

type ticker struct {
	ticks <-chan time.Time
	stop  func()
}

func (t ticker) C() <-chan time.Time { return t.ticks }

func (t ticker) Stop() { t.stop() }
