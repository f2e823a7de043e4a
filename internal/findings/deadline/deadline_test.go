// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var start = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

func onDay(n int) time.Time { return start.AddDate(0, 0, n) }

func newPolicy(deadlines candorv1alpha1.Deadlines, providers ...string) candorv1alpha1.SignalPolicy {
	return candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Providers: providers, MinSeverity: candorv1alpha1.SeverityMedium, Deadlines: &deadlines}}
}

func openStatus(severity candorv1alpha1.Severity) candorv1alpha1.FindingStatus {
	return candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: severity, FirstSeenTime: metav1.NewTime(start)}
}

func suppressedOn(day int, s candorv1alpha1.FindingStatus) candorv1alpha1.FindingStatus {
	s.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(onDay(day))}}
	return s
}

func TestEarliestDeadlineApplies(t *testing.T) {
	weekly := newPolicy(candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 30, ExploitedDays: 3}, "trivy")
	onlyCritical := newPolicy(candorv1alpha1.Deadlines{HighDays: 1, ExploitedDays: 1}, "trivy")
	onlyCritical.Spec.MinSeverity = candorv1alpha1.SeverityCritical
	resolved := openStatus(candorv1alpha1.SeverityHigh)
	resolved.VerificationOutcome = candorv1alpha1.OutcomeResolved
	unsuppressed := suppressedOn(40, openStatus(candorv1alpha1.SeverityMedium))
	unsuppressed.Conditions[0].Status, unsuppressed.Conditions[0].Reason = metav1.ConditionFalse, candorv1alpha1.ReasonSuppressionEnded
	for name, test := range map[string]struct {
		policies  []candorv1alpha1.SignalPolicy
		status    candorv1alpha1.FindingStatus
		exploited []string
		due       time.Time
	}{
		"no policy":                      {nil, openStatus(candorv1alpha1.SeverityHigh), nil, time.Time{}},
		"a policy without deadlines":     {make([]candorv1alpha1.SignalPolicy, 1), openStatus(candorv1alpha1.SeverityHigh), nil, time.Time{}},
		"another provider":               {[]candorv1alpha1.SignalPolicy{newPolicy(candorv1alpha1.Deadlines{HighDays: 1}, "trivy/config")}, openStatus(candorv1alpha1.SeverityHigh), nil, time.Time{}},
		"a higher minimum severity":      {[]candorv1alpha1.SignalPolicy{onlyCritical}, openStatus(candorv1alpha1.SeverityHigh), []string{"2021-12-10"}, time.Time{}},
		"a severity without a deadline":  {[]candorv1alpha1.SignalPolicy{weekly}, openStatus(candorv1alpha1.SeverityMedium), nil, time.Time{}},
		"a severity with a deadline":     {[]candorv1alpha1.SignalPolicy{weekly}, openStatus(candorv1alpha1.SeverityHigh), nil, onDay(30)},
		"a stricter policy":              {[]candorv1alpha1.SignalPolicy{weekly, newPolicy(candorv1alpha1.Deadlines{HighDays: 14}, "trivy")}, openStatus(candorv1alpha1.SeverityHigh), nil, onDay(14)},
		"a known exploit":                {[]candorv1alpha1.SignalPolicy{weekly}, openStatus(candorv1alpha1.SeverityMedium), []string{"2021-12-10"}, onDay(3)},
		"a new exploit":                  {[]candorv1alpha1.SignalPolicy{weekly}, openStatus(candorv1alpha1.SeverityHigh), []string{"2026-03-11"}, onDay(13).Add(-12 * time.Hour)},
		"an exploit near the deadline":   {[]candorv1alpha1.SignalPolicy{weekly}, openStatus(candorv1alpha1.SeverityHigh), []string{"2026-03-30"}, onDay(30)},
		"an exploit that was suppressed": {[]candorv1alpha1.SignalPolicy{weekly}, unsuppressed, []string{"2026-03-11"}, onDay(43)},
		"a suppressed Finding":           {[]candorv1alpha1.SignalPolicy{weekly}, suppressedOn(1, openStatus(candorv1alpha1.SeverityHigh)), nil, time.Time{}},
		"a resolved Finding":             {[]candorv1alpha1.SignalPolicy{weekly}, resolved, nil, time.Time{}},
	} {
		t.Run(name, func(t *testing.T) {
			f := &candorv1alpha1.Finding{Status: test.status}
			f.Spec.Source.Provider, f.Spec.Evidence = "trivy", &candorv1alpha1.Evidence{}
			for _, date := range test.exploited {
				f.Spec.Evidence.Exploited = append(f.Spec.Evidence.Exploited, candorv1alpha1.ExploitedVulnerability{DateAdded: date})
			}
			NewWithT(t).Expect(PeriodFor(test.policies, f, start).Due).To(Equal(test.due))
		})
	}
	NewWithT(t).Expect(Period{start, onDay(10)}.DueSoon()).To(Equal(onDay(8)))
}

func TestTheDeadlinePeriodStarts(t *testing.T) {
	recurred := openStatus(candorv1alpha1.SeverityHigh)
	recurred.TimesRecurred = 1
	postponed := openStatus(candorv1alpha1.SeverityHigh)
	postponed.DeadlineStartTime = metav1.NewTime(onDay(5))
	recurredWhileSuppressed := suppressedOn(2, postponed)
	for name, test := range map[string]struct {
		previous, current candorv1alpha1.FindingStatus
		want              time.Time
	}{
		"when the problem is detected":                              {candorv1alpha1.FindingStatus{}, openStatus(candorv1alpha1.SeverityHigh), start},
		"at the same time if nothing changes":                       {postponed, postponed, onDay(5)},
		"again when the problem recurs":                             {openStatus(candorv1alpha1.SeverityHigh), recurred, onDay(20)},
		"at the same time if the problem becomes more severe":       {openStatus(candorv1alpha1.SeverityHigh), openStatus(candorv1alpha1.SeverityCritical), start},
		"at the same time if the problem becomes less severe":       {openStatus(candorv1alpha1.SeverityCritical), openStatus(candorv1alpha1.SeverityHigh), start},
		"later by the duration of a suppression":                    {suppressedOn(12, openStatus(candorv1alpha1.SeverityHigh)), openStatus(candorv1alpha1.SeverityHigh), onDay(8)},
		"later by the duration of each suppression":                 {suppressedOn(12, postponed), postponed, onDay(13)},
		"when a suppression ends if the problem recurred during it": {recurredWhileSuppressed, postponed, onDay(20)},
		// Once the whole Finding is suppressed, previously suppressed entries count towards its severity again.
		"at the same time if the remaining entries are suppressed too": {openStatus(candorv1alpha1.SeverityHigh), suppressedOn(20, openStatus(candorv1alpha1.SeverityCritical)), start},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(NextStartTime(&test.previous, &test.current, onDay(20))).To(Equal(test.want))
		})
	}
}

func TestSuppressedTimeDoesNotCountAsOpen(t *testing.T) {
	status := openStatus(candorv1alpha1.SeverityHigh)
	NewWithT(t).Expect(OpenFor(&status, onDay(5))).To(Equal(5 * 24 * time.Hour))
	status = suppressedOn(2, status)
	NewWithT(t).Expect(OpenFor(&status, onDay(90))).To(Equal(2 * 24 * time.Hour))
}
