// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"time"

	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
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
