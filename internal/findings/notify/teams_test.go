// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

func TestTeamsAndSlackHaveTheSameWording(t *testing.T) {
	withoutMarkup := strings.NewReplacer("*", "", "`", "", "\n\n", "\n")
	for _, m := range exampleMessages(formats[sinkserver.Teams]) {
		NewWithT(t).Expect(strings.Join(teamsLines(m), "\n")).To(Equal(withoutMarkup.Replace(slackBody(m).Text)))
	}
}

func TestTeamsDoesNotInterpretThirdPartyText(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	var messages []Message
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0))
		messages = append(messages, exampleMessages(formats[sinkserver.Teams], func(f *candorv1alpha1.Finding) {
			f.Spec.Source.Name, f.Spec.Source.Container, f.Spec.Summary = hostileText(r), hostileText(r), hostileText(r)
		})...)
	}
	NewWithT(t).Expect(postMessages(t, server, sinkserver.Teams, messages)).To(BeEmpty())
}

func TestChatMessagesCountTheItemsThatDoNotFit(t *testing.T) {
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
		t.Run(string(format), func(t *testing.T) {
			g := NewWithT(t)
			m := Message{Message: sinkformat.Message{Kind: sinkformat.KindEvents, Namespace: "team-a", Sink: formats[format], Key: hash("key")}}
			for i := range 100 {
				e := sinkformat.Event{Type: candorv1alpha1.EventCreated, Severity: "HIGH", Finding: "listed-finding", Summary: strings.Repeat(`"`, maxSummary)}
				e.Resource = sinkformat.Resource{Kind: "Deployment", Name: fmt.Sprint(i, strings.Repeat("n", 250))}
				m.Events = append(m.Events, e)
				e.Type, e.Exploited = candorv1alpha1.EventExploited, []string{fmt.Sprint("CVE-2026-", i%20)}
				m.Events = append(m.Events, e)
			}
			server := sinkserver.Start(sinkserver.Options{})
			defer server.Close()
			g.Expect(postMessages(t, server, format, []Message{m})).To(BeEmpty())

			text := slackBody(m).Text
			if format == sinkserver.Teams {
				text = strings.Join(teamsLines(m), "\n")
			}
			listed := strings.Count(text, "listed-finding")
			g.Expect(listed).To(BeNumerically(">", 1))
			g.Expect(text).To(ContainSubstring("\n%d more: ", 100-listed))
			g.Expect(text).To(ContainSubstring("\n%d more exploited", 20-strings.Count(text, "CVE-2026-")))
		})
	}
}
