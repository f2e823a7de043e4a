// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// MaxCandidates is the number of candidates after which PlanScan treats Candor's own as spare, except for the newest release. It is
	// no limit on scans. A search among chart versions keeps this many within the scope, plus those that must stay.
	MaxCandidates = 3
	// MaxTags is the maximum number of candidates that a search among tags finds within the scope.
	MaxTags = 6
	// MaxStored is the maximum length of status.candidates.
	MaxStored = MaxTags + MaxOtherVersions
)

// maxVariantDigits is the maximum length of a runtime's version in a tag, such as 22 or 312. A longer number is a build or a date.
const maxVariantDigits = 3

var (
	// versionedTag matches tags such as 1.27.1, v2.4-alpine and openshift-v0.6.0. Tags with a single number are excluded, because they can
	// be dates, build numbers or commit hashes.
	versionedTag = regexp.MustCompile(`^([A-Za-z]*[-_]?|(?:[A-Za-z][A-Za-z\d]*[-_])+v?)(\d{1,9}(?:\.\d{1,9})+)((?:[-_+A-Za-z].*|\.(?:dev|post)\d+.*)?)$`)
	// buildTag matches Red Hat's tags such as 1-74 and 1-120.1684740828, with the same groups. A longer first number can be a year.
	buildTag = regexp.MustCompile(`^()(\d{1,2})(-(?:[1-9]\d{0,5}|1\d{9})(?:\.1\d{9})?)$`)
	// preRelease matches a marker such as -rc.1, b2 or -SNAPSHOT. Without a number, -dev is a variant that has a shell.
	preRelease = regexp.MustCompile(
		`(?i)(?:^[ab]\d+|(?:^|[-_.+])(?:(?:alpha|beta|rc|pre|preview|snapshot|nightly|canary|ea)(?:[-_.]?\d+)*|(?:dev\.?|m)\d+))($|[-_.+])`)
	// securityRelease matches the start of a suffix such as Grafana's -security-01 or Python's .post1. Such a release follows its version,
	// and precedes the next one.
	securityRelease = regexp.MustCompile(`^(?:-security-|\.post)(\d{1,3})($|[-_].*)`)
	// buildNumber matches the start of a suffix such as _7-jre or -1227.1726694542. Other long numbers than dates and times can be
	// commit hashes, and a dotted number is the version of another component.
	buildNumber = regexp.MustCompile(`^([-_])(\d{1,6}|20\d{6}(?:\d{4}|\d{6})?|1\d{9})(?:\.(1\d{9}))?($|[-_].*)`)
	// namedBuild matches a part of a suffix such as -build20260112, -build.7 or the date in -alpine-20260112.
	namedBuild = regexp.MustCompile(`^(?:(.*[-_.]build[-_.]?)(\d{1,6})|(.*[-_.](?:build|v)?)(20\d\d[01]\d[0-3]\d(?:\d{4}|\d{6})?))($|[-_].*)`)
	// timestamp matches a date and a time such as -20260105T0930Z, which then form one build number.
	timestamp = regexp.MustCompile(`^([-_]20\d{6})[-_T](\d{4}|\d{6})Z?\b`)
	// openShiftBuild matches the start of a suffix such as -202406131906.p0.g3a1c9f2.assembly.stream.el9. The number after the build time
	// describes the source, and changes between releases.
	openShiftBuild = regexp.MustCompile(`^(-20\d{10})\.p\d\b`)
	// commitHash matches a part of a suffix such as -a1b2c3d, -ga1b2c3d or -sha-a1b2c3d.
	commitHash = regexp.MustCompile(`([-_.]g?)[0-9a-f]{7,40}($|[-_.])`)
	// rebuildNumber matches the end of a suffix such as -debian-12-r9 or -ls275.
	rebuildNumber = regexp.MustCompile(`^(.*-(?:r|ls))(\d{1,9})$`)
	// buildID matches a commit hash, a date or a time.
	buildID = regexp.MustCompile(`[0-9a-f]{7}|20\d\d-\d\d-\d\d`)
)

// patchesInSecondPart maps the names of images whose second number counts patch releases to the first major version for which it does.
// The tags do not show this: postgres:16.4 and python:3.12 look alike.
var patchesInSecondPart = map[string]int{"postgres": 10, "postgresql": 10, "debian": 7}

// version is a parsed tag.
type version struct {
	// variant holds everything that must stay the same: the prefix, the number of parts, and the suffix without its counters and commit.
	variant string
	// prefix and suffix are the start and the end of variant.
	prefix, suffix string
	// numbers holds the dotted parts, the number of the security release or 0, and the numbers of the build and the rebuild if there are any.
	numbers []int
	// dotted is the number of dotted parts.
	dotted int
	// mayHaveVariantNumber is true if a hyphen and a number follow the dotted parts. That number can be a build, or the version of a runtime.
	mayHaveVariantNumber bool
	isPreRelease         bool
}

// parseVersion returns false for a tag that has no order, such as "latest", "16" or a commit hash. Only tags with the same variant are
// compared, so 1.27-alpine can follow 1.26-alpine, but 1.27, 1.27.1-alpine and v1.27-alpine cannot.
func parseVersion(tag string) (version, bool) {
	match := versionedTag.FindStringSubmatch(tag)
	if match == nil {
		match = buildTag.FindStringSubmatch(tag)
	}
	if match == nil || strings.Contains(tag, "#") { // no valid tag has that character, which would pass for a counter below
		return version{}, false
	}
	if startsWithCommit := commitHash.MatchString("-" + match[1]); startsWithCommit { // as in master-b6eac6c3-20260820.0955
		return version{}, false
	}

	// Each counter moves from the suffix to the numbers, and leaves a "#" behind. A commit leaves an "@". What remains is the variant.
	prefix, parts, suffix := match[1], strings.Split(match[2], "."), match[3]
	v := version{dotted: len(parts), isPreRelease: preRelease.MatchString(suffix)}
	if preRelease.MatchString(prefix) && !strings.ContainsAny(prefix, "0123456789") { // a100 and m1 are variants
		v.isPreRelease = true
		prefix = strings.TrimLeft(preRelease.ReplaceAllString(prefix, "$1"), "-_")
	}
	suffix = preRelease.ReplaceAllString(suffix, "$1")

	// An ordinary release has the number 0, so a security release has the same variant as the releases around it.
	if security := securityRelease.FindStringSubmatch(suffix); security != nil {
		parts, suffix = append(parts, security[1]), security[2]
	} else {
		parts = append(parts, "0")
	}

	suffix = timestamp.ReplaceAllString(suffix, "$1$2")
	suffix = openShiftBuild.ReplaceAllString(suffix, "$1-p")
	if build := buildNumber.FindStringSubmatch(suffix); build != nil {
		parts, suffix = append(parts, build[2], build[3]), build[1]+"#"+build[4]
		v.mayHaveVariantNumber = build[1] == "-" && len(build[2]) <= maxVariantDigits
	}
	if build := namedBuild.FindStringSubmatch(suffix); build != nil {
		parts = append(parts, build[2]+build[4])
		suffix = build[1] + build[3] + "#" + build[5]
	}
	if rebuild := rebuildNumber.FindStringSubmatch(suffix); rebuild != nil {
		parts, suffix = append(parts, rebuild[2]), rebuild[1]+"#"
	}
	v.prefix = prefix
	v.suffix = commitHash.ReplaceAllString(suffix, "$1@$2")
	v.variant = fmt.Sprint(prefix, "/", v.dotted, "/", v.suffix)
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

// build returns the first number after the release. v must have one, as it does if mayHaveVariantNumber is true.
func (v version) build() int { return v.numbers[v.dotted+1] }

// hasVariantNumber reports whether the number after v's dotted parts selects a variant, such as Node.js 22 in 4.0.13-22. Other versions
// then have the same number. A build counter can repeat too, but it starts at 0 or 1 for each version, so such a tag rules out a variant.
// others must have v's variant.
func (v version) hasVariantNumber(others map[string]version) bool {
	if !v.mayHaveVariantNumber || v.build() <= 1 {
		return false
	}
	isRepeated := false
	for _, other := range others {
		isSameVersion := slices.Equal(other.numbers[:v.dotted], v.numbers[:v.dotted])
		switch number := other.build(); {
		case isSameVersion && number <= 1:
			return false
		case !isSameVersion && number == v.build():
			isRepeated = true
		}
	}
	return isRepeated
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

// IsFloating reports whether image has a tag such as "7-alpine" or "stable", and a digest that shows whether the tag has moved.
func IsFloating(image candorv1alpha1.Artifact) bool {
	return image.Tag != "" && image.Digest != "" && !IsVersioned(image.Tag) && !buildID.MatchString(image.Tag)
}

// countFixedParts returns the number of leading dotted parts that an update within a scope must not change.
func (v version) countFixedParts(repository string, scope candorv1alpha1.UpdateScope) int {
	since, isListed := patchesInSecondPart[path.Base(repository)]
	hasNoMinor := isListed && v.numbers[0] >= since
	if hasNoMinor || scope == candorv1alpha1.UpdateScopeMinor {
		return 1
	}
	return min(v.dotted, 2)
}

// minCompleteList is the number of tags from which a list is unlikely to hold only those that were pulled through a cache.
const minCompleteList = 20

// ExplainPartialList returns a sentence if a registry's tags look like those of a pull-through cache, and otherwise an empty string.
// A team's own small repository looks the same, so only the advice draws a conclusion.
func ExplainPartialList(running string, tags []string) string {
	switch {
	case !slices.Contains(tags, running):
		return "The registry does not list the running tag, so it may omit newer ones too."
	case len(tags) == 1:
		return "The registry lists only the running tag."
	case len(tags) < minCompleteList:
		return fmt.Sprintf("The registry lists only %d tags.", len(tags))
	default:
		return ""
	}
}
