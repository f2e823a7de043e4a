// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ChooseFor returns u's proposal. others holds the other ImageUpdates of a chart's release, which share their pull request with u. The
// result is nil if the best version for the release does not change u's image.
func ChooseFor(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if ReleaseOf(u) == nil {
		return Choose(&u.Status)
	}
	shared := candorv1alpha1.ImageUpdateStatus{Candidates: u.Status.Candidates, PullRequest: &candorv1alpha1.PullRequestStatus{}}
	for _, member := range append([]*candorv1alpha1.ImageUpdate{u}, others...) {
		status := &member.Status
		if status.PullRequest == nil {
			continue
		}
		shared.PullRequest.DeclinedTags = append(shared.PullRequest.DeclinedTags, status.PullRequest.DeclinedTags...)
		if PinnedTag(status) != "" && status.Proposal.Chart != nil && shared.Proposal == nil {
			shared.Proposal, shared.PullRequest.State = status.Proposal, status.PullRequest.State
		}
	}
	// Choose recognizes the pinned candidate by its digest, which differs between the ImageUpdates of a release.
	for _, c := range u.Status.Candidates {
		if p := shared.Proposal; p != nil && c.Version() == p.Version() && slices.Equal(c.Chart.Images, p.Chart.Images) {
			shared.Proposal = p.DeepCopy()
			shared.Proposal.Digest = c.Digest
		}
	}
	best := Choose(&shared)
	if best != nil && best == shared.Proposal { // a scan has failed, and the pull request stays
		best = u.Status.Proposal
	}
	if best == nil || best.Chart == nil {
		return nil
	}
	if !slices.ContainsFunc(best.Chart.Images, func(change candorv1alpha1.ImageChange) bool { return change.From == u.Spec.Image }) {
		return nil
	}
	return best
}

// Choose returns the proposal for a status whose candidates all have verdicts. Among equally good candidates, the first one wins.
func Choose(status *candorv1alpha1.ImageUpdateStatus) *candorv1alpha1.Candidate {
	var best *candorv1alpha1.Candidate
	for i := range status.Candidates {
		c := &status.Candidates[i]
		if c.Version() == PinnedTag(status) {
			// A failed scan must not close the pull request, unless the tag now refers to an image that was never scanned.
			isInconclusive := c.Verdict == candorv1alpha1.VerdictUnknown && c.Reason != candorv1alpha1.UnknownEndOfLife
			if isInconclusive && c.Digest == status.Proposal.Digest {
				return status.Proposal
			} else if c.Verdict == candorv1alpha1.VerdictBetter {
				return c.DeepCopy()
			}
		}
		if c.Verdict == candorv1alpha1.VerdictBetter && (best == nil || slices.Compare(benefit(status, c), benefit(status, best)) > 0) {
			best = c
		}
	}
	return best.DeepCopy()
}

// PinnedTag returns the proposed tag or chart version if its pull request is open or merged. A newer tag is no reason to replace that pull request.
func PinnedTag(status *candorv1alpha1.ImageUpdateStatus) string {
	pr := status.PullRequest
	if status.Proposal == nil || pr == nil || !pr.IsOpen() && pr.State != candorv1alpha1.PullRequestMerged {
		return ""
	}
	return status.Proposal.Version()
}

// benefit returns a key for sorting. A tag whose pull request was declined comes last.
func benefit(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) []int32 {
	removed, added, penalty := c.Removed.BySeverity, c.Added.BySeverity, int32(0)
	if status.PullRequest != nil && slices.Contains(status.PullRequest.DeclinedTags, c.Version()) {
		penalty = -1
	}
	return []int32{
		penalty, c.Removed.Exploited, removed.Critical - added.Critical, removed.High - added.High, removed.Medium - added.Medium,
		c.Removed.Total - c.Added.Total,
	}
}
