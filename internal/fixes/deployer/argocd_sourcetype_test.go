// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestTheSourceTypeBelongsToTheSourceThatArgoCDUses(t *testing.T) {
	const (
		oci      = "{repoURL: 'oci://registry.example.com/web', path: .}"
		git      = "{repoURL: 'https://example.com/a/b', path: web}"
		hydrator = "sourceHydrator: {drySource: " + git + "}"
	)

	for name, c := range map[string]struct {
		spec, status          string
		isArtifact, hasPlugin bool
	}{
		"a list of one artifact":    {spec: "sources: [" + oci + "]", status: "sourceTypes: [Kustomize]", isArtifact: true},
		"a list of one chart":       {spec: "sources: [" + oci + "]", status: "sourceTypes: [Helm]"},
		"a list without a status":   {spec: "sources: [" + oci + "]"},
		"an artifact beside Git":    {spec: "sources: [" + oci + ", " + git + "]", status: "sourceTypes: [Directory, Directory]"},
		"a hydrator beside a chart": {spec: hydrator + ", source: " + oci, status: "sourceType: Directory"},
		"a hydrator beside a list":  {spec: hydrator + ", sources: [" + git + "]", status: "sourceType: Plugin", hasPlugin: true},
	} {
		g := NewWithT(t)
		var a Application
		g.Expect(yaml.Unmarshal([]byte("{spec: {"+c.spec+"}, status: {"+c.status+"}}"), &a)).To(Succeed())

		g.Expect(a.DeploysArtifact()).To(Equal(c.isArtifact), name)
		g.Expect(a.HasDiscoveredPlugin(0)).To(Equal(c.hasPlugin), name)
	}
}
