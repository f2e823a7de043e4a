// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheNewsOfSeveralClustersHaveOneItemForEachChange(t *testing.T) {
	east, _ := ListNews([]candorv1alpha1.Finding{*webFinding(scanned(-2, high("A"), critical("B")))}, daysFromNoon(-7).Time)
	west, _ := ListNews([]candorv1alpha1.Finding{*webFinding(scanned(-4, critical("A")), withExploits("A"))}, daysFromNoon(-7).Time)
	var rows []string
	for _, n := range MergeNews([][]News{east, west}) {
		rows = append(rows, fmt.Sprintf("%s %s exploited=%t findings=%d days=%d", n.ID, n.Severity, n.IsExploited, len(n.Findings), daysAgo(n.Time)))
	}
	NewWithT(t).Expect(rows).To(HaveExactElements("A CRITICAL exploited=true findings=2 days=4", "B CRITICAL exploited=false findings=1 days=2"))
}

func TestOnlyAnOpenFindingWithEvidenceNeedsAHistory(t *testing.T) {
	NewWithT(t).Expect(DescribeHistoryGaps(*webFinding(markResolved), *webFinding(withoutEvidence))).To(BeEmpty())
}
