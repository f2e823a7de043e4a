// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat_test

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

var noon = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

func suppressedCondition(status metav1.ConditionStatus, reason string) []metav1.Condition {
	return []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(noon)}}
}

// newTarget returns a Target for a sink that received its summary an hour ago.
func newTarget(change ...func(*candorv1alpha1.SignalPolicy)) notify.Target {
	p := &candorv1alpha1.SignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "default", UID: "policy"},
		Spec: candorv1alpha1.SignalPolicySpec{
			Providers: []string{"trivy"}, MinSeverity: "HIGH", Sinks: []candorv1alpha1.Sink{{Name: "hook", Type: candorv1alpha1.SinkWebhook}},
		},
		Status: candorv1alpha1.SignalPolicyStatus{
			Sinks: []candorv1alpha1.SinkStatus{{Name: "hook", SummaryTime: timeAgo(time.Hour), LastDigestTime: timeAgo(time.Hour), FixesStartTime: timeAgo(time.Hour)}},
			Conditions: []metav1.Condition{
				{Type: candorv1alpha1.ConditionProviderAvailable, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(2 * time.Hour)},
			},
		},
	}
	for _, c := range change {
		c(p)
	}
	return notify.Target{Cluster: "prod", Policy: p, Sink: notify.SinksOf(p)[0], GroupingDelay: 30 * time.Second, DigestInterval: 24 * time.Hour}
}

func timeAgo(d time.Duration) metav1.Time { return metav1.NewTime(noon.Add(-d)) }

// newFinding returns an open Finding that was created two minutes ago.
func newFinding(name string, severity candorv1alpha1.Severity, change ...func(*candorv1alpha1.Finding)) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name, UID: types.UID(name)},
		Spec: candorv1alpha1.FindingSpec{
			Source:  candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: "storefront", Container: "proxy"},
			Summary: "1 CRITICAL vulnerability in library/nginx",
		},
		Status: candorv1alpha1.FindingStatus{
			VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Severity: severity, FirstSeenTime: timeAgo(2 * time.Minute), LastChangeTime: timeAgo(2 * time.Minute),
		},
	}
	for _, c := range change {
		c(f)
	}
	return f
}

// withPreviousState sets a Finding's previous state and makes the Finding 30 days old.
func withPreviousState(state candorv1alpha1.NotifiedState) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) {
		f.Status.PreviousState, f.Status.FirstSeenTime = state, timeAgo(30*24*time.Hour)
	}
}

func withOutcome(o candorv1alpha1.Outcome) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) { f.Status.VerificationOutcome = o }
}

func withoutSummary(p *candorv1alpha1.SignalPolicy) { p.Status.Sinks = nil }

func messageWith(events ...sinkformat.Event) notify.Message {
	return notify.Message{Message: sinkformat.Message{Kind: sinkformat.KindEvents, Events: events}}
}

// exampleMessages returns examples of each kind of message for the given sink.
func exampleMessages(sink candorv1alpha1.Sink, change ...func(*candorv1alpha1.Finding)) []notify.Message {
	recurred := func(f *candorv1alpha1.Finding) {
		f.Status.VerificationOutcome, f.Status.TimesRecurred = candorv1alpha1.OutcomeRecurred, 1
	}
	unsuppressed := func(f *candorv1alpha1.Finding) {
		f.Status.Conditions = suppressedCondition(metav1.ConditionFalse, candorv1alpha1.ReasonSuppressionEnded)
	}
	exploited := func(f *candorv1alpha1.Finding) {
		f.Spec.Evidence = &candorv1alpha1.Evidence{Exploited: []candorv1alpha1.ExploitedVulnerability{
			{ID: "CVE-2024-3094", DateAdded: "2026-02-27"}, {ID: "CVE-2021-44228", DateAdded: "2021-12-10"},
		}}
		f.Status.ExploitedDate = "2026-02-27"
	}
	overdue := func(f *candorv1alpha1.Finding) {
		f.Status.DueTime = metav1.NewTime(noon)
		f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionOverdue, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonOverdue}}
	}
	findings := []*candorv1alpha1.Finding{
		newFinding("created", "CRITICAL"),
		newFinding("exploited", "HIGH", withPreviousState("HIGH/0//2021-12-10"), exploited),
		newFinding("overdue", "HIGH", withPreviousState("HIGH/0///DueSoon"), overdue),
		newFinding("escalated", "CRITICAL", withPreviousState("HIGH/0")),
		newFinding("recurred", "HIGH", withPreviousState("Resolved/0"), recurred),
		newFinding("unsuppressed", "HIGH", withPreviousState("Suppressed"), unsuppressed),
		newFinding("resolved", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved)),
		newFinding("deleted", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeWorkloadGone)),
	}
	for i := range findings {
		for _, c := range change {
			c(findings[i])
		}
	}
	policy := func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Sinks, p.Status.Sinks[0].Name, p.Status.Sinks[0].LastDigestTime = []candorv1alpha1.Sink{sink}, sink.Name, timeAgo(24*time.Hour)
		reset := metav1.NewTime(noon.Add(2 * time.Hour))
		p.Status.Budget = &candorv1alpha1.BudgetStatus{Calls: 50, Tokens: 60000, TokensLeft: 190000, Cost: "0.12", ResetTime: &reset}
		p.Status.Conditions = append(p.Status.Conditions, metav1.Condition{
			Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(time.Minute),
		})
	}
	summary := newTarget(policy, withoutSummary).Plan(findings, noon).Messages
	others := newTarget(policy).Plan(findings, noon).Messages
	if sink.Type == candorv1alpha1.SinkAlertmanager {
		return others
	}
	return append(summary, others...)
}
