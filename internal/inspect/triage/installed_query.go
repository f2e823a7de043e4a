// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// maxEntryBytes limits an entry, without the further versions that follow it after commas. npm allows names of 214 characters.
	maxEntryBytes = 512
	// maxQuotedBytes limits the text that an error repeats.
	maxQuotedBytes = 80
	// everyVersion is the version in NAME:*. Every version starts with it.
	everyVersion = ""
)

// PackageQuery names installed packages. It matches if one of its entries does.
//
// An entry is a name with any number of versions. A list is a text with several lines, as an advisory publishes it. A list has whole names,
// and can have comments and tables. In a single line, a name without a version can be a part of a name, and further words select containers.
type PackageQuery struct {
	entries []*packageEntry
	// byKey holds the readings of all entries under their keys, and keyLengths holds the distinct lengths of those keys.
	byKey      map[string][]*wantedPackage
	keyLengths []int
}

// packageEntry has its words in lowercase. Several names must all match, and several versions are alternatives.
type packageEntry struct {
	names, versions []string
	// containers holds the words after the versions, which cannot be the package.
	containers []string
	// ecosystem is known only from a table's column.
	ecosystem findings.Ecosystem

	readings []*wantedPackage
}

var (
	invisible = regexp.MustCompile(`\p{Cf}`)
	// markdownLink matches a link and the character before it. One that is attached to a word is a footnote, and not a part of that word.
	markdownLink = regexp.MustCompile(`(^|[\s|,;*"])\[([^\[\]\n]+)\]\((?:https?://|[./#])[^()\s|]*\)`)
	// decoration matches what a line of a list has besides its entry: a bullet or a number, a comment, or a rule.
	decoration = regexp.MustCompile(`^\s*([-*+•]|\d+[.)])\s|(^|\s)#.*|^[-=\s]+$`)
	// heading matches the end of a line such as "Go:", whose word would otherwise be read as a package.
	heading = regexp.MustCompile(`:[\s\p{Pe}\p{Pf}"'_\x60]*$`)
	// partOfEntry matches a line with columns or a version. Skipping it could hide a package.
	partOfEntry = regexp.MustCompile(`[|,;\t]|\d\.\d`)
	// entrySeparator matches what stands between entries, or between the versions of one entry.
	entrySeparator = regexp.MustCompile(`[,;]|\|\||\s(and|or|&)\s`)
	// looseOperator matches the sign before a version, if a space follows it.
	looseOperator = regexp.MustCompile(`([=@])\s+`)
	// withEveryVersion matches NAME:* and NAME@*.
	withEveryVersion = regexp.MustCompile(`^(.+)[:@]\*$`)
	// rangeInLine matches the ranges that span several words or have a dash from a word processor, and Maven's intervals.
	rangeInLine = regexp.MustCompile(`\d\s+\p{Pd}\s*v?\d|\d[–—]\s*v?\d+\.\d|\[\s*v?\d[^\]]*,|\(\s*,|\(\s*v?\d[^()\[]*\]|` +
		`\s(to|through|thru|until|before|after|below|above|since|prior|earlier|later|older|newer|lower|higher)(\s|$)`)
	// rangeInWord matches the operators of advisories and package managers.
	rangeInWord = regexp.MustCompile(`[<>^*≤≥]|[!~]=|(^|[@:=])~|\d\.x(\W|$)|\d\+$|\d\.\.`)
	// malwareID matches the IDs of the OpenSSF's list of malicious packages, which no scanner's report has.
	malwareID = regexp.MustCompile(`^mal-\d{4}-\d+$`)
	// nickname matches the best-known names of vulnerabilities and attacks, which otherwise look like those of packages.
	nickname    = regexp.MustCompile(`^([a-z]+[24]shell|shellshock|heartbleed|regresshion|ingressnightmare|sha[i1]-hulud|s1ngularity|pwnkit)$`)
	plainNumber = regexp.MustCompile(`^\d+(\.\d+)?$`)
	listFile    = regexp.MustCompile(`^[^@:]+\.(txt|csv|tsv)$`)
)

// ParsePackageQuery reads a single line or a list. It returns an error for any text that it does not understand, because a name that
// nothing has would read as an all-clear.
func ParsePackageQuery(text string) (PackageQuery, error) {
	text = invisible.ReplaceAllString(restoreAtSigns(text), "")
	text = markdownLink.ReplaceAllString(text, "$1$2")

	var entries []*packageEntry
	var err error
	if strings.Contains(text, "\n") {
		entries, err = readList(text)
	} else {
		entries, err = readLine(text, false)
	}
	if err != nil {
		return PackageQuery{}, err
	}
	if len(entries) == 0 {
		return PackageQuery{}, errors.New("the search names no package: specify one, such as xz or xz@5.6.0")
	}

	var q PackageQuery
	q.Add(PackageQuery{entries: entries})
	return q, nil
}

// Add adds the entries of another query.
func (q *PackageQuery) Add(other PackageQuery) {
	if q.byKey == nil {
		q.byKey = map[string][]*wantedPackage{}
	}

	q.entries = append(q.entries, other.entries...)
	for _, e := range other.entries {
		for _, w := range e.readings {
			q.index(w)
		}
	}
}

// readList returns the entries in the lines and the tables of a list.
func readList(text string) ([]*packageEntry, error) {
	lines := strings.Split(text, "\n")

	var entries []*packageEntry
	for n := 0; n < len(lines); {
		if table := findTable(lines, n); table != nil {
			rows, err := table.read()
			if err != nil {
				return nil, err
			}
			entries, n = append(entries, rows...), table.end
			continue
		}

		line := decoration.ReplaceAllString(lines[n], "")
		own, err := readLine(line, true)
		if err != nil {
			if !partOfEntry.MatchString(strings.TrimSpace(line)) {
				err = fmt.Errorf(`%w; if the line names no package, start it with "# "`, err)
			}
			return nil, newLineError(n, err)
		}
		entries, n = append(entries, own...), n+1
	}
	return entries, nil
}

// newLineError names the line with an index.
func newLineError(index int, err error) error {
	return fmt.Errorf("line %d: %w", index+1, err)
}

// readLine returns the entries of a line that is not in a table.
func readLine(line string, isList bool) ([]*packageEntry, error) {
	if isList && heading.MatchString(line) {
		return nil, fmt.Errorf("%s ends with a colon, like a heading: remove the colon after a package", quoteStart(line))
	}

	items, err := splitItems(looseCVE.ReplaceAllString(line, "CVE-$1-$2"))
	if err != nil {
		return nil, err
	}

	var entries []*packageEntry
	for _, item := range items {
		if entries, err = addItem(entries, item); err != nil {
			return nil, err
		}
	}

	// Without a header, a further name can be another column, as in "chalk,5.6.1,npm".
	isUnpinned := func(e *packageEntry) bool { return !pinnedPackage.MatchString(e.names[0]) }
	if isList && len(entries) > 1 && slices.ContainsFunc(entries[1:], isUnpinned) {
		return nil, newColumnsError(line)
	}

	for _, e := range entries {
		if err := e.read(isList); err != nil {
			return nil, err
		}
	}

	if isList {
		for _, e := range entries {
			if err := e.checkFurtherVersions(line); err != nil {
				return nil, err
			}
		}
	}
	return entries, nil
}

// checkFurtherVersions refuses a version after the first one that can be another column: a date, or a score or a count in a line such as
// "next,15.0.0,9.8". It requires read.
func (e *packageEntry) checkFurtherVersions(line string) error {
	// The last reading has all versions, including one that is part of the name.
	further := max(len(e.readings[len(e.readings)-1].versions)-1, 0)
	isRow := strings.ContainsAny(line, ",;\t") && !pinnedPackage.MatchString(e.names[0])

	for _, typed := range e.versions[len(e.versions)-further:] {
		isNumberInRow := isRow && plainNumber.MatchString(typed)
		if isNumberInRow || isoDate.MatchString(typed) {
			return fmt.Errorf("%s may be another column: add a header such as Package,Version,Other, or put @ before it if it is a version",
				quoteStart(typed))
		}
	}
	return nil
}

// splitItems returns the lowercase texts between the separators of a line or a cell.
func splitItems(text string) ([]string, error) {
	text = strings.ToLower(text)
	if rangeInLine.MatchString(text) {
		return nil, newRangeError(text)
	}

	items := entrySeparator.Split(looseOperator.ReplaceAllString(dashes.ReplaceAllString(text, "-"), "$1"), -1)
	for _, item := range items {
		if len(strings.TrimSpace(item)) > maxEntryBytes {
			return nil, fmt.Errorf("%s is longer than %d bytes: separate packages and versions with commas", quoteStart(item), maxEntryBytes)
		}
	}
	return items, nil
}

// addItem adds an entry, or further versions to the last one.
func addItem(entries []*packageEntry, item string) ([]*packageEntry, error) {
	if strings.Contains(item, "|") {
		return nil, newColumnsError(item)
	}
	e, err := splitWords(item)
	if err != nil {
		return nil, err
	}

	switch last := len(entries) - 1; {
	case len(e.names) > 0:
		return append(entries, e), nil
	case len(e.versions) == 0: // nothing stands between two separators
		return entries, nil
	case len(e.containers) > 0:
		return nil, fmt.Errorf("%s has words after a version: remove them, or put the name first, as in xz@5.6.0", quoteStart(item))
	case last < 0:
		return nil, fmt.Errorf("the version %s has no package: put the name before it, as in xz@5.6.0", quoteStart(item))
	case last > 0 && !entries[last-1].hasVersion() && !entries[last].hasVersion():
		// In "npm,chalk,5.6.1", the first word can be a package or another column.
		return nil, fmt.Errorf("the version %s follows several names: write NAME@VERSION, or add the table's header", quoteStart(item))
	default:
		entries[last].versions = append(entries[last].versions, e.versions...)
		return entries, nil
	}
}

// splitWords divides an item into the words before its versions, those versions, and the words after them.
func splitWords(item string) (*packageEntry, error) {
	e := &packageEntry{}
	for field := range strings.FieldsSeq(item) {
		typed := trimPunctuation(field)
		isVersion := typed == "*" || versionWord.MatchString(strings.TrimLeft(typed, "@="))
		if err := checkWord(field); err != nil {
			return nil, err
		}

		switch {
		case typed == "": // only punctuation
		case isVersion && len(e.containers) > 0:
			return nil, newSeparatorError(item)
		case isVersion:
			e.versions = append(e.versions, strings.TrimSuffix(typed, "*"))
		case len(e.versions) > 0:
			e.containers = append(e.containers, typed)
		default:
			e.addName(typed)
		}
	}
	return e, nil
}

// checkWord rejects IDs and ranges.
func checkWord(field string) error {
	typed := trimPunctuation(field)
	if isWholeID(typed) || embeddedID.MatchString(typed) || malwareID.MatchString(typed) {
		return fmt.Errorf("%s is not a package: specify the package that its advisory names, or remove --installed",
			quoteStart(findings.NormalizeID(typed)))
	}

	// A star can stand for every version, or for a whole scope of npm.
	isScope := strings.HasPrefix(typed, "@") && strings.HasSuffix(typed, "/*")
	if isScope || typed == "*" || withEveryVersion.MatchString(typed) {
		field = strings.TrimSuffix(typed, "*")
	}
	if rangeInWord.MatchString(packageURLParts.ReplaceAllString(field, "")) {
		return newRangeError(field)
	}
	return nil
}

// addName requires a word that checkWord accepts.
func (e *packageEntry) addName(typed string) {
	if parts := withEveryVersion.FindStringSubmatch(typed); parts != nil {
		typed, e.versions = parts[1], append(e.versions, everyVersion)
	}
	if strings.HasPrefix(typed, "@") {
		typed = strings.TrimSuffix(typed, "*")
	}
	e.names = append(e.names, typed)
}

// quoteStart quotes a text for an error, and shortens a long one.
func quoteStart(text string) string {
	return strconv.Quote(findings.Truncate(strings.TrimSpace(text), maxQuotedBytes))
}

func newRangeError(text string) error {
	return fmt.Errorf("%s is a range or an invalid version: specify each version or its start, as in xz@5.6.0,xz@5.6.1 or xz@5.6", quoteStart(text))
}

func newNicknameError(name string) error {
	return fmt.Errorf("%s names a vulnerability: specify the package that its advisory names. For a package of that name, put npm: or "+
		"another ecosystem before it", quoteStart(name))
}

func newSeparatorError(text string) error {
	return fmt.Errorf("%s is not one package: separate packages with a comma or a line break", quoteStart(text))
}

func newColumnsError(text string) error {
	return fmt.Errorf("%s has several packages or columns: put each package on its own line, or add a header such as Package,Version",
		quoteStart(text))
}

func (e *packageEntry) hasVersion() bool {
	return len(e.versions) > 0 || slices.ContainsFunc(e.names, pinnedPackage.MatchString)
}

// read sets the readings. Each of several names can be the package, and the other words then describe it or its container.
func (e *packageEntry) read(isList bool) error {
	if name := strings.Join(e.names, "-"); nickname.MatchString(name) && e.ecosystem == findings.EcosystemUnknown {
		return newNicknameError(name)
	}

	words := e.listWords()
	pinned := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !pinnedPackage.MatchString(word) })
	if len(words) > 1 && (isList || len(pinned) > 1) {
		return newSeparatorError(strings.Join(words, " "))
	}

	var firstErr error
	for i, name := range e.names {
		if !isList && listFile.MatchString(name) {
			return fmt.Errorf("%s is not a package: to read a list from a file, use -f", quoteStart(name))
		}

		readings, err := e.readName(name, isList)
		firstErr = cmp.Or(firstErr, err)
		for _, w := range readings {
			w.onlyIn = cmp.Or(w.ecosystem, e.ecosystem)
			if w.onlyIn == findings.EcosystemUnknown && nickname.MatchString(w.name) { // the word had a version
				return newNicknameError(w.name)
			}
			w.wordsBefore, w.wordsAfter = words[:i], words[i+1:]
			e.readings = append(e.readings, &w)
		}
	}

	if len(e.readings) == 0 {
		return firstErr
	}
	return nil
}

func (e *packageEntry) listWords() []string { return slices.Concat(e.names, e.containers) }

// Len returns the number of entries.
func (q PackageQuery) Len() int { return len(q.entries) }

// RequiresAny reports whether an entry can match only in one of the ecosystems.
func (q PackageQuery) RequiresAny(ecosystems ...findings.Ecosystem) bool {
	return slices.ContainsFunc(q.entries, func(e *packageEntry) bool { return slices.Contains(ecosystems, e.readings[0].onlyIn) })
}

// CheckWords returns an error for an entry such as "chalk debug", which is probably two packages: it has no match, and its other words are
// not the names of containers. Call it after the search.
func (q PackageQuery) CheckWords(found []Installation, searched Basis) error {
	for _, e := range q.entries {
		words := e.listWords()
		if len(words) > 1 && !slices.ContainsFunc(e.readings, func(w *wantedPackage) bool { return w.isConfirmedBy(found, searched) }) {
			return newSeparatorError(strings.Join(words, " "))
		}
	}
	return nil
}

func (w *wantedPackage) isConfirmedBy(found []Installation, searched Basis) bool {
	isMatch := func(i Installation) bool {
		kind, name, _ := strings.Cut(i.Workload, "/")
		p := &listedPackage{name: i.Package, source: i.Source}
		return w.names(p) && w.describes(p, findings.Identity{Namespace: i.Namespace, Kind: kind, Name: name, Container: i.Container}, i.Image)
	}
	isUnknown := func(typed string) bool {
		return !slices.ContainsFunc(searched.Containers, func(c ContainerCoverage) bool {
			if strings.ContainsAny(typed, "/:") {
				return isInContainer(typed, c.Identity(""), c.Image)
			}
			// A short name of a package is a part of some container's name by chance.
			return typed == c.Namespace || typed == c.Name || typed == c.Container.Container
		})
	}
	return !w.hasOtherWord(isUnknown) || slices.ContainsFunc(found, isMatch)
}
