// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// wantedPackage is one reading of a PackageQuery's entry. Its texts are in lowercase, and only the name is required.
type wantedPackage struct {
	name string
	// versions holds the starts of the versions that match. Without any, every version does.
	versions []string
	// ecosystem is the one in the name, which is then exact. onlyIn can also be from a table's column, and only excludes the others.
	ecosystem, onlyIn findings.Ecosystem
	// isPart is true if the name can be any part of a package's name.
	isPart bool
	// isTarball is true if the name is from a file of npm, which omits the scope or joins it to the name with a dash.
	isTarball bool
	// wordsBefore and wordsAfter hold the entry's other words, which must be in the package's name or in its container's.
	wordsBefore, wordsAfter []string
}

// goLibrary is the name under which scanners list the release of Go that has built a program.
const goLibrary = "stdlib"

var (
	// standardImport matches the import paths of Go's standard library that no other ecosystem has as names.
	standardImport = regexp.MustCompile(`^(archive|cmd|compress|container|crypto|database|debug|encoding|go|hash|html|image|index|io|log|math|` +
		`mime|net|os|path|regexp|runtime|sync|testing|text|time|unicode)/`)
	// majorVersion matches the rest of an import path if it belongs to another module.
	majorVersion = regexp.MustCompile(`^v([2-9]|\d\d+)(/|$)`)
)

// index stores w under each text that the name of a matching package can contain, so that the cost of a search does not grow with the list.
func (q *PackageQuery) index(w *wantedPackage) {
	// A package can lack the Maven group, and the local copy of a Go module has only the last part of the path.
	keys := []string{path.Base(w.name[strings.IndexByte(w.name, ':')+1:])}
	if host, _, _ := strings.Cut(w.name, "/"); strings.Contains(host, ".") { // an import path starts with its module
		for end, r := range w.name {
			if r == '/' {
				keys = append(keys, w.name[:end])
			}
		}
	}
	if w.isGoRelease() {
		keys = append(keys, goLibrary)
	}
	if w.isTarball { // only the last word is sure to follow the scope
		keys = []string{w.name[strings.LastIndexByte(w.name, '-')+1:]}
	}
	if w.name == suppression.AnyName {
		keys = []string{""}
	}

	for _, key := range keys {
		key = nameSeparators.Replace(key)
		q.byKey[key] = append(q.byKey[key], w)
		if !slices.Contains(q.keyLengths, len(key)) {
			q.keyLengths = append(q.keyLengths, len(key))
		}
	}
}

// findReadings returns the readings that name a package, in any version. Some can be repeated.
func (q PackageQuery) findReadings(p *listedPackage) []*wantedPackage {
	text := nameSeparators.Replace(strings.ToLower(p.name + " " + p.source))

	var found []*wantedPackage
	for _, length := range q.keyLengths {
		for start := 0; start+length <= len(text); start++ {
			for _, w := range q.byKey[text[start:start+length]] {
				if w.names(p) {
					found = append(found, w)
				}
			}
		}
	}
	return found
}

func (w *wantedPackage) isGoRelease() bool {
	return w.name == "go" || w.name == "golang" || w.name == "toolchain" || standardImport.MatchString(w.name)
}

// names reports whether w names a package or its source package.
func (w *wantedPackage) names(p *listedPackage) bool {
	name := strings.ToLower(p.name)
	isKnown := w.onlyIn != findings.EcosystemUnknown && p.ecosystem != findings.EcosystemUnknown

	switch {
	case isKnown && w.onlyIn != p.ecosystem:
		return false
	case w.name == suppression.AnyName:
		return true
	case w.isTarball && strings.HasPrefix(name, "@") && w.name == strings.Replace(name[1:], "/", "-", 1):
		return true
	case w.isTarball && strings.HasPrefix(name, "@") && w.name == path.Base(name):
		return !strings.HasPrefix(name, "@types/") // these only describe the package of that name
	case name == goLibrary && w.isGoRelease():
		return true
	case strings.HasPrefix(name, ".") && path.Base(name) == path.Base(w.name):
		// A Go module that was replaced with a local copy has only the name of that directory.
		return true
	case p.ecosystem == findings.EcosystemGo && w.isGoRelease() && !strings.Contains(w.name, "/"):
		// Most modules have "go" in their names.
		return false
	case p.ecosystem == findings.EcosystemGo && isInModule(w.name, name):
		return true
	case p.ecosystem == findings.EcosystemGo && !w.isPart && strings.Contains(w.name, "/") && strings.HasPrefix(name, w.name+"-"):
		// github.com/docker/docker-credential-helpers is not a part of github.com/docker/docker.
		return false
	case hasRegistryPrefix(w.name, name, p.ecosystem), w.name == strings.Replace(name, ":", "/", 1):
		// These are the ends of package URLs, as in npm/chalk and com.google.guava/guava.
		return true
	default:
		return w.isName(name, p.ecosystem) || w.isName(strings.ToLower(p.source), p.ecosystem)
	}
}

func hasRegistryPrefix(typed, name string, ecosystem findings.Ecosystem) bool {
	prefix, hasName := strings.CutSuffix(typed, "/"+name)
	return hasName && (prefix == ecosystem.String() || registries[prefix] == ecosystem.String())
}

func isInModule(importPath, module string) bool {
	rest, isBelow := strings.CutPrefix(importPath, module+"/")
	return isBelow && !majorVersion.MatchString(rest)
}

func (w *wantedPackage) isName(name string, ecosystem findings.Ecosystem) bool {
	if w.isPart && strings.Contains(name, w.name) {
		return true
	}

	switch ecosystem {
	case findings.EcosystemNPM: // a malicious package often differs from a popular one only in a separator
		return strings.TrimPrefix(name, "@") == strings.TrimPrefix(w.name, "@")
	case findings.EcosystemPyPI, findings.EcosystemCargo, findings.EcosystemGem, findings.EcosystemHex, findings.EcosystemPub:
		return isSameName(w.name, name)
	default:
		// Advisories name the project, and distributions and Maven add to that name.
		isWhole := w.ecosystem != findings.EcosystemUnknown && !w.ecosystem.IsOS()
		return isSameName(w.name, name) || (!isWhole && containsWord(name, w.name))
	}
}

// containsWord reports that xz is in xz-utils and ssl in libssl3, but not that ws is in aws-sdk.
func containsWord(name, word string) bool {
	isLetterAt := func(i int) bool { return i >= 0 && i < len(name) && name[i] >= 'a' && name[i] <= 'z' }
	for start := range len(name) {
		if !strings.HasPrefix(name[start:], word) || isLetterAt(start+len(word)) {
			continue
		}
		if before := strings.TrimSuffix(name[:start], "lib"); !isLetterAt(len(before) - 1) {
			return true
		}
	}
	return false
}

// hasVersionOf reports whether a package or its source package has w's version. A package without a version can have any.
func (w *wantedPackage) hasVersionOf(p *listedPackage) bool {
	if p.version == "" || len(w.versions) == 0 {
		return true
	}
	return slices.ContainsFunc(w.versions, func(start string) bool {
		return startsWithVersion(p.version, start) || startsWithVersion(p.sourceVersion, start)
	})
}

// describes reports whether the entry's other words match a package or the container that has it.
func (w *wantedPackage) describes(p *listedPackage, id findings.Identity, image string) bool {
	return !w.hasOtherWord(func(typed string) bool {
		return !containsFold(p.name+" "+p.source+" "+p.version, typed) && !isInContainer(typed, id, image)
	})
}

func (w *wantedPackage) hasOtherWord(matches func(string) bool) bool {
	return slices.ContainsFunc(w.wordsBefore, matches) || slices.ContainsFunc(w.wordsAfter, matches)
}

func isInContainer(typed string, id findings.Identity, image string) bool {
	alone := Query{terms: []term{{words: []word{{spellings: listSpellings(typed)}}}}}
	return alone.In(id, candorv1alpha1.Artifact{}).InText(image).IsMatched()
}
