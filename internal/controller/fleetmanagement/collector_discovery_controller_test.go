// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// collectorDiscoveryFixture runs a CollectorDiscoverySyncer with more collectors than a spec with an API server can afford.
type collectorDiscoveryFixture struct {
	CollectorAPI
	syncer    *CollectorDiscoverySyncer
	discovery *fleetmanagementv1alpha1.CollectorDiscovery
	clock     *clocktesting.FakeClock
	recorder  *events.FakeRecorder
	// ids lists the collectors in Fleet Management.
	ids     []string
	lookups int
}

func newCollectorDiscoveryFixture(t *testing.T, size int) *collectorDiscoveryFixture {
	t.Helper()
	scheme := runtime.NewScheme()
	NewWithT(t).Expect(fleetmanagementv1alpha1.AddToScheme(scheme)).To(Succeed())
	f := &collectorDiscoveryFixture{
		discovery: &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "all", UID: "1"}},
		clock:     clocktesting.NewFakeClock(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)),
		recorder:  events.NewFakeRecorder(size),
	}
	for i := range size {
		f.ids = append(f.ids, fmt.Sprintf("c%03d", i))
	}
	config := DiscoveryConfig{Client: fake.NewClientBuilder().WithScheme(scheme).Build(), Recorder: f.recorder, Clock: f.clock, Metrics: NewMetrics()}
	cache := &collectors.Cache{List: f.list, Clock: f.clock}
	f.syncer = NewCollectorDiscoverySyncer(config, &CollectorSyncer{CollectorConfig: CollectorConfig{API: f, Cache: cache}})
	return f
}

func (f *collectorDiscoveryFixture) list(_ context.Context, visit func(fleetclient.Collector)) error {
	for _, id := range f.ids {
		visit(fleetclient.Collector{ID: id})
	}
	return nil
}

func (*collectorDiscoveryFixture) Available() error { return nil }

// GetCollector finds nothing, because a discovery looks up only collectors that are missing from the list.
func (f *collectorDiscoveryFixture) GetCollector(context.Context, string) (fleetclient.Collector, error) {
	f.lookups++
	return fleetclient.Collector{}, &fault.Fault{Kind: fault.NotFound, Err: errors.New("no such collector")}
}

func TestAnApprovedMassRemovalIsProcessedInBatches(t *testing.T) {
	g := NewWithT(t)
	f := newCollectorDiscoveryFixture(t, 90)
	f.discovery.Spec.Policy.OnCollectorRemoved = fleetmanagementv1alpha1.RemovalDelete
	sync := func() (lifecycle.SyncResult, error) { return f.syncer.Sync(t.Context(), f.discovery) }
	g.Expect(sync()).To(HaveField("Reason", "Synced"))
	removed := f.ids[:80]
	f.ids = f.ids[80:]
	f.clock.Step(defaultDiscoveryInterval)
	g.Expect(sync()).To(HaveField("Reason", "RemovalSuspended"))

	f.discovery.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationApproveRemoval: discovery.Token(removed)}
	for _, lookups := range []int{50, 80} {
		g.Expect(sync()).Error().To(MatchError(lifecycle.ErrPending))
		g.Expect(f.lookups).To(Equal(lookups))
	}
	g.Expect(sync()).To(HaveField("Reason", "Synced"))
	g.Expect(f.lookups).To(Equal(80))
	var remaining fleetmanagementv1alpha1.CollectorList
	g.Expect(f.syncer.Client.List(t.Context(), &remaining)).To(Succeed())
	g.Expect(remaining.Items).To(HaveLen(10))
	g.Expect(remaining.Items).To(HaveEach(HaveField("Name", BeElementOf(f.ids))))
}

func TestTheStatusListsTheFirst100Conflicts(t *testing.T) {
	g := NewWithT(t)
	f := newCollectorDiscoveryFixture(t, 150)
	for _, id := range f.ids {
		existing := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "existing-" + id}}
		existing.Spec.ID = id
		g.Expect(f.syncer.Client.Create(t.Context(), existing)).To(Succeed())
	}
	for range 2 {
		result, err := f.syncer.Sync(t.Context(), f.discovery)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(result.Reason).To(Equal("Synced"))
		result.AfterStatusUpdate()
		g.Expect(f.recorder.Events).To(HaveLen(10), "known conflicts cause no further events")
	}
	status := f.discovery.Status
	g.Expect(status.ConflictsTotal).To(BeEquivalentTo(150))
	g.Expect(status.Conflicts).To(HaveLen(100))
	g.Expect(status.Conflicts[99].CollectorID).To(Equal("c099"))
	g.Expect(status.Conflicts).To(HaveEach(HaveField("Reason", fleetmanagementv1alpha1.ConflictNotOwned)))
	truncated := meta.FindStatusCondition(status.Conditions, fleetmanagementv1alpha1.ConditionTruncatedConflicts)
	g.Expect(truncated).To(And(HaveField("Status", metav1.ConditionTrue), HaveField("Reason", "ConflictsTruncated")))
}

func TestACollectorOfAnotherNamespaceIsAConflict(t *testing.T) {
	g := NewWithT(t)
	f := newCollectorDiscoveryFixture(t, 3)
	for id, reason := range map[string]string{"c000": "Synced", "c001": "TenantForbidden"} {
		existing := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "payments", Name: "own-" + id}}
		existing.Spec.ID = id
		existing.Status.Conditions = []metav1.Condition{{Type: "Synced", Reason: reason}}
		g.Expect(f.syncer.Client.Create(t.Context(), existing)).To(Succeed())
	}

	result, err := f.syncer.Sync(t.Context(), f.discovery)
	g.Expect(err).NotTo(HaveOccurred())
	result.AfterStatusUpdate()
	g.Expect(f.discovery.Status.CollectorsManaged).To(BeEquivalentTo(2))
	g.Expect(f.discovery.Status.Conflicts).To(ConsistOf(fleetmanagementv1alpha1.CollectorConflict{
		CollectorID: "c000", CRName: "own-c000", CRNamespace: "payments", Reason: fleetmanagementv1alpha1.ConflictNotOwned,
	}))
	g.Expect(f.recorder.Events).To(Receive(ContainSubstring("c001, c002")))
	g.Expect(f.recorder.Events).To(Receive(ContainSubstring("Collector payments/own-c000 ")))
}
