// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"cmp"
	"context"
	"crypto/sha256"
	"net/http"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// requestsPerSecond and requestBurst limit the requests to all registries together.
	requestsPerSecond, requestBurst = 10, 100
	// retryDelay is the time until a failed request is repeated, unless the registry specifies a time.
	retryDelay = 15 * time.Minute
	// maxPauses is the maximum number of accounts for which the Client remembers a rate limit.
	maxPauses = 1024
	// maxCachedImages is the maximum number of images whose platforms and dates the Client remembers.
	maxCachedImages = 1024
)

// Client sends requests to registries. It limits their rate, and slows down or pauses if a registry refuses them.
type Client struct {
	// Mirrors and Identity must not change after the first call of Open.
	Mirrors  Mirrors
	Identity IdentityScope

	transport http.RoundTripper
	clock     clock.PassiveClock
	count     func(code string)
	limiter   *rate.Limiter
	// pauses maps accounts to the time when their rate limit ends.
	pauses *lru.LRUExpireCache
	// paces maps the accounts that a registry has just refused to their *pace.
	paces *lru.LRUExpireCache
	// slowing makes finding and adding a pace one step.
	slowing sync.Mutex
	// paceInterval is the time between two requests of such an account.
	paceInterval time.Duration
	lanes        lanes
	tags         *sizedcache.Cache[string, tagList]
	// images holds the results of ReadImage, each of which costs a pull.
	images   *sizedcache.Cache[string, Image]
	listings singleflight.Group
	searches *sizedcache.Cache[string, *sharedSearch]
	// joining lets only one of several equal searches begin a sharedSearch.
	joining sync.Mutex
	// sightings holds the responses to ConfirmTag.
	sightings     *sizedcache.Cache[string, sighting]
	confirmations singleflight.Group
}

type account struct {
	registry    string
	credentials [sha256.Size]byte
}

// NewClient returns a Client that also uses transport for token servers. It calls count with each status code, or "error".
func NewClient(transport http.RoundTripper, c clock.PassiveClock, count func(code string)) *Client {
	return &Client{
		transport: transport, clock: c, count: count, limiter: rate.NewLimiter(requestsPerSecond, requestBurst),
		pauses: lru.NewLRUExpireCacheWithClock(maxPauses, c), paces: lru.NewLRUExpireCacheWithClock(maxPauses, c), paceInterval: paceInterval,
		tags: sizedcache.New[string, tagList](maxCachedTagBytes), images: sizedcache.New[string, Image](maxCachedImages),
		searches: sizedcache.New[string, *sharedSearch](maxSharedSearches), lanes: lanes{byKey: map[laneKey]lane{}},
		sightings: sizedcache.New[string, sighting](maxSightings),
	}
}

func (c *Client) send(request *http.Request) (*http.Response, error) {
	if err := c.limiter.Wait(request.Context()); err != nil { // it fails as soon as the wait would pass the deadline
		return nil, cmp.Or(request.Context().Err(), context.DeadlineExceeded)
	}
	response, err := c.transport.RoundTrip(request)
	if err != nil {
		c.count("error")
		return nil, err
	}
	c.count(strconv.Itoa(response.StatusCode))
	return response, nil
}
