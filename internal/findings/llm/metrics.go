// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics holds the metrics for LLM requests.
type Metrics struct {
	calls, tokens *prometheus.CounterVec
	cost          prometheus.Counter
	latency       prometheus.Histogram
}

// NewMetrics creates the metrics for LLM requests. The caller must register them.
func NewMetrics() *Metrics {
	m := &Metrics{
		calls: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_llm_calls_total", Help: "Number of requests to the LLM, by outcome (Succeeded or the failure reason).",
		}, []string{"model", "outcome"}),
		tokens: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_llm_tokens_total", Help: "Number of tokens used, as reported by the LLM service, by direction: input or output.",
		}, []string{"direction"}),
		cost: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "candor_llm_cost_total", Help: "Total cost of LLM requests, in the currency of the configured prices. Always 0 if no prices are configured.",
		}),
		latency: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "candor_llm_latency_seconds", Help: "Duration of requests to the LLM.", Buckets: []float64{.25, .5, 1, 2, 4, 8, 15, 30, 60, 120, 240},
		}),
	}
	for _, direction := range []string{"input", "output"} {
		m.tokens.WithLabelValues(direction) // start each series at 0 because increase() ignores its first sample
	}
	return m
}

// Collectors returns all metrics for registration.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{m.calls, m.tokens, m.cost, m.latency}
}

// CountCall records a request's outcome, token usage, cost and duration.
func (m *Metrics) CountCall(model, outcome string, usage Usage, cost float64, latency time.Duration) {
	m.calls.WithLabelValues(model, outcome).Inc()
	m.tokens.WithLabelValues("input").Add(float64(usage.InputTokens))
	m.tokens.WithLabelValues("output").Add(float64(usage.OutputTokens))
	m.cost.Add(cost)
	m.latency.Observe(latency.Seconds())
}
