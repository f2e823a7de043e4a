// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// Words are counted as by wc -w, so examples count too.
func TestConceptsTutorialsAndGuidesAreShort(t *testing.T) {
	const maxWords = 1200
	repository := os.DirFS(root)
	for _, directory := range []string{"docs/concepts", "docs/get-started", "docs/guides"} {
		err := fs.WalkDir(repository, directory, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(file) != ".md" {
				return err
			}
			content, err := fs.ReadFile(repository, file)
			if words := len(strings.Fields(string(content))); words > maxWords {
				t.Errorf("%s has %d words, and the limit is %d: move special cases and limits to docs/reference", file, words, maxWords)
			}
			return err
		})
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
	}
}
