// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// findAwaited returns the candidate that waits for its minimum age or for staging, or nil.
func findAwaited(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	reason := conditionOf(u, candorv1alpha1.ConditionReady).Reason
	isAwaited := reason == candorv1alpha1.ReasonTooNew || reason == candorv1alpha1.ReasonStagingFirst
	if !isAwaited || imageupdate.IsManagedByOLM(u) {
		return nil
	}
	return imageupdate.Awaited(&u.Status)
}

// stepOfAwaited is for the result of findAwaited, if no pull request is open.
func stepOfAwaited(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Step {
	if u.Status.PullRequest.Declines(c) {
		return stepOfDecline(u, c)
	}

	step := newStep(Waiting, candorv1alpha1.ReasonTooNew, quote(imageupdate.DescribeWait(c)))
	step.WaitUntil = imageupdate.WaitsUntil(c)
	if conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonStagingFirst && c.StagingResult != nil {
		step = newStep(Waiting, candorv1alpha1.ReasonStagingFirst, quote(staging.Describe(c, true)))
		step.statesTime = true
		step.statesDoubts = !imageupdate.AwaitsStaging(c) // nothing recommends the version
	}
	hasEnd := imageupdate.StagingStateOf(c) == candorv1alpha1.StagingOnTrial && c.StagingResult.Cause != candorv1alpha1.StagingNotSeen
	if hasEnd && c.StagingResult.Time.After(step.WaitUntil) {
		step.WaitUntil = c.StagingResult.Time.UTC()
	}
	step.Candidate = c
	return step
}

// describeAge returns a warning if the Candidate is younger than the minimum age, but does not wait. The warning would read as a
// recommendation of a version that was declined or has failed.
func describeAge(s Step) Sentences {
	if s.DescribeObjection() != "" || !imageupdate.IsProposedEarly(s.Candidate) {
		return nil
	}
	return say(RoleWarning, own("The image is new"), own(", and has not reached the minimum age, but it removes an exploited vulnerability."))
}
