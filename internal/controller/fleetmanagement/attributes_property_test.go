// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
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
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// memoryNamespace stores the resources of one namespace by their names.
type memoryNamespace struct {
	client.Client
	objects map[string]client.Object
	writes  int
}

func listStored[T any](m *memoryNamespace) (items []T) {
	for _, o := range m.objects {
		if item, isT := any(o).(*T); isT {
			items = append(items, *item)
		}
	}
	return items
}

func (m *memoryNamespace) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	if _, isByID := options[0].(client.MatchingFields); isByID { // there are no duplicates
		return nil
	}
	switch list := list.(type) {
	case *fleetmanagementv1alpha1.CollectorList:
		list.Items = listStored[fleetmanagementv1alpha1.Collector](m)
	case *fleetmanagementv1alpha1.RemoteAttributePolicyList:
		list.Items = listStored[fleetmanagementv1alpha1.RemoteAttributePolicy](m)
	case *fleetmanagementv1alpha1.ExternalAttributeSyncList:
		list.Items = listStored[fleetmanagementv1alpha1.ExternalAttributeSync](m)
	case *fleetmanagementv1alpha1.PipelineList:
		list.Items = listStored[fleetmanagementv1alpha1.Pipeline](m)
	}
	return nil
}

func (m *memoryNamespace) Patch(_ context.Context, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
	m.objects[o.GetName()].SetFinalizers(o.GetFinalizers())
	return nil
}

func (m *memoryNamespace) Status() client.SubResourceWriter { return namespaceStatus{namespace: m} }

type namespaceStatus struct {
	client.SubResourceWriter
	namespace *memoryNamespace
}

func (s namespaceStatus) Update(_ context.Context, o client.Object, _ ...client.SubResourceUpdateOption) error {
	s.namespace.objects[o.GetName()] = o.DeepCopyObject().(client.Object)
	s.namespace.writes++
	return nil
}

// inventories holds the records of each URL.
type inventories map[string][]source.Record

func (i inventories) Open(spec fleetmanagementv1alpha1.ExternalSource, _ map[string][]byte) (source.Source, string, error) {
	return &fakeSource{records: i[spec.HTTP.URL]}, spec.HTTP.URL, nil
}

// comparison is a matcher that the tests can evaluate without the package matcher.
type comparison struct {
	key, value string
	isNegated  bool
}

func (e comparison) String() string {
	if e.isNegated {
		return fmt.Sprintf("%s!=%q", e.key, e.value)
	}
	return fmt.Sprintf("%s=%q", e.key, e.value)
}

// selectedIDs returns the sorted IDs of the collectors whose attributes satisfy all matchers.
func selectedIDs(shown map[string]map[string]string, matchers ...comparison) (ids []string) {
	for _, id := range slices.Sorted(maps.Keys(shown)) {
		if !slices.ContainsFunc(matchers, func(e comparison) bool { return (shown[id][e.key] == e.value) == e.isNegated }) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Few keys and values make policies, syncs and other clients meet often.
var (
	stackKeys   = []string{"a", "b", "c", "d"}
	stackValues = []string{"1", "2"}
	stackIDs    = []string{"h0", "h1", "h2", "h3", "h4", "h5"}
)

// stackSimulation runs the controllers for Collectors, policies and syncs against one stack.
type stackSimulation struct {
	*WithT
	ctx context.Context
	// random makes up the stack and the resources. order decides only when things happen.
	random, order *rand.Rand
	fleet         lossyFleet
	local         map[string]map[string]string
	pipelines     []fleetclient.Pipeline
	inventories   inventories
	namespace     memoryNamespace

	collectorSyncer *CollectorSyncer
	policySyncer    *PolicySyncer
	syncSyncer      *ExternalSyncSyncer
}

// newStackSimulation returns a stack whose collectors have random attributes, and a Collector for each. It must run in a synctest bubble.
func newStackSimulation(t *testing.T, seed, order uint64) *stackSimulation {
	s := &stackSimulation{
		WithT: NewWithT(t), ctx: t.Context(), random: rand.New(rand.NewPCG(seed, 0)), order: rand.New(rand.NewPCG(seed, order)),
		local: map[string]map[string]string{}, inventories: inventories{},
	}
	s.fleet.remote = map[string]map[string]string{}
	s.namespace.objects = map[string]client.Object{}
	for _, id := range stackIDs {
		s.local[id], s.fleet.remote[id] = s.randomAttributes(stackKeys, 4), s.randomAttributes(stackKeys, 3)
		s.put(&fleetmanagementv1alpha1.Collector{
			ObjectMeta: metav1.ObjectMeta{Name: id},
			Spec:       fleetmanagementv1alpha1.CollectorSpec{ID: id, RemoteAttributes: s.randomAttributes(stackKeys, 10)},
		})
	}

	cache, selectors, store := &collectors.Cache{Clock: clock.RealClock{}, List: s.listCollectors}, &planner.Selectors{}, &extsync.Store{}
	s.collectorSyncer = NewCollectorSyncer(CollectorConfig{
		Client: &s.namespace, API: &s.fleet, Clock: clock.RealClock{}, Recorder: &events.FakeRecorder{}, Metrics: NewMetrics(),
		Cache: cache, Selectors: selectors, ExternalAttributes: store, Limits: attributes.DefaultLimits(),
	})
	s.policySyncer = &PolicySyncer{Client: &s.namespace, Selectors: selectors, Limits: attributes.DefaultLimits(), Clock: clock.RealClock{}}
	s.syncSyncer = NewExternalSyncSyncer(ExternalSyncConfig{
		Client: &s.namespace, Sources: s.inventories, Collectors: cache, Selectors: selectors, Attributes: store, Limits: attributes.DefaultLimits(),
		Pipelines:         NewPipelineInventory(func(context.Context) ([]fleetclient.Pipeline, error) { return s.pipelines, nil }, clock.RealClock{}, 0),
		EnqueueCollectors: func(context.Context, string, []string) {}, Recorder: &events.FakeRecorder{}, Clock: clock.RealClock{}, Metrics: NewMetrics(),
	})
	s.Expect(cache.Refresh(s.ctx, 0)).To(Succeed())
	go func() { _ = s.collectorSyncer.Writer.Start(s.ctx) }()
	return s
}

func (s *stackSimulation) listCollectors(ctx context.Context, visit func(fleetclient.Collector)) error {
	return s.fleet.list(ctx, func(c fleetclient.Collector) {
		c.LocalAttributes = s.local[c.ID]
		visit(c)
	})
}

// shown returns the attributes that Grafana shows for each collector.
func (s *stackSimulation) shown() map[string]map[string]string {
	shown := map[string]map[string]string{}
	s.fleet.locked(func() {
		for id, remote := range s.fleet.remote {
			shown[id] = maps.Clone(s.local[id])
			maps.Copy(shown[id], remote)
		}
	})
	return shown
}

func pickOne[T any](random *rand.Rand, all []T) T { return all[random.IntN(len(all))] }

// randomAttributes has each key with a probability of one in n.
func (s *stackSimulation) randomAttributes(keys []string, n int) map[string]string {
	all := map[string]string{}
	for _, key := range keys {
		if s.random.IntN(n) == 0 {
			all[key] = pickOne(s.random, stackValues)
		}
	}
	return all
}

func (s *stackSimulation) randomMatcher(keys []string) comparison {
	return comparison{pickOne(s.random, keys), pickOne(s.random, stackValues), s.random.IntN(3) == 0}
}

func newRemotePolicy(name string, selects comparison, key, value string) *fleetmanagementv1alpha1.RemoteAttributePolicy {
	p := &fleetmanagementv1alpha1.RemoteAttributePolicy{ObjectMeta: metav1.ObjectMeta{Name: name}}
	p.Spec.Selector = fleetmanagementv1alpha1.PolicySelector{Matchers: []string{selects.String()}, IncludeRemoteAttributes: true}
	p.Spec.Attributes = map[string]string{key: value}
	return p
}

// randomPolicy returns a policy and its matcher. Without cycles, a policy sets only a later key than the one that it reads.
func (s *stackSimulation) randomPolicy(name string, allowsCycles bool) (*fleetmanagementv1alpha1.RemoteAttributePolicy, comparison) {
	read, written := stackKeys, stackKeys
	if !allowsCycles {
		split := 1 + s.random.IntN(len(stackKeys)-1)
		read, written = stackKeys[:split], stackKeys[split:]
	}
	selects := s.randomMatcher(read)
	p := newRemotePolicy(name, selects, pickOne(s.random, written), pickOne(s.random, stackValues))
	p.Spec.Priority = s.random.Int32N(2)
	return p, selects
}

// newInventorySync returns a sync for all collectors, and gives its inventory the attributes that the function returns for each.
func (s *stackSimulation) newInventorySync(name string, values func() map[string]string) *fleetmanagementv1alpha1.ExternalAttributeSync {
	o := newSync()
	o.Name, o.Spec.Source.HTTP.URL = name, fmt.Sprint("https://inventory.example/", len(s.inventories))
	o.Spec.MaxShrinkPercent = new(int32(100))
	o.Spec.Mapping.AttributeFields = map[string]string{}
	for _, key := range stackKeys {
		o.Spec.Mapping.AttributeFields[key] = key
	}

	for _, id := range stackIDs {
		record := source.Record{"host": id}
		for key, value := range values() {
			record[key] = value
		}
		s.inventories[o.Spec.Source.HTTP.URL] = append(s.inventories[o.Spec.Source.HTTP.URL], record)
	}
	return o
}

func (s *stackSimulation) randomSync(name string) *fleetmanagementv1alpha1.ExternalAttributeSync {
	o := s.newInventorySync(name, func() map[string]string { return s.randomAttributes(stackKeys, 3) })
	o.Spec.Selector = fleetmanagementv1alpha1.PolicySelector{
		Matchers: []string{s.randomMatcher(stackKeys).String()}, IncludeRemoteAttributes: s.random.IntN(2) == 0,
	}
	return o
}

// put creates a resource, or replaces its spec and annotations.
func (s *stackSimulation) put(o client.Object) {
	o = o.DeepCopyObject().(client.Object)
	o.SetNamespace("team")
	o.SetUID(types.UID(o.GetName()))
	o.SetGeneration(1)

	switch stored := s.namespace.objects[o.GetName()].(type) {
	case *fleetmanagementv1alpha1.RemoteAttributePolicy:
		o.(*fleetmanagementv1alpha1.RemoteAttributePolicy).Status = stored.Status
		o.SetGeneration(stored.Generation + 1)
	case *fleetmanagementv1alpha1.ExternalAttributeSync:
		o.(*fleetmanagementv1alpha1.ExternalAttributeSync).Status = stored.Status
		o.SetGeneration(stored.Generation + 1)
	}
	s.namespace.objects[o.GetName()] = o
}

func (s *stackSimulation) policy(name string) *fleetmanagementv1alpha1.RemoteAttributePolicy {
	return s.namespace.objects[name].(*fleetmanagementv1alpha1.RemoteAttributePolicy)
}

func reconcileStored[T lifecycle.Object](s *stackSimulation, syncer lifecycle.Syncer[T], o T) {
	r := lifecycle.Reconciler[T]{
		Client: &s.namespace, Recorder: &events.FakeRecorder{}, Syncer: syncer, Now: time.Now, Condition: fleetmanagementv1alpha1.ConditionSynced,
	}
	_, err := r.Reconcile(s.ctx, o.DeepCopyObject().(T))
	s.Expect(err).NotTo(HaveOccurred())
}

// reconcile reconciles a share of the resources in a random order, and lets the writer send the changes.
func (s *stackSimulation) reconcile(percent int) {
	names := slices.Sorted(maps.Keys(s.namespace.objects))
	for _, i := range s.order.Perm(len(names))[:len(names)*percent/100] {
		switch o := s.namespace.objects[names[i]].(type) {
		case *fleetmanagementv1alpha1.Collector:
			reconcileStored(s, s.collectorSyncer, o)
		case *fleetmanagementv1alpha1.RemoteAttributePolicy:
			reconcileStored(s, s.policySyncer, o)
		case *fleetmanagementv1alpha1.ExternalAttributeSync:
			reconcileStored(s, s.syncSyncer, o)
		}
	}
	time.Sleep(10 * time.Second)
	synctest.Wait()
}

// settle reconciles all resources until neither their status nor the stack has changed twice in a row.
func (s *stackSimulation) settle() {
	for rounds, quiet := 0, 0; quiet < 2; rounds++ {
		s.Expect(rounds).To(BeNumerically("<", 20), "the resources keep changing")
		writes, shown := s.namespace.writes, s.shown()
		s.reconcile(100)

		quiet++
		if writes != s.namespace.writes || !maps.EqualFunc(shown, s.shown(), maps.Equal) {
			quiet = 0
		}
	}
}

func forEachSeed(t *testing.T, seeds uint64, test func(t *testing.T, seed uint64)) {
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, seed) })
		})
	}
}

func TestPoliciesAndSyncsSettleInAnyOrder(t *testing.T) {
	forEachSeed(t, 40, func(t *testing.T, seed uint64) {
		allowsCycles := seed%2 == 0
		play := func(order uint64) map[string]map[string]string {
			s := newStackSimulation(t, seed, order)
			wanted := []client.Object{s.randomSync("cmdb"), s.randomSync("netbox")}
			detours := []client.Object{s.randomSync("cmdb")}
			matchers := map[string]comparison{}
			for _, name := range []string{"p1", "p2", "p3", "p4"} {
				p, selects := s.randomPolicy(name, allowsCycles)
				detour, _ := s.randomPolicy(name, true)
				wanted, detours, matchers[name] = append(wanted, p), append(detours, detour), selects
			}

			for _, resources := range [][]client.Object{detours[:s.order.IntN(len(detours)+1)], wanted} {
				for _, i := range s.order.Perm(len(resources)) {
					s.put(resources[i])
					s.reconcile(s.order.IntN(101))
				}
			}
			s.settle()

			for name, selects := range matchers {
				status := s.policy(name).Status
				s.Expect(meta.IsStatusConditionTrue(status.Conditions, "Synced")).To(BeTrue(), "%s: %v", name, status.Conditions)
				if !allowsCycles {
					s.Expect(status.MatchedCollectorIDs).To(ConsistOf(selectedIDs(s.shown(), selects)), "%s selects by what Grafana shows", name)
				}
			}
			return s.shown()
		}
		NewWithT(t).Expect(play(1)).To(Equal(play(2)))
	})
}

// addPipelines creates random pipelines, and returns their matchers. Those whose name starts with "own" have a Pipeline in the namespace.
func (s *stackSimulation) addPipelines(names ...string) map[string][]comparison {
	matchers := map[string][]comparison{}
	for _, name := range names {
		live := fleetclient.Pipeline{ID: "id-" + name, Name: name, Enabled: true}
		for range 1 + s.random.IntN(2) {
			m := s.randomMatcher(stackKeys)
			matchers[name], live.Matchers = append(matchers[name], m), append(live.Matchers, m.String())
		}
		s.pipelines = append(s.pipelines, live)
		if strings.HasPrefix(name, "own") {
			s.put(&fleetmanagementv1alpha1.Pipeline{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: fleetmanagementv1alpha1.PipelineStatus{ID: live.ID}})
		}
	}
	s.Expect(s.syncSyncer.Pipelines.Refresh(s.ctx)).To(Succeed())
	return matchers
}

func countMissing(all, from []string) int32 {
	return int32(len(slices.DeleteFunc(slices.Clone(all), func(id string) bool { return slices.Contains(from, id) })))
}

func TestADryRunPredictsTheRealRun(t *testing.T) {
	seeds, affectedSeeds := 0, 0
	forEachSeed(t, 100, func(t *testing.T, seed uint64) {
		s := newStackSimulation(t, seed, 1)
		for _, id := range stackIDs {
			spec := &s.namespace.objects[id].(*fleetmanagementv1alpha1.Collector).Spec
			spec.ConflictPolicy = pickOne(s.random, []fleetmanagementv1alpha1.ConflictPolicy{"", "", "", "Skip", "Fail"})
			spec.ReleasePolicy = pickOne(s.random, []fleetmanagementv1alpha1.ReleasePolicy{"", "", "Remove"})
		}
		for _, name := range []string{"p1", "p2", "p3"} {
			p, _ := s.randomPolicy(name, true)
			s.put(p)
		}
		s.put(s.randomSync(pickOne(s.random, []string{"assets", "netbox"})))
		matchers := s.addPipelines("own1", "own2", "own3", "own4", "foreign1", "foreign2")

		// The dry run is for a new sync, for other records, or for another selector.
		first, next := s.randomSync("cmdb"), s.randomSync("cmdb")
		if seed%3 > 0 {
			s.put(first)
		}
		if seed%3 == 2 {
			next.Spec.Source = first.Spec.Source
		}
		s.settle()
		before := s.shown()

		next.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: "true"}
		s.put(next)
		s.settle()
		s.Expect(s.shown()).To(Equal(before), "the dry run changes nothing")
		predicted := s.namespace.objects["cmdb"].(*fleetmanagementv1alpha1.ExternalAttributeSync)
		message := syncedMessage(predicted)

		next.Annotations = nil
		s.put(next)
		s.settle()
		after := s.shown()

		var affected []fleetmanagementv1alpha1.AffectedPipeline
		var losing, losingAll, gaining int32
		for name, selects := range matchers {
			had, has := selectedIDs(before, selects...), selectedIDs(after, selects...)
			lost, gained := countMissing(had, has), countMissing(has, had)
			losesAll := lost > 0 && len(has) == 0
			switch {
			case lost+gained == 0:
			case strings.HasPrefix(name, "own"):
				affected = append(affected, fleetmanagementv1alpha1.AffectedPipeline{Name: name, Lost: lost, Gained: gained})
				reachesNone := fmt.Sprintf("Pipeline %s would lose %s and reach none.", name, wording.Count(int(lost), "collector"))
				s.Expect(strings.Contains(message, reachesNone)).To(Equal(losesAll), message)
			case losesAll:
				losing, losingAll = losing+1, losingAll+1
			default:
				losing, gaining = losing+min(lost, 1), gaining+min(gained, 1)
			}
		}
		s.Expect(predicted.Status.AffectedPipelines).To(ConsistOf(affected), message)
		counted := fmt.Sprintf("%d would lose collectors, %d would then reach none, and %d would gain", losing, losingAll, gaining)
		s.Expect(strings.Contains(message, counted)).To(Equal(losing+gaining > 0), message)
		s.Expect(message).NotTo(ContainSubstring("foreign"))
		seeds, affectedSeeds = seeds+1, affectedSeeds+min(len(affected), 1)

		for _, key := range stackKeys {
			overwritten := slices.DeleteFunc(slices.Clone(stackIDs), func(id string) bool {
				owners := s.namespace.objects[id].(*fleetmanagementv1alpha1.Collector).Status.AttributeOwners
				return attributes.Owned(planner.SyncLayer(predicted), owners)[key] == "" || before[id][key] == "" || before[id][key] == after[id][key]
			})
			if len(overwritten) == 0 {
				s.Expect(message).NotTo(MatchRegexp(`"%s" on \d+ collectors? \(for example`, key))
				continue
			}
			id := overwritten[0]
			s.Expect(message).To(ContainSubstring("%q on %s (for example %q with %q on %q)",
				key, wording.Count(len(overwritten), "collector"), before[id][key], after[id][key], id))
		}
	})
	NewWithT(t).Expect(affectedSeeds).To(BeNumerically(">=", seeds/3), "seeds in which a Pipeline is affected")
}

func TestAnUpgradeRemovesManyAttributesOfAPolicyOnlyAfterApproval(t *testing.T) {
	for name, test := range map[string]struct {
		// replaced is the number of collectors on which the inventory has replaced the value that the policy selects.
		replaced  int
		isStalled bool
		resolve   func(p *fleetmanagementv1alpha1.RemoteAttributePolicy, token string)
		remaining int
	}{
		"one collector": {replaced: 1, remaining: 5},
		"an approval": {replaced: 5, isStalled: true, remaining: 1, resolve: func(p *fleetmanagementv1alpha1.RemoteAttributePolicy, token string) {
			p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationApproveRemoval: token}
		}},
		"a wrong token": {replaced: 5, isStalled: true, remaining: 6, resolve: func(p *fleetmanagementv1alpha1.RemoteAttributePolicy, _ string) {
			p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationApproveRemoval: "guess"}
		}},
		"a corrected selector": {replaced: 6, isStalled: true, remaining: 6, resolve: func(p *fleetmanagementv1alpha1.RemoteAttributePolicy, _ string) {
			p.Spec.Selector.Matchers = []string{`a="new"`}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newStackSimulation(t, 0, 0)
				countCanaries := func() int { return len(selectedIDs(s.shown(), comparison{key: "ring", value: "canary"})) }
				values := append(slices.Repeat([]string{"new"}, test.replaced), slices.Repeat([]string{"old"}, len(stackIDs))...)
				s.put(s.newInventorySync("cmdb", func() map[string]string {
					value := values[0]
					values = values[1:]
					return map[string]string{"a": value}
				}))
				s.put(newRemotePolicy("ring", comparison{key: "a", isNegated: true}, "ring", "canary"))
				s.settle()

				// An earlier version has selected all collectors by the replaced value, and has set no Stalled condition.
				s.put(newRemotePolicy("ring", comparison{key: "a", value: "old"}, "ring", "canary"))
				p := s.policy("ring")
				p.Status.ObservedGeneration = p.Generation
				meta.RemoveStatusCondition(&p.Status.Conditions, fleetmanagementv1alpha1.ConditionStalled)
				s.settle()

				p = s.policy("ring").DeepCopy()
				s.Expect(meta.IsStatusConditionTrue(p.Status.Conditions, "Stalled")).To(Equal(test.isStalled))
				if test.isStalled {
					s.Expect(countCanaries()).To(Equal(len(stackIDs)))
					quoted := strings.Split(meta.FindStatusCondition(p.Status.Conditions, "Synced").Message, `"`)
					test.resolve(p, quoted[len(quoted)-2])
					s.put(p)
					s.settle()
				}
				s.Expect(countCanaries()).To(Equal(test.remaining))
				s.Expect(meta.IsStatusConditionTrue(s.policy("ring").Status.Conditions, "Synced")).To(Equal(name != "a wrong token"))
			})
		})
	}
}
