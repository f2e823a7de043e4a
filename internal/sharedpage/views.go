// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/sizedcache"
	"github.com/candor-dev/candor/internal/ui"
)

const (
	// maxSmallFindings is the size up to which a request waits for a view to be rebuilt. Larger views are rebuilt in the background, at most
	// once in rebuildInterval.
	maxSmallFindings, rebuildInterval = 1000, 30 * time.Second
	// renewalViewAge is the age at which a view is rebuilt without a change, because exceptions and Leases expire. maxViewAge is the age
	// at which it is no longer shown.
	renewalViewAge, maxViewAge = time.Minute, 5 * time.Minute
	// maxCachedFindings limits the memory for small views, and maxCachedLargeFindings that for the others. A view counts as at least
	// minViewSize Findings.
	maxCachedFindings, maxCachedLargeFindings, minViewSize = 3000, 10_000, 10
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
		store: s, clock: c, small: sizedcache.New[digest, *view](maxCachedFindings), large: sizedcache.New[digest, *view](maxCachedLargeFindings),
	}
}

func (v *views) get(ctx context.Context, user *session) (*view, error) {
	version, findings := v.store.measure(user.access)
	isLarge, cache, limit := findings > maxSmallFindings, v.small, maxCachedFindings
	if isLarge {
		cache, limit = v.large, maxCachedLargeFindings
	}
	build := func() <-chan singleflight.Result {
		return v.builds.DoChan(string(user.accessKey[:]), func() (any, error) {
			built, err := v.build(context.WithoutCancel(ctx), user.access, isLarge)
			if err == nil {
				cache.Add(user.accessKey, built, min(max(findings, minViewSize), limit))
			}
			return built, err
		})
	}
	if known, isKnown := cache.Get(user.accessKey); isKnown {
		switch age := v.clock.Since(known.time); {
		case known.version == version && age < renewalViewAge, isLarge && age < rebuildInterval:
			return known, nil
		case isLarge && age < maxViewAge:
			build()
			return known, nil
		}
		cache.Remove(user.accessKey)
	}
	result := <-build()
	return result.Val.(*view), result.Err
}

func (v *views) build(ctx context.Context, a access, isLarge bool) (*view, error) {
	if isLarge {
		v.largeBuild.Lock()
		defer v.largeBuild.Unlock()
	}
	built := &view{time: v.clock.Now(), isLarge: isLarge}
	built.version, _ = v.store.measure(a) // before the filter, so that a change in between causes another build
	var err error
	built.pages, err = ui.ReadPages(ctx, &source{v.store.filter(a), built.time})
	return built, err
}
