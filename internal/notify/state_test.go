// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var noon = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

func suppressedCondition(status metav1.ConditionStatus, reason string) []metav1.Condition {
	return []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(noon)}}
}

func TestStateOf(t *testing.T) {
	for name, test := range map[string]struct {
		status candorv1alpha1.FindingStatus
		want   candorv1alpha1.NotifiedState
	}{
		"new": {candorv1alpha1.FindingStatus{}, ""},
		"present": {
			candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: "HIGH"}, "HIGH/0",
		},
		"recurred": {
			candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeRecurred, Severity: "HIGH", TimesRecurred: 2}, "HIGH/2",
		},
		"suppressed": {
			candorv1alpha1.FindingStatus{
				VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: "HIGH",
				Conditions: suppressedCondition(metav1.ConditionTrue, candorv1alpha1.ReasonSuppressed),
			}, "Suppressed",
		},
		"no longer suppressed": {
			candorv1alpha1.FindingStatus{
				VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: "HIGH",
				Conditions: suppressedCondition(metav1.ConditionFalse, candorv1alpha1.ReasonSuppressionEnded),
			}, "HIGH/0/2026-03-01T12:00:00Z",
		},
		"exploited and overdue": {
			candorv1alpha1.FindingStatus{
				VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: "HIGH", ExploitedDate: "2026-02-27", DueTime: metav1.NewTime(noon),
				Conditions: []metav1.Condition{{Type: candorv1alpha1.ConditionOverdue, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonOverdue}},
			}, "HIGH/0//2026-02-27/2026-03-01!",
		},
		"resolved":         {candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeResolved, Severity: "HIGH"}, "Resolved/0"},
		"workload deleted": {candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeWorkloadGone, Severity: "HIGH"}, "Resolved/0"},
		"stale":            {candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeStale, Severity: "HIGH"}, "HIGH/0"},
		"out of policy": {
			candorv1alpha1.FindingStatus{
				VerificationOutcome: candorv1alpha1.OutcomeOutOfPolicy, PreviousOutcome: candorv1alpha1.OutcomeResolved, Severity: "HIGH",
			}, "Resolved/0",
		},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(StateOf(&test.status)).To(Equal(test.want)) })
	}
}

func TestEventBetween(t *testing.T) {
	for _, test := range []struct {
		known, current candorv1alpha1.NotifiedState
		want           candorv1alpha1.EventType
	}{
		{"", "HIGH/0", candorv1alpha1.EventCreated},
		{"", "Suppressed", ""},
		{"", "Resolved/0", ""},
		{"HIGH/0", "HIGH/0", ""},
		{"HIGH/0", "CRITICAL/0", candorv1alpha1.EventEscalated},
		{"HIGH/0", "MEDIUM/0", ""},
		{"HIGH/0", "Resolved/0", candorv1alpha1.EventResolved},
		{"HIGH/0", "Suppressed", ""},
		{"Suppressed", "HIGH/0/2026-03-01T12:00:00Z", candorv1alpha1.EventSuppressionEnded},
		{"HIGH/0", "HIGH/0/2026-03-01T12:00:00Z", candorv1alpha1.EventSuppressionEnded},
		{"HIGH/0/2026-03-01T12:00:00Z", "HIGH/0/2026-04-01T12:00:00Z", candorv1alpha1.EventSuppressionEnded},
		{"HIGH/0/2026-03-01T12:00:00Z", "CRITICAL/0/2026-03-01T12:00:00Z", candorv1alpha1.EventEscalated},
		{"HIGH/0", "HIGH/0//2026-02-27", candorv1alpha1.EventExploited},
		{"HIGH/0//2026-02-27", "HIGH/0//2026-03-01", candorv1alpha1.EventExploited},
		{"HIGH/0//2026-02-27", "HIGH/0", ""},
		{"HIGH/0//2026-02-27", "Resolved/0", candorv1alpha1.EventResolved},
		{"HIGH/0", "HIGH/0///2026-03-08", candorv1alpha1.EventDueSoon},
		{"HIGH/0///2026-03-08", "HIGH/0///2026-03-08!", candorv1alpha1.EventOverdue},
		{"HIGH/0///2026-03-08!", "HIGH/0///2026-03-08!", ""},
		{"HIGH/0///2026-03-08!", "HIGH/0///2026-03-08", ""},
		{"CRITICAL/0///2026-03-08!", "HIGH/0///2026-04-01", candorv1alpha1.EventDueSoon},
		{"CRITICAL/0///2026-03-08!", "HIGH/0///2026-04-01!", candorv1alpha1.EventOverdue},
		{"HIGH/0///2026-04-01", "HIGH/0///2026-03-08!", candorv1alpha1.EventOverdue},
		{"Suppressed", "Resolved/0", ""},
		{"Resolved/0", "HIGH/1", candorv1alpha1.EventRecurred},
		{"Resolved/0", "HIGH/1/2026-03-01T12:00:00Z", candorv1alpha1.EventRecurred},
		{"HIGH/0", "CRITICAL/1", candorv1alpha1.EventRecurred},
		{"Resolved/0", "Resolved/0", ""},
		{"Resolved/0", "Resolved/1", candorv1alpha1.EventResolved},
	} {
		NewWithT(t).Expect(eventBetween(parseState(test.known), parseState(test.current), allEvents)).To(Equal(test.want), "%s to %s", test.known, test.current)
	}
}

func TestUnsubscribedEventsDoNotHideSubscribedOnes(t *testing.T) {
	urgent := func(e candorv1alpha1.EventType) bool {
		return e == candorv1alpha1.EventExploited || e == candorv1alpha1.EventOverdue
	}
	for _, test := range []struct {
		known, current candorv1alpha1.NotifiedState
		want           candorv1alpha1.EventType
	}{
		{"", "HIGH/0", ""},
		{"", "HIGH/0//2026-02-27", candorv1alpha1.EventExploited},
		{"", "HIGH/0///2026-03-08!", candorv1alpha1.EventOverdue},
		{"HIGH/0", "CRITICAL/0///2026-03-08!", candorv1alpha1.EventOverdue},
		{"HIGH/0//2026-02-27", "HIGH/1//2026-02-27", candorv1alpha1.EventExploited},
		{"HIGH/0", "Resolved/0", ""},
	} {
		NewWithT(t).Expect(eventBetween(parseState(test.known), parseState(test.current), urgent)).To(Equal(test.want), "%s to %s", test.known, test.current)
	}
}
