// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

var (
	manualLink  = regexp.MustCompile(`docs/[\w/-]+\.md(#[\w-]+)?`)
	codeComment = regexp.MustCompile(`(?m)^\s*//.*`)
	fencedBlock = regexp.MustCompile("(?s)```.*?```")
	headingLine = regexp.MustCompile(`(?m)^#+ (.+)`)
	punctuation = regexp.MustCompile(`[^\w -]`)
)

func TestEachPrintedLinkWorks(t *testing.T) {
	check := func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "testdata":
			return fs.SkipDir
		case entry.IsDir(), strings.HasSuffix(file, "_test.go"):
			return nil
		}

		source := codeComment.ReplaceAllString(readFile(t, file), "")
		for _, link := range manualLink.FindAllString(source, -1) {
			page, anchor, hasAnchor := strings.Cut(link, "#")
			if anchors := listAnchors(readFile(t, page)); hasAnchor && !slices.Contains(anchors, anchor) {
				t.Errorf("%s links to %s, but the page has no such heading", file, link)
			}
		}
		return nil
	}

	for _, directory := range []string{"charts", "cmd", "config", "internal"} {
		NewWithT(t).Expect(fs.WalkDir(os.DirFS(root), directory, check)).To(Succeed())
	}
}

// listAnchors returns the anchors that GitHub gives to the headings of a page.
func listAnchors(markdown string) []string {
	prose := fencedBlock.ReplaceAllString(markdown, "")

	var anchors []string
	for _, heading := range headingLine.FindAllStringSubmatch(prose, -1) {
		words := punctuation.ReplaceAllString(strings.ToLower(heading[1]), "")
		anchors = append(anchors, strings.ReplaceAll(words, " ", "-"))
	}
	return anchors
}
