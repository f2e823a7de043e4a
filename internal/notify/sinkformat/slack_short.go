// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"unicode/utf8"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Lengths in characters.
const (
	// maxDiscordText is the limit of Discord, which accepts Slack's format.
	maxDiscordText = 2000
	// minQuote is the length of the shortest abridged quote. It has room for a command.
	minQuote = 160
	// quoteDecrement is how much shorter the quotes are in each attempt.
	quoteDecrement = 40
)

// CanShorten reports whether m has a step, and is too long for Discord unless IsShortened is set.
func (m Message) CanShorten() bool {
	if m.IsShortened || m.Sink.Type != candorv1alpha1.SinkSlack {
		return false
	}

	hasStep := len(m.Steps)+len(m.Updates)+len(m.Alarms)+len(m.Advice) > 0
	return hasStep && !m.slackBody().fitsDiscord()
}

func (m slackMessage) fitsDiscord() bool { return utf8.RuneCountInString(m.Text) <= maxDiscordText }

// shortSlackBody abridges the longest quotes until the message fits. It keeps Candor's own wording and each link.
func (m Message) shortSlackBody() slackMessage {
	command := code("kubectl candor updates "+m.namespaceFlag(), maxChatName)

	for length := maxChatSummary; ; length -= quoteDecrement {
		chat := m.describe(maxChatItems)
		for _, s := range chat.sections {
			s.abridgeQuotes(length)
		}
		chat.sections = append(chat.sections, section{{plain("This message is shortened. For the whole step, run "), command}})

		if body := m.newSlackMessage(chat); body.fitsDiscord() || length <= minQuote {
			return body
		}
	}
}

// abridgeQuotes removes the middle of each longer quote, because advice starts with its remedy, and a condition ends with it.
func (s section) abridgeQuotes(length int) {
	for _, l := range s {
		for i := range l {
			if text := []rune(l[i].text); l[i].style == styleCode && len(text) > length {
				l[i].text = string(text[:length/2]) + "…" + string(text[len(text)-length/2:])
			}
		}
	}
}
