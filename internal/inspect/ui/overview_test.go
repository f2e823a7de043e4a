// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAllTilesCountVulnerabilities(t *testing.T) {
	b := &backlog{t: t}
	b.add("shop", "1.0.0", "", "yaml")
	b.add("blog", "1.0.0", "", "yaml")
	for _, f := range b.Findings {
		f.Spec.History.Open[0].Change = candorv1alpha1.ChangeNew
	}

	for _, title := range []string{"Open vulnerabilities", "New this week"} {
		NewWithT(t).Expect(b.render("")).To(ContainSubstring(title + "<strong>1</strong><small>in 2 containers"))
	}
}

func TestThePagesExplainHowToTurnOnFixes(t *testing.T) {
	for _, address := range []string{"", "updates"} {
		g, b := NewWithT(t), &backlog{t: t}
		b.add("shop", "1.0.0", "", "yaml")
		g.Expect(b.render(address)).To(ContainSubstring("Fixes are off"))

		b.Policies.Cluster = []candorv1alpha1.ClusterSignalPolicy{{Spec: candorv1alpha1.ClusterSignalPolicySpec{
			Providers: []string{"trivy"}, Fixes: &candorv1alpha1.ClusterFixes{Mode: candorv1alpha1.FixModeSuggest},
		}}}
		g.Expect(b.render(address)).NotTo(ContainSubstring("Fixes are off"))
	}
}
