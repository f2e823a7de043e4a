// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// PackageQuery names installed packages. It matches if one of its entries does.
//
// An entry is a name with any number of versions. A list is a text with several lines, as an advisory publishes it. A list has whole names
// and can have comments. In a single line, a name without a version can be a part of a name, and further words select containers.
type PackageQuery struct {
	entries []*packageEntry
	// byKey holds the readings of all entries under their keys, and keyLengths holds the distinct lengths of those keys.
	byKey      map[string][]*wantedPackage
	keyLengths []int
}

// packageEntry has its words in lowercase. Several names must all match, and several versions are alternatives.
type packageEntry struct {
	names, versions []string
	readings        []*wantedPackage
}

var (
	invisible = regexp.MustCompile(`\p{Cf}`)
	// decoration matches what a line of a list has besides its entries: a bullet or a number, a comment, or a table's header or rule.
	decoration = regexp.MustCompile(`^,?\s*([-*+•]|\d+[.)])\s|(^,?|\s)#.*|^[-=|:\s]+$|` +
		`^\W*(package|name|library)s?([-_]?name)?[^\w./-](\D*[^a-z])?versions?\b\D*$`)
	// entrySeparator matches what stands between entries, or between the versions of one entry.
	entrySeparator = regexp.MustCompile(`[,;]|\|\||\s(and|or|&)\s`)
	// looseOperator matches the sign before a version, if a space follows it.
	looseOperator = regexp.MustCompile(`([=@])\s+`)
	// rangeInLine matches the ranges that span several words or have a dash from a word processor, and Maven's intervals.
	rangeInLine = regexp.MustCompile(`\d\s+\p{Pd}\s*v?\d|\d[–—]\s*v?\d+\.\d|\[\s*v?\d[^\]]*,|\(\s*,|\(\s*v?\d[^()\[]*\]|` +
		`\s(to|through|thru|until|before|after|below|above|since|prior|earlier|later|older|newer|lower|higher)(\s|$)`)
	// rangeInWord matches the operators of advisories and package managers.
	rangeInWord = regexp.MustCompile(`[<>^*≤≥]|[!~]=|(^|[@:=])~|\d\.x(\W|$)|\d\+$|\d\.\.`)
	// malwareID matches the IDs of the OpenSSF's list of malicious packages, which no scanner's report has.
	malwareID = regexp.MustCompile(`^mal-\d{4}-\d+$`)
	// nickname matches the best-known names of vulnerabilities and attacks, which otherwise look like those of packages.
	nickname = regexp.MustCompile(`^([a-z]+[24]shell|shellshock|heartbleed|regresshion|ingressnightmare|sha[i1]-hulud|s1ngularity|pwnkit)$`)
	listFile = regexp.MustCompile(`^[^@:]+\.(txt|csv|tsv)$`)
)

// ParsePackageQuery returns an error for any text that it does not understand, because a name that nothing has would read as an all-clear.
func ParsePackageQuery(text string) (PackageQuery, error) {
	text = looseCVE.ReplaceAllString(invisible.ReplaceAllString(restoreAtSigns(text), ""), "CVE-$1-$2")
	lines := strings.Split(strings.ToLower(text), "\n")
	isList := len(lines) > 1

	q := PackageQuery{byKey: map[string][]*wantedPackage{}}
	for n, line := range lines {
		err := q.addLine(line, isList)
		if err != nil && isList {
			return PackageQuery{}, fmt.Errorf("line %d: %w; to skip the line, start it with #", n+1, err)
		}
		if err != nil {
			return PackageQuery{}, err
		}
	}

	if len(q.entries) == 0 {
		return PackageQuery{}, errors.New("the search names no package: specify one, such as xz or xz@5.6.0")
	}
	return q, nil
}

func (q *PackageQuery) addLine(line string, isList bool) error {
	if isList {
		line = decoration.ReplaceAllString(line, "")
	}
	entries, err := splitEntries(line)
	if err != nil {
		return err
	}

	for i, e := range entries {
		// In "chalk,5.6.1,npm", the last column would find npm itself in each image of Node.js.
		if isList && i > 0 && len(entries[i-1].versions) > 0 && !e.hasVersion() && parseRegistry(e.names[0]) != findings.EcosystemUnknown {
			return fmt.Errorf("%s can be a package or an ecosystem: keep only the name and its versions, as in xz@5.6.0", e.names[0])
		}
		// In a list, a later column can name the attack.
		if name := strings.Join(e.names, "-"); nickname.MatchString(name) && (i == 0 || !isList) {
			return fmt.Errorf("%s names a vulnerability: specify the package that its advisory names. For a package of that name, put npm: or "+
				"another ecosystem before it", name)
		}
		if err := e.read(isList); err != nil {
			return err
		}
		q.entries = append(q.entries, e)
		for _, w := range e.readings {
			q.index(w)
		}
	}
	return nil
}

func splitEntries(line string) ([]*packageEntry, error) {
	if rangeInLine.MatchString(line) {
		return nil, newRangeError(strings.TrimSpace(line))
	}
	line = looseOperator.ReplaceAllString(dashes.ReplaceAllString(line, "-"), "$1")

	var entries []*packageEntry
	for _, item := range entrySeparator.Split(line, -1) {
		e, err := splitWords(strings.ReplaceAll(item, "|", " "))
		switch {
		case err != nil:
			return nil, err
		case len(e.names) > 0:
			entries = append(entries, e)
		case len(e.versions) == 0: // nothing stands between two separators
		case len(entries) == 0:
			return nil, fmt.Errorf("the version %s has no package: put the name before it, as in xz@5.6.0", e.versions[0])
		default:
			last := entries[len(entries)-1]
			// In "npm,chalk,5.6.1", the first word can be a package or another column.
			if len(entries) > 1 && !entries[len(entries)-2].hasVersion() && !last.hasVersion() {
				return nil, fmt.Errorf("the version %s follows several names: keep only the name and its versions, as in xz@5.6.0", e.versions[0])
			}
			last.versions = append(last.versions, e.versions...)
		}
	}
	return entries, nil
}

func splitWords(item string) (*packageEntry, error) {
	e := &packageEntry{}
	for field := range strings.FieldsSeq(item) {
		typed := trimPunctuation(field)
		switch {
		case isWholeID(typed), embeddedID.MatchString(typed), malwareID.MatchString(typed):
			return nil, fmt.Errorf("%s is not a package: specify the package that its advisory names, or remove --installed", findings.NormalizeID(typed))
		case strings.HasPrefix(typed, "@") && strings.HasSuffix(typed, "/*"): // a whole scope of npm
			e.names = append(e.names, strings.TrimSuffix(typed, "*"))
		case rangeInWord.MatchString(packageURLParts.ReplaceAllString(field, "")):
			return nil, newRangeError(field)
		case versionWord.MatchString(strings.TrimLeft(typed, "@=")):
			e.versions = append(e.versions, typed)
		case typed != "":
			e.names = append(e.names, typed)
		}
	}
	return e, nil
}

func newRangeError(text string) error {
	return fmt.Errorf("%q is a range or an invalid version: specify each version or its start, as in xz@5.6.0,xz@5.6.1 or xz@5.6", text)
}

func (e *packageEntry) hasVersion() bool {
	return len(e.versions) > 0 || slices.ContainsFunc(e.names, pinnedPackage.MatchString)
}

// read sets the readings. Each of several names can be the package, and the others then describe it or its container.
func (e *packageEntry) read(isList bool) error {
	pinned := slices.DeleteFunc(slices.Clone(e.names), func(name string) bool { return !pinnedPackage.MatchString(name) })
	if len(e.names) > 1 && (isList || len(pinned) > 1) {
		return e.newSeparatorError()
	}

	var firstErr error
	for i, name := range e.names {
		if listFile.MatchString(name) {
			return fmt.Errorf("%s is not a package: to read a list from a file, use -f", name)
		}

		readings, err := readPackage(name, e.versions, isList)
		if firstErr == nil {
			firstErr = err
		}
		for _, w := range readings {
			w.others = slices.Delete(slices.Clone(e.names), i, i+1)
			e.readings = append(e.readings, &w)
		}
	}

	if len(e.readings) == 0 {
		return firstErr
	}
	return nil
}

func (e *packageEntry) newSeparatorError() error {
	return fmt.Errorf("%q is not one package: separate packages with a comma or a line break", strings.Join(e.names, " "))
}

// Len returns the number of entries.
func (q PackageQuery) Len() int { return len(q.entries) }

// RequiresAny reports whether an entry can match only in one of the ecosystems.
func (q PackageQuery) RequiresAny(ecosystems ...findings.Ecosystem) bool {
	return slices.ContainsFunc(q.entries, func(e *packageEntry) bool { return slices.Contains(ecosystems, e.readings[0].ecosystem) })
}

// CheckWords returns an error for an entry such as "chalk debug", which is probably two packages: it has no match, and its other words are
// not the names of containers. Call it after the search.
func (q PackageQuery) CheckWords(found []Installation, searched Basis) error {
	for _, e := range q.entries {
		if len(e.names) > 1 && !slices.ContainsFunc(e.readings, func(w *wantedPackage) bool { return w.isConfirmedBy(found, searched) }) {
			return e.newSeparatorError()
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
	return !slices.ContainsFunc(w.others, isUnknown) || slices.ContainsFunc(found, isMatch)
}
