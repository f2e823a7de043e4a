// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

// gatherMetrics returns the value of each series. For histograms, it returns the sample count.
func gatherMetrics(t *testing.T, f *fixture) map[string]float64 {
	t.Helper()
	registry := prometheus.NewRegistry()
	registry.MustRegister(f.metrics.Collectors()...)
	families, err := registry.Gather()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	values := map[string]float64{}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			var labels []string
			for _, label := range metric.GetLabel() {
				labels = append(labels, label.GetValue())
			}
			name := fmt.Sprintf("%s{%s}", family.GetName(), strings.Join(labels, ","))
			values[name] = metric.GetCounter().GetValue() + metric.GetGauge().GetValue() + float64(metric.GetHistogram().GetSampleCount())
		}
	}
	return values
}

func TestMetrics(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	g.Expect(f.DeletePipeline(t.Context(), "1")).NotTo(Succeed())
	f.server.Fail(fleetserver.Rule{Times: 1, Respond: fleetserver.PlainText(429, "", nil)})
	g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed(), "this request is not sent")
	const pipelines = "/pipeline.v1.PipelineService/"
	g.Expect(gatherMetrics(t, f)).To(Equal(map[string]float64{
		"fleet_api_requests_total{" + pipelines + "ListPipelines}":                              2,
		"fleet_api_requests_total{" + pipelines + "DeletePipeline}":                             1,
		"fleet_api_errors_total{" + pipelines + "DeletePipeline,not_found}":                     1,
		"fleet_api_errors_total{" + pipelines + "ListPipelines,resource_exhausted}":             1,
		"fleet_api_request_duration_seconds{" + pipelines + "ListPipelines,ok}":                 1,
		"fleet_api_request_duration_seconds{" + pipelines + "ListPipelines,resource_exhausted}": 1,
		"fleet_api_request_duration_seconds{" + pipelines + "DeletePipeline,not_found}":         1,
		"fleet_api_rate_limiter_wait_duration_seconds{}":                                        3,
		"fleet_api_paused{AuthFailed}":                                                          0,
		"fleet_api_paused{BaseURLWrong}":                                                        0,
		"fleet_api_paused{NoCredentials}":                                                       0,
		"fleet_api_paused{RateLimited}":                                                         1,
	}))

	f.clock.Step(time.Minute)
	f.server.SetCredentials("another", "another")
	g.Expect(listPipelines(t.Context(), f.Client)).NotTo(Succeed())
	g.Expect(gatherMetrics(t, f)).To(And(HaveKeyWithValue("fleet_api_paused{AuthFailed}", 1.0), HaveKeyWithValue("fleet_api_paused{RateLimited}", 0.0)))
	f.setCredentials(func(*client.Credentials) {}, client.ErrNoCredentials)
	g.Expect(f.Available()).NotTo(Succeed())
	g.Expect(gatherMetrics(t, f)).To(And(HaveKeyWithValue("fleet_api_paused{NoCredentials}", 1.0), HaveKeyWithValue("fleet_api_paused{AuthFailed}", 0.0)))
	f.setCredentials(func(c *client.Credentials) { c.BaseURL = "fleet.example" }, nil)
	g.Expect(f.Available()).NotTo(Succeed())
	g.Expect(gatherMetrics(t, f)).To(And(HaveKeyWithValue("fleet_api_paused{BaseURLWrong}", 1.0), HaveKeyWithValue("fleet_api_paused{NoCredentials}", 0.0)))
}

func formatSpans(f *fixture) string {
	var text strings.Builder
	for _, span := range f.spans.Ended() {
		_, _ = fmt.Fprintln(&text, span.Name(), span.Status(), span.Attributes())
		for _, event := range span.Events() {
			_, _ = fmt.Fprintln(&text, event.Name, event.Attributes)
		}
	}
	return text.String()
}

func TestSpans(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
	f.server.Fail(fleetserver.Rule{Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, `token = "secret in the contents"`)})
	_, err := f.CreatePipeline(t.Context(), client.Pipeline{Name: "p"})
	g.Expect(err).To(MatchError(ContainSubstring("secret in the contents")))
	g.Expect(formatSpans(f)).NotTo(ContainSubstring("secret in the contents"))

	g.Expect(f.spans.Ended()).To(HaveLen(2))
	g.Expect(f.spans.Ended()[0].Name()).To(Equal("/pipeline.v1.PipelineService/ListPipelines"))
	attributes := map[string]string{}
	for _, attribute := range f.spans.Ended()[1].Attributes() {
		attributes[string(attribute.Key)] = attribute.Value.String()
	}
	g.Expect(attributes).To(Equal(map[string]string{
		"rpc.system": "connect", "rpc.service": "pipeline.v1.PipelineService", "rpc.method": "CreatePipeline", "rpc.connect_rpc.error_code": "invalid_argument",
		"server.address": "127.0.0.1", "net.peer.name": "127.0.0.1",
	}))
}
