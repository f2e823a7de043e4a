// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"context"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/deployers"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// defaultBaseBranch is the default of gitOpsRepo.baseBranch.
const defaultBaseBranch = "main"

// Target is the place in Git that defines an ImageUpdate's workloads.
type Target struct {
	// Deployment has no Origin if Candor must search the repository's paths.
	deployers.Deployment
	Repo *candorv1alpha1.GitOpsRepo
	// branch is empty for the repository's default branch.
	branch string
	// URL is set if the branch comes from an origin. It is the origin's repository.
	URL string
	// Refusal, if set, forbids a new pull request. The other fields then only serve the pull request that is open.
	Refusal *fault.Fault
}

// Hash changes whenever the same commit can have another rendering.
func (t Target) Hash() string { return gitops.Hash(t.Deployment) }

func (s *Session) refuse(problem *origin.Problem) *fault.Fault {
	return fault.Waitf(problem.Reason, s.PollInterval, "%s", problem.Message)
}

// locate sets the target from the policy and the workloads' origin. It does not contact the Git server.
func (s *Session) locate(ctx context.Context) error {
	if !s.Settings.IsCluster() && s.Settings.GitOpsRepo == nil {
		return terminal(candorv1alpha1.ReasonGitMisconfigured, "%s has no gitOpsRepo. Add it, or set fixes.mode to Suggest.", s.Settings.Describe())
	}
	deployment, err := s.Origins.Find(ctx, s.Update)
	if err != nil {
		return err
	}
	if s.Settings.IsCluster() {
		s.Target = s.listedTarget(deployment)
	} else {
		s.Target = s.namedTarget(deployment)
	}
	if s.IsRefused() {
		return s.Target.Refusal
	}
	return nil
}

// IsRefused reports whether the target forbids all requests. The recorded repository remains accessible for an open pull
// request, and for the comments about an image that has lost its workloads.
func (s *Session) IsRefused() bool {
	hasOutdatedComments := len(s.Record.Others) > 0 && len(s.Update.Spec.Containers) == 0
	needsRepository := s.Record.IsOpen() || hasOutdatedComments
	staysAccessible := needsRepository && s.Target.Repo != nil
	return s.Target.Refusal != nil && !staysAccessible
}

// listedTarget returns the target under a ClusterSignalPolicy. Teams can create origins, so the repository must be on the policy's list.
func (s *Session) listedTarget(d deployers.Deployment) Target {
	recorded := Target{Repo: gitops.ListedRepository(s.Settings, s.Record.Repository), branch: s.Record.BaseBranch, URL: s.Record.Repository}
	if d.Origin == nil {
		recorded.Refusal = fault.Waitf(candorv1alpha1.ReasonOriginNotFound, s.PollInterval,
			"No Flux or Argo CD resource in this cluster deploys the workload. If Argo CD does, set the manager's --argocd-namespaces or "+
				"--argocd-hub-secret flag. %s", origin.RemedyGitOpsRepo)
		return recorded
	}
	if d.Origin.Problem != nil {
		recorded.Refusal = s.refuse(d.Origin.Problem)
		return recorded
	}
	git := d.Origin.Git
	repo := gitops.ListedRepository(s.Settings, git.Repository.URL())
	if repo == nil {
		recorded.Refusal = fault.Waitf(candorv1alpha1.ReasonRepositoryNotAllowed, s.PollInterval,
			"%s deploys from %.300s, which %s does not list. %s",
			d.Origin.Ref, git.Repository, s.Settings.Describe(), gitops.AdviseOnUnlisted(s.Settings.Cluster, git.Repository))
		return recorded
	}
	return Target{Deployment: d, Repo: repo, branch: git.Branch, URL: repo.Host + "/" + git.Repository.Path}
}

// namedTarget returns the target under a SignalPolicy. It is always the base branch of gitOpsRepo, from which a team may promote changes to
// the branch that is deployed. The origin counts only if it deploys from that repository, and not from a mirror or an artifact.
func (s *Session) namedTarget(d deployers.Deployment) Target {
	repo, o := s.Settings.GitOpsRepo, d.Origin
	t := Target{
		Deployment: deployers.Deployment{Containers: s.Update.Spec.Containers, Owners: d.Owners},
		Repo:       repo, branch: cmp.Or(repo.BaseBranch, defaultBaseBranch),
	}
	reliesOnOrigin := s.Record.IsOpen() && s.Record.OriginHash != t.Hash()
	isInRepository := o != nil && gitops.IsRepository(repo, o.Git.Repository)
	switch {
	case o == nil:
	case isInRepository && o.Problem == nil:
		t.Deployment = d
	case o.Problem != nil && o.Problem.IsDenied && reliesOnOrigin:
		t.Refusal = s.refuse(o.Problem) // a search without the origin could close the pull request
	case o.Problem == nil, repo.Path != "" && repo.YAMLPath != "":
	case o.Problem.Reason == candorv1alpha1.ReasonOriginNotConfirmed, isInRepository && o.Problem.Reason == candorv1alpha1.ReasonSourcePinned:
		t.Refusal = s.refuse(o.Problem)
	}
	return t
}
