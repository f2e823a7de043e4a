// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
)

func TestExplanationIsLabelledAndInertUnlessVulnerabilitiesAreOmitted(t *testing.T) {
	for name, proposal := range map[string]*candorv1alpha1.Candidate{"image": {Tag: "2"}, "chart": {Chart: &candorv1alpha1.ChartUpdate{}}} {
		t.Run(name, func(t *testing.T) {
			g, d := NewWithT(t), Description{Update: &candorv1alpha1.ImageUpdate{}}
			d.Update.Status.Proposal = proposal
			g.Expect(Body(d)).NotTo(ContainSubstring(passage.Label))
			d.Explanation = "Ask` @all.\n/merge"
			g.Expect(Body(d)).To(ContainSubstring("\n" + passage.Label + ": `Ask' @all. /merge`\n"))
			d.OmitVulnerabilities = true
			g.Expect(Body(d)).NotTo(Or(ContainSubstring(passage.Label), ContainSubstring("@all")))
		})
	}
}

func TestExplanationClosesNoIssue(t *testing.T) {
	d := Description{Update: &candorv1alpha1.ImageUpdate{}, Explanation: "Closes #12"}
	d.Update.Status.Proposal = &candorv1alpha1.Candidate{Tag: "2"}
	NewWithT(t).Expect(Body(d)).To(ContainSubstring("Closes # 12"))
}
