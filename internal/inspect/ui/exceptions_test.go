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
