// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func FuzzParseDiff(f *testing.F) {
	const header = "diff --git a/app.yaml b/app.yaml\nindex 1a..2b 100644\n--- a/app.yaml\n+++ b/app.yaml\n"
	const edit = header + "@@ -1,2 +1,2 @@\n image:\n-  tag: 1.0\n+  tag: 1.1\n"
	for _, diff := range []string{
		"", edit, edit + edit, strings.ReplaceAll(edit, "\n", "\r\n"), edit + "\\ No newline at end of file", edit + "--- a\n+++ b\n",
		edit + "diff --git a/a b/b\nsimilarity index 100%\nrename from a\nrename to b\n",
		"diff --git a/a b/a\nindex 1a..2b 100644\nBinary files a/a and b/a differ\n",
	} {
		f.Add(diff, "  tag: 1.1")
	}
	f.Add(edit, "diff --git a/a b/a")
	f.Fuzz(func(t *testing.T, diff, content string) {
		g := NewWithT(t)
		changed := parseDiff(diff)
		for _, line := range changed {
			g.Expect(line).To(Or(HavePrefix("-"), HavePrefix("+")))
			g.Expect(diff).To(ContainSubstring("\n" + line))
		}

		// No text in a file can hide a further change to it.
		content, _, _ = strings.Cut(content, "\n")
		added := "+" + strings.TrimRight(content, "\r")
		if longer := parseDiff(diff + "\n" + header + "@@ -1 +1,2 @@\n " + content + "\n" + added + "\n"); longer != nil {
			g.Expect(longer).To(Equal(append(changed, added)))
		}

		g.Expect(parseDiff(diff+"\ndiff --git a/a b/a\nold mode 100644\nnew mode 100755\n")).To(BeNil(), "no line shows this change")
	})
}
