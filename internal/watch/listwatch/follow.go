// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"context"
	"time"

	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// missedInterval is the time between calls of the missed function while no watch succeeds.
const missedInterval = 10 * time.Minute

// Follow calls changed for each object that is created, updated or deleted, until ctx is canceled. Unlike an informer, it neither lists
// nor stores the objects. It calls missed at the start, whenever it continues after changes that it has not seen, and periodically while
// it is not allowed to watch.
func (s *Source) Follow(ctx context.Context, clk clock.PassiveClock, changed func(client.Object), missed func()) {
	f := &follower{Source: s, clock: clk, changed: changed, missed: missed}
	toolscache.NewReflectorWithOptions(f, nil, f, toolscache.ReflectorOptions{Name: s.resource.Resource, TypeDescription: s.resource.String()}).
		RunWithContext(ctx)
}

// follower is both the ListerWatcher and the store of a reflector, which resumes watches and backs off after errors.
type follower struct {
	*Source
	clock   clock.PassiveClock
	changed func(client.Object)
	missed  func()
	// hasGap is true from a list until the next call of missed.
	hasGap     bool
	missedTime time.Time
}

// IsWatchListSemanticsUnSupported keeps the reflector from requesting all objects at the start of a watch.
func (*follower) IsWatchListSemanticsUnSupported() bool { return true }

// ListWithContext returns an empty list with the current resourceVersion.
func (f *follower) ListWithContext(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
	page, err := f.listPage(ctx, metav1.ListOptions{Limit: 1})
	if err != nil {
		return nil, err
	}
	f.hasGap = true
	return &metainternalversion.List{ListMeta: metav1.ListMeta{ResourceVersion: page.(*metainternalversion.List).ResourceVersion}}, nil
}

func (f *follower) WatchWithContext(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	w, err := f.Source.WatchWithContext(ctx, options)
	if f.hasGap && (err == nil || f.clock.Since(f.missedTime) >= missedInterval) {
		f.hasGap, f.missedTime = false, f.clock.Now()
		f.missed()
	}
	return w, err
}

func (f *follower) Add(object any) error {
	f.changed(object.(client.Object))
	return nil
}

func (f *follower) Update(object any) error   { return f.Add(object) }
func (f *follower) Delete(object any) error   { return f.Add(object) }
func (*follower) Replace([]any, string) error { return nil }
func (*follower) Resync() error               { return nil }
