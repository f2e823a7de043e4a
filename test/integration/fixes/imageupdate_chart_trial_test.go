// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// runInRelease creates a workload of a HelmRelease, with its report and a Pod.
func (t *store) runInRelease(ctx context.Context, release string, image candorv1alpha1.Artifact, state podState) {
	workload := builder.StatefulSet(t.name, image.Repository)
	workload.Labels = map[string]string{"helm.toolkit.fluxcd.io/name": release, "helm.toolkit.fluxcd.io/namespace": t.name}
	workload.Annotations = map[string]string{"meta.helm.sh/release-name": release}
	container := &workload.Spec.Template.Spec.Containers[0]
	container.Name, container.Image = "app", image.Registry+"/"+image.Repository+":"+image.Tag
	cluster.Create(ctx, workload)

	t.report(ctx, image)
	t.runPod(ctx, 0, image, state)
}

// deployRelease lets Flux deploy version 1.0.0 of the chart from the namespace's directory.
func (t *store) deployRelease(ctx context.Context) {
	t.commit(map[string]string{
		t.name + "/source.yaml":  manifest("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", helmRepository),
		t.name + "/release.yaml": manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "store", helmRelease),
	})
	t.create(ctx, "GitRepository", "deploy", `spec: {url: "$GIT", ref: {branch: main}}`)
	t.create(ctx, "Kustomization", "apps", `{spec: {path: ./$NAMESPACE, sourceRef: {kind: GitRepository, name: deploy}},
status: {inventory: {entries: [{id: $NAMESPACE_store_helm.toolkit.fluxcd.io_HelmRelease}]}}}`)
	t.create(ctx, "HelmRepository", "charts", helmRepository)
	t.create(ctx, "HelmRelease", "store", helmRelease+"status: {history: [{chartVersion: 1.0.0}]}\n"+
		"metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: $NAMESPACE}}")
}

var _ = It("holds production back while any workload of a chart's release crashes in staging, but not for another release", Label("scenario"), func(ctx SpecContext) {
	const hours = 2
	git, charts := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"}), chartserver.Start()
	DeferCleanup(charts.Close)
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging := &store{team: p.join(ctx), charts: charts, git: git, digests: map[string]string{}}
	production := &store{team: p.join(ctx), charts: charts, git: git}

	lastMonth := clock.Now().AddDate(0, -1, 0)
	front, newFront := p.release("front", "3.0.0", lastMonth, "CVE-2099-1"), p.release("front", "3.0.1", lastMonth.Add(time.Hour))
	worker, newWorker := p.release("worker", "7.0.0", lastMonth), p.release("worker", "7.0.1", lastMonth.Add(time.Hour))
	staging.publish("1.0.0", "front: 3.0.0, worker: 7.0.0")
	staging.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")

	publishCatalog("CVE-2099-3003") // an exploit would not wait for staging
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging.team, hours)
	raisePullRequestLimit(ctx) // only staging may hold production back

	By("running the chart in both environments, with a Finding only for its front")
	for _, t := range []*store{staging, production} {
		t.deployRelease(ctx)
		t.runInRelease(ctx, "store", front, podReady)
		t.runInRelease(ctx, "store", worker, podReady)
	}
	staging.create(ctx, "HelmRelease", "mail", "spec: {chart: {spec: {chart: mail, sourceRef: {kind: HelmRepository, name: charts}}}}")
	staging.runInRelease(ctx, "mail", p.release("mail", "1.0.0", lastMonth), podCrashing)

	p.awaitUpdate(ctx, staging.team, front).Should(HaveField("State", candorv1alpha1.UpdatePullRequestOpen))
	p.awaitUpdate(ctx, production.team, front).Should(HaveField("State", candorv1alpha1.UpdateStagingFirst))

	pass := func(hours int) {
		for range 2 * hours {
			clock.Step(30 * time.Minute)
			running.Settle(ctx)
		}
	}
	haveResult := func(field string, value any) OmegaMatcher {
		return HaveField("Candidates", ConsistOf(HaveField("StagingResult."+field, value)))
	}
	expectWaitForCrashes := func() {
		GinkgoHelper()
		Expect(git.PullRequests()).To(HaveLen(1))
		Expect(production.readUpdate(ctx, front)).To(And(
			HaveField("State", candorv1alpha1.UpdateStagingFirst), haveResult("Cause", candorv1alpha1.StagingCrashes)))
	}

	By("upgrading staging while the manager is down, so that the front alone would prove the version at first sight")
	running.Stop()
	git.Merge(1)
	staging.patch(ctx, "HelmRelease", "store", `{"spec": {"chart": {"spec": {"version": "1.0.1"}}}, "status": {"history": [{"chartVersion": "1.0.1"}]}}`)
	staging.rollOutImage(ctx, newFront)
	staging.runPod(ctx, 0, newFront, podReady)
	staging.rollOutImage(ctx, newWorker)
	staging.runPod(ctx, 0, newWorker, podCrashing)
	clock.Step((hours + 1) * time.Hour)
	restart(ctx, nil)

	p.awaitUpdate(ctx, staging.team, front).Should(HaveField("Rollouts", ConsistOf(
		And(HaveField("State", candorv1alpha1.RolloutRunning), HaveField("ChartVersion", "1.0.1")))))
	pass(1)
	expectWaitForCrashes()

	By("letting the worker recover, and crash again during the trial")
	staging.runPod(ctx, 0, newWorker, podReady)
	pass(1)
	p.awaitUpdate(ctx, production.team, front).Should(haveResult("Trial.StartTime.Time", Not(BeZero())))
	staging.runPod(ctx, 0, newWorker, podCrashing)
	pass(hours + 1)
	expectWaitForCrashes()

	By("letting the worker recover, while the other release still crashes")
	staging.runPod(ctx, 0, newWorker, podReady)
	pass(hours - 1)
	Expect(git.PullRequests()).To(HaveLen(1), "the front's earlier hours do not count")

	pass(2) // the trial has begun with the next hourly reading
	p.awaitUpdate(ctx, production.team, front).Should(And(
		HaveField("State", candorv1alpha1.UpdatePullRequestOpen), haveResult("State", candorv1alpha1.StagingProven)))
	Expect(git.PullRequests()).To(HaveLen(2))
})
