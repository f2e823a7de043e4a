// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// replica implements the methods of manager.Manager that Metrics uses.
type replica struct {
	manager.Manager
	cache   replicaCache
	elected chan struct{}
}

func (r *replica) GetCache() ctrlcache.Cache { return &r.cache }
func (r *replica) Elected() <-chan struct{}  { return r.elected }

type replicaCache struct {
	ctrlcache.Cache
	objects client.Client
	err     error
}

func (c *replicaCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if c.err != nil {
		return c.err
	}
	return c.objects.List(ctx, list, options...)
}

func newReplica(t *testing.T, objects ...client.Object) *replica {
	t.Helper()
	scheme := runtime.NewScheme()
	NewWithT(t).Expect(fleetmanagementv1alpha1.AddToScheme(scheme)).To(Succeed())
	return &replica{cache: replicaCache{objects: fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()}, elected: make(chan struct{})}
}

// initObject sets o's namespace, name and UID. It also sets the Ready condition unless reason is empty.
func initObject(o interface {
	client.Object
	StatusConditions() *[]metav1.Condition
}, name string, status metav1.ConditionStatus, reason string,
) client.Object {
	o.SetNamespace("team-a")
	o.SetName(name)
	o.SetUID(types.UID("uid-of-" + name))
	if reason != "" {
		*o.StatusConditions() = []metav1.Condition{{Type: fleetmanagementv1alpha1.ConditionReady, Status: status, Reason: reason}}
	}
	return o
}

func markDeleting(o client.Object) client.Object {
	now := metav1.Now()
	o.SetDeletionTimestamp(&now)
	o.SetFinalizers([]string{fleetmanagementv1alpha1.PipelineFinalizer})
	return o
}

// gatherSeries returns the series that c exports. Every series must be a gauge.
func gatherSeries(t *testing.T, c prometheus.Collector) []string {
	t.Helper()
	g, registry := NewWithT(t), prometheus.NewPedanticRegistry()
	registry.MustRegister(c)
	families, err := registry.Gather()
	g.Expect(err).NotTo(HaveOccurred())
	var all []string
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			var labels []string
			for _, pair := range metric.GetLabel() {
				labels = append(labels, fmt.Sprintf("%s=%q", pair.GetName(), pair.GetValue()))
			}
			all = append(all, fmt.Sprintf("%s{%s} %g", family.GetName(), strings.Join(labels, ", "), metric.GetGauge().GetValue()))
		}
	}
	return all
}

func TestScrapedMetrics(t *testing.T) {
	g := NewWithT(t)
	pipeline, collector := func() *fleetmanagementv1alpha1.Pipeline { return &fleetmanagementv1alpha1.Pipeline{} }, func() *fleetmanagementv1alpha1.Collector { return &fleetmanagementv1alpha1.Collector{} }
	r := newReplica(t,
		initObject(pipeline(), "a", metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonSynced),
		initObject(pipeline(), "b", metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonSynced),
		initObject(pipeline(), "c", metav1.ConditionFalse, fleetmanagementv1alpha1.ReasonNameInUse),
		initObject(pipeline(), "new", "", ""),
		markDeleting(initObject(pipeline(), "rejected", metav1.ConditionFalse, fleetmanagementv1alpha1.ReasonDeleteFailed)),
		markDeleting(initObject(pipeline(), "not-tried", metav1.ConditionFalse, fleetmanagementv1alpha1.ReasonDeleteFailed)),
		markDeleting(initObject(pipeline(), "deleting", metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonSynced)),
		initObject(collector(), "a", metav1.ConditionFalse, fleetmanagementv1alpha1.ReasonNotRegistered),
		initObject(&fleetmanagementv1alpha1.RemoteAttributePolicy{}, "a", metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonMatched),
	)
	var stack []fleetclient.Pipeline
	for i := range 7 {
		stack = append(stack, fleetclient.Pipeline{ID: fmt.Sprint(i)})
	}
	now := clocktesting.NewFakeClock(time.Now())
	pipelines := NewPipelineInventory(func(context.Context) ([]fleetclient.Pipeline, error) { return stack, nil }, now, time.Minute)
	g.Expect(pipelines.Ensure(t.Context())).To(Succeed())
	m := NewMetrics()
	m.CountPipelines(r, pipelines)
	m.CountCollectors(r, &collectors.Cache{Clock: now}) // not listed yet
	m.CountPolicies(r)
	m.setDeletionFailure("uid-of-rejected", &fault.Fault{Reason: fleetmanagementv1alpha1.ReasonAuthFailed, Err: errors.New("401")})
	m.setDeletionFailure("uid-of-rejected", lifecycle.ErrPending)
	m.setDeletionFailure("uid-of-deleting", errors.New("not yet"))
	m.setDeletionFailure("uid-of-deleted", errors.New("not yet"))

	g.Expect(gatherSeries(t, m.scrape)).To(BeEmpty(), "only the leader exports the metrics")
	close(r.elected)
	g.Expect(gatherSeries(t, m.scrape)).To(ConsistOf(
		`fleet_deletions_blocked{kind="Pipeline", reason="AuthFailed"} 1`,
		`fleet_deletions_blocked{kind="Pipeline", reason="DeleteFailed"} 1`,
		`fleet_resources{kind="Collector", ready="False", reason="NotRegistered"} 1`,
		`fleet_resources{kind="Pipeline", ready="False", reason="DeleteFailed"} 2`,
		`fleet_resources{kind="Pipeline", ready="False", reason="NameInUse"} 1`,
		`fleet_resources{kind="Pipeline", ready="True", reason="Synced"} 3`,
		`fleet_resources{kind="Pipeline", ready="Unknown", reason="Pending"} 1`,
		`fleet_resources{kind="RemoteAttributePolicy", ready="True", reason="Matched"} 1`,
		`fleet_stack_objects{kind="pipelines"} 7`,
		`fleet_pipelines_rejected{} 0`,
	))
	g.Expect(m.scrape.deletionFailures).To(HaveLen(2), "failures recorded for deleted objects are removed")
	m.clearDeletionFailure("uid-of-rejected")
	g.Expect(m.scrape.deletionFailures).To(HaveLen(1), "the reason is removed without a scrape")

	r.cache.err = errors.New("not synced")
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(m.scrape)
	_, err := registry.Gather()
	g.Expect(err).To(MatchError(ContainSubstring("not synced")), "the scrape fails")
}
