// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"fmt"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/origins"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// defaultBaseBranch is the default of gitOpsRepo.baseBranch.
const defaultBaseBranch = "main"

// target is the place in Git that a check is about.
type target struct {
	// Deployment has no Origin if Candor must search the repository's paths.
	origins.Deployment
	repo *candorv1alpha1.GitOpsRepo
	// branch is empty for the repository's default branch.
	branch string
	// url is set if the branch comes from an origin. It is the origin's repository.
	url string
	// refusal, if set, forbids a new pull request. The other fields then only serve the pull request that is open.
	refusal *outcome
}

// hash changes whenever the same commit can have another rendering.
func (t target) hash() string { return gitops.Hash(t.Deployment) }

func (c *check) refuse(problem *origin.Problem) *outcome {
	return &outcome{problem.Reason, problem.Message, c.PollInterval}
}

// locate sets the target from the policy and the workloads' origin. It does not contact the Git server.
func (c *check) locate(ctx context.Context) error {
	if !c.settings.IsCluster() && c.settings.GitOpsRepo == nil {
		return misconfigured(0, "%s has no gitOpsRepo. Add it, or set fixes.mode to Suggest.", c.settings.Describe())
	}
	deployment, err := c.Origins.Find(ctx, c.update)
	if err != nil {
		return err
	}
	if c.settings.IsCluster() {
		c.target = c.listedTarget(deployment)
	} else {
		c.target = c.namedTarget(deployment)
	}
	switch {
	case c.target.refusal == nil:
		return nil
	case c.record.IsOpen() && c.target.repo != nil:
		return nil
	}
	c.pause()
	return c.target.refusal
}

// listedTarget returns the target under a ClusterSignalPolicy. Teams can create origins, so the repository must be on the policy's list.
func (c *check) listedTarget(d origins.Deployment) target {
	recorded := target{repo: c.settings.ListedRepository(c.record.Repository), branch: c.record.BaseBranch, url: c.record.Repository}
	if d.Origin == nil {
		recorded.refusal = &outcome{
			candorv1alpha1.ReasonOriginNotFound,
			"No Flux or Argo CD resource in this cluster deploys the workload. " + origin.RemedyGitOpsRepo, c.PollInterval,
		}
		return recorded
	}
	if d.Origin.Problem != nil {
		recorded.refusal = c.refuse(d.Origin.Problem)
		return recorded
	}
	git := d.Origin.Git
	repo := c.settings.ListedRepository(git.Repository.URL())
	if repo == nil {
		recorded.refusal = &outcome{candorv1alpha1.ReasonRepositoryNotAllowed, fmt.Sprintf(
			"%s deploys from %.300s, which %s does not list. An administrator can add it to spec.fixes.repositories.",
			d.Origin.Ref, git.Repository, c.settings.Describe()), c.PollInterval}
		return recorded
	}
	return target{Deployment: d, repo: repo, branch: git.Branch, url: repo.Host + "/" + git.Repository.Path}
}

// namedTarget returns the target under a SignalPolicy. It is always the base branch of gitOpsRepo, from which a team may promote changes to
// the branch that is deployed. The origin counts only if it deploys from that repository, and not from a mirror or an artifact.
func (c *check) namedTarget(d origins.Deployment) target {
	repo, o := c.settings.GitOpsRepo, d.Origin
	t := target{
		Deployment: origins.Deployment{Containers: c.update.Spec.Containers, Owners: d.Owners},
		repo:       repo, branch: cmp.Or(repo.BaseBranch, defaultBaseBranch),
	}
	isInRepository := o != nil && gitops.IsRepository(repo, o.Git.Repository)
	switch {
	case o == nil:
	case isInRepository && o.Problem == nil:
		t.Deployment = d
	case o.Problem == nil, repo.Path != "" && repo.YAMLPath != "":
	case o.Problem.Reason == candorv1alpha1.ReasonOriginNotConfirmed, isInRepository && o.Problem.Reason == candorv1alpha1.ReasonSourcePinned:
		t.refusal = c.refuse(o.Problem)
	}
	return t
}
