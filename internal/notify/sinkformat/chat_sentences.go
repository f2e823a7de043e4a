// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// stepLimits are lengths in bytes.
type stepLimits struct {
	// room is the length up to which a step keeps its details.
	room int
	// quote is the length at which a quoted text is truncated.
	quote int
}

// maxStepText is a length in bytes. It keeps a plan short, because Discord accepts only 2,000 characters.
const maxStepText = 240

var (
	usualLimits = stepLimits{room: 2 * maxStepText, quote: maxChatSummary}
	// tightLimits apply to steps that a sink has rejected.
	tightLimits = stepLimits{quote: maxStepText}
)

// describeStep returns who has to act, and how. If isCut is true, the caller must say where the rest is.
func (l stepLimits) describeStep(s nextstep.Step, now time.Time) (lines section, isCut bool) {
	sentences, isCut := s.Sentences(now).Fit(l.room)
	lines = l.format(sentences)

	if len(lines) > 0 && s.State != nextstep.Ready {
		lines[0] = slices.Insert(lines[0], 0, plain("%s: ", s.State.Label()))
	}
	return lines, isCut
}

// describe is like format, but omits the details for which there is no room. The caller must say where they are.
func (l stepLimits) describe(sentences nextstep.Sentences) section {
	kept, _ := sentences.Fit(l.room)
	return l.format(kept)
}

// format returns a line for each sentence.
func (l stepLimits) format(sentences nextstep.Sentences) section {
	lines := make(section, len(sentences))
	for i, sentence := range sentences {
		for _, part := range sentence.Parts {
			lines[i] = append(lines[i], l.formatPart(part))
		}
	}
	return lines
}

func (l stepLimits) formatPart(part nextstep.Part) span {
	switch part.Style {
	case nextstep.StyleOwn:
		return plain("%s", part.Text)
	case nextstep.StyleLink:
		return span{style: styleAddress, text: part.Text, url: part.Text, label: part.Label()}
	default:
		return code(cleanText(part.Text), l.quote)
	}
}

// describeText returns a line for a text that can come from a third party, unless the text is empty.
func describeText(text string, limit int) section {
	if text == "" {
		return nil
	}
	return section{{code(cleanText(text), limit)}}
}

func cleanText(text string) string { return findings.Clean(text, len(text)) }
