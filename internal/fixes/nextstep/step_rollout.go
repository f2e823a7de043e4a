// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
)

// AwaitsRollout reports whether Git has a version that Candor has proposed, while the cluster still runs the vulnerable one.
func AwaitsRollout(u *candorv1alpha1.ImageUpdate) bool {
	offer := imageupdate.WithLinkedOffer(u).Status.Offer()
	if isMergeUndone(u) || imageupdate.IsRolledBack(offer) {
		return false
	}

	switch conditionOf(u, candorv1alpha1.ConditionPullRequest).Reason {
	case candorv1alpha1.ReasonPullRequestMerged, candorv1alpha1.ReasonRolloutPending:
		// Once a chart's upgrade has begun, the release no longer yields the running image, so the offer is gone.
		isUpgrading := conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonChartNotReproduced
		return (offer != nil || isUpgrading) && !HasPullRequest(u)
	case candorv1alpha1.ReasonImageNotInGit: // a later offer gets its pull request only after the rollout of the merged one
		return isMerged(u) && offer != nil && offer.Version() != u.Status.PullRequest.Tag && obstacle.Of(u) != nil
	default:
		return false
	}
}

func isMerged(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.PullRequest != nil && u.Status.PullRequest.State == candorv1alpha1.PullRequestMerged
}

// isMergeUndone reports whether a workload has gone back from a merged version, whose revert Candor has not seen in Git.
func isMergeUndone(u *candorv1alpha1.ImageUpdate) bool {
	return isMerged(u) && imageupdate.IsRolledBack(imageupdate.FindVersion(u, u.Status.PullRequest.Tag))
}

// stepOfRollout is for a version that Git already has.
func stepOfRollout(u *candorv1alpha1.ImageUpdate) Step {
	condition := conditionOf(u, candorv1alpha1.ConditionPullRequest)
	step := stepOfCondition(Waiting, condition)
	step.AwaitsRollout = true
	step.Obstacle = obstacle.Of(u)
	switch {
	case isMerged(u):
		step.merged = u.Status.PullRequest.URL
		step.body = say(RoleAction, own("Pull request "), linkTo(step.merged), own(" "+merge.DescribeMerger(u.Status.PullRequest)))
		if m := u.Status.PullRequest.AutomaticMerge; m != nil && m.URL == step.merged {
			step.Merger = candorv1alpha1.MergerCandor
			step.body = say(RoleAction, own("Candor merged "), linkTo(step.merged), own("."))
		}
	case condition.Reason != candorv1alpha1.ReasonRolloutPending:
	case imageupdate.HasDeployer(u):
		step.body = say(RoleAction, own("Git already sets the proposed version."))
	default: // the condition asks the user to deploy the commit
		return step
	}
	if step.Obstacle == nil {
		step.body = slices.Concat(step.body, say(RoleAction, own("The new version is not deployed yet, or not scanned yet.")))
		return step
	}
	step.State = NeedsPerson
	step.Reason = string(step.Obstacle.Cause)
	step.body = slices.Concat(say(RoleAction, quote(obstacle.AfterMerge(step.Obstacle).String())), step.body)
	return step
}

// RolloutKey is the same for the steps whose change one merge and one action deploy. It is empty unless the step awaits a person's rollout.
func (s Step) RolloutKey() string {
	if !s.AwaitsRollout || s.Obstacle == nil {
		return ""
	}
	return join(s.merged, s.Obstacle.Kind, s.Obstacle.Namespace, s.Obstacle.Name, string(s.Obstacle.Cause))
}

// withWarning adds the origin's obstacle to a step that asks for a merge. The merge itself does no harm, so the State stays.
func (s Step) withWarning(u *candorv1alpha1.ImageUpdate) Step {
	if s.Obstacle = obstacle.Of(u); s.Obstacle != nil {
		s.body = slices.Concat(s.body, say(RoleAction, quote(obstacle.BeforeMerge(s.Obstacle).String())))
	}
	return s
}
