// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// MaxCandidates is the maximum number of candidates for one image.
const MaxCandidates = 3

var (
	// versionedTag matches tags such as 1.27.1 and v2.4-alpine. Tags with a single number are excluded, because they can be dates, build
	// numbers or commit hashes.
	versionedTag = regexp.MustCompile(`^([A-Za-z]*[-_]?)(\d{1,9}(?:\.\d{1,9})+)((?:[-_+A-Za-z].*|\.dev\d+.*)?)$`)
	// preRelease matches a marker such as -rc.1, b2 or -SNAPSHOT. Without a number, -dev is a variant that has a shell.
	preRelease = regexp.MustCompile(
		`(?i)(?:^[ab]\d+|(?:^|[-_.+])(?:(?:alpha|beta|rc|pre|preview|snapshot|nightly|canary|ea)(?:[-_.]?\d+)*|(?:dev\.?|m)\d+))($|[-_.+])`)
	// buildNumber matches the start of a suffix such as _7-jre or -1227.1726694542. Other long numbers than dates and Unix times can be
	// commit hashes, and a dotted number is the version of another component.
	buildNumber = regexp.MustCompile(`^([-_])(\d{1,6}|20\d{6}|1\d{9})(?:\.(1\d{9}))?($|[-_].*)`)
	// rebuildNumber matches the end of a suffix such as -debian-12-r9 or -ls275.
	rebuildNumber = regexp.MustCompile(`^(.*-(?:r|ls))(\d{1,9})$`)
)

// patchesInSecondPart maps the names of images whose second number counts patch releases to the first major version for which it does.
// The tags do not show this: postgres:16.4 and python:3.12 look alike.
var patchesInSecondPart = map[string]int{"postgres": 10, "postgresql": 10, "debian": 7}

// version is a parsed tag.
type version struct {
	// variant holds everything that must stay the same: the prefix, the number of parts, and the suffix without its counters.
	variant string
	// numbers holds the dotted parts, followed by the numbers of the build and the rebuild if there are any.
	numbers      []int
	isPreRelease bool
}

func parseVersion(tag string) (version, bool) {
	match := versionedTag.FindStringSubmatch(tag)
	if match == nil {
		return version{}, false
	}
	prefix, parts, suffix := match[1], strings.Split(match[2], "."), match[3]
	v := version{isPreRelease: preRelease.MatchString(prefix) || preRelease.MatchString(suffix)}
	if preRelease.MatchString(prefix) {
		prefix = ""
	}
	suffix = preRelease.ReplaceAllString(suffix, "$1")
	dotted := len(parts)
	if build := buildNumber.FindStringSubmatch(suffix); build != nil {
		parts, suffix = append(parts, build[2], build[3]), build[1]+"#"+build[4]
	}
	if rebuild := rebuildNumber.FindStringSubmatch(suffix); rebuild != nil {
		parts, suffix = append(parts, rebuild[2]), rebuild[1]+"#"
	}
	v.variant = fmt.Sprint(prefix, "/", dotted, "/", suffix)
	for _, part := range parts {
		number, _ := strconv.Atoi(part)
		v.numbers = append(v.numbers, number)
	}
	return v, true
}

// isNewerRelease reports whether v is a release that follows base. A release follows its own pre-releases.
func (v version) isNewerRelease(base version) bool {
	if v.isPreRelease || v.variant != base.variant {
		return false
	}
	order := slices.Compare(v.numbers, base.numbers)
	return order > 0 || order == 0 && base.isPreRelease
}

// IsPreRelease reports whether tag is a version such as 3.2.0-rc1.
func IsPreRelease(tag string) bool {
	v, _ := parseVersion(tag)
	return v.isPreRelease
}

func countParts(tag string) int {
	v, _ := parseVersion(tag)
	return len(v.numbers)
}

// IsVersioned reports whether Candor can determine which tags are newer than tag.
func IsVersioned(tag string) bool { return countParts(tag) > 0 }

// NewerTags returns the releases that are newer than image's tag, have the same variant, and are within the scope. The newest patch version
// comes first, followed by the other tags from newest to oldest.
func NewerTags(image candorv1alpha1.Artifact, tags []string, scope candorv1alpha1.UpdateScope) []string {
	base, isVersioned := parseVersion(image.Tag)
	if !isVersioned {
		return nil
	}
	patchParts := 2
	if since, isListed := patchesInSecondPart[path.Base(image.Repository)]; isListed && base.numbers[0] >= since {
		patchParts = 1
	}
	fixedParts := patchParts
	if scope == candorv1alpha1.UpdateScopeMinor {
		fixedParts = 1
	}
	numbers := map[string][]int{}
	for _, tag := range tags {
		if v, _ := parseVersion(tag); v.isNewerRelease(base) && slices.Equal(v.numbers[:fixedParts], base.numbers[:fixedParts]) {
			numbers[tag] = v.numbers
		}
	}
	newer := slices.SortedFunc(maps.Keys(numbers), func(a, b string) int {
		return cmp.Or(slices.Compare(numbers[b], numbers[a]), cmp.Compare(a, b))
	})
	isPatch := func(tag string) bool { return slices.Equal(numbers[tag][:patchParts], base.numbers[:patchParts]) }
	if i := slices.IndexFunc(newer, isPatch); i > 0 {
		newer = slices.Concat(newer[i:i+1], newer[:i], newer[i+1:])
	}
	return newer
}
