// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"errors"
	"regexp"
	"strings"
)

// diffPageSize is the number of changed files that Candor requests. A full page may be cut off.
const diffPageSize = 20

// ErrDiffPending is returned if the server would still describe an earlier commit.
var ErrDiffPending = errors.New("the server has not processed the latest commit yet")

func listPaths[T any](files []T, pathOf func(T) string) []string {
	var paths []string
	for _, file := range files {
		paths = append(paths, pathOf(file))
	}
	return paths
}

// parsePatches returns the result of ListChangedLines for the hunks of each file. Servers omit the hunks of large and binary files.
func parsePatches(patches []string) []string {
	if len(patches) >= diffPageSize {
		return nil
	}

	var changed []string
	for _, patch := range patches {
		if !strings.HasPrefix(patch, "@@") {
			return nil
		}
		for line := range strings.Lines(patch) {
			if line[0] == '-' || line[0] == '+' {
				changed = append(changed, strings.TrimRight(line, "\r\n"))
			}
		}
	}
	return changed
}

// fileSeparator starts each further file in the output of git diff.
const fileSeparator = "\ndiff --git "

// editHeader matches the lines before the hunks of a file that keeps its name and its mode.
var editHeader = regexp.MustCompile(`^.*\nindex .*\n--- .*\n\+\+\+ .*\n`)

// parseDiff is like parsePatches for the output of git diff.
func parseDiff(diff string) []string {
	var patches []string
	for file := range strings.SplitSeq(diff, fileSeparator) {
		patches = append(patches, editHeader.ReplaceAllString(file, ""))
	}
	return parsePatches(patches)
}
