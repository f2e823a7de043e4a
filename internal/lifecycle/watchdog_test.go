// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestWatchdogExitsAfterASuspension(t *testing.T) {
	g, c := NewWithT(t), clocktesting.NewFakeClock(time.Now())
	exited := make(chan error, 1)
	watchdog := &Watchdog{Clock: c, MaxSuspension: 30 * time.Second, Exit: func(err error) { exited <- err }}
	g.Expect(watchdog.Check()).To(Succeed())
	go func() { _ = watchdog.Start(t.Context()) }()
	g.Eventually(c.HasWaiters).Should(BeTrue())

	c.Step(time.Minute)
	g.Eventually(exited).Should(Receive(HaveOccurred()))
	g.Expect(watchdog.Check()).NotTo(Succeed(), "controllers that resume later also get the error")
}

// pausedClock has a time that can jump while its tickers stand still, as in a paused virtual machine.
type pausedClock struct {
	*clocktesting.FakeClock
	wall *clocktesting.FakePassiveClock
}

func (c pausedClock) Now() time.Time { return c.wall.Now() }

func TestWatchdogExitsWithinASecondOfResuming(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := pausedClock{clocktesting.NewFakeClock(time.Now()), clocktesting.NewFakePassiveClock(time.Now())}
		exited := make(chan error, 1)
		watchdog := &Watchdog{Clock: c, MaxSuspension: 30 * time.Second, Exit: func(err error) { exited <- err }}
		go func() { _ = watchdog.Start(t.Context()) }()
		synctest.Wait()

		c.wall.SetTime(c.Now().Add(time.Minute))
		c.Step(time.Second)
		synctest.Wait()
		NewWithT(t).Expect(exited).To(Receive(MatchError(ErrSuspended)))
	})
}

func TestWatchdogIgnoresShortDelays(t *testing.T) {
	g, c := NewWithT(t), clocktesting.NewFakeClock(time.Now())
	watchdog := &Watchdog{Clock: c, MaxSuspension: 30 * time.Second}
	for range 5 {
		g.Expect(watchdog.Check()).To(Succeed())
		c.Step(30 * time.Second)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	g.Expect(watchdog.Start(ctx)).To(Succeed())
}
