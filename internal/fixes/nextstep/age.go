// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// stepOfMinimumAge returns the step for an image that is too new. The boolean is false if another step comes first.
func stepOfMinimumAge(u *candorv1alpha1.ImageUpdate) (Step, bool) {
	c, pr := findTooNew(u), u.Status.PullRequest
	if c == nil {
		return Step{}, false
	}
	step := Step{
		State: Waiting, Reason: candorv1alpha1.ReasonTooNew, Message: imageupdate.DescribeWait(c), WaitUntil: imageupdate.WaitsUntil(c),
		Candidate: c, Summary: imageupdate.DescribeCandidate(u, c), IsTradeOff: c.Verdict == candorv1alpha1.VerdictTradeOff,
	}
	switch {
	case HasPullRequest(u):
		step.PullRequest = pr.URL
		step.IsExternal = pr.Ownership() == candorv1alpha1.ExternalPullRequest
		step.Message = join(step.Message, "Do not merge the pull request yet.")
	case pr.Declines(c):
		step.State, step.Reason = Declined, candorv1alpha1.ReasonPullRequestDeclined
		step.Message = "A user closed or reverted the pull request."
		step.WaitUntil = time.Time{}
	}
	return step, true
}

// findTooNew returns the candidate of the open pull request if it waits. Without a pull request or an offer, it returns the awaited one.
func findTooNew(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if !HasPullRequest(u) {
		isAwaited := conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonTooNew
		if !isAwaited || imageupdate.IsManagedByOLM(u) {
			return nil
		}
		return imageupdate.Awaited(&u.Status)
	}
	pr := u.Status.PullRequest
	c := imageupdate.FindVersion(u, pr.Tag)
	if imageupdate.ObjectionTo(u, c) != imageupdate.ObjectionTooNew || !c.Verdict.IsGain() || pr.Caveat.IsDefect() {
		return nil
	}
	return c
}

// DescribeAge returns a sentence if the Candidate is younger than the minimum age but does not wait, and otherwise an empty string. The
// Summary contains that sentence too.
func (s Step) DescribeAge() string {
	if !imageupdate.IsProposedEarly(s.Candidate) {
		return ""
	}
	return imageupdate.EarlyNote
}
