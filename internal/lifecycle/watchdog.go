// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// checksPerSuspension is the number of checks within MaxSuspension. With the default lease, that is one check a second.
// A controller that never calls Check can act until the next one.
const checksPerSuspension = 30

// ErrSuspended means that the process was suspended for longer than Watchdog.MaxSuspension.
var ErrSuspended = errors.New("the process was suspended, and another replica might have become the leader")

// Watchdog detects when the leader's process has been suspended, for example because its virtual machine was paused. Another replica might
// have become the leader in the meantime, and leader election would not detect this until the renew deadline.
type Watchdog struct {
	Clock clock.WithTicker
	// MaxSuspension is the longest suspension after which the leader is certain to still hold its lease.
	MaxSuspension time.Duration
	// Exit terminates the process immediately. A graceful shutdown would let running reconciliations finish, and would release the lease
	// even if another replica now holds it.
	Exit func(error)

	mu        sync.Mutex
	lastCheck time.Time
	err       error
}

// Start implements manager.Runnable. It calls Exit if the process was suspended for longer than MaxSuspension.
func (w *Watchdog) Start(ctx context.Context) error {
	ticker := w.Clock.NewTicker(max(w.MaxSuspension/checksPerSuspension, time.Millisecond))
	defer ticker.Stop()
	for {
		if err := w.Check(); err != nil {
			w.Exit(err)
			return nil // an error would start a graceful shutdown
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
	}
}

// Check returns an error if the process has been suspended. Call it before sending a request that cannot be undone, because controllers can
// resume before Start has called Exit. A nil Watchdog never returns an error.
func (w *Watchdog) Check() error {
	if w == nil {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.Clock.Now().Round(0) // Round strips the monotonic clock, which can stop during a suspension
	if !w.lastCheck.IsZero() && now.Sub(w.lastCheck) > w.MaxSuspension {
		w.err = ErrSuspended
	}
	w.lastCheck = now
	return w.err
}
