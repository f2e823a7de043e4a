// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/manifest"
)

func TestOnlyAnEarlierVersionInGitIsARevert(t *testing.T) {
	for inGit, want := range map[manifest.Image]bool{
		{Tag: "1.0.5"}:                      false,
		{Tag: "1.0.5", Digest: "sha256:b"}:  false,
		{Tag: "1.0.5", Digest: "sha256:a"}:  true,
		{Tag: "1.0.0"}:                      true,
		{Tag: "0.9.12", Digest: "sha256:a"}: true,
		{Tag: "1.0.10"}:                     false,
		{Tag: "${TAG}"}:                     false,
		{}:                                  false,
	} {
		NewWithT(t).Expect(IsReverted(manifest.Image{Tag: "1.0.5", Digest: "sha256:b"}, []manifest.Image{inGit})).To(Equal(want), "%v", inGit)
	}
}
