// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAFindingRecordsTheDeadlinesOfEachTime(t *testing.T) {
	g, start := NewWithT(t), time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{Provider: "trivy"}}}
	reconcile := func(day int, highDays int32) {
		previous := f.Status.DeepCopy()
		f.Status.Severity, f.Status.VerificationOutcome = candorv1alpha1.SeverityHigh, candorv1alpha1.OutcomeStillPresent
		f.Status.Deadlines = Record([]candorv1alpha1.SignalPolicy{{Spec: candorv1alpha1.SignalPolicySpec{
			Providers: []string{"trivy"}, MinSeverity: candorv1alpha1.SeverityHigh, Deadlines: &candorv1alpha1.Deadlines{HighDays: highDays, LowDays: 1},
		}}}, f, previous, start.AddDate(0, 0, day))
	}
	only := func(highDays int32) any {
		return HaveField("Spec.Deadlines", &candorv1alpha1.Deadlines{HighDays: highDays})
	}

	reconcile(0, 30)
	reconcile(1, 30)
	g.Expect(f.Status.Deadlines).To(Equal([]candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: 30}}}))
	reconcile(5, 10)
	g.Expect(RecordedAt(f, start.AddDate(0, 0, 4))).To(ConsistOf(only(30)))
	g.Expect(RecordedAt(f, start.AddDate(0, 0, 5))).To(ConsistOf(only(10)))
	for day := range int32(40) {
		reconcile(6+int(day), 100+day)
	}
	g.Expect(f.Status.Deadlines).To(HaveLen(maxRecorded))
	g.Expect(RecordedAt(f, time.Time{})).To(ConsistOf(only(139)))
}
