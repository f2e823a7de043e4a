// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"net/http"
	"slices"
	"time"

	"connectrpc.com/connect"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/match"
)

func setOwner(cluster, namespace, name string) func(*pipelinev1.Pipeline) {
	return func(p *pipelinev1.Pipeline) {
		metadata, err := structpb.NewStruct(map[string]any{
			"k8s.managed-by": "candor", "k8s.cluster": cluster, "k8s.namespace": namespace, "k8s.name": name,
		})
		Expect(err).NotTo(HaveOccurred())
		p.Metadata = metadata
	}
}

var _ = Describe("The ownership of a pipeline", Label("scenario"), func() {
	It("stays with the first Pipeline if another one has the same name", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName("shared")))
		env.create(ctx, env.newPipeline("two", withName("shared")))
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("False/NameInUse"))
		Expect(env.getPipeline(ctx, "two").Finalizers).To(BeEmpty())
		Expect(env.pipelineMessage(ctx, "two")).To(ContainSubstring(env.namespace + "/one"))
		env.expectNoRequests(func() { env.reconcilePipelines("two") })
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(1))
		env.deletePipelines(ctx, "two")
		eventually(env, env.isPipelineDeleted(ctx, "two")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(Equal([]string{"shared"}))
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(1))
	})

	It("stays with the first Pipeline if a discovered one is in adopt mode", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName("shared")))
		env.create(ctx, env.newPipeline("copy", withName("shared"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, env.pipelineStatus(ctx, "one").ID),
			withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeAdopt)))
		eventually(env, env.pipelineReady(ctx, "copy")).Should(Equal("False/NameInUse"))
		Expect(env.pipelineMessage(ctx, "copy")).To(match.Substrings(fleetmanagementv1alpha1.AnnotationImportMode, "read-only"))
		env.patchPipeline(ctx, "copy", `{"metadata": {"annotations": {"fleetmanagement.grafana.com/import-mode": "read-only"}}}`)
		eventually(env, env.pipelineReady(ctx, "copy")).Should(Equal("True/ReadOnly"))
	})

	It("stays with the Pipeline that imported the pipeline, even if another Pipeline refers to the same ID", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("shared")
		withID := withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName("shared"), withID),
			env.newPipeline("two", withID, func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "example {}" }))
		Expect(env.remotePipelineNames()).To(Equal([]string{"shared", "two"}))
		Expect(env.remoteContents(id)()).To(Equal(contents))
	})

	It("survives a Pipeline with another name and a copy of its ID", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("original")
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("copy", withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id),
			func(p *fleetmanagementv1alpha1.Pipeline) {
				p.Spec.DeletionPolicy = fleetmanagementv1alpha1.DeletionDelete
			}))
		Expect(env.remotePipelineNames()).To(ConsistOf("original", "copy"))

		env.deletePipelines(ctx, "copy")
		eventually(env, env.isPipelineDeleted(ctx, "copy")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(ConsistOf("original"))
	})

	It("is not required for a Pipeline to be ready if another cluster applies the same spec", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("one", setOwner("other-cluster", "team-z", "web"))
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ManagedElsewhere"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.patchPipeline(ctx, "one", `{"spec": {"paused": true}}`)
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("True/ManagedElsewhere"))
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", `{"spec": {"enabled": false, "paused": false}}`)
			Expect(env.pipelineReady(ctx, "one")()).To(Equal("Unknown/ManagedElsewhere"))
			env.advanceClock(15 * time.Minute)
			eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/NameInUse"))
		})
		env.expectNoRequests(func() { env.advanceClock(time.Minute) })
		env.fleet.DeletePipeline("one")
		env.pollPipelines()
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
	})

	It("is transferred from a cluster listed in --retired-cluster-ids", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("one", setOwner("other-cluster", "team-z", "web"))
		env.options.Fleet.RetiredClusterIDs = "retired, other-cluster"
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		Expect(pipelineMetadata(env.fleet.Pipeline("one"))).To(HaveKeyWithValue("k8s.name", "one"))
	})

	It("is transferred from a deleted Pipeline if adoptionPolicy is IfUnmanaged", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName("shared")))
		id := env.pipelineStatus(ctx, "one").ID
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationSkipRemoteDelete+`": "true"}}}`)
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		env.create(ctx, env.newPipeline("two", withName("shared"), func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "example { }" }))
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("False/NameInUse"))
		env.patchPipeline(ctx, "two", `{"spec": {"adoptionPolicy": "IfUnmanaged"}}`)
		eventually(env, env.remoteContents(id)).Should(Equal("example { }"))
	})

	It("is acquired for an identical unmanaged pipeline, and released when the Pipeline is deleted", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("one")
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(1))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		Expect(env.pipelineStatus(ctx, "one").Adopted).To(BeTrue())
		Expect(pipelineMetadata(env.fleet.Pipeline(id))).To(HaveKeyWithValue("k8s.name", "one"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipeline(id)).NotTo(BeNil(), "an adopted pipeline is not deleted")
		Expect(pipelineMetadata(env.fleet.Pipeline(id))).To(BeEmpty(), "the pipeline is unmanaged again")
		eventually(env, env.events(ctx)).Should(ContainElement("Normal Orphaned"))
	})

	It("does not block deletion with deletionPolicy Orphan if Fleet Management no longer accepts the contents", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Spec.DeletionPolicy = fleetmanagementv1alpha1.DeletionOrphan
		}))
		env.fleet.Fail(fleetserver.Rule{Procedure: "UpdatePipeline", Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "no such component")})
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})

	It("stays with another cluster that adopted the pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.EditPipeline("one", setOwner("other-cluster", "team-z", "web"))
		env.pollPipelines()
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ManagedElsewhere"))
		env.expectNoPipelineWrites(func() {
			env.deletePipelines(ctx, "one")
			eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		})
		eventually(env, env.events(ctx)).Should(ContainElement("Normal RemoteNotOwned"))
	})

	It("is released without writing to Fleet Management if the skip-remote-delete annotation is set", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationSkipRemoteDelete+`": "true"}}}`)
			env.deletePipelines(ctx, "one")
			eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		})
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})

	It("is kept when spec.name changes", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		id := env.pipelineStatus(ctx, "one").ID
		env.patchPipeline(ctx, "one", `{"spec": {"name": "new"}}`)
		eventually(env, func() string { return env.pipelineStatus(ctx, "one").SyncedName }).Should(Equal("new"))
		Expect(env.fleet.Pipeline("new").GetId()).To(Equal(id))
		Expect(env.remotePipelineNames()).To(Equal([]string{"new"}))
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(2), "one creation, one update")
		for _, revision := range env.fleet.Revisions() {
			Expect(revision.GetSnapshot().GetId()).To(Equal(id))
			Expect(revision.GetOperation()).NotTo(Equal(pipelinev1.PipelineRevision_DELETE))
		}
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("is not affected by renaming another Pipeline to the same name", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("older", withName("x")), env.newPipeline("younger", withName("y")))
		id := env.pipelineStatus(ctx, "older").ID
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "older", `{"spec": {"name": "y"}}`)
			eventually(env, env.pipelineReady(ctx, "older")).Should(Equal("False/NameInUse"))
			env.reconcilePipelines("younger")
			Expect(env.pipelineReady(ctx, "younger")()).To(Equal("True/Synced"))
		})
		env.patchPipeline(ctx, "younger", `{"spec": {"name": "z"}}`)
		eventually(env, func() string { return env.remotePipeline(id).GetName() }).Should(Equal("y"))
		eventually(env, env.pipelineReady(ctx, "older")).Should(Equal("True/Synced"))
		Expect(env.remotePipelineNames()).To(ConsistOf("y", "z"))
	})
})

var _ = Describe("A pipeline from another tool", Label("scenario"), func() {
	It("is adopted only on request, with a warning, and keeps its source", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("one", func(p *pipelinev1.Pipeline) {
			p.Source = &pipelinev1.PipelineSource{Type: pipelinev1.PipelineSource_SOURCE_TYPE_TERRAFORM, Namespace: "default"}
		})
		env.startManager(ctx)
		env.expectNoPipelineWrites(func() {
			env.create(ctx, env.newPipeline("one"))
			eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/NameInUse"))
		})
		env.patchPipeline(ctx, "one", `{"spec": {"adoptionPolicy": "IfUnmanaged"}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		eventually(env, env.events(ctx)).Should(ContainElement("Warning Adopted"))
		Expect(env.remotePipeline("one").GetSource().GetType()).To(Equal(pipelinev1.PipelineSource_SOURCE_TYPE_TERRAFORM))

		By("clearing the source")
		env.patchPipeline(ctx, "one", `{"spec": {"source": {"type": "Unspecified"}}}`)
		Expect(env.remotePipeline("one").GetSource()).To(BeNil())
		Expect(env.pipelineStatus(ctx, "one").Source).To(BeNil())
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})
})

var _ = Describe("A pipeline whose Pipeline no longer exists", Label("scenario"), func() {
	// start returns an environment in which the Pipeline "two" was deleted, but its pipeline still exists.
	start := func(ctx context.Context, gcOrphans bool) *environment {
		env := newEnvironment(ctx)
		env.options.Fleet.GCOrphans = gcOrphans
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"), env.newPipeline("two"))
		env.stopManager()
		env.patchPipeline(ctx, "two", `{"metadata": {"finalizers": null}}`)
		env.deletePipelines(ctx, "two")
		env.startManager(ctx)
		return env
	}

	It("is counted as an orphan but, by default, is not deleted", func(ctx SpecContext) {
		env := start(ctx, false)
		eventually(env, env.metric("fleet_pipelines_orphaned")).Should(Equal(1.0))
		env.expectNoPipelineWrites(func() { env.pollPipelines(); env.pollPipelines(); env.pollPipelines() })
		Expect(env.remotePipelineNames()).To(Equal([]string{"one", "two"}))
	})

	It("is deleted after two polls if --gc-orphans is set", func(ctx SpecContext) {
		env := start(ctx, true)
		eventually(env, env.metric("fleet_pipelines_orphaned")).Should(Equal(1.0))
		Expect(env.remotePipelineNames()).To(Equal([]string{"one", "two"}), "after one poll")
		env.pollPipelines()
		eventually(env, env.remotePipelineNames).Should(Equal([]string{"one"}))
		env.pollPipelines()
		eventually(env, env.metric("fleet_pipelines_orphaned")).Should(BeZero())
	})

	It("is not counted as an orphan while the cluster has no Pipelines", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.GCOrphans = true
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.stopManager()
		env.patchPipeline(ctx, "one", `{"metadata": {"finalizers": null}}`)
		env.deletePipelines(ctx, "one")
		env.startManager(ctx)
		env.expectNoPipelineWrites(func() { env.pollPipelines(); env.pollPipelines(); env.pollPipelines() })
		Expect(env.metric("fleet_pipelines_orphaned")()).To(BeZero())
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})

	It("is adopted by a recreated Pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.GCOrphans = true
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"), env.newPipeline("two"))
		id := env.pipelineStatus(ctx, "two").ID
		env.stopManager()
		env.patchPipeline(ctx, "two", `{"metadata": {"finalizers": null}}`)
		env.deletePipelines(ctx, "two")
		env.create(ctx, env.newPipeline("two"))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("True/Synced"))
		Expect(env.pipelineStatus(ctx, "two").ID).To(Equal(id))
		Expect(env.pipelineStatus(ctx, "two").Adopted).To(BeFalse(), "the pipeline belonged to the deleted Pipeline")
		env.pollPipelines()
		env.pollPipelines()
		Expect(slices.Sorted(slices.Values(env.remotePipelineNames()))).To(Equal([]string{"one", "two"}))
	})
})

var _ = Describe("A Pipeline with an outdated list of pipelines", Label("scenario"), func() {
	It("does not delete a pipeline that another cluster has adopted in the meantime", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.EditPipeline("one", setOwner("other-cluster", "team-z", "web"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})

	It("does not adopt a pipeline that another cluster has adopted in the meantime", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("two")
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.EditPipeline("two", setOwner("other-cluster", "team-z", "web"))
		env.create(ctx, env.newPipeline("two"))
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("True/ManagedElsewhere"))
	})

	It("adopts an identical pipeline that was created in the meantime", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("first"))
		env.addRemotePipeline("one")
		env.create(ctx, env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.pipelineStatus(ctx, "one").Adopted).To(BeTrue())
		Expect(env.fleet.Count("ListPipelines")).To(Equal(1))
	})

	It("does not adopt a pipeline that another cluster has created in the meantime", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("first"))
		env.addRemotePipeline("one", setOwner("other-cluster", "team-z", "web"))
		env.create(ctx, env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ManagedElsewhere"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("recreates a pipeline that was deleted in the meantime", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.DeletePipeline("one")
		env.patchPipeline(ctx, "one", `{"spec": {"enabled": false}}`)
		eventually(env, func() bool { p := env.remotePipeline("one"); return p != nil && !p.GetEnabled() }).Should(BeTrue())
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("deletes its pipeline even if it is missing from the list response", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		returnEmptyList(env)
		env.patchPipeline(ctx, "one", `{"spec": {"driftPolicy": "Warn"}}`)
		env.pollPipelines()
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(BeEmpty())
	})

	It("does not recreate its pipeline if the list response omits the pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		returnEmptyList(env)
		env.pollPipelines()
		env.reconcilePipelines("one")
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("True/Synced"))
		Expect(env.events(ctx)()).To(ConsistOf("Normal Created"))
	})
})

// returnEmptyList makes Fleet Management omit all pipelines from list responses.
func returnEmptyList(env *environment) {
	GinkgoHelper()
	none, err := proto.Marshal(&pipelinev1.Pipelines{})
	Expect(err).NotTo(HaveOccurred())
	env.fleet.Fail(fleetserver.Rule{Procedure: "ListPipelines", Respond: fleetserver.PlainText(http.StatusOK, string(none), map[string]string{"Content-Type": "application/proto"})})
}
