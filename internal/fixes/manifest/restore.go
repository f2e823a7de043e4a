// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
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
// false if one of the changed lines has changed again, or if it could be mistaken for an equal line.
func Restore(original, current []byte, changes []LineChange) ([]byte, bool) {
	before := lineBreak.Split(strings.TrimPrefix(string(original), byteOrderMark), -1)
	edited := slices.Clone(before)
	for _, c := range changes {
		if c.Number < 1 || c.Number > len(before) || before[c.Number-1] != c.Before {
			return nil, false
		}
		edited[c.Number-1] = c.After
	}

	text := strings.TrimPrefix(string(current), byteOrderMark)
	lines := lineBreak.Split(text, -1)
	restored := slices.Clone(lines)
	for _, c := range changes {
		i, isFound := findLine(before, edited, lines, c.Number-1)
		if !isFound {
			return nil, false
		}
		restored[i] = c.Before
	}

	result := slices.Clone(current[:len(current)-len(text)])
	for i, end := range append(lineBreak.FindAllString(text, -1), "") {
		result = append(result, restored[i]+end...)
	}
	return result, len(changes) > 0
}

// settingLine matches a line with a number, a version or a boolean. Such a line names no item, because its value can pass to another one.
var settingLine = regexp.MustCompile(`:\s*["']?(v?\d|true\b|false\b)`)

// findLine returns the index that a changed line has in the current lines. The line itself is no evidence, because another environment in
// the file can have got the same version. So it must still be between the same anchors: unchanged lines that each file has once.
func findLine(before, edited, current []string, at int) (int, bool) {
	inBefore, inEdited, inCurrent := countLines(before), countLines(edited), countLines(current)
	isAnchor := func(line string) bool {
		return inBefore[line] == 1 && inEdited[line] == 1 && inCurrent[line] == 1 && !settingLine.MatchString(line)
	}
	oldAnchors, newAnchors := listIndexes(edited, isAnchor), listIndexes(current, isAnchor)

	oldStart, oldEnd, newStart, newEnd := 0, len(edited), 0, len(current)
	next, _ := slices.BinarySearch(oldAnchors, at)
	if next > 0 {
		oldStart, newStart = oldAnchors[next-1], newAnchors[next-1]
	}
	if next < len(oldAnchors) {
		oldEnd, newEnd = oldAnchors[next], newAnchors[next]
	}
	if (next > 0 && edited[oldStart] != current[newStart]) || (next < len(oldAnchors) && edited[oldEnd] != current[newEnd]) {
		return 0, false // a commit has moved lines
	}

	oldPart, newPart := edited[oldStart:oldEnd], current[newStart:newEnd]
	isRenamed := func(old string) bool {
		isNewName := func(line string) bool { return keyOfLine(line) == keyOfLine(old) && inEdited[line] == 0 }
		return inCurrent[old] == 0 && !settingLine.MatchString(old) && slices.ContainsFunc(newPart, isNewName)
	}
	if slices.ContainsFunc(oldPart, isRenamed) {
		return 0, false // another item can have taken the place
	}

	// The order of the lines with this key matters unless they were all changed in the same way.
	hasKey := func(line string) bool { return keyOfLine(line) == keyOfLine(edited[at]) }
	oldPeers, newPeers := listIndexes(oldPart, hasKey), listIndexes(newPart, hasKey)
	needsOrder := slices.ContainsFunc(oldPeers, func(i int) bool { return before[oldStart+i] != before[at] || oldPart[i] != edited[at] })
	if len(oldPeers) != len(newPeers) || (needsOrder && !slices.Equal(oldPart, newPart)) {
		return 0, false
	}

	found := newStart + newPeers[slices.Index(oldPeers, at-oldStart)]
	return found, current[found] == edited[at]
}

func keyOfLine(line string) string {
	key, _, _ := strings.Cut(line, ":")
	return key
}

func countLines(lines []string) map[string]int {
	counts := map[string]int{}
	for _, line := range lines {
		counts[line]++
	}
	return counts
}

func listIndexes(lines []string, matches func(line string) bool) []int {
	var indexes []int
	for i, line := range lines {
		if matches(line) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
