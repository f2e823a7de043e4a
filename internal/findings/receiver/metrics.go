// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import "github.com/prometheus/client_golang/prometheus"

// Format is the format of a signal. It is used as a metric label value.
type Format string

// Signal formats.
const (
	FormatCandor      Format = "candor"
	FormatFalco       Format = "falco"
	FormatCloudEvents Format = "cloudevents"
)

// Metrics holds the signal receiver's metrics.
type Metrics struct {
	received, refused *prometheus.CounterVec
	up                prometheus.GaugeFunc
}

// NewMetrics creates the signal receiver's metrics. The caller must register them. The isUp function reports whether the receiver is
// listening and has a valid certificate.
func NewMetrics(isUp func() bool) *Metrics {
	return &Metrics{
		received: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_signals_received_total", Help: "Number of signals received from other tools, by format and result.",
		}, []string{"format", "result"}),
		refused: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "candor_signals_refused_total", Help: "Number of requests rejected by the signal receiver, by reason.",
		}, []string{"reason"}),
		up: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "candor_webhook_receiver_up", Help: "1 if the signal receiver is listening and has a valid certificate, 0 otherwise.",
		}, func() float64 {
			if isUp() {
				return 1
			}
			return 0
		}),
	}
}

// Collectors returns all metrics for registration.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{m.received, m.refused, m.up}
}

func (m *Metrics) countReceived(format Format, result Result) {
	m.received.WithLabelValues(string(format), string(result)).Inc()
}

func (m *Metrics) countRefused(reason Reason) { m.refused.WithLabelValues(string(reason)).Inc() }
