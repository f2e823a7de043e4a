// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
)

var (
	errRejected = &fault.Fault{Kind: fault.Terminal, Reason: "ValidationError", Err: errors.New("invalid value")}
	errNotFound = &fault.Fault{Kind: fault.NotFound, Reason: "SyncFailed", Err: errors.New("no such collector")}
	errMismatch = &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: fmt.Errorf("conflict: %w", client.ErrMismatch)}
	errOutage   = &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: errors.New("unavailable")}
)

// fleet is an in-memory implementation of API. Its bulk updates are atomic.
type fleet struct {
	mu         sync.Mutex
	collectors map[string]client.Collector
	// rejects reports whether an operation is invalid.
	rejects func(id string, op client.Op) bool
	// err, if set, is returned by every bulk update.
	err, settingsErr      error
	updates, reads, lists int
	sizes                 []int
}

func newFleet(ids ...string) *fleet {
	f := &fleet{collectors: map[string]client.Collector{}, rejects: func(string, client.Op) bool { return false }}
	for _, id := range ids {
		f.collectors[id] = client.Collector{ID: id, Name: id}
	}
	return f
}

func (f *fleet) list(_ context.Context, visit func(client.Collector)) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.lists++
	for _, collector := range f.collectors {
		visit(collector)
	}
	return nil
}

func (f *fleet) GetCollector(_ context.Context, id string) (client.Collector, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.reads++
	if collector, exists := f.collectors[id]; exists {
		return collector, nil
	}
	return client.Collector{}, errNotFound
}

func (f *fleet) UpdateCollector(_ context.Context, collector client.Collector) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.updates++
	if f.settingsErr != nil {
		return f.settingsErr
	}
	f.collectors[collector.ID] = collector
	return nil
}

func (f *fleet) BulkUpdateCollectors(_ context.Context, ids []string, ops []client.Op) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.sizes = append(f.sizes, len(ids))
	if f.err != nil {
		return f.err
	}
	for _, id := range ids {
		collector, exists := f.collectors[id]
		switch {
		case !exists:
			return errNotFound
		case slices.ContainsFunc(ops, func(op client.Op) bool { return f.rejects(id, op) }):
			return errRejected
		case !attributes.Fits(collector.RemoteAttributes, ops):
			return errMismatch
		}
	}
	for _, id := range ids {
		collector := f.collectors[id]
		collector.RemoteAttributes = attributes.Apply(collector.RemoteAttributes, ops)
		f.collectors[id] = collector
	}
	return nil
}

func (f *fleet) set(id string, remote map[string]string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	collector := f.collectors[id]
	collector.RemoteAttributes = remote
	f.collectors[id] = collector
}

func (f *fleet) has(key, value string) (ids []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for id, collector := range f.collectors {
		if collector.RemoteAttributes[key] == value {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

func numbered(n int) []string {
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprintf("c%05d", i)
	}
	return ids
}

func add(key, value string) client.Op { return client.Op{Kind: client.OpAdd, Key: key, Value: value} }

// run starts a Writer whose Cache contains all collectors in f. done returns the IDs passed to Writer.Done so far. Call run in a synctest
// bubble.
func run(t *testing.T, f *fleet) (w *Writer, done func() []string) {
	t.Helper()
	cache := &Cache{List: f.list, Clock: clock.RealClock{}}
	NewWithT(t).Expect(cache.Refresh(t.Context(), 0)).To(Succeed())
	w = NewWriter(f, cache, clock.RealClock{})
	var mu sync.Mutex
	var ids []string
	w.Done = func(id string) {
		mu.Lock()
		defer mu.Unlock()
		ids = append(ids, id)
	}
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	go func() { _ = w.Start(ctx) }()
	return w, func() []string {
		mu.Lock()
		defer mu.Unlock()
		slices.Sort(ids)
		return ids
	}
}

func wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestEqualOperationsAreSentInOneRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numbered(1200)
		f := newFleet(ids...)
		w, done := run(t, f)
		for i, id := range ids {
			w.Submit(id, []client.Op{add("team", "a")})
			if i%10 == 0 {
				time.Sleep(time.Millisecond)
			}
		}
		g.Expect(w.Pending(ids[0])).To(BeTrue())
		wait(3 * time.Second)
		g.Expect(f.sizes).To(ConsistOf(500, 500, 200))
		g.Expect(f.has("team", "a")).To(Equal(ids))
		g.Expect(done()).To(Equal(ids))
		g.Expect(w.Pending(ids[0])).To(BeFalse())
		cached, _ := w.Cache.Get(ids[0])
		g.Expect(cached.RemoteAttributes).To(Equal(map[string]string{"team": "a"}))
	})
}

func TestAGroupThatKeepsGrowingIsSentAfterFiveSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numbered(20)
		f := newFleet(ids...)
		w, _ := run(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{add("team", "a")})
			wait(500 * time.Millisecond)
		}
		g.Expect(f.sizes).NotTo(BeEmpty())
		g.Expect(len(f.sizes)).To(BeNumerically("<=", 3))
	})
}

func TestNewOperationsReplaceThoseThatWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFleet("one", "two")
		w, _ := run(t, f)
		w.Submit("one", []client.Op{add("team", "a")})
		w.Submit("two", []client.Op{add("team", "a")})
		w.Submit("one", []client.Op{add("team", "b")})
		wait(3 * time.Second)
		g.Expect(f.has("team", "a")).To(Equal([]string{"two"}))
		g.Expect(f.has("team", "b")).To(Equal([]string{"one"}))
	})
}

func TestACollectorThatPreventsARequestIsFound(t *testing.T) {
	for name, test := range map[string]struct {
		spoil    func(f *fleet, id string)
		rejected bool
	}{
		"it was deleted":        {func(f *fleet, id string) { delete(f.collectors, id) }, false},
		"it was changed":        {func(f *fleet, id string) { f.set(id, map[string]string{"team": "other"}) }, false},
		"it rejects the change": {func(f *fleet, id string) { f.rejects = func(other string, _ client.Op) bool { return other == id } }, true},
	} {
		for _, listed := range []time.Duration{0, time.Hour} {
			t.Run(fmt.Sprintf("%s, %s after the list", name, listed), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					g, ids := NewWithT(t), numbered(500)
					f := newFleet(ids...)
					w, done := run(t, f)
					wait(listed)
					bad := ids[321]
					test.spoil(f, bad)
					for _, id := range ids {
						w.Submit(id, []client.Op{add("team", "a")})
					}
					wait(10 * time.Second)
					g.Expect(done()).To(Equal(ids))
					if len(f.has("team", "a")) == 0 { // the Writer refreshed the cache, so resubmit as the controller would
						for _, id := range ids {
							w.Submit(id, []client.Op{add("team", "a")})
						}
						wait(10 * time.Second)
					}
					g.Expect(f.has("team", "a")).To(Equal(slices.Delete(slices.Clone(ids), 321, 322)))
					g.Expect(len(f.sizes)).To(BeNumerically("<=", 36))
					g.Expect(w.Rejections(bad)).To(HaveLen(map[bool]int{true: 1}[test.rejected]))
					g.Expect(w.TakeFailure(bad)).To(Succeed())
				})
			})
		}
	}
}

func TestARejectedOperationIsNotTriedForAllCollectors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numbered(500)
		f := newFleet(ids...)
		f.rejects = func(_ string, op client.Op) bool { return op.Key == "bad" }
		w, _ := run(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{add("team", "a"), add("bad", "x")})
		}
		wait(10 * time.Second)
		g.Expect(f.has("team", "a")).To(Equal(ids), "other operations are applied")
		g.Expect(len(f.sizes)).To(BeNumerically("<=", 6))
		rejection := w.Rejections(ids[400])["bad"]
		g.Expect(rejection.Reason).To(Equal("invalid value"))
		g.Expect(rejection.Concerns(add("bad", "x"))).To(BeTrue())
		g.Expect(rejection.Concerns(add("bad", "y"))).To(BeFalse())
		wait(30 * time.Minute)
		g.Expect(w.Rejections(ids[400])).To(BeEmpty(), "it can be tried again")
	})
}

func TestAnOperationWithoutEffectIsARejection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFleet("one")
		f.err = &fault.Fault{Kind: fault.Terminal, Reason: "ValidationError", Err: &client.NotStoredError{Keys: []string{"team"}}}
		w, _ := run(t, f)
		w.Submit("one", []client.Op{add("env", "prod"), add("team", "a")})
		wait(3 * time.Second)
		g.Expect(f.sizes).To(HaveLen(1))
		g.Expect(w.Rejections("one")).To(And(HaveLen(1), HaveKey("team")))
		cached, _ := w.Cache.Get("one")
		g.Expect(cached.RemoteAttributes).To(Equal(map[string]string{"env": "prod"}))
	})
}

func TestAnOutageIsAFailureOfAllCollectors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numbered(500)
		f := newFleet(ids...)
		f.err = errOutage
		w, done := run(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{add("team", "a")})
		}
		wait(3 * time.Second)
		g.Expect(f.sizes).To(HaveLen(1), "the Writer does not retry")
		g.Expect(done()).To(Equal(ids))
		g.Expect(w.TakeFailure(ids[7])).To(MatchError(errOutage))
		g.Expect(w.TakeFailure(ids[7])).To(Succeed())
	})
}

func TestSettingsAreWrittenWithTheCurrentAttributes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFleet("one")
		w, done := run(t, f)
		f.set("one", map[string]string{"team": "set by another client"})
		disabled := false
		settings := Settings{Name: "edge", Enabled: &disabled}
		w.SubmitSettings("one", settings)
		wait(3 * time.Second)
		g.Expect(settings.MatchedBy(f.collectors["one"])).To(BeTrue())
		g.Expect(f.collectors["one"].RemoteAttributes).To(HaveKey("team"))
		g.Expect(done()).To(Equal([]string{"one"}))
		cached, _ := w.Cache.Get("one")
		g.Expect(cached.Name).To(Equal("edge"))

		w.SubmitSettings("one", settings)
		wait(3 * time.Second)
		g.Expect(f.updates).To(Equal(1), "nothing differs")

		f.settingsErr = errRejected
		w.SubmitSettings("one", Settings{Name: "invalid"})
		wait(3 * time.Second)
		reason, rejected := w.RejectedSettings("one", Settings{Name: "invalid"})
		g.Expect(rejected).To(BeTrue())
		g.Expect(reason).To(Equal("invalid value"))
		_, rejected = w.RejectedSettings("one", settings)
		g.Expect(rejected).To(BeFalse())
	})
}
