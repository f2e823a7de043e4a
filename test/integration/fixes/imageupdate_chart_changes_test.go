// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/support/builder"
)

func (t *store) patch(ctx context.Context, kind, name, patch string) {
	GinkgoHelper()
	Expect(cluster.Client.Patch(ctx, gitopscrds.New(kind, t.name, name, "spec: {}"), client.RawPatch(types.MergePatchType, []byte(t.expand(patch))))).To(Succeed())
}

// waitForSearch skips to the next regular search.
func (t *store) waitForSearch(ctx context.Context) {
	GinkgoHelper()
	clock.Step(6 * time.Hour)
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		t.waitUntil(ctx, image, time.Second, HaveField("Status.RegistryCheck.NextTime.Time", BeTemporally(">", clock.Now().Add(5*time.Hour))))
	}
}

var _ = Describe("A proposal", Label("scenario"), func() {
	It("is withdrawn before the next regular search if the release changes", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1", func(c *chartserver.Chart) {
			c.Files["values.schema.json"] = `{"properties": {"size": {"type": "integer"}}}`
		})
		t.suggest(ctx, "", "")
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, chartProposal))
		regular := clock.Now().Add(5 * time.Hour)
		change := func(kind, name, patch, reason, text string) {
			GinkgoHelper()
			t.patch(ctx, kind, name, patch)
			clock.Step(5 * time.Minute)
			u := t.waitUntil(ctx, t.front, 3*time.Second, beReady(reason, text))
			Expect(u.Status.Proposal != nil).To(Equal(reason == candorv1alpha1.ReasonProposed))
		}
		change("HelmRelease", "store", `{"spec": {"values": {"size": "large"}}}`, candorv1alpha1.ReasonNoBetterImage, "rejects the release's values")
		change("HelmRelease", "store", `{"spec": {"values": null}}`, candorv1alpha1.ReasonProposed, chartProposal)
		change("HelmRepository", "charts", `{"spec": {"url": "$INDEX/moved"}}`, candorv1alpha1.ReasonChartNotFound, "has no index.yaml")
		change("HelmRepository", "charts", `{"spec": {"url": "$INDEX"}}`, candorv1alpha1.ReasonProposed, chartProposal)
		change("HelmRelease", "store", `{"status": {"history": [{"chartVersion": "1.0.1"}]}}`, candorv1alpha1.ReasonChartNotReproduced, "front:3.0.1")
		Expect(clock.Now()).To(BeTemporally("<", regular))

		By("searching again while the old image still runs")
		clock.Step(time.Hour)
		u := t.waitUntil(ctx, t.front, time.Second, HaveField("Status.RegistryCheck.NextTime.Time", BeTemporally(">", clock.Now().Add(30*time.Minute))))
		Expect(u).To(And(beReady(candorv1alpha1.ReasonChartNotReproduced, "front:3.0.1"), HaveField("Status.Candidates", BeEmpty())))
	})

	It("names the Secret that it could not read, and is withdrawn if a container runs that was not compared", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "valuesFrom: [{kind: Secret, name: password}]")
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonProposed,
			chartProposal+" Not compared: containers that depend on values from Secret password."))

		sidecar := `{"spec": {"template": {"spec": {"containers": [{"name": "metrics", "image": "exporter:1"}]}}}}`
		Expect(cluster.Client.Patch(ctx, builder.StatefulSet(t.name, "worker"), client.RawPatch(types.StrategicMergePatchType, []byte(sidecar)))).To(Succeed())
		t.patch(ctx, "HelmRelease", "store", `{"status": {"history": [{"chartVersion": "1.0.0", "configDigest": "sha256:2"}]}}`)
		clock.Step(5 * time.Minute)
		u := t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonChartNotComparable, "cannot compare container metrics of StatefulSet worker"))
		Expect(u.Status).To(And(HaveField("Proposal", BeNil()), HaveField("Candidates", HaveExactElements(HaveField("Verdict", candorv1alpha1.VerdictUnknown)))))
	})

	It("stays while the registry, or Git with its other values, cannot be read", func(ctx SpecContext) {
		t := deploy(ctx, withFlux("HelmRepository", helmRepository, helmRelease+"  valuesFrom: [{kind: Secret, name: password}]\n"))
		t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
		t.requirePassword()
		clock.Step(6 * time.Hour)
		t.waitUntil(ctx, t.front, time.Second, And(beReady(candorv1alpha1.ReasonProposed, chartProposal),
			haveCondition(candorv1alpha1.ConditionChartAvailable, candorv1alpha1.ReasonChartNotComparable, "denies access")))
		t.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
		clock.Step(6 * time.Hour)
		t.waitUntil(ctx, t.front, time.Second, And(beReady(candorv1alpha1.ReasonProposed, chartProposal),
			haveCondition(candorv1alpha1.ConditionChartAvailable, candorv1alpha1.ReasonChartUnavailable, "will retry")))
	})

	It("becomes overdue without a scan, and is scanned again before its pull request opens", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		withFlux("HelmRepository", helmRepository, helmRelease)(ctx, t)
		t.enable(ctx, candorv1alpha1.FixModeSuggest)
		editPolicy := func(spec string) {
			patch := client.RawPatch(types.MergePatchType, []byte(`{"spec": `+spec+`}`))
			Expect(cluster.Client.Patch(ctx, builder.Policy(t.name, "default", nil), patch)).To(Succeed())
		}
		editPolicy(`{"deadlines": {"highDays": 1}}`)
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
			t.waitUntil(ctx, image, 3*time.Second, And(beReady(candorv1alpha1.ReasonProposed, chartProposal), HaveField("Status.Scan.Job", "")))
		}
		jobs := t.countWrites("jobs")
		clock.Step(25 * time.Hour)
		t.waitUntil(ctx, t.front, time.Second, HaveField("Spec.Urgency", candorv1alpha1.Urgency{Count: 2, Severity: "HIGH", Overdue: true}))
		Expect(t.countWrites("jobs")).To(Equal(jobs))

		editPolicy(`{"fixes": {"mode": "PullRequest"}}`)
		t.awaitJobs(ctx).Should(HaveLen(4))
		Expect(t.git.Writes()).To(BeZero())
		t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
	})

	It("covers the image in a custom resource, also in its pull request", func(ctx SpecContext) {
		t := newStore(ctx)
		t.charts = chartserver.Start()
		DeferCleanup(t.charts.Close)
		publish := func(version, images, tag string, ids ...string) {
			t.pushTo("metrics", tag, ids...)
			t.publish(version, images, func(c *chartserver.Chart) {
				c.Files["templates/metrics.yaml"] = t.expand("apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: main}\n" +
					"spec: {thanos: {version: " + tag + "}, image: '$REGISTRY/metrics:" + tag + "'}")
			})
		}
		publish("1.0.0", "front: 3.0.0, worker: 7.0.0", "2.0.0")
		publish("1.0.1", "front: 3.0.1, worker: 7.0.1", "2.0.1", "CVE-2099-9")
		publish("1.0.2", "front: 3.0.1, worker: 7.0.1", "2.0.2")
		withFlux("HelmRepository", helmRepository, helmRelease)(ctx, t)
		t.enable(ctx, candorv1alpha1.FixModePullRequest)
		// The pull request can open before the older version has its verdict.
		t.waitUntil(ctx, t.front, 5*time.Second, And(
			haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonPullRequestOpen, "Pull request http"),
			HaveField("Status.Candidates", HaveExactElements(
				HaveField("Verdict", candorv1alpha1.VerdictBetter), HaveField("Message", ContainSubstring("adds CVE-2099-9 (CRITICAL) in metrics 2.0.1."))))))
		Expect(t.git.PullRequests()).To(HaveExactElements(HaveField("Body", And(ContainSubstring("metrics:2.0.2"), ContainSubstring("**Not compared:** `the image for spec.thanos.version of Prometheus main`")))))
	})
})

var _ = Describe("Without an origin, nothing is rendered or downloaded again", Label("scenario"), func() {
	It("in the next search", func(ctx SpecContext) {
		t := deploy(ctx, withoutOrigin)
		t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
		renderings := renderer.Count()
		t.waitForSearch(ctx)
		Expect(renderer.Count()).To(Equal(renderings))
	})

	It("for the tag latest, even after a restart", func(ctx SpecContext) {
		t := newStore(ctx)
		t.front, t.worker = t.pushTo("front", "latest", "CVE-2099-1"), t.pushTo("worker", "latest", "CVE-2099-3")
		t.commit(map[string]string{"shop/kustomization.yaml": kustomization})
		t.runWorkloads(ctx, map[string]string{"helm.sh/chart": "store-1.0.0"}, nil)
		renderings := renderer.Count()
		t.enable(ctx, candorv1alpha1.FixModePullRequest)
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
			t.waitUntil(ctx, image, time.Second, beReady(candorv1alpha1.ReasonTagNotVersioned, ""))
		}
		Expect(renderer.Count()).To(BeNumerically(">", renderings))
		renderings, downloads := renderer.Count(), t.registry.Requests()

		running.Stop()
		running = nil
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} { // the condition returns with the next reconciliation
			u := t.waitUntil(ctx, image, 0, Not(BeNil()))
			u.Status.Conditions = nil
			Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
		}
		restart(ctx, nil)
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
			t.waitUntil(ctx, image, time.Second, beReady(candorv1alpha1.ReasonTagNotVersioned, ""))
		}
		Expect(renderer.Count()).To(Equal(renderings))
		Expect(t.registry.Requests()).To(Equal(downloads))
	})
})
