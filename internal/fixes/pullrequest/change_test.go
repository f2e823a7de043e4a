// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

func TestPathsAreNormalized(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Paths(&candorv1alpha1.GitOpsRepo{})).To(Equal([]string{""}))
	g.Expect(Paths(&candorv1alpha1.GitOpsRepo{Paths: []string{"./a/", `b\c`, "."}, Path: "/d.yaml"})).To(Equal([]string{"a", "b/c", "", "d.yaml"}))
}

func TestTheBranchNameNeverChanges(t *testing.T) {
	place := manifest.Place{File: "a.yaml", YAMLPath: "image", Image: manifest.ParseImage("web:1.0.0")}
	NewWithT(t).Expect(BranchPrefix(nil) + ChangeName("main", place, manifest.ParseImage("web:1.0.5"))).To(Equal("candor/web-1.0.5-fe568ce32f"))
}

func TestAProposalFromAnotherWorkloadsReportGetsNoPullRequest(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Spec.Containers, u.Status.Proposal = make([]candorv1alpha1.AffectedContainer, 1), &candorv1alpha1.Candidate{Verdict: "Better"}
	g.Expect(Proposal(u)).NotTo(BeNil())
	u.Status.Proposal.RunningIn = "Deployment web"
	g.Expect(Proposal(u)).To(BeNil())
}
