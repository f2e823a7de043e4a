// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestASearchRetriesUnavailableImagesAndAUserAlsoRetriesPlatforms(t *testing.T) {
	g := NewWithT(t)
	candidates := []candorv1alpha1.Candidate{
		{Verdict: candorv1alpha1.VerdictUnknown, Reason: candorv1alpha1.UnknownUnavailable, Chart: &candorv1alpha1.ChartUpdate{}},
		{Verdict: candorv1alpha1.VerdictRejected, MissingPlatforms: "linux/amd64", PlatformsHash: "a"},
	}

	retryInspections(candidates, false)
	g.Expect(candidates).To(HaveExactElements(HaveField("Verdict", BeEmpty()), HaveField("Verdict", candorv1alpha1.VerdictRejected)))

	retryInspections(candidates, true)
	g.Expect(candidates[1]).To(BeZero())
}
