// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// findAwaited returns the candidate for whose minimum age the search waits, or nil.
func findAwaited(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	isAwaited := conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonTooNew
	if !isAwaited || imageupdate.IsManagedByOLM(u) {
		return nil
	}
	return imageupdate.Awaited(&u.Status)
}

// stepOfMinimumAge is for the result of findAwaited, if no pull request is open.
func stepOfMinimumAge(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Step {
	if u.Status.PullRequest.Declines(c) {
		return stepOfDecline(u, c)
	}

	step := newStep(Waiting, candorv1alpha1.ReasonTooNew, quote(imageupdate.DescribeWait(c)))
	step.WaitUntil = imageupdate.WaitsUntil(c)
	step.Candidate = c
	return step
}

// describeAge returns a warning if the Candidate is younger than the minimum age, but does not wait. The warning would read as a
// recommendation of a version that was declined or has failed.
func describeAge(s Step) Sentences {
	isAdvisedAgainst := s.State == Declined || s.Failure != nil || imageupdate.HasBadRollout(s.Candidate)
	if isAdvisedAgainst || !imageupdate.IsProposedEarly(s.Candidate) {
		return nil
	}
	return say(RoleWarning, own("The image is new"), own(", and has not reached the minimum age, but it removes an exploited vulnerability."))
}
