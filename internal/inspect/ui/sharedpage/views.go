// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"net/http"
	"path"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// maxSmallSize is the result of store.measure up to which a view follows each change. A larger view may be behind for maxLag, or for
	// minLag if the user asks for a refresh or a file.
	maxSmallSize   = 1000
	maxLag, minLag = 30 * time.Second, 5 * time.Second
	// maxSmallAge and maxLargeAge are the ages at which a view is rebuilt without a change, because exceptions expire and deadlines pass.
	maxSmallAge, maxLargeAge = time.Minute, 5 * time.Minute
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

// get returns the view for a request, and whether the cluster has changed since the view was built.
func (v *views) get(r *http.Request, user *session) (_ *view, isBehind bool, _ error) {
	version, size := v.store.measure(user.access, v.clock.Now())
	isLarge, cache, limit := size > maxSmallSize, v.small, maxSmallTotal
	if isLarge {
		cache, limit = v.large, maxLargeTotal
	}
	if known, _ := cache.Get(user.accessKey); known != nil {
		isBehind := known.version != version
		isRefresh := r.URL.Query().Has("refresh") || ui.IsExport(path.Base(r.URL.Path))
		if v.clock.Since(known.time) < chooseMaxAge(isLarge, isBehind, isRefresh) {
			return known, isBehind, nil
		}
	}
	ctx, cost := context.WithoutCancel(r.Context()), min(max(size, minSize), limit)
	result, err, _ := v.builds.Do(string(user.accessKey[:]), func() (any, error) {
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
	return result.(*view), false, err
}

// chooseMaxAge returns the age at which a request waits for a new view.
func chooseMaxAge(isLarge, isBehind, isRefresh bool) time.Duration {
	switch {
	case !isLarge && isBehind:
		return 0
	case !isLarge:
		return maxSmallAge
	case !isBehind:
		return maxLargeAge
	case isRefresh:
		return minLag
	default:
		return maxLag
	}
}

func (v *views) build(ctx context.Context, a access, isLarge bool) (*view, error) {
	built := &view{time: v.clock.Now(), isLarge: isLarge}
	built.version, _ = v.store.measure(a, built.time) // before the filter, so that a change in between causes another build
	var err error
	built.pages, err = ui.ReadPages(ctx, &source{v.store.filter(a), v.clock})
	return built, err
}
