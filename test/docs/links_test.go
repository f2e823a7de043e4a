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

// printedLinksFile lists the pages and headings that this version or a released one names in its messages, alerts, chart and manifests.
// Installed versions keep printing a link, so never remove a line.
const printedLinksFile = "test/docs/testdata/printed-links.txt"

var (
	manualLink  = regexp.MustCompile(`docs/[\w/-]+\.md(#[\w-]+)?`)
	codeComment = regexp.MustCompile(`(?m)^\s*//.*`)
	fencedBlock = regexp.MustCompile("(?s)```.*?```")
	headingLine = regexp.MustCompile(`(?m)^#+ (.+)`)
	htmlAnchor  = regexp.MustCompile(`<a id="([^"]+)"`)
	punctuation = regexp.MustCompile(`[^\w -]`)
)

func TestPrintedLinksKeepWorking(t *testing.T) {
	for link := range strings.FieldsSeq(readFile(t, printedLinksFile)) {
		file, anchor, hasAnchor := strings.Cut(link, "#")
		anchors := listAnchors(readFile(t, file))

		if hasAnchor && !slices.Contains(anchors, anchor) {
			t.Errorf("restore the heading for %s, because Candor prints that link", link)
		}
	}
}

func TestEachPrintedLinkIsRecorded(t *testing.T) {
	recorded := strings.Fields(readFile(t, printedLinksFile))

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
			if !slices.Contains(recorded, link) {
				t.Errorf("%s links to %s: add the link to %s", file, link, printedLinksFile)
			}
		}
		return nil
	}

	for _, directory := range []string{"charts", "cmd", "config", "internal"} {
		NewWithT(t).Expect(fs.WalkDir(os.DirFS(root), directory, check)).To(Succeed())
	}
}

// listAnchors returns the anchors that GitHub gives to the headings of a page, and those that the page sets in HTML.
func listAnchors(markdown string) []string {
	prose := fencedBlock.ReplaceAllString(markdown, "")

	var anchors []string
	for _, heading := range headingLine.FindAllStringSubmatch(prose, -1) {
		words := punctuation.ReplaceAllString(strings.ToLower(heading[1]), "")
		anchors = append(anchors, strings.ReplaceAll(words, " ", "-"))
	}

	for _, element := range htmlAnchor.FindAllStringSubmatch(prose, -1) {
		anchors = append(anchors, element[1])
	}
	return anchors
}
