// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	helmRepository = "spec: {url: \"$INDEX\"}\n"
	helmRelease    = `spec:
  chart:
    spec:
      chart: store
      version: "1.0.0" # the storefront
      sourceRef: {kind: HelmRepository, name: charts}
  values: {theme: 1.0.0}
`
	ociRepository = "spec:\n  url: oci://$REGISTRY/charts/store\n  ref:\n    tag: 1.0.0\n"
	ociRelease    = "spec:\n  chartRef: {kind: OCIRepository, name: charts}\n"
	application   = "spec:\n  destination: {namespace: $NAMESPACE}\n  source:\n    repoURL: $INDEX\n    chart: store\n    targetRevision: 1.0.0\n"
	umbrella      = `apiVersion: v2
name: shop
version: 1.0.0
dependencies:
- name: store
  alias: main
  version: 1.0.0
  repository: $INDEX
`
	lock          = "dependencies:\n- name: store\n  repository: $INDEX\n  version: 1.0.0\ndigest: sha256:0\ngenerated: \"2099-01-01T00:00:00Z\"\n"
	kustomization = "namespace: $NAMESPACE\nhelmCharts:\n- name: store\n  repo: oci://$REGISTRY/charts\n  releaseName: store\n  version: 1.0.0\n"

	hasWorkloads = "status: {resources: [{group: apps, kind: StatefulSet, namespace: $NAMESPACE, name: front}," +
		" {group: apps, kind: StatefulSet, namespace: $NAMESPACE, name: worker}]}\n"
)

func (t *store) commit(files map[string]string) {
	for name, contents := range files {
		t.git.Commit("main", map[string]string{name: t.expand(contents)})
	}
}

func manifest(apiVersion, kind, name, fields string) string {
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata: {namespace: $NAMESPACE, name: " + name + "}\n" + fields
}

// withFlux has a Kustomization apply a HelmRelease and its source from Git.
func withFlux(sourceKind, source, release string) func(context.Context, *store) {
	return func(ctx context.Context, t *store) {
		t.commit(map[string]string{
			"apps/source.yaml":  manifest("source.toolkit.fluxcd.io/v1", sourceKind, "charts", source),
			"apps/release.yaml": manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "store", release),
		})
		t.create(ctx, "GitRepository", "deploy", `spec: {url: "$GIT", ref: {branch: main}}`)
		t.create(ctx, "Kustomization", "apps", `{spec: {path: ./apps, sourceRef: {kind: GitRepository, name: deploy}},
status: {inventory: {entries: [{id: $NAMESPACE_store_helm.toolkit.fluxcd.io_HelmRelease}]}}}`)
		t.create(ctx, sourceKind, "charts", source)
		t.create(ctx, "HelmRelease", "store", release+"status: {history: [{chartVersion: 1.0.0}]}\n"+
			"metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: $NAMESPACE}}")
		t.runHelmRelease(ctx)
	}
}

// withGenerator has a Kustomization apply a HelmRelease with an inline chart, from an artifact that is copied from Git.
func withGenerator(ctx context.Context, t *store) {
	const release = "spec:\n  chart: {kind: OCIRepository, spec: {url: 'oci://$REGISTRY/charts/store', ref: {tag: 1.0.0}}}\n"
	t.commit(map[string]string{"apps/release.yaml": manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "store", release)})

	t.create(ctx, "GitRepository", "deploy", `spec: {url: "$GIT", ref: {branch: main}}`)
	t.create(ctx, "ArtifactGenerator", "split", `{status: {inventory: [{namespace: $NAMESPACE, name: apps}]},
spec: {sources: [{alias: git, kind: GitRepository, name: deploy}], artifacts: [{name: apps, copy: [{from: "@git/apps/**", to: "@artifact/"}]}]}}`)
	t.create(ctx, "ExternalArtifact", "apps", "spec: {sourceRef: {kind: ArtifactGenerator, name: split}}")
	t.create(ctx, "Kustomization", "apps", `{spec: {sourceRef: {kind: ExternalArtifact, name: apps}},
status: {inventory: {entries: [{id: $NAMESPACE_store_helm.toolkit.fluxcd.io_HelmRelease}]}}}`)
	t.create(ctx, "HelmRelease", "store", release+"status: {history: [{chartVersion: 1.0.0}]}\n"+
		"metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: $NAMESPACE}}")
	t.runHelmRelease(ctx)
}

func (t *store) runApplication(ctx context.Context) {
	t.runWorkloads(ctx, nil, map[string]string{"argocd.argoproj.io/tracking-id": "store:apps/StatefulSet:" + t.name + "/front"})
}

// withAppOfApps has an Application apply another one, which names the chart.
func withAppOfApps(ctx context.Context, t *store) {
	t.commit(map[string]string{"apps/store.yaml": manifest("argoproj.io/v1alpha1", "Application", "store", application)})
	t.create(ctx, "Application", "root", `{spec: {source: {repoURL: "$GIT", path: apps, targetRevision: main}},
status: {resources: [{group: argoproj.io, kind: Application, namespace: $NAMESPACE, name: store}]}}`)
	t.create(ctx, "Application", "store", application+hasWorkloads+`metadata: {annotations: {argocd.argoproj.io/tracking-id: "root:x"}}`)
	t.runApplication(ctx)
}

// withArgoCD has an Application deploy the directory shop.
func withArgoCD(files map[string]string) func(context.Context, *store) {
	return func(ctx context.Context, t *store) {
		t.commit(files)
		t.create(ctx, "Application", "store", hasWorkloads+
			`spec: {destination: {namespace: $NAMESPACE}, source: {repoURL: "$GIT", path: shop, targetRevision: main}}`)
		t.runApplication(ctx)
	}
}

// withoutOrigin stands for a tool in another cluster.
func withoutOrigin(ctx context.Context, t *store) {
	t.commit(map[string]string{"shop/kustomization.yaml": kustomization})
	t.runWorkloads(ctx, map[string]string{"helm.sh/chart": "store-1.0.0"}, nil)
}

func (t *store) waitForPullRequest(ctx context.Context, reason, text string) {
	GinkgoHelper()
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		t.waitUntil(ctx, image, 5*time.Second, And(
			beReady(candorv1alpha1.ReasonProposed, chartProposal), haveCondition(candorv1alpha1.ConditionPullRequest, reason, text)))
	}
}

func deploy(ctx context.Context, layout func(context.Context, *store)) *store {
	t := newStore(ctx)
	t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
	layout(ctx, t)
	t.enable(ctx, candorv1alpha1.FixModePullRequest)
	return t
}

var _ = DescribeTable("A release gets one pull request that changes only the version", Label("scenario"),
	func(ctx SpecContext, layout func(context.Context, *store), file, line, titleEnd string) {
		t := deploy(ctx, layout)
		t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
		Expect(t.git.PullRequests()).To(HaveExactElements(And(HaveField("Title", "Update chart store to 1.0.1"+titleEnd), HaveField("Body", And(
			ContainSubstring("front:3.0.1"), ContainSubstring("worker:7.0.1"), ContainSubstring("Other resources can change too"))))))
		want := strings.Replace(t.git.File("main", file), line, strings.Replace(line, "1.0.0", "1.0.1", 1), 1)
		want = strings.Replace(want, t.digests["1.0.0"], t.digests["1.0.1"], 1)
		Expect(t.git.File(t.git.PullRequests()[0].Branch, file)).To(And(ContainSubstring("1.0.1"), Equal(want)))
	},
	Entry("in a HelmRelease", withFlux("HelmRepository", helmRepository, helmRelease), "apps/release.yaml", `version: "1.0.0"`, " in apps/release.yaml"),
	Entry("in an OCIRepository", withFlux("OCIRepository", ociRepository, ociRelease), "apps/source.yaml", "tag: 1.0.0", " in apps/source.yaml"),
	Entry("in an OCIRepository with a digest", withFlux("OCIRepository", ociRepository+"    digest: $DIGEST\n", ociRelease),
		"apps/source.yaml", "tag: 1.0.0", " in apps/source.yaml"),
	Entry("in an inline chart from a generated artifact", withGenerator, "apps/release.yaml", "tag: 1.0.0", ""),
	Entry("in an Application", withAppOfApps, "apps/store.yaml", "targetRevision: 1.0.0", ""),
	Entry("in a dependency in Chart.yaml", withArgoCD(map[string]string{"shop/Chart.yaml": umbrella}), "shop/Chart.yaml", "  version: 1.0.0", ""),
	Entry("in helmCharts", withArgoCD(map[string]string{"shop/kustomization.yaml": kustomization}), "shop/kustomization.yaml", "version: 1.0.0", ""),
	Entry("in helmCharts that no origin names", withoutOrigin, "shop/kustomization.yaml", "version: 1.0.0", ""),
)

var _ = DescribeTable("A release keeps its proposal but gets no pull request", Label("scenario"),
	func(ctx SpecContext, layout func(context.Context, *store), remedy string) {
		t := deploy(ctx, layout)
		t.waitForPullRequest(ctx, candorv1alpha1.ReasonChartVersionNotEditable, remedy)
		Expect(t.git.Writes()).To(BeZero())
	},
	Entry("with a version range", withFlux("HelmRepository", helmRepository, strings.Replace(helmRelease, `"1.0.0"`, `"<=1.0.0"`, 1)), "Change the range"),
	Entry("with a lock file", withArgoCD(map[string]string{"shop/Chart.yaml": umbrella, "shop/Chart.lock": lock}), "run helm dependency update"),
)

var _ = It("proposes a chart that only Git names as soon as Git can be read", Label("scenario"), func(ctx SpecContext) {
	t := deploy(ctx, func(ctx context.Context, t *store) {
		withArgoCD(map[string]string{"shop/Chart.yaml": umbrella})(ctx, t)
		t.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
	})
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		t.waitUntil(ctx, image, 5*time.Second, haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonGitUnavailable, ""))
	}
	t.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) { next.ServeHTTP(w, r) })
	clock.Step(15 * time.Minute)
	t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
})

var _ = It("keeps a release's pull request if a newer version appears, and does not repeat it once it is declined", Label("scenario"), func(ctx SpecContext) {
	t := deploy(ctx, withFlux("HelmRepository", helmRepository, helmRelease))
	t.waitForPullRequest(ctx, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")
	t.pushTo("worker", "7.0.2")
	t.publish("1.0.2", "front: 3.0.1, worker: 7.0.2")
	clock.Step(6 * time.Hour)
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		t.waitUntil(ctx, image, 5*time.Second, And(HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen), HaveField("Status.Proposal.Chart.Version", "1.0.1"),
			HaveField("Status.Candidates", And(HaveLen(2), HaveEach(HaveField("Verdict", candorv1alpha1.VerdictBetter))))))
	}
	t.git.Close(1)
	clock.Step(15 * time.Minute)
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		t.waitUntil(ctx, image, 5*time.Second, And(HaveField("Status.Proposal.Chart.Version", "1.0.2"), HaveField("Status.PullRequest.Tag", "1.0.2"),
			haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonPullRequestOpen, "Pull request http")))
	}
	Expect(t.git.PullRequests()).To(HaveExactElements(
		HaveField("State", "closed"), And(HaveField("State", "open"), HaveField("Title", "Update chart store to 1.0.2 in apps/release.yaml"))))
})
