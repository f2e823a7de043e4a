// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"net/http"
	"slices"
	"time"

	"connectrpc.com/connect"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/match"
)

var _ = Describe("A PipelineDiscovery", func() {
	It("creates read-only Pipelines that mirror the pipelines in Fleet Management", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipeline("one")
		id := env.addRemotePipeline("Two words", disable)
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"one", "two-words-mi6jadqj4x"}))
		p := env.getPipeline(ctx, "two-words-mi6jadqj4x")
		Expect(p.Labels).To(Equal(map[string]string{
			fleetmanagementv1alpha1.LabelPipelineDiscoveryName: "all", fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace: env.namespace,
		}))
		Expect(p.Annotations).To(Equal(map[string]string{
			fleetmanagementv1alpha1.AnnotationImportMode: "read-only", fleetmanagementv1alpha1.AnnotationPipelineID: id,
			fleetmanagementv1alpha1.AnnotationPipelineDiscoveredBy: env.namespace + "/all",
		}))
		Expect(p.Spec.Name).To(Equal("Two words"))
		Expect(*p.Spec.Enabled).To(BeFalse())
		Expect(p.OwnerReferences).To(BeEmpty())
		for _, name := range []string{"one", "two-words-mi6jadqj4x"} {
			eventually(env, env.pipelineReady(ctx, name)).Should(Equal("True/ReadOnly"))
		}
		Expect(env.getStatus(ctx).observed).To(BeEquivalentTo(2))
		Expect(env.getStatus(ctx).managed).To(BeEquivalentTo(2))
		Expect(env.discoveryMessage(ctx)).To(And(ContainSubstring("2 of 2 pipelines"), Not(ContainSubstring("conflict"))))
		eventually(env, env.eventNotes(ctx, "PipelineDiscovered")).Should(ConsistOf(match.Substrings("2 Pipelines", env.namespace, "one, two-words-mi6jadqj4x")))
		Expect(env.fleetRequests()).To(HaveLen(1), "one list")
		env.expectNoRequests(env.reconcileDiscovery)

		env.fleet.EditPipeline(id, setContents("example {}"))
		env.discoverAgain()
		eventually(env, func() string { return env.getPipeline(ctx, "two-words-mi6jadqj4x").Spec.Contents }).Should(Equal("example {}"), "the Pipeline uses the discovery's list")
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
		Expect(env.fleetRequests()).To(HaveLen(2), "another list")
		Expect(env.metric("fleet_discovery_objects", "kind", "PipelineDiscovery", "state", "managed")()).To(Equal(2.0))
		Expect(env.metric("fleet_discovery_changes_total", "kind", "PipelineDiscovery", "change", "created")()).To(Equal(2.0))
	})

	It("updates lastSyncTime every 30 minutes", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipeline("one")
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		first, writes := env.getStatus(ctx).lastSync, env.writes()
		for range 4 {
			env.discoverAgain()
		}
		Expect(env.writes().Since(writes)).To(BeEmpty())
		env.discoverAgain()
		Expect(env.writes().Since(writes)).To(HaveLen(1))
		Expect(env.getStatus(ctx).lastSync.Sub(first.Time)).To(Equal(5 * untilNextDiscovery))
	})

	It("adopts pipelines without changing them, and keeps them when the discovery and its Pipelines are deleted", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		id := env.addRemotePipeline("one")
		env.createDiscovery(ctx, withImportModeAdopt)
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		p := env.getPipeline(ctx, "one")
		Expect(p.Spec.AdoptionPolicy).To(Equal(fleetmanagementv1alpha1.AdoptIfUnmanaged))
		Expect(p.Spec.DeletionPolicy).To(Equal(fleetmanagementv1alpha1.DeletionOrphan))
		Expect(p.Status.ID).To(Equal(id))
		Expect(p.Status.Adopted).To(BeTrue())
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())

		env.patchPipeline(ctx, "one", `{"spec": {"contents": "example { }"}}`)
		eventually(env, env.remoteContents(id)).Should(Equal("example { }"), "the Pipeline manages its pipeline")
		Expect(cluster.Client.Delete(ctx, env.discovery)).To(Succeed())
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Count("DeletePipeline")).To(BeZero())
		Expect(env.fleet.Pipeline(id)).NotTo(BeNil())
	})

	It("deletes an adopted pipeline if deletionPolicy is Delete", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipeline("one")
		env.createDiscovery(ctx, withImportModeAdopt)
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(cluster.Client.Delete(ctx, env.discovery)).To(Succeed())
		env.patchPipeline(ctx, "one", `{"spec": {"deletionPolicy": "Delete"}}`)
		eventually(env, func() []string { return env.getPipeline(ctx, "one").Finalizers }).ShouldNot(BeEmpty())
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty())
	})

	It("deletes an adopted Pipeline resource instead of recreating a pipeline that was deleted from Fleet Management", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipeline("other")
		id := env.addRemotePipeline("one")
		env.createDiscovery(ctx, withImportModeAdopt, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		env.fleet.DeletePipeline(id)
		env.discoverAgain()
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"other"}))
	})

	It("adopts the current contents instead of the cached contents", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		id := env.addRemotePipeline("one")
		env.startManager(ctx)
		eventually(env, env.metric("fleet_stack_objects", "kind", "pipelines")).Should(Equal(1.0))
		env.advanceClock(2 * time.Minute)
		env.fleet.EditPipeline(id, setContents("example {}"))
		env.createDiscovery(ctx, withImportModeAdopt)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.getPipeline(ctx, "one").Spec.Contents).To(Equal("example {}"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("rebinds a Pipeline to a recreated pipeline with the same name", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipeline("other")
		old := env.addRemotePipeline("one")
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.fleet.DeletePipeline(old)
		id := env.addRemotePipeline("one", setContents("example {}"))
		Expect(id).NotTo(Equal(old))
		env.discoverAgain()
		eventually(env, func() string {
			return env.getPipeline(ctx, "one").Annotations[fleetmanagementv1alpha1.AnnotationPipelineID]
		}).Should(Equal(id))
		eventually(env, func() string { return env.getPipeline(ctx, "one").Spec.Contents }).Should(Equal("example {}"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"one", "other"}))
		Expect(env.getStatus(ctx).conflicts).To(BeZero())
		eventually(env, env.eventNotes(ctx, "PipelineRebound")).Should(HaveLen(1))
		Expect(env.fleet.Count("GetPipeline")).To(Equal(1), "one lookup")
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("adopts Pipelines created by fleet-management-operator without duplicating them or writing to Fleet Management", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		one, two := env.addRemotePipeline("Edge One"), env.addRemotePipeline("two")
		discovered := func(id string, labels map[string]string) pipelineOption {
			return func(p *fleetmanagementv1alpha1.Pipeline) {
				withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)(p)
				withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineDiscoveredBy, env.namespace+"/all")(p)
				p.Labels = labels
			}
		}
		env.createMigratedPipeline(ctx, "edge-one-1a2b3", one, "Synced", withName("Edge One"), discovered(one, map[string]string{
			fleetmanagementv1alpha1.LabelPipelineDiscoveryName: "all", fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace: env.namespace,
		}))
		env.createMigratedPipeline(ctx, "two", two, "Synced", withName("two"), discovered(two, map[string]string{
			fleetmanagementv1alpha1.LabelPipelineDiscoveryName: "all",
		}))
		env.createDiscovery(ctx, withImportModeAdopt)
		migrated := &fleetmanagementv1alpha1.PipelineDiscovery{}
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: env.namespace, Name: "all"}, migrated)).To(Succeed())
		migrated.Status.ObservedGeneration, migrated.Status.PipelinesObserved = migrated.Generation, 2
		migrated.Status.StalePipelines = []string{"Some name"}
		migrated.Status.Conflicts = []fleetmanagementv1alpha1.PipelineConflict{{PipelineID: "Some name", CRName: "some-name", Reason: "NameSanitizationFailed"}}
		Expect(cluster.Client.Status().Update(ctx, migrated)).To(Succeed())
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		for _, name := range []string{"edge-one-1a2b3", "two"} {
			eventually(env, func() string { return env.pipelineStatus(ctx, name).SyncedHash }).ShouldNot(BeEmpty())
		}
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"edge-one-1a2b3", "two"}))
		status := env.getStatus(ctx)
		Expect([]any{status.managed, status.stale, status.conflictIDs}).To(Equal([]any{int32(2), []string(nil), []string(nil)}))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("keeps existing Pipelines with the same name, and reports the conflicts", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		for _, name := range env.addRemotePipelines(3) {
			env.create(ctx, env.newPipeline(name, func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true }))
		}
		env.addRemotePipeline("new")
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"new", "p00", "p01", "p02"}))
		Expect(env.getStatus(ctx).reasons).To(HaveEach(fleetmanagementv1alpha1.ConflictNotOwned))
		Expect(env.getStatus(ctx).conflicts).To(BeEquivalentTo(3))
		Expect(env.discoveryMessage(ctx)).To(match.Substrings("1 of 4 pipelines", "3 conflicts"))
		Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionTruncatedConflicts)()).To(Equal("False/NoConflictsTruncated"))
		eventually(env, env.eventNotes(ctx, "PipelineConflict")).Should(HaveLen(3))
		Expect(env.getPipeline(ctx, "p00").Labels).To(BeEmpty())
		env.expectNoRequests(func() { env.reconcileDiscovery() })
	})

	It("keeps its Pipelines when it is deleted", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(2)
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(cluster.Client.Delete(ctx, env.discovery)).To(Succeed())
		eventually(env, env.metric("fleet_discovery_objects", "kind", "PipelineDiscovery")).Should(BeZero())
		Expect(env.resourceNames(ctx)()).To(Equal(names))
	})
})

var _ = Describe("A PipelineDiscovery with onPipelineRemoved set to Delete", func() {
	// adoptPipelines returns an environment with n adopted pipelines, along with the names of those pipelines.
	adoptPipelines := func(ctx SpecContext, n int) (*pipelineDiscoveryEnvironment, []string) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(n)
		env.createDiscovery(ctx, withImportModeAdopt, withPipelineRemoval)
		env.startManager(ctx)
		for _, name := range names {
			eventually(env, env.pipelineReady(ctx, name)).Should(Equal("True/Synced"))
		}
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		return env, names
	}
	expectUnchanged := func(ctx SpecContext, env *pipelineDiscoveryEnvironment, names []string) {
		GinkgoHelper()
		Expect(env.resourceNames(ctx)()).To(Equal(names))
		Expect(env.fleet.Count("DeletePipeline")).To(BeZero())
		Expect(env.writes()).NotTo(HaveKey("delete pipelines"))
	}

	It("keeps Pipelines that no longer match the selector", func(ctx SpecContext) {
		env, names := adoptPipelines(ctx, 2)
		env.patchDiscovery(ctx, `{"spec": {"selector": {"configType": "OpenTelemetryCollector"}}}`)
		eventually(env, func() int32 { return env.getStatus(ctx).outOfScope }).Should(BeEquivalentTo(2))
		Expect(env.discoveryReady(ctx)()).To(Equal("True/Synced"))
		expectUnchanged(ctx, env, names)
	})

	It("keeps Pipelines whose pipeline was disabled", func(ctx SpecContext) {
		env, names := adoptPipelines(ctx, 2)
		env.patchDiscovery(ctx, `{"spec": {"selector": {"enabled": true}}}`)
		eventually(env, func() int32 { return env.getStatus(ctx).observed }).Should(BeEquivalentTo(2))
		for _, name := range names {
			env.patchPipeline(ctx, name, `{"spec": {"driftPolicy": "Ignore"}}`)
			env.waitUntilIdle()
			env.fleet.EditPipeline(name, disable)
		}
		env.discoverAgain()
		eventually(env, func() int32 { return env.getStatus(ctx).outOfScope }).Should(BeEquivalentTo(2))
		expectUnchanged(ctx, env, names)
	})

	It("requires approval for removals if most of the pipelines are missing", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(7)
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		for _, name := range names[1:] {
			env.fleet.DeletePipeline(name)
		}
		env.discoverAgain()
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/RemovalSuspended"))
		expectUnchanged(ctx, env, names)
		Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionRemovalSuspended)()).To(Equal("True/RemovalSuspended"))
		Expect(env.discoveryMessage(ctx)).To(match.Substrings("6 of", "7 imported", "approve-removal"))
		Expect(env.fleet.Count("GetPipeline")).To(BeZero())
		eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{"True/ReadOnly": 1, "False/ReadOnly": 6}))
		env.expectNoRequests(func() { env.reconcileDiscovery() })
		eventually(env, env.events(ctx)).Should(ContainElement("Warning RemovalSuspended"))

		env.approveRemoval(ctx)
		eventually(env, env.resourceNames(ctx)).Should(Equal(names[:1]))
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionRemovalSuspended)()).To(BeEmpty())
		Expect(env.fleet.Count("GetPipeline")).To(Equal(6), "one lookup for each pipeline")
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
		eventually(env, env.eventNotes(ctx, "PipelinePruned")).Should(HaveLen(1))
	})

	It("does not require approval if maxShrinkPercent allows the removal", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(7)
		env.createDiscovery(ctx, withPipelineRemoval, func(o *fleetmanagementv1alpha1.PipelineDiscovery) { o.Spec.MaxShrinkPercent = new(int32(90)) })
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		for _, name := range names[1:] {
			env.fleet.DeletePipeline(name)
		}
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(Equal(names[:1]))
		Expect(env.discoveryReady(ctx)()).To(Equal("True/Synced"))
	})

	It("continues without approval if the missing pipelines reappear", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(7)
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		missing := env.fleet.Pipelines()[1:]
		for _, p := range missing {
			env.fleet.DeletePipeline(p.GetId())
		}
		env.discoverAgain()
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/RemovalSuspended"))
		env.restartManager(ctx)
		eventually(env, func() int { return env.fleet.Count("ListPipelines") }).Should(Equal(3))
		env.reconcileDiscovery()
		Expect(env.discoveryReady(ctx)()).To(Equal("False/RemovalSuspended"), "a restart does not approve the removal")
		for _, p := range missing {
			env.fleet.PutPipeline(p)
		}
		env.discoverAgain()
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionRemovalSuspended)()).To(BeEmpty())
		expectUnchanged(ctx, env, names)
	})

	DescribeTable("keeps Pipelines if the lookup of a missing pipeline fails", func(ctx SpecContext, response fleetserver.Response, condition string) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(3)
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		env.fleet.DeletePipeline("p02")
		env.fleet.Fail(fleetserver.Rule{Procedure: "GetPipeline", Respond: response})
		env.discoverAgain()
		Expect(env.fleet.Count("GetPipeline")).NotTo(BeZero())
		Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionSynced)()).To(Equal(condition))
		expectUnchanged(ctx, env, names)
	},
		Entry("with 500", fleetserver.ConnectError(connect.CodeInternal, "internal error"), "False/StaleProcessingFailed"),
		Entry("with 429", fleetserver.PlainText(http.StatusTooManyRequests, "too many requests", map[string]string{"Retry-After": "60"}), "Unknown/RateLimited"),
	)

	It("keeps a Pipeline if its pipeline is missing from the list response but is found by ID", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(3)
		env.createDiscovery(ctx, withPipelineRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		missing := env.fleet.Pipeline("p02")
		env.fleet.DeletePipeline("p02")
		release := make(chan struct{})
		env.fleet.Fail(fleetserver.Rule{Procedure: "GetPipeline", Respond: fleetserver.Hold(release)})
		env.clock.Step(untilNextDiscovery) // advanceClock would block on the held request
		triggerReconciliation(env.discovery)
		Eventually(func() int { return env.fleet.Count("GetPipeline") }).Should(Equal(1))
		env.fleet.PutPipeline(missing)
		close(release)
		env.reconcileDiscovery()
		expectUnchanged(ctx, env, names)
		Expect(env.discoveryReady(ctx)()).To(Equal("True/Synced"))
		Expect(env.fleet.Count("GetPipeline")).To(Equal(1))
	})
})

var _ = Describe("A Pipeline whose pipeline was removed", func() {
	It("is marked as stale until the pipeline reappears", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipelines(3)
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		missing := env.fleet.Pipeline("p02")
		env.fleet.DeletePipeline("p02")
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"p00", "p01", "p02 (stale)"}))
		eventually(env, func() []string { return env.getStatus(ctx).stale }).Should(Equal([]string{missing.GetId()}))
		Expect(env.fleet.Count("GetPipeline")).To(Equal(1))
		env.discoverAgain()
		Expect(env.fleet.Count("GetPipeline")).To(Equal(1), "no lookup for stale Pipelines")
		env.fleet.PutPipeline(missing)
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"p00", "p01", "p02"}))
		Expect(env.getStatus(ctx).stale).To(BeEmpty())
	})

	It("is deleted if onPipelineRemoved is Delete", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		names := env.addRemotePipelines(3)
		env.createDiscovery(ctx, withImportModeAdopt, withPipelineRemoval)
		env.startManager(ctx)
		for _, name := range names {
			eventually(env, env.pipelineReady(ctx, name)).Should(Equal("True/Synced"))
		}
		env.patchPipeline(ctx, "p02", `{"spec": {"driftPolicy": "Ignore"}}`)
		env.waitUntilIdle()
		env.fleet.DeletePipeline("p02")
		env.discoverAgain()
		eventually(env, env.resourceNames(ctx)).Should(Equal(names[:2]))
		Expect(env.fleet.Count("DeletePipeline")).To(BeZero())
		Expect(slices.Sorted(slices.Values(env.remotePipelineNames()))).To(Equal(names[:2]))
	})
})
