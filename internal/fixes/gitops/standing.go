// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// standing has the facts that decide what to do with another tool's pull request.
type standing struct {
	// objection is the gravest one to any update in the pull request. isVetoed is true if it concerns another ImageUpdate.
	objection Veto
	isVetoed  bool
	// isDeclined is true if a user has closed or reverted an earlier pull request for the version.
	isDeclined bool
	isMajor    bool
	// alternative is the update that Candor recommends for the image. It is nil if that is this pull request, or if there is none.
	alternative *alternative
	// smaller is an earlier version that does as much. It can be empty.
	smaller string
}

// alternative is a pull request, or a proposal that has none yet.
type alternative struct {
	url       string
	candidate *candorv1alpha1.Candidate
	// needsPerson is true for a trade-off.
	needsPerson bool
}

// identify returns the facts whose change outdates a comment. Two clusters can differ in the time when they first saw a version.
func (s standing) identify() []any {
	facts := []any{s.objection.Objection, s.objection.Until.Format(time.DateOnly), s.isDeclined}
	if s.isVetoed {
		facts = append(facts, s.objection.Name, s.objection.Version)
	}
	if a := s.alternative; a != nil {
		facts = append(facts, a.url, a.candidate.Version(), a.needsPerson)
	}
	return facts
}

func (f Facts) findStanding(other *Other, c *candorv1alpha1.Candidate) standing {
	s := standing{
		objection: newVeto(f.Update, c), isDeclined: f.Record.Declines(c), isMajor: imageupdate.IsOtherMajor(f.Update, c.Version()),
		alternative: f.findAlternative(other, c),
	}
	switch veto := f.Vetoes[other.URL]; {
	case f.isVetoed(other, c):
		s.objection, s.isVetoed = veto, true
	case veto.Objection == s.objection.Objection && veto.Until.After(s.objection.Until):
		s.objection, s.isVetoed = veto, veto.Name != s.objection.Name
	}
	if smaller := f.findSmallerStep(c); smaller != nil && s.alternative == nil && !s.isMajor {
		s.smaller = smaller.Version()
	}
	return s
}

// findAlternative returns the update that the next step names, unless that is the other pull request.
func (f Facts) findAlternative(other *Other, c *candorv1alpha1.Candidate) *alternative {
	fix, fixed := FindFix(f)
	superseding, _ := f.findSupersedingFix()
	proposal := f.proposal()
	switch {
	case f.hasSoundPullRequest() && superseding != other:
		return f.newAlternative(f.Record.URL, f.own())
	case fix == other:
		return nil
	case fix != nil && !f.isVetoed(fix, fixed):
		return f.newAlternative(fix.URL, fixed)
	case f.isOutdone(c), proposal != nil && !f.Record.Declines(proposal) && !f.Record.IsOpen():
		return f.newAlternative("", proposal)
	default:
		return nil
	}
}

// newAlternative returns nil unless c can be merged.
func (f Facts) newAlternative(url string, c *candorv1alpha1.Candidate) *alternative {
	objection := imageupdate.ObjectionTo(f.Update, c)
	if c == nil || !c.Verdict.IsGain() || objection.ForbidsMerge() {
		return nil
	}
	return &alternative{url: url, candidate: c, needsPerson: objection == imageupdate.ObjectionTradeOff}
}

// hasSoundPullRequest reports whether Candor has opened a pull request that it recommends. The checks do not count, because each run of a
// flaky one would cause a comment.
func (f Facts) hasSoundPullRequest() bool {
	if f.Record.Ownership() == candorv1alpha1.FollowedPullRequest {
		return f.proposal() != nil && isAboutChecks(f.Record.Caveat)
	}
	return f.Record.IsOpen() && !f.isExternal() && isAboutChecks(f.Record.Caveat)
}

// findSmallerStep returns an earlier version that does as much as c, or nil.
func (f Facts) findSmallerStep(c *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	for _, smaller := range listCandidates(f.Update) {
		isUsable := smaller.Verdict == candorv1alpha1.VerdictBetter && !f.Record.Declines(smaller) && imageupdate.IsSmallerStep(smaller, c)
		if isUsable && !imageupdate.Supersedes(c, smaller) && smaller.Removed.Total >= c.Removed.Total {
			return smaller
		}
	}
	return nil
}
