// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// AwaitsRollout reports whether Git has the version that Candor has proposed, while the cluster still runs the vulnerable one.
func AwaitsRollout(u *candorv1alpha1.ImageUpdate) bool {
	reason := conditionOf(u, candorv1alpha1.ConditionPullRequest).Reason
	isInGit := reason == candorv1alpha1.ReasonPullRequestMerged || reason == candorv1alpha1.ReasonRolloutPending
	// Once a chart's upgrade has begun, the release no longer yields the running image, so the offer is gone.
	isUpgrading := conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonChartNotReproduced
	hasOffer := imageupdate.WithLinkedOffer(u).Status.Offer() != nil
	return isInGit && (hasOffer || isUpgrading) && !HasPullRequest(u)
}

// stepOfRollout is for a version that Git already has.
func stepOfRollout(u *candorv1alpha1.ImageUpdate) Step {
	condition := conditionOf(u, candorv1alpha1.ConditionPullRequest)
	step := stepOfCondition(Waiting, condition)
	step.AwaitsRollout = true
	step.Obstacle = rollout.ObstacleOf(u)
	switch {
	case step.Obstacle != nil:
		step.State = NeedsPerson
		step.Reason = string(step.Obstacle.Cause)
		step.Message = join(step.Message, rollout.AfterMerge(step.Obstacle).String())
	case condition.Reason == candorv1alpha1.ReasonPullRequestMerged:
		step.Message += " The new version is not deployed and scanned yet."
	}
	return step
}

// withWarning adds the origin's obstacle to a step that asks for a merge. The merge itself does no harm, so the State stays.
func (s Step) withWarning(u *candorv1alpha1.ImageUpdate) Step {
	if s.Obstacle = rollout.ObstacleOf(u); s.Obstacle != nil {
		s.Message = join(s.Message, rollout.BeforeMerge(s.Obstacle).String())
	}
	return s
}
