// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/support/rendertest"
)

const pod = `apiVersion: v1
kind: Pod
metadata: {name: %s}
spec: {containers: [{name: app, image: '%s'}]}
`

type fixture struct {
	*WithT
	*Finder
	clock    *clocktesting.FakeClock
	renderer *render.Renderer
	server   *chartserver.Server
	query    Query
}

// newChart returns a version of the chart web. files holds pairs of a name and its contents.
func newChart(version, tag string, files ...string) chartserver.Chart {
	c := chartserver.Chart{Name: "web", Version: version, Files: map[string]string{
		"values.yaml": "tag: " + tag, "templates/pod.yaml": fmt.Sprintf(pod, "web", "nginx:{{ .Values.tag }}{{ .Values.digest }}"),
	}}
	for i := 0; i < len(files); i += 2 {
		c.Files[files[i]] = files[i+1]
	}
	return c
}

// setUp describes nginx 1.0.0, which version 1.0.0 of the chart deploys.
func setUp(t *testing.T, versions ...chartserver.Chart) *fixture {
	t.Helper()
	f := &fixture{WithT: NewWithT(t), clock: clocktesting.NewFakeClock(time.Now()), renderer: rendertest.Renderer(t), server: chartserver.Start()}
	t.Cleanup(f.server.Close)
	for _, c := range versions {
		f.server.Add(c)
	}
	f.Finder = NewFinder(charts.NewClient(http.DefaultClient, registry.NewClient(http.DefaultTransport, f.clock, func(string) {}), f.clock), f.renderer)
	f.query = Query{
		Source:    render.Source{Chart: &render.Chart{Repository: f.server.URL, Name: "web", Version: "1.0.0"}, Namespace: "shop", KubeVersion: "v1.34.3"},
		Namespace: "shop", Image: candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx", Tag: "1.0.0"},
		Containers: []candorv1alpha1.AffectedContainer{{Kind: "Pod", Name: "web", Container: "app"}},
		Open: func(_ context.Context, c render.Chart) (charts.Source, error) {
			return charts.Source{URL: c.Repository, Name: c.Name}, nil
		},
	}
	return f
}

func haveCandidates(candidates ...any) OmegaMatcher {
	return HaveField("Candidates", HaveExactElements(candidates...))
}

func changeTag(version, tag string) OmegaMatcher {
	return And(HaveField("Version", version), HaveField("Changes", HaveExactElements(HaveField("To.Tag", tag))))
}

func TestAVersionThatCannotBeComparedGetsAVerdictWithoutAScan(t *testing.T) {
	const unknown, rejected = candorv1alpha1.VerdictUnknown, candorv1alpha1.VerdictRejected
	for _, c := range []struct {
		chart   chartserver.Chart
		verdict candorv1alpha1.Verdict
		message string
	}{
		{newChart("1.0.1", "1.0.0"), rejected, "changes no images"},
		{newChart("1.0.1", "1.0.1", "values.schema.json", `{"properties": {"password": {"type": "integer"}}}`), rejected, "rejects the release's values"},
		{newChart("1.0.1", "1.0.1", "templates/proxy.yaml", fmt.Sprintf(pod, "proxy", "envoy:1.0")), unknown, "adds container app of Pod proxy"},
		{newChart("1.0.1", "1.0.1", "templates/pod.yaml", ""), unknown, "removes container app of Pod web"},
		{newChart("1.0.1", "not a tag"), unknown, "invalid image reference"},
		{newChart("1.0.1", "1.0.1", "templates/check.yaml", `{{ fail .Values.password }}`), unknown, "cannot be rendered"},
	} {
		f := setUp(t, newChart("1.0.0", "1.0.0"), c.chart)
		f.query.Source.Values = map[string]any{"password": "hunter2"}
		f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(And(HaveField("Verdict", c.verdict), HaveField("Changes", BeEmpty()),
			HaveField("Message", And(ContainSubstring(c.message), Not(ContainSubstring("hunter2")))))))
	}
}

func TestAJobIsPairedEvenIfItsNameChanges(t *testing.T) {
	const job = `apiVersion: batch/v1
kind: Job
metadata: {name: 'migrate-{{ .Chart.Version }}'}
spec: {template: {spec: {containers: [{name: app, image: 'nginx:{{ .Values.tag }}'}]}}}`
	f := setUp(t, newChart("1.0.0", "1.0.0", "templates/job.yaml", job), newChart("1.0.1", "1.0.1", "templates/job.yaml", job))
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(HaveField("Changes", HaveExactElements(HaveField("Containers", HaveLen(2))))))
}

func TestTheChartIsProposedUnlessTheValuesPinTheTag(t *testing.T) {
	f := setUp(t, newChart("1.0.0", "1.0.0"), newChart("1.0.1", "1.0.1", "values.yaml", fmt.Sprintf("{tag: 1.0.1, digest: '@sha256:%064d'}", 1)))
	f.query.Source.Values = map[string]any{"theme": "1.0.0"}
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(changeTag("1.0.1", "1.0.1")), "the same text for another purpose")
	f.query.Source.Values = map[string]any{"tag": "1.0.0"}
	f.Expect(f.Find(t.Context(), f.query)).To(BeNil(), "the chart adds its digest to a pinned tag")
	f.query.Source.Chart.Name = "missing"
	f.Expect(f.Find(t.Context(), f.query)).To(BeNil(), "a pinned tag does not need the chart")
	f.query.Source.Values = nil
	f.Expect(f.Find(t.Context(), f.query)).Error().To(HaveField("Err", HaveField("Reason", candorv1alpha1.ReasonChartNotFound)))
}

func TestAnOutageDoesNotProveThatTheValuesPinTheTag(t *testing.T) {
	f := setUp(t)
	f.query.Source.Values = map[string]any{"theme": "1.0.0"}
	f.server.Intercept(func(w http.ResponseWriter, _ *http.Request) bool {
		w.WriteHeader(http.StatusBadGateway)
		return true
	})
	f.Expect(f.Find(t.Context(), f.query)).To(BeNil())
	f.query.WasReproduced = true
	f.Expect(f.Find(t.Context(), f.query)).Error().To(HaveField("Reason", candorv1alpha1.ReasonChartUnavailable))
}

func TestAChartThatNeedsALookupIsNotReproduced(t *testing.T) {
	f := setUp(t, newChart("1.0.0", "0.9.0", "templates/pod.yaml",
		fmt.Sprintf(pod, "web", `nginx:{{ dig "data" "tag" .Values.tag (lookup "v1" "ConfigMap" "shop" "web") }}`)))
	f.Expect(f.Find(t.Context(), f.query)).Error().To(And(HaveField("Reason", candorv1alpha1.ReasonChartNotReproduced),
		MatchError(And(ContainSubstring("nginx:0.9.0 for container app of Pod web"), ContainSubstring("lookup"), ContainSubstring("update the chart yourself")))))
}

func TestAVersionIsRenderedOnceForEachSetOfValues(t *testing.T) {
	f := setUp(t, newChart("1.0.0", "1.0.0"), newChart("1.0.1", "1.0.1"))
	find := func(renderings int, version, tag string) {
		t.Helper()
		f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(changeTag(version, tag)))
		f.Expect(f.renderer.Count()).To(BeEquivalentTo(renderings))
	}
	find(2, "1.0.1", "1.0.1")
	f.clock.Step(6 * time.Hour)
	find(2, "1.0.1", "1.0.1")
	f.query.Source.Values = map[string]any{"replicas": 2}
	find(4, "1.0.1", "1.0.1")
	f.Expect(f.server.Downloads()).To(Equal(map[string]int{"index.yaml": 1, "web-1.0.0.tgz": 1, "web-1.0.1.tgz": 1}))

	files := map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: shop, version: 0.1.0, dependencies: [{name: web, version: 1.0.0, repository: '" + f.server.URL + "'}]}",
	}
	f.query.Source.Chart, f.query.Source.Path, f.query.Tree, f.query.Commit = nil, ".", rendertest.NewTree(files), "first"
	find(6, "1.0.1", "1.0.1")
	find(6, "1.0.1", "1.0.1")
	f.query.Commit = "a commit that changes other files"
	find(7, "1.0.1", "1.0.1")
	f.query.Commit = "a commit that is known to change only other files"
	f.query.HasChanged = func(_ context.Context, commit string, reads render.ReadSet) bool {
		f.Expect(commit).To(Equal("a commit that changes other files"))
		return files["values.yaml"] != "" && reads.MayHave(render.Listed, ".")
	}
	find(7, "1.0.1", "1.0.1")
	files["values.yaml"] = "web: {tag: 1.0.0}"
	f.query.Tree, f.query.Commit = rendertest.NewTree(files), "a commit that pins the tag"
	f.Expect(f.Find(t.Context(), f.query)).To(BeNil())
}

func TestARegistryShowsOnlyInTheArchiveThatAVersionIsUnusableOrWasPushedAgain(t *testing.T) {
	f, server := setUp(t), registryserver.Start()
	t.Cleanup(server.Close)
	push := func(c chartserver.Chart) {
		f.Expect(server.PushChart("web", c.Version, c.Archive())).Error().NotTo(HaveOccurred())
	}
	deprecated, unsupported := newChart("1.0.5", "1.0.5"), newChart("1.0.6", "1.0.6")
	deprecated.Deprecated, unsupported.KubeVersion = true, ">=1.40.0"
	for _, c := range []chartserver.Chart{deprecated, unsupported} {
		push(c)
	}
	for patch := range 5 {
		push(newChart(fmt.Sprint("1.0.", patch), fmt.Sprint("1.0.", patch)))
	}
	f.query.Source.Chart.Repository = "oci://" + server.Host
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(changeTag("1.0.4", "1.0.4"), changeTag("1.0.3", "1.0.3"), changeTag("1.0.2", "1.0.2")))
	push(newChart("1.0.4", "1.0.9"))
	f.clock.Step(6 * time.Hour)
	f.query.Pinned = "1.0.1"
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(
		changeTag("1.0.4", "1.0.9"), changeTag("1.0.3", "1.0.3"), changeTag("1.0.2", "1.0.2"), changeTag("1.0.1", "1.0.1")))
}

func TestABadArchiveIsDownloadedAndRenderedOnce(t *testing.T) {
	malformed, repaired := newChart("1.0.1", "1.0.1", "Chart.yaml", "["), newChart("1.0.2", "1.0.2")
	f := setUp(t, newChart("1.0.0", "1.0.0"), malformed, repaired)
	f.server.SetFile("web-1.0.2.tgz", malformed.Archive())
	for range 3 {
		f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(
			HaveField("Reason", candorv1alpha1.ReasonChartInvalid), HaveField("Reason", candorv1alpha1.ReasonChartInvalid)))
		f.clock.Step(6 * time.Hour)
	}
	f.Expect(f.server.Downloads()).To(Equal(map[string]int{"index.yaml": 1, "web-1.0.0.tgz": 1, "web-1.0.1.tgz": 1, "web-1.0.2.tgz": 1}))
	f.Expect(f.renderer.Count()).To(BeEquivalentTo(3))

	f.server.SetFile("web-1.0.2.tgz", repaired.Archive())
	f.clock.Step(6 * time.Hour)
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(changeTag("1.0.2", "1.0.2"), HaveField("Changes", BeEmpty())), "after a day")
	f.query.Retry = "now"
	f.Expect(f.Find(t.Context(), f.query)).Error().NotTo(HaveOccurred())
	f.Expect(f.server.Downloads()).To(HaveKeyWithValue("web-1.0.1.tgz", 3))
}

func TestAnImageOutsideAContainerIsComparedOrNamed(t *testing.T) {
	const prometheus = "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: main}\nspec: {%s}"
	const operator = "apiVersion: v1\nkind: Pod\nmetadata: {name: operator}\nspec: {containers: [{name: app, image: 'operator:1', args: ['%s']}]}"
	const named = "the image for %s of Prometheus main"
	for _, c := range []struct {
		manifest, setting string
		changes           int
		notCompared       string
	}{
		{prometheus, "image: 'quay.io/prometheus/prometheus:v{{ .Values.tag }}'", 2, ""},
		{prometheus, "thanos: {image: 'thanos:{{ .Values.tag }}'}", 2, ""},
		{prometheus, "version: '{{ .Values.tag }}'", 1, fmt.Sprintf(named, "spec.version")},
		{prometheus, "image: {repository: prometheus, tag: '{{ .Values.tag }}'}", 1, fmt.Sprintf(named, "spec.image.tag")},
		{prometheus, `replicas: 1, {{ if eq .Chart.Version "1.0.0" }}version: v3{{ end }}`, 1, fmt.Sprintf(named, "spec.version")},
		{prometheus, "version: v3, podMetadata: {labels: {version: '{{ .Values.tag }}'}}", 1, ""},
		{operator, "--reloader=quay.io/shop/reloader:{{ .Values.tag }}", 1, "quay.io/shop/reloader in Pod operator"},
		{prometheus, "version: '{{ .Values.tag }}', image: 'shop/db:{{ .Values.tag }}', args: ['shop/db:{{ .Values.tag }}']", 2, ""},
		{operator, `--password={{ (lookup "v1" "Secret" "shop" "db").data }}`, 1, ""},
		{operator, "--reloader=quay.io/shop/reloader:2 --release={{ .Values.tag }}", 1, ""},
	} {
		other := fmt.Sprintf(c.manifest, c.setting)
		f := setUp(t, newChart("1.0.0", "1.0.0", "templates/other.yaml", other), newChart("1.0.1", "1.0.1", "templates/other.yaml", other))
		f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(And(HaveField("Changes", HaveLen(c.changes)), HaveField("NotCompared", c.notCompared))), c.setting)
	}
}

func TestEqualSettingsOfAnotherResourceCountOnlyForARenamedOne(t *testing.T) {
	g, tool := NewWithT(t), render.ImageHint{Name: "shop/tool", Hash: "1"}
	before := &rendering{hints: []hint{{tool, "Job a"}, {tool, "Job b"}}}
	g.Expect(describeUncompared(before, &rendering{hints: []hint{{tool, "Job a"}}})).To(Equal("shop/tool in Job b"))
	g.Expect(describeUncompared(before, &rendering{hints: []hint{{tool, "Job a"}, {tool, "Job c"}}})).To(BeEmpty())
}

func TestAChartSetsTheImageThatAnOperatorRuns(t *testing.T) {
	const cache = "{apiVersion: example.com/v1, kind: Cache, metadata: {name: main}, spec: {image: 'memcached:{{ .Values.tag }}'}}"
	f := setUp(t, newChart("1.0.0", "1.0.0", "templates/pod.yaml", cache), newChart("1.0.1", "1.0.1", "templates/pod.yaml", cache))
	f.query.Image.Repository = "library/memcached"
	f.query.Containers = []candorv1alpha1.AffectedContainer{{Kind: "StatefulSet", Name: "cache-main", Container: "server"}}
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(changeTag("1.0.1", "1.0.1")))
	f.query.Image.Tag = "0.9.0"
	f.Expect(f.Find(t.Context(), f.query)).Error().To(HaveField("Reason", candorv1alpha1.ReasonChartNotReproduced))
}

func TestAVersionFromAnotherPullRequestIsACandidateWhateverTheScope(t *testing.T) {
	f := setUp(t, newChart("1.0.0", "1.0.0"), newChart("1.0.1", "1.0.1"), newChart("1.4.0", "1.4.0"))
	f.query.Others = []string{"1.0.1", "1.4.0", "1.5.0"}
	f.Expect(f.Find(t.Context(), f.query)).To(haveCandidates(
		changeTag("1.0.1", "1.0.1"), changeTag("1.4.0", "1.4.0"), HaveField("Verdict", candorv1alpha1.VerdictRejected)))
}
