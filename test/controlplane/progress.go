// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import "strings"

// tracker estimates build progress from the package names that "go build -v" prints. That output omits cached packages, so tracker treats
// all imports of a printed package as done.
type tracker struct {
	imports map[string][]string
	done    map[string]bool
}

// newTracker parses "go list" output that was formatted with listFormat. Each line holds a package followed by its imports.
func newTracker(listing string) *tracker {
	t := &tracker{imports: map[string][]string{}, done: map[string]bool{}}
	for line := range strings.Lines(listing) {
		if fields := strings.Fields(line); len(fields) > 0 {
			t.imports[fields[0]] = fields[1:]
		}
	}
	return t
}

// recordLine reports whether line is the import path of a known package. If so, recordLine marks the package and its imports as done.
func (t *tracker) recordLine(line string) bool {
	if _, known := t.imports[line]; !known {
		return false
	}
	t.markDone(line)
	return true
}

func (t *tracker) markDone(pkg string) {
	imports, known := t.imports[pkg]
	if !known || t.done[pkg] {
		return
	}
	t.done[pkg] = true
	for _, imported := range imports {
		t.markDone(imported)
	}
}

// percent returns the build progress. The result is capped at 99 because the linker still has to run after the last package is compiled.
func (t *tracker) percent() int {
	if len(t.imports) == 0 {
		return 0
	}
	return min(99, 100*len(t.done)/len(t.imports))
}
