// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"cmp"
	"context"
	"crypto/sha256"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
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
	// maxPageRetries is how often the request for a later page of tags is repeated after HTTP 429.
	maxPageRetries = 3
)

// Client sends requests to registries. It limits their rate, and sends none while a registry is rate limiting it.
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
	// pageRetryDelay is the time between two requests for a throttled page of tags.
	pageRetryDelay time.Duration
	tags           *sizedcache.Cache[string, tagList]
	// images holds the results of ReadImage, each of which costs a pull.
	images   *sizedcache.Cache[string, Image]
	listings singleflight.Group
	searches *sizedcache.Cache[string, *sharedSearch]
	// joining lets only one of several equal searches begin a sharedSearch.
	joining sync.Mutex
}

type account struct {
	registry    string
	credentials [sha256.Size]byte
}

// NewClient returns a Client that also uses transport for token servers. It calls count with each status code, or "error".
func NewClient(transport http.RoundTripper, c clock.PassiveClock, count func(code string)) *Client {
	return &Client{
		transport: transport, clock: c, count: count, limiter: rate.NewLimiter(requestsPerSecond, requestBurst),
		pauses: lru.NewLRUExpireCacheWithClock(maxPauses, c), pageRetryDelay: 2 * time.Second,
		tags: sizedcache.New[string, tagList](maxCachedTagBytes), images: sizedcache.New[string, Image](maxCachedImages),
		searches: sizedcache.New[string, *sharedSearch](maxSharedSearches),
	}
}

type accountTransport struct {
	*Client
	account account
	// pulls receives the limit from each response.
	pulls *atomic.Pointer[pulls]
}

// RoundTrip implements http.RoundTripper.
func (t accountTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if until, isPaused := t.pauses.Get(t.account); isPaused {
		return nil, t.rateLimited(until.(time.Time).Sub(t.clock.Now()))
	}
	// ECR Public throttles long lists, but only for a moment.
	isLaterPage := strings.HasSuffix(request.URL.Path, "/tags/list") && request.URL.Query().Has("last")
	for retries := 0; ; retries++ {
		response, err := t.send(request)
		if err == nil {
			t.pulls.Store(parsePulls(response.Header))
		}
		if err != nil || response.StatusCode != http.StatusTooManyRequests {
			return response, err
		}
		_ = response.Body.Close()
		requested := fault.RetryAfter(response.Header.Get("Retry-After"), t.clock.Now())
		if !isLaterPage || retries == maxPageRetries || requested > t.pageRetryDelay {
			delay := cmp.Or(requested, retryDelay)
			t.pauses.Add(t.account, t.clock.Now().Add(delay), delay)
			return nil, t.rateLimited(delay)
		}
		select {
		case <-time.NewTimer(t.pageRetryDelay).C:
		case <-request.Context().Done():
			return nil, request.Context().Err()
		}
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

func (t accountTransport) rateLimited(delay time.Duration) error {
	f := newFault(candorv1alpha1.ReasonRegistryRateLimited,
		"%s is rate limiting requests. Wait, or set spec.fixes.registrySecretRef to use an account with a higher limit.", t.account.registry)
	f.After = max(delay, time.Minute)
	return f
}
