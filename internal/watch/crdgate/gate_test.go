// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package crdgate

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	metadatafake "k8s.io/client-go/metadata/fake"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/test/support/match"
)

const crdName = "vulnerabilityreports.aquasecurity.github.io"

var errUnavailable = errors.New("the API server is not available")

// fakeCluster simulates a cluster that has at most one CRD. It embeds the Gate under test.
type fakeCluster struct {
	*Gate
	mu sync.Mutex
	// uid is the CRD's UID, or an empty string if the CRD is not installed.
	uid         types.UID
	established apiextensionsv1.ConditionStatus
	// readErr and newInformerErr are returned by Get and NewInformer, respectively.
	readErr, newInformerErr error
	states                  []State
	caches                  []*fakeCache
}

type fakeCache struct {
	toolscache.SharedIndexInformer
	indexer toolscache.Indexer
	onError func(error)
	synced  chan struct{}
	stopped chan struct{}
	ctx     context.Context
}

func (c *fakeCache) RunWithContext(ctx context.Context) {
	<-ctx.Done()
	close(c.stopped)
}

func (c *fakeCache) GetIndexer() toolscache.Indexer { return c.indexer }

func (c *fakeCache) HasSynced() bool {
	select {
	case <-c.synced:
		return true
	default:
		return false
	}
}

func newFakeCluster(t *testing.T) *fakeCluster {
	t.Helper()
	cluster := &fakeCluster{established: apiextensionsv1.ConditionTrue}
	cluster.Gate = &Gate{
		CRD: crdName, Log: logr.Discard(), Live: cluster,
		NewInformer: func(ctx context.Context, onError func(error)) (toolscache.SharedIndexInformer, error) {
			c := &fakeCache{
				ctx: ctx, onError: onError, synced: make(chan struct{}), stopped: make(chan struct{}),
				indexer: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, nil),
			}
			cluster.caches = append(cluster.caches, c)
			return c, cluster.newInformerErr
		},
	}
	cluster.AddEventHandler(func(s State) {
		cluster.mu.Lock()
		defer cluster.mu.Unlock()
		cluster.states = append(cluster.states, s)
	})
	t.Cleanup(cluster.deactivate)
	return cluster
}

// Get implements client.Reader.
func (cluster *fakeCluster) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	cluster.mu.Lock()
	defer cluster.mu.Unlock()
	if cluster.readErr != nil {
		return cluster.readErr
	}
	if cluster.uid == "" || key.Name != crdName {
		return apierrors.NewNotFound(schema.GroupResource{Resource: "customresourcedefinitions"}, key.Name)
	}
	*o.(*apiextensionsv1.CustomResourceDefinition) = apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: crdName, UID: cluster.uid},
		Status: apiextensionsv1.CustomResourceDefinitionStatus{Conditions: []apiextensionsv1.CustomResourceDefinitionCondition{
			{Type: apiextensionsv1.NamesAccepted, Status: apiextensionsv1.ConditionTrue}, {Type: apiextensionsv1.Established, Status: cluster.established},
		}},
	}
	return nil
}

// List implements client.Reader.
func (cluster *fakeCluster) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return errors.New("unexpected list")
}

func (cluster *fakeCluster) setCRD(uid types.UID) {
	cluster.mu.Lock()
	defer cluster.mu.Unlock()
	cluster.uid = uid
}

func (cluster *fakeCluster) phases() []Phase {
	cluster.mu.Lock()
	defer cluster.mu.Unlock()
	var phases []Phase
	for _, s := range cluster.states {
		phases = append(phases, s.Phase)
	}
	return phases
}

func (cluster *fakeCluster) hasCache() bool {
	return cluster.Indexer() != nil
}

// serve installs the CRD and waits until the Gate reaches the Serving phase.
func (cluster *fakeCluster) serve(t *testing.T) *fakeCache {
	t.Helper()
	g := NewWithT(t)
	cluster.setCRD("first")
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	c := cluster.caches[len(cluster.caches)-1]
	close(c.synced)
	g.Eventually(cluster.State).Should(Equal(State{Phase: Serving}))
	g.Eventually(cluster.phases).Should(ContainElement(Serving))
	return c
}

func TestIdleGateStopsItsCacheUntilItIsNeeded(t *testing.T) {
	g, cluster, deactivations := NewWithT(t), newFakeCluster(t), 0
	cluster.Deactivate = func() { deactivations++ }
	first := cluster.serve(t)

	cluster.SetIdle(true)
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.State()).To(Equal(State{Phase: Idle}))
	g.Expect(first.stopped).To(BeClosed())
	g.Expect(deactivations).To(Equal(1))

	cluster.SetIdle(false)
	g.Expect(cluster.serve(t)).NotTo(BeIdenticalTo(first))
}

func TestMissingCRDIsAbsent(t *testing.T) {
	g := NewWithT(t)
	cluster := newFakeCluster(t)
	g.Expect(cluster.State()).To(Equal(State{Phase: Unreachable}))
	for range 3 {
		g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	}
	cluster.uid, cluster.established = "first", apiextensionsv1.ConditionFalse
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.State()).To(Equal(State{Phase: Absent}), "the CRD is not established")
	g.Expect(cluster.phases()).To(Equal([]Phase{Absent}), "the handler is called once")
	g.Expect(cluster.caches).To(BeEmpty())
	g.Expect(cluster.hasCache()).To(BeFalse())
}

func TestInstalledCRDIsServedAfterTheFirstList(t *testing.T) {
	g := NewWithT(t)
	cluster := newFakeCluster(t)
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	cluster.setCRD("first")
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.State()).To(Equal(State{Phase: Starting}))
	g.Expect(cluster.hasCache()).To(BeFalse(), "missing reports would appear to have been deleted")

	cluster.caches[0].onError(errUnavailable)
	g.Expect(cluster.State()).To(Equal(State{Phase: Starting, Err: errUnavailable}))

	close(cluster.caches[0].synced)
	g.Eventually(cluster.State).Should(Equal(State{Phase: Serving}))
	g.Expect(cluster.Indexer()).To(BeIdenticalTo(cluster.caches[0].indexer))
	cluster.caches[0].onError(errUnavailable)
	g.Expect(cluster.State()).To(Equal(State{Phase: Serving}), "the watch is retried without a state change")
	for range 3 {
		g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	}
	g.Eventually(cluster.phases).Should(Equal([]Phase{Absent, Starting, Starting, Serving}))
	g.Expect(cluster.caches).To(HaveLen(1))
}

func TestDeletedCRDStopsTheWatch(t *testing.T) {
	g := NewWithT(t)
	cluster := newFakeCluster(t)
	first := cluster.serve(t)
	cluster.setCRD("")
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	g.Expect(first.stopped).To(BeClosed())
	g.Expect(first.ctx.Err()).To(MatchError(context.Canceled), "the context passed to NewInformer is canceled")
	g.Expect(cluster.State()).To(Equal(State{Phase: Absent}))
	g.Expect(cluster.hasCache()).To(BeFalse())

	first.onError(errUnavailable)
	g.Expect(cluster.State()).To(Equal(State{Phase: Absent}), "errors from the previous watch are ignored")

	second := cluster.serve(t)
	g.Expect(second).NotTo(BeIdenticalTo(first))
	g.Expect(cluster.phases()).To(Equal([]Phase{Starting, Serving, Absent, Starting, Serving}))
}

func TestReplacedCRDRestartsTheWatch(t *testing.T) {
	g := NewWithT(t)
	cluster := newFakeCluster(t)
	first := cluster.serve(t)
	cluster.setCRD("second")
	g.Expect(cluster.reconcile(t.Context())).To(Succeed())
	g.Expect(first.stopped).To(BeClosed())
	g.Expect(cluster.caches).To(HaveLen(2))
	first.onError(errUnavailable)
	g.Expect(cluster.State()).To(Equal(State{Phase: Starting}), "errors from the previous watch are ignored")
	close(cluster.caches[1].synced)
	g.Eventually(cluster.State).Should(Equal(State{Phase: Serving}))
}

func TestUnavailableAPIServerDoesNotMeanAbsent(t *testing.T) {
	t.Run("before the CRD was read", func(t *testing.T) {
		g := NewWithT(t)
		cluster := newFakeCluster(t)
		cluster.readErr = errUnavailable
		for range 3 {
			g.Expect(cluster.reconcile(t.Context())).To(MatchError(match.Substrings(crdName, errUnavailable.Error())))
		}
		g.Expect(cluster.State().Phase).To(Equal(Unreachable))
		g.Expect(cluster.State().Err).To(MatchError(errUnavailable))
		g.Expect(cluster.phases()).To(Equal([]Phase{Unreachable}), "the same error is reported once")
		cluster.readErr = nil
		cluster.serve(t)
	})
	t.Run("while the watch is active", func(t *testing.T) {
		g := NewWithT(t)
		cluster := newFakeCluster(t)
		c := cluster.serve(t)
		cluster.readErr = errUnavailable
		g.Expect(cluster.reconcile(t.Context())).To(MatchError(errUnavailable))
		g.Expect(cluster.State()).To(Equal(State{Phase: Serving}))
		g.Expect(cluster.hasCache()).To(BeTrue())
		g.Expect(c.stopped).NotTo(BeClosed())
	})
}

func TestFailedWatchIsRetried(t *testing.T) {
	for name, change := range map[string]func(*fakeCluster, error){
		"NewInformer fails": func(cluster *fakeCluster, err error) { cluster.newInformerErr = err },
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := newFakeCluster(t)
			cluster.setCRD("first")
			change(cluster, errUnavailable)
			g.Expect(cluster.reconcile(t.Context())).To(MatchError(match.Substrings(crdName, errUnavailable.Error())))
			g.Expect(cluster.State()).To(Equal(State{Phase: Unreachable, Err: errUnavailable}))
			g.Expect(cluster.hasCache()).To(BeFalse())
			change(cluster, nil)
			cluster.serve(t)
		})
	}
}

func TestGateTracksTheCRDUntilTheContextIsCanceled(t *testing.T) {
	g := NewWithT(t)
	cluster := newFakeCluster(t)
	scheme := metadatafake.NewTestScheme()
	g.Expect(metav1.AddMetaToScheme(scheme)).To(Succeed())
	metadata := metadatafake.NewSimpleMetadataClient(scheme)
	cluster.Metadata = metadata
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- cluster.Start(ctx) }()
	g.Eventually(cluster.phases).Should(Equal([]Phase{Absent}))

	cluster.setCRD("first")
	crds := metadata.Resource(apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions")).(metadatafake.MetadataClient)
	_, err := crds.CreateFake(&metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apiextensions.k8s.io/v1", Kind: "CustomResourceDefinition"},
		ObjectMeta: metav1.ObjectMeta{Name: crdName, UID: "first"},
	}, metav1.CreateOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Eventually(cluster.phases).Should(Equal([]Phase{Absent, Starting}))

	cluster.setCRD("")
	g.Expect(crds.Delete(ctx, crdName, metav1.DeleteOptions{})).To(Succeed())
	g.Eventually(cluster.phases).Should(Equal([]Phase{Absent, Starting, Absent}))
	g.Expect(cluster.caches[0].stopped).To(BeClosed())

	cluster.serve(t)
	cancel()
	g.Eventually(ended).Should(Receive(BeNil()))
	g.Expect(cluster.caches[1].stopped).To(BeClosed(), "the watch ends with the gate")
}
