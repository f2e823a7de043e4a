// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

func TestTeamsAndSlackHaveTheSameWording(t *testing.T) {
	withoutMarkup := strings.NewReplacer("*", "", "`", "", "\n\n", "\n")
	for _, m := range exampleMessages(bodies.Sinks[sinkserver.Teams]) {
		NewWithT(t).Expect(strings.Join(bodies.TeamsLines(m.Message), "\n")).To(Equal(withoutMarkup.Replace(bodies.Slack(m.Message).Text)))
	}
}

func TestTeamsDoesNotInterpretThirdPartyText(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	var messages []notify.Message
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0))
		messages = append(messages, exampleMessages(bodies.Sinks[sinkserver.Teams], func(f *candorv1alpha1.Finding) {
			f.Spec.Source.Name, f.Spec.Source.Container, f.Spec.Summary = hostileText(r), hostileText(r), hostileText(r)
		})...)
	}
	NewWithT(t).Expect(bodies.Post(t, server, sinkserver.Teams, messages)).To(BeEmpty())
}

func TestChatMessagesCountTheItemsThatDoNotFit(t *testing.T) {
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
		t.Run(string(format), func(t *testing.T) {
			g := NewWithT(t)
			m := notify.Message{Message: sinkformat.Message{Kind: sinkformat.KindEvents, Namespace: "team-a", Sink: bodies.Sinks[format], Key: strings.Repeat("0", 32)}}
			for i := range 100 {
				e := sinkformat.Event{Type: candorv1alpha1.EventCreated, Severity: "HIGH", Finding: "listed-finding", Summary: strings.Repeat(`"`, 1024)}
				e.Resource = sinkformat.Resource{Kind: "Deployment", Name: fmt.Sprint(i, strings.Repeat("n", 250))}
				m.Events = append(m.Events, e)
				e.Type, e.Exploited = candorv1alpha1.EventExploited, []string{fmt.Sprint("CVE-2026-", i%20)}
				m.Events = append(m.Events, e)
			}
			server := sinkserver.Start(sinkserver.Options{})
			defer server.Close()
			g.Expect(bodies.Post(t, server, format, []notify.Message{m})).To(BeEmpty())

			text := bodies.Slack(m.Message).Text
			if format == sinkserver.Teams {
				text = strings.Join(bodies.TeamsLines(m.Message), "\n")
			}
			listed := strings.Count(text, "listed-finding")
			g.Expect(listed).To(BeNumerically(">", 1))
			g.Expect(text).To(ContainSubstring("\n%d more: ", 100-listed))
			g.Expect(text).To(ContainSubstring("\n%d more exploited", 20-strings.Count(text, "CVE-2026-")))
		})
	}
}

func TestTheLongestSuppressedEventFitsASlackSection(t *testing.T) {
	long, hidden := strings.Repeat("<", 4096), &sinkformat.SuppressedEntries{}
	for i := range 50 {
		hidden.Add(long, false, []*suppression.Rule{{Name: long[i:], Expiration: noon, Spec: &candorv1alpha1.SuppressionSpec{Reason: long}}})
	}
	e := sinkformat.Event{Type: candorv1alpha1.EventSuppressed, Severity: "CRITICAL", Namespace: long[:63], Finding: long, Resource: sinkformat.Resource{Namespace: long, Kind: long, Name: long, Container: long}, Suppressed: hidden}
	for _, block := range bodies.Slack(messageWith(e).Message).Blocks {
		NewWithT(t).Expect(len(block.Text.Text)).To(BeNumerically("<=", 3000))
	}
}

func TestAReasonIsNoMarkupInAnAlert(t *testing.T) {
	hidden := &sinkformat.SuppressedEntries{}
	hidden.Add("CVE-2026-1", false, []*suppression.Rule{{Name: "zlib", Spec: &candorv1alpha1.SuppressionSpec{Reason: "`*Safe* <!channel> @here"}}})
	alerts := bodies.DecodeAs[[]sinkformat.Alert](candorv1alpha1.SinkAlertmanager, messageWith(sinkformat.Event{Type: candorv1alpha1.EventSuppressed, Suppressed: hidden}).Message)
	NewWithT(t).Expect(alerts[0].Annotations["description"]).To(ContainSubstring("`'*Safe* &lt;!channel&gt; ＠here`"))
}

func TestEventsBeyondTheFirstMessageAreOnlyRecorded(t *testing.T) {
	NewWithT(t).Expect(messageWith(sinkformat.Event{Type: candorv1alpha1.EventCreated, IsInNews: true}).IsEmpty()).To(BeTrue())
}
