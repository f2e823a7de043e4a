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
	return Step{
		State: Waiting, Reason: candorv1alpha1.ReasonTooNew, Message: imageupdate.DescribeWait(c), WaitUntil: imageupdate.WaitsUntil(c), Candidate: c,
	}
}

// DescribeAge returns a sentence if the Candidate is younger than the minimum age but does not wait, and otherwise an empty string. The
// Summary states that too.
func (s Step) DescribeAge() string {
	if !imageupdate.IsProposedEarly(s.Candidate) {
		return ""
	}
	return "The image is new, and has not reached the minimum age, but it removes an exploited vulnerability."
}
