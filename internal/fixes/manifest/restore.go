// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
)

// LineChange is one changed line of an Edit.
type LineChange struct {
	// Number starts at 1.
	Number        int
	Before, After string
}

// ParseDiff returns the changed lines of each file in the Diffs of some Edits.
func ParseDiff(diff string) map[string][]LineChange {
	changes := map[string][]LineChange{}
	var file string

	for lines := strings.Split(diff, "\n"); len(lines) >= 3; {
		if name, isHeader := strings.CutPrefix(lines[0], "--- a/"); isHeader {
			file, lines = name, lines[2:]
			continue
		}

		change := LineChange{Before: strings.TrimPrefix(lines[1], "-"), After: strings.TrimPrefix(lines[2], "+")}
		_, _ = fmt.Sscanf(lines[0], "@@ -%d", &change.Number) // Restore refuses the number 0
		changes[file], lines = append(changes[file], change), lines[3:]
	}
	return changes
}

// Restore undoes the changes to an original file in its current content, and keeps what other commits have changed since. The boolean is
// false if one of the changed lines has changed again.
func Restore(original, current []byte, changes []LineChange) ([]byte, bool) {
	before := strings.SplitAfter(string(original), "\n")
	edited := slices.Clone(before)
	for _, c := range changes {
		if c.Number < 1 || c.Number > len(before) || !strings.Contains(before[c.Number-1], c.Before) {
			return nil, false
		}
		edited[c.Number-1] = strings.Replace(before[c.Number-1], c.Before, c.After, 1)
	}

	lines := strings.SplitAfter(string(current), "\n")
	blocks := difflib.NewMatcherWithJunk(edited, lines, false, nil).GetMatchingBlocks()

	for _, c := range changes {
		at := c.Number - 1
		i := slices.IndexFunc(blocks, func(b difflib.Match) bool { return b.A <= at && at < b.A+b.Size })
		if i < 0 {
			return nil, false
		}
		lines[blocks[i].B+at-blocks[i].A] = before[at]
	}
	return []byte(strings.Join(lines, "")), true
}
