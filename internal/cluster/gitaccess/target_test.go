// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

func TestHowAnOriginLimitsANamedRepository(t *testing.T) {
	kargo := &origin.Problem{Reason: candorv1alpha1.ReasonPromotionRequired}
	pinned := &origin.Problem{Reason: candorv1alpha1.ReasonSourcePinned}

	for name, c := range map[string]struct {
		repository, branch, yamlPath string
		problem                      *origin.Problem
		isRefused, isDownstream      bool
	}{
		"the base branch":                 {branch: "main"},
		"another branch":                  {branch: "rendered", isDownstream: true},
		"an artifact":                     {problem: &origin.Problem{IsArtifact: true}, isDownstream: true},
		"another repository":              {repository: "shop/rendered", isDownstream: true},
		"a commit":                        {problem: pinned, isRefused: true},
		"a commit and a named value":      {problem: pinned, yamlPath: "tag"},
		"a commit of another repository":  {problem: pinned, repository: "up/web"},
		"Kargo":                           {problem: kargo, branch: "stage/prod", isRefused: true},
		"a named value in Kargo's input":  {problem: kargo, branch: "stage/prod", yamlPath: "tag"},
		"a named value in Kargo's output": {problem: kargo, branch: "main", yamlPath: "tag", isRefused: true},
	} {
		repo := &candorv1alpha1.GitOpsRepo{Provider: "github", Owner: "shop", Repo: "deploy", Paths: []string{"apps"}, Path: "a.yaml", YAMLPath: c.yamlPath}
		s := Session{Client: &Client{}, Request: Request{Update: &candorv1alpha1.ImageUpdate{}, Settings: &imageupdate.Settings{GitOpsRepo: repo}}}

		target := s.namedTarget(origins.Deployment{Origin: &origin.Origin{
			Git:     origin.Git{Repository: origin.Repository{Host: "github.com", Path: cmp.Or(c.repository, "shop/deploy")}, Branch: c.branch},
			Source:  render.Source{Chain: []render.Resource{{"kind": "Application"}}},
			Problem: c.problem,
		}})

		NewWithT(t).Expect(target.Refusal != nil).To(Equal(c.isRefused), name)
		NewWithT(t).Expect(target.downstream != nil).To(Equal(c.isDownstream), name)
		NewWithT(t).Expect(target.Pin != nil).To(Equal(c.problem == pinned), name)
	}
}

func TestAMissingPermissionHoldsOnlyAPullRequestThatReliesOnTheGenerator(t *testing.T) {
	s := Session{Client: &Client{}, Request: Request{
		Update: &candorv1alpha1.ImageUpdate{}, Settings: &imageupdate.Settings{GitOpsRepo: &candorv1alpha1.GitOpsRepo{}},
	}}
	denied := origins.Deployment{Origin: &origin.Origin{
		Source:  render.Source{Chain: []render.Resource{{"kind": "Kustomization"}}},
		Problem: &origin.Problem{IsArtifact: true, IsDenied: true},
	}}

	for hash, isRefused := range map[string]bool{Target{}.Hash(): false, s.namedTarget(denied).Hash(): false, "traced": true} {
		s.Record = candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Number: 1, OriginHash: hash}
		NewWithT(t).Expect(s.namedTarget(denied).Refusal != nil).To(Equal(isRefused), hash)
	}
}

func TestAPromotionNamesTheOfferedVersion(t *testing.T) {
	for want, status := range map[string]candorv1alpha1.ImageUpdateStatus{
		"Promote 1.0.1 ":            {Proposal: &candorv1alpha1.Candidate{Tag: "1.0.1"}},
		"Promote sha256:b ":         {Proposal: &candorv1alpha1.Candidate{Tag: "1.0.0", Digest: "sha256:b"}},
		"Promote chart web 2.1.0 ":  {Proposal: &candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Name: "web", Version: "2.1.0"}}},
		"trade-off, promote 1.0.1 ": {TradeOff: &candorv1alpha1.Candidate{Tag: "1.0.1"}},
	} {
		u := &candorv1alpha1.ImageUpdate{Status: status}
		u.Spec.Image.Tag = "1.0.0"
		s := Session{Client: &Client{}, Request: Request{Update: u}}

		NewWithT(t).Expect(s.refuse(&origin.Problem{Reason: candorv1alpha1.ReasonPromotionRequired})).To(MatchError(ContainSubstring(want)))
	}
}

func TestAnApplicationAtAReleaseTagNeedsNoAccessToItsRepository(t *testing.T) {
	for revision, want := range map[string]string{
		"v1.2.3": `Application argocd/web is pinned to "v1.2.3" in targetRevision`,
		"main":   "does not list",
	} {
		u := &candorv1alpha1.ImageUpdate{}
		u.Spec.Image.Tag = "1.2.3"
		s := Session{Client: &Client{}, Request: Request{Update: u, Settings: &imageupdate.Settings{Cluster: &candorv1alpha1.ClusterFixes{}}}}

		target := s.listedTarget(origins.Deployment{Origin: &origin.Origin{
			Ref: origin.Ref{Kind: origin.KindApplication, Namespace: "argocd", Name: "web"},
			Git: origin.Git{Repository: origin.Repository{Host: "git.invalid", Path: "up/web"}, Branch: revision},
		}})
		NewWithT(t).Expect(target.Refusal).To(MatchError(ContainSubstring(want)))
	}
}
