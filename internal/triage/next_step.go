// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// UpdateState says who has to act on an update.
type UpdateState string

// States of an update.
const (
	// UpdateReady means that a pull request can be merged.
	UpdateReady UpdateState = "ReadyToMerge"
	// UpdateWaiting means that the update continues by itself.
	UpdateWaiting UpdateState = "Waiting"
	// UpdateBlocked means that Candor continues once a user has removed the cause.
	UpdateBlocked UpdateState = "Blocked"
	// UpdateNeedsPerson means that a user has to make the change.
	UpdateNeedsPerson UpdateState = "NeedsPerson"
	// UpdateDeclined means that a user has closed or reverted the pull request, or that the policy ignores the image.
	UpdateDeclined UpdateState = "Declined"
)

// NextStep is what happens next to an ImageUpdate.
type NextStep struct {
	State UpdateState `json:"state"`
	// Reason is that of the deciding condition, the cause of a wait, a pull request's caveat, or the action of the advice.
	Reason string `json:"reason,omitempty"`
	// Message has the remedy or the advice.
	Message string `json:"message,omitempty"`
	// Cause is the result of a search that has found no better image.
	Cause string `json:"cause,omitempty"`
	// PullRequest is the URL of the open pull request.
	PullRequest string `json:"pullRequest,omitempty"`
	// WaitUntil is the earliest end of a wait, if it is known.
	WaitUntil time.Time `json:"waitUntil,omitzero"`
}

func conditionOf(u *candorv1alpha1.ImageUpdate, conditionType string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, conditionType), metav1.Condition{})
}

func stepOfCondition(state UpdateState, c metav1.Condition) NextStep {
	return NextStep{State: state, Reason: c.Reason, Message: c.Message}
}

func stepOfAdvice(advice *candorv1alpha1.Advice) NextStep {
	return NextStep{State: UpdateNeedsPerson, Reason: string(advice.Action), Message: advice.Message}
}

func (s NextStep) until(t metav1.Time) NextStep {
	s.WaitUntil = t.UTC()
	return s
}

func findNextStep(u *candorv1alpha1.ImageUpdate) NextStep {
	switch url := imageupdate.PullRequestURL(u); {
	case url != "":
		step := stepOfPullRequest(u)
		step.PullRequest = url
		return step
	case u.Status.Proposal != nil:
		return stepOfProposal(u)
	default:
		return stepOfSearch(u)
	}
}

func stepOfPullRequest(u *candorv1alpha1.ImageUpdate) NextStep {
	pr, proposal, condition := u.Status.PullRequest, u.Status.Proposal, conditionOf(u, candorv1alpha1.ConditionPullRequest)
	switch {
	case pr.Wait != nil:
		return stepOfWait(u, condition)
	case pr.Caveat != "":
		return NextStep{State: UpdateNeedsPerson, Reason: string(pr.Caveat), Message: condition.Message}
	case condition.Status == metav1.ConditionFalse: // Candor cannot confirm that the pull request is open and current
		return stepOfObstacle(u, pr, condition)
	case proposal == nil, pr.IsOpen() && pr.Tag != "" && pr.Tag != proposal.Version():
		return NextStep{State: UpdateWaiting, Message: "The proposal has changed, and Candor has not checked the pull request yet."}
	default:
		return NextStep{State: UpdateReady, Reason: condition.Reason}
	}
}

func stepOfProposal(u *candorv1alpha1.ImageUpdate) NextStep {
	pr, condition := cmp.Or(u.Status.PullRequest, &candorv1alpha1.PullRequestStatus{}), conditionOf(u, candorv1alpha1.ConditionPullRequest)
	opensNoPullRequests := condition.Reason == ""
	switch {
	case pr.Wait != nil:
		return stepOfWait(u, condition)
	case imageupdate.IsManagedByOLM(u), opensNoPullRequests && u.Status.Advice != nil:
		return stepOfAdvice(u.Status.Advice)
	case u.Status.Proposal.RunningIn != "": // the images were scanned separately, so no pull request follows
		return stepOfCondition(UpdateNeedsPerson, conditionOf(u, candorv1alpha1.ConditionReady))
	case opensNoPullRequests:
		return NextStep{
			State: UpdateNeedsPerson, Reason: candorv1alpha1.ReasonProposed,
			Message: "Deploy the new version. To get pull requests, set fixes.mode to PullRequest in the policy.",
		}
	}
	switch condition.Reason {
	case candorv1alpha1.ReasonPullRequestMerged:
		condition.Message += " The new version is not deployed and scanned yet."
		return stepOfCondition(UpdateWaiting, condition)
	case candorv1alpha1.ReasonRolloutPending, candorv1alpha1.ReasonPullRequestOpen, candorv1alpha1.ReasonPullRequestClosed:
		return stepOfCondition(UpdateWaiting, condition)
	case candorv1alpha1.ReasonPullRequestDeclined:
		return stepOfCondition(UpdateDeclined, condition)
	default:
		return stepOfObstacle(u, pr, condition)
	}
}

func stepOfWait(u *candorv1alpha1.ImageUpdate, condition metav1.Condition) NextStep {
	wait := u.Status.PullRequest.Wait
	if wait.Reason == candorv1alpha1.WaitScan && hasSearchFailed(u) {
		return stepOfSearch(u)
	}
	return NextStep{State: UpdateWaiting, Reason: string(wait.Reason), Message: condition.Message}.until(wait.ResetTime)
}

func stepOfObstacle(u *candorv1alpha1.ImageUpdate, pr *candorv1alpha1.PullRequestStatus, condition metav1.Condition) NextStep {
	switch condition.Reason {
	case candorv1alpha1.ReasonNoProposal: // the proposal needs another scan
		if hasSearchFailed(u) {
			return stepOfSearch(u)
		}
		condition.Message = "Candor is checking the proposal again."
		return stepOfCondition(UpdateWaiting, condition)
	case candorv1alpha1.ReasonGitRateLimited, candorv1alpha1.ReasonPullRequestLimitReached:
		return stepOfCondition(UpdateWaiting, condition).until(pr.NextCheckTime)
	case candorv1alpha1.ReasonAuditOnly, candorv1alpha1.ReasonImageNotEditable, candorv1alpha1.ReasonChartVersionNotEditable,
		candorv1alpha1.ReasonOriginNotSupported:
		return stepOfCondition(UpdateNeedsPerson, condition)
	default:
		return stepOfCondition(UpdateBlocked, condition)
	}
}

func hasSearchFailed(u *candorv1alpha1.ImageUpdate) bool {
	return meta.IsStatusConditionFalse(u.Status.Conditions, candorv1alpha1.ConditionReady)
}

func stepOfSearch(u *candorv1alpha1.ImageUpdate) NextStep {
	ready := conditionOf(u, candorv1alpha1.ConditionReady)
	switch ready.Reason {
	case "":
		return NextStep{State: UpdateWaiting, Message: "Candor has not checked the image yet."}
	case candorv1alpha1.ReasonImageIgnored:
		return stepOfCondition(UpdateDeclined, ready)
	}
	if imageupdate.IsManagedByOLM(u) { // no result of the search would change the advice
		return stepOfAdvice(u.Status.Advice)
	}
	switch ready.Reason {
	case candorv1alpha1.ReasonScanning:
		return stepOfCondition(UpdateWaiting, ready)
	case candorv1alpha1.ReasonRegistryRateLimited:
		isScanPostponed := conditionOf(u, candorv1alpha1.ConditionRegistryAvailable).Reason != ready.Reason
		if isScanPostponed || u.Status.RegistryCheck == nil {
			return stepOfCondition(UpdateWaiting, ready)
		}
		return stepOfCondition(UpdateWaiting, ready).until(u.Status.RegistryCheck.NextTime)
	case candorv1alpha1.ReasonNoBetterImage, candorv1alpha1.ReasonNoCandidates, candorv1alpha1.ReasonTagNotVersioned:
		if u.Status.Advice == nil {
			return stepOfCondition(UpdateNeedsPerson, ready)
		}
		step := stepOfAdvice(u.Status.Advice)
		step.Cause = strings.TrimSuffix(ready.Message, " "+step.Message) // the condition repeats the advice
		return step
	default:
		return stepOfCondition(UpdateBlocked, ready)
	}
}
