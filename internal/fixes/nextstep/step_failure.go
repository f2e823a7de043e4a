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
)

// stepOfFailure gives the way back from a version with which a workload does not work.
func stepOfFailure(u *candorv1alpha1.ImageUpdate, failure *candorv1alpha1.Rollout) Step {
	step := Step{
		State: NeedsPerson, AwaitsRollout: true, Failure: failure, Candidate: imageupdate.FindVersion(u, failure.Version()),
		Obstacle: &candorv1alpha1.Obstacle{
			Cause: candorv1alpha1.ObstacleFailed, Kind: failure.Container.Kind, Namespace: u.Namespace, Name: failure.Container.Name,
		},
	}

	cause := describeFailure(u.Namespace, failure)
	if failure.Cause == candorv1alpha1.FailureDeployer && obstacle.IsDeployerFailing(u) {
		step.Obstacle = obstacle.Of(u)
		cause = obstacle.AfterMerge(step.Obstacle)
	}
	step.Reason = string(step.Obstacle.Cause)

	wayBack := say(RoleAction, own("Go back to the previous version, or deploy a later release."))
	if isMerged(u) && u.Status.PullRequest.Tag == failure.Version() {
		step.merged = u.Status.PullRequest.URL
		wayBack = say(RoleAction, own("Revert "), linkTo(step.merged), own(", or deploy a later release."))
	}

	step.body = slices.Concat(wayBack, say(RoleAction, quote(cause.String())))
	if step.Candidate == nil { // a chart loses its candidates once the upgrade has begun
		step.Summary = fmt.Sprintf("The update of %s to %s has failed.", path.Base(u.Spec.Image.Repository), cmp.Or(failure.Version(), failure.Digest))
	}
	return step
}

func describeFailure(namespace string, failure *candorv1alpha1.Rollout) obstacle.Advice {
	return obstacle.Advice{
		Cause: fmt.Sprintf("%s %s/%s has failed with %s, because %s.",
			failure.Container.Kind, namespace, failure.Container.Name, cmp.Or(failure.Version(), "the new image"), rollout.DescribeCause(failure.Cause)),
		Lead: "To find the Pods, run", Command: "kubectl get pods -n " + namespace,
	}
}

// withCorrection names the release to take instead of a Candidate that has failed, or that another namespace has taken back.
func (s Step) withCorrection(u *candorv1alpha1.ImageUpdate) Step {
	if s.State == Declined || !imageupdate.HasBadRollout(s.Candidate) {
		return s
	}
	later := rollout.FindLaterRelease(u, s.Candidate)
	if later == nil {
		return s
	}

	s.Correction = later.Version()
	s.body = slices.Concat(s.body,
		say(RoleFix, own("The later release "), quote(later.Version()+" "+imageupdate.DescribeEffect(later)), own(".")))
	if s.PullRequest != "" && !s.IsExternal {
		s.body = slices.Concat(s.body, say(RoleAction, own("To get a pull request for a later release, close this one.")))
	}
	return s
}

// describeRolloutResult returns what the cluster has shown about the Candidate, unless the step already states it.
func describeRolloutResult(s Step) Sentences {
	switch c := s.Candidate; {
	case s.State == Declined, s.Failure != nil:
		return nil
	case !imageupdate.HasBadRollout(c):
		return say(RoleFix, own(rollout.DescribeRunning(c)))
	case s.Reason == string(candorv1alpha1.ObjectionRolloutFailed), s.Reason == string(candorv1alpha1.ObjectionTakenBack):
		return nil
	default:
		return say(RoleWarning, own("Review the update"), own(", because "+imageupdate.DescribeBadResult(c.RolloutResult)+"."))
	}
}
