// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
)

// Nothing is published under the address in the sources, so a command that uses it would fail.
func TestNoExampleNeedsAnUnpublishedAddress(t *testing.T) {
	for _, file := range pagesInOrder(t) {
		for _, block := range readCodeBlocks(t, file) {
			NewWithT(t).Expect(block).NotTo(ContainSubstring("/candor-dev/"), file)
		}
	}
}

// NO_PROXY is compared with the host name as written, so its usual entry .svc does not match a name such as vllm.models.
func TestLLMServersInTheClusterBypassTheProxy(t *testing.T) {
	g := NewWithT(t)
	guide, err := os.ReadFile(filepath.Join(root, "docs/guides/findings/explain.md"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(regexp.MustCompile(`http://[a-z.-]+`).FindAllString(string(guide), -1)).To(HaveEach(HaveSuffix(".svc")))
}
