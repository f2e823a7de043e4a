// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"
)

// item is a fake Fleet Management resource. Its value is also used as its owner.
type item struct{ id, name, value string }

// fakeRemote simulates Fleet Management.
type fakeRemote struct {
	mu    sync.Mutex
	items map[string]item
	err   error
	lists int
	// duringList is called during a list request, after the response has been built.
	duringList func()
}

func (r *fakeRemote) list(context.Context) ([]item, error) {
	r.mu.Lock()
	r.lists++
	items, err, duringList := slices.Collect(maps.Values(r.items)), r.err, r.duringList
	r.mu.Unlock()
	if duringList != nil {
		duringList()
	}
	return items, err
}

func (r *fakeRemote) put(items ...item) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, t := range items {
		r.items[t.id] = t
	}
}

func newInventory(items ...item) (*Inventory[item], *fakeRemote, *clocktesting.FakePassiveClock) {
	r := &fakeRemote{items: map[string]item{}}
	r.put(items...)
	c := clocktesting.NewFakePassiveClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))
	return &Inventory[item]{
		List: r.list, ID: func(t item) string { return t.id }, Name: func(t item) string { return t.name }, Owner: func(t item) string { return t.value },
		Clock: c, MaxAge: time.Minute,
	}, r, c
}

func itemsByID(i *Inventory[item]) map[string]item {
	all := map[string]item{}
	i.All(func(t item) bool { all[t.id] = t; return true })
	return all
}

func TestEnsureListsOncePerInterval(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, c := newInventory(item{"1", "a", "x"})
	g.Expect(i.Listed()).To(BeZero())
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(i.Ensure(ctx)).To(Succeed())
	c.SetTime(c.Now().Add(time.Minute - 1))
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(r.lists).To(Equal(1))
	c.SetTime(c.Now().Add(1))
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(r.lists).To(Equal(2))
	g.Expect(i.Listed()).To(Equal(c.Now()))
	i.Forget()
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(r.lists).To(Equal(3))
}

func TestConcurrentCallsShareOneList(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, _ := newInventory()
	var started, all sync.WaitGroup
	started.Add(20)
	r.duringList = started.Wait
	for range 20 {
		all.Go(func() {
			started.Done()
			g.Expect(i.Ensure(ctx)).To(Succeed())
		})
	}
	all.Wait()
	g.Expect(r.lists).To(Equal(1))
}

func TestFailedListKeepsTheInventory(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, c := newInventory(item{"1", "a", "x"})
	g.Expect(i.Ensure(ctx)).To(Succeed())
	listed := i.Listed()
	r.err = errors.New("down")
	r.duringList = func() { i.Put(item{"2", "b", "y"}) }
	c.SetTime(c.Now().Add(time.Hour))
	g.Expect(i.Ensure(ctx)).To(MatchError("down"))
	err := i.Refresh(ctx)
	g.Expect(err).To(MatchError("down"))
	g.Expect(i.Listed()).To(Equal(listed))
	g.Expect(itemsByID(i)).To(Equal(map[string]item{"1": {"1", "a", "x"}, "2": {"2", "b", "y"}}))
}

func TestWritesDuringAListAreKept(t *testing.T) {
	for name, test := range map[string]struct {
		duringList func(i *Inventory[item])
		want       map[string]item
	}{
		"created":               {func(i *Inventory[item]) { i.Put(item{"9", "z", "own"}) }, map[string]item{"1": {"1", "a", "listed"}, "9": {"9", "z", "own"}}},
		"replaced":              {func(i *Inventory[item]) { i.Put(item{"1", "a", "own"}) }, map[string]item{"1": {"1", "a", "own"}}},
		"deleted":               {func(i *Inventory[item]) { i.Drop("1") }, map[string]item{}},
		"replaced and deleted":  {func(i *Inventory[item]) { i.Put(item{"1", "a", "own"}); i.Drop("1") }, map[string]item{}},
		"deleted and recreated": {func(i *Inventory[item]) { i.Drop("1"); i.Put(item{"1", "a", "own"}) }, map[string]item{"1": {"1", "a", "own"}}},
	} {
		t.Run(name, func(t *testing.T) {
			g, ctx := NewWithT(t), t.Context()
			i, r, _ := newInventory(item{"1", "a", "old"}, item{"2", "b", "old"})
			g.Expect(i.Ensure(ctx)).To(Succeed())
			r.put(item{"1", "a", "listed"})
			delete(r.items, "2")
			r.duringList = func() { test.duringList(i) }
			err := i.Refresh(ctx)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(itemsByID(i)).To(Equal(test.want))
			for _, want := range test.want {
				g.Expect(i.Named(want.name)).To(Equal([]item{want}))
			}

			r.duringList = nil
			err = i.Refresh(ctx)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(itemsByID(i)).To(Equal(map[string]item{"1": {"1", "a", "listed"}}), "the next list replaces earlier writes")
		})
	}
}

func TestForgetDuringAListCausesAnotherList(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, _ := newInventory(item{"1", "a", "other credentials"})
	r.duringList = i.Forget
	g.Expect(i.Ensure(ctx)).To(Succeed())
	r.duringList = nil
	g.Expect(i.Listed()).To(BeZero())
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(r.lists).To(Equal(2))
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(r.lists).To(Equal(2))
}

func TestNamedReturnsItemsInOrder(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, _, _ := newInventory(item{"3", "a", ""}, item{"1", "a", ""}, item{"2", "b", ""})
	g.Expect(i.Ensure(ctx)).To(Succeed())
	g.Expect(i.Named("a")).To(Equal([]item{{"1", "a", ""}, {"3", "a", ""}}))
	i.Put(item{"1", "b", "renamed"})
	g.Expect(i.Named("a")).To(Equal([]item{{"3", "a", ""}}))
	g.Expect(i.Named("b")).To(Equal([]item{{"1", "b", "renamed"}, {"2", "b", ""}}))
	i.Drop("2")
	i.Drop("1")
	g.Expect(i.Named("b")).To(BeEmpty())
	g.Expect(i.names).NotTo(HaveKey("b"))
}

func TestOwnedBy(t *testing.T) {
	owned := func(id, owner string) item { return item{id, "name of " + id, owner} }
	for name, test := range map[string]struct {
		action func(ctx context.Context, i *Inventory[item], r *fakeRemote) error
		want   map[string][]string // IDs by owner
	}{
		"after a list": {func(context.Context, *Inventory[item], *fakeRemote) error { return nil }, map[string][]string{"x": {"1", "3"}, "y": {"2"}}},
		"after a new item": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Put(owned("2b", "x"))
			return nil
		}, map[string][]string{"x": {"1", "2b", "3"}, "y": {"2"}}},
		"after a write without changes": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Put(owned("1", "x"))
			return nil
		}, map[string][]string{"x": {"1", "3"}, "y": {"2"}}},
		"after an owner is changed": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Put(owned("2", "x"))
			return nil
		}, map[string][]string{"x": {"1", "2", "3"}}},
		"after an owner is removed": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Put(owned("1", ""))
			return nil
		}, map[string][]string{"x": {"3"}, "y": {"2"}}},
		"after deletions": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Drop("1")
			i.Drop("2")
			return nil
		}, map[string][]string{"x": {"3"}}},
		"after a refresh": {func(ctx context.Context, i *Inventory[item], r *fakeRemote) error {
			r.put(owned("2", "x"), owned("5", "z"))
			delete(r.items, "1")
			err := i.Refresh(ctx)
			return err
		}, map[string][]string{"x": {"2", "3"}, "z": {"5"}}},
		"after writes during a list": {func(ctx context.Context, i *Inventory[item], r *fakeRemote) error {
			r.duringList = func() {
				i.Put(owned("5", "z"))
				i.Drop("1")
				i.Put(owned("2", "x"))
			}
			err := i.Refresh(ctx)
			return err
		}, map[string][]string{"x": {"2", "3"}, "z": {"5"}}},
		"after Forget": {func(_ context.Context, i *Inventory[item], _ *fakeRemote) error {
			i.Forget()
			return nil
		}, map[string][]string{"x": {"1", "3"}, "y": {"2"}}},
		"after Forget and Ensure": {func(ctx context.Context, i *Inventory[item], r *fakeRemote) error {
			i.Forget()
			r.put(owned("1", "y"))
			return i.Ensure(ctx)
		}, map[string][]string{"x": {"3"}, "y": {"1", "2"}}},
	} {
		t.Run(name, func(t *testing.T) {
			g, ctx := NewWithT(t), t.Context()
			i, r, _ := newInventory(owned("1", "x"), owned("2", "y"), owned("3", "x"), owned("4", ""))
			g.Expect(i.Ensure(ctx)).To(Succeed())
			g.Expect(test.action(ctx, i, r)).To(Succeed())
			g.Expect(i.owners).To(Equal(index(test.want)), "the index must not contain other entries")
			for owner, ids := range test.want {
				var found []string
				for _, owned := range i.OwnedBy(owner) {
					g.Expect(owned).To(Equal(itemsByID(i)[owned.id]))
					found = append(found, owned.id)
				}
				g.Expect(found).To(Equal(ids), owner)
			}
			g.Expect(i.OwnedBy("")).To(BeEmpty(), "items without an owner must not be found")
		})
	}
}

func TestWritesBeforeAnyListAreKept(t *testing.T) {
	g := NewWithT(t)
	i, _, _ := newInventory()
	i.Name, i.Owner = nil, nil
	i.Drop("1")
	i.Put(item{"1", "a", "x"})
	got, exists := i.Get("1")
	g.Expect(exists).To(BeTrue())
	g.Expect(got).To(Equal(item{"1", "a", "x"}))
	g.Expect(i.Named("a")).To(BeEmpty(), "items are not indexed if Name is nil")
	_, exists = i.Get("2")
	g.Expect(exists).To(BeFalse())
}

func TestAllStopsIfVisitReturnsFalse(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, _, _ := newInventory(item{"1", "a", ""}, item{"2", "b", ""})
	g.Expect(i.Ensure(ctx)).To(Succeed())
	visits := 0
	i.All(func(item) bool { visits++; return false })
	g.Expect(visits).To(Equal(1))
}

// TestConcurrentListsKeepWrites checks that concurrent list requests do not discard writes. Each goroutine writes its own item and must
// always read back its latest write.
func TestConcurrentListsKeepWrites(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, _ := newInventory()
	g.Expect(i.Ensure(ctx)).To(Succeed())
	var writing, listing sync.WaitGroup
	var ended atomic.Bool
	for range 2 {
		listing.Go(func() {
			for !ended.Load() {
				if err := i.Refresh(ctx); err != nil {
					t.Error(err)
				}
			}
		})
	}
	for worker := range 4 {
		writing.Go(func() {
			id, random := fmt.Sprint(worker), rand.New(rand.NewPCG(uint64(worker), 0))
			for n := range 2000 {
				want := item{id, fmt.Sprint("name", n%3), fmt.Sprint(n)}
				if random.IntN(4) == 0 {
					r.mu.Lock()
					delete(r.items, id)
					r.mu.Unlock()
					i.Drop(id)
					want = item{}
				} else {
					r.put(want)
					i.Put(want)
				}
				if got, _ := i.Get(id); got != want {
					t.Errorf("wrote %v and read %v", want, got)
					return
				}
				if want.id != "" && !slices.Contains(i.Named(want.name), want) {
					t.Errorf("%v is not found by its name", want)
					return
				}
				if want.id != "" && !slices.Contains(i.OwnedBy(want.value), want) {
					t.Errorf("%v is not found by its owner", want)
					return
				}
			}
		})
	}
	writing.Wait()
	ended.Store(true)
	listing.Wait()
	err := i.Refresh(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(itemsByID(i)).To(Equal(r.items))
}

func TestEnsureWithinListsIfTheLastListIsTooOld(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	i, r, c := newInventory(item{"1", "a", "x"})
	err := i.Refresh(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	c.SetTime(c.Now().Add(30 * time.Second))
	r.put(item{"2", "b", "y"})
	g.Expect(i.EnsureWithin(ctx, 31*time.Second)).To(BeFalse(), "the last list is recent enough")
	g.Expect(i.EnsureWithin(ctx, 30*time.Second)).To(BeTrue())
	g.Expect(r.lists).To(Equal(2))
	g.Expect(itemsByID(i)).To(HaveKey("2"))
	r.err = errors.New("broken")
	g.Expect(i.EnsureWithin(ctx, 0)).Error().To(MatchError("broken"))
}
