// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"math"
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
	minLastWidth = 36
	minWidth     = 10
)

// wrapping says where the cells of a column can wrap, apart from spaces.
type wrapping struct {
	// separators holds the characters after which a line can end.
	separators string
	// maxWordWidth is the length of the longest word that is never split.
	maxWordWidth int
}

// wrappingOf keeps IDs and versions in one piece, so that users can copy them. Only the columns for names are known to have neither.
func wrappingOf(column string) wrapping {
	switch column {
	case "CLUSTER", "NAMESPACE", "WORKLOAD", "CONTAINER", "OWNER", "OWNERS", "NAME", "FINDING", "PACKAGE", "FILE", "LOCATION":
		return wrapping{"/-:.,", 20}
	case "ID", "IDS", "OVERDUE", "INSTALLED", "FIXED IN", "UPGRADE TO", "UPDATE":
		return wrapping{"", math.MaxInt}
	case "IMAGE", "FIXED BY":
		return wrapping{"/:@", math.MaxInt}
	default:
		return wrapping{"/,", 40}
	}
}

// contextColumns lists the columns that often have one value in all rows. A table that is too wide states that value once.
var contextColumns = []string{"CLUSTER", "NAMESPACE", "OWNER", "OWNERS", "STATE"}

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
func isNarrow(out io.Writer) bool { return widthOf(out) < 100 }

// widthOf returns the length of the longest line that out shows in one piece.
func widthOf(out io.Writer) int {
	if t, isTerminal := out.(terminal); isTerminal {
		return t.width
	}
	return math.MaxInt
}

// printTable prints rows in the style of `kubectl get`. The first row is the header. If the table is too wide for a terminal, constant and
// optional columns are omitted, and then cells are wrapped. Control characters are removed so that users who can edit a Finding cannot
// inject terminal escape sequences.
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

// table holds a header and its rows, and the width of each column.
type table struct {
	rows   [][]string
	widths []int
}

func printRows(out io.Writer, rows [][]string, notes, optional []string) error {
	t := table{rows, make([]int, len(rows[0]))}
	for _, row := range rows {
		for i, cell := range row {
			row[i] = findings.Clean(cell, len(cell))
			t.widths[i] = max(t.widths[i], utf8.RuneCountInString(row[i]))
		}
	}

	buffer := bufio.NewWriter(out)
	screen := terminal{buffer, widthOf(out)}
	if totalWidth(t.widths) > screen.width {
		t.fit(screen, optional)
	}

	isList := totalWidth(t.widths) > screen.width // the terminal would break the rows at any character
	for r, row := range rows {
		switch {
		case !isList:
			t.printRow(screen, row)
		case r == 0:
			continue
		default:
			for i, cell := range row {
				printLine(screen, "%s: %s", rows[0][i], cell)
			}
		}

		if notes[r] != "" {
			printIndented(screen, 2, notes[r])
		}
		if notes[r] != "" || isList {
			fmt.Fprintln(screen)
		}
	}
	return buffer.Flush()
}

// fit narrows the table, and prints the values of the constant columns that it omits.
func (t *table) fit(screen terminal, optional []string) {
	var constants []string
	for _, name := range contextColumns {
		if i := slices.Index(t.rows[0], name); i >= 0 && t.isConstant(i) && totalWidth(t.widths) > screen.width {
			constants = append(constants, name+": "+t.rows[1][i])
			t.omit(i)
		}
	}
	if len(constants) > 0 {
		printLine(screen, "%s", strings.Join(constants, ", "))
		fmt.Fprintln(screen)
	}

	for _, name := range optional {
		if i := slices.Index(t.rows[0], name); i >= 0 && totalWidth(t.widths) > screen.width {
			t.omit(i)
		}
	}
	shrink(t.widths, measureWords(t.rows), screen.width)
}

func (t *table) isConstant(column int) bool {
	return len(t.rows) > 1 && !slices.ContainsFunc(t.rows[1:], func(row []string) bool { return row[column] != t.rows[1][column] })
}

func (t *table) omit(column int) {
	t.widths = slices.Delete(t.widths, column, column+1)
	for r := range t.rows {
		t.rows[r] = slices.Delete(t.rows[r], column, column+1)
	}
}

func (t *table) printRow(w io.Writer, row []string) {
	rest := slices.Clone(row)
	for isDone := false; !isDone; isDone = strings.Join(rest, "") == "" {
		var line, part string
		for i := range rest {
			part, rest[i] = cutLine(rest[i], t.widths[i], wrappingOf(t.rows[0][i]).separators)
			line += fmt.Sprintf("%-*s", t.widths[i]+columnGap, part)
		}
		fmt.Fprintln(w, strings.TrimRight(line, " "))
	}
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
			w := wrappingOf(rows[0][i])
			for word := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(" "+w.separators, r) }) {
				widths[i] = max(widths[i], min(utf8.RuneCountInString(word)+1, w.maxWordWidth))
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
		case widths[last] > max(minLastWidth, minimums[last]):
			widths[last]--
		case widest < 0:
			return
		default:
			widths[widest]--
		}
	}
}

// cutLine splits a cell after at most width characters, if possible between words or after a separator.
func cutLine(cell string, width int, separators string) (line, rest string) {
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
