// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Registries respond with HTTP 429 to two kinds of excess. A limit per second, such as that of ECR Public, passes at once, so the account
// continues at a slow pace. A quota, such as that of Docker Hub, lasts, so the account pauses.

const (
	// paceInterval stays below ECR Public's limit of one anonymous pull a second.
	paceInterval = 1100 * time.Millisecond
	// paceDuration is how long an account keeps the slow pace after a refusal.
	paceDuration = time.Minute
	// maxRetries is how often a refused request is repeated before the account pauses.
	maxRetries = 3
	// maxBriefDelay is the longest Retry-After that a request waits for.
	maxBriefDelay = 5 * time.Second
	// responseTime is the time that a request needs before its deadline to be worth a wait.
	responseTime = 2 * time.Second
)

// pace spaces the requests of an account. Many registries limit only pulls, so other requests pass until one of them is refused too.
type pace struct {
	limiter   *rate.Limiter
	coversAll atomic.Bool
}

// isPull reports whether a request downloads a manifest, which is what registries count as a pull.
func isPull(request *http.Request) bool {
	return request.Method == http.MethodGet && strings.Contains(request.URL.Path, "/manifests/")
}

type accountTransport struct {
	*Client
	account account
	// pulls receives the limit from each response.
	pulls *atomic.Pointer[pulls]
}

// RoundTrip implements http.RoundTripper.
func (t accountTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	var requested time.Duration
	for retries := 0; ; retries++ {
		if err := t.awaitTurn(request, requested); err != nil {
			return nil, err
		}

		response, err := t.send(request)
		if err != nil {
			return nil, err
		}
		quota := parsePulls(response.Header)
		t.pulls.Store(quota)
		if response.StatusCode != http.StatusTooManyRequests {
			return response, nil
		}
		_ = response.Body.Close()

		requested = fault.RetryAfter(response.Header.Get("Retry-After"), t.clock.Now())
		isUsedUp := requested == 0 && quota.limit > 0 && quota.remaining == 0
		if isUsedUp || requested > maxBriefDelay || retries == maxRetries {
			delay := cmp.Or(requested, retryDelay)
			t.pauses.Add(t.account, t.clock.Now().Add(delay), delay)
			return nil, t.rateLimited(delay)
		}

		t.slowDown(request)
		if hasBody := request.Body != nil && request.Body != http.NoBody; hasBody { // the first attempt has consumed it
			return nil, t.rateLimited(requested)
		}
	}
}

// slowDown starts or prolongs the account's slow pace.
func (t accountTransport) slowDown(refused *http.Request) {
	t.slowing.Lock()
	defer t.slowing.Unlock()

	p := t.findPace()
	if p == nil {
		p = &pace{limiter: rate.NewLimiter(rate.Every(t.paceInterval), 1)}
		p.limiter.Allow() // the refused request has had this turn
	}
	if !isPull(refused) {
		p.coversAll.Store(true)
	}
	t.paces.Add(t.account, p, paceDuration)
}

// findPace returns nil unless the account was refused recently.
func (t accountTransport) findPace() *pace {
	cached, _ := t.paces.Get(t.account)
	p, _ := cached.(*pace)
	return p
}

// awaitTurn waits for the delay that the registry has requested, and for the account's pace. It fails during a pause, if another worker
// is waiting, and if the wait would use up the caller's time. The caller's next attempt then continues with the cached responses.
func (t accountTransport) awaitTurn(request *http.Request, requested time.Duration) error {
	if until, isPaused := t.pauses.Get(t.account); isPaused {
		return t.rateLimited(until.(time.Time).Sub(t.clock.Now()))
	}
	p := t.findPace()
	if isSlowed := p != nil && (p.coversAll.Load() || isPull(request)); !isSlowed {
		return nil
	}

	ctx := request.Context()
	if delay := t.lanes.enter(ctx, t.account.registry, t.clock.Now()); delay > 0 {
		f := t.rateLimited(0)
		f.After = delay
		return f
	}

	waiting := ctx
	if deadline, hasDeadline := ctx.Deadline(); hasDeadline {
		var cancel context.CancelFunc
		waiting, cancel = context.WithDeadline(ctx, deadline.Add(-responseTime))
		defer cancel()
	}

	select {
	case <-time.NewTimer(requested).C:
	case <-waiting.Done():
	}
	if err := p.limiter.Wait(waiting); err != nil {
		return cmp.Or[error](ctx.Err(), t.rateLimited(requested))
	}
	return nil
}

func (t accountTransport) rateLimited(delay time.Duration) *fault.Fault {
	f := newFault(candorv1alpha1.ReasonRegistryRateLimited,
		"%s is rate limiting requests. Wait, or set spec.fixes.registrySecretRef to use an account with a higher limit.", t.account.registry)
	f.After = max(delay, time.Minute)
	return f
}
