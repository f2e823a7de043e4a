// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"math"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// newerTag is a release that follows the running tag, and has the same variant.
type newerTag struct {
	name    string
	numbers []int
	kind    UpdateType
	// series holds the numbers that the release shares with its patches.
	series []int
}

// listNewer returns the releases from newest to oldest, whatever the scope.
func listNewer(image candorv1alpha1.Artifact, tags []string) []newerTag {
	base, isVersioned := parseVersion(image.Tag)
	if !isVersioned {
		return nil
	}

	related := map[string]version{}
	for _, tag := range tags {
		if v, _ := parseVersion(tag); v.variant == base.variant {
			related[tag] = v
		}
	}

	var newer []newerTag
	// A number after the dotted parts can select a runtime, as 22 does in 4.0.13-22. An update must then keep it.
	hasVariantNumber := base.hasVariantNumber(related)
	for tag, v := range related {
		isOtherVariant := hasVariantNumber && v.build() != base.build()
		if v.isNewerRelease(base) && !isOtherVariant {
			series := v.series(image.Repository)
			newer = append(newer, newerTag{tag, v.numbers, compareSeries(base.series(image.Repository), series), series})
		}
	}

	slices.SortFunc(newer, func(a, b newerTag) int {
		return cmp.Or(slices.Compare(b.numbers, a.numbers), cmp.Compare(a.name, b.name))
	})
	return newer
}

// series returns the major version, followed by the minor version if the repository has any.
func (v version) series(repository string) []int {
	return v.numbers[:v.countFixedParts(repository, candorv1alpha1.UpdateScopePatch)]
}

// NewerTags returns all releases that are newer than image's tag, have the same variant, and are within the scope. Pre-releases are
// omitted. The newest patch of the running minor version comes first, then that of the next one, and then the other tags from newest to
// oldest. The last release of the second newest minor version moves up into the first MaxTags, so that patches cannot displace it.
//
// The search reorders the result with PreferPatches, moves the pinned tag to the front, and keeps MaxTags
// candidates. Their order guides PlanScan and breaks ties, except that ChooseFor prefers the nearest of equally good minor versions.
// Package chartupdate selects the versions of a chart.
func NewerTags(image candorv1alpha1.Artifact, tags []string, scope candorv1alpha1.UpdateScope) []string {
	within := slices.DeleteFunc(listNewer(image, tags), func(tag newerTag) bool { return !tag.kind.isWithin(scope) })

	var names []string
	for _, tag := range within {
		names = append(names, tag.name)
	}

	// The loop goes from the newest series to the oldest, so nextMinor ends as the nearest one.
	var patch, nextMinor, secondNewest string
	for i, tag := range listLastReleases(within) {
		if tag.kind == UpdatePatch {
			patch = tag.name
			continue
		}

		nextMinor = tag.name
		if i == 1 {
			secondNewest = tag.name
		}
	}

	names = MoveToFront(MoveToFront(names, nextMinor), patch)
	return KeepWithin(names, MaxTags, func(name string) bool { return name == secondNewest })
}

// sortNearestMinorFirst returns u's candidates for other minor versions in ascending order, followed by the rest.
func sortNearestMinorFirst(u *candorv1alpha1.ImageUpdate) []candorv1alpha1.Candidate {
	minorOf := func(c candorv1alpha1.Candidate) int {
		if distanceOf(u, c.Tag) != UpdateMinor {
			return math.MaxInt
		}
		v, _ := parseVersion(c.Tag)
		return v.numbers[1]
	}
	return slices.SortedStableFunc(slices.Values(u.Status.Candidates), func(a, b candorv1alpha1.Candidate) int { return cmp.Compare(minorOf(a), minorOf(b)) })
}

// MoveToFront returns versions with the given one first, if it is among them.
func MoveToFront(versions []string, first string) []string {
	return KeepWithin(versions, 1, func(version string) bool { return version == first })
}

// LaterTags returns releases beyond the scope, for the advice: the nearest one, the newest one of the running major version, and the
// newest of all. Each is the last one of its series, and none is in status.endedTags. In another major version, the last series counts
// as the nearest (see listNearSeries), so 4.17.1 leads to 5.2.0 rather than 5.0.6.
//
// If the newest is far older, it stays in the result, so that the status keeps its date, but the next one joins it.
func LaterTags(u *candorv1alpha1.ImageUpdate, tags []string, scope candorv1alpha1.UpdateScope) []string {
	beyond := slices.DeleteFunc(listNewer(u.Spec.Image, tags), func(tag newerTag) bool { return tag.kind.isWithin(scope) })
	last := listLastReleases(beyond)
	isEnded := func(tag newerTag) bool { return slices.Contains(u.Status.EndedTags, tag.name) }

	var later []string
	add := func(tag newerTag) {
		if !isEnded(tag) && !slices.Contains(later, tag.name) {
			later = append(later, tag.name)
		}
	}

	if near := slices.DeleteFunc(listNearSeries(last), isEnded); len(near) > 0 {
		add(near[0])
	}
	if i := slices.IndexFunc(last, func(tag newerTag) bool { return tag.kind != UpdateMajor }); i >= 0 {
		add(last[i])
	}
	// A stray old tag can have the highest number. The loop then continues, and skips the other series of that tag's major version.
	for _, tag := range slices.CompactFunc(last, isSameLaterMajor) {
		add(tag)
		if known := FindVersion(u, tag.name); known == nil || !IsFarOlder(*known) {
			break
		}
	}
	return later
}

func isSameLaterMajor(a, b newerTag) bool { return a.kind == UpdateMajor && a.series[0] == b.series[0] }
