// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestADiffHasLinesOnlyIfTheyShowAllChanges(t *testing.T) {
	const (
		start = "diff --git a/x b/x\n"
		hunks = "index 1..2 100644\n--- a/x\n+++ b/x\n@@ -1,2 +1,2 @@\n diff --git \n--- old\r\n+++ new\n\\ No newline at end of file\n"
		edit  = start + hunks
	)
	g := NewWithT(t)
	g.Expect(parseDiff(edit + edit)).To(Equal([]string{"--- old", "+++ new", "--- old", "+++ new"}))
	g.Expect(parseDiff("")).To(BeNil())

	for name, rest := range map[string]string{
		"a new file":     start + "new file mode 100644\n" + hunks,
		"a deleted file": start + "deleted file mode 100644\nindex 1..0\n",
		"another mode":   start + "old mode 100644\nnew mode 100755\n" + hunks,
		"another name":   start + "similarity index 100%\nrename from x\nrename to y\n",
		"a binary file":  start + "index 1..2 100644\nBinary files a/x and b/x differ\n",
		"a full page":    strings.Repeat(edit, diffPageSize-1),
	} {
		g.Expect(parseDiff(edit+rest)).To(BeNil(), name)
		g.Expect(parseDiff(rest+edit)).To(BeNil(), name)
	}
}
