// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"maps"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding/unicode"
)

var (
	oldDigest, newDigest = "sha256:" + strings.Repeat("a", 64), "sha256:" + strings.Repeat("b", 64)

	// In a test's text, OLD marks a tag that must change, and SUM marks a digest that must change.
	before = strings.NewReplacer("OLD", "1.27.1", "SUM", oldDigest[7:])
	after  = strings.NewReplacer("OLD", "1.27.5", "SUM", newDigest[7:])
)

type files = map[string]string

func newQuery() Query {
	return Query{
		Current: Image{"index.docker.io/library/nginx", "1.27.1", oldDigest}, Proposed: Image{"index.docker.io/library/nginx", "1.27.5", newDigest},
		Namespace: "shop", Containers: []Container{{Kind: "Deployment", Workload: "prod-web", Name: "app"}},
	}
}

func deployment(metadata, image string) string {
	return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {" + metadata + "}\nspec:\n  template:\n    spec:\n      containers:\n" +
		"      - name: app\n        image: " + image + "\n"
}

func find(all files, q Query) Result {
	var list []File
	for _, name := range slices.Sorted(maps.Keys(all)) {
		list = append(list, File{name, []byte(before.Replace(all[name]))})
	}
	return Find(list, q)
}

func TestOnlyTheTagAndDigestChange(t *testing.T) {
	forms := map[string]func(string) string{
		"as it is":         func(s string) string { return s },
		"CRLF":             func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
		"CR":               func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
		"BOM":              func(s string) string { return byteOrderMark + s },
		"no final newline": func(s string) string { return strings.TrimSuffix(s, "\n") },
		"more documents":   func(s string) string { return "---\n# nginx:1.27.1\n---\na: \"b\u2028c\"\n\n\n---\n" + s + "---\n" },
	}
	for name, all := range map[string]files{
		"a manifest":           {"a.yaml": deployment("name: web", "nginx:OLD  # not 1.27.1")},
		"a pinned image":       {"a.yaml": deployment("name: web, namespace: shop", `"docker.io/nginx:OLD@sha256:SUM"`)},
		"only a digest":        {"a.yaml": deployment("name: web", "'library/nginx@sha256:SUM'")},
		"another workload":     {"a.yaml": deployment("name: worker", "nginx:1.27.1") + "---\n" + deployment("name: web", "nginx:OLD")},
		"an exact name":        {"a.yaml": deployment("name: web", "nginx:1.27.1"), "b.yaml": deployment("name: prod-web", "nginx:OLD")},
		"another namespace":    {"a.yaml": deployment("name: web, namespace: test", "nginx:1.27.1"), "b.yaml": deployment("name: web", "nginx:OLD")},
		"values":               {"a.yaml": "image:\n    repository: nginx\n\n    tag: OLD\n    digest: \"\"\nappVersion: 1.27.1\n"},
		"values with a digest": {"a.yaml": "image: {digest: 'sha256:SUM', registry: docker.io, größe: ä, repository: library/nginx, tag: OLD}\n"},
		"a bare digest":        {"a.yaml": "image:\n  repository: nginx\n  version: !!str OLD\n  sha: SUM\n"},
		"a digest in the tag":  {"a.yaml": "image:\n  name: nginx\n  tag: OLD@sha256:SUM\n"},
		"a sidecar":            {"a.yaml": "a: {image: nginx, tag: OLD}\nb: {repository: example.com/nginx, tag: 1.27.1}\n"},
		"JSON":                 {"a.json": "{\n\t\"proxyImage\": \"nginx:OLD\"\n}\n"},
		"a merged repository":  {"a.yaml": "base: &base {repository: nginx}\nimage:\n  <<: *base\n  tag: OLD\n"},
		"braces in a string":   {"a.yaml": "summary: '{{ $labels.pod }}'\nimage: nginx:OLD\n"},
		"a HelmRelease": {"a.yaml": "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: x, namespace: flux}\n" +
			"spec:\n  values:\n    image: {repository: nginx, tag: OLD}\n"},
		"a chart and its values": {"templates/a.yaml": "{{- if .Values.nginx }}\nimage: {{ .Values.image }}\n", "values.yaml": "image: nginx:OLD\n"},
		"overlays": {
			"base/kustomization.yaml": "resources: [web.yaml, ../prod]\n", "base/web.yaml": deployment("name: web", "nginx:1.27.1"),
			"prod/kustomization.yaml": "resources: [../base]\nimages:\n- name: nginx\n  newTag: OLD\n",
			"test/kustomization.yaml": "namespace: test\nresources: [../base]\nimages:\n- {name: nginx, newTag: 1.27.1}\n",
		},
		"a renamed image": {"Kustomization": "images:\n- {name: app, newName: nginx, digest: sha256:SUM}\n"},
	} {
		for form, convert := range forms {
			t.Run(name+"/"+form, func(t *testing.T) {
				g, converted := NewWithT(t), files{}
				for file, content := range all {
					converted[file] = convert(content)
				}
				result := find(converted, newQuery())
				g.Expect(result.Outcome).To(Equal(Found), "%v", result.Places)
				edited := converted[result.Places[0].File]
				g.Expect(after.Replace(edited)).NotTo(Equal(before.Replace(edited)), "the wrong file was chosen")
				g.Expect(string(result.Edit.Content)).To(Equal(after.Replace(edited)))

				converted[result.Places[0].File] = string(result.Edit.Content)
				g.Expect(find(converted, newQuery()).Outcome).To(Equal(AlreadyUpdated))
			})
		}
	}
}

func TestUnsafePlacesAreListedAndNotEdited(t *testing.T) {
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("image: nginx:1.27.1\n")
	for name, c := range map[string]struct {
		content string
		outcome Outcome
		places  []string
	}{
		"two places":       {"a: {image: nginx:OLD}\nb: {image: nginx:OLD}\n", Ambiguous, []string{"a.yaml:1 ", "a.yaml:2 "}},
		"another tag":      {"image: nginx:1.27.10\n", NotFound, []string{"1.27.10"}},
		"another digest":   {"image: nginx:OLD@sha256:cc\n", NotFound, []string{"sha256:cc"}},
		"another workload": {deployment("name: eb", "nginx:OLD"), NotFound, []string{"Deployment eb"}},
		"no repository":    {"nginx: {image: {tag: OLD}}\n", NotFound, nil},
		"no tag":           {"image: {repository: nginx, tag: }\n", NotFound, []string{"no tag"}},
		"a variable":       {"image: nginx:${TAG}\n", NotFound, []string{"variable"}},
		"an anchor":        {"image: {repository: nginx, tag: &v OLD}\n", NotEditable, []string{"anchor"}},
		"an alias":         {"v: &v OLD\nimage: {repository: nginx, tag: *v}\n", NotEditable, []string{"anchor"}},
		"an aliased map":   {"a: &a {image: nginx:OLD}\nb: *a\n", NotEditable, []string{"anchor"}},
		"a merge cycle":    {"a: &a {<<: *a, image: nginx:OLD}\n", NotEditable, []string{"anchor"}},
		"a block":          {"values: |\n  image: nginx:OLD\n", NotEditable, []string{"a.yaml:2 (1.27.1; the value is inside a block"}},
		"an escape":        {`image: "ngin\x78:OLD" # nginx`, NotEditable, []string{"without changing"}},
		"a template":       {"{{- if .Values.a }}\nimage: nginx:OLD\n{{- end }}\n", NotEditable, []string{"template"}},
		"a valid template": {"name: {{ .Release.Name }}\nimage: nginx:OLD\n", NotEditable, []string{"template"}},
		"invalid YAML":     {"image: nginx:OLD\n\ta: b\n", NotEditable, []string{"not valid YAML"}},
		"UTF-16":           {utf16, NotEditable, []string{"UTF-8"}},
		"a large file":     {"image: nginx:OLD\n#" + strings.Repeat(" ", MaxFileSize), NotEditable, []string{"1 MiB"}},
		"SOPS":             {"image: nginx:OLD\nsops: {mac: x}\n", NotEditable, []string{"SOPS"}},
		"a Flux marker":    {`image: nginx:OLD # {"$imagepolicy": "flux:web"}`, NotEditable, []string{"Flux"}},
		"Image Updater":    {"argocd-image-updater.argoproj.io/image-list: a\nimage: nginx:OLD\n", NotEditable, []string{"Image Updater"}},
	} {
		t.Run(name, func(t *testing.T) {
			g, result := NewWithT(t), find(files{"a.yaml": c.content}, newQuery())
			g.Expect(result.Outcome).To(Equal(c.outcome))
			g.Expect(result.Edit).To(BeNil())
			g.Expect(result.Places).To(HaveLen(len(c.places)))
		})
	}
}

func TestTagsThatLookLikeNumbersAreQuoted(t *testing.T) {
	for tag, want := range map[string]string{"1.20": `"1.20"`, "20": `"20"`, "1e3": `"1e3"`, "2026-01-02": `"2026-01-02"`, "1.20-r1": "1.20-r1"} {
		q := newQuery()
		q.Current.Tag, q.Proposed.Tag = "1.19", tag
		NewWithT(t).Expect(find(files{"a.yaml": "repository: nginx\ntag: 1.19\n"}, q).Edit).To(
			HaveField("Diff", "--- a/a.yaml\n+++ b/a.yaml\n@@ -2 +2 @@\n-tag: 1.19\n+tag: "+want+"\n"))
	}
}

func TestATagThatWasPushedAgainChangesOnlyAPinnedDigest(t *testing.T) {
	g, q := NewWithT(t), newQuery()
	q.Proposed.Tag = q.Current.Tag
	g.Expect(find(files{"a.yaml": "image: nginx:OLD"}, q).Outcome).To(Equal(NotPinned))
	g.Expect(find(files{"a.yaml": "image: nginx:OLD@sha256:SUM"}, q).Edit.Content).To(BeEquivalentTo("image: nginx:1.27.1@" + newDigest))
}

func TestYAMLPathSelectsOnePlace(t *testing.T) {
	g, q := NewWithT(t), newQuery()
	all := files{"a.yaml": "a: {repository: nginx, tag: OLD}\nb: {repository: nginx, tag: OLD}\nc: {repository: redis, tag: OLD}\n"}
	q.File, q.YAMLPath = "a.yaml", "b.tag"
	g.Expect(find(all, q)).To(And(HaveField("Outcome", Found), HaveField("Places", ConsistOf(HaveField("Line", 2)))))
	q.YAMLPath = "c.tag"
	g.Expect(find(all, q).Outcome).To(Equal(NotFound))
}

func TestAnInvalidProposalIsNotWritten(t *testing.T) {
	q := newQuery()
	q.Proposed.Tag = "1.27.5 # x"
	NewWithT(t).Expect(find(files{"a.yaml": "image: nginx:OLD"}, q).Outcome).To(Equal(NotEditable))
}
