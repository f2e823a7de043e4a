// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestAnExceptionInRHACSIsNamedForTheTimeInWhichItApplied(t *testing.T) {
	g := NewWithT(t)
	deferred, falsePositive := high("A"), high("A")
	deferred.Exception, falsePositive.Exception = candorv1alpha1.ExceptionDeferral, candorv1alpha1.ExceptionFalsePositive
	f := webFinding(suppressed(-20, deferred), suppressed(-10, falsePositive), scanned(-5, high("A")))
	planner := NewPlanner(policy.Set{}, RuleSet{}, noon)

	for day, want := range map[int]string{-15: "RHACS/Deferral", -7: "RHACS/FalsePositive"} {
		r := ListRecordsAt(f, nil, daysFromNoon(day).Time)[0]
		details := []Detail{{Record: r, ID: "A"}}
		planner.addDecisions(r, details)
		g.Expect(details[0].Decisions).To(ConsistOf(And(HaveField("Source", want), HaveField("Reason", Not(BeEmpty())))))
	}
}

func TestAnExceptionInRHACSIsListedWithItsFindings(t *testing.T) {
	f := webFinding(withEvidence("suppressed: 1, suppressedBy: [RHACS/Deferral], suppressedExploited: [{id: A, suppressedBy: RHACS/Deferral}]"))
	NewWithT(t).Expect(RuleSet{}.ListExceptions(nil, []candorv1alpha1.Finding{*f}, noon)).To(ConsistOf(And(
		HaveField("Name", "Deferral"), HaveField("Findings", 1), HaveField("Exploited", ConsistOf("A")), HaveField("Covers", Not(BeEmpty())),
		HaveField("EndsInScanner", true))))
}
