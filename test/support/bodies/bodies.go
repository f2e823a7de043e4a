// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package bodies encodes notifications for tests, reads their text, and sends them to a fake sink.
package bodies

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// DecodeAs encodes a message for a type of sink, and decodes the request's body.
func DecodeAs[Body any](sinkType candorv1alpha1.SinkType, m sinkformat.Message) Body {
	m.Sink.Type = sinkType
	request, err := m.Request()
	if err != nil {
		panic(err)
	}
	return Parse[Body](request.Body)
}

// Parse decodes the body of a request, and panics if it is invalid.
func Parse[Body any](text []byte) (body Body) {
	if err := json.Unmarshal(text, &body); err != nil {
		panic(err)
	}
	return body
}

// SlackMessage is the text in a request to Slack.
type SlackMessage struct {
	Text   string
	Blocks []struct{ Text struct{ Text string } }
}

// Slack returns m as Slack receives it.
func Slack(m sinkformat.Message) SlackMessage {
	return DecodeAs[SlackMessage](candorv1alpha1.SinkSlack, m)
}

// TeamsLines returns the text of each line of m's card. The first is the title. A link such as #7 appears as its address.
func TeamsLines(m sinkformat.Message) []string {
	type block struct {
		Inlines []struct {
			Text         string
			SelectAction struct{ URL string }
		}
	}
	type card struct {
		Attachments []struct{ Content struct{ Body []block } }
	}
	var lines []string
	for _, block := range DecodeAs[card](candorv1alpha1.SinkTeams, m).Attachments[0].Content.Body {
		text := ""
		for _, run := range block.Inlines {
			if run.SelectAction.URL != "" && strings.HasPrefix(run.Text, "#") {
				run.Text = run.SelectAction.URL
			}
			text += run.Text
		}
		lines = append(lines, text)
	}
	return lines
}

// ChatText returns m's wording without the title and without formatting.
func ChatText(m sinkformat.Message) string { return strings.Join(TeamsLines(m)[1:], "\n") }

// Sinks holds a sink for each format.
var Sinks = map[sinkserver.Format]candorv1alpha1.Sink{
	sinkserver.Webhook:      {Name: "hook", Type: candorv1alpha1.SinkWebhook},
	sinkserver.SingleEvent:  {Name: candorv1alpha1.WebhookSinkName, Type: candorv1alpha1.SinkWebhook},
	sinkserver.Slack:        {Name: "hook", Type: candorv1alpha1.SinkSlack},
	sinkserver.Teams:        {Name: "hook", Type: candorv1alpha1.SinkTeams},
	sinkserver.CloudEvents:  {Name: "hook", Type: candorv1alpha1.SinkCloudEvents},
	sinkserver.Alertmanager: {Name: "hook", Type: candorv1alpha1.SinkAlertmanager},
}

type message interface {
	Request() (sinkformat.Request, error)
}

// Post sends messages to server and returns any problems that the server detected.
func Post[M message](t *testing.T, server *sinkserver.Server, format sinkserver.Format, messages []M) []string {
	t.Helper()
	g := NewWithT(t)
	sink, err := url.Parse(server.URL(format))
	g.Expect(err).NotTo(HaveOccurred())
	for _, m := range messages {
		content, err := m.Request()
		g.Expect(err).NotTo(HaveOccurred())
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, content.URL(sink).String(), bytes.NewReader(content.Body))
		g.Expect(err).NotTo(HaveOccurred())
		request.Header = content.Header([]byte("signing-key"), time.Now())
		response, err := server.Client().Do(request)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.Body.Close()).To(Succeed())
	}
	var problems []string
	for _, r := range server.Requests() {
		problems = append(problems, r.Problems...)
	}
	return problems
}

// HostileTexts lists malicious strings that a third party could include in a name or summary.
var HostileTexts = []string{
	"<!channel>", "<!here|x>", "<@U024BE7LH>", "<https://evil.example|click>", "@here", "@channel", "x @everyone", "@@here", "[click](https://evil.example)",
	"`", "```", "*", "_", "~", "\n", "\r\n", "\n> ", "\x00", "\x1b[31m", "\u202e", "\u2028", "\u200b", "\xff\xfe", `"`, `\`, `","severity":"LOW`, "&lt;!channel&gt;", "&", ":boom:", "{{ .Labels }}", "{", "{{DATE(2026-03-01T12:00:00Z)}}", "<at>General</at>", "é", "漢字", "😀", " ", "a",
}
