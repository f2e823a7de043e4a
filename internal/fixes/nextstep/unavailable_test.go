// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAProposalNamesARefusedTagThatMayFixMore(t *testing.T) {
	g := NewWithT(t)
	image := candorv1alpha1.Artifact{Repository: "web", Tag: "1.0.6"}
	refused := imageupdate.Unavailable(candorv1alpha1.Candidate{Tag: image.Tag}, image, http.StatusPreconditionFailed)
	proposal := candorv1alpha1.Candidate{Tag: "1.0.5", Verdict: candorv1alpha1.VerdictBetter}
	u := &candorv1alpha1.ImageUpdate{
		Status: candorv1alpha1.ImageUpdateStatus{Proposal: &proposal, Candidates: []candorv1alpha1.Candidate{refused, proposal}},
	}

	g.Expect(Of(u).Describe(noon)).To(ContainSubstring("1.0.6"))

	proposal.RemovesAllFixable = true
	g.Expect(Of(u).Describe(noon)).NotTo(ContainSubstring("1.0.6"))
}
