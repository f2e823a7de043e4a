// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
)

// maxSharedSearches is the maximum number of searches whose digests the Client remembers.
const maxSharedSearches = 4096

// Search says which of the registry's earlier responses a search for newer images can use. None is used for more than an hour, or with
// other credentials.
type Search struct {
	// Running is the digest of the running image. What a tag referred to before that image was pushed would look like a new image.
	Running string
	// Exploits identifies the exploited vulnerabilities of the running image, and is empty if there are none. Their fix may be minutes
	// old, so the first search for them uses no earlier response.
	Exploits string
	// NotBefore is the time of the oldest acceptable response.
	NotBefore time.Time
	// IsRequested is true if a user expects the registry's current state.
	IsRequested bool
}

// sharedSearch holds the digests that equal searches have resolved.
type sharedSearch struct {
	started time.Time
	// digests maps tags to digests.
	digests  sync.Map
	requests singleflight.Group
}

// Join makes ListTags and Resolve share their results with equal searches, such as those of other namespaces. It returns the time when the
// first of those began.
func (r *Repository) Join(s Search) time.Time {
	c := r.client
	c.joining.Lock()
	defer c.joining.Unlock()

	key := r.cacheKey() + " " + s.Running + " " + s.Exploits
	shared, exists := c.searches.Get(key)
	isCurrent := exists && !shared.started.Before(s.NotBefore) && c.clock.Since(shared.started) < tagsTTL
	if s.IsRequested || !isCurrent {
		shared = &sharedSearch{started: c.clock.Now()}
		c.searches.Add(key, shared, 1)
	}
	r.search = shared

	if hasNewExploits := s.Exploits != "" && !exists; s.IsRequested || hasNewExploits {
		r.ForgetTags()
	}
	r.ForgetTagsBefore(s.NotBefore)
	return shared.started
}

// resolveShared remembers neither an error nor a missing tag, because the image may be about to arrive.
func (r *Repository) resolveShared(ctx context.Context, tag string) (string, error) {
	return share(r, &r.search.requests, tag, func() (string, error) {
		if digest, isKnown := r.search.digests.Load(tag); isKnown {
			return digest.(string), nil
		}

		digest, err := r.requestDigest(ctx, tag)
		if digest != "" {
			r.search.digests.Store(tag, digest)
		}
		return digest, err
	})
}
