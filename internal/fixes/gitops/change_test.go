// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

func TestOnlyListedHostsAreAllowed(t *testing.T) {
	for pair, want := range map[string]bool{
		"https://api.github.com/ GitHub.com":              true,
		"https://git.example.com/ git.example.com:443":    true,
		"http://git.example.com/ http://git.example.com/": true,
		"http://[::1]:3000/ [::1]:3000":                   true,
		"http://git.example.com/ git.example.com":         false,
		"http://git.example.com:443/ git.example.com":     false,
		"https://git.example.com:8443/ git.example.com":   false,
		"http://example.com:81/ https://example.com:81":   false,
		"https://api.example.com/ example.com":            false,
		"https://git.example.com/ ":                       false,
	} {
		address, host, _ := strings.Cut(pair, " ")
		api, err := url.Parse(address)
		NewWithT(t).Expect(IsAllowed(api, []string{host}), err).To(Equal(want), pair)
	}
}

func TestPathsAreNormalized(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Paths(&candorv1alpha1.GitOpsRepo{})).To(Equal([]string{""}))
	g.Expect(Paths(&candorv1alpha1.GitOpsRepo{Paths: []string{"./a/", `b\c`, "."}, Path: "/d.yaml"})).To(Equal([]string{"a", "b/c", "", "d.yaml"}))
}

func TestTheBranchNameNeverChanges(t *testing.T) {
	place := manifest.Place{File: "a.yaml", YAMLPath: "image", Image: manifest.ParseImage("web:1.0.0")}
	NewWithT(t).Expect(BranchPrefix(nil) + ChangeName("main", place, manifest.ParseImage("web:1.0.5"))).To(Equal("candor/web-1.0.5-fe568ce32f"))
}

func TestAnOriginIsComparedWithTheNamedRepository(t *testing.T) {
	for pair, want := range map[string]bool{
		"github  git@github.com:Shop/deploy.git":                               true,
		"github  ssh://git@ssh.github.com:443/shop/deploy":                     true,
		"gitlab https://example.com/git/ https://example.com/git/shop/deploy":  true,
		"gitlab https://example.com/git/ git@example.com:shop/deploy":          true,
		"gitea http://example.com:3000 ssh://git@example.com:2222/shop/deploy": true,
		"gitea https://example.com:3000 https://example.com/shop/deploy":       false,
		"gitea https://api.example.com https://example.com/shop/deploy":        false,
		"gitlab  https://github.com/shop/deploy":                               false,
		"github  https://github.com/shop/deploy2":                              false,
	} {
		fields := strings.Split(pair, " ")
		repository, _ := origin.ParseRepository(fields[2])
		named := &candorv1alpha1.GitOpsRepo{Provider: candorv1alpha1.GitProvider(fields[0]), Host: fields[1], Owner: "shop", Repo: "deploy"}
		NewWithT(t).Expect(IsRepository(named, repository)).To(Equal(want), pair)
	}
}

func TestAProposalFromAnotherWorkloadsReportGetsNoPullRequest(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Spec.Containers, u.Status.Proposal = make([]candorv1alpha1.AffectedContainer, 1), &candorv1alpha1.Candidate{Verdict: "Better"}
	g.Expect(Proposal(u)).NotTo(BeNil())
	u.Status.Proposal.RunningIn = "Deployment web"
	g.Expect(Proposal(u)).To(BeNil())
}
