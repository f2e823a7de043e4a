// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest_test

import (
	"maps"
	"strings"
	"testing"
)

func TestAGitTagWithTheRunningVersionIsNamedButNotEdited(t *testing.T) {
	const flux = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: web, namespace: shop}
spec: {url: 'https://git.invalid/up/web', ref: {tag: v1.27.1}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: web, namespace: shop}
spec: {path: ./deploy, sourceRef: {kind: GitRepository, name: web}}
`
	const argo = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  destination: {namespace: shop}
  source: {repoURL: 'https://git.invalid/up/web', path: deploy, targetRevision: v1.27.1}
`
	source, _, _ := strings.Cut(flux, "---")
	broken := files{"up.yaml": source, "app/web.yaml": web("nginx:OLD"), "app/kustomization.yaml": "resources: [web.yaml, missing.yaml]"}
	deployed := maps.Clone(broken)
	deployed["up.yaml"] = strings.ReplaceAll(flux, "./deploy", "./app")
	const notFound = "No kustomization, chart, release or manifest"

	runSafetyCases(t, map[string]safetyCase{
		"Flux":                {files{"up.yaml": flux}, newQuery(), "1.27.5 in up.yaml:4 (spec.ref.tag of GitRepository"},
		"Argo CD":             {files{"up.yaml": argo}, newQuery(), "1.27.5 in up.yaml:6 (spec.source.targetRevision of Application"},
		"another version":     {files{"up.yaml": strings.ReplaceAll(source, "1.27.1", "3.0.0")}, newQuery(), notFound},
		"an artifact":         {files{"up.yaml": strings.ReplaceAll(source, "GitRepository", "OCIRepository")}, newQuery(), notFound},
		"two local manifests": {files{"up.yaml": source, "a.yaml": web("nginx:OLD"), "b.yaml": web("nginx:OLD")}, newQuery(), "Several paths"},
		"a broken file":       {broken, newQuery(), "missing.yaml"},
		"a broken deployment": {deployed, newQuery(), "missing.yaml"},
		"a local manifest":    {files{"up.yaml": source, "web.yaml": web("nginx:OLD")}, newQuery(), ""},
	})
}
