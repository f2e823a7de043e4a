// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// alternative is a pull request, or a proposal that has none yet.
type alternative struct {
	url       string
	candidate *candorv1alpha1.Candidate
	// needsPerson is true for a trade-off.
	needsPerson bool
}

// findAlternative returns the update that the next step names, unless that is the other pull request.
func (f Facts) findAlternative(other *Other, c *candorv1alpha1.Candidate) *alternative {
	fix, fixed := FindFix(f)
	superseding, _ := f.findSupersedingFix()
	proposal := f.proposal()
	switch {
	case f.hasSoundPullRequest() && superseding != other:
		return newAlternative(f.Update, f.Record.URL, f.own())
	case fix == other:
		return nil
	case fix != nil && !f.Judge(fix.URL).IsHeldUp(f.Update):
		return newAlternative(f.Update, fix.URL, fixed)
	case f.isOutdone(c), proposal != nil && !f.Record.Declines(proposal) && !f.Record.IsOpen():
		return newAlternative(f.Update, "", proposal)
	default:
		return nil
	}
}

// newAlternative returns nil unless c can be merged, and has not failed.
func newAlternative(u *candorv1alpha1.ImageUpdate, url string, c *candorv1alpha1.Candidate) *alternative {
	rule := judgment.RuleFor(u, c)
	if c == nil || !c.Verdict.IsGain() || rule.Effect.ForbidsMerge() || imageupdate.HasBadRollout(c) {
		return nil
	}
	return &alternative{url: url, candidate: c, needsPerson: rule.IsTradeOff()}
}

// hasSoundPullRequest reports whether Candor has opened a pull request that it recommends. The checks do not count, because each run of a
// flaky one would cause a comment.
func (f Facts) hasSoundPullRequest() bool {
	if f.Record.Ownership() == candorv1alpha1.FollowedPullRequest {
		return f.proposal() != nil && isAboutChecks(f.Record.Caveat)
	}
	return f.Record.IsOpen() && !f.isExternal() && isAboutChecks(f.Record.Caveat)
}

// findSmallerStep returns a lower version that does as much as c, or nil.
func (f Facts) findSmallerStep(c *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	for _, smaller := range listCandidates(f.Update) {
		isUsable := smaller.Verdict == candorv1alpha1.VerdictBetter && !f.Record.Declines(smaller) && imageupdate.IsSmallerStep(smaller, c)
		if !isUsable || len(imageupdate.ListDoubts(f.Update, smaller)) > 0 {
			continue
		}
		if !imageupdate.Supersedes(c, smaller) && smaller.Removed.Total >= c.Removed.Total {
			return smaller
		}
	}
	return nil
}
