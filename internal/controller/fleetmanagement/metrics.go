// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/inventory"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// scrapeTimeout is the timeout for reading the cache during a scrape.
	scrapeTimeout = 5 * time.Second
	// reasonPending is the value of the "reason" label for objects that have no Ready condition.
	reasonPending = "Pending"
)

// Values of the "action" label on fleet_pipeline_drift_total.
const (
	driftCorrected = "corrected"
	driftWarned    = "warned"
	driftContended = "contended"
)

// Values of the "limit" label on fleet_stack_limit. The first two are also used for the "kind" label on fleet_stack_objects.
const (
	stackCollectors = "collectors"
	stackPipelines  = "pipelines"
	stackRequests   = "requests_per_second"
)

// Metrics holds the metrics for the controllers in this package. To limit the number of series, no label contains an object or namespace
// name.
type Metrics struct {
	reconciliations, drift *prometheus.CounterVec
	renames                prometheus.Counter
	age                    *prometheus.HistogramVec
	orphans                prometheus.Gauge
	fetches                *prometheus.CounterVec
	fetchTime              *prometheus.HistogramVec
	limits                 *prometheus.GaugeVec
	discoveryChanges       *prometheus.CounterVec
	discoveredCollectors   prometheus.Gauge
	scrape                 *scrapeCollector
}

// NewMetrics creates the metrics but does not register them. Callers must register the result of Metrics.Collectors.
func NewMetrics() *Metrics {
	return &Metrics{
		reconciliations: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_resource_synced_total",
			Help: "Number of reconciliations, by kind and reason. The reason comes from the Synced condition, or from the Ready condition if the kind has no Synced condition.",
		}, []string{"kind", "reason"}),
		drift: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_pipeline_drift_total",
			Help: "Number of pipeline changes made by other clients, by field and action (corrected, warned or contended).",
		}, []string{"field", "action"}),
		renames: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "fleet_pipeline_name_migrations_total",
			Help: "Number of pipelines renamed in Fleet Management because their configured name or name scope changed.",
		}),
		age: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "fleet_resource_sync_age_seconds",
			Help:    "Age of the data in each status update, in seconds, by kind. The age is the time since the last change or heartbeat in Fleet Management, or since the last successful fetch or discovery.",
			Buckets: []float64{0, 60, 300, 600, 1800, 3600, 7200},
		}, []string{"kind"}),
		orphans: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "fleet_pipelines_orphaned",
			Help: "Number of pipelines in Fleet Management that belong to this cluster but had no Pipeline resource at the last check.",
		}),
		limits: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "fleet_stack_limit",
			Help: "Limits of the Fleet Management stack (collectors, pipelines or requests_per_second). A limit is omitted if the API does not return it.",
		}, []string{"limit"}),
		fetches: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_external_sync_fetches_total",
			Help: "Number of ExternalAttributeSync fetches, by source kind and outcome (fetched, unchanged or failed).",
		}, []string{"kind", "outcome"}),
		fetchTime: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "fleet_external_sync_fetch_duration_seconds",
			Help:    "Duration of ExternalAttributeSync fetches in seconds, by source kind.",
			Buckets: []float64{0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 30},
		}, []string{"kind"}),
		discoveryChanges: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "fleet_discovery_changes_total",
			Help: "Number of changes made by discoveries, by discovery kind and change type (created, rebound, stale, found_again or deleted).",
		}, []string{"kind", "change"}),
		discoveredCollectors: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "fleet_discovery_list_collectors_result_size",
			Help: "Number of collectors found in Fleet Management by the latest CollectorDiscovery check, including collectors that do not match the selector.",
		}),
		scrape: newScrapeCollector(),
	}
}

// Collectors returns the Prometheus collectors to register.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{
		m.reconciliations, m.drift, m.renames, m.age, m.orphans, m.fetches, m.fetchTime, m.limits, m.discoveryChanges, m.discoveredCollectors, m.scrape,
	}
}

func (m *Metrics) recordReconciliation(kind, reason string) {
	m.reconciliations.WithLabelValues(kind, reason).Inc()
}

func (m *Metrics) recordDrift(action string, fields []string) {
	for _, field := range fields {
		m.drift.WithLabelValues(field, action).Inc()
	}
}

func (m *Metrics) recordAge(kind string, age time.Duration) {
	m.age.WithLabelValues(kind).Observe(age.Seconds())
}

func (m *Metrics) setOrphans(n int) { m.orphans.Set(float64(n)) }

// setStackLimits exports the limits in l. If the API did not return a limit, the corresponding series is removed.
func (m *Metrics) setStackLimits(l fleetclient.Limits) {
	for limit, value := range map[string]float64{
		stackCollectors: float64(l.Collectors), stackPipelines: float64(l.Pipelines), stackRequests: l.APIRequestsPerSecond,
	} {
		if value > 0 {
			m.limits.WithLabelValues(limit).Set(value)
		} else {
			m.limits.DeleteLabelValues(limit)
		}
	}
}

// CountPipelines adds metrics for the Pipelines in the cluster and for the pipelines in Fleet Management. Only the leader exports them.
func (m *Metrics) CountPipelines(mgr manager.Manager, i *inventory.Inventory[fleetclient.Pipeline]) {
	m.scrape.add(kindMetrics{
		kind: "Pipeline", list: &fleetmanagementv1alpha1.PipelineList{}, reader: mgr.GetCache(), elected: mgr.Elected(),
		stackKind: stackPipelines, stackCount: countInventory(i),
		sums: []sum{{m.scrape.rejected, func(o lifecycle.Object) float64 {
			if rollout.HasErrors(o.(*fleetmanagementv1alpha1.Pipeline).Status.Collectors) {
				return 1
			}
			return 0
		}, nil}},
	})
}

// CountCollectors adds metrics for the Collectors in the cluster and for the collectors in Fleet Management. Only the leader exports them.
func (m *Metrics) CountCollectors(mgr manager.Manager, cache *collectors.Cache) {
	m.scrape.add(kindMetrics{
		kind: "Collector", list: &fleetmanagementv1alpha1.CollectorList{}, reader: mgr.GetCache(), elected: mgr.Elected(),
		stackKind: stackCollectors, stackCount: func() (int, bool) { return cache.Len(), !cache.Listed().IsZero() },
	})
}

// CountPolicies registers the RemoteAttributePolicy metrics. Only the leader exports them.
func (m *Metrics) CountPolicies(mgr manager.Manager) {
	m.scrape.add(kindMetrics{
		kind: "RemoteAttributePolicy", list: &fleetmanagementv1alpha1.RemoteAttributePolicyList{}, reader: mgr.GetCache(), elected: mgr.Elected(),
	})
}

// recordFetch records the outcome and duration of a fetch from an external source.
func (m *Metrics) recordFetch(kind string, unchanged bool, err error, duration time.Duration) {
	outcome := "fetched"
	switch {
	case err != nil:
		outcome = "failed"
	case unchanged:
		outcome = "unchanged"
	}
	m.fetches.WithLabelValues(kind, outcome).Inc()
	m.fetchTime.WithLabelValues(kind).Observe(duration.Seconds())
}

// CountExternalSyncs adds metrics for the ExternalAttributeSyncs. Only the leader exports them.
func (m *Metrics) CountExternalSyncs(mgr manager.Manager) {
	statusOf := func(o lifecycle.Object) *fleetmanagementv1alpha1.ExternalAttributeSyncStatus {
		return &o.(*fleetmanagementv1alpha1.ExternalAttributeSync).Status
	}
	m.scrape.add(kindMetrics{
		kind: "ExternalAttributeSync", list: &fleetmanagementv1alpha1.ExternalAttributeSyncList{}, reader: mgr.GetCache(), elected: mgr.Elected(),
		sums: []sum{
			{m.scrape.records, func(o lifecycle.Object) float64 { return float64(statusOf(o).RecordsSeen) }, nil},
			{m.scrape.ownedKeys, func(o lifecycle.Object) float64 { return float64(statusOf(o).RecordsApplied) }, nil},
			{m.scrape.stalled, func(o lifecycle.Object) float64 {
				if meta.IsStatusConditionTrue(*o.StatusConditions(), fleetmanagementv1alpha1.ConditionStalled) {
					return 1
				}
				return 0
			}, nil},
		},
	})
}

// CountPipelineDiscoveries adds metrics for the PipelineDiscoveries and their results. Only the leader exports them.
func (m *Metrics) CountPipelineDiscoveries(mgr manager.Manager) {
	m.countDiscoveries(mgr, "PipelineDiscovery", &fleetmanagementv1alpha1.PipelineDiscoveryList{}, func(o lifecycle.Object) [4]int32 {
		s := &o.(*fleetmanagementv1alpha1.PipelineDiscovery).Status
		return [4]int32{s.PipelinesManaged, s.StaleTotal, s.OutOfScope, s.ConflictsTotal}
	})
}

// CountCollectorDiscoveries adds metrics for the CollectorDiscoveries and their results. Only the leader exports them.
func (m *Metrics) CountCollectorDiscoveries(mgr manager.Manager) {
	m.countDiscoveries(mgr, "CollectorDiscovery", &fleetmanagementv1alpha1.CollectorDiscoveryList{}, func(o lifecycle.Object) [4]int32 {
		s := &o.(*fleetmanagementv1alpha1.CollectorDiscovery).Status
		return [4]int32{s.CollectorsManaged, s.StaleTotal, s.OutOfScope, s.ConflictsTotal}
	})
}

func (m *Metrics) countDiscoveries(mgr manager.Manager, kind string, list client.ObjectList, results func(lifecycle.Object) [4]int32) {
	k := kindMetrics{kind: kind, list: list, reader: mgr.GetCache(), elected: mgr.Elected()}
	for i, state := range []string{"managed", "stale", "out_of_scope", "conflict"} {
		k.sums = append(k.sums, sum{m.scrape.discovered, func(o lifecycle.Object) float64 { return float64(results(o)[i]) }, []string{kind, state}})
	}
	m.scrape.add(k)
}

// setDeletionFailure records why an object could not be deleted. The condition's reason is always DeleteFailed, so it is not specific
// enough for the metric.
func (m *Metrics) setDeletionFailure(uid types.UID, err error) {
	if errors.Is(err, lifecycle.ErrPending) {
		return
	}
	m.scrape.mu.Lock()
	defer m.scrape.mu.Unlock()
	m.scrape.deletionFailures[uid] = fault.Of(err, fleetmanagementv1alpha1.ReasonDeleteFailed).Reason
}

func (m *Metrics) clearDeletionFailure(uid types.UID) {
	m.scrape.mu.Lock()
	defer m.scrape.mu.Unlock()
	delete(m.scrape.deletionFailures, uid)
}

// countInventory returns a function that counts the items in the inventory and reports whether the inventory has been populated.
func countInventory[T any](i *inventory.Inventory[T]) func() (int, bool) {
	return func() (n int, listed bool) {
		i.All(func(T) bool {
			n++
			return true
		})
		return n, !i.Listed().IsZero()
	}
}

// kindMetrics defines the metrics for one resource kind.
type kindMetrics struct {
	kind string
	// list is an empty list of this kind.
	list   client.ObjectList
	reader client.Reader
	// elected is closed when this replica becomes the leader. The caches are empty on non-leader replicas.
	elected <-chan struct{}
	// stackKind is the value of the "kind" label on fleet_stack_objects. stackCount returns that metric's value and reports whether the
	// value is known. Both fields are optional.
	stackKind  string
	stackCount func() (int, bool)
	sums       []sum
}

// sum is a metric that totals a value across all objects of a kind.
type sum struct {
	desc   *prometheus.Desc
	value  func(lifecycle.Object) float64
	labels []string
}

// scrapeCollector counts the cached objects on every scrape. This keeps the metrics accurate even immediately after a restart.
type scrapeCollector struct {
	resources, blocked, stack *prometheus.Desc
	// rejected is a metric for Pipelines.
	rejected *prometheus.Desc
	// records, ownedKeys and stalled are metrics for ExternalAttributeSyncs.
	records, ownedKeys, stalled *prometheus.Desc
	// discovered is a metric for discoveries.
	discovered *prometheus.Desc

	mu    sync.Mutex
	kinds []kindMetrics
	// deletionFailures maps an object's UID to the reason its deletion failed.
	deletionFailures map[types.UID]string
}

func newScrapeCollector() *scrapeCollector {
	return &scrapeCollector{
		resources: prometheus.NewDesc("fleet_resources",
			"Number of resources in the fleetmanagement.grafana.com API group, by kind and by the Ready condition's status and reason. Resources without this condition have the status Unknown and the reason Pending.",
			[]string{"kind", "ready", "reason"}, nil),
		blocked: prometheus.NewDesc("fleet_deletions_blocked",
			"Number of resources whose deletion is blocked because Candor cannot delete their pipeline or attributes in Fleet Management, by kind and reason.", []string{"kind", "reason"}, nil),
		stack: prometheus.NewDesc("fleet_stack_objects",
			"Number of collectors or pipelines in the Fleet Management stack, by kind.", []string{"kind"}, nil),
		rejected: prometheus.NewDesc("fleet_pipelines_rejected",
			"Number of Pipelines with a collector that rejects its configuration, whether or not Candor can attribute the error.", nil, nil),
		records: prometheus.NewDesc("fleet_external_sync_records",
			"Number of records returned by the last successful fetch, summed over all ExternalAttributeSyncs.", nil, nil),
		ownedKeys: prometheus.NewDesc("fleet_external_sync_owned_keys",
			"Number of collectors that receive attributes from ExternalAttributeSyncs, summed over all syncs.", nil, nil),
		stalled: prometheus.NewDesc("fleet_external_syncs_stalled",
			"Number of ExternalAttributeSyncs that are waiting for a removal to be approved.", nil, nil),
		discovered: prometheus.NewDesc("fleet_discovery_objects",
			"Number of imported resources and import conflicts, by discovery kind and resource state (managed, stale, out_of_scope or conflict).", []string{"kind", "state"}, nil),
		deletionFailures: map[types.UID]string{},
	}
}

func (c *scrapeCollector) add(k kindMetrics) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kinds = append(c.kinds, k)
}

// Describe implements prometheus.Collector.
func (c *scrapeCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.resources
	ch <- c.blocked
	ch <- c.stack
	ch <- c.rejected
	ch <- c.records
	ch <- c.ownedKeys
	ch <- c.stalled
	ch <- c.discovered
}

// Collect implements prometheus.Collector. If a cache cannot be read, the scrape fails.
func (c *scrapeCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	c.mu.Lock()
	kinds := slices.Clone(c.kinds)
	c.mu.Unlock()
	deleting := map[types.UID]bool{}
	for _, k := range kinds {
		select {
		case <-k.elected:
		default:
			return
		}
		if k.stackCount != nil {
			if n, known := k.stackCount(); known {
				ch <- prometheus.MustNewConstMetric(c.stack, prometheus.GaugeValue, float64(n), k.stackKind)
			}
		}
		if err := c.collectKind(ctx, ch, k, deleting); err != nil {
			ch <- prometheus.NewInvalidMetric(c.resources, err)
			return
		}
	}
	c.removeDeletionFailures(deleting)
}

// collectKind sends the metrics for k to ch. If an object is being deleted, its UID is added to the set named deleting.
func (c *scrapeCollector) collectKind(ctx context.Context, ch chan<- prometheus.Metric, k kindMetrics, deleting map[types.UID]bool) error {
	list := k.list.DeepCopyObject().(client.ObjectList)
	if err := k.reader.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	type group struct{ ready, reason string }
	groups, blocked, sums := map[group]int{}, map[string]int{}, make([]float64, len(k.sums))
	err := meta.EachListItem(list, func(item runtime.Object) error {
		o := item.(lifecycle.Object)
		ready, reason := readyCondition(o)
		groups[group{ready, reason}]++
		for i, s := range k.sums {
			sums[i] += s.value(o)
		}
		if !o.GetDeletionTimestamp().IsZero() {
			deleting[o.GetUID()] = true
			if reason == fleetmanagementv1alpha1.ReasonDeleteFailed {
				blocked[c.deletionFailure(o.GetUID())]++
			}
		}
		return nil
	})
	for g, n := range groups {
		ch <- prometheus.MustNewConstMetric(c.resources, prometheus.GaugeValue, float64(n), k.kind, g.ready, g.reason)
	}
	for i, s := range k.sums {
		ch <- prometheus.MustNewConstMetric(s.desc, prometheus.GaugeValue, sums[i], s.labels...)
	}
	for reason, n := range blocked {
		ch <- prometheus.MustNewConstMetric(c.blocked, prometheus.GaugeValue, float64(n), k.kind, reason)
	}
	return err
}

// readyCondition returns the status and reason of o's Ready condition. It returns "Unknown" and "Pending" if the condition is missing.
func readyCondition(o lifecycle.Object) (status, reason string) {
	ready := meta.FindStatusCondition(*o.StatusConditions(), fleetmanagementv1alpha1.ConditionReady)
	if ready == nil {
		return string(metav1.ConditionUnknown), reasonPending
	}
	return string(ready.Status), ready.Reason
}

// deletionFailure returns the reason an object cannot be deleted. After a restart, the reason is DeleteFailed until the next attempt.
func (c *scrapeCollector) deletionFailure(uid types.UID) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if reason, exists := c.deletionFailures[uid]; exists {
		return reason
	}
	return fleetmanagementv1alpha1.ReasonDeleteFailed
}

// removeDeletionFailures removes the recorded failures of objects that are no longer being deleted.
func (c *scrapeCollector) removeDeletionFailures(deleting map[types.UID]bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for uid := range c.deletionFailures {
		if !deleting[uid] {
			delete(c.deletionFailures, uid)
		}
	}
}
