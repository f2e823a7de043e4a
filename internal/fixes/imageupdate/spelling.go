// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// A candidate is spelled like the running tag. A tag of the same family differs from it in a "v", in the number of dotted parts, or in the
// numbers of its suffix, which are called components. That can be a new habit of the publisher, but also another base image or runtime, so
// such a tag is never scanned or proposed. The advice names it.

var (
	// suffixNumber matches the version of a component, as in -alpine3.19. It also matches an architecture, whose digits are no version.
	suffixNumber = regexp.MustCompile(`arm[\dv]+|\d{1,9}(?:\.\d{1,9})*`)
	// trailingCounter matches the end of a suffix such as -debian-s3-1.2, whose last number can count the builds of one version.
	trailingCounter = regexp.MustCompile(`-\d+\.\d+$`)
	// versionMark matches the end of a prefix such as v or openshift-v.
	versionMark = regexp.MustCompile(`(^|[-_])[vV]$`)
)

// paddedParts is the number of dotted parts up to which tags of different lengths are compared.
const paddedParts = 5

// relative is a tag in a form that can be compared with the other tags of its family.
type relative struct {
	version
	name, family string
	components   []int
	// release holds the dotted parts, padded with zeros, and the number of the security release. builds holds the numbers after that.
	release, builds []int
}

// parseRelative returns false for a tag that has no order.
func parseRelative(tag string) (relative, bool) {
	v, isVersioned := parseVersion(tag)
	if !isVersioned || v.dotted > paddedParts {
		return relative{}, false
	}

	r := relative{version: v, name: tag, builds: v.numbers[v.dotted+1:]}
	r.release = slices.Concat(v.numbers[:v.dotted], make([]int, paddedParts-v.dotted), v.numbers[v.dotted:v.dotted+1])

	masked := suffixNumber.ReplaceAllStringFunc(v.suffix, func(match string) string {
		if strings.HasPrefix(match, "arm") {
			return match
		}
		for part := range strings.SplitSeq(match, ".") {
			number, _ := strconv.Atoi(part)
			r.components = append(r.components, number)
		}
		return "*"
	})
	if v.mayHaveVariantNumber {
		r.components = append(r.components, v.build())
	}

	// Red Hat's tags such as 1-74 have a single number, which is not the major version of a dotted tag.
	r.family = fmt.Sprint(versionMark.ReplaceAllString(v.prefix, "$1"), "/", v.dotted == 1, "/", masked)
	return r, true
}

// follows reports whether the release r comes after other, whatever their components.
func (r relative) follows(other relative) bool {
	order := cmp.Or(slices.Compare(r.release, other.release), slices.Compare(r.builds, other.builds))
	if order == 0 {
		return other.isPreRelease
	}
	return order > 0
}

// hasRestartedCounter reports whether r's components are lower than those of base only in a counter that r's release began at 0.
func (r relative) hasRestartedCounter(base relative, family []relative) bool {
	if !trailingCounter.MatchString(base.suffix) || base.mayHaveVariantNumber || len(r.components) != len(base.components) {
		return false
	}

	last := len(base.components) - 1
	start := append(slices.Clone(base.components[:last]), 0)
	hasStart := slices.ContainsFunc(family, func(other relative) bool {
		return slices.Equal(other.release, r.release) && slices.Equal(other.components, start)
	})
	return hasStart && slices.Equal(r.components[:last], base.components[:last])
}

// NewerVariant returns a newer release in the family of image's tag that is no candidate, or an empty string. That is the newest one within
// the scope, or else the last one of the nearest series beyond it. The running spelling wins if it has an equally new release, unless the
// other tag has higher components, as 1.2.3-alpine3.20 has for 1.2.3-alpine3.19.
func NewerVariant(image candorv1alpha1.Artifact, tags []string, scope candorv1alpha1.UpdateScope) string {
	base, isVersioned := parseRelative(image.Tag)
	if !isVersioned {
		return ""
	}

	fixedParts := base.countFixedParts(image.Repository, scope)
	isInScope := func(r relative) bool { return slices.Equal(r.release[:fixedParts], base.release[:fixedParts]) }

	// newestWithin and newest are the last releases that have the running spelling, within the scope and overall.
	newestWithin, newest := base, base
	isCandidate := map[string]bool{}
	for _, tag := range slices.Backward(listNewer(image, tags)) {
		isCandidate[tag.name] = true
		newest, _ = parseRelative(tag.name)
		if isInScope(newest) {
			newestWithin = newest
		}
	}

	var family []relative
	for _, tag := range tags {
		if r, _ := parseRelative(tag); r.family == base.family && !r.isPreRelease && !isCandidate[tag] {
			family = append(family, r)
		}
	}

	var within, beyond []relative
	for _, r := range family {
		switch order := slices.Compare(r.components, base.components); {
		case slices.Compare(r.release, base.release) < 0:
			// An older version is no fix, whatever its components.
		case order < 0 && !r.hasRestartedCounter(base, family):
			// The tag has an older base image or runtime.
		case isInScope(r) && order > 0:
			within = append(within, r)
		case isInScope(r) && order < 0 && slices.Equal(r.release, base.release):
			// The tag is an earlier build of the running version.
		case isInScope(r) && r.follows(newestWithin):
			within = append(within, r)
		case !isInScope(r) && r.follows(newest) && r.release[0] <= base.release[0]+1:
			// A far higher number is probably a year from another scheme, and no build date will rule it out.
			beyond = append(beyond, r)
		}
	}

	switch {
	case len(within) > 0:
		return slices.MaxFunc(within, compareRelatives).name
	case len(beyond) > 0:
		nearest := slices.MinFunc(beyond, compareRelatives).release[:2]
		beyond = slices.DeleteFunc(beyond, func(r relative) bool { return !slices.Equal(r.release[:2], nearest) })
		return slices.MaxFunc(beyond, compareRelatives).name
	default:
		return ""
	}
}

// compareRelatives orders tags by their release, their components and their build. Among equal ones, the most specific tag is the last.
func compareRelatives(a, b relative) int {
	return cmp.Or(
		slices.Compare(a.release, b.release), slices.Compare(a.components, b.components), slices.Compare(a.builds, b.builds),
		cmp.Compare(a.dotted, b.dotted), cmp.Compare(a.name, b.name))
}

// isNearerVariant reports whether a result of NewerVariant is an earlier release than the tag later.
func isNearerVariant(variant, later string) bool {
	v, isVersioned := parseRelative(variant)
	other, _ := parseRelative(later)
	return isVersioned && slices.Compare(v.release, other.release) < 0
}
