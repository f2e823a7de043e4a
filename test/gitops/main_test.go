// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAllCasesAreRight(t *testing.T) {
	var out strings.Builder
	err := runAll(t.Context(), &out, "testdata")
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), out.String())
}

func TestAWrongCaseFails(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	var out strings.Builder
	g.Expect(runAll(t.Context(), &out, directory)).To(MatchError(ContainSubstring("no folder with a case.json")))

	g.Expect(os.CopyFS(filepath.Join(directory, "moved"), os.DirFS("testdata/inline-patch"))).To(Succeed())
	file := filepath.Join(directory, "moved/repo/live/kustomization.yaml")
	content, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(os.WriteFile(file, append([]byte("\n"), content...), 0o600)).To(Succeed())
	g.Expect(runAll(t.Context(), &out, directory)).To(MatchError("1 of 1 cases are wrong"))
	g.Expect(out.String()).To(Equal("WRONG moved: live/kustomization.yaml:9\n"))
}
