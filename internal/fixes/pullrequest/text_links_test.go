// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAPullRequestLinksToThePageUnlessItOmitsVulnerabilities(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Namespace, u.Status.Proposal = "shop", &candorv1alpha1.Candidate{Tag: "2", Removed: &candorv1alpha1.VulnerabilitySet{
		Total: 1, Top: []candorv1alpha1.Vulnerability{{ID: "CVE-2026-7", Severity: "HIGH"}},
	}}
	g.Expect(Body(Description{Update: u})).NotTo(ContainSubstring("example.com"))
	d := Description{Update: u, Page: "https://candor.example.com"}
	g.Expect(Body(d)).To(And(ContainSubstring("](https://candor.example.com/images?namespace=shop)"),
		ContainSubstring("[workloads](https://candor.example.com/vulnerability?id=CVE-2026-7)")))
	d.OmitVulnerabilities = true
	g.Expect(Body(d)).NotTo(ContainSubstring("example.com"))
}
