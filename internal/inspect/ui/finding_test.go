// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestThePagesShowAFixWithItsImage(t *testing.T) {
	g, f := NewWithT(t), newRecordedFinding("shop", "trivy")
	f.Spec.Summary = "1 HIGH vulnerability in shop/web: CVE-1 [evidence b1a3ab737dc2133a]"
	f.Spec.Observed, f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved
	f.Spec.History.Closed = []candorv1alpha1.EntryGroup{group("CVE-1", 3, func(d *candorv1alpha1.EntryDates) {
		d.Outcome, d.ClosedTime, d.FixedBy = candorv1alpha1.OutcomeResolved, march(9), "shop/web:2"
	})}

	for address, want := range map[string]string{
		"finding?name=shop/web":  `(?s)Resolved.*Fixed at 2026-03-09 12:00 UTC by shop/web:2\..*1 HIGH vulnerability`,
		"findings?state=all":     `Fixed at 2026-03-09 12:00 UTC by shop/web:2`,
		"vulnerability?id=CVE-1": `(?s)1 fixed.*by web:2`,
		"updates":                `(?s)Completed in the last 24 hours.*web:2.*1 vulnerability`,
	} {
		g.Expect(renderStored(t, address, f)).To(And(MatchRegexp(want), Not(ContainSubstring("[evidence"))), address)
	}
}
