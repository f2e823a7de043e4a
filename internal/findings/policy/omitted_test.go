// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestAnOmissionListsThePackagesThatHaveOnlyUnratedEntries(t *testing.T) {
	unratedIn := func(id, pkg string) any { return builder.Vulnerability(id, pkg, "UNKNOWN") }
	ratedIn := func(id, pkg string) any { return builder.Vulnerability(id, pkg, "HIGH") }
	for name, test := range map[string]struct {
		entries  []any
		count    int32
		packages []string
	}{
		"only unrated entries":     {[]any{unratedIn("GO-1", "stdlib"), unratedIn("GO-2", "stdlib")}, 2, []string{"stdlib"}},
		"also a rated entry":       {[]any{unratedIn("GO-1", "stdlib"), ratedIn("GO-2", "stdlib")}, 1, nil},
		"another package is rated": {[]any{unratedIn("GO-1", "stdlib"), ratedIn("CVE-2026-1", "zlib")}, 1, []string{"stdlib"}},
		"more than ten packages": {
			append(builder.Vulnerabilities(12, "UNKNOWN"), unratedIn("GO-1", "stdlib")), 13,
			[]string{"stdlib", "package-0", "package-1", "package-2", "package-3", "package-4", "package-5", "package-6", "package-7", "package-8"},
		},
	} {
		reportType, _ := reportTypes.ByProvider("trivy")
		report := pool.New(1<<20).Add(reportType, builder.VulnerabilityReport("shop", "StatefulSet", "db", "app", test.entries))
		omissions := Omissions{}
		omissions.AddReport(reportType, report, Filter{MinRank: findings.High}, func([]findings.Entry) {})
		g := NewWithT(t)
		g.Expect(omissions["Unrated"].Count).To(Equal(test.count), name)
		g.Expect(omissions["Unrated"].Packages).To(ConsistOf(test.packages), name)
	}
}

func TestAnEvaluationErrorIsOmittedWithAnyUnknownSeverity(t *testing.T) {
	reportType, _ := reportTypes.ByProvider("policyreport")
	report := pool.New(1<<20).Add(reportType, builder.KyvernoReport("shop", "Pod", "db", "a=error b=unrated"))
	for unknown, unratedCount := range map[findings.Rank]int32{findings.Unknown: 1, findings.Low: 0, findings.High: 0} {
		omissions := Omissions{}
		omissions.AddReport(reportType, report, Filter{MinRank: findings.High, UnknownRank: unknown}, func([]findings.Entry) {})
		NewWithT(t).Expect(omissions["NotEvaluated"].Count).To(BeEquivalentTo(1))
		NewWithT(t).Expect(omissions["Unrated"].Count).To(Equal(unratedCount))
	}
}
