// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/golden"
)

func htmlPage(status int) fleetserver.Response {
	return fleetserver.PlainText(status, "<html><body>Welcome to nginx!</body></html>", map[string]string{"Content-Type": "text/html; charset=utf-8"})
}

func TestErrorsBecomeFaults(t *testing.T) {
	api := func(code connect.Code) fleetserver.Response { return fleetserver.ConnectError(code, "reason") }
	gateway := func(status int) fleetserver.Response { return fleetserver.PlainText(status, "reason", nil) }
	typed := func(status int, contentType, body string) fleetserver.Response {
		return fleetserver.PlainText(status, body, map[string]string{"Content-Type": contentType})
	}
	const (
		invalid     = fleetmanagementv1alpha1.ReasonValidationError
		auth        = fleetmanagementv1alpha1.ReasonAuthFailed
		syncFailed  = fleetmanagementv1alpha1.ReasonSyncFailed
		baseURL     = fleetmanagementv1alpha1.ReasonBaseURLWrong
		rateLimited = fleetmanagementv1alpha1.ReasonRateLimited
	)
	for name, test := range map[string]struct {
		response fleetserver.Response
		kind     fault.Kind
		reason   string
	}{
		"invalid_argument":                       {api(connect.CodeInvalidArgument), fault.Terminal, invalid},
		"out_of_range":                           {api(connect.CodeOutOfRange), fault.Terminal, invalid},
		"unauthenticated":                        {api(connect.CodeUnauthenticated), fault.Wait, auth},
		"permission_denied":                      {api(connect.CodePermissionDenied), fault.Wait, auth},
		"not_found":                              {api(connect.CodeNotFound), fault.NotFound, syncFailed},
		"already_exists":                         {api(connect.CodeAlreadyExists), fault.Retry, syncFailed},
		"aborted":                                {api(connect.CodeAborted), fault.Retry, syncFailed},
		"failed_precondition":                    {api(connect.CodeFailedPrecondition), fault.Retry, syncFailed},
		"resource_exhausted":                     {api(connect.CodeResourceExhausted), fault.Wait, rateLimited},
		"resource_exhausted for a large request": {fleetserver.ConnectError(connect.CodeResourceExhausted, "message size 5 is larger than configured max 4"), fault.Terminal, invalid},
		"unavailable":                            {api(connect.CodeUnavailable), fault.Retry, syncFailed},
		"internal":                               {api(connect.CodeInternal), fault.Retry, syncFailed},
		"unimplemented":                          {api(connect.CodeUnimplemented), fault.Wait, baseURL},
		"400 from a gateway":                     {gateway(400), fault.Terminal, invalid},
		"401 from a gateway":                     {gateway(401), fault.Wait, auth},
		"403 from a gateway":                     {gateway(403), fault.Wait, auth},
		"404 from a gateway":                     {gateway(404), fault.Wait, baseURL},
		"405 from a gateway":                     {gateway(405), fault.Wait, baseURL},
		"408 from a gateway":                     {gateway(408), fault.Retry, syncFailed},
		"413 from a gateway":                     {gateway(413), fault.Terminal, invalid},
		"429 from a gateway":                     {gateway(429), fault.Wait, rateLimited},
		"500 without a body":                     {fleetserver.PlainText(500, "", nil), fault.Retry, syncFailed},
		"deadline_exceeded":                      {api(connect.CodeDeadlineExceeded), fault.Retry, syncFailed},
		"502 from a gateway":                     {gateway(502), fault.Retry, syncFailed},
		"503 from a gateway":                     {gateway(503), fault.Retry, syncFailed},
		"404 with JSON from another API":         {typed(404, "application/json", `{"message":"no route"}`), fault.Wait, baseURL},
		"an HTML page":                           {htmlPage(200), fault.Wait, baseURL},
		"a redirect":                             {fleetserver.PlainText(308, "", map[string]string{"Location": "https://elsewhere.example/"}), fault.Wait, baseURL},
		"JSON instead of protobuf":               {typed(200, "application/json", "{}"), fault.Wait, baseURL},
		"an invalid message":                     {typed(200, "application/proto", "\xff\xff\xff\xff"), fault.Retry, syncFailed},
		"a truncated response":                   {fleetserver.PlainText(200, "\x0a", map[string]string{"Content-Type": "application/proto", "Content-Length": "100"}), fault.Retry, syncFailed},
		"a closed connection":                    {fleetserver.Drop(), fault.Retry, syncFailed},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			f.server.Fail(fleetserver.Rule{Respond: test.response})
			_, err := f.UpdatePipeline(t.Context(), client.Pipeline{ID: "1", Name: "p"})
			got := asFault(t, err)
			g.Expect(got.Kind).To(Equal(test.kind), err.Error())
			g.Expect(got.Reason).To(Equal(test.reason), err.Error())
			if test.kind == fault.Wait {
				g.Expect(got.After).To(BeNumerically(">", 0))
			} else {
				g.Expect(got.After).To(BeZero())
			}
			g.Expect(asError(t, err).Procedure).To(Equal("UpdatePipeline"))
			g.Expect(errors.Is(err, client.ErrExists)).To(Equal(name == "already_exists"))
			g.Expect(errors.Is(err, client.ErrMismatch)).To(Equal(name == "aborted" || name == "failed_precondition"))
			g.Expect(err.Error()).NotTo(Or(ContainSubstring("<"), ContainSubstring("https://127")))
			g.Expect(f.server.Count()).To(Equal(1), "a Client does not retry")
		})
	}
}

// The webhook shows these errors to users as warnings.
func TestValidationErrorsNameTheirCause(t *testing.T) {
	for name, test := range map[string]struct {
		response fleetserver.Response
		cause    string
		// requests is the number of requests that two calls send.
		requests int
	}{
		"invalid credentials":   {fleetserver.ConnectError(connect.CodeUnauthenticated, "invalid token"), "invalid token", 1},
		"the rate limit":        {fleetserver.ConnectError(connect.CodeResourceExhausted, "too many requests"), "too many requests", 1},
		"a missing permission":  {fleetserver.ConnectError(connect.CodePermissionDenied, "missing scope"), "fleet-management:write", 1},
		"an unavailable server": {fleetserver.PlainText(http.StatusServiceUnavailable, "unavailable", nil), "unavailable", 2},
		"an exceeded deadline":  {fleetserver.ConnectError(connect.CodeDeadlineExceeded, "too long"), "too long", 2},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			f.server.Fail(fleetserver.Rule{Respond: test.response})
			for range 2 {
				err := f.ValidatePipeline(t.Context(), client.Pipeline{Name: "p", Contents: "logging {}"})
				g.Expect(err).To(MatchError(ContainSubstring(test.cause)))
				g.Expect(asFault(t, err).Kind).NotTo(Equal(fault.Terminal))
			}
			g.Expect(f.server.Count()).To(Equal(test.requests))
		})
	}
}

func TestErrorMessages(t *testing.T) {
	for name, response := range map[string]fleetserver.Response{
		"one line":             fleetserver.ConnectError(connect.CodeInvalidArgument, "config:\n\tline 1\r\n is wrong"),
		"up to 200 bytes":      fleetserver.ConnectError(connect.CodeInvalidArgument, strings.Repeat("ä", 5000)),
		"no HTML":              htmlPage(404),
		"a rate limit":         fleetserver.PlainText(429, "", nil),
		"a dropped connection": fleetserver.Drop(),
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, fleetserver.Options{})
			f.server.Fail(fleetserver.Rule{Respond: response})
			err := listPipelines(t.Context(), f.Client)
			NewWithT(t).Expect(err).To(HaveOccurred())
			message, _, _ := strings.Cut(err.Error(), ": stream error") // the rest comes from net/http
			NewWithT(t).Expect(message).To(golden.Message(t))
		})
	}
}

func TestACanceledRequestReturnsTheContextError(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Respond: fleetserver.Hang()})
	ctx, cancel := context.WithCancel(t.Context())
	result := make(chan error)
	go func() { result <- listPipelines(ctx, f.Client) }()
	g.Eventually(func() int { return f.server.Count() }).WithTimeout(time.Minute).Should(Equal(1))
	cancel()
	g.Expect(<-result).To(MatchError(context.Canceled))
	g.Expect(listPipelines(ctx, f.Client)).To(MatchError(context.Canceled))
	g.Expect(f.server.Count()).To(Equal(1))
}

func TestTimeouts(t *testing.T) {
	for name, test := range map[string]struct {
		call func(context.Context, *client.Client) error
		want time.Duration
	}{
		"one pipeline":  {func(ctx context.Context, c *client.Client) error { return c.DeletePipeline(ctx, "1") }, 30 * time.Second},
		"all pipelines": {listPipelines, 2 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				begin := time.Now()
				f := newClient(t, "https://fleet.example", &http.Client{Transport: roundTripper(func(request *http.Request) (*http.Response, error) {
					<-request.Context().Done()
					return nil, request.Context().Err()
				})}, func(o *client.Options) { o.Clock = clock.RealClock{} })
				g.Expect(test.call(t.Context(), f.Client)).To(MatchError(context.DeadlineExceeded))
				g.Expect(time.Since(begin)).To(Equal(test.want))
			})
		})
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

func TestLargeResponsesAreAborted(t *testing.T) {
	for name, header := range map[string]string{"with a length": fmt.Sprint(300 << 20), "without a length": ""} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var sent atomic.Int64
			done := make(chan struct{})
			url, ca := startServer(t, func(w http.ResponseWriter, _ *http.Request) {
				defer close(done)
				w.Header().Set("Content-Type", "application/proto")
				if header != "" {
					w.Header().Set("Content-Length", header)
				}
				for sent.Load() < 300<<20 {
					n, err := io.CopyN(w, zeros{}, 1<<20)
					sent.Add(n)
					if err != nil {
						return
					}
				}
			})
			guard, err := netguard.New(netguard.Administrator, netguard.Options{})
			g.Expect(err).NotTo(HaveOccurred())
			limited, err := egress.NewClient(egress.Options{Guard: guard, CABundle: ca, MaxBody: 1 << 20})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(listPipelines(t.Context(), newClient(t, url, limited).Client)).To(MatchError(egress.ErrBodyTooLarge))
			<-done
			g.Expect(sent.Load()).To(BeNumerically("<", 64<<20), "the server can only fill the connection's buffers")
		})
	}
}

func TestAnUntrustedCertificateHasARemedy(t *testing.T) {
	server := fleetserver.New(fleetserver.Options{})
	t.Cleanup(server.Close)
	_, err := newClient(t, server.URL(), newHTTPClient(t, nil)).ListPipelines(t.Context())
	NewWithT(t).Expect(err).To(MatchError(HaveSuffix(egress.TrustRemedy)))
}
