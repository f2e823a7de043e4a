// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
)

// vexCollector counts the cached VEXSources on every scrape.
type vexCollector struct {
	cache    ctrlcache.Cache
	byReason *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *vexCollector) Describe(ch chan<- *prometheus.Desc) { ch <- c.byReason }

// Collect implements prometheus.Collector.
func (c *vexCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	sources, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.VEXSource{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.byReason, err)
		return
	}
	counts := map[string]int{
		candorv1alpha1.ReasonActive: 0, candorv1alpha1.ReasonNoMatch: 0,
		candorv1alpha1.ReasonDocumentUnavailable: 0, candorv1alpha1.ReasonDocumentInvalid: 0,
	}
	for _, s := range sources {
		if ready := meta.FindStatusCondition(s.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
			counts[ready.Reason]++
		}
	}
	for reason, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.byReason, prometheus.GaugeValue, float64(n), reason)
	}
}
