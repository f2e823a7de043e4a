// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/fleet/client"
)

func TestAChangeIsUnpolledUntilTheNextHeartbeat(t *testing.T) {
	g, start := NewWithT(t), time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	minute := func(n time.Duration) time.Time { return start.Add(n * time.Minute) }
	cache := &Cache{Clock: clocktesting.NewFakePassiveClock(minute(4))}
	list := func(updated, seen time.Duration, remote map[string]string) *client.CollectorChange {
		cache.List = func(_ context.Context, visit func(client.Collector)) error {
			visit(client.Collector{ID: "a", RemoteAttributes: remote, UpdatedAt: minute(updated), State: client.CollectorState{LastSeen: minute(seen)}})
			return nil
		}
		g.Expect(cache.Refresh(t.Context(), 0)).To(Succeed())
		cached, _ := cache.Get("a")
		return cached.State.Unpolled
	}
	g.Expect(list(1, 0, nil)).To(Equal(&client.CollectorChange{Time: minute(1)}), "after a restart, the keys are unknown")
	g.Expect(list(3, 2, nil)).To(BeNil(), "only the time has changed")
	cache.apply("a", []client.Op{addOp("own", "1")})
	both := map[string]string{"own": "1", "other": "1"}
	g.Expect(list(5, 2, both)).To(Equal(&client.CollectorChange{Time: minute(5), Keys: []string{"other", "own"}}))
	g.Expect(list(5, 6, both)).To(BeNil())
}
