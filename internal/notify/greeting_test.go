// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

const greeting = "Candor is connected"

func untried(p *candorv1alpha1.SignalPolicy) {
	p.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: p.Spec.Sinks[0].Name}}
}

func TestASinkWhoseSummaryMustWaitIsGreetedOnce(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
		s := newScanner(t, format, untried)
		available := &s.target.Policy.Status.Conditions[0]
		available.Status = metav1.ConditionFalse
		s.Expect(bodies.Post(t, server, format, s.target.Plan(nil, s.now).Messages)).To(BeEmpty())
		s.deliver()
		s.restart()
		s.deliverAfter(day)
		s.Expect(s.bodies).To(HaveExactElements(ContainSubstring(greeting)))

		available.Status = metav1.ConditionTrue
		s.scan("web", backlog)
		s.deliver()
		s.Expect(s.bodies[1:]).To(HaveExactElements(ContainSubstring("Next steps")))
	}
	NewWithT(t).Expect(server.Greetings()).To(HaveLen(2))
}

func TestAnEmptySummaryIsRecordedOnlyWithAnAcceptedGreeting(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, untried)
	plan := s.target.Plan(nil, s.now)
	s.Expect(plan.Status.SummaryTime).To(BeZero())
	s.Expect(plan.Messages).To(HaveExactElements(HaveField("IsDispensable()", false)))
	s.Expect(s.target.Plan(nil, s.now.Add(time.Hour)).Messages[0].Key).To(Equal(plan.Messages[0].Key))
	s.deliver()
	s.Expect(s.bodies).To(HaveExactElements(ContainSubstring(greeting)))
	s.scan("web", "CVE-1 HIGH")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}))
}

func TestASummaryThatIsReadyNeedsAGreetingOnlyAfterAFailure(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, untried)
	s.summarize("web", backlog)
	first := s.target.Plan(s.findings, s.now).Messages
	s.Expect(first).To(HaveExactElements(And(HaveField("Kind", sinkformat.KindSummary), HaveField("IsDispensable()", false))))

	s.target.Policy.Status.Sinks[0].Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionFalse}}
	s.deliver()
	s.Expect(s.bodies).To(HaveExactElements(ContainSubstring(greeting), ContainSubstring("Next steps")))
}

func TestExistingSinksAndProgramsAreNotGreeted(t *testing.T) {
	for name, s := range map[string]*scanner{
		"an existing sink": newScanner(t, sinkserver.Slack),
		"a webhook":        newScanner(t, sinkserver.Webhook, untried),
		"Alertmanager":     newScanner(t, sinkserver.Alertmanager, untried),
	} {
		s.deliver()
		s.Expect(s.bodies).To(BeEmpty(), name)
	}
}
