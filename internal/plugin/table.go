// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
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
	// A table wraps its last column down to minLastWidth, and then its widest columns down to minWidth.
	minLastWidth, minWidth = 36, 10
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

// printTable prints rows in the style of `kubectl get`. The first row is the header. If the table is too wide for a terminal, the
// optional columns are omitted and cells are wrapped. Control characters are removed so that users who can edit a Finding cannot inject
// terminal escape sequences.
func printTable(out io.Writer, rows [][]string, optional ...string) error {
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
		shrink(widths, t.width)
	}
	w := bufio.NewWriter(out)
	for _, row := range rows {
		for isDone := false; !isDone; isDone = strings.Join(row, "") == "" {
			var line, part string
			for i := range row {
				part, row[i] = cutLine(row[i], widths[i])
				line += fmt.Sprintf("%-*s", widths[i]+columnGap, part)
			}
			fmt.Fprintln(w, strings.TrimRight(line, " "))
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

func shrink(widths []int, limit int) {
	for last := len(widths) - 1; totalWidth(widths) > limit && slices.Max(widths) > minWidth; {
		if widths[last] > minLastWidth {
			widths[last]--
		} else {
			widths[slices.Index(widths, slices.Max(widths))]--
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
	} else if i := strings.LastIndexAny(line, "/-:."); i > 0 {
		line = line[:i+1]
	}
	return line, strings.TrimLeft(cell[len(line):], " ")
}
