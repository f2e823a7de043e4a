// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestDescribeDeliveryReportsWhetherASinkWasNotified(t *testing.T) {
	type policyChange = func(*candorv1alpha1.SignalPolicy)
	recorded := func(f *candorv1alpha1.Finding) {
		f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{"default/hook": StateOf(&f.Status)}
	}
	summarized := func(f *candorv1alpha1.Finding) {
		f.Status.FirstSeenTime, f.Status.LastChangeTime = timeAgo(48*time.Hour), timeAgo(48*time.Hour)
	}
	suppressedFinding := func(f *candorv1alpha1.Finding) {
		f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue}}
	}
	failing := func(p *candorv1alpha1.SignalPolicy) {
		p.Status.Sinks[0].Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "The connection was refused."}}
	}
	alertmanager := func(p *candorv1alpha1.SignalPolicy) { p.Spec.Sinks[0].Type = candorv1alpha1.SinkAlertmanager }
	for name, test := range map[string]struct {
		finding    *candorv1alpha1.Finding
		policy     policyChange
		isNotified bool
	}{
		"a recorded notification": {finding: newFinding("a", "HIGH", recorded), isNotified: true},
		"a summary":               {finding: newFinding("a", "HIGH", summarized), isNotified: true},
		"a pending notification":  {finding: newFinding("a", "HIGH")},
		"a failing sink":          {finding: newFinding("a", "HIGH"), policy: failing},
		"a low severity":          {finding: newFinding("a", "LOW")},
		"a suppressed Finding":    {finding: newFinding("a", "HIGH", suppressedFinding)},
		"another provider": {
			finding: newFinding("a", "HIGH"), policy: func(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{"webhook"} },
		},
		"another owner": {finding: newFinding("a", "HIGH", ownedBy("red")), policy: forOwners("blue")},
		"a stale alert with a long lifetime": {
			finding: newFinding("a", "HIGH", withOutcome(candorv1alpha1.OutcomeStale), withLastChange(48*time.Hour)), isNotified: true,
			policy: func(p *candorv1alpha1.SignalPolicy) {
				alertmanager(p)
				p.Spec.Sinks[0].Alerts = &candorv1alpha1.AlertOptions{LifetimeHours: 72}
			},
		},
		"other events": {
			finding: newFinding("a", "HIGH"), policy: func(p *candorv1alpha1.SignalPolicy) {
				p.Spec.Sinks[0].Events = []candorv1alpha1.EventType{candorv1alpha1.EventResolved}
			},
		},
		"a new sink": {
			finding: newFinding("a", "HIGH"), policy: func(p *candorv1alpha1.SignalPolicy) { p.Status.Sinks = nil },
		},
		"an alert":                    {finding: newFinding("a", "HIGH"), policy: alertmanager, isNotified: true},
		"no alert for a low severity": {finding: newFinding("a", "LOW"), policy: alertmanager},
	} {
		t.Run(name, func(t *testing.T) {
			target := newTarget()
			if test.policy != nil {
				target = newTarget(test.policy)
			}
			isNotified, reason := target.DescribeDelivery(test.finding, noon)
			g := NewWithT(t)
			g.Expect(reason).To(golden.Message(t))
			g.Expect(isNotified).To(Equal(test.isNotified))
		})
	}
}

func TestDescribeDeliveryNamesTheChangeThatWaitsForTheDailyMessage(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.scan("shop", "CVE-1 HIGH")
	s.release("web", backlog)
	s.remove("api")
	s.Expect(s.deliver()).To(BeEmpty())
	for name, want := range map[string]string{"shop": "already knows CVE-1", "web": "CVE-1 when it was fixed", "api": "A deleted workload"} {
		whole, _ := s.target.ReadFinding(s.finding(name))
		_, reason := s.target.DescribeDelivery(whole, s.now)
		s.Expect(reason).To(ContainSubstring(want))
	}
}
