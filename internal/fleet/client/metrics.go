// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"errors"
	"path"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
)

// Metrics holds a Client's Prometheus metrics. The "operation" label contains the fully qualified procedure name.
type Metrics struct {
	requests, errors *prometheus.CounterVec
	duration         *prometheus.HistogramVec
	wait             prometheus.Histogram
	paused           *pausedCollector
}

// NewMetrics returns the metrics for one Client.
func NewMetrics() *Metrics {
	buckets := []float64{0.005, 0.025, 0.1, 0.5, 1, 2, 5, 10, 20, 30}
	return &Metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_api_requests_total", Help: "Number of requests to Fleet Management.",
		}, []string{"operation"}),
		errors: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_api_errors_total", Help: "Number of failed requests to Fleet Management, by Connect error code.",
		}, []string{"operation", "status"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "fleet_api_request_duration_seconds", Help: "Duration of requests to Fleet Management in seconds. The \"status\" label is \"ok\" or a Connect error code.", Buckets: buckets,
		}, []string{"operation", "status"}),
		wait: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "fleet_api_rate_limiter_wait_duration_seconds", Help: "Time that requests spent waiting for the rate limiter, in seconds.", Buckets: buckets,
		}),
		paused: &pausedCollector{description: prometheus.NewDesc("fleet_api_paused",
			"1 while requests to Fleet Management are paused, by reason: AuthFailed, BaseURLWrong, NoCredentials or RateLimited.", []string{"reason"}, nil)},
	}
}

// Collectors returns the metrics to register.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{m.requests, m.errors, m.duration, m.wait, m.paused}
}

func (m *Metrics) observe(procedure string, failure *Error, duration time.Duration) {
	status := "ok"
	if failure != nil {
		status = failure.metricStatus()
		m.errors.WithLabelValues(procedure, status).Inc()
	}
	m.requests.WithLabelValues(procedure).Inc()
	m.duration.WithLabelValues(procedure, status).Observe(duration.Seconds())
}

// metricStatus returns the API error code, or the closest equivalent if the error did not come from the API.
func (e *Error) metricStatus() string {
	switch {
	case e.Code != "":
		return e.Code
	case errors.Is(e, context.DeadlineExceeded):
		return "deadline_exceeded"
	case errors.Is(e, context.Canceled):
		return "canceled"
	}
	return map[class]string{
		failed: "unavailable", rejected: "invalid_argument", unauthenticated: "unauthenticated", forbidden: "permission_denied",
		notFound: "not_found", unsupported: "unimplemented", conflict: "aborted", rateLimited: "resource_exhausted",
	}[e.class]
}

// pausedCollector computes fleet_api_paused at scrape time. A plain gauge would go stale when a pause expires.
type pausedCollector struct {
	description *prometheus.Desc
	client      atomic.Pointer[Client]
}

// Describe implements prometheus.Collector.
func (c *pausedCollector) Describe(descriptions chan<- *prometheus.Desc) {
	descriptions <- c.description
}

// Collect implements prometheus.Collector.
func (c *pausedCollector) Collect(metrics chan<- prometheus.Metric) {
	client := c.client.Load()
	if client == nil {
		return
	}
	for reason, paused := range client.pauseReasons() {
		value := 0.0
		if paused {
			value = 1
		}
		metrics <- prometheus.MustNewConstMetric(c.description, prometheus.GaugeValue, value, reason)
	}
}

// startSpan starts a span for a request. The span includes time spent waiting for the rate limiter.
func (c *Client) startSpan(ctx context.Context, procedure string) (context.Context, trace.Span) {
	return c.options.Tracer.Tracer("candor").Start(ctx, procedure, trace.WithSpanKind(trace.SpanKindClient), trace.WithAttributes(
		attribute.String("rpc.system", "connect"),
		attribute.String("rpc.service", path.Base(path.Dir(procedure))),
		attribute.String("rpc.method", path.Base(procedure)),
	))
}

func serverAttributes(credentials Credentials) []attribute.KeyValue {
	host := credentials.host()
	return []attribute.KeyValue{attribute.String("server.address", host), attribute.String("net.peer.name", host)}
}

func endSpan(span trace.Span, err error) {
	defer span.End()
	if err == nil {
		return
	}
	if e := (*Error)(nil); errors.As(err, &e) {
		span.SetAttributes(attribute.String("rpc.connect_rpc.error_code", e.metricStatus()))
		if e.class == rejected { // the message can contain parts of the request
			withoutMessage := *e
			withoutMessage.Message = ""
			err = &withoutMessage
		}
	}
	span.RecordError(err)
	span.SetStatus(codes.Error, err.Error())
}
