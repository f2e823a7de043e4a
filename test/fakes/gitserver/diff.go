// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
)

type changedFile struct {
	name, patch string
	isNew       bool
}

// listChanges compares a pull request with the last commit that it shares with its base branch.
func (s *Server) listChanges(p *PullRequest) []changedFile {
	var files []changedFile
	before := s.trees[s.commits[s.findMergeBase(p)].tree]
	after := s.trees[s.commits[p.Commit].tree]
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if before[name] != after[name] {
			files = append(files, changedFile{name, formatPatch(s.blobs[before[name]], s.blobs[after[name]]), before[name] == ""})
		}
	}
	return files
}

// formatPatch compares the lines that have the same number.
func formatPatch(before, after string) string {
	removed := strings.Split(before, "\n")
	added := strings.Split(after, "\n")

	lines := []string{fmt.Sprintf("@@ -1,%d +1,%d @@", len(removed), len(added))}
	for i := range max(len(removed), len(added)) {
		switch {
		case i >= len(removed):
			lines = append(lines, "+"+added[i])
		case i >= len(added):
			lines = append(lines, "-"+removed[i])
		case removed[i] == added[i]:
			lines = append(lines, " "+added[i])
		default:
			lines = append(lines, "-"+removed[i], "+"+added[i])
		}
	}
	return strings.Join(lines, "\n")
}

func (g gitHub) listFiles(r *http.Request) (int, any) {
	list := []object{}
	for _, file := range g.listChanges(g.pull(r)) {
		status := "modified"
		if file.isNew {
			status = "added"
		}
		list = append(list, object{"filename": file.name, "status": status, "patch": file.patch})
	}
	return http.StatusOK, selectPage(r, list, 30)
}

func (g gitLab) listDiffs(r *http.Request, _ http.Header) (int, any) {
	list := []object{}
	for _, file := range g.listChanges(g.pull(r)) {
		list = append(list, object{"new_path": file.name, "new_file": file.isNew, "diff": file.patch})
	}
	return http.StatusOK, selectPage(r, list, 20)
}
