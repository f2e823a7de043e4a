// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"path"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// An ignored image keeps its Findings and its ImageUpdate, but gets no candidate scan and no offer, even for an exploit. The Ready
// condition has the reason ImageIgnored. The controller calls IgnoresImage before the search, and IgnoredInRelease after it.

// IgnoresImage reports whether fixes.rules.ignore lists an image. As in a Suppression, the list can omit the registry. The tag plays
// no part in the match.
func (s *Settings) IgnoresImage(image candorv1alpha1.Artifact) bool {
	if s.Rules == nil {
		return false
	}
	names := []string{path.Join(image.Registry, image.Repository), image.Repository}
	// Users write an image from Docker Hub in several ways, such as nginx, docker.io/nginx and docker.io/library/nginx.
	if imagename.IsDockerHub(image.Registry) {
		short := strings.TrimPrefix(image.Repository, "library/")
		names = append(names, "docker.io/"+image.Repository, short, "docker.io/"+short)
	}
	return slices.ContainsFunc(names, s.ignores)
}

// IgnoredInRelease returns a phrase for the chart or image that fixes.rules.ignore lists and that u's candidates would change, or an
// empty string. One match makes all of u ignored, and not only that candidate. A chart version beyond the next minor version is
// an exception: unless another pull request sets it, the search rejects only that version, which then lists no images.
func (s *Settings) IgnoredInRelease(u *candorv1alpha1.ImageUpdate) string {
	if chart := ReleaseOf(u); chart != nil && s.ignores(chart.Name) {
		return "the chart " + chart.Name
	}

	for _, c := range WithMergeable(u).Status.Candidates {
		for _, change := range c.Companions {
			if s.IgnoresImage(change.From) {
				return DescribeImage(change.From) + ", which gets its tag from the same value in Git"
			}
		}
		if c.Chart == nil {
			continue
		}
		if slices.Contains(OtherVersions(&u.Status), c.Version()) && distanceOf(u, c.Version()) != UpdatePatch {
			continue // an ignored image in another pull request's larger update must not prevent Candor's own, smaller one
		}
		for _, change := range c.Chart.Images {
			if s.IgnoresImage(change.From) {
				return DescribeImage(change.From) + ", which the chart would change"
			}
		}
	}
	return ""
}

func (s *Settings) ignores(name string) bool {
	return s.Rules != nil && slices.ContainsFunc(s.Rules.Ignore, func(entry string) bool { return MatchesPath(entry, strings.Split(name, "/")) })
}

// MatchesPath reports whether a path's segments match a pattern, in which a final ** stands for one or more segments. It ignores case.
// A * matches only within one segment. Package pullrequest also uses it for Git repositories, so it drops a pattern's final ".git".
func MatchesPath(entryPath string, segments []string) bool {
	pattern := strings.Split(strings.TrimSuffix(strings.Trim(strings.ToLower(entryPath), "/"), ".git"), "/")
	if last := len(pattern) - 1; pattern[last] == "**" && len(segments) > last {
		pattern, segments = pattern[:last], segments[:last]
	}
	return slices.EqualFunc(pattern, segments, func(p, segment string) bool {
		isMatch, _ := path.Match(p, strings.ToLower(segment))
		return isMatch
	})
}
