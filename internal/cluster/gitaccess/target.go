// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"context"
	"errors"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// defaultBaseBranch is the default of gitOpsRepo.baseBranch.
const defaultBaseBranch = "main"

// Target is the place in Git that defines an ImageUpdate's workloads.
type Target struct {
	// Deployment has no Origin if Candor must search the repository's paths.
	origins.Deployment
	Repo *candorv1alpha1.GitOpsRepo
	// branch is empty for the repository's default branch.
	branch string
	// URL is set if the branch comes from an origin. It is the origin's repository.
	URL string
	// downstream has the links of an origin that deploys an artifact, another repository or another branch, which may be built from this one.
	downstream []render.Resource
	// Pin is set if the origin is pinned to a tag or commit. It has a remedy for an image that Repo does not set.
	Pin *origin.Problem
	// Refusal, if set, forbids a new pull request. The other fields then only serve the pull request that is open.
	Refusal *fault.Fault
}

// Hash changes whenever the same commit can have another rendering.
func (t Target) Hash() string {
	if t.Origin == nil && t.downstream != nil {
		return pullrequest.Hash(t.Deployment, t.downstream)
	}
	return pullrequest.Hash(t.Deployment)
}

func (s *Session) refuse(problem *origin.Problem) *fault.Fault {
	message := problem.Message
	if problem.Reason == candorv1alpha1.ReasonPromotionRequired && s.Update.Status.Offer() != nil {
		message = advisePromotion(s.Update) + " " + message
	}
	return fault.Waitf(problem.Reason, s.PollInterval, "%s", message)
}

// advisePromotion names the version that u offers.
func advisePromotion(u *candorv1alpha1.ImageUpdate) string {
	offer := u.Status.Offer()
	version := offer.Version()
	switch {
	case offer.Chart != nil:
		version = "chart " + offer.Chart.Name + " " + version
	case offer.Tag == u.Spec.Image.Tag: // the tag was pushed again
		version = offer.Digest
	}

	if offer == u.Status.TradeOff {
		return "If you accept the trade-off, promote " + version + " with Kargo."
	}
	return "Promote " + version + " with Kargo."
}

// locate sets the target from the policy and the workloads' origin. It does not contact the Git server.
func (s *Session) locate(ctx context.Context) error {
	if !s.Settings.IsCluster() && s.Settings.GitOpsRepo == nil {
		return terminal(candorv1alpha1.ReasonGitMisconfigured, "%s has no gitOpsRepo. Add it, or set fixes.mode to Suggest.", s.Settings.Describe())
	}

	deployment, err := s.findDeployment(ctx)
	if err != nil {
		return err
	}

	s.Target = s.targetOf(deployment)
	if s.IsRefused() {
		return s.Target.Refusal
	}
	return nil
}

// findDeployment shares an origin for a whole PollInterval, because the imageupdate controller reads it as often while a pull request is
// open, and reports a change at once.
func (s *Session) findDeployment(ctx context.Context) (origins.Deployment, error) {
	if s.Deployment != nil {
		return *s.Deployment, nil
	}
	if recent, isRecent := s.Origins.Recall(s.Update, s.PollInterval); isRecent && s.MayShare {
		s.isOriginShared = true
		return recent, nil
	}
	return s.Origins.Find(ctx, s.Update)
}

func (s *Session) confirmOrigin(ctx context.Context) error {
	if !s.isOriginShared {
		return nil
	}

	s.isOriginShared = false
	deployment, err := s.Origins.Find(ctx, s.Update)
	if err == nil && s.targetOf(deployment).Hash() != s.Target.Hash() {
		return errors.New("the origin changed during the reconciliation")
	}
	return err
}

func (s *Session) targetOf(d origins.Deployment) Target {
	if s.Settings.IsCluster() {
		return s.listedTarget(d)
	}
	return s.namedTarget(d)
}

// IsRefused reports whether the target forbids all requests. The recorded repository remains accessible for an open pull
// request, and for the comments, outcomes and merges of an image that has lost its workloads.
func (s *Session) IsRefused() bool {
	hasTexts := len(s.Record.Others) > 0 || len(s.Record.Outcomes) > 0 || s.Record.AutomaticMerge != nil
	needsRepository := s.Record.IsOpen() || (hasTexts && len(s.Update.Spec.Containers) == 0)
	staysAccessible := needsRepository && s.Target.Repo != nil
	return s.Target.Refusal != nil && !staysAccessible
}

// listedTarget returns the target under a ClusterSignalPolicy. Teams can create origins, so the repository must be on the policy's list.
func (s *Session) listedTarget(d origins.Deployment) Target {
	recorded := Target{Repo: pullrequest.ListedRepository(s.Settings, s.Record.Repository), branch: s.Record.BaseBranch, URL: s.Record.Repository}
	if d.Origin == nil {
		recorded.Refusal = fault.Waitf(candorv1alpha1.ReasonOriginNotFound, s.PollInterval,
			"No Kustomization, HelmRelease or Application in this cluster deploys the workload. If Argo CD does, set the manager's "+
				"--argocd-namespaces or --argocd-hub-secret flag. %s", origin.RemedyGitOpsRepo)
		return recorded
	}
	if d.Origin.Problem != nil {
		recorded.Refusal = s.refuse(d.Origin.Problem)
		return recorded
	}
	git := d.Origin.Git
	repo := pullrequest.ListedRepository(s.Settings, git.Repository.URL())
	if repo == nil && deploysReleaseTag(d.Origin, s.Update.Spec.Image) { // allowing the repository would not help
		pin := origin.Pinned(d.Origin.Ref, "targetRevision", git.Branch)
		pin.Message += " If it is a branch already, list the repository in " + s.Settings.Describe() + "."
		recorded.Refusal = s.refuse(pin)
		return recorded
	}
	if repo == nil {
		recorded.Refusal = fault.Waitf(candorv1alpha1.ReasonRepositoryNotAllowed, s.PollInterval,
			"%s deploys from %.300s, which %s does not list. %s",
			d.Origin.Ref, git.Repository, s.Settings.Describe(), pullrequest.AdviseOnUnlisted(s.Settings.Cluster, git.Repository))
		return recorded
	}
	return Target{Deployment: d, Repo: repo, branch: git.Branch, URL: repo.Host + "/" + git.Repository.Path}
}

// deploysReleaseTag reports whether an Application's revision is the image's version. Its spec does not distinguish a tag from a branch.
func deploysReleaseTag(o *origin.Origin, image candorv1alpha1.Artifact) bool {
	isSame := strings.TrimPrefix(o.Git.Branch, "v") == strings.TrimPrefix(image.Tag, "v")
	return o.Kind == origin.KindApplication && isSame && imageupdate.IsVersioned(image.Tag)
}

// namedTarget returns the target under a SignalPolicy. It is always the base branch of gitOpsRepo, from which a team may promote changes to
// the branch that is deployed. The origin counts only if it deploys from that repository, and not from a mirror or an artifact.
func (s *Session) namedTarget(d origins.Deployment) Target {
	repo, o := s.Settings.GitOpsRepo, d.Origin
	t := Target{
		Deployment: origins.Deployment{Containers: s.Update.Spec.Containers, Owners: d.Owners},
		Repo:       repo, branch: cmp.Or(repo.BaseBranch, defaultBaseBranch),
	}
	if o == nil {
		return t
	}

	isInRepository := pullrequest.IsRepository(repo, o.Git.Repository)
	mayDeployBase := isInRepository && cmp.Or(o.Git.Branch, t.branch) == t.branch
	if o.Problem == nil {
		if isInRepository {
			t.Deployment = d
		}

		namesSourceFiles := !mayDeployBase && len(repo.Paths) > 0
		if !isInRepository || namesSourceFiles {
			t.downstream = o.SourceFor(s.Update.Spec.Image.Tag, s.Update.Spec.Image.Digest).Chain
		}
		return t
	}

	if o.Problem.IsArtifact {
		t.downstream = o.Source.Chain
	}

	wasSearched := s.Record.OriginHash == t.Hash() || s.Record.OriginHash == pullrequest.Hash(t.Deployment)
	reliesOnOrigin := s.Record.IsOpen() && !wasSearched
	namesValue := repo.Path != "" && repo.YAMLPath != ""
	isRefused := false
	switch reason := o.Problem.Reason; {
	case o.Problem.IsDenied:
		isRefused = reliesOnOrigin // a search without the origin could close the pull request
	case reason == candorv1alpha1.ReasonPromotionRequired:
		isRefused = mayDeployBase || !namesValue
	case reason == candorv1alpha1.ReasonOriginNotConfirmed:
		isRefused = !namesValue
	case reason == candorv1alpha1.ReasonSourcePinned:
		t.Pin = o.Problem
		isRefused = isInRepository && !namesValue
	}

	if isRefused {
		t.Refusal = s.refuse(o.Problem)
	}
	return t
}
