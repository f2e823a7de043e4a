// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"time"
)

const (
	// sightingTTL is how long other callers can use a response about a tag.
	sightingTTL = 5 * time.Minute
	// maxSightings is the maximum number of tags whose latest response the Client remembers.
	maxSightings = 4096
)

// sighting is the digest that a tag referred to at a time. The digest is empty if the tag did not exist.
type sighting struct {
	digest string
	time   time.Time
}

// ConfirmTag returns a recent time at which a tag referred to a digest, or zero if the tag has moved or is gone. Callers that have the same
// credentials share a response for five minutes, but an earlier response never counts against a digest.
func (r *Repository) ConfirmTag(ctx context.Context, tag, digest string) (time.Time, error) {
	c, key := r.client, r.cacheKey()+":"+tag
	seen, err := share(r, &c.confirmations, key+"@"+digest, func() (sighting, error) {
		now := c.clock.Now()
		if seen, isKnown := c.sightings.Get(key); isKnown && seen.digest == digest && now.Sub(seen.time) < sightingTTL {
			return seen, nil
		}

		current, err := r.requestDigest(ctx, tag)
		seen := sighting{current, now}
		if err == nil {
			c.sightings.Add(key, seen, 1)
		}
		return seen, err
	})

	if err == nil && seen.digest == digest {
		return seen.time, nil
	}
	return time.Time{}, err
}
