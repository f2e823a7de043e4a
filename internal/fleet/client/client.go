// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"fmt"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"
	"golang.org/x/time/rate"
	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// MaxResponse is the maximum size of a decompressed response, in bytes. It is large because Fleet Management returns all pipelines in one
// response.
const MaxResponse = 256 << 20

const (
	defaultRPS   = 3
	defaultBurst = 50

	// callTimeout and listTimeout limit the duration of one request, from opening the connection to reading the last byte of the response.
	callTimeout = 30 * time.Second
	listTimeout = 2 * time.Minute

	// pauseAfterRejection is how long to pause requests when the credentials are rejected or the URL is wrong.
	pauseAfterRejection = time.Minute
	// maxFailures is the number of consecutive failures that triggers a pause. A request counts as a failure if it receives no valid
	// response.
	maxFailures = 5
	// pauseAfterFailures is how long to pause requests after maxFailures consecutive failures.
	pauseAfterFailures = 30 * time.Second

	// After a 429 response, the burst is limited to the requests of one reducedBurstWindow. Fleet Management does not publish the burst
	// that it allows, and a second 429 response would cost more time than a larger burst saves. The reduction lasts reducedBurstPeriod.
	reducedBurstWindow = 100 * time.Millisecond
	reducedBurstPeriod = time.Hour
	// During that period, each 429 response also multiplies Options.RPS by rateReduction, down to the fraction minRateShare.
	rateReduction, minRateShare = 0.8, 0.25
)

// Options configures a Client.
type Options struct {
	// Credentials returns the current credentials, or an error that wraps ErrNoCredentials. It is called for each request. Required.
	Credentials func() (Credentials, error)
	// HTTP sends the requests. It must not follow redirects, and it must limit responses to MaxResponse bytes. Required.
	HTTP *http.Client
	// Clock is the time source for rate limiting and pauses. Required.
	Clock clock.Clock
	// RPS is the maximum average number of requests per second. Defaults to 3.
	RPS float64
	// Burst is the maximum number of requests that can be sent at once, without waiting for the rate limiter. Defaults to 50. After a
	// 429 response, the Client sends requests evenly and more slowly for an hour.
	Burst int
	// Metrics records the number and duration of requests. Optional.
	Metrics *Metrics
	// Tracer creates a span for each request. Optional.
	Tracer trace.TracerProvider
	// Recovered is called whenever the credentials change, become available, or are accepted again after a rejection. It must not block or
	// call the Client. Optional.
	Recovered func()
}

// Client calls Fleet Management. Callers are responsible for retrying failed calls. A Client is safe for concurrent use.
//
// All errors are *fault.Fault values. Errors from failed requests wrap an *Error.
type Client struct {
	options Options
	limiter *rate.Limiter
	paths   attributePaths

	mu sync.Mutex
	// fingerprint and stack identify the last valid credentials. If the current credentials are missing or invalid, the `unusable` field
	// holds the condition reason to report.
	fingerprint, stack string
	unusable           string
	// previousStack is the identifier that earlier versions stored for the stack.
	previousStack string
	// pauses holds the current pauses, keyed by procedure. A pause whose key is the empty string applies to all procedures.
	pauses map[string]pause
	// failures counts consecutive requests that did not receive a valid response.
	failures int
	// reducedBurstUntil is the time when Options.Burst applies again. It is zero unless the burst is reduced.
	reducedBurstUntil time.Time
	// stackRate is the rate from SetRate. rateShare is the fraction of Options.RPS that remains after 429 responses. The lower rate applies.
	stackRate, rateShare float64
	// lacksV2 is true if the stack does not support version 2 of the collector API.
	lacksV2 bool
}

// pause is a period during which no requests are sent. Pauses act as a circuit breaker: the first request after the pause shows whether the
// problem persists.
type pause struct {
	until time.Time
	cause *Error
}

// New returns a Client. It does not send any requests.
func New(options Options) *Client {
	if options.RPS <= 0 {
		options.RPS = defaultRPS
	}
	if options.Burst <= 0 {
		options.Burst = defaultBurst
	}
	if options.Metrics == nil {
		options.Metrics = NewMetrics()
	}
	if options.Tracer == nil {
		options.Tracer = noop.NewTracerProvider()
	}
	if options.Recovered == nil {
		options.Recovered = func() {}
	}
	c := &Client{
		options: options, limiter: rate.NewLimiter(rate.Limit(options.RPS), options.Burst), pauses: map[string]pause{},
		stackRate: options.RPS, rateShare: 1,
	}
	options.Metrics.paused.client.Store(c)
	return c
}

// SetRate sets the maximum average number of requests per second. If rps is zero or exceeds Options.RPS, Options.RPS is used instead.
func (c *Client) SetRate(rps float64) {
	if rps <= 0 || rps > c.options.RPS {
		rps = c.options.RPS
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stackRate = rps
	c.applyRate(c.options.Clock.Now())
}

// applyRate configures the rate limiter. The caller must hold c.mu.
func (c *Client) applyRate(now time.Time) {
	c.limiter.SetLimitAt(now, rate.Limit(min(c.stackRate, c.rateShare*c.options.RPS)))
}

// Available returns an error if all requests are currently paused, or if the credentials are missing or invalid.
func (c *Client) Available() error {
	_, err := c.admit(context.Background(), "")
	return err
}

// Bind binds ctx to the current stack and returns the new context and the stack's identifier. Pipeline and collector IDs are specific to a
// stack. If the credentials later point to another stack, requests that use the returned context fail with ErrOtherStack.
//
// If the credentials are unavailable, Bind uses the last known stack. If no stack is known, Bind returns ctx and an empty string.
func (c *Client) Bind(ctx context.Context) (bound context.Context, stack string) {
	_, _ = c.readCredentials()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stack == "" {
		return ctx, ""
	}
	return context.WithValue(ctx, stackKey{}, c.stack), c.stack
}

// IsPreviousStackID reports whether id is the identifier that earlier versions stored for the stack that Bind last returned.
func (c *Client) IsPreviousStackID(id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return id != "" && id == c.previousStack
}

type stackKey struct{}

// send sends a request and returns the response body. It blocks on the rate limiter, but fails immediately if requests are paused.
func (c *Client) send(ctx context.Context, procedure, contentType string, body []byte) (response []byte, err error) {
	ctx, span := c.startSpan(ctx, procedure)
	defer func() { endSpan(span, err) }()
	if _, err := c.admit(ctx, procedure); err != nil {
		return nil, err
	}
	if err := c.waitForRateLimit(ctx, procedure); err != nil {
		return nil, err
	}
	credentials, err := c.admit(ctx, procedure) // a pause may have begun in the meantime
	if err != nil {
		return nil, err
	}
	span.SetAttributes(serverAttributes(credentials)...)
	start := c.options.Clock.Now()
	response, failure := c.exchange(ctx, credentials, procedure, contentType, body)
	c.options.Metrics.observe(procedure, failure, c.options.Clock.Since(start))
	if ctx.Err() == nil { // a request that the caller canceled is not a server failure
		c.updatePauses(procedure, credentials, failure)
	}
	if failure != nil {
		return nil, failure.toFault()
	}
	return response, nil
}

// admit checks whether a request may be sent and returns the credentials to use. It fails if the credentials are unusable, ctx is bound to
// another stack, or requests are paused.
func (c *Client) admit(ctx context.Context, procedure string) (Credentials, error) {
	credentials, err := c.readCredentials()
	if err != nil {
		return Credentials{}, err
	}
	if stack, bound := ctx.Value(stackKey{}).(string); bound && stack != credentials.stack() {
		return Credentials{}, notSentError(procedure, "the request was canceled because the credentials now refer to a different stack", ErrOtherStack).toFault()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, key := range []string{"", procedure} {
		if p := c.pauses[key]; c.options.Clock.Now().Before(p.until) {
			f := p.cause.toFault()
			f.Kind, f.After, f.Err = fault.Wait, p.until.Sub(c.options.Clock.Now()), &pausedError{p.cause}
			return Credentials{}, f
		}
	}
	return credentials, nil
}

// readCredentials returns the current credentials. If the credentials have changed, readCredentials also clears all pauses.
func (c *Client) readCredentials() (Credentials, error) {
	credentials, err := c.options.Credentials()
	reason := fleetmanagementv1alpha1.ReasonNoCredentials
	if err == nil {
		credentials, err = credentials.normalize()
		reason = fleetmanagementv1alpha1.ReasonBaseURLWrong
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		c.unusable = reason
		return Credentials{}, &fault.Fault{Kind: fault.Wait, Reason: reason, After: pauseAfterRejection, Err: err}
	}
	fingerprint := credentials.fingerprint()
	changed := c.fingerprint != "" && c.fingerprint != fingerprint
	if changed {
		c.pauses, c.failures, c.lacksV2 = map[string]pause{}, 0, false
	}
	if changed || c.unusable != "" {
		c.options.Recovered()
	}
	c.fingerprint, c.stack, c.previousStack, c.unusable = fingerprint, credentials.stack(), credentials.previousStack(), ""
	return credentials, nil
}

// waitForRateLimit blocks until the rate limiter allows a request.
func (c *Client) waitForRateLimit(ctx context.Context, procedure string) error {
	start := c.options.Clock.Now()
	defer func() { c.options.Metrics.wait.Observe(c.options.Clock.Since(start).Seconds()) }()
	c.restoreBurst(start)
	reservation := c.limiter.ReserveN(start, 1)
	if !c.sleep(ctx, reservation.DelayFrom(start)) {
		reservation.CancelAt(c.options.Clock.Now())
		return notSentError(procedure, "the request was canceled while waiting for the rate limiter", ctx.Err()).toFault()
	}
	return nil
}

// sleep waits for the delay, and reports whether ctx is still active.
func (c *Client) sleep(ctx context.Context, delay time.Duration) bool {
	if delay > 0 && ctx.Err() == nil {
		timer := c.options.Clock.NewTimer(delay)
		defer timer.Stop()
		select {
		case <-timer.C():
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}

// slowDown spaces out requests for reducedBurstPeriod after a 429 response. The caller must hold c.mu, and begin the pause afterwards.
func (c *Client) slowDown(failure *Error, now time.Time) {
	isSameBurst := now.Before(c.pauses[""].until)
	if c.rateShare == 1 || !isSameBurst && !failure.mightBeQuota {
		c.rateShare = max(c.rateShare*rateReduction, minRateShare)
	}
	c.applyRate(now)
	c.reducedBurstUntil = now.Add(reducedBurstPeriod)
	c.limiter.SetBurstAt(now, max(1, min(c.options.Burst, int(float64(c.limiter.Limit())*reducedBurstWindow.Seconds()))))
}

func (c *Client) restoreBurst(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.reducedBurstUntil.IsZero() && !now.Before(c.reducedBurstUntil) {
		c.reducedBurstUntil, c.rateShare = time.Time{}, 1
		c.applyRate(now)
		c.limiter.SetBurstAt(now, c.options.Burst)
	}
}

// updatePauses starts or ends pauses depending on the result of a request.
func (c *Client) updatePauses(procedure string, used Credentials, failure *Error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fingerprint != used.fingerprint() {
		return // the request used the previous credentials
	}
	now := c.options.Clock.Now()
	switch {
	case failure == nil || failure.isAPIResponse():
		c.failures = 0
		c.endPause("")
	case failure.class == failed:
		if c.failures++; c.failures >= maxFailures {
			c.beginPause("", failure, now.Add(pauseAfterFailures))
		}
		return
	}
	switch {
	case failure == nil:
		c.endPause(procedure)
	case (procedure == getLimits || procedure == listCollectorsV2) && failure.class != rateLimited && failure.class != unauthenticated:
		// Do not pause requests. Some stacks do not support GetLimits or version 2 of ListCollectors, and both are optional.
	case failure.mightBeQuota:
		// If the cause is the rate limit after all, the next request of another procedure pauses all requests.
		if last, exists := c.pauses[procedure]; !exists || !last.cause.mightBeQuota { // a full quota fails each retry, however slow
			c.slowDown(failure, now)
		}
		c.beginPause(procedure, failure, now.Add(failure.RetryAfter))
	case failure.class == rateLimited:
		if failure.Status == http.StatusTooManyRequests {
			c.slowDown(failure, now)
		}
		c.beginPause("", failure, now.Add(failure.RetryAfter))
	case failure.class == unauthenticated:
		c.beginPause("", failure, now.Add(pauseAfterRejection))
	case failure.class == unsupported && failure.Code == "":
		c.beginPause("", failure, now.Add(pauseAfterRejection))
	case failure.class == forbidden && failure.Code == "" && failure.scope == "" && !isList(procedure):
		// A gateway may have rejected only this pipeline's contents, so do not pause requests for other pipelines.
	case failure.class == forbidden || failure.class == unsupported:
		c.beginPause(procedure, failure, now.Add(pauseAfterRejection))
	}
}

// beginPause starts or extends the pause for key. If the error class is unchanged, beginPause keeps the original cause so that condition
// messages stay stable across attempts.
func (c *Client) beginPause(key string, cause *Error, until time.Time) {
	if last, exists := c.pauses[key]; exists && last.cause.class == cause.class {
		cause = last.cause
	}
	c.pauses[key] = pause{until, cause}
}

// endPause clears the pause for key if it has expired. An active pause is kept, because a response received during a pause belongs to a
// request sent before the pause began. After clearing a pause, endPause calls Options.Recovered unless the cause was rate limiting or an
// outage. In those cases, the controllers have already scheduled a retry.
func (c *Client) endPause(key string) {
	if last, exists := c.pauses[key]; exists && !c.options.Clock.Now().Before(last.until) {
		delete(c.pauses, key)
		if last.cause.class != rateLimited && last.cause.class != failed {
			c.options.Recovered()
		}
	}
}

// pauseReasons returns the current state of the fleet_api_paused metric for each value of its reason label.
func (c *Client) pauseReasons() map[string]bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	reasons := map[string]bool{
		fleetmanagementv1alpha1.ReasonNoCredentials: false, fleetmanagementv1alpha1.ReasonBaseURLWrong: false,
		fleetmanagementv1alpha1.ReasonAuthFailed: false, fleetmanagementv1alpha1.ReasonRateLimited: false,
	}
	if c.unusable != "" { // no request can end the pauses, which belong to earlier credentials
		reasons[c.unusable] = true
		return reasons
	}
	for _, p := range c.pauses {
		// Keep reporting a rejection until a request succeeds, but report rate limiting only until its pause expires.
		if reason := classes[p.cause.class].reason; p.cause.class != failed && (p.cause.class != rateLimited || c.options.Clock.Now().Before(p.until)) {
			reasons[reason] = true
		}
	}
	return reasons
}

func isList(procedure string) bool { return strings.HasPrefix(path.Base(procedure), "List") }

// pausedError indicates that a request was skipped because requests are paused. Its message is the same for all procedures.
type pausedError struct{ cause *Error }

// Error implements error.
func (e *pausedError) Error() string {
	return fmt.Sprintf("requests are paused after a failure: %s", e.cause.describeFailure())
}

// Unwrap returns the error that caused the pause.
func (e *pausedError) Unwrap() error { return e.cause }
