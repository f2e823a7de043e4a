// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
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
