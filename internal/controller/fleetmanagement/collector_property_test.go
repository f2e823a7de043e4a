// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/lifecycle"
)

var errUnavailable = errors.New("unavailable")

// lossyFleet is a CollectorAPI that can lose requests and responses.
type lossyFleet struct {
	CollectorAPI
	mu sync.Mutex
	// remote holds the attributes of each collector. Those maps are never changed in place.
	remote                        map[string]map[string]string
	losesRequests, losesResponses bool
}

func (f *lossyFleet) locked(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

func (*lossyFleet) Available() error { return nil }

func (f *lossyFleet) list(_ context.Context, visit func(fleetclient.Collector)) error {
	f.locked(func() {
		for id, remote := range f.remote {
			visit(fleetclient.Collector{ID: id, RemoteAttributes: remote})
		}
	})
	return nil
}

func (f *lossyFleet) GetCollector(_ context.Context, id string) (c fleetclient.Collector, _ error) {
	f.locked(func() { c = fleetclient.Collector{ID: id, RemoteAttributes: f.remote[id]} })
	return c, nil
}

func (f *lossyFleet) BulkUpdateCollectors(_ context.Context, ids []string, ops []fleetclient.Op) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.losesRequests {
		return errUnavailable
	}
	conditional := slices.DeleteFunc(slices.Clone(ops), func(op fleetclient.Op) bool { return op.Kind == fleetclient.OpAdd })
	if slices.ContainsFunc(ids, func(id string) bool { return !attributes.Fits(f.remote[id], conditional) }) {
		return fleetclient.ErrMismatch
	}
	for _, id := range ids {
		f.remote[id] = attributes.Apply(f.remote[id], ops)
	}
	if f.losesResponses {
		return errUnavailable
	}
	return nil
}

// memoryCluster stores Collectors and policies. controller-runtime's fake client is too slow for thousands of reconciliations.
type memoryCluster struct {
	client.Client
	collectors    map[string]*fleetmanagementv1alpha1.Collector
	policies      map[string]fleetmanagementv1alpha1.RemoteAttributePolicy
	rejectsStatus bool
}

func (m *memoryCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if policies, ok := list.(*fleetmanagementv1alpha1.RemoteAttributePolicyList); ok {
		policies.Items = slices.Collect(maps.Values(m.policies))
	}
	return nil
}

func (m *memoryCluster) Patch(_ context.Context, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
	m.collectors[o.GetName()].Finalizers = o.GetFinalizers()
	return nil
}

func (m *memoryCluster) Status() client.SubResourceWriter { return memoryStatus{cluster: m} }

type memoryStatus struct {
	client.SubResourceWriter
	cluster *memoryCluster
}

func (m memoryStatus) Update(_ context.Context, o client.Object, _ ...client.SubResourceUpdateOption) error {
	if m.cluster.rejectsStatus {
		return errUnavailable
	}
	m.cluster.collectors[o.GetName()].Status = *o.(*fleetmanagementv1alpha1.Collector).Status.DeepCopy()
	return nil
}

// attributeSimulation runs the collector controller, with its cache and its writer, through random events.
type attributeSimulation struct {
	*testing.T
	random  *rand.Rand
	fleet   lossyFleet
	cluster memoryCluster
	syncer  *CollectorSyncer
	stop    func()
	// others holds the attributes that each collector would have without Candor.
	others map[string]map[string]string
}

// simulatedIDs also are the conflict policies of their Collectors.
var simulatedIDs = []string{"Overwrite", "Skip", "Fail"}

func newAttributeSimulation(t *testing.T, seed uint64) *attributeSimulation {
	s := &attributeSimulation{T: t, random: rand.New(rand.NewPCG(seed, 0)), stop: func() {}, others: map[string]map[string]string{}}
	s.cluster.collectors = map[string]*fleetmanagementv1alpha1.Collector{}
	s.cluster.policies = map[string]fleetmanagementv1alpha1.RemoteAttributePolicy{}
	for _, id := range simulatedIDs {
		s.others[id] = map[string]string{}
		s.createCollector(id)
	}
	s.fleet.remote = maps.Clone(s.others)
	s.restart()
	return s
}

func (s *attributeSimulation) pick(all ...string) string { return all[s.random.IntN(len(all))] }

func (s *attributeSimulation) createCollector(id string) {
	s.cluster.collectors[id] = &fleetmanagementv1alpha1.Collector{
		ObjectMeta: metav1.ObjectMeta{Name: id},
		Spec:       fleetmanagementv1alpha1.CollectorSpec{ID: id, ConflictPolicy: fleetmanagementv1alpha1.ConflictPolicy(id)},
	}
}

func (s *attributeSimulation) deleteCollector() {
	s.cluster.collectors[s.pick(simulatedIDs...)].DeletionTimestamp = new(metav1.Now())
}

func (s *attributeSimulation) restart() {
	s.stop()
	synctest.Wait()
	s.syncer = NewCollectorSyncer(CollectorConfig{
		Client: &s.cluster, API: &s.fleet, Clock: clock.RealClock{}, Recorder: &events.FakeRecorder{}, Metrics: NewMetrics(),
		Cache:     &collectors.Cache{Clock: clock.RealClock{}, List: s.fleet.list},
		Selectors: &planner.Selectors{}, ExternalAttributes: &extsync.Store{}, Limits: attributes.DefaultLimits(),
	})
	s.list()
	ctx, stop := context.WithCancel(s.Context())
	s.stop = stop
	go func() { _ = s.syncer.Writer.Start(ctx) }()
	synctest.Wait()
}

func (s *attributeSimulation) list() {
	NewWithT(s).Expect(s.syncer.Cache.Refresh(s.Context(), 0)).To(Succeed())
}

// reconcile reconciles each Collector once, and recreates the deleted ones. The writer may then have time to send the changes.
func (s *attributeSimulation) reconcile() {
	r := lifecycle.Reconciler[*fleetmanagementv1alpha1.Collector]{
		Client: &s.cluster, Recorder: s.syncer.Recorder, Syncer: s.syncer, Now: time.Now,
		Condition: fleetmanagementv1alpha1.ConditionSynced, Finalizer: fleetmanagementv1alpha1.CollectorFinalizer,
	}
	for _, id := range simulatedIDs {
		if c := s.cluster.collectors[id]; c.DeletionTimestamp != nil && len(c.Finalizers) == 0 {
			s.syncer.Writer.Forget(id)
			s.createCollector(id)
		}
		_, _ = r.Reconcile(s.Context(), s.cluster.collectors[id].DeepCopy()) // the next call is the retry
	}
	time.Sleep(time.Duration(1+s.random.IntN(6)) * time.Second)
	synctest.Wait()
}

// changePolicy uses few values, so that many changes are reverts.
func (s *attributeSimulation) changePolicy() {
	name := s.pick("first", "second")
	p := fleetmanagementv1alpha1.RemoteAttributePolicy{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name)}}
	p.Spec.Selector.CollectorIDs = simulatedIDs
	p.Spec.Attributes = map[string]string{"a": s.pick("1", "2", "3"), s.pick("a", "b"): s.pick("1", "2", "3")}
	s.cluster.policies[name] = p
}

func (s *attributeSimulation) deletePolicy() { delete(s.cluster.policies, s.pick("first", "second")) }

func (s *attributeSimulation) writeAsAnotherClient() {
	id, op := s.pick(simulatedIDs...), fleetclient.Op{Key: s.pick("a", "b", "c"), Value: s.pick("x", "y", "removed")}
	if op.Value == "removed" {
		op.Kind = fleetclient.OpRemove
	}
	s.others[id] = attributes.Apply(s.others[id], []fleetclient.Op{op})
	s.fleet.locked(func() { s.fleet.remote[id] = attributes.Apply(s.fleet.remote[id], []fleetclient.Op{op}) })
	// The API cannot add a key on the condition that the key is absent, so only a list can reveal another client's new key.
	if cached, _ := s.syncer.Cache.Get(id); cached.RemoteAttributes[op.Key] == "" {
		s.list()
	}
}

func (s *attributeSimulation) setFailure(failure string) {
	s.fleet.locked(func() { s.fleet.losesRequests, s.fleet.losesResponses = failure == "request", failure == "response" })
	s.cluster.rejectsStatus = failure == "status"
}

func TestOnlyTheAttributesOfOtherClientsOutliveThePolicies(t *testing.T) {
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newAttributeSimulation(t, seed)
				steps := []func(){
					s.changePolicy, s.changePolicy, s.changePolicy, s.deletePolicy, s.deleteCollector, s.writeAsAnotherClient,
					s.reconcile, s.reconcile, s.reconcile, s.reconcile, s.reconcile, s.list, s.restart,
					func() { s.setFailure(s.pick("", "request", "response", "response", "status")) },
				}
				for range 80 {
					steps[s.random.IntN(len(steps))]()
				}
				clear(s.cluster.policies)
				s.setFailure("")
				for range 20 {
					s.reconcile()
				}
				g := NewWithT(t)
				g.Expect(s.fleet.remote).To(Equal(s.others))
				g.Expect(s.cluster.collectors).To(HaveEach(HaveField("Status.AttributeOwners", BeEmpty())))
			})
		})
	}
}
