// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// PackageQuery is a Query for installed packages. It matches if one of its terms does. In a term, one word must name the package, and each
// other word must match its name, its version or its container. A workload or an image with a package's name is therefore no match.
type PackageQuery struct{ terms [][]packageWord }

type packageWord struct {
	word
	// isVersion is true for a word such as 2.14.
	isVersion bool
	// inName matches the names that NAME@VERSION stands for. It is nil for other words.
	inName *regexp.Regexp
}

var (
	versionWord = regexp.MustCompile(`^(\d+:)?v?\d+(\.\d|$)`)
	// pinnedPackage matches NAME@VERSION, but not an image with a digest.
	pinnedPackage = regexp.MustCompile(`.@v?\d`)
	// coordinates matches Maven's GROUP:ARTIFACT:VERSION, with or without the group.
	coordinates = regexp.MustCompile(`^((?:[^:@/]+:)?[^:@/]+):(\d[^:@/]*)$`)
)

// ParsePackageQuery is like ParseQuery, but rejects a text that no list of packages can match.
func ParsePackageQuery(text string) (PackageQuery, error) {
	if err := CheckVersions(text, nil); err != nil {
		return PackageQuery{}, err
	}

	var q PackageQuery
	for _, t := range ParseQuery(text).terms {
		if i := slices.IndexFunc(t.ids, isWholeID); i >= 0 {
			return PackageQuery{}, fmt.Errorf("%s is not a package: specify the package that its advisory names, or remove --installed", t.ids[i])
		}

		var words []packageWord
		var pinned []string
		for _, w := range t.words {
			words = append(words, newPackageWord(w))
			if pinnedPackage.MatchString(w.spellings[0]) {
				pinned = append(pinned, w.spellings[0])
			}
		}
		if len(pinned) > 1 {
			return PackageQuery{}, fmt.Errorf("no package is both %s and %s: separate them with a comma, or pass each as an argument", pinned[0], pinned[1])
		}
		if version := findStrayVersion(words); version != "" {
			return PackageQuery{}, fmt.Errorf("the version %s has no package: repeat the name for each version, as in xz@5.6.0,xz@5.6.1", version)
		}
		if len(words) > 0 {
			q.terms = append(q.terms, words)
		}
	}
	if len(q.terms) == 0 {
		return q, errors.New("the search names no package: specify one, such as xz or xz@5.6.0")
	}
	return q, nil
}

// findStrayVersion returns a version that is alone in its term or is not the term's only version, or an empty string.
func findStrayVersion(words []packageWord) string {
	hasVersion := func(w packageWord) bool { return w.isVersion || w.inName != nil }
	for i, w := range words {
		if w.isVersion && (len(words) == 1 || slices.ContainsFunc(words[:i], hasVersion)) {
			return w.spellings[0]
		}
	}
	return ""
}

func newPackageWord(w word) packageWord {
	if parts := coordinates.FindStringSubmatch(w.spellings[0]); parts != nil {
		w.asPackage = candorv1alpha1.VEXPackage{Name: parts[1], Version: parts[2]}
	}

	result := packageWord{word: w, isVersion: versionWord.MatchString(w.spellings[0])}
	if p := w.asPackage; p.Version != "" && p.Type == "" {
		// Advisories name the project, and distributions add to that name: xz is in xz-utils and ssl in libssl3, but ws is not in aws-sdk.
		result.inName = regexp.MustCompile(`(?i)(^|\PL)(lib)?` + regexp.QuoteMeta(strings.ToValidUTF8(p.Name, "")) + `($|\PL)`)
	}
	return result
}

// mayMatch reports whether q can match a package in any container.
func (q PackageQuery) mayMatch(p *listedPackage) bool {
	return slices.ContainsFunc(q.terms, func(words []packageWord) bool { return isNamedBy(words, p) })
}

// matches reports whether q matches a package in a container that runs an image.
func (q PackageQuery) matches(p *listedPackage, id findings.Identity, image string) bool {
	isUnmatched := func(w packageWord) bool {
		if w.isVersion { // a package without a version can have any
			return p.version != "" && !containsVersion(p.version, w.spellings[0]) && !p.hasVersion(w.spellings[0])
		}
		alone := Query{terms: []term{{words: []word{w.word}}}}
		return !w.names(p) && !containsFold(p.version, w.spellings[0]) && !alone.In(id, candorv1alpha1.Artifact{}).InText(image).IsMatched()
	}
	return slices.ContainsFunc(q.terms, func(words []packageWord) bool {
		return isNamedBy(words, p) && !slices.ContainsFunc(words, isUnmatched)
	})
}

func isNamedBy(words []packageWord, p *listedPackage) bool {
	return slices.ContainsFunc(words, func(w packageWord) bool { return w.names(p) })
}

// names reports whether w names a package or its source package. If w includes a version, the package must have that version or none.
func (w packageWord) names(p *listedPackage) bool {
	wanted := w.asPackage
	wanted.Version = ""
	isName := func(name string) bool {
		return name != "" && isPackage(wanted, findings.Entry{Package: name, Ecosystem: p.ecosystem})
	}

	switch {
	case w.isVersion:
		return false
	case strings.HasPrefix(p.name, ".") && strings.EqualFold(path.Base(p.name), path.Base(wanted.Name)):
		// A Go module that was replaced with a local copy has only the name of that directory.
		return true
	case containsFold(p.name, w.spellings[0]), containsFold(p.source, w.spellings[0]):
		return true
	case isName(p.name), isName(p.source), w.isInName(p.name), w.isInName(p.source):
		return p.version == "" || p.hasVersion(w.asPackage.Version)
	default:
		return false
	}
}

func (w packageWord) isInName(name string) bool {
	return w.inName != nil && containsFold(name, w.asPackage.Name) && w.inName.MatchString(name) // the first test is much cheaper
}

// hasVersion reports whether the version of p or of its source package has the given start, which can be empty.
func (p *listedPackage) hasVersion(start string) bool {
	return startsWithVersion(p.version, start) || startsWithVersion(p.sourceVersion, start)
}
