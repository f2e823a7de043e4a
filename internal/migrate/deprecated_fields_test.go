// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
)

func TestOnlyUndeliveredEventsAreDueAfterMigration(t *testing.T) {
	for _, test := range []struct {
		outcome, stored string
		recurrences     int
		want            candorv1alpha1.EventType
	}{
		{"StillPresent", "Created", 0, candorv1alpha1.EventCreated},
		{"StillPresent", "Escalated", 0, candorv1alpha1.EventEscalated},
		{"Resolved", "Resolved", 0, candorv1alpha1.EventResolved},
		{"Recurred", "Recurred", 1, candorv1alpha1.EventRecurred},
		{"StillPresent", "SuppressionEnded", 0, candorv1alpha1.EventSuppressionEnded},
	} {
		t.Run(test.stored, func(t *testing.T) {
			g := NewWithT(t)
			f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{Provider: "trivy"}, Severity: "CRITICAL"}}
			g.Expect(json.Unmarshal(fmt.Appendf(nil, `{"firstSeen": "2026-03-01T12:00:00Z", "shownSeverity": "CRITICAL",
				"verificationOutcome": %q, "timesRecurred": %d, "notified": [
				{"sink": "default/failing", "event": %[3]q, "state": "Pending", "before": "HIGH"},
				{"sink": "default/failing", "event": "Created", "state": "Sent"},
				{"sink": "default/working", "event": %[3]q, "state": "Sent", "before": "HIGH"}]}`,
				test.outcome, test.recurrences, test.stored), &f.Status)).To(Succeed())

			convertStatus(f)
			g.Expect(f.Status.NotifiedStates).To(HaveLen(2))
			g.Expect(listDueEvents(f, "failing", test.want)).To(ConsistOf(test.want))
			g.Expect(listDueEvents(f, "working", test.want)).To(BeEmpty())
		})
	}
}

// listDueEvents returns the events about f for a webhook that has had its summary, and subscribes to the given event.
func listDueEvents(f *candorv1alpha1.Finding, name string, subscribed candorv1alpha1.EventType) (due []candorv1alpha1.EventType) {
	sink := candorv1alpha1.Sink{Name: name, Type: candorv1alpha1.SinkWebhook, Events: []candorv1alpha1.EventType{subscribed}}
	p := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	p.Spec = candorv1alpha1.SignalPolicySpec{Providers: []string{"trivy"}, Sinks: []candorv1alpha1.Sink{sink}}
	p.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: name, SummaryTime: metav1.NewTime(f.Status.FirstSeenTime.Add(-time.Hour))}}
	read := func(f *candorv1alpha1.Finding) (notify.Details, bool) { return notify.Details{Finding: f}, true }

	plan := notify.Target{Policy: p, Sink: sink, Read: read}.Plan([]*candorv1alpha1.Finding{f}, f.Status.FirstSeenTime.Add(time.Hour))
	for _, m := range plan.Messages {
		for _, e := range m.Events {
			due = append(due, e.Type)
		}
	}
	return due
}
