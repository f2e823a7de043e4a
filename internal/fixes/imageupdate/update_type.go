// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"

	"github.com/Masterminds/semver/v3"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// UpdateType is the largest part of a version that an update changes.
type UpdateType string

// Types of update. A new year in a calendar version is a major update, and 0.16 to 0.17 is a minor one.
const (
	UpdateDigest UpdateType = "Digest"
	UpdatePatch  UpdateType = "Patch"
	UpdateMinor  UpdateType = "Minor"
	UpdateMajor  UpdateType = "Major"
)

// majorOnlyTag matches a moving tag such as 16 or 7-alpine, which charts set too.
var majorOnlyTag = regexp.MustCompile(`^v?(\d{1,2})(?:-[a-z].*)?$`)

// TypeOf returns the type of the update to c. A chart's number can understate what happens to the application, so its images count too.
// The largest change wins. The result is only displayed: the scope is checked with distanceOf, which ignores a chart's images.
func TypeOf(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) UpdateType {
	var types []UpdateType
	switch {
	case c.Chart != nil:
		types = append(types, compareSeries(seriesOfChart(c.Chart.CurrentVersion), seriesOfChart(c.Chart.Version)))
	case c.Tag == u.Spec.Image.Tag:
		return UpdateDigest
	}
	for _, change := range Changes(RunningImage(u), *c) {
		types = append(types, typeOfChange(change))
	}

	switch {
	case slices.Contains(types, UpdateMajor):
		return UpdateMajor
	case slices.Contains(types, UpdateMinor):
		return UpdateMinor
	default:
		return UpdatePatch
	}
}

// IsWithin reports whether the update to c is certainly no larger than a scope, which defaults to Patch. A new digest for a tag such as
// 7-alpine can be a minor version.
func IsWithin(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, scope candorv1alpha1.UpdateScope) bool {
	switch kind := TypeOf(u, c); {
	case kind == UpdateMajor:
		return false
	case kind == UpdateMinor, kind == UpdateDigest && majorOnlyTag.MatchString(c.Tag):
		return scope == candorv1alpha1.UpdateScopeMinor
	default:
		return true
	}
}

// ListMajorChanges returns the images that get another major version with a version of a chart. c can be nil.
func ListMajorChanges(c *candorv1alpha1.Candidate) []candorv1alpha1.ImageChange {
	if c == nil || c.Chart == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Chart.Images), func(change candorv1alpha1.ImageChange) bool { return typeOfChange(change) != UpdateMajor })
}

// NameMajorChanges returns a phrase such as "vault from 1.21.2 to 2.0.2", or an empty string. c can be nil.
func NameMajorChanges(c *candorv1alpha1.Candidate) string {
	var names []string
	for _, change := range ListMajorChanges(c) {
		names = append(names, fmt.Sprintf("%.60s from %.60s to %.60s", path.Base(change.To.Repository), change.From.Tag, change.To.Tag))
	}
	return nameFirst(names)
}

// NameSkippedMinors returns a phrase such as "between 1.25 and 1.29", or an empty string if an image skips no minor version. It names only
// the ends, because a publisher need not use each number.
func NameSkippedMinors(change candorv1alpha1.ImageChange) string {
	from := seriesOfImage(change.From)
	to := seriesOfImage(change.To)
	if !skipsMinor(from, to) {
		return ""
	}
	return fmt.Sprintf("between %d.%d and %d.%d", from[0], from[1], to[0], to[1])
}

func skipsMinor(from, to []int) bool {
	return compareSeries(from, to) == UpdateMinor && to[1] > from[1]+1
}

// IsOtherMajor reports whether a tag or chart version has another major version than the running one.
func IsOtherMajor(u *candorv1alpha1.ImageUpdate, version string) bool {
	return distanceOf(u, version) == UpdateMajor
}

// distanceOf compares only the number of a tag or chart version with the running one. It never returns UpdateDigest, and a
// tag that is no newer release, such as the running tag, is UpdatePatch.
func distanceOf(u *candorv1alpha1.ImageUpdate, version string) UpdateType {
	if name, running := RunningChart(u); name != "" {
		return compareSeries(seriesOfChart(running), seriesOfChart(version))
	}
	if newer := listNewer(RunningImage(u), []string{version}); len(newer) > 0 {
		return newer[0].kind
	}
	return UpdatePatch
}

// typeOfChange returns the type of one image's update. A change between tags without an order is Minor, because its size is unknown, and
// teams review patches least.
func typeOfChange(change candorv1alpha1.ImageChange) UpdateType {
	from := seriesOfImage(change.From)
	to := seriesOfImage(change.To)
	if hasNoOrder := from == nil || to == nil; hasNoOrder && change.From.Tag != change.To.Tag {
		return UpdateMinor
	}
	return compareSeries(from, to)
}

// compareSeries compares as many of the major and the minor version as both sides have.
func compareSeries(from, to []int) UpdateType {
	switch shared := min(len(from), len(to)); {
	case shared > 0 && from[0] != to[0]:
		return UpdateMajor
	case shared > 1 && from[1] != to[1]:
		return UpdateMinor
	default:
		return UpdatePatch
	}
}

// seriesOfImage returns the major and the minor version, or nil for a tag that is no version. It returns only the major version for a
// tag such as 7-alpine, and for an image such as postgres:16.4, whose second number counts patches.
func seriesOfImage(image candorv1alpha1.Artifact) []int {
	if v, isVersioned := parseVersion(image.Tag); isVersioned {
		return v.series(image.Repository)
	}
	if match := majorOnlyTag.FindStringSubmatch(image.Tag); match != nil {
		major, _ := strconv.Atoi(match[1])
		return []int{major}
	}
	return nil
}

// seriesOfChart returns 0.0 for a version that is not valid.
func seriesOfChart(version string) []int {
	v, err := semver.NewVersion(version)
	if err != nil {
		return []int{0, 0}
	}
	return []int{int(v.Major()), int(v.Minor())}
}
