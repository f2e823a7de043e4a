// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// release is a version with the image that it gives an ImageUpdate's containers. The tag is empty if only the digest is known.
type release struct{ tag, digest, chartVersion string }

func releaseOf(r *candorv1alpha1.Rollout) release { return release{r.Tag, r.Digest, r.ChartVersion} }

func releaseOfCandidate(c *candorv1alpha1.Candidate) release {
	if c.Chart != nil {
		return release{c.Tag, c.Digest, c.Chart.Version}
	}
	return release{c.Tag, c.Digest, ""}
}

// isSame ignores the tag, because a record is about a digest.
func (r release) isSame(other release) bool {
	return r.digest == other.digest && r.chartVersion == other.chartVersion
}

// findMerged returns the release of u's merged pull request. The boolean is false if there is none, or if it keeps u's image.
func findMerged(u *candorv1alpha1.ImageUpdate) (release, bool) {
	pr := u.Status.PullRequest
	if pr == nil || pr.State != candorv1alpha1.PullRequestMerged {
		return release{}, false
	}

	merged := release{tag: pr.Tag, digest: pr.Digest}
	if imageupdate.KindOf(u) == candorv1alpha1.SearchChart { // a chart loses its candidates once the upgrade has begun
		merged = release{digest: pr.Digest, chartVersion: pr.Tag}
	}
	if c := imageupdate.FindVersion(u, pr.Tag); c != nil && c.Digest == pr.Digest {
		merged = releaseOfCandidate(c)
	}
	return merged, isNewImage(u, merged)
}

func isNewImage(u *candorv1alpha1.ImageUpdate, r release) bool {
	return r.digest != "" && r.digest != imageupdate.NoDigest && r.digest != u.Spec.Image.Digest
}

// listReleases returns what a Pod may have instead of u's image. Several versions of a chart can have the same image, so the likeliest
// release comes first.
func listReleases(u *candorv1alpha1.ImageUpdate) []release {
	var current, proposed, ended []release
	if merged, isMerged := findMerged(u); isMerged {
		current = append(current, merged)
	}
	for i := range u.Status.Rollouts {
		if r := &u.Status.Rollouts[i]; r.EndTime.IsZero() {
			current = append(current, releaseOf(r))
		} else {
			ended = append(ended, releaseOf(r))
		}
	}

	if offer := u.Status.Offer(); offer != nil {
		proposed = append(proposed, releaseOfCandidate(offer))
	}
	for i := range u.Status.Candidates {
		proposed = append(proposed, releaseOfCandidate(&u.Status.Candidates[i]))
	}

	return slices.DeleteFunc(slices.Concat(current, proposed, ended), func(r release) bool { return !isNewImage(u, r) })
}

// identify returns the release that a Pod has. The boolean is false if the Pod has the running image, or one that is no candidate.
func identify(p Pod, running candorv1alpha1.Artifact, releases []release) (release, bool) {
	if i := slices.IndexFunc(releases, func(r release) bool { return r.digest == p.digest }); i >= 0 {
		return releases[i], true
	}

	// A node reports no digest before the pull, and can report another one than the registry, as for a mirror. The tag then decides.
	hasRunningImage := p.tag == running.Tag || (p.digest != "" && p.digest == running.Digest)
	i := slices.IndexFunc(releases, func(r release) bool { return r.tag == p.tag })
	if i < 0 || p.tag == "" || p.isPinned || hasRunningImage {
		return release{}, false
	}
	return releases[i], true
}
