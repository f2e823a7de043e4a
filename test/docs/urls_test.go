// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// No image, chart or release is published under the address in the sources, so a command that uses one would fail.
func TestNoExampleNeedsAnUnpublishedAddress(t *testing.T) {
	const clone = "git clone --depth 1 https://github.com/candor-dev/candor\n"
	for _, file := range pagesInOrder(t) {
		for _, block := range readCodeBlocks(t, file) {
			NewWithT(t).Expect(strings.ReplaceAll(block, clone, "")).NotTo(ContainSubstring("/candor-dev/"), file)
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
