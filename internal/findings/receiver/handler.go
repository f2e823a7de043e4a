// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package receiver accepts signals, which are problems that other tools report over HTTP.
package receiver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/lru"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// maxBodyBytes is the maximum size of a request body. Together with the connection limit, it caps the combined size of in-flight
	// request bodies at 32 MiB.
	maxBodyBytes = 64 << 10
	// rejectionTime is the minimum time taken to reject invalid credentials. The delay hides the time spent reading a Secret, so that
	// clients cannot use response times to discover which SignalPolicies exist.
	rejectionTime = 250 * time.Millisecond
	// storeTimeout is the timeout for reading the credentials and writing the Finding.
	storeTimeout = 10 * time.Second
	// signalsPerSecond and signalBurst set the rate limit for each SignalPolicy. Each replica enforces the limit separately.
	signalsPerSecond, signalBurst = 10, 50
	// maxLimiters is the maximum number of rate limiters to keep in memory. The least recently used one is evicted first.
	maxLimiters = 10_000
)

// ErrRateLimited is the error of a Store that was not allowed to make a request for a signal.
var ErrRateLimited = errors.New("too many signals")

// Store reads credentials and writes Findings through the Kubernetes API. If a method returns an error, the sender should retry the
// signal.
type Store interface {
	// GetCredentials returns the credentials for a SignalPolicy. If the policy does not accept signals, the credentials are empty.
	GetCredentials(ctx context.Context, policy types.NamespacedName) (Credentials, error)
	// WriteSignal creates or updates the Finding for an authenticated signal. Unless the cache answers the signal, WriteSignal first calls
	// allow, and returns ErrRateLimited if the result is false. Repeated and filtered signals therefore cannot displace others.
	WriteSignal(ctx context.Context, policy types.NamespacedName, signal Signal, allow func() bool) (Result, error)
}

// Options configures a handler.
type Options struct {
	Store   Store
	Clock   clock.Clock
	Metrics *Metrics
	Log     logr.Logger
}

type handler struct {
	Options
	mu       sync.Mutex
	limiters *lru.Cache
}

// response is an HTTP response. Its exported fields form the JSON body.
type response struct {
	status int
	// retryAfter is the number of seconds that the sender should wait before retrying. It is zero if the sender should not retry.
	retryAfter int
	Result     Result `json:"result,omitempty"`
	Error      string `json:"error,omitempty"`
}

// NewHandler returns a handler for POST requests to /webhook/{namespace}/{policy}.
func NewHandler(o Options) http.Handler {
	h := &handler{Options: o, limiters: lru.New(maxLimiters)}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /webhook/{namespace}/{policy}", func(w http.ResponseWriter, r *http.Request) {
		h.receive(w, r).write(w)
	})
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		response{status: http.StatusNotFound, Error: "not found: send a POST request to /webhook/NAMESPACE/SIGNALPOLICY"}.write(w)
	})
	return mux
}

// receive authenticates a request, parses its signal, and passes the signal to the store.
func (h *handler) receive(w http.ResponseWriter, r *http.Request) response {
	policy := types.NamespacedName{Namespace: r.PathValue("namespace"), Name: r.PathValue("policy")}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBodyBytes))
	if err != nil {
		h.Metrics.countRefused(ReasonSize)
		return response{status: http.StatusRequestEntityTooLarge, Error: fmt.Sprintf("the request body is incomplete or larger than %d KiB", maxBodyBytes>>10)}
	}

	startTime := h.Clock.Now()
	ctx, cancel := context.WithTimeout(r.Context(), storeTimeout)
	defer cancel()
	credentials, err := h.Store.GetCredentials(ctx, policy)
	if err != nil {
		return h.refuseUnavailable(policy, err)
	}
	signedAt, reason := authenticate(r.Header, body, credentials, h.Clock.Now())
	if reason != "" {
		h.Metrics.countRefused(reason)
		h.Clock.Sleep(max(0, rejectionTime-h.Clock.Since(startTime)))
		return response{status: http.StatusUnauthorized, Error: "not authenticated: check the path, the signature or token, and the sender's clock; " +
			"also check that the SignalPolicy's Receiving condition is True"}
	}
	signal, err := parseSignal(r.Header, body)
	if err != nil {
		h.Metrics.countRefused(ReasonInvalid)
		return response{status: http.StatusBadRequest, Error: err.Error()}
	}
	if signal.Namespace != "" && signal.Namespace != policy.Namespace {
		// Falco sends events from all namespaces. Events from outside the SignalPolicy's namespace must not count towards the policy's rate
		// limit.
		h.Metrics.countReceived(signal.Format, Filtered)
		return response{status: http.StatusAccepted, Result: Filtered}
	}
	signal.Time = signedAt
	key := limiterKey{policy, signal.Severity}
	if signal.Resolved {
		key.severity = ""
	}
	allow := func() bool { return h.limiterFor(key).AllowN(h.Clock.Now(), 1) }
	result, err := h.Store.WriteSignal(ctx, policy, signal, allow)
	if errors.Is(err, ErrRateLimited) {
		h.Metrics.countRefused(ReasonRate)
		return response{status: http.StatusTooManyRequests, retryAfter: 1, Error: fmt.Sprintf("the SignalPolicy is receiving more than %d signals per second: retry later", signalsPerSecond)}
	}
	if err != nil {
		return h.refuseUnavailable(policy, err)
	}
	h.Metrics.countReceived(signal.Format, result)
	if result == Full {
		return response{
			status: http.StatusTooManyRequests, retryAfter: 60, Result: Full,
			Error: "the SignalPolicy has too many Findings: resolve some of them, or increase spec.webhookReceiver.maxFindings",
		}
	}
	return response{status: http.StatusAccepted, Result: result}
}

func (h *handler) refuseUnavailable(policy types.NamespacedName, err error) response {
	h.Log.Error(err, "Failed to process a signal", "SignalPolicy", klog.KRef(policy.Namespace, policy.Name))
	h.Metrics.countRefused(ReasonUnavailable)
	return response{status: http.StatusServiceUnavailable, retryAfter: 1, Error: "the Kubernetes API is not available: retry later"}
}

// limiterKey gives each severity a limit of its own, so that noise cannot displace a more severe signal. Resolved signals have one too,
// because each costs a request even if it changes nothing.
type limiterKey struct {
	policy types.NamespacedName
	// severity is empty for resolved signals.
	severity candorv1alpha1.Severity
}

func (h *handler) limiterFor(key limiterKey) *rate.Limiter {
	h.mu.Lock()
	defer h.mu.Unlock()
	if limiter, isKnown := h.limiters.Get(key); isKnown {
		return limiter.(*rate.Limiter)
	}
	limiter := rate.NewLimiter(signalsPerSecond, signalBurst)
	h.limiters.Add(key, limiter)
	return limiter
}

func (r response) write(w http.ResponseWriter) {
	header := w.Header()
	header.Set("Content-Type", "application/json")
	switch r.status {
	case http.StatusUnauthorized:
		header.Set("WWW-Authenticate", "Bearer")
		fallthrough
	case http.StatusNotFound:
		header.Set("Connection", "close") // prevent unauthenticated clients from holding idle connections
	}
	if r.retryAfter > 0 {
		header.Set("Retry-After", strconv.Itoa(r.retryAfter))
	}
	w.WriteHeader(r.status)
	_ = json.NewEncoder(w).Encode(r) // an error only means that the client has disconnected
}
