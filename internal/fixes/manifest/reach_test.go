// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/manifest"
)

func TestAnEditListsTheWorkloadsThatGetAnotherImage(t *testing.T) {
	const (
		probe   = ", readinessProbe: {tcpSocket: {port: 80}}"
		app     = "{name: app, image: 'nginx:OLD'"
		sidecar = "{name: proxy, image: 'envoy:1.0.0'"
	)

	for name, test := range map[string]struct {
		pod                string
		hasProbe, hasClaim bool
	}{
		"without a probe":                    {"containers: [" + app + "}]", false, false},
		"with a probe":                       {"containers: [" + app + probe + "}]", true, false},
		"with a probe only in a sidecar":     {"containers: [" + app + "}, " + sidecar + probe + "}]", false, false},
		"as a sidecar behind a probe":        {"containers: [" + sidecar + probe + "}, " + app + "}]", true, false},
		"as a sidecar with a probe":          {"containers: [" + sidecar + "}, " + app + probe + "}]", true, false},
		"with a claim":                       {"containers: [" + app + "}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]", false, true},
		"with a volume that ends with a Pod": {"containers: [" + app + "}], volumes: [{name: data, emptyDir: {}}]", false, false},
	} {
		result := propose(t, files{
			"kustomization.yaml": "namespace: shop\nresources: [web.yaml, db.yaml]\n",
			"web.yaml":           "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {template: {spec: {" + test.pod + "}}}\n",
			"db.yaml":            deployment("name: db", "postgres:16.4"),
		}, newQuery())

		want := manifest.Workload{Kind: "Deployment", Namespace: "shop", Name: "web", HasProbe: test.hasProbe, HasClaim: test.hasClaim}
		NewWithT(t).Expect(result.Workloads).To(HaveExactElements(want), "%s: %s", name, result.Message)
	}
}
