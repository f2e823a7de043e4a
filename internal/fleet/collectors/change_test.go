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

func TestAChangeIsRecentUntilAHeartbeatCoversIt(t *testing.T) {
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
		return cached.State.RecentChange
	}
	g.Expect(list(1, 0, nil)).To(Equal(&client.CollectorChange{Time: minute(1)}), "after a restart, the keys are unknown")
	g.Expect(list(4, 3, nil)).To(BeNil(), "only the time has changed")
	cache.apply("a", []client.Op{addOp("own", "1")})
	both := map[string]string{"own": "1", "other": "1"}
	g.Expect(list(5, 3, both)).To(Equal(&client.CollectorChange{Time: minute(5), Keys: []string{"other", "own"}}))
	g.Expect(list(5, 6, both)).NotTo(BeNil(), "the poll that fetches the change")
	g.Expect(list(5, 7, both)).To(BeNil())
}

func TestOnlyAVisibleChangeThatNoHeartbeatCoversIsRecent(t *testing.T) {
	at := func(second int64) time.Time { return time.Unix(second, 0) }
	change := func(second int64, keys ...string) *client.CollectorChange {
		return &client.CollectorChange{Time: at(second), Keys: keys}
	}
	team := map[string]string{"team": "a"}
	for name, test := range map[string]struct {
		known      client.Collector
		seen       time.Time
		last, want *client.CollectorChange
	}{
		"no heartbeat at all":           {known: client.Collector{ID: "a", RemoteAttributes: team}},
		"a registration":                {seen: at(5)},
		"a heartbeat after the change":  {known: client.Collector{ID: "a", RemoteAttributes: team}, seen: at(6), want: change(5, "team")},
		"a heartbeat two minutes later": {known: client.Collector{ID: "a", RemoteAttributes: team}, seen: at(125)},
		"a heartbeat at the same time":  {known: client.Collector{ID: "a", RemoteAttributes: team}, seen: at(5), want: change(5, "team")},
		"a change to enabled":           {known: client.Collector{ID: "a", Enabled: new(false)}, seen: at(1), want: change(5)},
		"no further change":             {known: client.Collector{ID: "a"}, seen: at(1), last: change(2, "env"), want: change(2, "env")},
		"after unknown keys":            {known: client.Collector{ID: "a", RemoteAttributes: team}, seen: at(1), last: change(2), want: change(5)},
	} {
		test.known.State.RecentChange = test.last
		next := client.Collector{ID: "a", State: client.CollectorState{LastSeen: test.seen}}
		NewWithT(t).Expect(findRecentChange(&test.known, &next, at(5))).To(Equal(test.want), name)
	}
}
