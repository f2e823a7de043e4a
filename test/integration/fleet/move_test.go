// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"maps"
	"time"

	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/gitexport"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

// newMovedPipeline returns a Pipeline for the collectors of one team.
func (env *environment) newMovedPipeline(name, team string) *fleetmanagementv1alpha1.Pipeline {
	return &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: name},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: `loki.echo "git" { }`, Matchers: []string{"team=" + team}},
	}
}

var _ = Describe("An exported manifest", func() {
	It("overwrites the exported version, and keeps a later edit across a restart", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		put := func(name, label string) {
			env.fleet.PutPipeline(&pipelinev1.Pipeline{Name: name, Contents: `loki.echo "` + label + `" { }`, Matchers: []string{"team=a"}})
		}
		put("untouched", "password")
		put("edited", "password")
		exportTime := env.clock.Now().UTC().Format(time.RFC3339)
		env.clock.Step(time.Minute)
		put("edited", "hotfix")

		untouched, edited := env.newMovedPipeline("untouched", "a"), env.newMovedPipeline("edited", "a")
		for _, p := range []*fleetmanagementv1alpha1.Pipeline{untouched, edited} {
			original := pipelines.Desired(p, p.Name)
			original.Contents = `loki.echo "password" { }`
			p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationExportedVersion: exportTime + "/" + pipelines.Hash(original)[:2]}
		}
		env.create(ctx, untouched, edited)
		env.startManager(ctx)
		eventually(env, func() string {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(edited), edited)).To(Succeed())
			return conditionState(edited.Status.Conditions, "Drifted")
		}).Should(Equal("True/RemoteModified"))

		env.advanceClock(time.Minute)
		env.reconcile(edited)
		writes := env.writes()
		env.clock.Step(time.Minute)
		env.restartManager(ctx)
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(env.fleet.Pipeline("untouched").GetContents()).To(ContainSubstring("git"))
		Expect(env.fleet.Pipeline("edited").GetContents()).To(ContainSubstring("hotfix"))
		Expect(env.pipelineReady(ctx, "untouched")()).To(Equal("True/Synced"))
		Expect(env.pipelineReady(ctx, "edited")()).To(Equal("False/RemoteModified"), "its manifest was not sent")

		env.patchPipeline(ctx, "edited", `{"spec": {"paused": true}}`)
		eventually(env, env.pipelineReady(ctx, "edited")).Should(Equal("False/Paused"))
		env.patchPipeline(ctx, "edited", `{"spec": {"paused": false, "driftPolicy": "Correct"}}`)
		eventually(env, env.pipelineReady(ctx, "edited")).Should(Equal("True/Synced"))
		Expect(env.fleet.Pipeline("edited").GetContents()).To(ContainSubstring("git"))
	})
})

var _ = Describe("An inventory that replaces an attribute", func() {
	It("names the affected Pipelines in a dry run without a request, and then moves the policies", func(ctx SpecContext) {
		env := newSyncEnvironment(ctx)
		env.enableControllers("pipeline", "collector", "policy", "external-sync")
		env.addRemoteCollector(collectorID(0), nil, map[string]string{"team": "old"})
		includeRemote := func(p *fleetmanagementv1alpha1.RemoteAttributePolicy) { p.Spec.Selector.IncludeRemoteAttributes = true }
		env.create(ctx, env.newCollector("c-0", collectorID(0)), env.newMovedPipeline("losing", "old"), env.newMovedPipeline("gaining", "new"),
			env.newPolicy("old", []string{"team=old"}, map[string]string{"old": "yes"}, includeRemote),
			env.newPolicy("new", []string{"team=new"}, map[string]string{"new": "yes"}, includeRemote))
		env.startManager(ctx)
		eventually(env, env.policyStatus(ctx, "old")).Should(Equal(oneMatch))

		requests := len(env.fleetRequests())
		env.inventory.respondWith(200, hostRecords(1, "new"))
		o := env.newSync("cmdb")
		o.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: "true"}
		env.create(ctx, o)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/DryRun 0"))
		Expect(env.getSync(ctx, "cmdb").Status.AffectedPipelines).To(Equal([]fleetmanagementv1alpha1.AffectedPipeline{
			{Name: "losing", Lost: 1}, {Name: "gaining", Gained: 1},
		}))
		Expect(env.fleetRequests()).To(HaveLen(requests))
		eventually(env, env.eventNotes(ctx, "DryRun")).Should(ConsistOf(Not(ContainSubstring("losing"))))

		patch(ctx, o, `{"metadata": {"annotations": null}}`)
		eventually(env, env.remoteAttributes(collectorID(0))).Should(Equal(map[string]string{"team": "new", "new": "yes"}))
		eventually(env, env.policyStatus(ctx, "old")).Should(Equal(noMatch))
		eventually(env, env.policyStatus(ctx, "new")).Should(Equal(oneMatch))
		Expect(env.getSync(ctx, "cmdb").Status.AffectedPipelines).To(BeEmpty())
	})

	It("removes the attributes of an earlier version's policy only after approval", func(ctx SpecContext) {
		env := newCollectorEnvironment(ctx)
		env.addRemoteCollector("edge-1", nil, map[string]string{"team": "old"})
		c := env.newCollector("edge", "edge-1")
		p := env.newPolicy("old", []string{"team=old"}, map[string]string{"old": "yes"})
		p.Spec.Selector.IncludeRemoteAttributes = true
		env.create(ctx, c, p)
		env.startManager(ctx)
		eventually(env, env.policyStatus(ctx, "old")).Should(Equal(oneMatch))

		env.stopManager()
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		meta.RemoveStatusCondition(&p.Status.Conditions, fleetmanagementv1alpha1.ConditionStalled)
		Expect(cluster.Client.Status().Update(ctx, p)).To(Succeed())
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(c), c)).To(Succeed())
		c.Spec.RemoteAttributes = map[string]string{"team": "new"}
		Expect(cluster.Client.Update(ctx, c)).To(Succeed())
		c.Status.OtherRemoteAttributes = nil
		c.Status.AttributeOwners = append(c.Status.AttributeOwners, fleetmanagementv1alpha1.AttributeOwner{
			Key: "team", Value: "new", PreviousValue: new("old"), OwnerKind: "Collector", OwnerName: env.namespace + "/edge",
		})
		Expect(cluster.Client.Status().Update(ctx, c)).To(Succeed())
		env.editRemoteAttributes("edge-1", func(remote map[string]string) { remote["team"] = "new" })

		env.startManager(ctx)
		eventually(env, env.policyStatus(ctx, "old")).Should(Equal("False/Stalled False/Stalled 0"))
		env.advanceClock(time.Minute)
		Expect(env.remoteAttributes("edge-1")()).To(HaveKey("old"))

		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		message := conditionMessage(p.Status.Conditions, "Stalled")
		token := message[len(message)-len(`12345678".`) : len(message)-len(`".`)]
		patch(ctx, p, `{"metadata": {"annotations": {"fleetmanagement.grafana.com/approve-removal": "`+token+`"}}}`)
		eventually(env, env.remoteAttributes("edge-1")).Should(Equal(map[string]string{"team": "new"}))
		eventually(env, env.policyStatus(ctx, "old")).Should(Equal(noMatch))
	})
})

var _ = Describe("An export", func() {
	It("changes nothing in Fleet Management until it is finished", Label("scenario"), func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.enableControllers("pipeline", "collector", "pipeline-discovery", "collector-discovery")
		id := env.addRemotePipeline("node_logs")
		original := env.remoteContents(id)()
		remote := map[string]string{"rack": "7", "site": "東京 #1"}
		env.addRemoteCollector("Edge.1", nil, maps.Clone(remote))

		stack := metav1.ObjectMeta{Namespace: env.namespace, Name: "stack"}
		env.create(ctx, &fleetmanagementv1alpha1.PipelineDiscovery{ObjectMeta: stack}, &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: stack})
		env.startManager(ctx)

		var export *gitexport.Export
		options := gitexport.Options{PipelineNamespace: env.createOtherNamespace(ctx)}
		eventually(env, func() (err error) {
			imported := gitexport.NewImport(env.namespace)
			for _, list := range []client.ObjectList{
				&fleetmanagementv1alpha1.PipelineList{}, &fleetmanagementv1alpha1.CollectorList{},
				&fleetmanagementv1alpha1.PipelineDiscoveryList{}, &fleetmanagementv1alpha1.CollectorDiscoveryList{},
			} {
				Expect(cluster.Client.List(ctx, list, client.InNamespace(env.namespace))).To(Succeed())
				Expect(meta.EachListItem(list, func(o runtime.Object) error { imported.Add(o.(client.Object)); return nil })).To(Succeed())
			}
			export, err = imported.Export(options)
			return err
		}).Should(Succeed())
		Expect(export).To(And(HaveField("Pipelines", 1), HaveField("Collectors", 1)))

		apply := func(manifest []byte) client.Object {
			o := &unstructured.Unstructured{}
			Expect(yaml.Unmarshal(manifest, o)).To(Succeed())
			Expect(cluster.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("git"), client.ForceOwnership)).To(Succeed())
			eventually(env, func() any {
				Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
				conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
				return conditions
			}).Should(ContainElement(And(
				HaveKeyWithValue("type", "Ready"), HaveKeyWithValue("status", "True"), HaveKeyWithValue("observedGeneration", o.GetGeneration()))))
			return o
		}
		manifests := export.Files[:2]
		for _, file := range manifests {
			apply(file.Data)
		}
		Expect(env.remoteContents(id)()).To(Equal(original))
		Expect(env.remoteAttributes("Edge.1")()).To(Equal(remote))

		for _, file := range manifests {
			finished, err := gitexport.Finish(file.Data)
			Expect(err).NotTo(HaveOccurred())
			Expect(cluster.Client.Delete(ctx, apply(finished))).To(Succeed())
		}
		eventually(env, env.remotePipelineNames).Should(BeEmpty())
		eventually(env, env.remoteAttributes("Edge.1")).Should(BeEmpty())
	})
})
