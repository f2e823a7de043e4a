// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// maxTeamsBytes is the maximum size of a request body. Teams allows 28 KB per message, and the workflow adds a footer to the card. A
// workflow responds before it posts the card, so Candor would never learn that a message was too large.
const maxTeamsBytes = 25000

// teamsMessage is the body of a request to a Workflows webhook in Microsoft Teams.
type teamsMessage struct {
	Type        string            `json:"type"`
	Attachments []teamsAttachment `json:"attachments"`
}

type teamsAttachment struct {
	ContentType string       `json:"contentType"`
	Content     adaptiveCard `json:"content"`
}

type adaptiveCard struct {
	Schema  string            `json:"$schema"`
	Type    string            `json:"type"`
	Version string            `json:"version"`
	Body    []richTextBlock   `json:"body"`
	MSTeams map[string]string `json:"msteams"`
}

// richTextBlock is one line of a card. Unlike a TextBlock, it does not interpret Markdown.
type richTextBlock struct {
	Type    string    `json:"type"`
	Spacing string    `json:"spacing,omitempty"`
	Inlines []textRun `json:"inlines"`
}

type textRun struct {
	Type     string `json:"type"`
	Text     string `json:"text"`
	Size     string `json:"size,omitempty"`
	Weight   string `json:"weight,omitempty"`
	FontType string `json:"fontType,omitempty"`
	// SelectAction makes the text a link.
	SelectAction *cardAction `json:"selectAction,omitempty"`
}

type cardAction struct {
	Type string `json:"type"`
	URL  string `json:"url"`
}

func (m Message) teamsBody() teamsMessage { return renderChat(m, newTeamsMessage) }

func newTeamsMessage(chat chatMessage) teamsMessage {
	title := newTextRun(bold(chat.title))
	title.Size = "Medium"
	body := []richTextBlock{{Type: "RichTextBlock", Inlines: []textRun{title}}}
	for _, section := range chat.linkedSections() {
		for i, line := range section {
			block := richTextBlock{Type: "RichTextBlock"}
			if i > 0 {
				block.Spacing = "None"
			}
			for _, span := range line {
				if run := newTextRun(span); run.Text != "" { // the text of a TextRun is required
					block.Inlines = append(block.Inlines, run)
				}
			}
			if len(block.Inlines) > 0 {
				body = append(body, block)
			}
		}
	}
	card := adaptiveCard{
		Schema: "http://adaptivecards.io/schemas/adaptive-card.json", Type: "AdaptiveCard", Version: "1.2", Body: body,
		MSTeams: map[string]string{"width": "Full"},
	}
	return teamsMessage{Type: "message", Attachments: []teamsAttachment{{ContentType: "application/vnd.microsoft.card.adaptive", Content: card}}}
}

func (m teamsMessage) fits() bool {
	body, err := encodeJSON(m)
	return err == nil && len(body) <= maxTeamsBytes
}

// teamsEscaper disables the only markup that applies to a TextRun: the date and time functions, and mentions.
var teamsEscaper = strings.NewReplacer("{{", "{ { ", "<at>", "< at>")

func newTextRun(s span) textRun {
	run := textRun{Type: "TextRun", Text: s.text}
	switch s.style {
	case styleBold:
		run.Text, run.Weight = findings.Clean(s.text, s.limit), "Bolder"
	case styleCode:
		run.Text, run.FontType = findings.Clean(s.text, s.limit), "Monospace"
	case styleAddress: // a card does not wrap an address, so a phone would hide its end
		run.Text = s.label
	}
	if s.url != "" {
		run.SelectAction = &cardAction{Type: "Action.OpenUrl", URL: s.url}
	}
	run.Text = teamsEscaper.Replace(run.Text)
	return run
}
