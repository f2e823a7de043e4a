// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestEachRuleThatHidesAVulnerabilityIsADecision(t *testing.T) {
	g := NewWithT(t)
	rules := NewRuleSet(suppression.Resources{Suppressions: []candorv1alpha1.Suppression{newRule("whole", -9, 9, wholeWorkload)}, VEXSources: vendorVEX()})
	p := newFilledPlanner(rules, scannedWorkload("web", debEntry("A", "HIGH", "xz", "1.1"), debEntry("B", "LOW", "xz", "1.1"))...)

	decisions, warnings, err := p.ListDecisions(t.Context(), webFinding(hiddenByPlatform))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(decisions).To(ConsistOf(HaveField("Author", "Vendor"), HaveField("Source", "Suppression/whole")))
	g.Expect(decisions).To(HaveEach(HaveField("IsExploited", false)))
	g.Expect(warnings).To(mention("ClusterSuppression platform"))

	g.Expect(p.ListDecisions(t.Context(), webFinding(fromProvider("trivy/config")))).Error().To(HaveOccurred())
}

func TestAnImageIsNotAffectedOnlyIfAllOfItsWorkloadsAgree(t *testing.T) {
	const (
		plain     = "vulnerabilityIDs: [A]"
		justified = plain + ", justification: component_not_present"
		accepted  = justified + ", category: AcceptedRisk"
		onlyWeb   = ", " + wholeWorkload
	)
	entry := debEntry("A", "HIGH", "xz", "1.1")
	for name, test := range map[string]struct {
		specs   []string
		vendor  []candorv1alpha1.VEXSource
		want    candorv1alpha1.VEXStatus
		reason  string
		warning string
	}{
		"no rule":                       {},
		"only the vendor's statement":   {vendor: vendorVEX()},
		"no result of triage":           {specs: []string{plain}, want: candorv1alpha1.VEXAffected},
		"a false positive":              {specs: []string{plain + ", category: FalsePositive"}, want: candorv1alpha1.VEXNotAffected},
		"a justification beside none":   {specs: []string{plain, justified}, want: candorv1alpha1.VEXNotAffected},
		"two justifications":            {specs: []string{justified + ", reason: first", justified}, want: candorv1alpha1.VEXNotAffected, reason: "first"},
		"two accepted risks":            {specs: []string{accepted + ", reason: first", accepted}, want: candorv1alpha1.VEXAffected, reason: "first"},
		"one workload accepts the risk": {specs: []string{justified, accepted + onlyWeb}, want: candorv1alpha1.VEXAffected},
		"accepted in one workload":      {specs: []string{accepted + onlyWeb}, want: candorv1alpha1.VEXAffected},
		"justified in one workload":     {specs: []string{justified + onlyWeb}, warning: "every workload"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			rules := suppression.Resources{VEXSources: test.vendor}
			for i, spec := range test.specs {
				rules.Suppressions = append(rules.Suppressions, newRule(fmt.Sprint("rule-", i), -9, 9, spec))
			}
			p := newFilledPlanner(NewRuleSet(rules), slices.Concat(scannedWorkload("web", entry), scannedWorkload("db", entry))...)

			assessments, warnings, err := p.Assess(t.Context(), []candorv1alpha1.Finding{*webFinding(), newFinding("db", "HIGH"), newFinding("old", "HIGH", markResolved)})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(warnings).To(mention(test.warning))
			if test.want == "" {
				g.Expect(assessments).To(BeEmpty())
			} else {
				g.Expect(assessments).To(ConsistOf(And(HaveField("Status", test.want), HaveField("Reason", test.reason))))
			}
		})
	}
}

func TestAVulnerabilityWithoutAPackageURLIsNamedInsteadOfExported(t *testing.T) {
	for count, last := range map[int]string{10: "package URL", 12: "2 more warnings"} {
		g := NewWithT(t)
		p := newFilledPlanner(ruleSetOf(newRule("whole", -9, 9, wholeWorkload)), scannedWorkload("web", builder.Vulnerabilities(count, "HIGH")...)...)
		assessments, warnings, err := p.Assess(t.Context(), []candorv1alpha1.Finding{*webFinding()})
		g.Expect(assessments, err).To(BeEmpty())
		g.Expect(warnings[len(warnings)-1]).To(ContainSubstring(last))
	}
}

func TestTodaysRulesExplainOnlyThePresent(t *testing.T) {
	g, f := NewWithT(t), webFinding(suppressed(-20, unfixed("A")))
	p := newFilledPlanner(ruleSetOf(newRule("r", -20, 9, "vulnerabilityIDs: [A]")))
	g.Expect(listDetailsAt(t, p, time.Time{}, *f)[0].Decisions).To(ConsistOf(HaveField("Source", "Suppression/r")))
	g.Expect(listDetailsAt(t, p, daysFromNoon(-5).Time, *f)[0]).To(And(HaveField("Decisions", BeEmpty()), HaveField("MayLackDecisions", true)))
}
