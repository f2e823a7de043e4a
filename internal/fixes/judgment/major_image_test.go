// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAChartThatGivesAnImageANewMajorVersionNeedsAPerson(t *testing.T) {
	for tag, want := range map[string]Effect{"1.24.0": Allow, "2.0.2": Review} {
		change := candorv1alpha1.ImageChange{From: candorv1alpha1.Artifact{Tag: "1.21.2"}, To: candorv1alpha1.Artifact{Repository: "vault", Tag: tag}}
		c := &candorv1alpha1.Candidate{Verdict: candorv1alpha1.VerdictBetter}
		c.Chart = &candorv1alpha1.ChartUpdate{CurrentVersion: "0.32.0", Version: "0.33.0", Images: []candorv1alpha1.ImageChange{change}}
		row := rowOfCandidate(&candorv1alpha1.ImageUpdate{}, "", c, time.Time{}).decide()

		g := NewWithT(t)
		g.Expect(row.Effect).To(Equal(want), tag)
		g.Expect(row.IsTradeOff()).To(BeFalse(), "a draft would replace the open pull request")
		if want == Review {
			g.Expect(row.Step().Detail).To(ContainSubstring("vault from 1.21.2 to 2.0.2"))
		}
	}
}
