// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// maxVersionLength is the length of the longest tag.
const maxVersionLength = 128

// Version is one version of a chart.
type Version struct {
	Version string `json:"version" yaml:"version"`
	// Digest identifies the contents. It is empty if the repository lists none.
	Digest string `json:"digest" yaml:"digest"`
	// KubeVersion is the range of supported Kubernetes versions.
	KubeVersion string `json:"kubeVersion" yaml:"kubeVersion"`
	Deprecated  bool   `json:"deprecated" yaml:"deprecated"`
	// URLs holds the addresses of the archive, as in an index.
	URLs []string `json:"urls" yaml:"urls"`
}

// IsExact reports whether a selector is one version instead of a range. Helm treats 1.2 as 1.2.x.
func IsExact(selector string) bool {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(selector, "v"))
	return err == nil
}

// IsSame reports whether two strings are the same version, with or without a leading v and build metadata.
func IsSame(a, b string) bool {
	if a == b {
		return true
	}
	x, errX := semver.NewVersion(a)
	y, errY := semver.NewVersion(b)
	return errX == nil && errY == nil && x.Equal(y)
}

// Supports reports whether the chart can be installed on a version of Kubernetes, such as v1.34.3-eks-1. As in Helm, an invalid range
// matches no version, and the suffix of a distribution does not make the version a pre-release.
func (v Version) Supports(kubernetes string) bool {
	if v.KubeVersion == "" {
		return true
	}
	supported, rangeErr := semver.NewConstraint(v.KubeVersion)
	running, err := semver.NewVersion(kubernetes)
	return rangeErr == nil && err == nil && supported.Check(semver.New(running.Major(), running.Minor(), running.Patch(), "", ""))
}

// selectVersion follows Helm: the same text wins, and otherwise the highest version in the range.
func selectVersion(versions []Version, selector string) (Version, bool) {
	if i := slices.IndexFunc(versions, func(v Version) bool { return v.Version == selector }); i >= 0 {
		return versions[i], true
	}
	if selector == "" {
		selector = "*"
	}
	allowed, err := semver.NewConstraint(selector)
	if err != nil {
		return Version{}, false
	}
	matching := newestFirst(versions, allowed.Check)
	if len(matching) == 0 {
		return Version{}, false
	}
	return matching[0], true
}

// newestFirst returns the valid versions that keep accepts, each once.
func newestFirst(versions []Version, keep func(*semver.Version) bool) []Version {
	var kept []Version
	parsed := map[string]*semver.Version{}
	for _, v := range versions {
		if number, err := semver.NewVersion(v.Version); err == nil && keep(number) {
			kept, parsed[v.Version] = append(kept, v), number
		}
	}
	slices.SortStableFunc(kept, func(a, b Version) int { return parsed[b.Version].Compare(parsed[a.Version]) })
	return slices.CompactFunc(kept, func(a, b Version) bool { return parsed[a.Version].Equal(parsed[b.Version]) })
}
