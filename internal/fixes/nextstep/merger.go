// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file says who merges a pull request, if the policy has fixes.merge.

// Reasons of a step whose pull request Candor merges.
const (
	// ReasonAutomaticMerge means that the merge needs no person.
	ReasonAutomaticMerge = "AutomaticMerge"
	// ReasonApprovalRequired means that the Git server requires a review first.
	ReasonApprovalRequired = "ApprovalRequired"
	// ReasonServerRules means that a person must first meet another rule of the Git server.
	ReasonServerRules = "ServerRules"
	// ReasonMergesPaused means that the pause lasts until a person acts, because one of the update's own workloads has caused it.
	ReasonMergesPaused = "MergesPaused"
)

// IsLeftToCandor reports whether the update needs no message of its own. A Blocked step counts, because its cause blocks all updates.
func (s Step) IsLeftToCandor() bool {
	if s.Merger == candorv1alpha1.MergerCandor {
		return s.State == Waiting || s.State == Blocked
	}
	return s.State == Waiting && s.Reason == string(candorv1alpha1.WaitOpenLimit)
}

// withMerger is for the step of u's open pull request, whose judgment is j.
func (s Step) withMerger(u *candorv1alpha1.ImageUpdate, j *judgment.Row) Step {
	pr := u.Status.PullRequest
	plan := pr.MergePlan
	mustNotBeMerged := j.Effect == judgment.Forbid || j.Effect == judgment.Reject
	isDeployed := j.Reason == candorv1alpha1.ReasonRolloutPending
	if plan == nil || mustNotBeMerged || isDeployed || !isForOffer(u) {
		return s
	}

	s.Merger, s.MergeReason = plan.Merger, plan.Reason
	if plan.IsByCandor() && judgment.NeedsReview(u, u.Status.Offer()) { // the plan follows an objection only at the next check
		s.Merger, s.MergeReason = candorv1alpha1.MergerPerson, candorv1alpha1.MergeNeedsReview
		return s
	}

	switch {
	case !plan.IsByCandor():
		return s.withPersonsMerge(pr)
	case s.State == Ready:
		return s.withCandorsMerge(u)
	case pr.Draft && j.Effect == judgment.Review && j.Reason == "":
		s.lead = sayAbout(pr, "Mark the draft ", " as ready, so that Candor merges it.")
	default:
		s.body = slices.Concat(s.body, say(RoleAction, own("Once the pull request is ready, Candor merges it.")))
	}
	return s
}

func (s Step) withPersonsMerge(pr *candorv1alpha1.PullRequestStatus) Step {
	because := "because " + merge.Explain(pr.MergePlan) + "."
	hold := say(RoleAction, quote(merge.ExplainHold(pr)))

	switch {
	case pr.External: // the lead says whose it is
	case s.State == Ready:
		s.lead, s.body = sayAbout(pr, "Merge ", " yourself, "+because), slices.Concat(hold, s.body)
	case s.MergeReason == candorv1alpha1.MergeStagingInDoubt:
		s.State, s.Reason = NeedsPerson, string(s.MergeReason)
		s.lead = sayAbout(pr, "Decide whether to merge ", ", "+because)
	case s.MergeReason == candorv1alpha1.MergeNeedsReview: // the lead asks for the review
	default:
		s.body = slices.Concat(s.body, say(RoleAction, own("Candor does not merge the pull request itself, "+because)), hold)
	}
	return s
}

// withCandorsMerge is for a step that would ask a person to merge.
func (s Step) withCandorsMerge(u *candorv1alpha1.ImageUpdate) Step {
	pr := u.Status.PullRequest
	plan := pr.MergePlan
	s.body = slices.Concat(say(RoleAction, quote(merge.ExplainHold(pr))), s.body)

	switch problem := rollout.FindProblem(u); {
	case plan.Reason == candorv1alpha1.MergeRules && pr.Checks != nil && pr.Checks.Hold == candorv1alpha1.HoldApproval:
		s.State, s.Reason = NeedsPerson, ReasonApprovalRequired
		s.lead = sayAbout(pr, "Review and approve ", ", which Candor then merges.")
	case plan.Reason == candorv1alpha1.MergeRules:
		s.State, s.Reason = NeedsPerson, ReasonServerRules
		s.lead = sayAbout(pr, "Make ", " meet the Git server's rules, so that Candor merges it.")
	case plan.Reason == candorv1alpha1.MergePaused && problem != nil:
		s.State, s.Reason = NeedsPerson, ReasonMergesPaused
		s.lead = slices.Concat(
			sayAbout(pr, "If ", " repairs the previous update, merge it yourself."),
			describeRevert(merge.FindMerge(u, problem)), describePause(u.Namespace, "until that update works or is undone."))
	case plan.Reason == candorv1alpha1.MergePaused:
		s.State, s.Reason = Waiting, ReasonAutomaticMerge
		s.lead = slices.Concat(
			describePause(u.Namespace, "because another update there has failed or is blocked."),
			sayAbout(pr, "Candor merges ", " once that update works or is undone."))
	default:
		s.State, s.Reason, s.WaitUntil = Waiting, ReasonAutomaticMerge, plan.EarliestTime.UTC()
		s.lead = sayAbout(pr, "Candor merges ", " "+merge.Explain(plan)+describeEarliest(plan)+".")
	}
	return s
}

// sayAbout returns a sentence around a pull request's link and version.
func sayAbout(pr *candorv1alpha1.PullRequestStatus, before, after string) Sentences {
	return say(RoleAction, own(before), linkTo(pr.URL), own(" ("), quote(pr.Tag), own(")"+after))
}

func describeEarliest(plan *candorv1alpha1.MergePlan) string {
	if plan.EarliestTime.IsZero() {
		return ""
	}
	return ", at the earliest at " + plan.EarliestTime.UTC().Format(imageupdate.MinuteLayout)
}

func describePause(namespace, ending string) Sentences {
	return say(RoleAction, own("Candor has paused its merges in namespace "), quote(namespace), own(", "+ending))
}

// withFutureMerger is for an offer whose pull request waits for a limit. Only a record that has the edit has a plan.
func (s Step) withFutureMerger(u *candorv1alpha1.ImageUpdate) Step {
	if pr := u.Status.PullRequest; pr.MergePlan.IsByCandor() && isForOffer(u) {
		s.Merger = candorv1alpha1.MergerCandor
		s.notes = say(RoleAction, own("Candor merges this update itself."))
	}
	return s
}

// WithNeighbors asks for no merge to get below the limit of open pull requests, if Candor merges one of those in the namespace itself.
func (s Step) WithNeighbors(updates []candorv1alpha1.ImageUpdate) Step {
	if s.Reason != string(candorv1alpha1.WaitOpenLimit) {
		return s
	}

	for i := range updates {
		if pr := updates[i].Status.PullRequest; updates[i].Namespace == s.Namespace && pr.IsOpen() && pr.MergePlan.IsByCandor() {
			s.State = Waiting
			s.body = say(RoleAction, own("The namespace has reached its limit of open pull requests. Candor opens the next one after its next merge there."))
			return s.withTexts()
		}
	}
	return s
}
