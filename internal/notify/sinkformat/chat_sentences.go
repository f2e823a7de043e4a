// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Lengths in bytes. They keep a plan short, because Discord accepts only 2,000 characters.
const (
	// maxStepNote is the length at which a Todo's Note is truncated.
	maxStepNote = 240
	// stepRoom is the length up to which a step keeps its details.
	stepRoom = 480
)

// describeStep returns who has to act, and how. If isCut is true, the caller must say where the rest is.
func describeStep(s nextstep.Step, now time.Time, room int) (lines section, isCut bool) {
	sentences, isCut := s.Sentences(now).Fit(room)
	lines = describeSentences(sentences)

	if len(lines) > 0 && s.State != nextstep.Ready {
		lines[0] = slices.Insert(lines[0], 0, plain("%s: ", s.State.Label()))
	}
	return lines, isCut
}

// describeSentences returns a line for each sentence.
func describeSentences(sentences nextstep.Sentences) section {
	lines := make(section, len(sentences))
	for i, sentence := range sentences {
		for _, part := range sentence.Parts {
			lines[i] = append(lines[i], describePart(part))
		}
	}
	return lines
}

func describePart(part nextstep.Part) span {
	switch part.Style {
	case nextstep.StyleOwn:
		return plain("%s", part.Text)
	case nextstep.StyleLink:
		return span{style: styleAddress, text: part.Text, url: part.Text, label: part.Label()}
	default:
		return code(cleanText(part.Text), maxChatSummary)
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
