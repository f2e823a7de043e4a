// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"net/http"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics counts pull requests and the requests to Git servers.
type Metrics struct{ requests, changes, merges *prometheus.CounterVec }

// NewMetrics creates the metrics. The caller must register them.
func NewMetrics() *Metrics {
	return &Metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_git_requests_total", Help: "Number of requests to Git servers, by operation (read or write) and HTTP status code (0 if there was no response).",
		}, []string{"operation", "code"}),
		changes: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_pull_request_transitions_total", Help: "Number of times that the PullRequest condition of an ImageUpdate changed, by the new reason.",
		}, []string{"reason"}),
		merges: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_automatic_merges_total", Help: "Number of Candor's own requests to merge a pull request, by result (merged or refused).",
		}, []string{"result"}),
	}
}

// Collectors returns all metrics for registration.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{m.requests, m.changes, m.merges}
}

// CountRequest counts a request to a Git server.
func (m *Metrics) CountRequest(method string, status int) {
	operation := "write"
	if method == http.MethodGet {
		operation = "read"
	}
	m.requests.WithLabelValues(operation, strconv.Itoa(status)).Inc()
}

func (m *Metrics) countTransition(reason string) { m.changes.WithLabelValues(reason).Inc() }

// Results of a request to merge.
const mergeDone, mergeRefused = "merged", "refused"

func (m *Metrics) countMerge(result string) { m.merges.WithLabelValues(result).Inc() }
