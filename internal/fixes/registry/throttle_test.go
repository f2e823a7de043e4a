// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"net/http"
	"net/http/httptest"
	"path"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/time/rate"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// throttle is a registry in memory. It returns the headers of a refusal, or nil to serve the request. The tests run in simulated time.
type throttle func() http.Header

func (refuse throttle) RoundTrip(*http.Request) (*http.Response, error) {
	if header := refuse(); header != nil {
		return &http.Response{StatusCode: http.StatusTooManyRequests, Header: header, Body: http.NoBody}, nil
	}
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
}

// connect returns a function that sends one request.
func (refuse throttle) connect() func(context.Context) error {
	transport := accountTransport{Client: NewClient(refuse, clock.RealClock{}, func(string) {}), pulls: &atomic.Pointer[pulls]{}}
	return func(ctx context.Context) error {
		response, err := transport.RoundTrip((&http.Request{}).WithContext(ctx))
		if err != nil {
			return err
		}
		return response.Body.Close()
	}
}

func perSecond(refusal http.Header) throttle {
	limit := rate.NewLimiter(1, 1)
	return func() http.Header {
		if limit.Allow() {
			return nil
		}
		return refusal
	}
}

func TestALimitPerSecondFailsNoRequest(t *testing.T) {
	for _, refusal := range []http.Header{{}, {"Retry-After": {"1"}}} {
		synctest.Test(t, func(t *testing.T) {
			send := perSecond(refusal).connect()
			errs := make([]error, 200)

			var workers sync.WaitGroup
			for worker := range 4 {
				workers.Go(func() {
					for i := worker; i < len(errs); i += 4 {
						errs[i] = send(t.Context())
					}
				})
			}
			workers.Wait()
			NewWithT(t).Expect(errs).To(HaveEach(Succeed()))
		})
	}
}

func TestALimitOnPullsSlowsOnlyPulls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, limited, limitsAll := NewWithT(t), perSecond(http.Header{}), false
		registry := roundTrip(func(r *http.Request) (*http.Response, error) {
			if limitsAll || r.Method == http.MethodGet && path.Dir(r.URL.Path) == "/v2/web/manifests" {
				return limited.RoundTrip(r)
			}
			return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
		})
		refusals := 0
		count := func(code string) {
			if code == "429" {
				refusals++
			}
		}
		transport := accountTransport{Client: NewClient(registry, clock.RealClock{}, count), pulls: &atomic.Pointer[pulls]{}}
		sendTen := func(method, target string) time.Duration {
			start := time.Now()
			for range 10 {
				g.Expect(transport.RoundTrip(httptest.NewRequestWithContext(t.Context(), method, target, nil))).To(HaveHTTPStatus(http.StatusOK))
			}
			return time.Since(start)
		}

		g.Expect(sendTen(http.MethodGet, "/v2/web/manifests/1")).To(BeNumerically("~", 9*paceInterval, time.Millisecond))
		g.Expect(sendTen(http.MethodHead, "/v2/web/manifests/1") + sendTen(http.MethodGet, "/v2/web/blobs/1")).To(BeZero())
		g.Expect(refusals).To(Equal(1))

		limitsAll = true
		sendTen(http.MethodGet, "/v2/web/blobs/1")
		sendTen(http.MethodHead, "/v2/web/manifests/1")
		g.Expect(refusals).To(Equal(2), "one more refusal slows all requests")
	})
}

func TestOneRefusalCostsSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, refusal := NewWithT(t), http.Header{}
		send := throttle(func() (header http.Header) {
			header, refusal = refusal, nil
			return header
		}).connect()

		start := time.Now()
		g.Expect(send(t.Context())).To(Succeed())
		g.Expect(time.Since(start)).To(BeNumerically("~", paceInterval, time.Millisecond))

		time.Sleep(paceDuration)
		start = time.Now()
		g.Expect([]error{send(t.Context()), send(t.Context())}).To(HaveEach(Succeed()))
		g.Expect(time.Since(start)).To(BeZero(), "the slow pace has ended")
	})
}

func TestALastingRefusalPausesTheAccount(t *testing.T) {
	for name, test := range map[string]struct {
		refusal  http.Header
		requests int
		pause    time.Duration
	}{
		"a quota":      {http.Header{"Ratelimit-Limit": {"100;w=21600"}, "Ratelimit-Remaining": {"0;w=21600"}}, 1, retryDelay},
		"a long delay": {http.Header{"Retry-After": {"3600"}}, 1, time.Hour},
		"no cause":     {http.Header{}, 1 + maxRetries, retryDelay},
	} {
		synctest.Test(t, func(t *testing.T) {
			g, requests := NewWithT(t), 0
			send := throttle(func() http.Header {
				requests++
				return test.refusal
			}).connect()

			g.Expect([]error{send(t.Context()), send(t.Context())}).To(HaveEach(HaveField("After", test.pause)), name)
			g.Expect(requests).To(Equal(test.requests), name)
		})
	}
}

func TestACallerWithoutTimeForThePaceContinuesInAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, send := NewWithT(t), perSecond(http.Header{}).connect()
		ctx, cancel := context.WithTimeout(t.Context(), responseTime+time.Second)
		defer cancel()

		g.Expect(send(ctx)).To(Succeed())
		g.Expect(send(ctx)).To(And(HaveField("Reason", candorv1alpha1.ReasonRegistryRateLimited), HaveField("After", time.Minute)))
		g.Expect(send(t.Context())).To(Succeed(), "the account is not paused")
	})
}
