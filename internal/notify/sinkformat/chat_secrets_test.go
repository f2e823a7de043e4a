// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func newSecretMessage(eventType candorv1alpha1.EventType, outcome candorv1alpha1.Outcome, change candorv1alpha1.Change) Message {
	e := Event{
		Type: eventType, Outcome: outcome, Provider: "trivy/secrets", Namespace: "team-a", Finding: "web-1", Severity: "CRITICAL",
		Resource: Resource{Kind: "Deployment", Name: "web"}, DueTime: new(time.Date(2026, time.March, 8, 0, 0, 0, 0, time.UTC)),
	}
	if change != "" {
		e.Entries = []EntryChange{{ID: "github-pat", Change: change, Severity: e.Severity, Findings: []EntryFinding{{Resource: e.Resource}}}}
	}
	return Message{Kind: KindEvents, Namespace: "team-a", Events: []Event{e}}
}

func TestAMessageAboutASecretNamesItAndItsRemedy(t *testing.T) {
	const open = candorv1alpha1.OutcomeStillPresent
	const step = revokeSecret + "\nDeployment/web: Due 2026-03-08. To see the files, run kubectl candor fix web-1 -n team-a"
	const reminder = "revoke it if you have not done so."
	for title, test := range map[string]struct {
		message Message
		end     string
	}{
		"Exposed secret github-pat (CRITICAL) new": {newSecretMessage(candorv1alpha1.EventCreated, open, candorv1alpha1.ChangeNew), step},
		"Exposed secret github-pat fixed":          {newSecretMessage(candorv1alpha1.EventEntriesFixed, open, candorv1alpha1.ChangeFixed), reminder},
		"exposed secrets (CRITICAL) due soon":      {newSecretMessage(candorv1alpha1.EventDueSoon, open, ""), step},
		"exposed secrets (CRITICAL) suppressed":    {newSecretMessage(candorv1alpha1.EventSuppressed, open, ""), "Finding web-1"},
		"exposed secrets resolved":                 {newSecretMessage(candorv1alpha1.EventResolved, candorv1alpha1.OutcomeResolved, ""), reminder},
	} {
		wording := test.message.describe(maxChatItems)
		NewWithT(t).Expect(wording.title).To(ContainSubstring(title))
		NewWithT(t).Expect(wording.text()).To(HaveSuffix(test.end))
	}
}

func TestAnAlertAboutASecretKeepsItsAnnotations(t *testing.T) {
	m := newSecretMessage(candorv1alpha1.EventNewEntries, candorv1alpha1.OutcomeStillPresent, candorv1alpha1.ChangeNew)
	m.Kind = KindEntries
	m.Sink.Type = candorv1alpha1.SinkAlertmanager
	NewWithT(t).Expect(m.alertSummary() + m.describe(maxChatItems).text()).NotTo(ContainSubstring("secret"))
}

func TestASummaryCountsSecretsAndGivesTheirRemedy(t *testing.T) {
	f := &candorv1alpha1.Finding{}
	f.Spec.Source.Provider = "trivy/secrets"
	step := Todo{Task: &nextstep.Task{Kind: nextstep.Inspect, Lead: nextstep.Lead{Finding: f}}, Workload: &Workload{}}
	m := Message{Kind: KindSummary, Summary: &Summary{}, Overview: &Overview{Others: 1, Secrets: 1}, Steps: []Todo{step}}
	NewWithT(t).Expect(m.describe(maxChatItems).text()).To(And(ContainSubstring("Exposed secrets: in 1 container."),
		ContainSubstring(revokeSecret+"\nDetails: kubectl candor fix"), Not(ContainSubstring("other problems"))))
}
