// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fleetserver is a fake Grafana Fleet Management server for tests. It implements the procedures that Candor calls: parts of
// version 1 of PipelineService and CollectorService over Connect, the version 2 endpoint for listing collectors, and
// TenantService/GetLimits. It records requests and can simulate failures:
//
//	server := fleetserver.New(fleetserver.Options{Username: "123", Password: "secret"})
//	defer server.Close()
//	server.PutCollector(&collectorv1.Collector{Id: "edge-1"})
//	server.Fail(fleetserver.Rule{Procedure: "BulkUpdateCollectors", Times: 1, Respond: fleetserver.Drop()})
//	… requests …
//	server.Count("BulkUpdateCollectors") // 2
//
// A collector reports a fixed state, unless StartAlloy makes it poll and load its pipelines.
//
// Where the real API's behavior is undocumented, the fake is strict. It treats a pipeline without the "enabled" field as disabled. If a
// bulk update tries to remove or replace a missing attribute, the entire update fails.
package fleetserver

import (
	"context"
	"crypto/subtle"
	"encoding/pem"
	"errors"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	"github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1/collectorv1connect"
	"github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1/pipelinev1connect"
	"golang.org/x/time/rate"
	"k8s.io/utils/clock"
)

// Options configures a Server. With the zero value, the server requires no credentials and has no limits.
type Options struct {
	// Username and Password are the required credentials for basic authentication. If both are empty, the server requires no credentials.
	Username, Password string
	// Clock is used for timestamps and for the rate limiter. Defaults to the real clock.
	Clock clock.PassiveClock
	// RPS is the maximum number of requests per second. Zero means no limit.
	RPS float64
	// Burst is the number of requests that the rate limiter allows at once. Defaults to RPS, rounded up.
	Burst int
	// Limited is the response to requests that exceed the rate limit. Defaults to the Connect error "resource_exhausted". To simulate
	// Grafana Cloud's load balancer, use PlainText(429, …) with a Retry-After header.
	Limited Response
	// DropMetadata makes the server ignore pipeline metadata.
	DropMetadata bool
	// IdentifierNames makes the server refuse pipeline names that are not Alloy identifiers. No real stack has confirmed this rule.
	IdentifierNames bool
	// OmitEnabled makes the server omit the "enabled" field when it returns an enabled pipeline.
	OmitEnabled bool
	// OmittedEnabledDisables makes the server disable a collector if an update omits "enabled". By default, the previous value is kept.
	OmittedEnabledDisables bool
	// AttributePaths controls which path format BulkUpdateCollectors accepts for remote attributes.
	AttributePaths AttributePaths
	// IgnoreOtherPaths makes the server skip operations whose path format does not match AttributePaths. By default, the server rejects
	// these operations.
	IgnoreOtherPaths bool
	// WithoutV2 disables version 2 of the API.
	WithoutV2 bool
	// Limits is the response to GetLimits.
	Limits Limits
}

// Limits contains a stack's limits. GetLimits reports the nonzero limits, but the server does not enforce them.
type Limits struct {
	Collectors, Pipelines                            int64
	RequestsPerSecondCollector, RequestsPerSecondAPI int64
}

// Server is a fake Fleet Management server that implements http.Handler and is safe for concurrent use.
type Server struct {
	options     Options
	clock       clock.PassiveClock
	limiter     *rate.Limiter
	handler     *http.ServeMux
	errorWriter *connect.ErrorWriter
	http        *httptest.Server
	closed      chan struct{}
	close       func()

	mutex              sync.Mutex
	username, password string
	// scopes is nil if the token has all scopes.
	scopes     []string
	journal    []*Call
	held       int
	rules      []*Rule
	pipelines  pipelines
	collectors table[*collectorv1.Collector]
	states     map[string]CollectorState
	processes  map[string]*alloyProcess
}

// New starts a TLS server on the loopback interface. The server runs until Close is called.
func New(options Options) *Server {
	s := &Server{
		options: options, clock: options.Clock, username: options.Username, password: options.Password,
		handler: http.NewServeMux(), errorWriter: connect.NewErrorWriter(), closed: make(chan struct{}), pipelines: newPipelines(),
		states: map[string]CollectorState{}, processes: map[string]*alloyProcess{},
	}
	s.close = sync.OnceFunc(func() { close(s.closed) })
	if s.clock == nil {
		s.clock = clock.RealClock{}
	}
	if s.options.Limited.do == nil {
		s.options.Limited = ConnectError(connect.CodeResourceExhausted, "too many requests")
	}
	if options.RPS > 0 {
		burst := options.Burst
		if burst == 0 {
			burst = int(math.Ceil(options.RPS))
		}
		s.limiter = rate.NewLimiter(rate.Limit(options.RPS), burst)
	}
	interceptors := connect.WithInterceptors(connect.UnaryInterceptorFunc(s.intercept))
	s.handler.Handle(pipelinev1connect.NewPipelineServiceHandler(pipelineService{server: s}, interceptors))
	s.handler.Handle(collectorv1connect.NewCollectorServiceHandler(collectorService{server: s}, interceptors))
	s.handler.Handle(getLimits, s.tenantService(interceptors))
	if !options.WithoutV2 {
		s.handler.Handle(listCollectorsV2, onlyJSON(connect.NewUnaryHandler(listCollectorsV2, s.listCollectorsV2, interceptors)))
	}
	s.http = httptest.NewUnstartedServer(s)
	s.http.EnableHTTP2 = true
	s.http.StartTLS()
	return s
}

// URL returns the API's base URL.
func (s *Server) URL() string { return s.http.URL }

// CA returns the server's CA certificate in PEM format.
func (s *Server) CA() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.http.Certificate().Raw})
}

// Close stops the server and aborts requests that are waiting for a response.
func (s *Server) Close() {
	s.close()
	s.http.Close()
}

// SetCredentials replaces the required credentials. If username and password are empty, the server requires no credentials.
func (s *Server) SetCredentials(username, password string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.username, s.password = username, password
}

// The scopes of a Grafana Cloud access policy that apply to Fleet Management.
const (
	ScopeRead  = "fleet-management:read"
	ScopeWrite = "fleet-management:write"
)

// SetScopes limits the token to the given scopes. By default, it has all scopes. Like Grafana Cloud's gateway, the server responds to a
// missing scope with status 401 and a body that is not a Connect error.
func (s *Server) SetScopes(scopes ...string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.scopes = append([]string{}, scopes...)
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mutex.Lock()
	s.runProcesses()
	s.mutex.Unlock()

	handler, pattern := s.handler.Handler(r)
	call := &Call{Procedure: path.Base(r.URL.Path), Header: r.Header.Clone(), At: s.clock.Now()}
	call.Header.Del("Authorization")
	if pattern == "" {
		call.Procedure = r.URL.Path
	}
	s.recordCall(call)
	e := &exchange{ResponseWriter: w, server: s, call: call, disconnected: r.Context().Done()}
	if pattern == "" {
		e.override = staticResponse(http.StatusNotFound, "<html><body><h1>404 Not Found</h1></body></html>", map[string]string{"Content-Type": "text/html"})
	} else if err := s.authorize(r, e); err != nil {
		s.reject(e, r, err)
	} else {
		handler.ServeHTTP(e, r.WithContext(context.WithValue(r.Context(), exchangeKey{}, e)))
	}
	e.finish()
}

// authorize checks r's credentials and scope, and enforces the rate limit.
func (s *Server) authorize(r *http.Request, e *exchange) error {
	s.mutex.Lock()
	username, password, scopes := s.username, s.password, s.scopes
	s.mutex.Unlock()
	if username != "" || password != "" {
		givenName, givenPassword, _ := r.BasicAuth()
		if subtle.ConstantTimeCompare([]byte(givenName+"\x00"+givenPassword), []byte(username+"\x00"+password)) == 0 {
			return connect.NewError(connect.CodeUnauthenticated, errors.New("invalid credentials"))
		}
	}
	scope := ScopeWrite
	if strings.HasPrefix(e.call.Procedure, "Get") || strings.HasPrefix(e.call.Procedure, "List") {
		scope = ScopeRead
	}
	if scopes != nil && !slices.Contains(scopes, scope) {
		const body = `{"status":"error","error":"authentication error: invalid scope requested"}`
		return PlainText(http.StatusUnauthorized, body, map[string]string{"Content-Type": "application/json"}).do(r.Context(), e)
	}
	if s.limiter != nil && !s.limiter.AllowN(e.call.At, 1) {
		return s.options.Limited.do(r.Context(), e)
	}
	return nil
}

// reject responds with a Connect error. It drains the request body first to ensure that the client receives the response.
func (s *Server) reject(e *exchange, r *http.Request, err error) {
	_, _ = io.Copy(io.Discard, r.Body)
	if e.override != nil {
		return
	}
	if !s.errorWriter.IsSupported(r) {
		r.Header.Set("Content-Type", "application/json")
	}
	_ = s.errorWriter.Write(e, r, err)
}

type exchangeKey struct{}

// exchange tracks a request and its response. If the override field is set, its output replaces the service's response.
type exchange struct {
	http.ResponseWriter
	server *Server
	call   *Call
	// disconnected is closed when the client disconnects. The request context can be canceled earlier if the client sets a timeout header.
	disconnected <-chan struct{}
	status       int
	override     func(http.ResponseWriter)
}

// WriteHeader implements http.ResponseWriter.
func (e *exchange) WriteHeader(status int) {
	if e.override != nil || e.status != 0 {
		return
	}
	e.status = status
	e.server.recordStatus(e.call, status)
	e.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (e *exchange) Write(body []byte) (int, error) {
	if e.override != nil {
		return len(body), nil
	}
	e.WriteHeader(http.StatusOK)
	return e.ResponseWriter.Write(body)
}

func (e *exchange) finish() {
	override := e.override
	if override == nil {
		return
	}
	e.override = nil
	clear(e.Header())
	override(e)
}
