// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Decline is a declined version with its pull request. The link is kept, because a routine update can later become the fix for an exploit.
type Decline = candorv1alpha1.DeclinedPullRequest

// FindDecline returns the pull request for an item of declinedTags. Its URL is empty if it is unknown.
func FindDecline(pr *candorv1alpha1.PullRequestStatus, version string) Decline {
	isRecorded := version == pr.Tag || version == candorv1alpha1.DeclinedDigest(pr.Digest)
	isReverted := pr.State == candorv1alpha1.PullRequestReverted
	isRefused := isReverted || pr.State == candorv1alpha1.PullRequestDeclined
	if isRecorded && isRefused && pr.URL != "" {
		return Decline{Version: version, URL: pr.URL, Reverted: isReverted}
	}

	for _, d := range pr.DeclinedPullRequests {
		if d.Version == version {
			return d
		}
	}
	return Decline{Version: version}
}

// DeclineFor is like FindDecline for a candidate that pr declines.
func DeclineFor(pr *candorv1alpha1.PullRequestStatus, c *candorv1alpha1.Candidate) Decline {
	if slices.Contains(pr.DeclinedTags, c.Version()) {
		return FindDecline(pr, c.Version())
	}
	return FindDecline(pr, candorv1alpha1.DeclinedDigest(c.Digest))
}

// FindDeclinedFix returns the declined candidate that removes the most exploits. It returns nil if none removes more than the offer.
func FindDeclinedFix(status *candorv1alpha1.ImageUpdateStatus, offer *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	countExploits := func(c *candorv1alpha1.Candidate) int32 { return confirmedRemovals(c).Exploited }

	var fix *candorv1alpha1.Candidate
	most := countExploits(offer)
	for i := range status.Candidates {
		c := &status.Candidates[i]
		if c.Verdict.IsGain() && status.PullRequest.Declines(c) && countExploits(c) > most {
			fix = c
			most = countExploits(c)
		}
	}
	return fix
}

// DescribeDecline says why Candor does not propose a candidate that pr declines, and how to take it after all.
func DescribeDecline(pr *candorv1alpha1.PullRequestStatus, c *candorv1alpha1.Candidate) string {
	const format = "A user %s the pull request for %s, so Candor does not propose this version again. To take the update after all, %s."
	d := DeclineFor(pr, c)
	action, remedy := explainDecline(d)
	return fmt.Sprintf(format, action, d.Version, remedy)
}

// DescribeDeclinedFix returns a sentence for the result of FindDeclinedFix, or an empty string.
func DescribeDeclinedFix(status *candorv1alpha1.ImageUpdateStatus, offer *candorv1alpha1.Candidate) string {
	fix := FindDeclinedFix(status, offer)
	if fix == nil {
		return ""
	}

	_, remedy := explainDecline(DeclineFor(status.PullRequest, fix))
	return fmt.Sprintf("To take the declined version %s, which removes more exploited vulnerabilities, %s.", fix.Version(), remedy)
}

func explainDecline(d Decline) (action, remedy string) {
	switch {
	case d.URL == "":
		return "closed or reverted", "reopen its pull request, or set the version yourself"
	case d.Reverted:
		return "reverted", "apply " + d.URL + " again"
	default:
		return "closed", "reopen " + d.URL + " and merge it"
	}
}
