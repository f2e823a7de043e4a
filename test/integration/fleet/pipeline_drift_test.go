// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/match"
)

var _ = Describe("A pipeline that another client changes", func() {
	It("is corrected after the next list", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		id := env.pipelineStatus(ctx, "one").ID
		env.advanceClock(time.Second)
		env.fleet.EditPipeline(id, func(p *pipelinev1.Pipeline) {
			p.Name = "existing"
			p.Contents = "example {}"
			p.Matchers = nil
			disable(p)
		})
		env.pollPipelines()
		eventually(env, env.events(ctx)).Should(ConsistOf("Normal Created", "Warning DriftCorrected"))
		live := env.fleet.Pipeline(id)
		Expect([]any{live.GetName(), live.GetContents(), live.GetMatchers(), live.GetEnabled()}).To(Equal([]any{"one", contents, []string{`env="prod"`}, true}))
		Expect(env.fleet.Count("UpdatePipeline")).To(Equal(1))
		fields := []string{"name", "contents", "matchers", "enabled"}
		Expect(env.pipelineStatus(ctx, "one").Drift).To(HaveField("Fields", ConsistOf(fields)))
		for _, field := range fields {
			Expect(env.metric("fleet_pipeline_drift_total", "field", field, "action", "corrected")()).To(Equal(1.0), field)
		}
		Expect(env.pipelineDrifted(ctx, "one")()).To(BeEmpty())
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.expectNoPipelineWrites(env.pollPipelines)
	})

	It("is recreated if it was deleted", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		previous := env.pipelineStatus(ctx, "one").ID
		env.fleet.DeletePipeline("one")
		env.pollPipelines()
		eventually(env, env.events(ctx)).Should(ConsistOf("Normal Created", "Warning Recreated"))
		Expect(env.pipelineStatus(ctx, "one").ID).NotTo(Equal(previous))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	DescribeTable("is only reported if driftPolicy is Warn", func(ctx context.Context, edit func(*environment), drifted, ready string) {
		env := newEnvironment(ctx)
		env.options.Fleet.DriftPolicy = string(fleetmanagementv1alpha1.DriftWarn)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		edit(env)
		env.expectNoPipelineWrites(func() {
			env.pollPipelines()
			eventually(env, env.pipelineDrifted(ctx, "one")).Should(Equal(drifted))
			Expect(env.pipelineReady(ctx, "one")()).To(Equal(ready))
			env.expectNoRequests(func() { env.reconcilePipelines("one") })
			writes := env.writes()
			env.pollPipelines()
			env.reconcilePipelines("one")
			Expect(env.writes().Since(writes)).To(BeEmpty())
		})
		env.patchPipeline(ctx, "one", `{"spec": {"driftPolicy": "Correct"}}`)
		eventually(env, env.pipelineDrifted(ctx, "one")).Should(BeEmpty())
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.remoteContents("one")()).To(Equal(contents))
	},
		Entry("for changed contents", func(env *environment) { env.fleet.EditPipeline("one", setContents("example {}")) }, "True/RemoteModified", "True/Synced"),
		Entry("for a deleted pipeline", func(env *environment) { env.fleet.DeletePipeline("one") }, "True/RemoteDeleted", "False/RemoteDeleted"),
	)

	It("is corrected less often if another client reverts the corrections", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		for n := range 3 {
			env.fleet.EditPipeline("one", setContents("example {}"))
			env.pollPipelines()
			eventually(env, func() int { return env.fleet.Count("UpdatePipeline") }).Should(Equal(n + 1))
			eventually(env, func() int32 {
				if d := env.pipelineStatus(ctx, "one").Drift; d != nil {
					return d.UndoneCorrections
				}
				return -1
			}).Should(Equal(int32(n)))
		}
		env.fleet.EditPipeline("one", setContents("example {}"))
		env.expectNoPipelineWrites(func() {
			env.pollPipelines()
			eventually(env, env.pipelineDrifted(ctx, "one")).Should(Equal("True/Contended"))
			Expect(env.pipelineReady(ctx, "one")()).To(Equal("False/Contended"))
			writes := env.writes()
			for range 2 {
				env.pollPipelines()
				env.reconcilePipelines("one")
			}
			Expect(env.writes().Since(writes)).To(BeEmpty())
		})
		env.pollPipelines()
		eventually(env, env.pipelineDrifted(ctx, "one")).Should(BeEmpty())
		Expect(env.remoteContents("one")()).To(Equal(contents))
		Expect(env.fleet.Count("UpdatePipeline")).To(Equal(4))
		env.fleet.EditPipeline("one", setContents("example {}"))
		env.pollPipelines()
		eventually(env, env.pipelineDrifted(ctx, "one")).Should(Equal("True/Contended"), "another reverted correction")
	})

	It("is adopted again if another client recreated it with the same contents", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.DeletePipeline("one")
		id := env.addRemotePipeline("one")
		env.pollPipelines()
		eventually(env, func() string { return env.pipelineStatus(ctx, "one").ID }).Should(Equal(id))
		eventually(env, env.events(ctx)).Should(ConsistOf("Normal Created", "Normal Adopted"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})
})

var _ = Describe("A read-only Pipeline", Label("scenario"), func() {
	readOnly := withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)

	It("copies its pipeline and never changes it", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("Existing pipeline", setContents("example {}"))
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		p := env.getPipeline(ctx, "one")
		Expect([]any{p.Spec.Name, p.Spec.Contents, p.Spec.Matchers, *p.Spec.Enabled}).To(Equal([]any{"Existing pipeline", "example {}", []string{`env="prod"`}, true}))
		Expect(p.Status.ID).To(Equal(id))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })

		env.advanceClock(time.Second)
		env.fleet.EditPipeline(id, disable)
		env.pollPipelines()
		eventually(env, func() bool { return *env.getPipeline(ctx, "one").Spec.Enabled }).Should(BeFalse())
		eventually(env, env.events(ctx)).Should(ContainElement("Normal MirrorUpdated"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.reconcilePipelines("one")
		env.expectNoRequests(func() { env.reconcilePipelines("one") })

		env.fleet.DeletePipeline(id)
		env.pollPipelines()
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ReadOnly"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("reports changes to its spec, and can be deleted without changing Fleet Management", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withName("existing")))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(env.pipelineStatus(ctx, "one").ID).To(Equal(id), "the pipeline with the same name")
		env.patchPipeline(ctx, "one", `{"spec": {"contents": "example {}"}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/MirrorEdited"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.patchPipeline(ctx, "one", `{"spec": {"contents": "example {\n\tlevel = \"info\"\n}"}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
		Expect(env.remotePipelineNames()).To(Equal([]string{"existing"}))
	})

	It("stays read-only in adopt mode if Grafana manages its pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("existing", func(p *pipelinev1.Pipeline) { p.Source = &pipelinev1.PipelineSource{Type: 3, Namespace: "ui"} })
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeAdopt),
			func(p *fleetmanagementv1alpha1.Pipeline) {
				p.Spec.Source = &fleetmanagementv1alpha1.PipelineSource{Type: fleetmanagementv1alpha1.SourceGrafana, Namespace: "ui"}
			}))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(env.pipelineStatus(ctx, "one").Source.Type).To(Equal("Grafana"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	DescribeTable("reports a pipeline that exceeds the CRD's limits", func(ctx context.Context, edit func(*pipelinev1.Pipeline), field string) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing", edit)
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ReadOnly"))
		Expect(env.pipelineMessage(ctx, "one")).To(match.Substrings(field, "fix the pipeline"))
		writes := env.writes()
		env.reconcilePipelines("one")
		Expect(env.writes().Since(writes)).NotTo(HaveKey("update pipelines/status"))
	},
		Entry("with a long name", func(p *pipelinev1.Pipeline) { p.Name = strings.Repeat("n", 2000) }, "spec.name"),
		Entry("with long contents", func(p *pipelinev1.Pipeline) { p.Contents = "// " + strings.Repeat("x", 1<<20) }, "spec.contents"),
		Entry("with many matchers", func(p *pipelinev1.Pipeline) { p.Matchers = slices.Repeat([]string{"a=b"}, 101) }, "spec.matchers"),
	)

	It("truncates a long source namespace", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing", func(p *pipelinev1.Pipeline) {
			p.Source = &pipelinev1.PipelineSource{Type: 3, Namespace: strings.Repeat("ü", 600)}
		})
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(env.pipelineStatus(ctx, "one").Source.Namespace).To(Equal(strings.Repeat("ü", 512)))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("removes the ownership metadata from a pipeline that it previously managed", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationImportMode+`": "read-only"}}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(pipelineMetadata(env.fleet.Pipeline("one"))).To(BeEmpty(), "with this metadata, the pipeline would be an orphan")
		Expect(env.getPipeline(ctx, "one").Finalizers).To(BeEmpty())
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("does not revert the latest change to a pipeline that it previously managed", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.EditPipeline("one", setContents("example { }"))
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationImportMode+`": "read-only"}}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		Expect(env.remoteContents("one")()).To(Equal("example { }"))
		Expect(env.getPipeline(ctx, "one").Spec.Contents).To(Equal("example { }"))
	})

	It("does not adopt its pipeline if the Pipeline's annotations are removed while Fleet Management is unavailable", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.fleet.Fail(fleetserver.Rule{Procedure: "ListPipelines", Respond: fleetserver.ConnectError(connect.CodeInternal, "unavailable")})
		env.restartManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(HavePrefix("False/"))
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": null}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/MirrorEdited"))
	})

	It("does not manage its pipeline again if the import mode is removed after a failed write", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.fleet.Fail(fleetserver.Rule{Procedure: "UpdatePipeline", Respond: fleetserver.ConnectError(connect.CodeInternal, "unavailable")})
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationImportMode+`": "read-only"}}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(HavePrefix("False/"))
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": null}}`)
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("False/MirrorEdited"))
	})

	DescribeTable("does not adopt its pipeline if both annotations are removed", func(ctx context.Context, update string) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", update)
			eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/MirrorEdited"))
			env.reconcilePipelines("one")
			env.deletePipelines(ctx, "one")
			eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		})
		Expect(env.remoteContents(id)()).To(Equal(contents))
	},
		Entry("and the spec stays the same", `{"metadata": {"annotations": null}}`),
		Entry("and the spec changes", `{"metadata": {"annotations": null}, "spec": {"contents": "example { }"}}`),
	)

	It("keeps an edit that it has not copied yet when the import mode changes to adopt", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))

		env.fleet.EditPipeline(id, disable)
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationImportMode+`": "adopt"}}}`)
			eventually(env, env.pipelineDrifted(ctx, "one")).Should(Equal("True/RemoteModified"))
			env.pollPipelines()
		})

		env.patchPipeline(ctx, "one", `{"spec": {"driftPolicy": "Correct"}}`)
		eventually(env, func() bool { return env.remotePipeline(id).GetEnabled() }).Should(BeTrue())
	})

	It("manages its pipeline after the import mode changes to adopt", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", readOnly, withName("existing"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationImportMode+`": "adopt"}}, "spec": {"enabled": false}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.fleet.Pipeline(id).GetEnabled()).To(BeFalse())
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipeline(id)).NotTo(BeNil())
	})
})
