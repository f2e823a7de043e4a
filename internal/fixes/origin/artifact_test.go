// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

const generator, artifact = "ArtifactGenerator flux/split", "ExternalArtifact flux/part"

// generating returns a cluster that deploys the directory "apps" of an artifact. A copy has the form "FROM > TO".
func generating(copies ...string) cluster {
	var items []string
	for _, c := range copies {
		from, to, _ := strings.Cut(c, " > ")
		items = append(items, "{from: '@"+from+"', to: '@artifact"+to+"'}")
	}

	c := newFlux().with("Kustomization flux/apps", "kind: GitRepository, name: git", "kind: ExternalArtifact, name: part")
	c[artifact] = "spec: {sourceRef: {kind: ArtifactGenerator, namespace: flux, name: split}}"
	c[generator] = `{status: {inventory: [{namespace: flux, name: part}], conditions: [{type: Ready, status: 'True'}]}, spec: {
  sources: [{alias: oci, kind: OCIRepository, name: vendor}, {alias: repo, kind: GitRepository, name: git}],
  artifacts: [{name: other, copy: []}, {name: part, originRevision: '@repo', copy: [` + strings.Join(items, ", ") + "]}]}}"
	return c
}

func generatingWith(old, replacement string) cluster {
	return generating("repo/east/** > /").with(generator, old, replacement)
}

func TestAGeneratedArtifactLeadsToItsDirectoryInGit(t *testing.T) {
	for name, c := range map[string]struct {
		cluster
		directory string
	}{
		"the whole repository":   {generating("repo/** > /"), "apps"},
		"a base and an overlay":  {generating("repo/east/base/** > /base/", "repo/east/apps/** > /apps/"), "east/apps"},
		"a renamed directory":    {generating("repo/deploy/** > /apps"), "deploy"},
		"a directory by name":    {generating("repo/east/apps/ > /"), "east/apps"},
		"excluded documentation": {generatingWith("from:", "exclude: ['*.md'], strategy: Overwrite, from:"), "east/apps"},
		"a running generation":   {generatingWith("'True'", "Unknown"), "east/apps"},
	} {
		for _, metadata := range []string{kustomizeLabels, helmMetadata} {
			g, found := NewWithT(t), c.find(t, metadata)
			g.Expect(found.Problem).NotTo(HaveOccurred(), name)
			g.Expect(found.Git).To(And(HaveField("Path", c.directory), HaveField("Branch", "live")), name)
			g.Expect(found.Source.Chain[0]["metadata"]).To(HaveKeyWithValue("annotations", HaveKeyWithValue(render.AnnotationDirectory, c.directory)))
		}
	}
}

func TestAnArtifactThatDoesNotLeadToGitIsRefusedWithTheCause(t *testing.T) {
	absent := generating()
	delete(absent, artifact)

	for _, c := range []struct {
		cluster
		cause string
	}{
		{generating("repo/east/** > /", "repo/pins/** > /apps/"), "arranges the files differently"},
		{generating("repo/** > /", "oci/** > /"), "several sources"},
		{generatingWith("originRevision: '@repo'", "revision: '@oci'"), "several sources"},
		{generating("oci/** > /"), "@oci, which is no GitRepository"},
		{generating("repo/apps/web/** > /apps/web/"), "./apps as a whole"},
		{generating("repo/app/** > /app/"), "./apps as a whole"},
		{generating("repo/apps/*.yaml > /"), "the pattern @repo/apps/*.yaml"},
		{generating("repo/** > /", "repo/a.yaml > /apps/b.yaml"), "can rename @repo/a.yaml"},
		{generatingWith("from:", "strategy: Merge, from:"), "strategy Merge"},
		{generatingWith("from:", "exclude: ['**/test/**'], from:"), "excludes **/test/**"},
		{generatingWith("sources:", "pathPattern: '@repo/{app}', sources:"), "spec.pathPattern"},
		{generatingWith("namespace: flux", "namespace: other"), "does not list the artifact"},
		{generating().with(artifact, "ArtifactGenerator", "Builder"), "no ArtifactGenerator"},
		{absent, "no ArtifactGenerator"},
	} {
		g, found := NewWithT(t), c.find(t, helmMetadata)
		g.Expect(found.Problem).To(And(HaveField("Message", ContainSubstring(c.cause)), HaveField("IsArtifact", true), HaveField("IsDenied", false)))
		g.Expect(found.Release.Chart.Name).To(Equal("nginx"))
	}
}

func TestAnArtifactThatIsNotReadIsStillAnArtifact(t *testing.T) {
	denied := generating()
	denied[generator] = forbidden
	chart := newFlux().with("HelmRelease flux/web", "HelmRepository", "Bucket")

	for _, c := range []cluster{denied, chart} {
		NewWithT(t).Expect(c.find(t, helmMetadata)).To(And(HaveField("Problem.IsArtifact", true), HaveField("Release.Chart.Name", "nginx")))
	}
}

func TestAGeneratorIsNotFollowedUntilFluxHasAcceptedItsSource(t *testing.T) {
	for name, c := range map[string]cluster{
		"a failure":              generatingWith("'True'", "'False'"),
		"a new spec":             generatingWith("'True'", "'True', observedGeneration: 7"),
		"an unchecked reference": generatingWith("'True'", "Unknown").with(generator, "name: git", "name: git, namespace: payroll"),
	} {
		NewWithT(t).Expect(c.find(t, kustomizeLabels)).To(And(HaveField("Problem.Reason", "OriginNotConfirmed"), HaveField("Git", BeZero())), name)
	}
}

func TestADisabledGeneratorIsAnObstacle(t *testing.T) {
	c := generatingWith("spec:", "metadata: {annotations: {source.extensions.fluxcd.io/reconcile: Disabled}}, spec:")
	NewWithT(t).Expect(c.describeObstacle(t, deploymentWith(kustomizeLabels, "1.0.0"))).To(Equal("Suspended " + generator))
}

func TestAnOCISourceWithManifestsIsNoChart(t *testing.T) {
	find := func(sourceType string) *origin.Origin {
		c := newArgo().with(webApplication, "registry.example.com/charts, chart: nginx", "'oci://registry.example.com/web', path: .")
		return c.with(webApplication, "sync:", "sourceType: "+sourceType+", sync:").find(t, tracked)
	}

	g := NewWithT(t)
	g.Expect(find("Directory")).To(And(HaveField("Release", BeNil()), HaveField("Problem.IsArtifact", true)))
	g.Expect(find("Helm")).To(And(HaveField("Release.Chart.Name", "web"), HaveField("Problem", BeNil())))
}
