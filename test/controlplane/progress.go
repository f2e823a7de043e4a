// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import "strings"

// tracker computes the progress of a build from the package names that go build -v prints. go build does not print cached packages, but it
// compiles each package after its imports. A printed package therefore means that all of its imports are done.
type tracker struct {
	imports map[string][]string
	done    map[string]bool
}

// newTracker parses the output of go list in listFormat: a package and its imports on each line.
func newTracker(listing string) *tracker {
	t := &tracker{imports: map[string][]string{}, done: map[string]bool{}}
	for line := range strings.Lines(listing) {
		if fields := strings.Fields(line); len(fields) > 0 {
			t.imports[fields[0]] = fields[1:]
		}
	}
	return t
}

// saw marks a package and its imports as done. It returns false if the line is not a package name.
func (t *tracker) saw(line string) bool {
	if _, known := t.imports[line]; !known {
		return false
	}
	t.finish(line)
	return true
}

func (t *tracker) finish(pkg string) {
	imports, known := t.imports[pkg]
	if !known || t.done[pkg] {
		return
	}
	t.done[pkg] = true
	for _, imported := range imports {
		t.finish(imported)
	}
}

// percent returns at most 99 because the linker still runs after the last package.
func (t *tracker) percent() int {
	if len(t.imports) == 0 {
		return 0
	}
	return min(99, 100*len(t.done)/len(t.imports))
}
