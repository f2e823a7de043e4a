// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// decodeAs encodes a message for a type of sink, and decodes the request's body.
func decodeAs[Body any](sinkType candorv1alpha1.SinkType, m Message) Body {
	m.Sink.Type = sinkType
	request, err := m.Request()
	if err != nil {
		panic(err)
	}
	return parseBody[Body](request.Body)
}

func parseBody[Body any](text []byte) (body Body) {
	if err := json.Unmarshal(text, &body); err != nil {
		panic(err)
	}
	return body
}

type slackMessage struct {
	Text   string
	Blocks []struct{ Text struct{ Text string } }
}

func slackBody(m Message) slackMessage { return decodeAs[slackMessage](candorv1alpha1.SinkSlack, m) }

// teamsLines returns the text of each line of m's card. The first is the title.
func teamsLines(m Message) []string {
	type block struct{ Inlines []struct{ Text string } }
	type card struct {
		Attachments []struct{ Content struct{ Body []block } }
	}
	var lines []string
	for _, block := range decodeAs[card](candorv1alpha1.SinkTeams, m).Attachments[0].Content.Body {
		text := ""
		for _, run := range block.Inlines {
			text += run.Text
		}
		lines = append(lines, text)
	}
	return lines
}

// chatText returns m's wording without the title and without formatting.
func chatText(m Message) string { return strings.Join(teamsLines(m)[1:], "\n") }

func messageWith(events ...sinkformat.Event) Message {
	return Message{Message: sinkformat.Message{Kind: sinkformat.KindEvents, Events: events}}
}
