// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"context"
	"slices"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// alarmsCollector counts the workloads that have failed with an update.
type alarmsCollector struct {
	cache  ctrlcache.Cache
	failed *prometheus.Desc
}

func newAlarmsCollector(c ctrlcache.Cache) *alarmsCollector {
	return &alarmsCollector{cache: c, failed: prometheus.NewDesc("candor_failed_rollouts",
		"Number of workloads that have failed with an update or are down with it. The values of both labels are true and false.",
		[]string{"down", "staging"}, nil)}
}

// Describe implements prometheus.Collector.
func (c *alarmsCollector) Describe(ch chan<- *prometheus.Desc) { ch <- c.failed }

// Collect implements prometheus.Collector.
func (c *alarmsCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()

	alarms, err := c.listAlarms(ctx)
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.failed, err)
		return
	}

	type labels struct{ isDown, isStaging bool }
	counts := map[labels]float64{{false, false}: 0, {false, true}: 0, {true, false}: 0, {true, true}: 0}
	for _, a := range alarms {
		counts[labels{a.Down, a.Staging}]++
	}
	for l, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.failed, prometheus.GaugeValue, n, strconv.FormatBool(l.isDown), strconv.FormatBool(l.isStaging))
	}
}

func (c *alarmsCollector) listAlarms(ctx context.Context) ([]rollout.Alarm, error) {
	policies, err := cache.LoadPolicies(ctx, c.cache, metav1.NamespaceAll)
	hasFixes := slices.ContainsFunc(policies.Namespaced, func(p candorv1alpha1.SignalPolicy) bool { return p.Spec.Fixes != nil }) ||
		slices.ContainsFunc(policies.Cluster, func(p candorv1alpha1.ClusterSignalPolicy) bool { return p.Spec.Fixes != nil })
	if err != nil || !hasFixes { // the cache may have no ImageUpdates
		return nil, err
	}

	updates, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.ImageUpdate{})
	return rollout.ListAlarms(updates...), err
}
