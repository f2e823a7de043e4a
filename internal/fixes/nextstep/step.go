// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package nextstep decides what happens next to a vulnerable image.
package nextstep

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

// State says who has to act on an update.
type State string

// States of an update.
const (
	// Ready means that a pull request can be merged.
	Ready State = "ReadyToMerge"
	// Waiting means that the update continues by itself.
	Waiting State = "Waiting"
	// Blocked means that Candor continues once a user has removed the cause.
	Blocked State = "Blocked"
	// NeedsPerson means that a user has to make the change.
	NeedsPerson State = "NeedsPerson"
	// Declined means that a user has closed or reverted the pull request, or that the policy ignores the image.
	Declined State = "Declined"
)

// Step is what happens next to an ImageUpdate.
type Step struct {
	State State `json:"state"`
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

func stepOfCondition(state State, c metav1.Condition) Step {
	return Step{State: state, Reason: c.Reason, Message: c.Message}
}

func stepOfAdvice(advice *candorv1alpha1.Advice) Step {
	return Step{State: NeedsPerson, Reason: string(advice.Action), Message: advice.Message}
}

func (s Step) until(t metav1.Time) Step {
	s.WaitUntil = t.UTC()
	return s
}

// Of returns the next step for an ImageUpdate.
func Of(u *candorv1alpha1.ImageUpdate) Step {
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

func stepOfPullRequest(u *candorv1alpha1.ImageUpdate) Step {
	pr, proposal, condition := u.Status.PullRequest, u.Status.Proposal, conditionOf(u, candorv1alpha1.ConditionPullRequest)
	switch {
	case pr.Wait != nil:
		return stepOfWait(u, condition)
	case pr.Caveat != "":
		return Step{State: NeedsPerson, Reason: string(pr.Caveat), Message: condition.Message}
	case condition.Status == metav1.ConditionFalse: // Candor cannot confirm that the pull request is open and current
		return stepOfObstacle(u, pr, condition)
	case proposal == nil, pr.IsOpen() && pr.Tag != "" && pr.Tag != proposal.Version():
		return Step{State: Waiting, Message: "The proposal has changed, and Candor has not checked the pull request yet."}
	default:
		return Step{State: Ready, Reason: condition.Reason}
	}
}

func stepOfProposal(u *candorv1alpha1.ImageUpdate) Step {
	pr, condition := cmp.Or(u.Status.PullRequest, &candorv1alpha1.PullRequestStatus{}), conditionOf(u, candorv1alpha1.ConditionPullRequest)
	opensNoPullRequests := condition.Reason == ""
	switch {
	case pr.Wait != nil:
		return stepOfWait(u, condition)
	case imageupdate.IsManagedByOLM(u), opensNoPullRequests && u.Status.Advice != nil:
		return stepOfAdvice(u.Status.Advice)
	case u.Status.Proposal.RunningIn != "": // the images were scanned separately, so no pull request follows
		return stepOfCondition(NeedsPerson, conditionOf(u, candorv1alpha1.ConditionReady))
	case opensNoPullRequests:
		return Step{
			State: NeedsPerson, Reason: candorv1alpha1.ReasonProposed,
			Message: "Deploy the new version. To get pull requests, set fixes.mode to PullRequest in the policy.",
		}
	}
	switch condition.Reason {
	case candorv1alpha1.ReasonPullRequestMerged:
		condition.Message += " The new version is not deployed and scanned yet."
		return stepOfCondition(Waiting, condition)
	case candorv1alpha1.ReasonRolloutPending, candorv1alpha1.ReasonPullRequestOpen, candorv1alpha1.ReasonPullRequestClosed:
		return stepOfCondition(Waiting, condition)
	case candorv1alpha1.ReasonPullRequestDeclined:
		return stepOfCondition(Declined, condition)
	default:
		return stepOfObstacle(u, pr, condition)
	}
}

func stepOfWait(u *candorv1alpha1.ImageUpdate, condition metav1.Condition) Step {
	wait := u.Status.PullRequest.Wait
	if wait.Reason == candorv1alpha1.WaitScan && hasSearchFailed(u) {
		return stepOfSearch(u)
	}
	return Step{State: Waiting, Reason: string(wait.Reason), Message: condition.Message}.until(wait.ResetTime)
}

func stepOfObstacle(u *candorv1alpha1.ImageUpdate, pr *candorv1alpha1.PullRequestStatus, condition metav1.Condition) Step {
	switch condition.Reason {
	case candorv1alpha1.ReasonNoProposal: // the proposal needs another scan
		if hasSearchFailed(u) {
			return stepOfSearch(u)
		}
		condition.Message = "Candor is checking the proposal again."
		return stepOfCondition(Waiting, condition)
	case candorv1alpha1.ReasonGitRateLimited, candorv1alpha1.ReasonPullRequestLimitReached:
		return stepOfCondition(Waiting, condition).until(pr.NextCheckTime)
	case candorv1alpha1.ReasonAuditOnly, candorv1alpha1.ReasonImageNotEditable, candorv1alpha1.ReasonChartVersionNotEditable,
		candorv1alpha1.ReasonOriginNotSupported:
		return stepOfCondition(NeedsPerson, condition)
	default:
		return stepOfCondition(Blocked, condition)
	}
}

func hasSearchFailed(u *candorv1alpha1.ImageUpdate) bool {
	return meta.IsStatusConditionFalse(u.Status.Conditions, candorv1alpha1.ConditionReady)
}

func stepOfSearch(u *candorv1alpha1.ImageUpdate) Step {
	ready := conditionOf(u, candorv1alpha1.ConditionReady)
	switch ready.Reason {
	case "":
		return Step{State: Waiting, Message: "Candor has not checked the image yet."}
	case candorv1alpha1.ReasonImageIgnored:
		return stepOfCondition(Declined, ready)
	}
	if imageupdate.IsManagedByOLM(u) { // no result of the search would change the advice
		return stepOfAdvice(u.Status.Advice)
	}
	switch ready.Reason {
	case candorv1alpha1.ReasonScanning:
		return stepOfCondition(Waiting, ready)
	case candorv1alpha1.ReasonRegistryRateLimited:
		isScanPostponed := conditionOf(u, candorv1alpha1.ConditionRegistryAvailable).Reason != ready.Reason
		if isScanPostponed || u.Status.RegistryCheck == nil {
			return stepOfCondition(Waiting, ready)
		}
		return stepOfCondition(Waiting, ready).until(u.Status.RegistryCheck.NextTime)
	case candorv1alpha1.ReasonNoBetterImage, candorv1alpha1.ReasonNoCandidates, candorv1alpha1.ReasonTagNotVersioned:
		if u.Status.Advice == nil {
			return stepOfCondition(NeedsPerson, ready)
		}
		step := stepOfAdvice(u.Status.Advice)
		step.Cause = strings.TrimSuffix(ready.Message, " "+step.Message) // the condition repeats the advice
		return step
	default:
		return stepOfCondition(Blocked, ready)
	}
}
