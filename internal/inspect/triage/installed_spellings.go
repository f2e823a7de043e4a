// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

var (
	// versionWord matches the start of a word that is a version, but not of a name such as 7zip or 02-echo.
	versionWord  = regexp.MustCompile(`^(\d+:)?v?(\d+($|[.+~-]r?\d)|\d{4})[^@:=]*$`)
	validVersion = regexp.MustCompile(`^(\d+:)?(v|go)?\d[a-z\d]*(([._-]|[+~]+)[a-z\d]+)*~?$`)
	validName    = regexp.MustCompile(`^(@?[\w.][\w.+~-]*(/@?[\w.+~-]+)*/?|[\w.-]+:[\w.+-]+)$`)
	// pinnedPackage matches NAME@VERSION and NAME==VERSION, but not an image with a digest.
	pinnedPackage = regexp.MustCompile(`^([^=]+?)(@|=+)((?:v|go)?\d[^@]*)$`)
	// versionInName matches the version after the name in that of a file or an RPM, as in log4j-core-2.14.1.jar and openssl-1:3.0.7-27.el9.
	versionInName = regexp.MustCompile(`^[-_]((?:\d+:)?v?(?:\d+(?:\.\d+)+(?:-r?\d+)?|\d+-r?\d+|\d{4,}))`)
	// joinedVersion matches the rest of a word that has lost the sign before its version, as chalk5.6.1 and urllib31.26.4 have.
	joinedVersion = regexp.MustCompile(`^v?\d+(\.\d+)+$`)
	mavenType     = regexp.MustCompile(`^(jar|war|ear|aar|pom|bundle)$`)
	// epochInName matches the start of an RPM's name if its colon belongs to the version.
	epochInName = regexp.MustCompile(`^[^:/]+-\d{1,2}:\d[^:]*-\d[^:]*$`)
	mavenGroup  = regexp.MustCompile(`^\w+\.[\w.-]+$`)
	// versionAfterSlash matches NuGet's NAME/VERSION.
	versionAfterSlash = regexp.MustCompile(`^([^:]+)/(\d+\.\d[^/]*)$`)
	goRelease         = regexp.MustCompile(`^go(1\.\d.*)`)
	// qualifier matches what is not part of a name: npm's directory, Python's extras, and the architecture of a distribution's package.
	qualifier = regexp.MustCompile(`^(.*/)?node_modules/|\[[a-z][\w-]*\]?|:(amd64|arm64|armhf|i386|ppc64el|s390x|all)\b|\.(x86_64|aarch64|noarch)$`)
	// rpmArchitecture matches the end of a line from rpm --query.
	rpmArchitecture = regexp.MustCompile(`\.(x86_64|aarch64|noarch)$`)
	// twoVersions matches a range such as 1.2.3-1.2.4, but also a version with a revision such as 5.6.0-0.2.
	twoVersions = regexp.MustCompile(`^v?(\d+(?:\.\d+)+)-v?(\d+(?:\.\d+)+)$`)
	// fullVersionInName matches xz-5.6.0, but not a name such as python-3.11.
	fullVersionInName = regexp.MustCompile(`[-_]v?\d+\.\d+\.\d`)
	isoDate           = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`)
	shortVersion      = regexp.MustCompile(`^\d+\.\d+$`)
)

// registries maps the names that lists have for an ecosystem to the type in its package URLs.
var registries = map[string]string{"go": "golang", "crates": "cargo", "crates.io": "cargo", "pip": "pypi", "rubygems": "gem", "packagist": "composer"}

// readName returns what one of the entry's names can mean.
func (e *packageEntry) readName(typed string, isList bool) ([]wantedPackage, error) {
	w, err := splitPackage(typed)
	if err != nil {
		return nil, err
	}
	if !isValidName(w) {
		return nil, fmt.Errorf("%s is not a package: specify NAME or NAME@VERSION, as in xz@5.6.0", quoteStart(typed))
	}

	var readings []wantedPackage
	switch {
	case len(w.versions) > 0: // the word has its own version
	case len(e.versions) == 0:
		if readings, err = readVersionsInName(w); err != nil {
			return nil, err
		}
		w.isPart = !isList && w.ecosystem == findings.EcosystemUnknown
	case fullVersionInName.MatchString(w.name), isoDate.MatchString(e.versions[0]): // a date is more often another column
		return nil, fmt.Errorf("%s has no clear version: put @ before the first one, as in xz@5.6.0,5.6.1", quoteStart(typed+" "+e.versions[0]))
	}
	if w.name == "log4j2" { // advisories use the project's name, which none of its packages has
		w.name = "log4j"
	}
	if scope, rest, _ := strings.Cut(w.name, "/"); strings.HasPrefix(scope, "@") && rest == "" && !w.isPart {
		w.name, w.isPart = scope+"/", true
	}
	if epochInName.MatchString(typed) { // it can also be NAME:VERSION, as in gcc-12:12.2.0-14
		if readings, err = readVersionsInName(wantedPackage{name: typed}); err != nil {
			return nil, err
		}
	}

	w.versions = append(w.versions, e.versions...)
	for i, version := range w.versions {
		if w.versions[i], err = readVersion(version, w.ecosystem); err != nil {
			return nil, err
		}
	}
	return append(readings, w), nil
}

func isValidName(w wantedPackage) bool {
	if w.name == suppression.AnyName {
		return w.ecosystem != findings.EcosystemUnknown
	}
	return validName.MatchString(w.name) && !strings.HasSuffix(w.name, ":latest")
}

// splitPackage separates the ecosystem, the name and the version. The version keeps the sign before it.
func splitPackage(typed string) (wantedPackage, error) {
	if strings.HasPrefix(typed, "pkg:") {
		p := suppression.ParsePackage(typed)
		if p.Type == "oci" || p.Type == "docker" {
			return wantedPackage{}, newImageError(typed)
		}
		return newWantedPackage(strings.ToLower(p.Name), strings.ToLower(p.Version), findings.EcosystemOf(typed)), nil
	}

	ecosystem, name := cutEcosystem(qualifier.ReplaceAllString(typed, ""))
	if rpmArchitecture.MatchString(typed) {
		ecosystem = parseRegistry("rpm")
	}

	var version string
	if parts := pinnedPackage.FindStringSubmatch(name); parts != nil {
		name, version = parts[1], parts[2]+parts[3]
	} else if parts := versionAfterSlash.FindStringSubmatch(name); parts != nil {
		name, version = parts[1], parts[2]
	} else if parts := goRelease.FindStringSubmatch(name); parts != nil {
		name, version = "go", parts[1]
	} else {
		name, version = splitCoordinates(name)
	}
	return newWantedPackage(name, version, ecosystem), nil
}

// newWantedPackage accepts an empty version.
func newWantedPackage(name, version string, ecosystem findings.Ecosystem) wantedPackage {
	w := wantedPackage{name: name, ecosystem: ecosystem}
	if version != "" {
		w.versions = []string{version}
	}
	return w
}

func newImageError(name string) error {
	return fmt.Errorf("%s is not a package: to search for an image, remove --installed", quoteStart(name))
}

// cutEcosystem removes the prefix in pypi:litellm, but not the name in npm:10.2.0.
func cutEcosystem(typed string) (findings.Ecosystem, string) {
	prefix, rest, hasPrefix := strings.Cut(typed, ":")
	ecosystem := parseRegistry(prefix)
	if !hasPrefix || ecosystem == findings.EcosystemUnknown || strings.Contains(prefix, "/") || versionWord.MatchString(rest) {
		return findings.EcosystemUnknown, typed
	}
	return ecosystem, rest
}

func parseRegistry(name string) findings.Ecosystem {
	return findings.EcosystemOf("pkg:" + cmp.Or(registries[name], name) + "/")
}

// splitCoordinates reads NAME:VERSION, and Maven's GROUP:ARTIFACT:TYPE:CLASSIFIER:VERSION:SCOPE with or without its optional parts.
func splitCoordinates(typed string) (name, version string) {
	parts := strings.Split(typed, ":")
	for i := 1; i < len(parts); i++ {
		if isArtifact := i == 1 && mavenGroup.MatchString(parts[0]) && !versionWord.MatchString(parts[1]); isArtifact { // as in org.webjars:3dmol
			continue
		}

		name = strings.Join(parts[:min(i, 2)], ":")
		if mavenType.MatchString(parts[1]) { // the group is omitted
			name = parts[0]
		}
		if rest := strings.Join(parts[i:], ":"); validVersion.MatchString(rest) { // it can have an epoch
			return name, rest
		}
		if versionWord.MatchString(parts[i]) {
			return name, parts[i]
		}
	}
	return typed, ""
}

// readVersionsInName returns a reading for each place where the name of a file can end. The name can also be whole, as libsoup-3.0-0 is.
func readVersionsInName(w wantedPackage) ([]wantedPackage, error) {
	file := w.name
	if !strings.HasPrefix(file, "@") { // an npm scope is not a directory
		file = file[strings.LastIndexByte(file, '/')+1:]
	}

	var readings []wantedPackage
	for end := 1; end < len(file); end++ {
		followsSign := strings.ContainsAny(file[end-1:end], "-_.")
		if !followsSign && joinedVersion.MatchString(file[end:]) {
			readings = append(readings, newWantedPackage(file[:end], file[end:], w.ecosystem))
		}

		parts := versionInName.FindStringSubmatch(file[end:])
		if parts == nil {
			continue
		}
		if rest := file[end+1:]; isRange(rest) && !w.ecosystem.IsOS() {
			return nil, newRevisionError(rest)
		}

		reading := newWantedPackage(file[:end], parts[1], w.ecosystem)
		reading.isTarball = strings.HasSuffix(file, ".tgz")
		readings = append(readings, reading)
		if project, isApache := strings.CutPrefix(reading.name, "apache-"); isApache { // the foundation's downloads have that prefix
			reading.name = project
			readings = append(readings, reading)
		}
	}
	return readings, nil
}

// readVersion returns the start of the versions that a word stands for.
func readVersion(typed string, ecosystem findings.Ecosystem) (string, error) {
	version := strings.TrimSuffix(strings.TrimLeft(typed, "@="), "+incompatible")
	switch {
	case typed == everyVersion:
		return everyVersion, nil
	case !validVersion.MatchString(version):
		return "", newRangeError(version)
	case isRange(version) && !ecosystem.IsOS():
		return "", newRevisionError(version)
	case strings.HasPrefix(typed, "==") && shortVersion.MatchString(version): // for pip, ==6.0 excludes 6.0.1
		return version + ".0", nil
	default:
		return version, nil
	}
}

func newRevisionError(version string) error {
	return fmt.Errorf("%w. If it has a distribution's revision, put deb: or rpm: before the name", newRangeError(version))
}

// isRange distinguishes 1.2.3-1.2.4 from a version with a revision, which is lower or shorter than the version.
func isRange(version string) bool {
	ends := twoVersions.FindStringSubmatch(version)
	if ends == nil {
		return false
	}
	first, last := splitNumbers(ends[1]), splitNumbers(ends[2])
	return len(last) >= min(len(first), 3) && slices.Compare(first, last) < 0
}

func splitNumbers(version string) []int {
	var numbers []int
	for part := range strings.SplitSeq(version, ".") {
		number, _ := strconv.Atoi(part) // only an overflow fails, and gives the largest number
		numbers = append(numbers, number)
	}
	return numbers
}
