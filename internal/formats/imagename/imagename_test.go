// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imagename

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAReferenceIsSplitIntoItsParts(t *testing.T) {
	for reference, want := range map[string][5]string{
		"":                                   {},
		"nginx":                              {"", "nginx", "", "", "nginx"},
		"shop/web:1.2@sha256:ab":             {"", "shop/web", "1.2", "sha256:ab", "shop/web"},
		"localhost/web@sha256:ab":            {"localhost", "web", "", "sha256:ab", "localhost/web"},
		"registry:5000/web":                  {"registry:5000", "web", "", "", "registry:5000/web"},
		"registry-1.docker.io/library/web:1": {"registry-1.docker.io", "library/web", "1", "", "web"},
		"quay.io/library/web:1":              {"quay.io", "library/web", "1", "", "quay.io/library/web"},
	} {
		repository, tag, digest := Split(reference)
		registry, path := CutRegistry(repository)
		NewWithT(t).Expect([5]string{registry, path, tag, digest, Shorten(repository)}).To(Equal(want), reference)
	}
}

func TestABuildIsDescribedWithoutItsDigestIfItHasATag(t *testing.T) {
	for reference, want := range map[string]string{
		"nginx:1.27":                        "nginx:1.27",
		"nginx:stable@sha256:60fb":          "nginx:stable (new build)",
		"registry.test:5000/web@sha256:60f": "registry.test:5000/web@sha256:60f",
		"":                                  "",
	} {
		NewWithT(t).Expect(DescribeBuild(reference)).To(Equal(want))
	}
}
