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
	found := manifest.Find([]manifest.File{{Path: "a.yaml", Content: []byte("image: web:1.0.0")}},
		manifest.Query{Current: manifest.ParseImage("web:1.0.0"), Proposed: manifest.ParseImage("web:1.0.5")})
	NewWithT(t).Expect(Branch("main", found)).To(Equal("candor/web-1.0.5-fe568ce32f"))
}

func TestAProposalFromAnotherWorkloadsReportGetsNoPullRequest(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Spec.Containers, u.Status.Proposal = make([]candorv1alpha1.AffectedContainer, 1), &candorv1alpha1.Candidate{Verdict: "Better"}
	g.Expect(Proposal(u)).NotTo(BeNil())
	u.Status.Proposal.RunningIn = "Deployment web"
	g.Expect(Proposal(u)).To(BeNil())
}
