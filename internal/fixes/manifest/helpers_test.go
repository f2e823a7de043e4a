// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest_test

import (
	"context"
	"errors"
	"maps"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/support/rendertest"
)

const chartYAML = "apiVersion: v2\nname: web\nversion: 1.27.1\n"

var (
	oldDigest, newDigest = "sha256:" + strings.Repeat("a", 64), "sha256:" + strings.Repeat("b", 64)

	// In a test's text, OLD marks a tag that must change, and SUM marks a digest that must change.
	before = strings.NewReplacer("OLD", "1.27.1", "SUM", oldDigest[7:])
	after  = strings.NewReplacer("OLD", "1.27.5", "SUM", newDigest[7:])

	errNoChart = errors.New("the chart does not exist")
)

type files = map[string]string

func newQuery() manifest.Query {
	const nginx = "index.docker.io/library/nginx"
	return manifest.Query{
		Current:   manifest.Image{Repository: nginx, Tag: "1.27.1", Digest: oldDigest},
		Proposed:  manifest.Image{Repository: nginx, Tag: "1.27.5", Digest: newDigest},
		Namespace: "shop", Containers: []manifest.Container{{Kind: "Deployment", Workload: "web", Name: "app"}},
	}
}

// from returns a Query whose origin is a chain of resources.
func from(chain ...string) manifest.Query {
	q := newQuery()
	q.Sources = []render.Source{{}}
	for _, text := range chain {
		var link render.Resource
		if err := yaml.Unmarshal([]byte(before.Replace(text)), &link); err != nil {
			panic(err)
		}
		q.Sources[0].Chain = append(q.Sources[0].Chain, link)
	}
	return q
}

func deployment(metadata, image string) string {
	return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {" + metadata + "}\nspec:\n  template:\n    spec:\n      containers:\n" +
		"      - name: app\n        image: " + image + "\n"
}

func web(image string) string { return deployment("name: web", image) }

func fluxKustomization(name, spec string) string {
	return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: " + name + ", namespace: flux}\nspec: {" + spec + "}\n"
}

func helmRelease(spec string) string {
	return "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web, namespace: shop}\nspec: {" + spec + "}\n"
}

func application(spec string) string {
	return "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web, namespace: argocd}\n" +
		"spec: {destination: {namespace: shop}, " + spec + "}\n"
}

func fluxSource(kind, spec string) string {
	return "apiVersion: source.toolkit.fluxcd.io/v1\nkind: " + kind + "\nmetadata: {name: charts, namespace: shop}\nspec: {" + spec + "}\n"
}

var (
	helmRepository = fluxSource("HelmRepository", "url: 'https://charts.example.com/'")
	remoteRelease  = "chart: {spec: {chart: proxy, version: 1.27.1, sourceRef: {kind: HelmRepository, name: charts}}}"
)

// fetch serves the chart "proxy". Its default tag is its version, and it adds a digest if the value "pin" is set.
func fetch(_ context.Context, chart render.Chart) ([]byte, error) {
	if chart.Name != "proxy" {
		return nil, errNoChart
	}
	return rendertest.Archive(files{
		"Chart.yaml":         "apiVersion: v2\nname: proxy\nversion: " + chart.Version + "\n",
		"templates/web.yaml": web("nginx:{{ .Values.tag | default .Chart.Version }}{{ if .Values.pin }}@" + oldDigest + "{{ end }}"),
	}), nil
}

func newRepository(t *testing.T, all files) manifest.Repository {
	all = maps.Clone(all)
	for name, content := range all {
		all[name] = before.Replace(content)
	}
	return manifest.Repository{Tree: rendertest.NewTree(all), Fetch: fetch, Renderer: rendertest.Renderer(t)}
}

func propose(t *testing.T, all files, q manifest.Query) manifest.Result {
	t.Helper()
	result, err := manifest.Propose(t.Context(), newRepository(t, all), q)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return result
}

// expectMarkedEdits checks that exactly the marked bytes have changed, and returns the files after the edit.
func expectMarkedEdits(t *testing.T, all files, result manifest.Result) files {
	t.Helper()
	g, want, got, edited := NewWithT(t), files{}, files{}, files{}
	g.Expect(result.Outcome).To(Equal(manifest.Found), result.Message)
	for name, content := range all {
		edited[name] = after.Replace(content)
		if edited[name] != content {
			want[name] = edited[name]
		}
	}
	for _, edit := range result.Edits {
		got[edit.File] = string(edit.Content)
	}
	g.Expect(got).To(Equal(want))
	return edited
}
