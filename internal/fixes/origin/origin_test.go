// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin_test

import (
	"context"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
)

// cluster maps the kind, namespace and name of each resource to its fields.
type cluster map[string]string

func (c cluster) get(_ context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	fields, exists := c[kind.Kind+" "+namespace+"/"+name]
	switch {
	case !exists:
		return nil, nil
	case fields == forbidden:
		return nil, &origin.Problem{}
	}
	o := gitopscrds.New(kind.Kind, namespace, name, fields)
	o.SetGroupVersionKind(kind)
	return o, nil
}

// find returns the origin of the Deployment shop/web with the given metadata.
func (c cluster) find(t *testing.T, metadata string) *origin.Origin {
	t.Helper()
	return findWith(t, origin.Finder{Get: c.get, ArgoNamespaces: []string{"argocd"}}, metadata)
}

func findWith(t *testing.T, finder origin.Finder, metadata string) *origin.Origin {
	t.Helper()
	workload := &unstructured.Unstructured{}
	NewWithT(t).Expect(yaml.Unmarshal([]byte("{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: shop, name: web, "+metadata+"}}"),
		&workload.Object)).To(Succeed())
	found, err := finder.Find(t.Context(), workload)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return found
}

const (
	// forbidden stands for a resource that Candor may not read.
	forbidden = "forbidden"

	kustomizeLabels = "labels: {kustomize.toolkit.fluxcd.io/namespace: flux, kustomize.toolkit.fluxcd.io/name: apps}"
	helmLabels      = "labels: {helm.toolkit.fluxcd.io/namespace: flux, helm.toolkit.fluxcd.io/name: web}"
	helmMetadata    = helmLabels + ", annotations: {meta.helm.sh/release-name: shop-web}"
	tracked         = "annotations: {argocd.argoproj.io/tracking-id: 'web:apps/Deployment:shop/web'}"
	listsWeb        = "resources: [{group: apps, kind: Deployment, namespace: shop, name: web}]"
)

func newFlux() cluster {
	return cluster{
		"GitRepository flux/git": "spec: {url: 'https://bot:s3cret@GitHub.com/shop/deploy.git', ref: {branch: live}}",
		"Kustomization flux/apps": `{spec: {path: ./apps/, sourceRef: {kind: GitRepository, name: git}}, status: {inventory: {entries: [
  {id: shop_web_apps_Deployment}, {id: flux_web_helm.toolkit.fluxcd.io_HelmRelease}]}}}`,
		"HelmRelease flux/web": "{metadata: {" + kustomizeLabels + `}, status: {history: [{chartVersion: 2.1.3}]}, spec: {targetNamespace: shop, values: {a: b},
  chart: {spec: {chart: nginx, version: 2.x, sourceRef: {kind: HelmRepository, namespace: charts, name: public}}}}}`,
		"HelmRepository charts/public": "spec: {url: 'https://charts.example.com/', secretRef: {name: login}}",
	}
}

func (c cluster) with(key, old, replacement string) cluster {
	c[key] = strings.Replace(c[key], old, replacement, 1)
	return c
}

func TestAKustomizationLeadsToItsBranch(t *testing.T) {
	g := NewWithT(t)
	g.Expect(newFlux().find(t, kustomizeLabels).Status()).To(Equal(&candorv1alpha1.Origin{
		Kind: "Kustomization", Namespace: "flux", Name: "apps", Repository: "github.com/shop/deploy", Branch: "live", Path: "apps",
	}))
	for ref, branch := range map[string]string{"": "master", "tag: v1, name: refs/heads/next": "next"} {
		g.Expect(newFlux().with("GitRepository flux/git", "branch: live", ref).find(t, kustomizeLabels).Git.Branch).To(Equal(branch))
	}
	g.Expect(cluster{}.find(t, kustomizeLabels)).To(BeNil())
}

func TestAWorkloadBelongsToTheOriginOfItsOperatorsResource(t *testing.T) {
	c := newFlux().with("Kustomization flux/apps", "shop_web_apps_Deployment", "shop_main_example.com_Dashboard")
	found := c.find(t, kustomizeLabels+", ownerReferences: [{apiVersion: example.com/v1, kind: Dashboard, name: main, controller: true}]")
	NewWithT(t).Expect(found).To(And(HaveField("Name", "apps"), HaveField("Problem", BeNil())))
}

func TestAHelmReleaseLeadsToItsChartAndItsKustomization(t *testing.T) {
	g, found := NewWithT(t), newFlux().find(t, helmMetadata)
	g.Expect(found.Problem).NotTo(HaveOccurred())
	g.Expect(found.Git.Path).To(Equal("apps"))
	g.Expect(found.Release).To(Equal(&origin.Release{Name: "shop-web", Namespace: "shop", Values: map[string]any{"a": "b"}, Chart: origin.Chart{
		Repository: "https://charts.example.com", Name: "nginx", Version: "2.x", Deployed: "2.1.3", VersionIn: found.Ref,
		VersionField: "spec.chart.spec.version", Secret: origin.Ref{Kind: "Secret", Namespace: "charts", Name: "login"},
	}}))
	g.Expect(found.Source.Chain).To(HaveExactElements(HaveKeyWithValue("kind", "Kustomization"), HaveKeyWithValue("kind", "HelmRelease")))
	g.Expect(found.Source.Chain).NotTo(ContainElement(HaveKey("status")))
	g.Expect(found.Source.Related).To(ConsistOf(HaveKeyWithValue("kind", "HelmRepository")))
}

func TestTheChartOfAReleaseIsNotReadUntilFluxHasAcceptedItsSource(t *testing.T) {
	for name, status := range map[string]string{
		"Flux denies the reference":              "conditions: [{type: Ready, status: 'False', reason: AccessDenied}]",
		"Flux has not seen the spec":             "conditions: [{type: Ready, status: 'True', observedGeneration: 7}]",
		"Flux has not checked the reference yet": "conditions: [{type: Ready, status: Unknown, reason: Progressing}], lastAttemptedGeneration: 7",
	} {
		found := newFlux().with("HelmRelease flux/web", "history:", status+", history:").find(t, helmMetadata)
		NewWithT(t).Expect(found).To(And(HaveField("Problem.Reason", "OriginNotConfirmed"), HaveField("Release", BeNil())), name)
		NewWithT(t).Expect(found.Source.Related).To(BeEmpty(), name)
	}
}

func TestAForgedLabelDoesNotRevealWhereAReleaseIsInstalled(t *testing.T) {
	find := func(spec string) *origin.Origin {
		return newFlux().with("HelmRelease flux/web", "targetNamespace: shop", spec).find(t, helmMetadata)
	}
	g, found := NewWithT(t), find("targetNamespace: payroll, releaseName: salaries")
	g.Expect(found).To(Equal(&origin.Origin{Problem: found.Problem}))
	for _, spec := range []string{"targetNamespace: other", "targetNamespace: shop, kubeConfig: {secretRef: {name: edge}}"} {
		g.Expect(find(spec)).To(Equal(found), spec)
	}
}

func TestAHelmReleaseOutsideGitStillHasItsChart(t *testing.T) {
	found := cluster{
		"HelmRelease flux/web": `{spec: {targetNamespace: shop, chartRef: {kind: OCIRepository, name: nginx}},
  status: {history: [{chartVersion: 2.1.3+0123456789ab}]}}`,
		"OCIRepository flux/nginx": "spec: {url: 'oci://registry.example.com/charts/nginx', ref: {tag: 2.1.3}}",
	}.find(t, helmMetadata)
	g := NewWithT(t)
	g.Expect(found.Problem.Reason).To(Equal("OriginNotFound"))
	g.Expect(found.Release.Chart).To(Equal(origin.Chart{
		Repository: "oci://registry.example.com/charts", Name: "nginx", Version: "2.1.3", Deployed: "2.1.3",
		VersionIn: origin.Ref{Kind: "OCIRepository", Namespace: "flux", Name: "nginx"}, VersionField: "spec.ref.tag",
	}))
}

func TestAnInlineChartHasItsCredentialsInTheNamespaceOfTheRelease(t *testing.T) {
	found := newFlux().with("HelmRelease flux/web", "spec: {chart: nginx, version: 2.x, sourceRef: {kind: HelmRepository, namespace: charts, name: public}}",
		"kind: OCIRepository, spec: {url: 'oci://registry.example.com/charts/nginx', ref: {tag: 2.1.3}, secretRef: {name: login}}").find(t, helmMetadata)

	g := NewWithT(t)
	g.Expect(found.Problem).NotTo(HaveOccurred())
	g.Expect(found.Release.Chart).To(Equal(origin.Chart{
		Repository: "oci://registry.example.com/charts", Name: "nginx", Version: "2.1.3", Deployed: "2.1.3",
		VersionIn: found.Ref, VersionField: "spec.chart.spec.ref.tag", Secret: origin.Ref{Kind: "Secret", Namespace: "flux", Name: "login"},
	}))
}

func TestWhatKargoManagesNeedsAPromotion(t *testing.T) {
	const staged = "annotations: {kargo.akuity.io/authorized-stage: 'shop:prod'}"
	pinned := newArgo().with(webApplication, chartSource, "repoURL: 'https://example.com/a/b', targetRevision: "+strings.Repeat("a", 40))

	for name, c := range map[string]cluster{
		"a chart":    newArgo().with(webApplication, "labels:", staged+", labels:"),
		"a commit":   pinned.with(webApplication, "labels:", staged+", labels:"),
		"the parent": newArgo().with(rootApplication, "spec:", "metadata: {"+staged+"}, spec:"),
	} {
		NewWithT(t).Expect(c.find(t, tracked).Problem).To(And(HaveField("Reason", "PromotionRequired"), MatchError(ContainSubstring("shop:prod"))), name)
	}
}

func TestEachStageOfKargoIsNamed(t *testing.T) {
	for annotation, want := range map[string]string{
		"shop:prod":         "shop:prod",
		"shop:eu,shop:us":   "shop:eu or shop:us",
		"shop:eu, shop:us,": "shop:eu or shop:us",
	} {
		c := newArgo().with(webApplication, "labels:", "annotations: {kargo.akuity.io/authorized-stage: '"+annotation+"'}, labels:")
		NewWithT(t).Expect(c.find(t, tracked).Problem).To(MatchError(ContainSubstring("a promotion to " + want + " could")))
	}
}

func TestKargoAlsoManagesAChildOnTheBranchOfItsStage(t *testing.T) {
	find := func(branch string) *origin.Origin {
		c := newArgo().with(rootApplication, "spec:", "metadata: {annotations: {kargo.akuity.io/authorized-stage: 'shop:prod'}}, spec:")
		c.with(rootApplication, "HEAD", "stage/prod")
		return c.with(webApplication, chartSource, "repoURL: 'https://example.com/shop/deploy', targetRevision: "+branch).find(t, tracked)
	}

	g := NewWithT(t)
	g.Expect(find("stage/prod").Problem).To(HaveField("Reason", "PromotionRequired"))
	g.Expect(find("main").Problem).NotTo(HaveOccurred())
}

func TestTheRendererLearnsOfADiscoveredPlugin(t *testing.T) {
	several := newArgo().with(webApplication, "source:", "sources: [{"+chartSource+"}, {"+chartSource+"}], source:")
	for index, c := range []cluster{
		newArgo().with(webApplication, "sync:", "sourceType: Plugin, sync:"),
		several.with(webApplication, "sync:", "sourceTypes: [Helm, Plugin], sync:"),
	} {
		link := c.find(t, tracked).Source.Chain[1]
		NewWithT(t).Expect(link["metadata"]).To(HaveKeyWithValue("annotations", map[string]any{render.PluginAnnotation(index): "true"}))
	}
}

func TestAClusterExtensionIsNotRead(t *testing.T) {
	const owned = "ownerReferences: [{apiVersion: olm.operatorframework.io/v1, kind: ClusterExtension, name: web, controller: true}]"
	NewWithT(t).Expect(cluster{"ClusterExtension shop/web": forbidden}.find(t, owned)).To(BeNil())
}

func newArgo() cluster {
	return cluster{
		"Application argocd/web": `{metadata: {labels: {app.kubernetes.io/instance: root}}, status: {sync: {revision: 2.1.3}, ` + listsWeb + `},
  spec: {destination: {namespace: shop}, source: {repoURL: registry.example.com/charts, chart: nginx, targetRevision: 2.1.3, helm: {values: "a: b"}}}}`,
		"Application argocd/root": `{spec: {source: {repoURL: "git@example.com:shop/deploy", path: apps, targetRevision: HEAD}},
  status: {resources: [{group: argoproj.io, kind: Application, namespace: argocd, name: web}]}}`,
	}
}

func TestAnApplicationOfAChartLeadsToItsParent(t *testing.T) {
	for _, metadata := range []string{tracked, "labels: {app.kubernetes.io/instance: web}", "labels: {app.kubernetes.io/instance: argocd_web}"} {
		g, found := NewWithT(t), newArgo().find(t, metadata)
		g.Expect(found.Status()).To(Equal(&candorv1alpha1.Origin{
			Kind: "Application", Namespace: "argocd", Name: "web", Repository: "example.com/shop/deploy", Path: "apps", Chart: "nginx", ChartVersion: "2.1.3",
		}))
		g.Expect(found.Release).To(And(HaveField("Chart.Repository", "oci://registry.example.com/charts"), HaveField("Values", HaveKey("a"))))
		g.Expect(found.Source.Chain).To(HaveLen(2))
	}
}

func TestAChartsOwnInstanceLabelIsNoClaim(t *testing.T) {
	NewWithT(t).Expect(newArgo().find(t, "labels: {app.kubernetes.io/instance: root}")).To(BeNil())
	remote := newArgo().with("Application argocd/web", "destination: {", "destination: {name: production, ")
	NewWithT(t).Expect(remote.find(t, "labels: {app.kubernetes.io/instance: web}")).To(BeNil())
}

func TestProblemsHaveAReasonAndRepeatNoCredentials(t *testing.T) {
	const git, kustomization, release, application = "GitRepository flux/git", "Kustomization flux/apps", "HelmRelease flux/web", "Application argocd/web"
	gitSource := func(revision string) string { return "repoURL: 'https://example.com/a/b', targetRevision: " + revision }
	for name, c := range map[string]struct {
		cluster
		metadata, reason string
	}{
		"another namespace in the inventory": {newFlux().with(kustomization, "shop_web", "other_web"), kustomizeLabels, "OriginNotConfirmed"},
		"another kind in the inventory":      {newFlux().with(kustomization, "apps_Deployment", "_Service"), kustomizeLabels, "OriginNotConfirmed"},
		"another cluster":                    {newFlux().with(kustomization, "path:", "kubeConfig: {}, path:"), kustomizeLabels, "OriginNotConfirmed"},
		"an artifact":                        {newFlux().with(kustomization, "GitRepository", "OCIRepository"), kustomizeLabels, "OriginNotSupported"},
		"a missing source":                   {newFlux().with(kustomization, "name: git", "name: gone"), kustomizeLabels, "OriginNotFound"},
		"a URL without an owner":             {newFlux().with(git, "/shop/", "/"), kustomizeLabels, "OriginNotSupported"},
		"a range of tags":                    {newFlux().with(git, "branch: live", "semver: 1.x"), helmMetadata, "SourcePinned"},
		"a release in another namespace":     {newFlux().with(release, "targetNamespace: shop", "releaseName: shop-web"), helmMetadata, "OriginNotConfirmed"},
		"only the labels of a release":       {newFlux(), helmLabels, "OriginNotConfirmed"},
		"a release with forged labels":       {newFlux().with(kustomization, "flux_web", "flux_db"), helmMetadata, "OriginNotConfirmed"},
		"an Application of other resources":  {newArgo().with(application, "name: web", "name: db"), tracked, "OriginNotConfirmed"},
		"a resource that is not in Git":      {newArgo().with(application, "name: web", "name: web, requiresPruning: true"), tracked, "OriginNotConfirmed"},
		"an Application outside Git":         {newArgo().with(application, "instance: root", "instance: none"), tracked, "OriginNotFound"},
		"a commit":                           {newArgo().with(application, chartSource, gitSource(strings.Repeat("a", 40))), tracked, "SourcePinned"},
		"a URL that Flux cannot read": {
			newFlux().with(git, "spec:", "status: {conditions: [{type: Ready, status: 'False'}]}\nspec:"), kustomizeLabels, "OriginNotConfirmed",
		},
		"a URL that Flux has not tried": {newFlux().with(git, "spec:", "status: {observedGeneration: -1}\nspec:"), helmMetadata, "OriginNotConfirmed"},
		"a source that Flux denies": {
			newFlux().with(kustomization, "inventory:", "conditions: [{type: Ready, reason: AccessDenied}], inventory:"), kustomizeLabels, "OriginNotConfirmed",
		},
		"a spec that Flux has not seen": {
			newFlux().with(kustomization, "inventory:", "conditions: [{type: Ready, observedGeneration: 7}], inventory:"), kustomizeLabels, "OriginNotConfirmed",
		},
		"a URL that Argo CD cannot read": {
			newArgo().with(application, "sync:", "conditions: [{type: ComparisonError}], sync:"), tracked, "OriginNotConfirmed",
		},
		"a URL that Argo CD has not tried": {
			newArgo().with(application, "revision:", "comparedTo: {source: {repoURL: other}}, revision:"), tracked, "OriginNotConfirmed",
		},
		"two revisions": {
			newArgo().with(application, "source:", "sources: [{"+gitSource("main")+"}, {"+gitSource("v1")+"}], source:"), tracked, "OriginNotSupported",
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(c.find(t, c.metadata).Problem).To(And(HaveField("Reason", c.reason), HaveField("Message", Not(ContainSubstring("s3cret")))))
		})
	}
}

func TestRepositoryURLsAreNormalized(t *testing.T) {
	for address, want := range map[string]string{
		"https://user:pw@Example.com:443/a/b.git/": "https://example.com/a/b",
		"http://example.com:3000/a/b/c":            "https://example.com:3000/a/b/c",
		"ssh://git@example.com:2222/a/b.git":       "ssh://example.com/a/b",
		"git@example.com:a/b.git":                  "ssh://example.com/a/b",
		"example.com:/a/b":                         "ssh://example.com/a/b",
		"https://github.com@other.example.com/a/b": "https://other.example.com/a/b",
		"https://example.com/a/%2e%2e/b":           "",
		"https://example.com/a//b":                 "",
		"git@example.com:a/b?c":                    "ssh://example.com/a/b",
		"file:///a/b":                              "",
		"":                                         "",
	} {
		got := ""
		if r, isValid := origin.ParseRepository(address); isValid {
			got = r.URL()
		}
		NewWithT(t).Expect(got).To(Equal(want), address)
	}
}
