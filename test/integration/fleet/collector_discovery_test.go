// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"fmt"
	"strings"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/types/known/timestamppb"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/match"
)

func (env *collectorDiscoveryEnvironment) markInactive(id string) {
	env.fleet.EditCollector(id, func(c *collectorv1.Collector) { c.MarkedInactiveAt = timestamppb.New(env.clock.Now()) })
}

// collectorNames returns the names c00, c01, …, which are also valid IDs.
func collectorNames(n int) []string {
	var all []string
	for i := range n {
		all = append(all, fmt.Sprintf("c%02d", i))
	}
	return all
}

var _ = Describe("A CollectorDiscovery", func() {
	It("creates Collectors and makes no further writes", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors("edge-1", "Edge.2")
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		name := env.resourceNames(ctx)()[1]
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"edge-1", name}))
		Expect(name).To(MatchRegexp("^edge-2-[a-z2-7]{10}$"))
		c := env.getCollector(ctx, name)
		Expect(c.Spec).To(Equal(fleetmanagementv1alpha1.CollectorSpec{
			ID: "Edge.2", ConflictPolicy: fleetmanagementv1alpha1.ConflictOverwrite, ReleasePolicy: fleetmanagementv1alpha1.ReleaseRestore,
		}))
		Expect(c.Labels).To(Equal(map[string]string{
			fleetmanagementv1alpha1.LabelCollectorDiscoveryName: "all", fleetmanagementv1alpha1.LabelCollectorDiscoveryNamespace: env.namespace,
		}))
		Expect(c.Annotations).To(Equal(map[string]string{
			fleetmanagementv1alpha1.AnnotationCollectorID: "Edge.2", fleetmanagementv1alpha1.AnnotationCollectorDiscoveredBy: env.namespace + "/all",
		}))
		for _, name := range env.resourceNames(ctx)() {
			eventually(env, func() bool { return env.getCollector(ctx, name).Status.Registered }).Should(BeTrue())
		}
		Expect(env.fleetRequests()).To(HaveLen(1), "one list")
		env.expectNoRequests(env.reconcileDiscovery)
		Expect(env.metric("fleet_discovery_list_collectors_result_size")()).To(Equal(2.0))

		env.addRemoteCollectors("edge-3")
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(ContainElement("edge-3"))
		eventually(env, func() bool { return env.getCollector(ctx, "edge-3").Status.Registered }).Should(BeTrue())
		Expect(env.fleetRequests()).To(HaveLen(2), "another list")
	})

	It("follows a rollout of collectors with each list, without approval", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.options.Fleet.CollectorPollInterval = time.Minute
		env.addRemoteCollectors(collectorNames(6)...)
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		env.addRemoteCollectors("new")
		for _, id := range collectorNames(6) {
			env.markInactive(id)
		}
		env.advanceClock(time.Minute)
		Expect(env.resourceNames(ctx)()).To(ContainElement("new"))
		for _, id := range collectorNames(6) {
			env.fleet.DeleteCollector(id)
		}
		env.advanceClock(time.Minute)
		eventually(env, env.resourceNames(ctx)).Should(ConsistOf("new"))
	})

	It("selects collectors by attributes or IDs", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors("local", "selected", "other")
		env.fleet.EditCollector("selected", func(c *collectorv1.Collector) { c.LocalAttributes["env"] = "test" })
		env.fleet.EditCollector("other", func(c *collectorv1.Collector) { c.LocalAttributes["env"] = "test" })
		env.fleet.PutCollector(&collectorv1.Collector{Id: "remote", RemoteAttributes: map[string]string{"env": "prod"}})
		env.createDiscovery(ctx, withSelector(`env="prod"`), func(o *fleetmanagementv1alpha1.CollectorDiscovery) {
			o.Spec.Selector.CollectorIDs = []string{"selected"}
		})
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"local", "remote", "selected"}))
	})

	It("creates no Collectors for inactive collectors, but keeps existing ones", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(3)...)
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		env.addRemoteCollectors("late")
		for _, id := range append(collectorNames(3), "late") {
			env.markInactive(id)
		}
		env.discoverAgain()
		eventually(env, func() int32 { return env.getStatus(ctx).outOfScope }).Should(BeEquivalentTo(3))
		Expect(env.resourceNames(ctx)()).To(Equal(collectorNames(3)))
		Expect(env.discoveryReady(ctx)()).To(Equal("True/Synced"))
		Expect(env.fleet.Count("GetCollector", bulkUpdate)).To(BeZero())
		env.patchDiscovery(ctx, `{"spec": {"includeInactive": true}}`)
		eventually(env, env.resourceNames(ctx)).Should(Equal(append(collectorNames(3), "late")))
	})

	It("deletes an unedited Collector when its collector is deleted, but keeps an edited one", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(5)...)
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		patch(ctx, env.newCollector("c03", ""), `{"spec": {"remoteAttributes": {"team": "a"}}}`)
		patch(ctx, env.newCollector("c04", ""), `{"metadata": {"labels": {"team": "a"}, "annotations": {"team": "a"}}}`)
		eventually(env, func() map[string]string { return env.fleet.Collector("c03").GetRemoteAttributes() }).Should(HaveKeyWithValue("team", "a"))
		eventually(env, func() int { return env.fleet.Count("GetCollector") }).Should(Equal(2), "reads before and after the first change")
		for _, id := range []string{"c02", "c03", "c04"} {
			env.fleet.DeleteCollector(id)
		}
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"c00", "c01", "c03 (stale)"}))
		eventually(env, func() []string { return env.getStatus(ctx).stale }).Should(Equal([]string{"c03"}))
		Expect(env.getCollector(ctx, "c03").Spec.RemoteAttributes).To(Equal(map[string]string{"team": "a"}))
		Expect(env.fleet.Count("GetCollector")).To(Equal(5), "one lookup for each missing collector")
		env.discoverAgain()
		Expect(env.fleet.Count("GetCollector")).To(Equal(5), "no lookup for stale Collectors")
		eventually(env, env.eventNotes(ctx, "Pruned")).Should(And(ContainElement(ContainSubstring("c02")), ContainElement(ContainSubstring("c04"))))
	})

	It("does not wait for its next poll to replace a deleted Collector that had a policy's attributes", Label("scenario"), func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.enableControllers("collector", "collector-discovery", "policy")
		original := map[string]string{"team": "none"}
		env.addRemoteCollector("edge", map[string]string{"os": "linux"}, original)
		policy := env.newPolicy("linux", []string{"os=linux"}, map[string]string{"team": "a", "tier": "1"})
		env.create(ctx, policy)
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.remoteAttributes("edge")).Should(Equal(policy.Spec.Attributes))
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))

		deleted, lists := env.getCollector(ctx, "edge"), env.fleet.Count(listCollectors)
		Expect(cluster.Client.Delete(ctx, deleted)).To(Succeed())
		eventually(env, func() *fleetmanagementv1alpha1.Collector { return env.getCollector(ctx, "edge") }).
			Should(And(Not(BeNil()), HaveField("UID", Not(Equal(deleted.UID)))))
		eventually(env, env.remoteAttributes("edge")).Should(Equal(policy.Spec.Attributes))
		Expect(env.fleet.Count(listCollectors)).To(Equal(lists))

		By("restoring the original attributes if no discovery imports the collector again")
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		Expect(cluster.Client.Delete(ctx, env.discovery)).To(Succeed())
		Expect(cluster.Client.Delete(ctx, env.getCollector(ctx, "edge"))).To(Succeed())
		eventually(env, env.isCollectorDeleted(ctx, "edge")).Should(BeTrue())
		Expect(env.remoteAttributes("edge")()).To(Equal(original))
	})

	It("keeps a Collector if its collector is missing from the list response but is found by ID", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(3)...)
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{"True/Synced": 3}))
		env.fleet.DeleteCollector("c02")
		release := make(chan struct{})
		env.fleet.Fail(fleetserver.Rule{Procedure: "GetCollector", Times: 1, Respond: fleetserver.Hold(release)})
		env.clock.Step(untilNextDiscovery) // advanceClock would block on the held request
		triggerReconciliation(env.discovery)
		Eventually(func() int { return env.fleet.Count("GetCollector") }).Should(Equal(1))
		Eventually(func() bool { // the request is still in flight, so the manager is not idle
			missing := env.newCollector("c02", "")
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(missing), missing)).To(Succeed())
			return missing.Status.Registered
		}).Should(BeFalse())
		env.addRemoteCollectors("c02")
		close(release)
		eventually(env, func() bool { return env.getCollector(ctx, "c02").Status.Registered }).Should(BeTrue())
		env.reconcileDiscovery()
		Expect(env.resourceNames(ctx)()).To(Equal(collectorNames(3)))
		Expect(env.fleet.Count("GetCollector")).To(Equal(1))
	})

	It("requires approval for removals if most or all of the collectors are missing", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(7)...)
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{"True/Synced": 7}))
		for _, id := range collectorNames(7)[1:] {
			env.fleet.DeleteCollector(id)
		}
		env.discoverAgain()
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/RemovalSuspended"))
		env.fleet.DeleteCollector("c00")
		env.discoverAgain()
		eventually(env, func() string { return env.discoveryMessage(ctx) }).Should(match.Substrings("7 of", "7 imported", "approve-removal"))
		Expect(env.resourceNames(ctx)()).To(Equal(collectorNames(7)))
		Expect(env.fleet.Count("GetCollector")).To(BeZero())
		eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{"False/NotRegistered": 7}))
		env.expectNoRequests(func() { env.reconcileDiscovery() })
		env.addRemoteCollectors(collectorNames(7)...)
		env.discoverAgain()
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.resourceNames(ctx)()).To(Equal(collectorNames(7)))
	})

	It("ignores Collectors created by another discovery", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(3)...)
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		second := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: "second"}}
		second.Spec.Policy.OnCollectorRemoved = fleetmanagementv1alpha1.RemovalDelete
		env.create(ctx, second)
		eventually(env, func() int32 {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(second), second)).To(Succeed())
			return second.Status.ConflictsTotal
		}).Should(BeEquivalentTo(3))
		Expect(second.Status.Conflicts[0]).To(Equal(fleetmanagementv1alpha1.CollectorConflict{CollectorID: "c00", CRName: "c00", Reason: "OwnedByOtherDiscovery"}))
		Expect(env.metric("fleet_discovery_objects", "kind", "CollectorDiscovery", "state", "conflict")()).To(Equal(3.0))
		Expect(env.eventNotes(ctx, "Conflict")()).To(HaveLen(3))
		env.fleet.DeleteCollector("c02")
		env.discoverAgain()
		env.reconcile(second)
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"c00", "c01", "c02 (stale)"}), "the first discovery's policy applies")
	})

	It("adopts Collectors created by fleet-management-operator without duplicating them or writing to Fleet Management", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors("Edge.1", "edge-2")
		for name, id := range map[string]string{"edge-1-1a2b3": "Edge.1", "edge-2": "edge-2"} {
			env.create(ctx, env.newCollector(name, id, func(c *fleetmanagementv1alpha1.Collector) {
				c.Finalizers = []string{fleetmanagementv1alpha1.CollectorFinalizer}
				c.Labels = map[string]string{fleetmanagementv1alpha1.LabelCollectorDiscoveryName: "all"}
				c.Annotations = map[string]string{
					fleetmanagementv1alpha1.AnnotationCollectorDiscoveredBy: env.namespace + "/all", fleetmanagementv1alpha1.AnnotationCollectorID: id,
				}
			}))
		}
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.getStatus(ctx).managed).To(BeEquivalentTo(2))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"edge-1-1a2b3", "edge-2"}))
		Expect(env.fleetRequests()).To(HaveLen(1), "one list")
	})

	It("reports a missing target namespace and resumes once the namespace is created", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors("edge-1")
		target := env.namespace + "-target"
		env.createDiscovery(ctx, func(o *fleetmanagementv1alpha1.CollectorDiscovery) { o.Spec.TargetNamespace = target })
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/UpsertFailed"))
		Expect(env.discoveryMessage(ctx)).To(match.Substrings(`"`+target+`"`, "spec.targetNamespace"))
		cluster.CreateNamespace(ctx, target)
		DeferCleanup(func(ctx SpecContext) {
			env.stopManager()
			cluster.DeleteAll(ctx, target, writtenKinds()...)
		})
		triggerReconciliation(env.discovery)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: target, Name: "edge-1"}, &fleetmanagementv1alpha1.Collector{})).To(Succeed())
	})

	It("creates the remaining Collectors if the API server rejects one", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(strings.Repeat("x", 600), "edge-1", "edge-2")
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/UpsertFailed"))
		Expect(env.discoveryMessage(ctx)).To(match.Substrings("1 Collector", "collector xxx"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"edge-1", "edge-2"}))
		for _, name := range []string{"edge-1", "edge-2"} {
			eventually(env, func() bool { return env.getCollector(ctx, name).Status.Registered }).Should(BeTrue())
		}
		writes := env.writes()
		env.reconcileDiscovery()
		Expect(env.writes().Since(writes)).To(BeEmpty())
		patch(ctx, &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: "all"}},
			fmt.Sprintf(`{"metadata": {"annotations": {%q: "1"}}}`, fleetmanagementv1alpha1.AnnotationRetry))
		eventually(env, func() kube.Counts { return env.writes().Since(writes) }).Should(Equal(kube.Counts{"create collectors": 1}))
	})

	It("creates 2,000 Collectors in batches and makes no further writes", Label("long"), func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		const many = 2000
		env.fleet.PutCollectors(many, func(i int) *collectorv1.Collector { return &collectorv1.Collector{Id: fmt.Sprintf("edge-%04d", i)} })
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.getStatus(ctx).managed).To(BeEquivalentTo(many))
		writes := env.writes()
		Expect(writes["create collectors"]).To(Equal(many))
		Expect(writes["update collectordiscoveries/status"]).To(Equal(1))
		eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{"True/Synced": many}))
		Expect(env.fleetRequests()).To(HaveLen(4), "one list of four pages")
		env.expectNoRequests(func() { env.reconcileDiscovery() })
	})
})
