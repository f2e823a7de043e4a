// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
	"golang.org/x/time/rate"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/netguard"
)

const (
	// requestsPerSecond and requestBurst limit the requests to all registries together.
	requestsPerSecond, requestBurst = 10, 100
	// retryDelay is the time until a failed request is repeated, unless the registry specifies a time.
	retryDelay = 15 * time.Minute
	retryHint  = " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
	// maxPauses is the maximum number of accounts for which the Client remembers a rate limit.
	maxPauses = 1024
)

// Client sends requests to registries. It limits their rate, and sends none while a registry is rate limiting it.
type Client struct {
	transport http.RoundTripper
	clock     clock.PassiveClock
	count     func(code string)
	limiter   *rate.Limiter
	// pauses maps accounts to the time when their rate limit ends.
	pauses *lru.LRUExpireCache
}

type account struct {
	registry    string
	credentials [sha256.Size]byte
}

// NewClient returns a Client that also uses transport for token servers. It calls count with each status code, or "error".
func NewClient(transport http.RoundTripper, c clock.PassiveClock, count func(code string)) *Client {
	return &Client{transport, c, count, rate.NewLimiter(requestsPerSecond, requestBurst), lru.NewLRUExpireCacheWithClock(maxPauses, c)}
}

type accountTransport struct {
	*Client
	account account
}

// RoundTrip implements http.RoundTripper.
func (t accountTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if until, isPaused := t.pauses.Get(t.account); isPaused {
		return nil, t.rateLimited(until.(time.Time).Sub(t.clock.Now()))
	}
	if err := t.limiter.Wait(request.Context()); err != nil {
		return nil, err
	}
	response, err := t.transport.RoundTrip(request)
	if err != nil {
		t.count("error")
		return nil, err
	}
	t.count(strconv.Itoa(response.StatusCode))
	if response.StatusCode != http.StatusTooManyRequests {
		return response, nil
	}
	_ = response.Body.Close()
	delay := cmp.Or(fault.RetryAfter(response.Header.Get("Retry-After"), t.clock.Now()), retryDelay)
	t.pauses.Add(t.account, t.clock.Now().Add(delay), delay)
	return nil, t.rateLimited(delay)
}

func (t accountTransport) rateLimited(delay time.Duration) error {
	f := newFault(candorv1alpha1.ReasonRegistryRateLimited,
		"%s is rate limiting requests. Wait, or set spec.fixes.registrySecretRef to use an account with a higher limit.", t.account.registry)
	f.After = max(delay, time.Minute)
	return f
}

func newFault(reason, format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Wait, After: retryDelay, Reason: reason, Err: fmt.Errorf(format+retryHint, args...)}
}

func statusOf(err error) int {
	if response, isResponse := errors.AsType[*transport.Error](err); isResponse {
		return response.StatusCode
	}
	return 0
}

// classify converts an error to a Fault. It omits response bodies, which can repeat credentials.
func classify(repository name.Repository, err error) error {
	if f, isFault := errors.AsType[*fault.Fault](err); isFault {
		return f
	}
	switch status := statusOf(err); {
	case err == nil:
		return nil
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		return newFault(candorv1alpha1.ReasonRegistryUnauthorized, "The registry denied access to %s (HTTP %d). "+
			"In the SignalPolicy, set spec.fixes.registrySecretRef to a pull Secret that can read the repository.", repository, status)
	case status == http.StatusNotFound:
		return newFault(candorv1alpha1.ReasonRepositoryNotFound, "The registry does not have %s (HTTP 404). "+
			"If the repository is private, set spec.fixes.registrySecretRef in the SignalPolicy.", repository)
	case status != 0:
		return newFault(candorv1alpha1.ReasonRegistryUnavailable,
			"The registry responded with HTTP %d for %s. Check the registry's status.", status, repository)
	}
	cause, _, _ := strings.Cut(err.Error(), "\n")    // the library puts the body of a token response on the second line
	cause, _, _ = strings.Cut(cause, `; Get "http:`) // the library also tries plain HTTP for a private address
	if errors.Is(err, netguard.ErrDisallowed) {
		return newFault(candorv1alpha1.ReasonRegistryUnavailable, "Candor cannot read %s: %s.", repository, fault.OneLine(cause, 400))
	}
	return newFault(candorv1alpha1.ReasonRegistryUnavailable,
		"Candor cannot read %s: %s. Check the manager's network access and --ca-bundle.", repository, fault.OneLine(cause, 400))
}
