// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// isWithin treats an empty scope as Patch.
func (t UpdateType) isWithin(scope candorv1alpha1.UpdateScope) bool {
	if t == UpdateMinor {
		return scope == candorv1alpha1.UpdateScopeMinor
	}
	return t != UpdateMajor
}

// isWithin reports whether a scope allows c. No scope allows a major update, or a chart version that skips a required minor version.
// For a chart, only its own version counts, so even a patch of a chart can include a major update of an image.
func isWithin(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, scope candorv1alpha1.UpdateScope) bool {
	skipsRequiredVersion := c.Chart != nil && c.Chart.Step == candorv1alpha1.ChartStepSkipsMinor
	return !skipsRequiredVersion && distanceOf(u, c.Version()).isWithin(scope)
}

// ApplyScope sets beyondScope in u's candidates. It is separate from the search, because a narrower scope must take effect even while
// the search fails.
func ApplyScope(u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope) {
	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		c.BeyondScope = !isWithin(u, c, scope)
	}
}

// WithProposable returns u without the builds and the candidates beyond the scope, whatever the verdicts. The result is u itself or a
// shallow copy. Programs act on a proposal, so neither an exploit nor another tool's pull request may widen the policy's scope.
func WithProposable(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	return without(u, func(c candorv1alpha1.Candidate) bool { return c.AdviceOnly || c.BeyondScope })
}

// WithMergeable is like WithProposable, but also keeps the pinned version and the other versions, even beyond the scope. The omitted
// candidates serve only the advice.
func WithMergeable(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	return without(u, func(c candorv1alpha1.Candidate) bool { return c.AdviceOnly || isOnlyNamed(&u.Status, &c) })
}

// isOnlyNamed reports whether c is a release beyond the scope that no pull request sets.
func isOnlyNamed(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) bool {
	return c.BeyondScope && c.Version() != PinnedTag(status) && !slices.Contains(OtherVersions(status), c.Version())
}

func without(u *candorv1alpha1.ImageUpdate, isOmitted func(candorv1alpha1.Candidate) bool) *candorv1alpha1.ImageUpdate {
	if !slices.ContainsFunc(u.Status.Candidates, isOmitted) {
		return u
	}

	reduced := *u
	reduced.Status.Candidates = slices.DeleteFunc(slices.Clone(u.Status.Candidates), isOmitted)
	return &reduced
}

// IsJudged reports whether all candidates that can get or have a pull request have verdicts.
func IsJudged(u *candorv1alpha1.ImageUpdate) bool {
	return !slices.ContainsFunc(WithMergeable(u).Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Verdict == "" })
}
