// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/candor-dev/candor/internal/controller/candor/exporter"
)

// Registry is the Prometheus registry that Candor's metrics are added to.
type Registry = prometheus.Registerer

// registerMetrics adds collectors to registry, replacing any that an earlier manager in this process registered. If registry is nil, the
// metrics endpoint's registry is used.
func registerMetrics(registry Registry, collectors []prometheus.Collector) error {
	if registry == nil {
		registry = metrics.Registry
	}
	for _, c := range collectors {
		registry.Unregister(c)
		if err := registry.Register(c); err != nil {
			return fmt.Errorf("registering a metric: %w", err)
		}
	}
	return nil
}

// addVulnerabilityMetrics adds the exporter if --vulnerability-metrics is set.
func (b *builder) addVulnerabilityMetrics() error {
	switch {
	case !b.options.VulnerabilityMetrics:
		return nil
	case !b.options.Controllers["report"].Enabled:
		return errors.New("--vulnerability-metrics: requires the report controller; remove --enable-report-controller=false")
	case b.options.MetricsBindAddress == "0" && b.deps.Registry == nil:
		return errors.New("--vulnerability-metrics: requires the metrics endpoint; set --metrics-bind-address")
	}
	e := &exporter.Exporter{Clock: b.deps.Clock}
	return errors.Join(registerMetrics(b.deps.Registry, []prometheus.Collector{e}), e.SetupWithManager(b.mgr))
}
