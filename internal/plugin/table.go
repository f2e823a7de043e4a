// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/term"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	columnGap = 3
	// A table wraps its last column down to minLastWidth, and then its widest columns down to minWidth. It splits only words that are
	// longer than maxWordWidth.
	minLastWidth, minWidth, maxWordWidth = 36, 10, 20
	// separators holds the characters after which a cell can wrap.
	separators = "/-:."
)

// terminal is an output that tables must fit.
type terminal struct {
	io.Writer
	width int
}

// fitTerminal returns a terminal if out is one. Otherwise, each row stays on one line for other programs.
func fitTerminal(out io.Writer) io.Writer {
	file, isFile := out.(*os.File)
	if !isFile {
		return out
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil || width <= 0 {
		return out
	}
	return terminal{out, width}
}

// withoutEmpty removes those of the named columns that no row has a value in. In the others, it fills the empty cells.
func withoutEmpty(rows [][]string, columns ...string) [][]string {
	for _, name := range columns {
		i := slices.Index(rows[0], name)
		isUsed := slices.ContainsFunc(rows[1:], func(row []string) bool { return row[i] != "" })
		for r := range rows {
			if isUsed {
				rows[r][i] = cmp.Or(rows[r][i], "<none>")
			} else {
				rows[r] = slices.Delete(rows[r], i, i+1)
			}
		}
	}
	return rows
}

// isNarrow reports whether out is a terminal that is too narrow for tables with many columns.
func isNarrow(out io.Writer) bool {
	t, isTerminal := out.(terminal)
	return isTerminal && t.width < 100
}

// printTable prints rows in the style of `kubectl get`. The first row is the header. If the table is too wide for a terminal, the
// optional columns are omitted and cells are wrapped. Control characters are removed so that users who can edit a Finding cannot inject
// terminal escape sequences.
func printTable(out io.Writer, rows [][]string, optional ...string) error {
	return printRows(out, rows, make([]string, len(rows)), optional)
}

// printTableWithNotes is like printTable, but a terminal gets the last column below each row. There, sentences have room, and links and
// commands stay in one piece.
func printTableWithNotes(out io.Writer, rows [][]string, optional ...string) error {
	notes := make([]string, len(rows))
	if _, isTerminal := out.(terminal); isTerminal {
		for i, row := range rows {
			rows[i], notes[i] = row[:len(row)-1], row[len(row)-1]
		}
		notes[0] = ""
	}
	return printRows(out, rows, notes, optional)
}

func printRows(out io.Writer, rows [][]string, notes, optional []string) error {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			row[i] = findings.Clean(cell, len(cell))
			widths[i] = max(widths[i], utf8.RuneCountInString(row[i]))
		}
	}
	if t, isTerminal := out.(terminal); isTerminal {
		for _, name := range optional {
			if i := slices.Index(rows[0], name); i >= 0 && totalWidth(widths) > t.width {
				widths = slices.Delete(widths, i, i+1)
				for r := range rows {
					rows[r] = slices.Delete(rows[r], i, i+1)
				}
			}
		}
		shrink(widths, measureWords(rows), t.width)
	}
	w := bufio.NewWriter(out)
	for r, row := range rows {
		for isDone := false; !isDone; isDone = strings.Join(row, "") == "" {
			var line, part string
			for i := range row {
				part, row[i] = cutLine(row[i], widths[i])
				line += fmt.Sprintf("%-*s", widths[i]+columnGap, part)
			}
			fmt.Fprintln(w, strings.TrimRight(line, " "))
		}
		if note := notes[r]; note != "" {
			fmt.Fprintf(w, "  %s\n\n", findings.Clean(note, len(note)))
		}
	}
	return w.Flush()
}

func totalWidth(widths []int) int {
	total := -columnGap
	for _, width := range widths {
		total += width + columnGap
	}
	return total
}

// measureWords returns the width of each column at which cutLine splits no word.
func measureWords(rows [][]string) []int {
	widths := slices.Repeat([]int{minWidth}, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			for word := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(" "+separators, r) }) {
				widths[i] = max(widths[i], min(utf8.RuneCountInString(word)+1, maxWordWidth))
			}
		}
	}
	return widths
}

// shrink reduces the widths until they fit into the limit, or until each has reached its minimum.
func shrink(widths, minimums []int, limit int) {
	for last := len(widths) - 1; totalWidth(widths) > limit; {
		widest := -1
		for i, width := range widths {
			if width > minimums[i] && (widest < 0 || width > widths[widest]) {
				widest = i
			}
		}
		switch {
		case widths[last] > minLastWidth:
			widths[last]--
		case widest < 0:
			return
		default:
			widths[widest]--
		}
	}
}

// cutLine splits a cell after at most width characters, if possible between words or after a separator.
func cutLine(cell string, width int) (line, rest string) {
	if utf8.RuneCountInString(cell) <= width {
		return cell, ""
	}
	line = string([]rune(cell)[:width])
	if i := strings.LastIndex(line, " "); i > 0 {
		line = line[:i]
	} else if i := strings.LastIndexAny(line, separators); i > 0 {
		line = line[:i+1]
	}
	return line, strings.TrimLeft(cell[len(line):], " ")
}
