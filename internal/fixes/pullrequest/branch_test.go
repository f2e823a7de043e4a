// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestConflictsAreThoseThatGitFinds(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	edited := func(text string) string { return strings.Replace(text, "1.0.0", "1.0.5", 1) }
	for _, old := range []string{"tag: 1.0.0\na\nb\n", "a\nb\ntag: 1.0.0\nc\nd\n", "a\u2028a\ra\nb\r\ntag: 1.0.0\r\n"} {
		var bases []string
		for line := range strings.Lines(old) {
			for _, changed := range []string{"", "x" + line, "x\n" + line, line + "x\n"} {
				bases = append(bases, strings.Replace(old, line, changed, 1))
			}
		}
		for _, base := range bases {
			if !strings.Contains(base, "1.0.0") {
				continue
			}
			for name, content := range map[string]string{"old": old, "base": base, "branch": edited(old)} {
				g.Expect(os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)).To(Succeed())
			}
			canMerge := exec.Command("git", "-C", dir, "merge-file", "base", "old", "branch").Run() == nil
			g.Expect(HasEdit([]byte(edited(old)), []byte(base), []byte(edited(base)))).To(Equal(canMerge), "%q", base)
		}
	}
}
