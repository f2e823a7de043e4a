// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/sizedcache"
	"github.com/candor-dev/candor/internal/ui"
)

const (
	// maxSmallSize is the result of store.measure up to which a view follows each change. Larger views are rebuilt at most once in
	// rebuildInterval, or in minRebuildInterval for an address that they lack.
	maxSmallSize                        = 1000
	rebuildInterval, minRebuildInterval = 30 * time.Second, 5 * time.Second
	// renewalViewAge is the age at which a view is rebuilt without a change, because exceptions and Leases expire. maxViewAge is the age
	// at which it is no longer shown.
	renewalViewAge, maxViewAge = time.Minute, 5 * time.Minute
	// maxSmallTotal limits the memory for small views, and maxLargeTotal that for the others. A view counts as at least minSize.
	maxSmallTotal, maxLargeTotal, minSize = 3000, 14_000, 10
)

// view holds the pages for all users who have the same access.
type view struct {
	pages   *ui.Pages
	version digest
	time    time.Time
	isLarge bool
}

// views builds and remembers the views.
type views struct {
	store store
	clock clock.PassiveClock
	// small and large are separate, so that the teams' views do not evict an administrator's.
	small, large *sizedcache.Cache[digest, *view]
	builds       singleflight.Group
	// largeBuild lets one large view be built at a time, which limits the memory.
	largeBuild sync.Mutex
}

func newViews(s store, c clock.PassiveClock) *views {
	return &views{
		store: s, clock: c, small: sizedcache.New[digest, *view](maxSmallTotal), large: sizedcache.New[digest, *view](maxLargeTotal),
	}
}

// get returns the view for a request.
func (v *views) get(r *http.Request, user *session) (*view, error) {
	version, size := v.store.measure(user.access)
	isLarge, cache, limit := size > maxSmallSize, v.small, maxSmallTotal
	if isLarge {
		cache, limit = v.large, maxLargeTotal
	}
	ctx, cost := context.WithoutCancel(r.Context()), min(max(size, minSize), limit)
	build := func() <-chan singleflight.Result {
		return v.builds.DoChan(string(user.accessKey[:]), func() (any, error) {
			if isLarge {
				v.largeBuild.Lock()
				defer v.largeBuild.Unlock()
			}
			cache.Add(user.accessKey, nil, cost) // frees the memory of the views that the new one replaces
			built, err := v.build(ctx, user.access, isLarge)
			if err == nil {
				cache.Add(user.accessKey, built, cost)
			}
			return built, err
		})
	}
	if known, _ := cache.Get(user.accessKey); known != nil {
		age, hasChanged := v.clock.Since(known.time), known.version != version
		switch {
		case !hasChanged && age < renewalViewAge:
			return known, nil
		case !isLarge || age >= maxViewAge:
		case hasChanged && age >= minRebuildInterval && known.pages.Lacks(strings.TrimPrefix(r.URL.Path, "/"), r.URL.Query()):
		case age < rebuildInterval:
			return known, nil
		default:
			build()
			return known, nil
		}
	}
	result := <-build()
	return result.Val.(*view), result.Err
}

func (v *views) build(ctx context.Context, a access, isLarge bool) (*view, error) {
	built := &view{time: v.clock.Now(), isLarge: isLarge}
	built.version, _ = v.store.measure(a) // before the filter, so that a change in between causes another build
	var err error
	built.pages, err = ui.ReadPages(ctx, &source{v.store.filter(a), built.time})
	return built, err
}
