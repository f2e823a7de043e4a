// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ChooseFor returns u's proposal. others holds the other ImageUpdates of the release, which share their pull request with u. The
// result is nil if the best version for the release does not change u's image.
func ChooseFor(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	best := Choose(&withSharedPullRequest(u, others).Status)
	replacesOwn := func(change candorv1alpha1.ImageChange) bool { return change.From == u.Spec.Image }
	if best == nil || !slices.ContainsFunc(Changes(u.Spec.Image, *best), replacesOwn) {
		return nil
	}
	return best
}

// withSharedPullRequest returns a shallow copy of u that has the pinned and the declined versions of the whole release. A tag that
// needs new CRDs counts as declined.
func withSharedPullRequest(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	shared, pr := *u, ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{})
	shared.Status.PullRequest = &pr
	for _, other := range others {
		theirs := other.Status.PullRequest
		if theirs == nil {
			continue
		}
		pr.DeclinedTags = slices.Concat(pr.DeclinedTags, theirs.DeclinedTags)
		if PinnedTag(&shared.Status) == "" && PinnedTag(&other.Status) != "" {
			pr.State, pr.Tag = theirs.State, theirs.Tag
		}
	}
	for _, c := range u.Status.Candidates {
		if NeedsNewCRDs(u, c.Tag) {
			pr.DeclinedTags = slices.Concat(pr.DeclinedTags, []string{c.Tag})
		}
	}
	if pr.State == candorv1alpha1.PullRequestMerged && NeedsNewCRDs(u, pr.Tag) { // such a tag has no edit, which would show a revert
		pr.State = ""
	}
	return &shared
}

// Choose returns the proposal for a status whose candidates all have verdicts. Among equally good candidates, the first one wins.
func Choose(status *candorv1alpha1.ImageUpdateStatus) *candorv1alpha1.Candidate {
	better := listBetter(status)
	if i := slices.IndexFunc(better, func(c *candorv1alpha1.Candidate) bool { return c.Version() == PinnedTag(status) }); i >= 0 {
		pinned := better[i]
		better = slices.DeleteFunc(better, func(c *candorv1alpha1.Candidate) bool { return isDeclined(status, c) || !Supersedes(c, pinned) })
		if len(better) == 0 || !status.PullRequest.IsOpen() {
			return pinned.DeepCopy()
		}
	}
	if len(better) == 0 {
		return nil
	}
	byBenefit := func(a, b *candorv1alpha1.Candidate) int {
		return slices.Compare(benefit(status, a), benefit(status, b))
	}
	return slices.MaxFunc(better, byBenefit).DeepCopy()
}

// listBetter returns the candidates that a scan supports. A failed scan must not close a pull request, so the pinned candidate then keeps
// its previous verdict.
func listBetter(status *candorv1alpha1.ImageUpdateStatus) []*candorv1alpha1.Candidate {
	var better []*candorv1alpha1.Candidate
	for i := range status.Candidates {
		c := &status.Candidates[i]
		isInconclusive := c.Verdict == candorv1alpha1.VerdictUnknown && c.Reason != candorv1alpha1.UnknownEndOfLife
		switch {
		case c.Verdict == candorv1alpha1.VerdictBetter:
			better = append(better, c)
		case isInconclusive && c.Version() == PinnedTag(status) && IsSame(c, status.Proposal):
			better = append(better, status.Proposal)
		}
	}
	return better
}

// IsSame reports whether other, which can be nil, has the same version and images as c.
func IsSame(c, other *candorv1alpha1.Candidate) bool {
	var running candorv1alpha1.Artifact
	return other != nil && c.Version() == other.Version() && slices.Equal(Changes(running, *c), Changes(running, *other))
}

// Supersedes reports whether c removes more exploited vulnerabilities than other, or as many and more CRITICAL ones. Only that is worth
// another review.
func Supersedes(c, other *candorv1alpha1.Candidate) bool {
	var none candorv1alpha1.VulnerabilitySet
	a, b := ptr.Deref(c.Removed, none), ptr.Deref(other.Removed, none)
	return cmp.Or(cmp.Compare(a.Exploited, b.Exploited), cmp.Compare(a.BySeverity.Critical, b.BySeverity.Critical)) > 0
}

// PinnedTag returns the tag or chart version whose pull request is open or merged, or an empty string.
func PinnedTag(status *candorv1alpha1.ImageUpdateStatus) string {
	pr := status.PullRequest
	isMerged := pr != nil && pr.State == candorv1alpha1.PullRequestMerged
	if pr.IsOpen() || isMerged {
		return pr.Tag
	}
	return ""
}

// isDeclined reports whether c can get no pull request.
func isDeclined(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) bool {
	return status.PullRequest != nil && slices.Contains(status.PullRequest.DeclinedTags, c.Version())
}

// benefit returns a key for sorting. A declined candidate comes last.
func benefit(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) []int32 {
	removed, added, penalty := c.Removed.BySeverity, c.Added.BySeverity, int32(0)
	if isDeclined(status, c) {
		penalty = -1
	}
	return []int32{
		penalty, c.Removed.Exploited, removed.Critical - added.Critical, removed.High - added.High, removed.Medium - added.Medium,
		c.Removed.Total - c.Added.Total,
	}
}
