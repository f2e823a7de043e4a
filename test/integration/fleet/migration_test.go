// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// previousMessage is the message that these tests use for conditions set by fleet-management-operator.
const previousMessage = "Set by fleet-management-operator"

// createMigratedPipeline creates a Pipeline with the finalizer and status that fleet-management-operator would have set.
func (env *environment) createMigratedPipeline(ctx context.Context, name, id, reason string, change ...pipelineOption) {
	GinkgoHelper()
	p := env.newPipeline(name, change...)
	p.Finalizers = []string{fleetmanagementv1alpha1.PipelineFinalizer}
	env.create(ctx, p)
	p.Status.ID, p.Status.ObservedGeneration = id, p.Generation
	for _, condition := range []string{fleetmanagementv1alpha1.ConditionReady, fleetmanagementv1alpha1.ConditionSynced} {
		p.Status.Conditions = append(p.Status.Conditions, metav1.Condition{
			Type: condition, Status: metav1.ConditionTrue, Reason: reason, Message: previousMessage, LastTransitionTime: metav1.Now(), ObservedGeneration: p.Generation,
		})
	}
	Expect(cluster.Client.Status().Update(ctx, p)).To(Succeed())
}

var _ = Describe("A Pipeline created by fleet-management-operator", Label("scenario"), func() {
	It("keeps its pipeline and sends no update request", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("one")
		env.createMigratedPipeline(ctx, "one", id, "Synced")
		env.startManager(ctx)
		eventually(env, func() string { return env.pipelineStatus(ctx, "one").SyncedHash }).ShouldNot(BeEmpty())
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("True/Synced"))
		Expect(env.pipelineStatus(ctx, "one").Adopted).To(BeFalse())
		Expect(env.fleet.Count(pipelineCalls...)).To(Equal(1), "one list")
		Expect(env.writes()["update pipelines/status"]).To(Equal(1))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })

		env.patchPipeline(ctx, "one", `{"spec": {"enabled": false}}`)
		eventually(env, func() bool { return env.remotePipeline(id).GetEnabled() }).Should(BeFalse())
		Expect(pipelineMetadata(env.fleet.Pipeline(id))).To(HaveKeyWithValue("k8s.name", "one"), "the ownership metadata is added with the next update")
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty(), "the pipeline belongs to the Pipeline")
	})

	It("keeps what was done in Grafana before the migration, and reverts later edits", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.createMigratedPipeline(ctx, "same", env.addRemotePipeline("same"), "Synced")
		env.createMigratedPipeline(ctx, "edited", env.addRemotePipeline("edited", setContents(editedContents)), "Synced")
		env.createMigratedPipeline(ctx, "paused", env.addRemotePipeline("paused", disable), "Synced",
			func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true })
		env.createMigratedPipeline(ctx, "same-paused", env.addRemotePipeline("same_paused"), "Synced", withName("same_paused"),
			func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true })
		env.createMigratedPipeline(ctx, "deleted", "404", "Synced")
		env.startManager(ctx)
		eventually(env, func() string { return env.pipelineStatus(ctx, "paused").SyncedHash }).ShouldNot(BeEmpty())
		eventually(env, func() string { return env.pipelineStatus(ctx, "same-paused").SyncedHash }).ShouldNot(BeEmpty())
		Expect(env.pipelineReady(ctx, "same-paused")()).To(Equal("True/Synced"))
		Expect(env.pipelineReady(ctx, "paused")()).To(Equal("False/Paused"))
		env.patchPipeline(ctx, "paused", `{"spec": {"paused": false}}`)
		eventually(env, env.pipelineDrifted(ctx, "paused")).Should(Equal("True/RemoteModified"))
		eventually(env, env.pipelineDrifted(ctx, "edited")).Should(Equal("True/RemoteModified"))
		eventually(env, env.pipelineReady(ctx, "deleted")).Should(Equal("False/RemoteDeleted"))

		writes := env.writes()
		env.restartManager(ctx)
		env.pollPipelines()
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(env.fleet.Calls(pipelineWrites...)).To(BeEmpty())

		By("changing one manifest, and copying an edit to another")
		env.patchPipeline(ctx, "edited", `{"spec": {"contents": "example { }"}}`)
		eventually(env, env.remoteContents("edited")).Should(Equal("example { }"))
		env.patchPipeline(ctx, "paused", `{"spec": {"enabled": false}}`)
		eventually(env, env.pipelineDrifted(ctx, "paused")).Should(BeEmpty())

		By("editing the pipelines in Grafana")
		for _, name := range []string{"same", "edited", "paused"} {
			env.fleet.EditPipeline(name, setContents("stray { }"))
			env.pollPipelines()
			eventually(env, env.remoteContents(name)).ShouldNot(Equal("stray { }"), name)
		}
	})

	It("deletes its pipeline, which has no ownership metadata", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.createMigratedPipeline(ctx, "one", env.addRemotePipeline("one"), "Synced")
		env.deletePipelines(ctx, "one")
		env.startManager(ctx)
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty())
	})

	It("prevents other Pipelines from adopting its pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("shared")
		env.createMigratedPipeline(ctx, "one", id, "Synced", withName("shared"), func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true })
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("two", withName("shared"), withAdoptionPolicy(fleetmanagementv1alpha1.AdoptIfUnmanaged)))
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("False/NameInUse"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("mirrors its pipeline if the import mode is read-only", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing", setContents("example {}"))
		env.createMigratedPipeline(ctx, "one", id, "ReadOnly", withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly),
			withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id))
		env.startManager(ctx)
		eventually(env, func() string { return env.getPipeline(ctx, "one").Spec.Contents }).Should(Equal("example {}"))
		eventually(env, func() string { return env.pipelineStatus(ctx, "one").SyncedHash }).ShouldNot(BeEmpty())
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("is synced, even if its last update failed", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.create(ctx, env.newPipeline("one"))
		p := env.getPipeline(ctx, "one")
		p.Status.ObservedGeneration = p.Generation
		p.Status.Conditions = []metav1.Condition{{
			Type: "Ready", Status: metav1.ConditionFalse, Reason: "SyncFailed", LastTransitionTime: metav1.Now(), ObservedGeneration: p.Generation,
		}}
		Expect(cluster.Client.Status().Update(ctx, p)).To(Succeed())
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})
})

// createMigrated creates o as fleet-management-operator would have left it. The function adds the given finalizer, calls setStatus and sets
// the given conditions to True.
func createMigrated(ctx context.Context, o lifecycle.Object, finalizer string, setStatus func(), conditions ...string) {
	GinkgoHelper()
	if finalizer != "" {
		o.SetFinalizers([]string{finalizer})
	}
	Expect(cluster.Client.Create(ctx, o)).To(Succeed())
	setStatus()
	*o.ObservedGeneration() = o.GetGeneration()
	for _, condition := range conditions {
		*o.StatusConditions() = append(*o.StatusConditions(), metav1.Condition{
			Type: condition, Status: metav1.ConditionTrue, Reason: "Synced", Message: previousMessage, LastTransitionTime: metav1.Now(), ObservedGeneration: o.GetGeneration(),
		})
	}
	Expect(cluster.Client.Status().Update(ctx, o)).To(Succeed())
}

var _ = Describe("A Collector created by fleet-management-operator", Label("scenario"), func() {
	It("keeps its collector disabled until the manifest changes, and reverts later edits", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.enableControllers("collector")
		disable := func(c *collectorv1.Collector) { c.Enabled = new(false) }
		isEnabled := func() bool { return env.fleet.Collector("edge-1").GetEnabled() }
		env.addRemoteCollector("edge-1", nil, nil)
		env.fleet.EditCollector("edge-1", disable)
		c := env.newCollector("edge", "edge-1")
		c.Spec.Enabled = new(true)
		createMigrated(ctx, c, fleetmanagementv1alpha1.CollectorFinalizer, func() { c.Status.Registered, c.Status.Enabled = true, new(false) }, "Ready", "Synced")

		env.startManager(ctx)
		eventually(env, env.collectorCondition(ctx, "edge", "Drifted")).Should(Equal("True/RemoteModified"))
		env.waitUntilIdle()
		writes := env.writes()
		env.restartManager(ctx)
		env.pollCollectors()
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(env.fleet.Count("UpdateCollector")).To(BeZero())

		By("changing the manifest")
		patch(ctx, env.newCollector("edge", ""), `{"spec": {"name": "The edge"}}`)
		eventually(env, isEnabled).Should(BeTrue())
		eventually(env, env.collectorCondition(ctx, "edge", "Drifted")).Should(BeEmpty())

		By("disabling the collector in Grafana")
		env.fleet.EditCollector("edge-1", disable)
		env.pollCollectors()
		eventually(env, isEnabled).Should(BeTrue())
	})
})

var _ = Describe("Resources created by fleet-management-operator", Label("scenario"), func() {
	It("become ready without writing to Fleet Management", func(ctx SpecContext) {
		env := newSyncEnvironment(ctx)
		env.enableControllers("pipeline", "collector", "policy", "pipeline-discovery", "collector-discovery", "external-sync", "tenant-policy")
		managedID, discoveredID := env.addRemotePipeline("managed"), env.addRemotePipeline("Discovered by it")
		attributes := map[string]string{"team": "payments", "floor": "3", "region": "eu", "rack": "7"}
		env.addRemoteCollector(collectorID(0), map[string]string{"env": "dev"}, attributes)
		lastSync := metav1.NewTime(env.clock.Now().Add(-time.Minute))
		meta := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: env.namespace, Name: name} }
		conditions := []string{"Ready", "Synced"}

		managed := env.newPipeline("managed")
		createMigrated(ctx, managed, fleetmanagementv1alpha1.PipelineFinalizer, func() { managed.Status.ID = managedID }, conditions...)
		adopted := env.newPipeline("discovered-by-it-0a1b2", withName("Discovered by it"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, discoveredID),
			withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineDiscoveredBy, env.namespace+"/all"))
		adopted.Labels = map[string]string{
			fleetmanagementv1alpha1.LabelPipelineDiscoveryName: "all", fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace: env.namespace,
		}
		createMigrated(ctx, adopted, fleetmanagementv1alpha1.PipelineFinalizer, func() { adopted.Status.ID = discoveredID }, conditions...)
		pipelines := &fleetmanagementv1alpha1.PipelineDiscovery{ObjectMeta: meta("all")}
		pipelines.Spec.ImportMode = fleetmanagementv1alpha1.ImportAdopt
		createMigrated(ctx, pipelines, "", func() {
			pipelines.Status.PipelinesObserved, pipelines.Status.PipelinesManaged, pipelines.Status.LastSyncTime = 2, 1, &lastSync
			pipelines.Status.Conflicts = []fleetmanagementv1alpha1.PipelineConflict{{PipelineID: "managed", CRName: "managed", Reason: fleetmanagementv1alpha1.ConflictNotOwned}}
		}, conditions...)

		collector := env.newCollector("edge", collectorID(0), withRemoteAttributes(map[string]string{"floor": "3"}))
		collector.Labels = map[string]string{
			fleetmanagementv1alpha1.LabelCollectorDiscoveryName: "all", fleetmanagementv1alpha1.LabelCollectorDiscoveryNamespace: env.namespace,
		}
		collector.Annotations = map[string]string{
			fleetmanagementv1alpha1.AnnotationCollectorID: collectorID(0), fleetmanagementv1alpha1.AnnotationCollectorDiscoveredBy: env.namespace + "/all",
		}
		createMigrated(ctx, collector, fleetmanagementv1alpha1.CollectorFinalizer, func() {
			collector.Status.Registered, collector.Status.LocalAttributes = true, map[string]string{"env": "dev"}
			collector.Status.AttributeOwners = []fleetmanagementv1alpha1.AttributeOwner{
				{Key: "floor", OwnerKind: fleetmanagementv1alpha1.OwnerCollector, OwnerName: env.namespace + "/edge", Value: "3"},
				{Key: "region", OwnerKind: fleetmanagementv1alpha1.OwnerRemoteAttributePolicy, OwnerName: env.namespace + "/region", Value: "eu"},
				{Key: "team", OwnerKind: fleetmanagementv1alpha1.OwnerExternalAttributeSync, OwnerName: env.namespace + "/cmdb", Value: "payments"},
			}
		}, conditions...)
		collectors := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: meta("all")}
		createMigrated(ctx, collectors, "", func() {
			collectors.Status.CollectorsObserved, collectors.Status.CollectorsManaged, collectors.Status.LastSyncTime = 1, 1, &lastSync
		}, conditions...)
		policy := env.newPolicy("region", []string{"env=dev"}, map[string]string{"region": "eu"})
		createMigrated(ctx, policy, "", func() { policy.Status.MatchedCollectorIDs, policy.Status.MatchedCount = []string{collectorID(0)}, 1 }, conditions...)
		sync := env.newSync("cmdb")
		createMigrated(ctx, sync, "", func() {
			sync.Status.LastSyncTime, sync.Status.LastSuccessTime, sync.Status.RecordsSeen, sync.Status.RecordsApplied = &lastSync, &lastSync, 7, 1
			sync.Status.OwnedKeys = []fleetmanagementv1alpha1.OwnedKeys{{CollectorID: collectorID(0), Attributes: map[string]string{"team": "payments"}}}
		}, conditions...)
		tenants := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: env.namespace}}
		tenants.Spec.Subjects, tenants.Spec.RequiredMatchers = []rbacv1.Subject{{Kind: "Group", Name: "team-a"}}, []string{"team=a"}
		createMigrated(ctx, tenants, "", func() { tenants.Status.BoundSubjectCount = 1 }, "Ready", "Valid")
		DeferCleanup(func(ctx SpecContext) {
			Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, tenants))).To(Succeed())
		})

		env.startManager(ctx)
		for _, o := range []lifecycle.Object{managed, adopted, pipelines, collector, collectors, policy, sync, tenants} {
			eventually(env, func() string {
				Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
				return conditionState(*o.StatusConditions(), "Ready") + " " + conditionMessage(*o.StatusConditions(), "Ready")
			}).Should(And(HavePrefix("True/"), Not(HaveSuffix(previousMessage))), "%T %s", o, o.GetName())
		}
		for _, call := range env.fleetRequests() {
			Expect(call.Procedure).To(Or(HavePrefix("List"), HavePrefix("Get")), "nothing changes in Fleet Management")
		}
		Expect(env.remoteAttributes(collectorID(0))()).To(Equal(attributes))
		Expect(env.countFetches()).To(BeZero(), "the next fetch is not due")
		Expect(env.remotePipelineNames()).To(ConsistOf("managed", "Discovered by it"))
		Expect(collector.Status.AttributeOwners).To(HaveLen(3))
		var all fleetmanagementv1alpha1.PipelineList
		Expect(cluster.Client.List(ctx, &all, client.InNamespace(env.namespace))).To(Succeed())
		Expect(all.Items).To(HaveLen(2), "no duplicate Pipeline is created")
	})
})
