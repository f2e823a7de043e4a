// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Changes returns the images that a candidate replaces. For a tag, the running image comes first, followed by its companions.
// For a chart, they are the images that the version changes, which need not include the running one.
func Changes(running candorv1alpha1.Artifact, c candorv1alpha1.Candidate) []candorv1alpha1.ImageChange {
	if c.Chart != nil {
		return c.Chart.Images
	}
	proposed := running
	proposed.Tag = c.Tag
	proposed.Digest = c.Digest
	return append([]candorv1alpha1.ImageChange{{From: running, To: proposed}}, c.Companions...)
}

// replacesImage reports whether c's verdict is about a running image.
func replacesImage(c *candorv1alpha1.Candidate, running candorv1alpha1.Artifact) bool {
	return slices.ContainsFunc(Changes(running, *c), func(change candorv1alpha1.ImageChange) bool { return change.From == running })
}

// KindOf returns the kind of u's most recent search, or an empty string before the first one.
func KindOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.SearchKind {
	if u.Status.RegistryCheck == nil {
		return ""
	}
	return u.Status.RegistryCheck.Kind
}

// KeepVerdict returns the candidate from an earlier search with the chart from the latest one, which changes the same images. The message
// of a gain describes the chart, so it is written again.
func KeepVerdict(earlier candorv1alpha1.Candidate, chart *candorv1alpha1.ChartUpdate) candorv1alpha1.Candidate {
	earlier.Chart = chart
	if earlier.Verdict.IsGain() {
		earlier.Message = describeGain(&earlier)
	}
	return earlier
}

// ReleaseOf returns the chart of u's first candidate, or nil if u has no candidates or they are tags. It is therefore nil for a
// release that consists of companions, which IsInRelease covers too.
func ReleaseOf(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ChartUpdate {
	if len(u.Status.Candidates) == 0 {
		return nil
	}
	return u.Status.Candidates[0].Chart
}

// IsInRelease reports whether u's candidates can replace other images too.
func IsInRelease(u *candorv1alpha1.ImageUpdate) bool {
	return ReleaseOf(u) != nil || len(CouplingOf(u).Companions) > 0
}

// SharesRelease reports whether one edit updates two ImageUpdates of a namespace from the same version. If either has no chart
// candidates, each must list the other's image as a companion, and their origins must not be known to differ.
func SharesRelease(u, other *candorv1alpha1.ImageUpdate) bool {
	own, theirs := ReleaseOf(u), ReleaseOf(other)
	if own == nil || theirs == nil {
		return !hasOtherOrigin(u, other) && isCompanion(u, other.Spec.Image) && isCompanion(other, u.Spec.Image)
	}
	return own.Release == theirs.Release && own.CurrentVersion == theirs.CurrentVersion
}

// LacksImageOf reports whether the offer of another ImageUpdate of the release replaces an image that u's candidate for the same version
// omits. That happens if the chart passes the image as an argument, and its first report has arrived after u's search.
func LacksImageOf(u, member *candorv1alpha1.ImageUpdate) bool {
	offer := member.Status.Offer()
	return offer != nil && slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.Version() == offer.Version() && !replacesImage(&c, member.Spec.Image)
	})
}
