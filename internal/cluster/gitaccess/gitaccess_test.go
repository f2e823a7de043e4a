// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func TestALockHasOneHolderAndLeavesNothingBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, c, start := NewWithT(t), &Client{}, time.Now()
		ends := make(chan time.Duration)
		for range 3 {
			go func() {
				unlock, _ := c.lock(t.Context(), "shop")
				time.Sleep(time.Minute)
				unlock()
				ends <- time.Since(start)
			}()
		}
		synctest.Wait()

		impatient, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		g.Expect(c.lock(impatient, "shop")).Error().To(MatchError(context.DeadlineExceeded))

		g.Expect([]time.Duration{<-ends, <-ends, <-ends}).To(ConsistOf(time.Minute, 2*time.Minute, 3*time.Minute))
		g.Expect(maps.Collect(c.locks.Range)).To(BeEmpty())
	})
}
