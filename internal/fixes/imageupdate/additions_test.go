// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

func TestOnlyARuleForAnAdditionAcceptsItOrOutdatesTheVerdict(t *testing.T) {
	type spec = candorv1alpha1.SuppressionSpec
	added, report := []string{"N"}, newReport("alpine", "N/CRITICAL/x N/CRITICAL/y")
	c := newBaseline("alpine").Judge(candorv1alpha1.Candidate{}, report)
	r := Replacement{candorv1alpha1.Artifact{Repository: "web"}, []candorv1alpha1.AffectedContainer{{Kind: "Pod", Name: "a"}, {Kind: "Pod", Name: "b"}}}
	for name, test := range map[string]struct {
		spec                   spec
		isAccepted, isOutdated bool
	}{
		"its ID":               {spec{VulnerabilityIDs: added}, true, true},
		"both packages":        {spec{Packages: []string{"x", "y"}}, true, true},
		"one of two packages":  {spec{Packages: []string{"x"}}, false, true},
		"one of two workloads": {spec{VulnerabilityIDs: added, Workload: &candorv1alpha1.WorkloadReference{Kind: "Pod", Name: "a"}}, false, true},
		"another ID":           {spec{VulnerabilityIDs: []string{"M"}}, false, false},
		"another image":        {spec{VulnerabilityIDs: added, ImageRepositories: []string{"db"}}, false, false},
		"a fingerprint":        {spec{VulnerabilityIDs: added, Fingerprint: "0123"}, false, false},
	} {
		g, o := NewWithT(t), Outlook{Rules: suppression.RulesOf(suppression.Rule{Spec: &test.spec, Expiration: time.Unix(2, 0)}), Now: time.Unix(1, 0)}
		g.Expect(o.Accepted(r, report.Entries).Has("N")).To(Equal(test.isAccepted), name)
		isOutdated := o.AdditionsHash(c, []Replacement{r}) != ""
		g.Expect(isOutdated).To(Equal(test.isOutdated), name)
		o.Now = time.Unix(3, 0)
		g.Expect(o.Accepted(r, report.Entries)).To(BeEmpty(), name)
		g.Expect(o.AdditionsHash(c, []Replacement{r})).To(BeEmpty(), name)
	}
}

func TestANewExploitForAnAdditionOutdatesTheVerdict(t *testing.T) {
	g := NewWithT(t)
	kev, err := exploits.ReadKEV(strings.NewReader(`{"vulnerabilities": [{"cveID": "CVE-2025-1001", "dateAdded": "2025-01-01"}]}`))
	g.Expect(err).NotTo(HaveOccurred())
	o, report := Outlook{Exploits: exploits.Data{KEV: kev}}, newReport("alpine", "CVE-2025-1001/LOW/x")
	g.Expect(o.AdditionsHash(newBaseline("alpine").Judge(candorv1alpha1.Candidate{}, report), nil)).NotTo(BeEmpty())
	o.Exploits.AnnotateEntries(report.Entries, nil)
	g.Expect(o.AdditionsHash(newBaseline("alpine").Judge(candorv1alpha1.Candidate{}, report), nil)).To(BeEmpty())
}

func TestASuppressionMattersOnlyForAnAdditionThatAffectsTheVerdict(t *testing.T) {
	const addsX = "removed: {total: 1}, added: {top: [{id: X}]}, "
	checkCandidates(t, DependsOnSuppressions, []example{
		{true, addsX + "verdict: Rejected"},
		{true, addsX + "verdict: Better, addedSuppressed: {}"},
		{false, addsX + "verdict: Better"},
		{false, "added: {top: [{id: X}]}"},
		{false, "removed: {total: 1}"},
	})
}

func TestAnImageWithoutFindingsAcceptsNoAdditionByDefault(t *testing.T) {
	NewWithT(t).Expect(Outlook{}.Accepted(Replacement{}, []findings.Entry{{ID: "X"}})).To(BeEmpty())
}

func TestAChangedStatementOutdatesAVerdictButARuleForWholeFindingsDoesNot(t *testing.T) {
	g := NewWithT(t)
	hash := func(resources string) string {
		outlook := Outlook{Rules: suppression.NewRules(fromYAML[suppression.Resources](resources), 0)}
		c := fromYAML[candorv1alpha1.Candidate]("removed: {total: 1}, added: {top: [{id: X}]}")
		return outlook.AdditionsHash(c, []Replacement{{Image: candorv1alpha1.Artifact{Repository: "shop/web"}}})
	}
	const stating = "VEXSources: [{spec: {imageRepositories: [shop/web]}, status: {statements: [{vulnerabilityIDs: [X], status: %s}]}}]"
	g.Expect(hash(fmt.Sprintf(stating, candorv1alpha1.VEXAffected))).NotTo(Equal(hash(fmt.Sprintf(stating, candorv1alpha1.VEXNotAffected))))
	g.Expect(hash("Suppressions: [{spec: {reason: all}}]")).To(BeEmpty())
}
