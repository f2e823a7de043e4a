// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"html"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// maxEmailBytes is the maximum size of the HTML. Gmail hides what follows the first 102 KB of the encoded form.
const maxEmailBytes = 80000

// emailPage has inline styles, because some mail clients remove style sheets. It leaves the text color to the client's dark mode.
const emailPage = `<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"></head>
<body><div style="max-width:720px;padding:8px;font:15px/1.5 'Segoe UI',Helvetica,Arial,sans-serif;word-break:break-word">
<h1 style="font-size:19px;line-height:1.3;margin:0">%s</h1>
%s<p style="font-size:13px;color:#767676;border-top:1px solid #ccc;padding-top:8px">%s</p>
</div></body></html>
`

// Email is the content of a mail.
type Email struct{ Subject, Text, HTML string }

func (e Email) fits() bool { return len(e.HTML) <= maxEmailBytes }

// Email returns m as a mail, in the wording of a chat message.
func (m Message) Email() Email { return renderChat(m, m.newEmail) }

// LossNotice returns the mail for a recipient whose deferred mails are lost.
func (m Message) LossNotice() Email {
	return m.newEmail(chatMessage{title: m.withCluster("You have missed mails from Candor"), sections: []section{{
		{plain("The mail server did not accept mail for you for a while, and Candor could not keep all of it.")},
		{plain("To see what is open, run "), code("kubectl candor top "+m.namespaceFlag(), maxChatName), plain(".")},
	}}})
}

func (m Message) newEmail(chat chatMessage) Email {
	var text, paragraphs strings.Builder
	for _, section := range chat.linkedSections() {
		text.WriteString(formatTextSection(section))
		paragraphs.WriteString(formatHTMLSection(section))
	}
	title := findings.Clean(chat.title, maxChatName)
	footer := fmt.Sprintf("Sent by Candor for the sink %s of SignalPolicy %s/%s.", m.Sink.Name, m.Namespace, m.Policy)
	if m.Namespace == "" {
		footer = fmt.Sprintf("Sent by Candor for the sink %s of ClusterSignalPolicy %s.", m.Sink.Name, m.Policy)
	}
	return Email{
		Subject: strings.ReplaceAll(title, "=?", "= ?"), // mail clients decode what follows "=?" in a header
		Text:    title + "\n\n" + text.String() + "-- \n" + footer + "\n",
		HTML:    fmt.Sprintf(emailPage, html.EscapeString(title), paragraphs.String(), html.EscapeString(footer)),
	}
}

// formatTextSection lists the links below their line, where they interrupt no sentence.
func formatTextSection(s section) string {
	var text strings.Builder
	for _, line := range s {
		links := ""
		for _, span := range line {
			text.WriteString(span.cleanText())
			if span.hasWebLink() && span.url != span.cleanText() {
				links += "  " + span.url + "\n"
			}
		}
		text.WriteString("\n" + links)
	}
	return text.String() + "\n"
}

func formatHTMLSection(s section) string {
	lines := make([]string, len(s))
	for i, line := range s {
		for _, span := range line {
			lines[i] += formatHTMLSpan(span)
		}
	}
	return "<p>" + strings.Join(lines, "<br>\n") + "</p>\n"
}

func formatHTMLSpan(s span) string {
	text := html.EscapeString(s.cleanText())
	switch s.style {
	case styleBold:
		text = "<b>" + text + "</b>"
	case styleCode:
		text = `<code style="font:13px Consolas,Menlo,monospace;background:rgba(128,128,128,.15)">` + text + "</code>"
	}
	if s.hasWebLink() { // the style keeps an ID from breaking at its hyphens
		return `<a style="display:inline-block" href="` + html.EscapeString(s.url) + `">` + text + "</a>"
	}
	return text
}

func (s span) cleanText() string {
	if s.style == stylePlain || s.style == styleAddress {
		return s.text
	}
	return findings.Clean(s.text, s.limit)
}

func (s span) hasWebLink() bool {
	return strings.HasPrefix(s.url, "https://") || strings.HasPrefix(s.url, "http://")
}
