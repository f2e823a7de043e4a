// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// findProblem returns the rollout that the step is about, or nil. An open pull request comes first if it sets another version, which can
// be the way out. However, no problem waits for a Git server that fails.
func findProblem(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Rollout {
	r := rollout.FindProblem(u)
	if r == nil || !HasPullRequest(u) || imageupdate.ClassifyReason(conditionOf(u, candorv1alpha1.ConditionPullRequest).Reason).IsGitFailure {
		return r
	}

	if u.Status.PullRequest.Tag == r.Version() {
		return r
	}
	return nil
}

// stepOfProblem is for a result of rollout.ListProblems.
func stepOfProblem(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) Step {
	step := Step{
		State: NeedsPerson, Reason: string(candorv1alpha1.ObstacleFailed), AwaitsRollout: true, Candidate: imageupdate.FindVersion(u, r.Version()),
		Obstacle: &candorv1alpha1.Obstacle{Cause: candorv1alpha1.ObstacleFailed, Kind: r.Container.Kind, Namespace: u.Namespace, Name: r.Container.Name},
	}
	if isMerged(u) && u.Status.PullRequest.Tag == r.Version() {
		step.merged = u.Status.PullRequest.URL
	}
	if step.Candidate == nil { // a chart loses its candidates once the upgrade has begun
		step.Summary = fmt.Sprintf("The update of %s to %s needs a person.", path.Base(u.Spec.Image.Repository), cmp.Or(r.Version(), r.Digest))
	}

	diagnosis := say(RoleAction, own("To find the Pods, run "), quote("kubectl get pods -n "+u.Namespace), own("."))
	switch {
	case r.StuckPod != "":
		diagnosis = nil
	case r.State != candorv1alpha1.RolloutFailed:
		step.Reason = string(candorv1alpha1.UpdateRolloutBlocked)
		step.Obstacle.Cause = candorv1alpha1.ObstacleNotReady
	case r.Cause == candorv1alpha1.FailureDeployer && obstacle.IsDeployerFailing(u):
		step.Obstacle = obstacle.Of(u)
		step.Reason = string(step.Obstacle.Cause)
		diagnosis = say(RoleAction, quote(obstacle.AfterMerge(step.Obstacle).String()))
	}

	if !rollout.IsAlarm(r) {
		step.body = slices.Concat(say(RoleAction, own(helpRollout)), say(RoleAction, quote(rollout.DescribeProblem(u.Namespace, r))),
			describeAutomaticMerge(u, r), diagnosis)
		return step
	}

	step.Failure = r
	step.body = slices.Concat(describeWayBack(u, r), describeAutomaticMerge(u, r), diagnosis)
	return step
}

// WithWitness adds where and why a version that the step names has failed or was taken back. updates has the ImageUpdates that the
// reader may see, because no status names another namespace.
func (s Step) WithWitness(u *candorv1alpha1.ImageUpdate, updates []candorv1alpha1.ImageUpdate) Step {
	if s.Candidate == nil {
		return s
	}
	for _, c := range []*candorv1alpha1.Candidate{s.Candidate, imageupdate.FindStronger(&u.Status, s.Candidate)} {
		s.notes = slices.Concat(s.notes, say(RoleFix, quote(rollout.DescribeWitness(u, c, updates))))
	}
	return s
}

// withCorrection names the release to take instead of a Candidate that has failed, or that another namespace has taken back.
func (s Step) withCorrection(u *candorv1alpha1.ImageUpdate) Step {
	if s.State == Declined || s.Reason == candorv1alpha1.ReasonStagingFirst || !imageupdate.HasBadRollout(s.Candidate) || (s.Failure != nil && s.Failure.StuckPod != "") {
		return s
	}
	later := rollout.FindLaterRelease(u, s.Candidate)
	if later == nil {
		return s
	}

	s.Correction = later.Version()
	s.body = slices.Concat(s.body,
		say(RoleFix, own("The later release "), quote(later.Version()+" "+imageupdate.DescribeEffect(later)), own(".")), warnAbout(u, later))
	if s.PullRequest != "" && !s.IsExternal {
		s.body = slices.Concat(s.body, say(RoleAction, own("To get a pull request for a later release, close this one.")))
	}
	return s
}

// describeRunning returns a sentence if the Candidate has run elsewhere, and that can still help a reader to decide.
func describeRunning(s Step) Sentences {
	if s.State == Declined || s.Failure != nil || s.Reason == candorv1alpha1.ReasonStagingFirst {
		return nil
	}

	sentences := say(RoleFix, own(staging.DescribeRunning(s.Candidate)))
	if imageupdate.StagingStateOf(s.Candidate) == candorv1alpha1.StagingAwaited {
		sentences = append(sentences, say(RoleFix, own(staging.Describe(s.Candidate, false)))...)
	}
	return sentences
}
