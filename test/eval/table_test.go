// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"
)

// Without the header, make eval would fail only after it has scored a model.
func TestResultsFileHasTheTable(t *testing.T) {
	t.Chdir("../..")
	g := NewWithT(t)
	content, err := os.ReadFile(resultsFile)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(content)).To(ContainSubstring("\n" + header() + "\n"))
}
