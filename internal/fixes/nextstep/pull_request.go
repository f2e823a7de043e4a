// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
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

// stepOfPullRequest prints the judgment on the open pull request, unless Candor cannot confirm that the judgment is current.
func stepOfPullRequest(u *candorv1alpha1.ImageUpdate, now time.Time) Step {
	pr := u.Status.PullRequest
	condition := conditionOf(u, candorv1alpha1.ConditionPullRequest)
	j := judgment.ReadRecorded(u).At(now)
	lead := sentenceOf(pr.URL, pr.Tag, j)

	var step Step
	switch {
	case !j.End.IsZero() && j.IsGain() && !pr.Caveat.IsDefect(): // nothing else matters before that time
		step = stepOfJudgment(j, lead)
	case pr.Wait != nil:
		step = stepOfWait(u, condition)
	case pr.Caveat.IsDefect():
		step = newStep(NeedsPerson, string(pr.Caveat), quote(condition.Message))
		if isLeadEnough := condition.Status == metav1.ConditionTrue && j.Objection == ""; isLeadEnough {
			step.body = step.body.as(RoleBackground)
		}
	case condition.Status == metav1.ConditionFalse:
		step = stepOfGit(u, pr, condition)
	case !isForOffer(u):
		step = stepOfUnproven(u)
	case j.IsWarning():
		step = stepOfJudgment(j, lead)
	default:
		step = stepOfJudgment(j, lead).withWarning(u)
	}

	if j.IsWarning() || pr.Caveat.IsDefect() {
		step.lead = lead
	}
	step.PullRequest = pr.URL
	step.IsExternal = pr.External
	return step.withMerger(u, j)
}

var statesByEffect = map[judgment.Effect]State{judgment.Allow: Ready, judgment.Wait: Waiting}

// stepOfJudgment is for an open pull request.
func stepOfJudgment(j *judgment.Row, lead Sentences) Step {
	return Step{
		State:  cmp.Or(statesByEffect[j.Effect], NeedsPerson),
		Reason: cmp.Or(j.Reason, conditionOf(j.Update, candorv1alpha1.ConditionPullRequest).Reason),
		lead:   lead, body: say(RoleAction, quote(j.Step().Advice)), Candidate: j.Candidate, WaitUntil: j.End, statesTime: true,
	}
}

// stepOfUnproven is for an open pull request whose image is not the one on offer.
func stepOfUnproven(u *candorv1alpha1.ImageUpdate) Step {
	isLeftAlone := !u.Status.PullRequest.Ownership().IsAnyOf(candorv1alpha1.OwnPullRequest, candorv1alpha1.FollowedPullRequest)
	switch {
	case hasSearchFailed(u):
		return stepOfSearch(u)
	case isLeftAlone && u.Status.ScanRequestTime.IsZero():
		return newStep(NeedsPerson, candorv1alpha1.ReasonPullRequestLeftAlone, own("No current scan shows that the pull request's image is better. "+
			"Candor will not close the pull request, so check its version or close it yourself."))
	default:
		return newStep(Waiting, "", own("The proposal has changed, and Candor has not checked the pull request yet."))
	}
}
