// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

var (
	errRejected  = &fault.Fault{Kind: fault.Terminal, Reason: "ValidationError", Err: errors.New("invalid value")}
	errNotFound  = &fault.Fault{Kind: fault.NotFound, Reason: "SyncFailed", Err: errors.New("no such collector")}
	errMismatch  = &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: fmt.Errorf("conflict: %w", client.ErrMismatch)}
	errRateLimit = &fault.Fault{Kind: fault.Wait, Reason: "RateLimited", Err: errors.New("too many requests")}
	errOutage    = &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: errors.New("unavailable")}
)

// fakeFleet is an in-memory implementation of API. Its bulk updates are atomic.
type fakeFleet struct {
	mu         sync.Mutex
	collectors map[string]client.Collector
	// isInvalid reports whether an operation is invalid.
	isInvalid func(id string, op client.Op) bool
	// err, if set, is returned by every bulk update.
	err, settingsErr      error
	updates, reads, lists int
	sizes                 []int
}

func newFakeFleet(ids ...string) *fakeFleet {
	f := &fakeFleet{collectors: map[string]client.Collector{}, isInvalid: func(string, client.Op) bool { return false }}
	for _, id := range ids {
		f.collectors[id] = client.Collector{ID: id, Name: id}
	}
	return f
}

func (f *fakeFleet) list(_ context.Context, visit func(client.Collector)) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.lists++
	for _, collector := range f.collectors {
		visit(collector)
	}
	return nil
}

func (f *fakeFleet) GetCollector(_ context.Context, id string) (client.Collector, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.reads++
	if collector, exists := f.collectors[id]; exists {
		return collector, nil
	}
	return client.Collector{}, errNotFound
}

func (f *fakeFleet) UpdateCollector(_ context.Context, collector client.Collector) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.updates++
	if f.settingsErr != nil {
		return f.settingsErr
	}
	f.collectors[collector.ID] = collector
	return nil
}

func (f *fakeFleet) BulkUpdateCollectors(_ context.Context, ids []string, ops []client.Op) error {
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
		case slices.ContainsFunc(ops, func(op client.Op) bool { return f.isInvalid(id, op) }):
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

func (f *fakeFleet) setAttributes(id string, remote map[string]string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	collector := f.collectors[id]
	collector.RemoteAttributes = remote
	f.collectors[id] = collector
}

func (f *fakeFleet) idsWith(key, value string) (ids []string) {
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

func numberedIDs(n int) []string {
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprintf("c%05d", i)
	}
	return ids
}

func addOp(key, value string) client.Op { return client.Op{Kind: client.OpAdd, Key: key, Value: value} }

// startWriter starts a Writer whose Cache contains all collectors in f. The returned done function lists the IDs passed to Writer.Done so
// far. Call startWriter in a synctest bubble.
func startWriter(t *testing.T, f *fakeFleet, change ...func(*Writer)) (w *Writer, done func() []string) {
	t.Helper()
	cache := &Cache{List: f.list, Clock: clock.RealClock{}}
	NewWithT(t).Expect(cache.Refresh(t.Context(), 0)).To(Succeed())
	w = NewWriter(f, cache, clock.RealClock{})
	for _, c := range change {
		c(w)
	}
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

func advanceTime(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestEqualOperationsAreSentInOneRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numberedIDs(1200)
		f := newFakeFleet(ids...)
		w, done := startWriter(t, f)
		for i, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a")})
			if i%10 == 0 {
				time.Sleep(time.Millisecond)
			}
		}
		g.Expect(w.Pending(ids[0])).To(BeTrue())
		advanceTime(3 * time.Second)
		g.Expect(f.sizes).To(ConsistOf(500, 500, 200))
		g.Expect(f.idsWith("team", "a")).To(Equal(ids))
		g.Expect(done()).To(Equal(ids))
		g.Expect(w.Pending(ids[0])).To(BeFalse())
		cached, _ := w.Cache.Get(ids[0])
		g.Expect(cached.RemoteAttributes).To(Equal(map[string]string{"team": "a"}))
	})
}

func TestAGroupThatKeepsGrowingIsSentAfterFiveSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numberedIDs(20)
		f := newFakeFleet(ids...)
		w, _ := startWriter(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a")})
			advanceTime(500 * time.Millisecond)
		}
		g.Expect(f.sizes).NotTo(BeEmpty())
		g.Expect(len(f.sizes)).To(BeNumerically("<=", 3))
	})
}

func TestGroupsFillUpWhileCollectorsWaitToBeReconciled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numberedIDs(3000)
		f := newFakeFleet(ids...)
		var isDone atomic.Bool
		w, _ := startWriter(t, f, func(w *Writer) { w.HasBacklog = func() bool { return !isDone.Load() } })
		for i, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a")})
			time.Sleep(40 * time.Millisecond)
			if i%200 == 0 {
				time.Sleep(3 * time.Second)
			}
		}
		isDone.Store(true)
		advanceTime(2 * time.Second)
		g.Expect(f.idsWith("team", "a")).To(Equal(ids))
		g.Expect(f.sizes).To(HaveLen(6))

		isDone.Store(false)
		w.Submit(ids[0], []client.Op{addOp("site", "b")})
		advanceTime(time.Minute + time.Second)
		g.Expect(f.idsWith("site", "b")).To(Equal(ids[:1]), "a backlog that never ends does not block changes")
	})
}

func TestNewOperationsReplaceQueuedOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("one", "two")
		w, _ := startWriter(t, f)
		w.Submit("one", []client.Op{addOp("team", "a")})
		w.Submit("two", []client.Op{addOp("team", "a")})
		w.Submit("one", []client.Op{addOp("team", "b")})
		advanceTime(3 * time.Second)
		g.Expect(f.idsWith("team", "a")).To(Equal([]string{"two"}))
		g.Expect(f.idsWith("team", "b")).To(Equal([]string{"one"}))
	})
}

func TestACollectorThatFailsABulkRequestIsIsolated(t *testing.T) {
	for name, test := range map[string]struct {
		breakCollector func(f *fakeFleet, id string)
		rejected       bool
	}{
		"it was deleted": {func(f *fakeFleet, id string) { delete(f.collectors, id) }, false},
		"it was changed": {func(f *fakeFleet, id string) { f.setAttributes(id, map[string]string{"team": "other"}) }, false},
		"it rejects the change": {func(f *fakeFleet, id string) {
			f.isInvalid = func(other string, _ client.Op) bool { return other == id }
		}, true},
	} {
		for _, listed := range []time.Duration{0, time.Hour} {
			t.Run(fmt.Sprintf("%s, %s after the list", name, listed), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					g, ids := NewWithT(t), numberedIDs(500)
					f := newFakeFleet(ids...)
					w, done := startWriter(t, f)
					advanceTime(listed)
					bad := ids[321]
					test.breakCollector(f, bad)
					for _, id := range ids {
						w.Submit(id, []client.Op{addOp("team", "a")})
					}
					advanceTime(10 * time.Second)
					g.Expect(done()).To(Equal(ids))
					if len(f.idsWith("team", "a")) == 0 { // the Writer refreshed the cache, so resubmit as the controller would
						for _, id := range ids {
							w.Submit(id, []client.Op{addOp("team", "a")})
						}
						advanceTime(10 * time.Second)
					}
					g.Expect(f.idsWith("team", "a")).To(Equal(slices.Delete(slices.Clone(ids), 321, 322)))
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
		g, ids := NewWithT(t), numberedIDs(500)
		f := newFakeFleet(ids...)
		f.isInvalid = func(_ string, op client.Op) bool { return op.Key == "bad" }
		w, _ := startWriter(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a"), addOp("bad", "x")})
		}
		advanceTime(10 * time.Second)
		g.Expect(f.idsWith("team", "a")).To(Equal(ids), "other operations are applied")
		g.Expect(len(f.sizes)).To(BeNumerically("<=", 6))
		rejection := w.Rejections(ids[400])["bad"]
		g.Expect(rejection.Reason).To(Equal("invalid value"))
		g.Expect(rejection.Concerns(addOp("bad", "x"))).To(BeTrue())
		g.Expect(rejection.Concerns(addOp("bad", "y"))).To(BeFalse())
		advanceTime(30 * time.Minute)
		g.Expect(w.Rejections(ids[400])).To(BeEmpty(), "the operation can be retried")
	})
}

func TestAnIgnoredOperationCountsAsRejected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("one")
		f.err = &fault.Fault{Kind: fault.Terminal, Reason: "ValidationError", Err: &client.NotStoredError{Keys: []string{"team"}}}
		w, _ := startWriter(t, f)
		w.Submit("one", []client.Op{addOp("env", "prod"), addOp("team", "a")})
		advanceTime(3 * time.Second)
		g.Expect(f.sizes).To(HaveLen(1))
		g.Expect(w.Rejections("one")).To(And(HaveLen(1), HaveKey("team")))
		cached, _ := w.Cache.Get("one")
		g.Expect(cached.RemoteAttributes).To(Equal(map[string]string{"env": "prod"}))
	})
}

func TestAnOutageIsReportedForEveryCollector(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numberedIDs(500)
		f := newFakeFleet(ids...)
		f.err = errOutage
		w, done := startWriter(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a")})
		}
		advanceTime(3 * time.Second)
		g.Expect(f.sizes).To(HaveLen(1), "the Writer does not retry")
		g.Expect(done()).To(Equal(ids))
		g.Expect(w.TakeFailure(ids[7])).To(MatchError(errOutage))
		g.Expect(w.TakeFailure(ids[7])).To(Succeed())
	})
}

func TestSettingsAreWrittenWithTheCurrentAttributes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("one")
		w, done := startWriter(t, f)
		f.setAttributes("one", map[string]string{"team": "set by another client"})
		disabled := false
		settings := Settings{Name: "edge", Enabled: &disabled}
		w.SubmitSettings("one", settings)
		advanceTime(3 * time.Second)
		g.Expect(settings.MatchedBy(f.collectors["one"])).To(BeTrue())
		g.Expect(f.collectors["one"].RemoteAttributes).To(HaveKey("team"))
		g.Expect(done()).To(Equal([]string{"one"}))
		cached, _ := w.Cache.Get("one")
		g.Expect(cached.Name).To(Equal("edge"))

		w.SubmitSettings("one", settings)
		advanceTime(3 * time.Second)
		g.Expect(f.updates).To(Equal(1), "the settings are unchanged")

		f.settingsErr = errRejected
		w.SubmitSettings("one", Settings{Name: "invalid"})
		advanceTime(3 * time.Second)
		reason, rejected := w.RejectedSettings("one", Settings{Name: "invalid"})
		g.Expect(rejected).To(BeTrue())
		g.Expect(reason).To(Equal("invalid value"))
		_, rejected = w.RejectedSettings("one", settings)
		g.Expect(rejected).To(BeFalse())
	})
}

func TestOneListConfirmsAllCollectorsAfterALostResponse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, ids := NewWithT(t), numberedIDs(500)
		f := newFakeFleet(ids...)
		f.err = errOutage
		w, _ := startWriter(t, f)
		for _, id := range ids {
			w.Submit(id, []client.Op{addOp("team", "a")})
		}
		advanceTime(3 * time.Second)
		g.Expect(w.Cache.Refresh(t.Context(), 0)).To(Succeed())
		g.Expect(w.Cache.Confirm(t.Context(), ids[0])).To(MatchError(errOutage), "the request can still arrive")
		f.setAttributes(ids[0], map[string]string{"team": "a"})
		advanceTime(settleTime)
		lists := f.lists
		for _, id := range ids {
			g.Expect(w.Cache.Confirm(t.Context(), id)).To(Succeed())
		}
		g.Expect(f.lists).To(Equal(lists + 1))
		cached, _ := w.Cache.Get(ids[0])
		g.Expect(cached.RemoteAttributes).To(HaveKey("team"))
	})
}

func TestSettingsMatchOnlyInTheFieldsThatTheySet(t *testing.T) {
	edge := client.Collector{Name: "edge", Enabled: new(true)}
	for name, test := range map[string]struct {
		settings  Settings
		collector client.Collector
		want      bool
	}{
		"none":             {Settings{}, edge, true},
		"the same":         {Settings{"edge", new(true)}, edge, true},
		"another name":     {Settings{Name: "core"}, edge, false},
		"disabled":         {Settings{Enabled: new(false)}, edge, false},
		"an unknown state": {Settings{Enabled: new(true)}, client.Collector{}, false},
	} {
		NewWithT(t).Expect(test.settings.MatchedBy(test.collector)).To(Equal(test.want), name)
	}
}

func TestARejectionBlocksNoOtherChange(t *testing.T) {
	g := NewWithT(t)
	r := Rejection{Op: addOp("team", "")}
	g.Expect(r.Concerns(addOp("site", ""))).To(BeFalse())
	g.Expect(r.Concerns(client.Op{Kind: client.OpRemove, Key: "team"})).To(BeFalse())

	r.Op = settingsOp(Settings{Enabled: new(true)})
	g.Expect(r.Concerns(settingsOp(Settings{Enabled: new(false)}))).To(BeFalse())
}

func TestRejectionsLastUntilTheRetryAnnotationChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("one")
		f.err = errRejected
		w, _ := startWriter(t, f)
		w.AllowRetry("one", "1")
		w.Submit("one", []client.Op{addOp("team", "a"), addOp("site", "b")})
		advanceTime(3 * time.Second)

		w.AllowRetry("one", "1")
		g.Expect(w.Rejections("one")).To(HaveLen(2))
		w.AllowRetry("one", "2")
		g.Expect(w.Rejections("one")).To(BeEmpty())
	})
}

func TestAGroupIsSentWhenItIsFullOrHasStoppedGrowing(t *testing.T) {
	for name, test := range map[string]struct {
		// Each second, the first submitted(second) collectors get the same change.
		submitted  func(second int) int
		hasBacklog bool
		seconds    int
	}{
		"a full group":         {func(int) int { return 500 }, true, 1},
		"a repeated change":    {func(int) int { return 1 }, false, 2},
		"a growing group":      {func(second int) int { return second + 1 }, false, 5},
		"a backlog that lasts": {func(int) int { return 1 }, true, 60},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			ids := numberedIDs(500)
			w, done := startWriter(t, newFakeFleet(ids...), func(w *Writer) { w.HasBacklog = func() bool { return test.hasBacklog } })
			for second := range test.seconds {
				g.Expect(done()).To(BeEmpty(), name)
				for _, id := range ids[:test.submitted(second)] {
					w.Submit(id, []client.Op{addOp("team", "a")})
				}
				advanceTime(time.Second)
			}
			g.Expect(done()).NotTo(BeEmpty(), name)
		})
	}
}

func TestCollectorsWithDifferentValuesAreChangedSeparately(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeFleet("a", "b")
		f.setAttributes("a", map[string]string{"team": "a"})
		f.setAttributes("b", map[string]string{"team": "b"})
		w, _ := startWriter(t, f)
		for _, id := range []string{"a", "b"} {
			w.Submit(id, []client.Op{{Kind: client.OpReplace, Key: "team", Value: "c", Old: &id}})
		}
		advanceTime(3 * time.Second)
		NewWithT(t).Expect(f.idsWith("team", "c")).To(ConsistOf("a", "b"))
	})
}

func TestAnOutdatedChangeCausesNoRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("changed")
		f.setAttributes("changed", map[string]string{"team": "b"})
		w, done := startWriter(t, f)
		w.Submit("changed", []client.Op{addOp("team", "a")})
		w.Submit("deleted", []client.Op{addOp("team", "a")})
		advanceTime(3 * time.Second)
		g.Expect(f.sizes).To(BeEmpty())
		g.Expect(done()).To(ConsistOf("changed", "deleted"))
	})
}

func TestAChangeIsPendingUntilItIsDone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var wasPending atomic.Bool
		w, _ := startWriter(t, newFakeFleet("one", "two"), func(w *Writer) {
			w.Cache.Applied = func([]client.Op) { wasPending.Store(w.Pending("one")) }
		})
		w.Submit("one", []client.Op{addOp("team", "a")})
		w.SubmitSettings("two", Settings{Name: "edge"})
		g.Expect(w.Pending("two")).To(BeTrue())

		advanceTime(3 * time.Second)
		g.Expect(wasPending.Load()).To(BeTrue())
		g.Expect(w.Pending("two")).To(BeFalse())
	})
}

func TestAWriterThatStopsSendsNoFurtherRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFakeFleet("one", "two")
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		f.isInvalid = func(string, client.Op) bool { cancel(); return true }
		cache, _, _ := newCache(f)
		g.Expect(cache.Refresh(ctx, 0)).To(Succeed())
		w := NewWriter(f, cache, clock.RealClock{})
		for _, id := range []string{"one", "two"} {
			w.Submit(id, []client.Op{addOp("team", id), addOp("site", id)})
		}
		g.Expect(w.Start(ctx)).To(Succeed())
		g.Expect(f.sizes).To(HaveLen(1))
	})
}

func TestTheCauseOfAFailedRequestIsFoundWithFewRequests(t *testing.T) {
	type outcome struct {
		Sizes                          []int
		Reads, Lists, Failed, Rejected int
	}
	rejects := func(id string) func(*fakeFleet) {
		return func(f *fakeFleet) { f.isInvalid = func(other string, _ client.Op) bool { return other == id } }
	}
	failsWith := func(err error) func(*fakeFleet) { return func(f *fakeFleet) { f.err = err } }
	lacksA := func(f *fakeFleet) { delete(f.collectors, "a") }
	one := []client.Op{addOp("team", "a")}
	two := []client.Op{addOp("team", "a"), addOp("site", "b")}
	for name, test := range map[string]struct {
		change  func(*fakeFleet)
		ops     []client.Op
		listAge time.Duration
		want    outcome
	}{
		"the first collector rejects":  {rejects("a"), one, time.Hour, outcome{Sizes: []int{4, 1, 1, 1, 1}, Rejected: 1}},
		"the second collector rejects": {rejects("b"), one, 0, outcome{Sizes: []int{4, 1, 1, 1, 1}, Rejected: 1}},
		"a deletion after a new list":  {lacksA, two, time.Minute, outcome{Sizes: []int{4, 2, 1, 1, 2}, Reads: 1}},
		"a deletion after an old list": {lacksA, one, time.Hour, outcome{Sizes: []int{4}, Lists: 1}},
		"a conflict without a change":  {failsWith(errMismatch), one, 0, outcome{Sizes: []int{4, 2, 1, 1, 2, 1, 1}, Reads: 4, Failed: 4}},
		"a rate limit":                 {failsWith(errRateLimit), one, 0, outcome{Sizes: []int{4}, Failed: 4}},
	} {
		g := NewWithT(t)
		ids := []string{"a", "b", "c", "d"}
		f := newFakeFleet(ids...)
		cache, clock, _ := newCache(f)
		g.Expect(cache.Refresh(t.Context(), 0)).To(Succeed())
		clock.Step(test.listAge)
		test.change(f)

		w := NewWriter(f, cache, clock)
		w.write(t.Context(), ids, test.ops)

		g.Expect(outcome{f.sizes, f.reads, f.lists - 1, len(w.failures), len(w.rejections)}).To(Equal(test.want), name)
		g.Expect(cache.Len()).To(Equal(len(f.collectors)), name)
		g.Expect(cache.Confirm(t.Context(), "a")).To(Succeed(), "%s: no response was lost", name)
	}
}

func TestSettingsReachOnlyTheirOwnFieldsOfAnExistingCollector(t *testing.T) {
	g := NewWithT(t)
	f := newFakeFleet("one")
	cache, clock, _ := newCache(f)
	w := NewWriter(f, cache, clock)
	write := func(settings Settings) error {
		w.SubmitSettings("one", settings)
		w.writeSettings(t.Context())
		return w.TakeFailure("one")
	}
	g.Expect(write(Settings{Enabled: new(false)})).To(Succeed())
	g.Expect(write(Settings{Name: "edge"})).To(Succeed())
	g.Expect(f.collectors["one"]).To(Equal(client.Collector{ID: "one", Name: "edge", Enabled: new(false)}))

	f.settingsErr = errOutage
	g.Expect(write(Settings{Name: "core"})).To(MatchError(errOutage))

	delete(f.collectors, "one")
	g.Expect(write(Settings{Name: "core"})).To(Succeed())
	g.Expect(cache.Len()).To(BeZero())
}

func TestAnIdleWriterHasNoTicker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var ticks atomic.Int32
		w, done := startWriter(t, newFakeFleet("a", "b"), func(w *Writer) {
			w.HasBacklog = func() bool { // each tick calls it
				ticks.Add(1)
				return false
			}
		})
		pass := func() int32 {
			time.Sleep(time.Minute)
			synctest.Wait()
			return ticks.Swap(0)
		}

		g.Expect(pass()).To(BeZero())
		w.Submit("a", []client.Op{addOp("team", "shop")})
		g.Expect(pass()).To(BeEquivalentTo(2))
		w.SubmitSettings("b", Settings{Name: "edge"})
		g.Expect(pass()).To(BeEquivalentTo(1))
		g.Expect(done()).To(Equal([]string{"a", "b"}))
	})
}
