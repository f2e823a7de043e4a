// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// HasPullRequest reports whether a pull request is open for u. Another ImageUpdate or another tool can manage it.
func HasPullRequest(u *candorv1alpha1.ImageUpdate) bool {
	switch pr := u.Status.PullRequest; {
	case pr == nil || pr.URL == "":
		return false
	case pr.Ownership() == candorv1alpha1.FollowedPullRequest:
		return u.Status.Offer() != nil && conditionOf(u, candorv1alpha1.ConditionPullRequest).Reason == candorv1alpha1.ReasonPullRequestOpen
	default:
		return pr.IsOpen()
	}
}

// OwnPullRequest returns the URL of the pull request that Candor has opened for u's current offer, or an empty string.
func OwnPullRequest(u *candorv1alpha1.ImageUpdate) string {
	if pr := u.Status.PullRequest; pr.IsOpen() && pr.Ownership() != candorv1alpha1.ExternalPullRequest && isForOffer(u) {
		return pr.URL
	}
	return ""
}

// isForOffer compares only the fields that the pull request's record has.
func isForOffer(u *candorv1alpha1.ImageUpdate) bool {
	pr, offer := u.Status.PullRequest, u.Status.Offer()
	if offer == nil {
		return false
	}
	hasOtherTag := pr.Tag != "" && pr.Tag != offer.Version()
	hasOtherDigest := pr.Digest != "" && pr.Digest != offer.Digest
	return !hasOtherTag && !hasOtherDigest
}

// stepOfPullRequest leads with the objection to the open pull request, and after that with the state of its checks and conflicts.
func stepOfPullRequest(u *candorv1alpha1.ImageUpdate) Step {
	pr, condition := u.Status.PullRequest, conditionOf(u, candorv1alpha1.ConditionPullRequest)
	c, objection := imageupdate.JudgeRecorded(u)
	link := Sentence{URL: pr.URL, Version: pr.Tag}
	var step Step
	switch {
	case objection == imageupdate.ObjectionTooNew && c.Verdict.IsGain() && !pr.Caveat.IsDefect():
		step = stepOfWaitForAge(c)
		step.statesTime, step.isLeadEnough = true, true
	case pr.Wait != nil:
		step = stepOfWait(u, condition)
	case pr.Caveat.IsDefect():
		step = Step{State: NeedsPerson, Reason: string(pr.Caveat), Message: condition.Message}
		step.isLeadEnough = condition.Status == metav1.ConditionTrue && !objection.ForbidsMerge()
	case condition.Status == metav1.ConditionFalse: // Candor cannot confirm that the pull request is open and current
		step = stepOfGit(u, pr, condition)
	case !isForOffer(u):
		step = stepOfUnproven(u)
	default:
		step = stepOfMerge(u, link, objection).withWarning(u)
	}
	switch {
	case objection.ForbidsMerge():
		step.Lead = link.object(objection, c)
	case pr.Caveat.IsDefect():
		step.Lead = link.describeCaveat(pr)
	}
	step.PullRequest, step.IsExternal = pr.URL, pr.Ownership() == candorv1alpha1.ExternalPullRequest
	return step
}

// stepOfMerge is for an open pull request that sets the version on offer. Programs may merge whatever is Ready.
func stepOfMerge(u *candorv1alpha1.ImageUpdate, link Sentence, objection imageupdate.Objection) Step {
	pr, reason := u.Status.PullRequest, conditionOf(u, candorv1alpha1.ConditionPullRequest).Reason
	switch {
	case objection == imageupdate.ObjectionOtherUpdate: // that update has its own step
		return Step{State: Waiting, Reason: ReasonOtherUpdate}
	case objection.ForbidsMerge():
		return Step{State: NeedsPerson, Reason: string(candorv1alpha1.CaveatRejected)}
	case objection == imageupdate.ObjectionTradeOff:
		step := Step{State: NeedsPerson, Reason: candorv1alpha1.ReasonTradeOff, Message: "If you accept the added vulnerabilities, merge it."}
		step.Lead = link.with("Review", ", which adds", nameWorst(u.Status.Offer().Added))
		if pr.Draft {
			step.Message = "If you accept the added vulnerabilities, mark the draft as ready and merge it."
		}
		return step
	case pr.Draft:
		return Step{State: NeedsPerson, Reason: reason, Lead: link.with("Mark the draft", " as ready, and merge it", "")}
	case pr.Caveat == candorv1alpha1.CaveatChecksUnreadable:
		return Step{
			State: NeedsPerson, Reason: string(pr.Caveat), Lead: link.with("Look at the checks of", " before you merge it", ""),
			Message: "Candor cannot read the checks, and kubectl candor check names the permission.",
		}
	case pr.Ownership() == candorv1alpha1.ExternalPullRequest:
		return Step{State: Ready, Reason: reason, Lead: link.with("Review and merge", ", which a user or another tool opened", "")}
	default:
		return Step{State: Ready, Reason: reason, Lead: link.with("Merge", "", "")}
	}
}

// stepOfUnproven is for an open pull request whose image is not the one on offer.
func stepOfUnproven(u *candorv1alpha1.ImageUpdate) Step {
	isLeftAlone := !u.Status.PullRequest.Ownership().IsAnyOf(candorv1alpha1.OwnPullRequest, candorv1alpha1.FollowedPullRequest)
	switch {
	case hasSearchFailed(u):
		return stepOfSearch(u)
	case isLeftAlone && u.Status.ScanRequestTime.IsZero():
		return Step{
			State: NeedsPerson, Reason: candorv1alpha1.ReasonPullRequestLeftAlone,
			Message: "No current scan shows that the pull request's image is better. Candor will not close the pull request, " +
				"so check its version or close it yourself.",
		}
	default:
		return Step{State: Waiting, Message: "The proposal has changed, and Candor has not checked the pull request yet."}
	}
}
