// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var _ = Describe("Deadlines", func() {
	It("are postponed while a Finding is suppressed, and are reported when they are missed", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Apply(ctx, builder.Policy(t.Name, "default", []string{"trivy"}, WithoutExplanations, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 10}
		}))
		Expect(t.WritesDuring(ctx, func() { t.Scan(ctx, "web", NewVulnerabilities("HIGH", "CVE-2024-1000")) })).
			To(Equal([]string{"create findings", "update findings/status"}))
		f := t.Finding(ctx, "web")()
		Expect(f.Status.DueTime.Time).To(Equal(f.Status.FirstSeenTime.AddDate(0, 0, 10)))

		suppression := builder.Suppression(t.Name, "web", findings.Fingerprint(findings.Of(f)))
		t.Apply(ctx, suppression)
		Eventually(func() bool { return t.Finding(ctx, "web")().Status.DueTime.IsZero() }).Should(BeTrue())
		StepClock(ctx, 5*24*time.Hour)
		t.Delete(ctx, suppression)
		Eventually(func() time.Time { return t.Finding(ctx, "web")().Status.DueTime.Time }).
			Should(BeTemporally("~", f.Status.DueTime.AddDate(0, 0, 5), time.Minute))

		overdue := func() string { return FormatCondition(t.Finding(ctx, "web")(), candorv1alpha1.ConditionOverdue) }
		Expect(overdue()).To(Equal("False/OnTime"))
		StepClock(ctx, 9*24*time.Hour)
		Eventually(overdue).Should(Equal("False/DueSoon"))
		StepClock(ctx, 2*24*time.Hour)
		Eventually(overdue).Should(Equal("True/Overdue"))
		Eventually(Metric("candor_findings_overdue", "severity", "HIGH")).Should(BeEquivalentTo(1), "the metric uses the manager's cache")
		p := builder.Policy(t.Name, "default", nil)
		Eventually(func() int32 {
			Clock.Step(time.Minute) // step on every poll, because the delay starts only when the controller sees the change
			_ = Condition(ctx, p, candorv1alpha1.ConditionReady)()
			return p.Status.OverdueFindings
		}).Should(BeEquivalentTo(1))
	})
})
