// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestEachPageWithCommandsIsListedForTheEndToEndTests(t *testing.T) {
	const planFile = "test/e2e/testdata/docs.yaml"
	g := NewWithT(t)
	repository := os.DirFS(root)

	var plan struct {
		ExcludedPages []string
		Pages         []struct{ Files string }
	}
	g.Expect(yaml.Unmarshal([]byte(readFile(t, planFile)), &plan)).To(Succeed())

	listed := plan.ExcludedPages
	for _, page := range plan.Pages {
		files, err := fs.Glob(repository, page.Files)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(files).NotTo(BeEmpty(), page.Files)
		listed = append(listed, files...)
	}

	g.Expect(fs.WalkDir(repository, "docs", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".md" || slices.Contains(listed, file) {
			return err
		}

		blocks, err := ReadBlocks(filepath.Join(root, file))
		if slices.ContainsFunc(blocks, func(b Block) bool { return b.Script() != "" }) {
			t.Errorf("%s has commands: add the page to %s", file, planFile)
		}
		return err
	})).To(Succeed())
}
