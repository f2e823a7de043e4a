// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

const (
	username = "4711"
	password = "hunter2-hunter2"
)

// fixture bundles a Client with its fake server and clock.
type fixture struct {
	*client.Client
	server    *fleetserver.Server
	clock     *clocktesting.FakeClock
	metrics   *client.Metrics
	spans     *tracetest.SpanRecorder
	recovered atomic.Int32

	mu             sync.Mutex
	credentials    client.Credentials
	credentialsErr error
}

func (f *fixture) readCredentials() (client.Credentials, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.credentials, f.credentialsErr
}

// setCredentials applies the given change to the fixture's credentials and makes Options.Credentials return err.
func (f *fixture) setCredentials(change func(*client.Credentials), err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change(&f.credentials)
	f.credentialsErr = err
}

// newHTTPClient returns an HTTP client that trusts ca and is otherwise configured like the manager's client.
func newHTTPClient(t *testing.T, ca []byte) *http.Client {
	t.Helper()
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	httpClient, err := egress.NewClient(egress.Options{Guard: guard, CABundle: ca, MaxBody: client.MaxResponse})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(httpClient.CloseIdleConnections)
	return httpClient
}

// newClient returns a Client for the server at baseURL. The Client has no rate limit unless an option sets one.
func newClient(t *testing.T, baseURL string, httpClient *http.Client, options ...func(*client.Options)) *fixture {
	t.Helper()
	f := &fixture{
		clock:       clocktesting.NewFakeClock(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)),
		metrics:     client.NewMetrics(),
		spans:       tracetest.NewSpanRecorder(),
		credentials: client.Credentials{BaseURL: baseURL, Username: username, Password: password},
	}
	all := client.Options{
		Credentials: f.readCredentials, HTTP: httpClient, Clock: f.clock, RPS: 1e6, Burst: 1e6, Metrics: f.metrics,
		Tracer:    sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(f.spans)),
		Recovered: func() { f.recovered.Add(1) },
	}
	for _, set := range options {
		set(&all)
	}
	f.Client = client.New(all)
	return f
}

// newFixture starts a fake Fleet Management server and returns a fixture with a Client for that server.
func newFixture(t *testing.T, options fleetserver.Options) *fixture {
	t.Helper()
	options.Username, options.Password = username, password
	server := fleetserver.New(options)
	t.Cleanup(server.Close)
	f := newClient(t, server.URL(), newHTTPClient(t, server.CA()))
	f.server = server
	return f
}

// startServer starts an HTTPS server and returns its URL and certificate.
func startServer(t *testing.T, handler http.HandlerFunc) (baseURL string, ca []byte) {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server.URL, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
}

// roundTripper adapts a function to http.RoundTripper.
type roundTripper func(*http.Request) (*http.Response, error)

func (r roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return r(request) }

// emptyResponse returns a response with no body. If status is 200, the response decodes as an empty protobuf message.
func emptyResponse(status int, header http.Header) *http.Response {
	if header == nil {
		header = http.Header{}
	}
	if status == http.StatusOK {
		header.Set("Content-Type", "application/proto")
	}
	return &http.Response{StatusCode: status, Header: header, Body: http.NoBody}
}

// asFault asserts that err is a *fault.Fault and returns it. It does not unwrap err, because a Client must return faults directly.
func asFault(t *testing.T, err error) *fault.Fault {
	t.Helper()
	f, ok := err.(*fault.Fault) //nolint:errorlint // see above
	NewWithT(t).Expect(ok).To(BeTrue(), "%v is a %T", err, err)
	return f
}

func asError(t *testing.T, err error) *client.Error {
	t.Helper()
	e := (*client.Error)(nil)
	NewWithT(t).Expect(errors.As(err, &e)).To(BeTrue(), "%v", err)
	return e
}

func listPipelines(ctx context.Context, c *client.Client) error {
	_, err := c.ListPipelines(ctx)
	return err
}
