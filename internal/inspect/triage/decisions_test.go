// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"strings"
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

func TestASuppressedIDNamesTheRulesOfItsTime(t *testing.T) {
	const byID = "vulnerabilityIDs: [A]"
	hidden := suppressed(-20, unfixed("A"))
	fixed := webFinding(hidden, scanned(-10))
	fixable := withEvidence("top: [{id: A, package: xz, installedVersion: '1', fixedVersion: '2'}, {id: A, package: lzma, fixedVersion: '2'}]")
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		rules   RuleSet
		at      time.Time
		want    string
	}{
		"an active rule":                  {finding: webFinding(hidden, fixable, hiddenByPlatform), rules: ruleSetOf(newRule("r", -20, 9, byID)), want: "/r"},
		"a rule that expired yesterday":   {finding: webFinding(hidden), rules: ruleSetOf(newRule("r", -20, -1, byID))},
		"an unreadable rule":              {finding: webFinding(hidden, hiddenByPlatform), want: "/platform"},
		"an unreadable rule after a fix":  {finding: webFinding(hidden, scanned(-10), hiddenByPlatform)},
		"a rule for a stale Finding":      {finding: webFinding(hidden, staleSince(-30), fromProvider("trivy/config")), rules: ruleSetOf(newRule("r", -20, 9, byID)), want: "/r"},
		"a rule that has replaced one":    {finding: fixed, rules: ruleSetOf(newRule("old", -20, -11, byID), newRule("r", -11, -5, byID)), want: "/r"},
		"an expiration during a downtime": {finding: fixed, rules: ruleSetOf(newRule("r", -20, -12, byID)), want: "/r"},
		"a rule from after the fix":       {finding: fixed, rules: ruleSetOf(newRule("r", -5, 9, byID))},
		"a package that is gone":          {finding: fixed, rules: ruleSetOf(newRule("r", -20, 9, byID+", packages: [xz]")), want: "/r"},
		"a rule for another package":      {finding: fixed, rules: ruleSetOf(newRule("r", -20, 9, wholeWorkload+", packages: [tar]"))},
		"a fingerprint of that time":      {finding: fixed, rules: ruleSetOf(newRule("web-1", -20, 9, wholeWorkload+", fingerprint: abc")), want: "/web-1"},
		"an earlier fingerprint":          {finding: fixed, rules: ruleSetOf(newRule("web-1", -30, 9, wholeWorkload+", fingerprint: abc"))},
		"a restored VEXSource":            {finding: webFinding(hidden, fixable, withEvidence(nginxImage)), at: daysFromNoon(-10).Time, rules: NewRuleSet(suppression.Resources{VEXSources: vendorVEX()}), want: "/vendor"},
		"before a fix was published":      {finding: webFinding(hidden, fixable), rules: ruleSetOf(newRule("r", -20, 9, byID+", untilFixAvailable: true")), at: daysFromNoon(-10).Time, want: "/r"},
	} {
		t.Run(name, func(t *testing.T) {
			var sources []string
			for _, d := range listDetailsAt(t, newFilledPlanner(test.rules), test.at, *test.finding)[0].Decisions {
				sources = append(sources, d.Source)
			}
			NewWithT(t).Expect(sources).To(mention(test.want))
		})
	}
}

func TestAnIDNamesItsVEXSourceAfterItsFix(t *testing.T) {
	statement := func(status string, day int, products string) string {
		return fmt.Sprintf("{vulnerabilityIDs: [A], status: %s, reason: day %d, time: %q, products: [%s]}",
			status, day, daysFromNoon(day).Format(time.RFC3339), products)
	}
	const oldImage = "{image: nginx, digest: 'sha256:old'}"

	for name, test := range map[string]struct {
		statements []string
		want       string
	}{
		"any version":              {[]string{statement("not_affected", -30, "{image: nginx}")}, "day -30"},
		"the previous image":       {[]string{statement("not_affected", -30, oldImage)}, "day -30"},
		"a package that is gone":   {[]string{statement("not_affected", -30, "{packages: [{type: deb, name: xz}]}")}, "day -30"},
		"a backported fix":         {[]string{statement("fixed", -30, oldImage)}, "day -30"},
		"a later statement":        {[]string{statement("not_affected", -30, oldImage), statement("fixed", -11, oldImage)}, "day -30"},
		"the newer of two":         {[]string{statement("not_affected", -25, oldImage), statement("not_affected", -30, oldImage)}, "day -25"},
		"only the fixed release":   {[]string{statement("fixed", -11, "{image: nginx, digest: 'sha256:new'}")}, ""},
		"a fix without a version":  {[]string{statement("fixed", -30, "{image: nginx}")}, ""},
		"an image that is exposed": {[]string{statement("affected", -30, oldImage)}, ""},
		"another image":            {[]string{statement("not_affected", -30, "{image: redis}")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			sources := vendorVEX()
			sources[0].Status = fromYAML[candorv1alpha1.VEXSourceStatus]("statements: [" + strings.Join(test.statements, ", ") + "]")
			p := newFilledPlanner(NewRuleSet(suppression.Resources{VEXSources: sources}))
			fixed := webFinding(suppressed(-20, unfixed("A")), scanned(-10), withEvidence(nginxImage))

			for _, at := range []time.Time{{}, daysFromNoon(-15).Time} {
				var decisions []string
				for _, d := range listDetailsAt(t, p, at, *fixed)[0].Decisions {
					decisions = append(decisions, d.Reason)
					NewWithT(t).Expect(d.Source).To(Equal("VEXSource/vendor"))
				}
				NewWithT(t).Expect(decisions).To(mention(test.want))
			}
		})
	}
}
