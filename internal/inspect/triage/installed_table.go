// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// A table in a list of packages is read by its header. The title of a column decides what its cells mean, and a cell never does. If the
// titles leave a doubt about the names or the affected versions, the table is refused.

// column is the meaning of a title.
type column int

const (
	// otherColumn includes the columns of safe versions.
	otherColumn column = iota
	nameColumn
	// scopeColumn can have the start of the name.
	scopeColumn
	versionsColumn
	// unclearColumn has versions that may or may not be affected.
	unclearColumn
	ecosystemColumn
)

const affectedWord = `(affected|bad|compromised|impacted|infected|malicious|vulnerable)`

// columnTitles has patterns for a title in lowercase, and without its titlePunctuation. The first match applies.
var columnTitles = []struct {
	column  column
	pattern *regexp.Regexp
}{
	{nameColumn, regexp.MustCompile(`^` + affectedWord + `?(((package|pkg|module|component|artifact|crate|gem)s?|library|libraries)(names?)?|names?|purl)$`)},
	{scopeColumn, regexp.MustCompile(`^(package|pkg|npm)?(scope|namespace|group|org|organi[sz]ation)$`)},
	{versionsColumn, regexp.MustCompile(`^` + affectedWord + `?(package|pkg)?versions?` + affectedWord + `?$`)},
	{versionsColumn, regexp.MustCompile(`^affected$`)},
	{otherColumn, regexp.MustCompile(`^(first|last|latest|min|minimum)?(benign|clean|fix|fixed|good|latest|patched|safe|unaffected)(in)?versions?$`)},
	{unclearColumn, regexp.MustCompile(`version`)},
	{ecosystemColumn, regexp.MustCompile(`^(package|pkg|artifact)?(ecosystem|manager|registry|type)$`)},
}

var (
	titlePunctuation = regexp.MustCompile(`[^a-z\d@]+`)
	// markdownRule matches the line below the header of a Markdown table.
	markdownRule = regexp.MustCompile(`^[\s|:-]*(-[\s:]*\||\|[\s:]*-)[\s|:-]*$`)
	// markdownMarkup removes bold type, and the escaped bars that do not end a cell.
	markdownMarkup = strings.NewReplacer("**", "", `\|`, ",")
	// tableComment matches a comment, but not a row that starts with a number such as #12.
	tableComment = regexp.MustCompile(`^\s*#+(\s|$)`)
	// dottedVersion matches a text that starts with a version, or with the sign before one.
	dottedVersion = regexp.MustCompile(`^\W*v?\d+\.\d`)
	allVersions   = regexp.MustCompile(`^(\*|all|any)( versions?)?$`)
	cellLineBreak = regexp.MustCompile(`<br\s*/?>`)
	// ecosystemCell matches values such as "PyPI" and "npm package".
	ecosystemCell = regexp.MustCompile(`^(\S+)( package| module)?$`)
	npmScope      = regexp.MustCompile(`^@[\w.-]+/?$`)
	imageCell     = regexp.MustCompile(`^(docker|oci|container)( image)?$|^image$`)
)

// classifyTitle returns the meaning of a cell in a header.
func classifyTitle(title string) column {
	letters := titlePunctuation.ReplaceAllString(strings.ToLower(title), "")
	for _, known := range columnTitles {
		if known.pattern.MatchString(letters) {
			return known.column
		}
	}
	return otherColumn
}

// header holds the titles of a table, and their meanings.
type header struct {
	titles  []string
	columns []column
}

// newHeader gives no cell a meaning if one is a version. The line is then about a package, even one that is called "name".
func newHeader(cells []string) header {
	h := header{titles: cells, columns: make([]column, len(cells))}
	isVersion := func(cell string) bool {
		cell = strings.ToLower(trimPunctuation(strings.TrimSpace(cell)))
		return dottedVersion.MatchString(cell) || versionWord.MatchString(cell) || allVersions.MatchString(cell)
	}
	if slices.ContainsFunc(cells, isVersion) {
		return h
	}

	for i, title := range cells {
		h.columns[i] = classifyTitle(title)
	}
	return h
}

func (h header) count(columns ...column) int {
	return len(slices.DeleteFunc(slices.Clone(h.columns), func(c column) bool { return !slices.Contains(columns, c) }))
}

// check returns an error unless the titles show which columns have the names and the affected versions.
func (h header) check() error {
	switch {
	case h.count(nameColumn) != 1:
		return h.newError("the names", "Package", nameColumn)
	case h.count(versionsColumn) > 1, h.count(unclearColumn) > 0:
		return h.newError("the affected versions", "Versions", versionsColumn, unclearColumn)
	default:
		return nil
	}
}

// newError names the columns with the meanings of the candidates if there are several, and otherwise all columns.
func (h header) newError(content, title string, candidates ...column) error {
	const maxNamed = 12

	var quoted []string
	namesAll := h.count(candidates...) < 2
	for i, text := range h.titles {
		if strings.TrimSpace(text) != "" && (namesAll || slices.Contains(candidates, h.columns[i])) {
			quoted = append(quoted, quoteStart(text))
		}
	}
	named := min(len(quoted), maxNamed)

	return fmt.Errorf("the header does not show which of the columns %s%s has %s: rename that column to %s, and any similar one to Other",
		strings.Join(quoted[:named], ", "), formatOmitted(len(quoted)-named), content, title)
}

// selectCells returns the lowercase cells of a row that have a meaning.
func (h header) selectCells(cells []string, c column) []string {
	var selected []string
	for i, cell := range cells {
		if h.columns[i] == c {
			selected = append(selected, strings.ToLower(strings.TrimSpace(cell)))
		}
	}
	return selected
}

// readRow returns the entry in a row that is not empty.
func (h header) readRow(cells []string) (*packageEntry, error) {
	if len(cells) != len(h.columns) {
		return nil, errors.New("the row has more or fewer cells than the header: add the missing ones, or put a cell with separators in quotes")
	}
	name, err := h.readName(cells)
	if err != nil {
		return nil, err
	}

	e := &packageEntry{}
	e.addName(name)
	if e.ecosystem, err = h.readEcosystem(cells, name); err != nil {
		return nil, err
	}

	versions := h.selectCells(cells, versionsColumn)
	if len(versions) == 0 && slices.ContainsFunc(h.selectCells(cells, otherColumn), dottedVersion.MatchString) {
		// A table without versions stands for every version, but this one has some under another title.
		return nil, h.newError("the affected versions", "Versions")
	}
	for _, cell := range versions {
		listed, err := splitVersions(cell)
		if err != nil {
			return nil, err
		}
		e.versions = append(e.versions, listed...)
	}
	return e, e.read(true)
}

// readName returns the name in a row, with its scope.
func (h header) readName(cells []string) (string, error) {
	items, err := splitItems(h.selectCells(cells, nameColumn)[0])
	if err != nil {
		return "", err
	}
	if strings.TrimSpace(strings.Join(items, "")) == "" {
		return "", errors.New("the row has no name: repeat the package's name in each of its rows")
	}
	if len(items) != 1 || len(strings.Fields(items[0])) != 1 {
		return "", fmt.Errorf("the cell %s is not one name: give each package its own row", quoteStart(strings.Join(items, ",")))
	}
	if err := checkWord(items[0]); err != nil {
		return "", err
	}

	name := trimPunctuation(items[0])
	for _, cell := range h.selectCells(cells, scopeColumn) {
		switch scope := trimPunctuation(cell); {
		case scope == "", strings.HasPrefix(name, "@"): // the name is whole
		case npmScope.MatchString(scope) && len(scope) <= maxEntryBytes:
			name = strings.TrimSuffix(scope, "/") + "/" + name
		default:
			return "", newScopeError(scope)
		}
	}

	// Under another title, @ctrl can be the scope or a user, and the name alone would find another package.
	for _, cell := range h.selectCells(cells, otherColumn) {
		if scope := trimPunctuation(cell); npmScope.MatchString(scope) && !strings.HasPrefix(name, "@") {
			return "", newScopeError(scope)
		}
	}
	return name, nil
}

func newScopeError(scope string) error {
	return fmt.Errorf("%s may be the start of the name: put the whole name into one column, and remove the other", quoteStart(scope))
}

// readEcosystem returns the ecosystem that a row names. If it is unknown, the entry matches in all of them.
func (h header) readEcosystem(cells []string, name string) (findings.Ecosystem, error) {
	var named []findings.Ecosystem
	for _, cell := range h.selectCells(cells, ecosystemColumn) {
		cell = trimPunctuation(cell)
		if imageCell.MatchString(cell) {
			return findings.EcosystemUnknown, newImageError(name)
		}
		if parts := ecosystemCell.FindStringSubmatch(cell); parts != nil && parseRegistry(parts[1]) != findings.EcosystemUnknown {
			named = append(named, parseRegistry(parts[1]))
		}
	}

	if named = slices.Compact(named); len(named) != 1 {
		return findings.EcosystemUnknown, nil
	}
	return named[0], nil
}

// splitVersions returns the versions in a lowercase cell. An empty cell has none, which stands for every version.
func splitVersions(cell string) ([]string, error) {
	if allVersions.MatchString(trimPunctuation(cell)) {
		return []string{everyVersion}, nil
	}
	items, err := splitItems(cellLineBreak.ReplaceAllString(cell, ","))
	if err != nil {
		return nil, err
	}

	var versions []string
	for _, item := range items {
		e, err := splitWords(item)
		if err != nil || len(e.listWords()) > 0 {
			return nil, newRangeError(item)
		}
		versions = append(versions, e.versions...)
	}
	return versions, nil
}

// table is a part of a list that starts with a header.
type table struct {
	lines []string
	// start is the index of the header, and end that of the first line after the table.
	start, end int
	separator  rune
}

// findTable returns the table whose header is the line with an index, or nil. A Markdown table ends before the first line without a bar.
// Any other table ends with the list.
func findTable(lines []string, start int) *table {
	if strings.HasPrefix(strings.TrimSpace(lines[start]), "#") {
		return nil
	}

	t, mostTitles := &table{lines: lines, start: start, end: len(lines)}, 0
	for _, separator := range ",;\t|" {
		cells := strings.Split(lines[start], string(separator))
		if len(cells) == 1 { // many titles are also the names of packages
			continue
		}

		if titles := newHeader(cells).count(nameColumn, versionsColumn); titles > mostTitles {
			t.separator, mostTitles = separator, titles
		}
	}

	hasRule := start+1 < len(lines) && markdownRule.MatchString(lines[start+1])
	switch {
	case hasRule, t.separator == '|':
		t.separator, t.end = '|', start+1
		for t.end < len(lines) && (strings.Contains(lines[t.end], "|") || tableComment.MatchString(lines[t.end])) {
			t.end++
		}
		return t
	case mostTitles > 0:
		return t
	default:
		return nil
	}
}

// row holds the cells that start in the line with an index.
type row struct {
	index int
	cells []string
}

// splitRows returns the header and the rows, without comments.
func (t *table) splitRows() ([]row, error) {
	lines := slices.Clone(t.lines[t.start:t.end])
	for i, line := range lines {
		if tableComment.MatchString(line) || markdownRule.MatchString(line) {
			lines[i] = ""
		}
	}

	var rows []row
	if t.separator == '|' {
		for i, line := range lines {
			rows = append(rows, row{t.start + i, strings.Split(markdownMarkup.Replace(line), "|")})
		}
		return rows, nil
	}

	r := csv.NewReader(strings.NewReader(strings.Join(lines, "\n")))
	r.Comma, r.FieldsPerRecord = t.separator, -1
	r.TrimLeadingSpace = t.separator != '\t' // it would remove empty cells
	for {
		cells, err := r.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if invalid, isInvalid := errors.AsType[*csv.ParseError](err); isInvalid {
			return nil, newLineError(t.start+invalid.StartLine-1, fmt.Errorf("the row is not valid CSV (%w): correct its quotes", invalid.Err))
		}

		line, _ := r.FieldPos(0)
		rows = append(rows, row{t.start + line - 1, cells})
	}
}

// read returns an entry for each row.
func (t *table) read() ([]*packageEntry, error) {
	rows, err := t.splitRows()
	if err != nil {
		return nil, err
	}

	var h header
	var entries []*packageEntry
	for _, r := range rows {
		if strings.TrimSpace(strings.Join(r.cells, "")) == "" {
			continue
		}

		// Several files can have been joined, so a later row can be a header too.
		next := newHeader(r.cells)
		namesVersions := strings.Contains(strings.ToLower(strings.Join(r.cells, ",")), "version") // "affected" can be a row's status
		isWholeHeader := next.count(nameColumn) > 0 && next.count(versionsColumn) > 0 && namesVersions
		if h.columns == nil || isWholeHeader {
			h = next
			if err := h.check(); err != nil {
				return nil, newLineError(r.index, err)
			}
			continue
		}

		e, err := h.readRow(r.cells)
		if err != nil {
			return nil, newLineError(r.index, err)
		}
		entries = append(entries, e)
	}

	if len(entries) == 0 {
		return nil, newLineError(t.start, errors.New("the table has a header, but no rows: add them, or put each package on its own line"))
	}
	return entries, nil
}
