// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestASeverityKeepsItsDeadlineIfAllEntriesAreSuppressed(t *testing.T) {
	f := newRecordedFinding("shop", "trivy")
	applyScan(&f, 5, "suppressed")

	_, period, _ := exportMarch(t, 32, f)
	NewWithT(t).Expect(period).To(ContainSubstring("Deadline: 20 days"))
	NewWithT(t).Expect(period).NotTo(ContainSubstring("spec.deadlines"))
}

func TestTheLastDayOfASuppressionWithoutADate(t *testing.T) {
	for isUntilFix, want := range map[bool]string{false: "Never", true: "When a fix is available"} {
		rule := builder.Suppression("shop", "accepted", "")
		rule.Spec.UntilFixAvailable = isUntilFix
		rules := triage.NewRuleSet(suppression.Resources{Suppressions: []candorv1alpha1.Suppression{*rule}})

		var report strings.Builder
		err := exportOf(t, load.Snapshot{Time: march(32).Time, Rules: rules}, 2, 31).WriteHTML(&report)
		NewWithT(t).Expect(report.String(), err).To(ContainSubstring(`"Last day">` + want))
	}
}

func TestAReportForSomeFindingsOmitsTheRulesOfOthers(t *testing.T) {
	for _, selector := range []string{"", candorv1alpha1.LabelOwner + "=web", "tier=front"} {
		g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
		w.suppress("ours", 1, ruleFor(1, "Unreachable"))
		w.reconcile(1)
		w.rules.Suppressions = append(w.rules.Suppressions, *builder.Suppression("data", "rule-of-another-team", ""))
		s := load.Snapshot{Time: march(9).Time, Selector: selector, Findings: []candorv1alpha1.Finding{*w.finding}, Rules: triage.NewRuleSet(w.rules)}

		var report strings.Builder
		g.Expect(exportOf(t, s, 2, 5).WriteHTML(&report)).To(Succeed())
		_, today, _ := strings.Cut(report.String(), "Suppressions on ")
		g.Expect(today).To(ContainSubstring("<b>ours</b>"))
		g.Expect(strings.Contains(today, "rule-of-another-team")).To(Equal(selector == ""), selector)
	}
}

func TestAnOwnersSuppressionsIncludeThoseThatHideNothingYet(t *testing.T) {
	var rules suppression.Resources
	add := func(namespace, name string) *candorv1alpha1.Suppression {
		rule := builder.Suppression(namespace, name, "")
		rule.Spec.VulnerabilityIDs = []string{"CVE-2027-1000"}
		rules.Suppressions = append(rules.Suppressions, *rule)
		return &rules.Suppressions[len(rules.Suppressions)-1]
	}
	add("shop", "upcoming").Spec.Category = candorv1alpha1.CategoryFalsePositive
	add("shop", "last-year").Spec.ExpiresAt = new(march(1))
	add("shop", "for-a-guest").Spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "Pod", Name: "guest"}
	add("shop", "hides-for-a-guest").Status.Findings = 1
	add("blog", "of-another-team")

	s := newScannedSite(t)
	s.run("shop", "guest", "guest:1", minor).Labels[candorv1alpha1.LabelOwner] = "guests"
	s.Rules = triage.NewRuleSet(rules)
	v := visit(s)
	for query, want := range map[string][]string{"owner=payments": {"upcoming", "last-year"}, "q=Expired": {"last-year"}, "q=False+positive": {"upcoming"}} {
		v.Expect(v.open("exceptions?"+query).texts(".main b")).To(ConsistOf(want), query)
	}
}

func TestAnExportKnowsThatARuleEndsWithAFixEvenWithoutThatRule(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}, lacksFixes: true}
	spec := ruleFor(1, "No fix yet")
	spec.UntilFixAvailable, spec.ExpiresAt = true, nil
	w.suppress("shared", 1, spec)
	w.reconcile(1)

	e := exportOf(t, load.Snapshot{Time: march(9).Time, Findings: []candorv1alpha1.Finding{*w.finding}}, 2, 5)
	g.Expect(rowsOf(t, e)).To(ConsistOf(HaveKeyWithValue("Exception expires (UTC)", "when a fix is available")))

	var report strings.Builder
	g.Expect(e.WriteHTML(&report)).To(Succeed())
	g.Expect(strings.Count(report.String(), `"Last day">When a fix is available`)).To(Equal(2), "in the period and today")
}

func TestATeamWithOnlyUnscannedContainersHasItsDeadlines(t *testing.T) {
	s := newEmptySite(t)
	s.leaveUnscanned("shop", "erp", "erp:9")
	NewWithT(t).Expect(visit(s).open("").text()).NotTo(ContainSubstring("spec.deadlines"))

	s.Findings[0].Status.Deadlines = nil
	NewWithT(t).Expect(visit(s).open("").text()).To(ContainSubstring("spec.deadlines"))
}
