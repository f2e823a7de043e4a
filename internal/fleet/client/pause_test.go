// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/gomega"
	"golang.org/x/time/rate"
	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/golden"
)

// expectPaused asserts that err reports a pause with the given reason and remaining duration.
func expectPaused(t *testing.T, err error, reason string, after time.Duration) {
	t.Helper()
	g := NewWithT(t)
	f := asFault(t, err)
	g.Expect(f.Kind).To(Equal(fault.Wait))
	g.Expect(f.Reason).To(Equal(reason))
	g.Expect(f.After).To(Equal(after))
	var cause *client.Error
	g.Expect(errors.As(err, &cause)).To(BeTrue())
	g.Expect(f.Error()).NotTo(ContainSubstring(cause.Procedure), "a paused request is not sent, so its error has no procedure")
}

func TestRejectedCredentialsPauseAllRequestsForAMinute(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.SetCredentials(username, "another")
	g.Expect(f.Available()).To(Succeed())
	g.Expect(asFault(t, listPipelines(t.Context(), f.Client)).Reason).To(Equal(fleetmanagementv1alpha1.ReasonAuthFailed))
	first := f.Available().Error()
	g.Expect(first).To(golden.Message(t))
	f.clock.Step(59 * time.Second)
	expectPaused(t, f.DeletePipeline(t.Context(), "1"), fleetmanagementv1alpha1.ReasonAuthFailed, time.Second)
	g.Expect(f.server.Count()).To(Equal(1))

	f.clock.Step(time.Second)
	g.Expect(f.Available()).To(Succeed())
	g.Expect(f.DeletePipeline(t.Context(), "1")).NotTo(Succeed())
	g.Expect(f.server.Count()).To(Equal(2))
	expectPaused(t, f.Available(), fleetmanagementv1alpha1.ReasonAuthFailed, time.Minute)
	g.Expect(f.Available()).To(MatchError(first), "a condition does not change with each attempt")
	g.Expect(f.recovered.Load()).To(BeZero())

	f.server.SetCredentials(username, password)
	f.clock.Step(time.Minute)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(f.recovered.Load()).To(BeEquivalentTo(1))
}

func TestNewCredentialsEndAPause(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.SetCredentials(username, "renewed")
	g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	f.setCredentials(func(c *client.Credentials) { c.Password = "renewed" }, nil)
	g.Expect(f.Available()).To(Succeed())
	g.Expect(f.recovered.Load()).To(BeEquivalentTo(1))
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
}

func TestRejectionOfOldCredentialsDoesNotStartAPause(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	release := make(chan struct{})
	f.server.Fail(fleetserver.Rule{Times: 1, Respond: fleetserver.Hold(release)})
	f.server.Fail(fleetserver.Rule{Times: 1, Respond: fleetserver.ConnectError(connect.CodeUnauthenticated, "")})
	result := make(chan error)
	go func() { result <- listPipelines(t.Context(), f.Client) }()
	g.Eventually(func() int { return f.server.Count() }).WithTimeout(time.Minute).Should(Equal(1))
	f.server.SetCredentials(username, "renewed")
	f.setCredentials(func(c *client.Credentials) { c.Password = "renewed" }, nil)
	g.Expect(f.Available()).To(Succeed())
	close(release)
	g.Expect(<-result).NotTo(Succeed())
	g.Expect(f.Available()).To(Succeed())
}

func TestNothingIsSentWithoutCredentials(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.setCredentials(func(*client.Credentials) {}, client.ErrNoCredentials)
	for _, err := range []error{listPipelines(t.Context(), f.Client), f.Available()} {
		missing := asFault(t, err)
		g.Expect(missing.Kind).To(Equal(fault.Wait))
		g.Expect(missing.Reason).To(Equal(fleetmanagementv1alpha1.ReasonNoCredentials))
		g.Expect(missing.After).To(Equal(time.Minute))
		g.Expect(missing).To(MatchError(client.ErrNoCredentials))
	}
	g.Expect(f.server.Count()).To(BeZero())
	f.setCredentials(func(*client.Credentials) {}, nil)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(f.recovered.Load()).To(BeEquivalentTo(1))
}

func TestARequestIsBoundToAStack(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	bound, stack := f.Bind(t.Context())
	g.Expect(stack).NotTo(BeEmpty())

	f.server.SetCredentials(username, "renewed")
	f.setCredentials(func(c *client.Credentials) { c.Password = "renewed" }, nil)
	g.Expect(listPipelines(bound, f.Client)).To(Succeed(), "a new password does not change the stack")

	f.server.SetCredentials("815", "renewed")
	f.setCredentials(func(c *client.Credentials) { c.Username = "815" }, nil)
	before := f.server.Count()
	g.Expect(listPipelines(bound, f.Client)).To(MatchError(client.ErrOtherStack))
	g.Expect(f.server.Count()).To(Equal(before))
	bound, other := f.Bind(t.Context())
	g.Expect(other).NotTo(Equal(stack))
	g.Expect(listPipelines(bound, f.Client)).To(Succeed())

	f.setCredentials(func(*client.Credentials) {}, client.ErrNoCredentials)
	_, last := f.Bind(t.Context())
	g.Expect(last).To(Equal(other), "without credentials, Bind returns the last known stack")
}

func TestAWrongURLPausesAllRequests(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.setCredentials(func(c *client.Credentials) { c.BaseURL += "/a/grafana-collector-app" }, nil)
	g.Expect(f.DeletePipeline(t.Context(), "1")).NotTo(Succeed())
	expectPaused(t, listPipelines(t.Context(), f.Client), fleetmanagementv1alpha1.ReasonBaseURLWrong, time.Minute)
}

func TestOnlyTheForbiddenProcedureIsPaused(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Procedure: "DeletePipeline", Respond: fleetserver.ConnectError(connect.CodePermissionDenied, "read only")})
	g.Expect(f.DeletePipeline(t.Context(), "1")).NotTo(Succeed())
	expectPaused(t, f.DeletePipeline(t.Context(), "1"), fleetmanagementv1alpha1.ReasonAuthFailed, time.Minute)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(f.Available()).To(Succeed())

	f.server.ClearFaults()
	f.clock.Step(time.Minute)
	g.Expect(asFault(t, f.DeletePipeline(t.Context(), "1")).Kind).To(Equal(fault.NotFound))
}

func TestAMissingScopeIsNamedAndPausesOnlyOneProcedure(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.SetScopes(fleetserver.ScopeRead)
	g.Expect(f.DeletePipeline(t.Context(), "1")).To(MatchError(And(ContainSubstring(fleetserver.ScopeWrite), golden.Message(t))))
	expectPaused(t, f.DeletePipeline(t.Context(), "1"), fleetmanagementv1alpha1.ReasonAuthFailed, time.Minute)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())

	f.server.SetScopes(fleetserver.ScopeWrite)
	g.Expect(listPipelines(t.Context(), f.Client)).To(MatchError(And(ContainSubstring(fleetserver.ScopeRead), Not(ContainSubstring("password")))))
}

// If a web application firewall rejects one pipeline's contents, requests for other pipelines must still be sent.
func TestOneRequestBlockedByAGatewayDoesNotStartAPause(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Procedure: "UpsertPipeline", Times: 1, Respond: fleetserver.PlainText(403, "blocked", nil)})
	valid := client.Pipeline{Name: "p", Contents: "logging {}"}
	g.Expect(f.ValidatePipeline(t.Context(), valid)).NotTo(Succeed())
	g.Expect(f.ValidatePipeline(t.Context(), valid)).To(Succeed())
}

func TestRetryAfterPausesAllRequests(t *testing.T) {
	for status, name := range map[int]string{429: "too many requests", 503: "unavailable"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			f.server.Fail(fleetserver.Rule{Times: 1, Respond: fleetserver.PlainText(status, "slow down", map[string]string{"Retry-After": "7"})})
			limited := asFault(t, listPipelines(t.Context(), f.Client))
			g.Expect(limited.After).To(Equal(7 * time.Second))
			g.Expect(limited.Unclear).To(BeTrue())
			f.clock.Step(7*time.Second - time.Millisecond)
			expectPaused(t, f.DeletePipeline(t.Context(), "1"), fleetmanagementv1alpha1.ReasonRateLimited, time.Millisecond)
			g.Expect(f.server.Count()).To(Equal(1))

			f.clock.Step(time.Millisecond)
			g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
			g.Expect(f.recovered.Load()).To(BeZero(), "the controllers have already scheduled a retry")
		})
	}
}

func TestARequestSentBeforeAPauseDoesNotEndIt(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	release := make(chan struct{})
	f.server.Fail(fleetserver.Rule{Procedure: "ListPipelines", Respond: fleetserver.Hold(release)})
	f.server.Fail(fleetserver.Rule{Procedure: "DeletePipeline", Respond: fleetserver.PlainText(429, "slow down", map[string]string{"Retry-After": "60"})})
	result := make(chan error)
	go func() { result <- listPipelines(t.Context(), f.Client) }()
	g.Eventually(func() int { return f.server.Count("ListPipelines") }).WithTimeout(time.Minute).Should(Equal(1))
	g.Expect(f.DeletePipeline(t.Context(), "1")).NotTo(Succeed())
	close(release)
	g.Expect(<-result).To(Succeed())
	expectPaused(t, f.Available(), fleetmanagementv1alpha1.ReasonRateLimited, time.Minute)
}

func TestCallerTimeoutsDoNotStartAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(request *http.Request) (*http.Response, error) {
			<-request.Context().Done()
			return nil, request.Context().Err()
		})})
		for range 5 {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
			g.Expect(f.ValidatePipeline(ctx, client.Pipeline{Name: "p", Contents: "logging {}"})).
				To(And(MatchError(context.DeadlineExceeded), MatchError(ContainSubstring("timed out"))))
			cancel()
		}
		g.Expect(f.Available()).To(Succeed())
	})
}

func TestConsecutiveFailuresPauseAllRequests(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.PutCollector(&collectorv1.Collector{Id: "c"})
	f.server.Fail(fleetserver.Rule{Times: 4, Respond: fleetserver.Drop()})
	for range 4 {
		g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	}
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed(), "a success resets the count")

	f.server.Fail(fleetserver.Rule{Respond: fleetserver.PlainText(502, "bad gateway", nil)})
	for range 5 {
		g.Expect(f.Available()).To(Succeed())
		g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	}
	expectPaused(t, listPipelines(t.Context(), f.Client), fleetmanagementv1alpha1.ReasonSyncFailed, 30*time.Second)
	f.clock.Step(30 * time.Second)
	g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	expectPaused(t, f.Available(), fleetmanagementv1alpha1.ReasonSyncFailed, 30*time.Second)

	f.server.ClearFaults()
	f.clock.Step(30 * time.Second)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(f.Available()).To(Succeed())
}

func TestInternalErrorsDoNotStartAPause(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Procedure: "UpsertPipeline", Respond: fleetserver.ConnectError(connect.CodeInternal, "panic")})
	for range 10 {
		g.Expect(f.ValidatePipeline(t.Context(), client.Pipeline{Name: "p", Contents: "logging {}"})).NotTo(Succeed())
	}
	g.Expect(f.Available()).To(Succeed())
}

func TestRequestsAreRateLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		begin := time.Now()
		var sent []time.Duration
		f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(*http.Request) (*http.Response, error) {
			sent = append(sent, time.Since(begin))
			return emptyResponse(http.StatusOK, nil), nil
		})}, func(o *client.Options) { o.Clock, o.RPS, o.Burst = clock.RealClock{}, 2, 2 })
		for range 4 {
			g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
		}
		g.Expect(sent).To(Equal([]time.Duration{0, 0, 500 * time.Millisecond, time.Second}))

		f.SetRate(1)
		g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
		g.Expect(sent[4]).To(Equal(2 * time.Second))
		f.SetRate(100)
		g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
		g.Expect(sent[5]).To(Equal(2500*time.Millisecond), "the rate never exceeds Options.RPS")

		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		err := listPipelines(ctx, f.Client)
		g.Expect(err).To(And(MatchError(context.DeadlineExceeded), MatchError(ContainSubstring("rate limiter"))))
		g.Expect(asFault(t, err).Kind).NotTo(Equal(fault.Terminal))
		g.Expect(sent).To(HaveLen(6))
	})
}

func TestTheBurstIsReducedForAnHourAfterA429(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server, limited := rate.NewLimiter(3, 1), 0
		f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(*http.Request) (*http.Response, error) {
			if !server.Allow() {
				limited++
				return emptyResponse(http.StatusTooManyRequests, nil), nil
			}
			return emptyResponse(http.StatusOK, nil), nil
		})}, func(o *client.Options) { o.Clock, o.RPS, o.Burst = clock.RealClock{}, 3, 50 })
		f.SetRate(2.4)
		send := func() time.Duration {
			begin := time.Now()
			for range 30 {
				for err := listPipelines(t.Context(), f.Client); err != nil; err = listPipelines(t.Context(), f.Client) {
					time.Sleep(asFault(t, err).After)
				}
			}
			return time.Since(begin)
		}
		send()
		g.Expect(limited).To(Equal(1))

		server = rate.NewLimiter(rate.Inf, 0)
		time.Sleep(time.Hour)
		send()
		time.Sleep(time.Minute)
		g.Expect(send()).To(BeZero())
	})
}

func TestQueuedRequestsAreNotSentDuringAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		requests := 0
		f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(*http.Request) (*http.Response, error) {
			requests++
			return emptyResponse(http.StatusTooManyRequests, http.Header{"Retry-After": {"60"}}), nil
		})}, func(o *client.Options) { o.Clock, o.RPS, o.Burst = clock.RealClock{}, 1, 1 })
		results := make(chan error, 10)
		for range 10 {
			go func() { results <- listPipelines(t.Context(), f.Client) }()
		}
		for range 10 {
			g.Expect(asFault(t, <-results).Reason).To(Equal(fleetmanagementv1alpha1.ReasonRateLimited))
		}
		g.Expect(requests).To(Equal(1))
	})
}

func TestAnExhaustedPipelineQuotaPausesOnlyTheCreationOfPipelines(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	existing, err := f.CreatePipeline(t.Context(), client.Pipeline{Name: "existing", Contents: "logging {}"})
	g.Expect(err).NotTo(HaveOccurred())
	f.server.Fail(fleetserver.Rule{Procedure: "CreatePipeline", Respond: fleetserver.ConnectError(connect.CodeResourceExhausted, "no room")})
	for range 2 {
		_, err = f.CreatePipeline(t.Context(), client.Pipeline{Name: "another", Contents: "logging {}"})
		g.Expect(err).To(MatchError(ContainSubstring("no room")))
	}
	g.Expect(f.server.Count("CreatePipeline")).To(Equal(2))
	g.Expect(f.Available()).To(Succeed())
	g.Expect(f.UpdatePipeline(t.Context(), existing)).To(HaveField("Name", "existing"))
}

func TestTheRateIsReducedAfterA429IfTheStackReportsNoLimit(t *testing.T) {
	for allowed, want := range map[int]int{3: 1, 2: 2} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			var accepted []time.Time
			limited := 0
			f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(*http.Request) (*http.Response, error) {
				if n := len(accepted); n >= allowed && time.Since(accepted[n-allowed]) <= time.Second {
					limited++
					return emptyResponse(http.StatusTooManyRequests, nil), nil
				}
				accepted = append(accepted, time.Now())
				return emptyResponse(http.StatusOK, nil), nil
			})}, func(o *client.Options) { o.Clock, o.RPS, o.Burst = clock.RealClock{}, 3, 50 })
			for len(accepted) < 60 {
				f.SetRate(0)
				if err := listPipelines(t.Context(), f.Client); err != nil {
					time.Sleep(asFault(t, err).After)
				}
			}
			g.Expect(limited).To(Equal(want), "%d requests per second", allowed)
		})
	}
}

func TestTheRateRecoversWhileThePipelineQuotaIsExhausted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
			if !strings.HasSuffix(r.URL.Path, "/CreatePipeline") {
				return emptyResponse(http.StatusOK, nil), nil
			}
			response := emptyResponse(http.StatusTooManyRequests, http.Header{"Content-Type": {"application/json"}})
			response.Body, response.ContentLength = io.NopCloser(strings.NewReader(`{"code": "resource_exhausted", "message": "no room"}`)), -1
			return response, nil
		})}, func(o *client.Options) { o.Clock, o.RPS, o.Burst = clock.RealClock{}, 3, 50 })
		retryAndSend := func() time.Duration {
			_, err := f.CreatePipeline(t.Context(), client.Pipeline{Name: "another", Contents: "logging {}"})
			g.Expect(err).To(MatchError(ContainSubstring("no room")))
			begin := time.Now()
			for range 10 {
				g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
			}
			return time.Since(begin)
		}
		for range 7 {
			retryAndSend()
			time.Sleep(10 * time.Minute)
		}
		g.Expect(retryAndSend()).To(BeZero())
	})
}
