// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver_test

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

const listPath = "/pipeline.v1.PipelineService/ListPipelines"

var listRequest = &pipelinev1.ListPipelinesRequest{}

func TestRequestsRequireCredentials(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	mustCall(t, f.pipelines.ListPipelines, listRequest)
	f.SetCredentials(username, "renewed")
	expectError(t, connect.CodeUnauthenticated, f.pipelines.ListPipelines, listRequest)
	status, response, header := f.post(t, listPath, "application/proto", strings.Repeat("x", 1<<20))
	g.Expect(status).To(Equal(http.StatusUnauthorized))
	g.Expect(header.Get("Content-Type")).To(Equal("application/json"))
	g.Expect(response).To(MatchJSON(`{"code":"unauthenticated","message":"invalid credentials"}`))
	status, _, _ = f.post(t, "/tenant.v1.TenantService/GetLimits", "", "")
	g.Expect(status).To(Equal(http.StatusUnauthorized))
	f.SetCredentials("", "")
	mustCall(t, f.pipelines.ListPipelines, listRequest)
}

func TestConnectProtocol(t *testing.T) {
	f := start(t, fleetserver.Options{})
	create(t, f, pipeline("logs"))
	for _, c := range []struct {
		name, path, contentType, body string
		status                        int
		want                          string
	}{
		{"JSON responses use camel case", "/pipeline.v1.PipelineService/GetPipelineID", "application/json", `{"name":"logs"}`, 200, `{"id":"1001"}`},
		{"request in snake case", listPath, "application/json", `{"config_type":"CONFIG_TYPE_OTEL"}`, 200, `{}`},
		{"request in camel case", listPath, "application/json", `{"configType":2}`, 200, `{}`},
		{
			"missing pipeline", "/pipeline.v1.PipelineService/DeletePipeline", "application/json", `{"id":"1"}`, 404,
			`{"code":"not_found","message":"pipeline \"1\" not found"}`,
		},
		{
			"duplicate name", "/pipeline.v1.PipelineService/CreatePipeline", "application/json", `{"pipeline":{"name":"logs","contents":"// x"}}`, 409,
			`{"code":"already_exists","message":"a pipeline named \"logs\" already exists"}`,
		},
		{"unknown path", "/api" + listPath, "application/json", `{}`, 404, ""},
		{"unknown procedure", "/pipeline.v1.PipelineService/Rollback", "application/json", `{}`, 404, ""},
		{"unsupported content type", listPath, "text/plain", `{}`, 415, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			status, response, header := f.post(t, c.path, c.contentType, c.body)
			NewWithT(t).Expect(status).To(Equal(c.status))
			if c.want == "" {
				NewWithT(t).Expect(header.Get("Content-Type")).NotTo(ContainSubstring("json"))
				return
			}
			NewWithT(t).Expect(response).To(MatchJSON(c.want))
		})
	}
	NewWithT(t).Expect(f.Calls("/api" + listPath)[0].Status).To(Equal(http.StatusNotFound))
}

func TestGetLimits(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{Limits: fleetserver.Limits{Collectors: 30_000, RequestsPerSecondAPI: 3}})
	const path = "/tenant.v1.TenantService/GetLimits"
	status, response, _ := f.post(t, path, "application/json", `{}`)
	g.Expect(status).To(Equal(http.StatusOK))
	g.Expect(response).To(MatchJSON(`{"collectors":30000,"requests_per_second_api":3}`))
	status, _, header := f.post(t, path, "application/proto", "")
	g.Expect(status).To(Equal(http.StatusUnsupportedMediaType))
	g.Expect(header.Get("Accept-Post")).To(Equal("application/json"))
	f.Fail(fleetserver.Rule{Procedure: "GetLimits", Respond: fleetserver.ConnectError(connect.CodePermissionDenied, "scope")})
	status, _, _ = f.post(t, path, "application/json", `{}`)
	g.Expect(status).To(Equal(http.StatusForbidden))
	g.Expect(f.Count("GetLimits")).To(Equal(3))
}

func TestRateLimiterAllowsBursts(t *testing.T) {
	for _, c := range []struct {
		name       string
		limited    fleetserver.Response
		code       connect.Code
		retryAfter string
	}{
		{"error from the API", fleetserver.Response{}, connect.CodeResourceExhausted, ""},
		{
			"error from a proxy", fleetserver.PlainText(http.StatusTooManyRequests, "slow down", map[string]string{"Retry-After": "7"}),
			connect.CodeUnavailable, "7",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := NewWithT(t)
			f := start(t, fleetserver.Options{RPS: 3, Burst: 2, Limited: c.limited})
			mustCall(t, f.pipelines.ListPipelines, listRequest)
			mustCall(t, f.pipelines.ListPipelines, listRequest)
			_, err := call(t, f.pipelines.ListPipelines, listRequest)
			g.Expect(connect.CodeOf(err)).To(Equal(c.code))
			status, _, header := f.post(t, listPath, "application/json", `{}`)
			g.Expect(status).To(Equal(http.StatusTooManyRequests))
			g.Expect(header.Get("Retry-After")).To(Equal(c.retryAfter))
			f.clock.SetTime(noon.Add(334 * time.Millisecond))
			mustCall(t, f.pipelines.ListPipelines, listRequest)
			expectError(t, c.code, f.pipelines.ListPipelines, listRequest)
		})
	}
	t.Run("the default burst is the number of requests per second", func(t *testing.T) {
		f := start(t, fleetserver.Options{RPS: 2.5})
		for range 3 {
			mustCall(t, f.pipelines.ListPipelines, listRequest)
		}
		expectError(t, connect.CodeResourceExhausted, f.pipelines.ListPipelines, listRequest)
	})
}

func TestRulesInjectFailures(t *testing.T) {
	unavailable := fleetserver.ConnectError(connect.CodeUnavailable, "down")
	html := fleetserver.PlainText(http.StatusBadGateway, "<html>", map[string]string{"Content-Type": "text/html"})
	for _, c := range []struct {
		name    string
		rule    fleetserver.Rule
		code    connect.Code
		status  int
		applied bool
	}{
		{"error from the API before the request is applied", fleetserver.Rule{Respond: unavailable}, connect.CodeUnavailable, 503, false},
		{"error from the API after the request is applied", fleetserver.Rule{Respond: unavailable, AfterApplying: true}, connect.CodeUnavailable, 503, true},
		{"error from a proxy before the request is applied", fleetserver.Rule{Respond: html}, connect.CodeUnavailable, 502, false},
		{"error from a proxy after the request is applied", fleetserver.Rule{Respond: html, AfterApplying: true}, connect.CodeUnavailable, 502, true},
		{"no response before the request is applied", fleetserver.Rule{Respond: fleetserver.Drop()}, connect.CodeUnavailable, 0, false},
		{"no response after the request is applied", fleetserver.Rule{Respond: fleetserver.Drop(), AfterApplying: true}, connect.CodeUnavailable, 0, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			inBothCodecs(t, fleetserver.Options{}, func(t *testing.T, f *fixture) {
				g := NewWithT(t)
				c.rule.Procedure, c.rule.Times = "CreatePipeline", 1
				f.Fail(c.rule)
				mustCall(t, f.pipelines.ListPipelines, listRequest)
				_, err := call(t, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{Pipeline: pipeline("logs")})
				g.Expect(err).To(HaveOccurred())
				if c.status != 0 {
					g.Expect(connect.CodeOf(err)).To(Equal(c.code))
				}
				g.Expect(f.Calls("CreatePipeline")[0].Status).To(Equal(c.status))
				g.Expect(f.Pipeline("logs") != nil).To(Equal(c.applied))
				create(t, f, pipeline("next"))
			})
		})
	}
}

func TestRulesApplyInOrder(t *testing.T) {
	f := start(t, fleetserver.Options{})
	isNamedA := func(m proto.Message) bool {
		request, ok := m.(*pipelinev1.CreatePipelineRequest)
		return ok && request.GetPipeline().GetName() == "a"
	}
	f.Fail(fleetserver.Rule{Times: 3, Respond: fleetserver.Delay(time.Nanosecond)})
	f.Fail(fleetserver.Rule{Match: isNamedA, Times: 2, Respond: fleetserver.ConnectError(connect.CodeInternal, "first")})
	f.Fail(fleetserver.Rule{Match: isNamedA, Respond: fleetserver.ConnectError(connect.CodeAborted, "second")})
	createRequest := &pipelinev1.CreatePipelineRequest{Pipeline: pipeline("a")}
	mustCall(t, f.pipelines.ListPipelines, listRequest)
	expectError(t, connect.CodeInternal, f.pipelines.CreatePipeline, createRequest)
	expectError(t, connect.CodeInternal, f.pipelines.CreatePipeline, createRequest)
	expectError(t, connect.CodeAborted, f.pipelines.CreatePipeline, createRequest)
	create(t, f, pipeline("b"))
	expectError(t, connect.CodeAborted, f.pipelines.CreatePipeline, createRequest)
	f.ClearFaults()
	mustCall(t, f.pipelines.CreatePipeline, createRequest)
}

func TestHangingRequestsEndWhenCanceledOrClosed(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	g.SetDefaultEventuallyTimeout(time.Minute)
	f.Fail(fleetserver.Rule{Respond: fleetserver.Hang()})
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	hang := func(ctx context.Context) {
		g.Eventually(f.Held).Should(BeZero())
		go func() {
			_, err := f.pipelines.ListPipelines(ctx, connect.NewRequest(listRequest))
			ended <- err
		}()
		g.Eventually(f.Held).Should(Equal(1))
		g.Expect(ended).NotTo(Receive())
	}
	hang(ctx)
	cancel()
	g.Eventually(ended).Should(Receive(MatchError(context.Canceled)))
	hang(t.Context())
	f.Close()
	g.Eventually(ended).Should(Receive(HaveOccurred()))
}

func TestHeldRequestsContinueWhenReleased(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	g.SetDefaultEventuallyTimeout(time.Minute)
	release := make(chan struct{})
	f.Fail(fleetserver.Rule{Procedure: "CreatePipeline", AfterApplying: true, Respond: fleetserver.Hold(release)})
	ended := make(chan error, 1)
	go func() {
		_, err := call(t, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{Pipeline: pipeline("logs")})
		ended <- err
	}()
	g.Eventually(func() *pipelinev1.Pipeline { return f.Pipeline("logs") }).ShouldNot(BeNil())
	g.Expect(ended).NotTo(Receive())
	close(release)
	g.Eventually(ended).Should(Receive(BeNil()))
}

func TestCallsRecordsRequests(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	create(t, f, pipeline("logs"))
	f.clock.SetTime(noon.Add(time.Hour))
	expectError(t, connect.CodeNotFound, f.collectors.GetCollector, &collectorv1.GetCollectorRequest{Id: "a"})
	f.PutPipeline(pipeline("by hand"))

	calls := f.Calls()
	g.Expect(calls).To(HaveLen(2))
	g.Expect(calls[0].Procedure).To(Equal("CreatePipeline"))
	g.Expect(calls[0].Status).To(Equal(http.StatusOK))
	g.Expect(calls[0].Request.(*pipelinev1.CreatePipelineRequest).GetPipeline().GetName()).To(Equal("logs"))
	g.Expect(calls[0].Request.(*pipelinev1.CreatePipelineRequest).GetPipeline().Id).To(BeNil(), "the server does not change the request")
	g.Expect(calls[0].Header).NotTo(HaveKey("Authorization"))
	g.Expect(calls[1].At).To(Equal(noon.Add(time.Hour)))
	g.Expect(calls[1].Status).To(Equal(http.StatusNotFound))
	g.Expect(f.Count("CreatePipeline", "GetCollector")).To(Equal(2))
	f.Reset()
	g.Expect(f.Calls()).To(BeEmpty())
	g.Expect(func() { f.Count("CreatePipelines") }).To(PanicWith(ContainSubstring(`"CreatePipelines"`)))
	g.Expect(func() { f.Fail(fleetserver.Rule{Procedure: "Create", Respond: fleetserver.Drop()}) }).To(Panic())
	g.Expect(func() { f.Fail(fleetserver.Rule{}) }).To(Panic())
}

func TestTheCertificateIsNotTrustedWithoutItsCA(t *testing.T) {
	f := start(t, fleetserver.Options{})
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, f.URL(), http.NoBody)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	_, err = (&http.Client{}).Do(request) //nolint:bodyclose // the request fails
	var unknown *tls.CertificateVerificationError
	NewWithT(t).Expect(errors.As(err, &unknown)).To(BeTrue(), "%v", err)
}
