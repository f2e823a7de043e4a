// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/fleet/client"
)

func newCache(f *fakeFleet) (*Cache, *clocktesting.FakeClock, *[]map[string]bool) {
	clock, changes := clocktesting.NewFakeClock(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)), &[]map[string]bool{}
	return &Cache{List: f.list, Clock: clock, Changed: func(ids map[string]bool) { *changes = append(*changes, ids) }}, clock, changes
}

func TestRefreshListsOnlyIfTheLastListIsTooOld(t *testing.T) {
	g, f := NewWithT(t), newFakeFleet("one")
	c, clock, _ := newCache(f)
	g.Expect(c.Listed()).To(BeZero())
	g.Expect(c.Refresh(t.Context(), time.Minute)).To(Succeed())
	g.Expect(c.Refresh(t.Context(), time.Minute)).To(Succeed())
	g.Expect(f.lists).To(Equal(1))
	clock.Step(time.Minute)
	g.Expect(c.Refresh(t.Context(), time.Minute)).To(Succeed())
	g.Expect(f.lists).To(Equal(2))
	g.Expect(c.Listed()).To(Equal(clock.Now()))
}

func TestChangedReceivesTheCollectorsThatDiffer(t *testing.T) {
	all := map[string]bool{"one": true}
	for name, test := range map[string]struct {
		change func(f *fakeFleet)
		want   map[string]bool
	}{
		"nothing":            {func(*fakeFleet) {}, map[string]bool{}},
		"a heartbeat":        {editCollector(func(c *client.Collector) { c.UpdatedAt, c.State.LastSeen = time.Now(), time.Now() }), map[string]bool{}},
		"a local attribute":  {editCollector(func(c *client.Collector) { c.LocalAttributes = map[string]string{"os": "linux"} }), all},
		"a remote attribute": {editCollector(func(c *client.Collector) { c.RemoteAttributes = map[string]string{"team": "a"} }), all},
		"the name":           {editCollector(func(c *client.Collector) { c.Name = "edge" }), all},
		"enabled":            {editCollector(func(c *client.Collector) { c.Enabled = new(bool) }), all},
		"the health":         {editCollector(func(c *client.Collector) { c.State.Health = "error" }), all},
		"the type":           {editCollector(func(c *client.Collector) { c.Type = "Alloy" }), all},
		"a config error":     {editCollector(func(c *client.Collector) { c.State.ConfigError = "invalid" }), all},
		"inactivity":         {editCollector(func(c *client.Collector) { c.MarkedInactiveAt = time.Now() }), all},
		"a deletion":         {func(f *fakeFleet) { delete(f.collectors, "one") }, all},
		"a registration":     {func(f *fakeFleet) { f.collectors["two"] = client.Collector{ID: "two"} }, map[string]bool{"two": true}},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFakeFleet("one")
			c, _, changes := newCache(f)
			g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
			test.change(f)
			g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
			g.Expect(*changes).To(Equal([]map[string]bool{all, test.want}))
		})
	}
}

func editCollector(change func(*client.Collector)) func(*fakeFleet) {
	return func(f *fakeFleet) {
		collector := f.collectors["one"]
		change(&collector)
		f.collectors["one"] = collector
	}
}

func TestAListDoesNotUndoConcurrentChanges(t *testing.T) {
	g, f := NewWithT(t), newFakeFleet("one", "two", "three")
	c, _, _ := newCache(f)
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	c.List = func(ctx context.Context, visit func(client.Collector)) error {
		err := f.list(ctx, visit)
		c.apply("one", []client.Op{addOp("team", "a")})
		c.Remove("two")
		c.Set(client.Collector{ID: "four"})
		return err
	}
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	one, _ := c.Get("one")
	g.Expect(one.RemoteAttributes).To(Equal(map[string]string{"team": "a"}))
	ids := map[string]bool{}
	c.All(func(collector client.Collector) bool { ids[collector.ID] = true; return true })
	g.Expect(ids).To(Equal(map[string]bool{"one": true, "three": true, "four": true}))
}

func TestAFailedListKeepsTheCollectors(t *testing.T) {
	g, f := NewWithT(t), newFakeFleet("one", "two")
	c, clock, changes := newCache(f)
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	listed := c.Listed()
	clock.Step(time.Hour)
	c.List = func(_ context.Context, visit func(client.Collector)) error {
		visit(client.Collector{ID: "one"})
		return errors.New("the second page failed")
	}
	g.Expect(c.Refresh(t.Context(), 0)).NotTo(Succeed())
	g.Expect(c.Len()).To(Equal(2))
	g.Expect(c.Listed()).To(Equal(listed))
	g.Expect(*changes).To(HaveLen(1))
}

func TestAFailedListIsRetriedAfterADelay(t *testing.T) {
	g, f := NewWithT(t), newFakeFleet("one")
	c, clock, _ := newCache(f)
	failed, lists := errors.New("internal error"), 0
	c.List = func(context.Context, func(client.Collector)) error { lists++; return failed }
	for range 3 {
		g.Expect(c.Refresh(t.Context(), 0)).To(MatchError(failed))
	}
	g.Expect(lists).To(Equal(1))
	clock.Step(retryDelay)
	c.List = f.list
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
}

func TestEqualAttributesShareMemory(t *testing.T) {
	g, f := NewWithT(t), newFakeFleet("one")
	c, _, _ := newCache(f)
	f.setAttributes("one", map[string]string{"team": "a"})
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	before, _ := c.Get("one")
	f.setAttributes("one", maps.Clone(before.RemoteAttributes))
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	after, _ := c.Get("one")
	g.Expect(after.RemoteAttributes).To(HaveKeyWithValue("team", "a"))
	before.RemoteAttributes["same"] = "map"
	g.Expect(after.RemoteAttributes).To(HaveKey("same"))
}

func TestOnlyAFailureOfTheServerDelaysTheNextList(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	for name, test := range map[string]struct {
		ctx context.Context
		err error
	}{
		"a rate limit":       {t.Context(), errRateLimit},
		"another stack":      {t.Context(), client.ErrOtherStack},
		"a canceled request": {canceled, errOutage},
	} {
		g := NewWithT(t)
		f := newFakeFleet("one")
		c, _, _ := newCache(f)
		c.List = func(context.Context, func(client.Collector)) error { return test.err }
		g.Expect(c.Refresh(test.ctx, 0)).To(MatchError(test.err))

		c.List = f.list
		g.Expect(c.Refresh(t.Context(), 0)).To(Succeed(), name)
		g.Expect(f.lists).To(Equal(1), name)
	}
}

func TestChangesKeepTheStateAndCreateNoCollector(t *testing.T) {
	g := NewWithT(t)
	c, _, _ := newCache(newFakeFleet())
	c.Set(client.Collector{ID: "one", State: client.CollectorState{Health: "error"}})
	c.Set(client.Collector{ID: "one", Name: "edge"})
	c.apply("deleted", []client.Op{addOp("team", "a")})
	g.Expect(slices.Collect(c.All)).To(Equal([]client.Collector{{ID: "one", Name: "edge", State: client.CollectorState{Health: "error"}}}))
}

func TestAllStopsOnRequest(t *testing.T) {
	g := NewWithT(t)
	c, _, _ := newCache(newFakeFleet("one", "two"))
	g.Expect(c.Refresh(t.Context(), 0)).To(Succeed())
	visits := 0
	c.All(func(client.Collector) bool { visits++; return false })
	g.Expect(visits).To(Equal(1))
}

func TestALostResponseCausesAListOnlyAfterTenSeconds(t *testing.T) {
	g := NewWithT(t)
	f := newFakeFleet("one", "two")
	c, clock, _ := newCache(f)
	c.markUnconfirmed([]string{"one"}, errOutage)
	c.markUnconfirmed([]string{"two"}, errOutage)
	g.Expect(c.Confirm(t.Context(), "one")).To(MatchError(errOutage))
	g.Expect(f.lists).To(BeZero())

	clock.Step(10 * time.Second)
	g.Expect(c.Confirm(t.Context(), "one")).To(Succeed())
}
