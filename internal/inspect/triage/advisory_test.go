// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestAMatchCountsEachContainerOnce(t *testing.T) {
	g := NewWithT(t)
	matches, tally := ListMatches([]Occurrence{
		{ID: "B", Severity: "CRITICAL"},
		{ID: "A", Severity: "HIGH", Package: "xz"},
		{ID: "A", Severity: "LOW", Package: "lzma", IsExploited: true},
		{ID: "A", Container: "app"},
		{ID: "A", Container: "app", Workload: "web"},
		{ID: "A", Container: "app", Workload: "web", Namespace: "shop"},
		{ID: "A", Container: "app", Workload: "web", Namespace: "shop", Cluster: "east"},
	}, NewSearch().Advisory)
	g.Expect(tally).To(Equal(Tally{Vulnerabilities: 2, Containers: 5, Occurrences: 6}))
	g.Expect(matches[0]).To(Equal(Match{Advisory{ID: "A"}, "HIGH", []string{"lzma", "xz"}, []string{}, 5, true}))
}

func TestAnAdvisoryHasTheTitleAndScoreFromTheReports(t *testing.T) {
	g := NewWithT(t)
	s := NewSearch()
	fill(s, []any{newReport("StatefulSet", "db", xz)})
	g.Expect(s.Advisory(xz)).To(And(HaveField("Title", "A title that says nothing"), HaveField("Score", 7.5)))
	g.Expect(ReportPartFields(SearchedReportTypes()[0])).To(ContainElement("report.vulnerabilities.title"))
	g.Expect(ReportPartFields(findings.ReportType{})).To(BeEmpty())
}
