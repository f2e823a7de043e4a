// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestAFindingIsDescribedByItsMostCompleteRecord(t *testing.T) {
	a := scanned(-2, critical("A"))
	checks := fromProvider("trivy/config")
	listed := withEvidence("top: [{id: B, message: second}, {id: A, message: first}]")
	hidesB := scannedWith(-2, history.Scan{Entries: []findings.Entry{high("A"), critical("B")}, Unsuppressed: []findings.Entry{high("A")}})
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    string
	}{
		"stale":                     {webFinding(a, staleSince(-1)), "last known: 1 critical; 1 fixable"},
		"stale without a history":   {webFinding(staleSince(-1)), "summary"},
		"stale without open IDs":    {webFinding(a, scanned(-1), staleSince(-1)), "summary"},
		"stale checks":              {webFinding(checks, a, staleSince(-1)), "summary"},
		"recurred":                  {webFinding(withStatus("timesRecurred: 1")), "2 high; recurred 1 time"},
		"not scanned":               {webFinding(fromProvider("coverage"), withEvidence("top: [{id: NeverScanned}]")), "not scanned: NoReport"},
		"a gap without entries":     {webFinding(fromProvider("coverage")), "2 high"},
		"a history at its limit":    {webFinding(a, withOmittedIDs), "2 high"},
		"only fixes":                {webFinding(scanned(-2, critical("A"), high("B"))), "1 critical, 1 high; 2 fixable"},
		"one severity":              {webFinding(scanned(-2, unfixed("A"), high("B"))), "2 high; 1 fixable"},
		"no fix":                    {webFinding(scanned(-2, findings.Entry{ID: "A", Package: "xz", Rank: findings.Critical}, unfixed("B"))), "1 critical, 1 high"},
		"a vulnerability's message": {webFinding(withEvidence("top: [{id: CVE-2024-3094, message: text}]")), "2 high"},
		"a check without a message": {webFinding(checks, withEvidence("top: [{id: A}]")), "2 high"},
		"a suppressed check":        {webFinding(checks, listed, hidesB), "1 high; first"},
		"too many checks":           {webFinding(checks, listed, hidesB, withOmittedIDs), "2 high; second"},
		"secrets":                   {webFinding(fromProvider("trivy/secrets"), listed, hidesB), "2 high; second"},
	} {
		test.finding.Spec.Summary = "summary"
		NewWithT(t).Expect(RankFindings([]candorv1alpha1.Finding{*test.finding}, nil, noon)[0].Describe(noon)).To(Equal(test.want), name)
	}
}

func TestClosedFindingsFollowTheOpenOnesByTheirLastChange(t *testing.T) {
	list := []candorv1alpha1.Finding{newFinding("a", "CRITICAL", staleSince(-5)), newFinding("b", "LOW", staleSince(-1)), newFinding("c", "", withoutEvidence)}
	NewWithT(t).Expect(RankFindings(list, nil, noon)).To(HaveExactElements(HaveField("Finding", "c"), HaveField("Finding", "b"), HaveField("Finding", "a")))
	NewWithT(t).Expect(ImageOf(&list[2])).To(BeEmpty())
}

func TestFindingsWithoutADigestAreNotGrouped(t *testing.T) {
	list := []candorv1alpha1.Finding{newFinding("a", "HIGH", withDigest("")), newFinding("b", "HIGH", withDigest(""))}
	NewWithT(t).Expect(RankProblems(list, nil, noon)).To(HaveLen(2))
}
