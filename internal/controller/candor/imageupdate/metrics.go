// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"github.com/prometheus/client_golang/prometheus"
)

// Metrics counts the work that the search for better images causes.
type Metrics struct {
	requests, scans *prometheus.CounterVec
}

// NewMetrics returns unregistered metrics.
func NewMetrics() *Metrics {
	return &Metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_registry_requests_total", Help: "Number of requests to image registries, by HTTP status code or error.",
		}, []string{"code"}),
		scans: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_candidate_scans_total", Help: "Number of scans of candidate images, by outcome: completed or timeout.",
		}, []string{"outcome"}),
	}
}

// Collectors returns the collectors to register with Prometheus.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{m.requests, m.scans}
}

// CountRequest counts a request to a registry.
func (m *Metrics) CountRequest(code string) { m.requests.WithLabelValues(code).Inc() }

func (m *Metrics) countScan(isComplete bool) {
	outcome := "timeout"
	if isComplete {
		outcome = "completed"
	}
	m.scans.WithLabelValues(outcome).Inc()
}
