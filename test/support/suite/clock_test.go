// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func TestATickerKeepsItsPhaseAndLeavesNothingInTheClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		fake := NewClock()
		minutes := timerClock{fake}.NewTicker(time.Minute)
		ticksAfter := func(d time.Duration) <-chan time.Time {
			fake.Step(d)
			synctest.Wait()
			return minutes.C()
		}

		g.Expect(ticksAfter(time.Hour + 40*time.Second)).To(Receive())
		g.Expect(ticksAfter(19 * time.Second)).NotTo(Receive())
		g.Expect(ticksAfter(time.Second)).To(Receive())

		minutes.Stop()
		synctest.Wait()
		g.Expect(fake.HasWaiters()).To(BeFalse())
	})
}
