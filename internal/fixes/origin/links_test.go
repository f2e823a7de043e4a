// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin_test

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

const (
	webApplication = "Application argocd/web"
	chartSource    = "repoURL: registry.example.com/charts, chart: nginx, targetRevision: 2.1.3"
	inGit          = "repoURL: 'https://example.com/shop/deploy.git', path: web, targetRevision: "
)

func namesOf(source render.Source) []string {
	var names []string
	for _, link := range source.Chain {
		names = append(names, link["kind"].(string)+" "+link["metadata"].(map[string]any)["name"].(string))
	}
	return names
}

func TestAnOwnerLeadsToTheOriginOfAWorkloadWithoutLabels(t *testing.T) {
	ownedBy := func(apiVersion, kind string) string {
		return "ownerReferences: [{apiVersion: " + apiVersion + ", kind: " + kind + ", name: main, controller: true}]"
	}
	g, c := NewWithT(t), newFlux().with("Kustomization flux/apps", "shop_web_apps_Deployment", "shop_main_example.com_Queue")
	c["Queue shop/main"] = "metadata: {" + kustomizeLabels + "}"
	c["Shard shop/main"] = "metadata: {" + ownedBy("example.com/v1", "Queue") + "}"
	c["Loop shop/main"] = "metadata: {" + ownedBy("example.com/v1", "Loop") + "}"
	c["Vault shop/main"] = forbidden
	c["Secret shop/main"] = forbidden
	for _, kind := range []string{"Queue", "Shard"} {
		g.Expect(c.find(t, ownedBy("example.com/v1", kind))).To(And(HaveField("Name", "apps"), HaveField("Owner.Kind", "Queue"), HaveField("Problem", BeNil())))
	}
	g.Expect(c.find(t, ownedBy("example.com/v1", "Vault")).Problem.Message).To(ContainSubstring("permission to get Vault.example.com"))
	g.Expect(c.find(t, ownedBy("example.com/v1", "Loop"))).To(BeNil())
	g.Expect(c.find(t, ownedBy("v1", "Secret"))).To(BeNil())
}

func TestTheInventoryConfirmsAWorkloadOutsideTheReleasesNamespace(t *testing.T) {
	c := newFlux().with("HelmRelease flux/web", "targetNamespace: shop", "targetNamespace: other")
	c.with("HelmRelease flux/web", "history:", "inventory: {entries: [{id: shop_web_apps_Deployment}]}, history:")
	NewWithT(t).Expect(c.find(t, helmLabels)).To(And(HaveField("Name", "web"), HaveField("Problem", BeNil())))
}

func TestAFieldOfAGitRepositoryThatIsNotFollowedIsNamed(t *testing.T) {
	found := newFlux().with("GitRepository flux/git", "ref:", "interval: 1m, include: [{toPath: apps}], ref:").find(t, helmMetadata)
	NewWithT(t).Expect(found.Source.Unfollowed).To(ConsistOf("spec.include of GitRepository git"))
}

func TestOnlyAChartsEditRendersTheKustomizationOfItsSource(t *testing.T) {
	c := newFlux().with("HelmRelease flux/web", "chart: {spec:", "chartRef: {kind: OCIRepository, name: nginx}, unused: {spec:")
	c["OCIRepository flux/nginx"] = `{spec: {url: 'oci://example.com/nginx', ref: {tag: 2.1.3}},
  metadata: {labels: {kustomize.toolkit.fluxcd.io/namespace: flux, kustomize.toolkit.fluxcd.io/name: sources}}}`
	c["Kustomization flux/sources"] = `{spec: {path: sources, sourceRef: {kind: GitRepository, name: git}},
  status: {inventory: {entries: [{id: flux_nginx_source.toolkit.fluxcd.io_OCIRepository}]}}}`
	g, found := NewWithT(t), c.find(t, helmMetadata)
	g.Expect(namesOf(found.SourceFor("2.1.3"))).To(HaveExactElements("Kustomization apps", "HelmRelease web"))
	g.Expect(namesOf(found.SourceForChart("2.1.3"))).To(HaveExactElements("Kustomization sources", "Kustomization apps", "HelmRelease web"))
}

func TestAGeneratedApplicationLeadsToItsApplicationSet(t *testing.T) {
	g, c := NewWithT(t), newArgo().with("Application argocd/root", "kind: Application,", "kind: ApplicationSet,")
	c.with(webApplication, "labels: {app.kubernetes.io/instance: root}", "ownerReferences: [{kind: ApplicationSet, name: web}]")
	c["ApplicationSet argocd/web"] = "{metadata: {labels: {app.kubernetes.io/instance: root}}, spec: {generators: [{list: {elements: [{name: web}]}}]}}"
	found := c.find(t, tracked)
	g.Expect(namesOf(found.SourceFor())).To(HaveExactElements("Application root", "ApplicationSet web", "Application web"))
	g.Expect(found.SharedTemplate).To(BeEmpty())

	c.with("ApplicationSet argocd/web", "{name: web}", "{name: web}, {name: test}").with(webApplication, chartSource, inGit+"HEAD, kustomize: {images: ['a:1.0']}")
	found = c.find(t, tracked)
	g.Expect(found.SharedTemplate).To(Equal("web"))
	g.Expect(found.SourceFor("2.0").Chain).To(HaveLen(1))
	g.Expect(found.SourceFor("1.0")).To(And(HaveField("Chain", HaveLen(3)), HaveField("Optional", 2)))
}

func TestAnApplicationSetSharesTheFilesThatNoGeneratorSelects(t *testing.T) {
	const source = "repoURL: 'https://example.com/shop/deploy.git', "
	for fields, want := range map[string][]string{
		"path: web":    {"web/values.yaml", "web/east.yaml", "east/values.yaml"},
		"path: 'NAME'": {"web/values.yaml", "web/east.yaml"},
		"path: web, helm: {valueFiles: [values.yaml, 'NAME.yaml']}": {"web/values.yaml", "east/values.yaml"},
		"path: web, helm: {valueFiles: ['$live/NAME/values.yaml']}": {"web/values.yaml", "web/east.yaml"},
		"path: web, targetRevision: 'NAME'":                         nil,
	} {
		c := newArgo().with(webApplication, "labels: {app.kubernetes.io/instance: root}", "ownerReferences: [{kind: ApplicationSet, name: web}]")
		c.with(webApplication, chartSource+`, helm: {values: "a: b"}`, source+strings.ReplaceAll(fields, "NAME", "east"))
		c["ApplicationSet argocd/web"] = "{spec: {template: {spec: {source: {" + source + strings.ReplaceAll(fields, "NAME", "{{name}}") + "}}}}}"
		listShared := func() []string {
			found := c.find(t, tracked)
			files := []string{"web/values.yaml", "web/east.yaml", "east/values.yaml"}
			return slices.DeleteFunc(files, func(file string) bool { return !found.SharesThroughTemplate(file) })
		}
		NewWithT(t).Expect(listShared()).To(ConsistOf(want), fields)

		c.with("ApplicationSet argocd/web", "{spec:", "{status: {resources: [{name: web}]}, spec:")
		NewWithT(t).Expect(listShared()).To(ConsistOf(want), "the status can lack an Application")

		c.with("ApplicationSet argocd/web", "spec: {template:", "spec: {generators: [{list: {elements: [{name: east}]}}], template:")
		NewWithT(t).Expect(listShared()).To(BeEmpty(), fields)
	}
}

func TestAParentCountsOnlyIfItCanBeOnTheSameBranch(t *testing.T) {
	g, c := NewWithT(t), newArgo().with(webApplication, chartSource, inGit+"live")
	g.Expect(c.find(t, tracked)).To(And(HaveField("Source.Optional", 1), HaveField("AssumedDefault", "live")))
	g.Expect(c.with("Application argocd/root", "HEAD", "live").find(t, tracked)).To(And(HaveField("Source.Optional", 1), HaveField("AssumedDefault", "")))
	g.Expect(c.with("Application argocd/root", "live", "main").find(t, tracked).Source.Chain).To(HaveLen(1))
}

func TestTheRepositoryWithTheValuesGetsThePullRequest(t *testing.T) {
	found := newArgo().with(webApplication, "source:", `sources: [{repoURL: 'https://example.com/shop/charts', path: web, targetRevision: '1.*',
  helm: {valueFiles: [$live/web.yaml]}}, {repoURL: 'https://example.com/shop/values', ref: live, targetRevision: main}], source:`).find(t, tracked)
	NewWithT(t).Expect(found.Status()).To(And(HaveField("Repository", "example.com/shop/values"), HaveField("Branch", "main"), HaveField("Message", "")))
}

func TestAHydratedApplicationLeadsToItsDrySourceIfArgoCDCanReadIt(t *testing.T) {
	g, c := NewWithT(t), newArgo().with(webApplication, "source:", "sourceHydrator: {drySource: {"+inGit+"dry}}, source:")
	c.with(webApplication, "revision:", "comparedTo: {source: {"+inGit+"hydrated}}, revision:")
	g.Expect(c.find(t, tracked)).To(And(HaveField("Git.Branch", "dry"), HaveField("Problem", BeNil())))
	g.Expect(c.with(webApplication, "shop/deploy", "shop/other").find(t, tracked).Problem).To(HaveField("Reason", "OriginNotConfirmed"))
}

func TestANamespaceNamesItsOwnArgoCD(t *testing.T) {
	g, c := NewWithT(t), cluster{"Application shop-gitops/web": newArgo()[webApplication]}
	g.Expect(c.find(t, tracked)).To(BeNil(), "without the label, Candor does not look in shop-gitops")

	c["Namespace /shop"] = "metadata: {labels: {argocd.argoproj.io/managed-by: shop-gitops}}"
	found := c.find(t, tracked)
	g.Expect(found).NotTo(BeNil(), "the label managed-by leads to the Application in shop-gitops")
	g.Expect(found.Namespace).To(Equal("shop-gitops"))
}

func TestAHubsApplicationMustDeployToThisClusterAndConfirmTheWorkload(t *testing.T) {
	find := func(destination, listed string) *origin.Origin {
		hub := newArgo().with(webApplication, "destination: {", "destination: {"+destination+", ").with(webApplication, "name: web", "name: "+listed)
		return findWith(t, origin.Finder{Get: cluster{}.get, OpenHub: func() (*origin.Hub, error) {
			finder := origin.Finder{Get: hub.get, ArgoNamespaces: []string{"argocd"}}
			return &origin.Hub{Finder: finder, Destinations: []string{"east", "https://east.example.com"}}, nil
		}}, tracked)
	}
	g := NewWithT(t)
	for _, destination := range []string{"name: east", "server: 'https://east.example.com/'"} {
		g.Expect(namesOf(find(destination, "web").Source)).To(HaveExactElements("Application root", "Application web"))
	}
	for _, destination := range []string{"name: west", "server: 'https://kubernetes.default.svc'"} {
		g.Expect(find(destination, "web")).To(BeNil())
	}
	g.Expect(find("name: east", "db").Problem).To(HaveField("Reason", "OriginNotConfirmed"))
}

func TestAHubsApplicationOutranksALocalOneForAnotherDestination(t *testing.T) {
	find := func(local, inHub string) string {
		deploying := func(destination, repository string) origin.Finder {
			c := newArgo().with(webApplication, "destination: {", "destination: {name: "+destination+", ")
			c.with("Application argocd/root", "shop/deploy", repository)
			return origin.Finder{Get: c.get, ArgoNamespaces: []string{"argocd"}}
		}
		finder := deploying(local, "shop/local")
		finder.OpenHub = func() (*origin.Hub, error) {
			return &origin.Hub{Finder: deploying(inHub, "shop/hub"), Destinations: []string{"east"}}, nil
		}
		return findWith(t, finder, tracked).Git.Repository.Path
	}
	g := NewWithT(t)
	g.Expect(find("west", "east")).To(Equal("shop/hub"))
	g.Expect(find("in-cluster", "east")).To(Equal("shop/local"))
	g.Expect(find("west", "north")).To(Equal("shop/local"))
}

func TestAChartInAnotherRevisionLeavesTheValuesEditable(t *testing.T) {
	for source, isElsewhere := range map[string]bool{
		"url: 'https://github.com/shop/deploy', ref: {branch: live}": false,
		"url: 'https://github.com/shop/deploy', ref: {tag: v1}":      true,
		"url: 'https://github.com/shop/charts', ref: {branch: live}": true,
		"url: 'https://bitbucket.org/shop/charts'":                   true,
	} {
		c := newFlux().with("HelmRelease flux/web", "HelmRepository", "GitRepository")
		c["GitRepository charts/public"] = "spec: {" + source + "}"
		NewWithT(t).Expect(c.find(t, helmMetadata)).To(And(
			HaveField("Problem", BeNil()), HaveField("Git.Branch", "live"), HaveField("Source.IsChartElsewhere", isElsewhere)), source)
	}
}

func TestBitbucketAndAzureDevOpsAreNotSupported(t *testing.T) {
	for address, server := range map[string]string{
		"git@bitbucket.org:shop/deploy.git":                  "Bitbucket",
		"https://git.example.com/scm/shop/deploy.git":        "Bitbucket",
		"ssh://git@git.example.com:7999/shop/deploy.git":     "Bitbucket",
		"https://shop@dev.azure.com/shop/Web%20Shop/_git/cd": "Azure DevOps",
		"git@ssh.dev.azure.com:v3/shop/web/deploy":           "Azure DevOps",
		"https://gitlab.com/scm/shop/deploy.git":             "",
		"https://git.example.com/scm/deploy.git":             "",
	} {
		problem := newFlux().with("GitRepository flux/git", "https://bot:s3cret@GitHub.com/shop/deploy.git", address).find(t, kustomizeLabels).Problem
		if server == "" {
			NewWithT(t).Expect(problem).NotTo(HaveOccurred(), address)
		} else {
			NewWithT(t).Expect(problem).To(And(HaveField("Reason", "OriginNotSupported"), HaveField("Message", ContainSubstring(server))), address)
		}
	}
}
