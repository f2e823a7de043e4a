// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"html"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/findings"
)

// sanitizeText collapses text to one line and truncates it to limit bytes. It removes invalid UTF-8 and variation selectors, as well as
// control, formatting, zero-width and private-use characters.
func sanitizeText(text string, limit int) string {
	visible := strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case !unicode.IsPrint(r) || r == utf8.RuneError || unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point):
			return -1
		default:
			return r
		}
	}, text)
	return findings.Truncate(strings.Join(strings.Fields(visible), " "), limit)
}

const (
	// maxTextBytes is the maximum number of bytes that toPlainText reads.
	maxTextBytes = 4 << 10
	// maxNestedLinks is the maximum depth to which toPlainText unwraps nested Markdown links.
	maxNestedLinks = 3
	// removedLink is the placeholder for URLs and email addresses.
	removedLink = "(link removed)"
)

var (
	markdownLink = regexp.MustCompile(`!?\[([^\[\]]*)\]\([^()]*\)`)
	htmlTag      = regexp.MustCompile(`<[A-Za-z/!?][^<>]*>`)
	address      = regexp.MustCompile(`(?i)[a-z][a-z0-9+.-]*://[^\s…()'"]*` +
		`|(?:javascript|vbscript|mailto):[^\s…()'"]*|\bdata:[^\s…,]*,[^\s…()'"]*|\bwww\.[^\s…()'"]+` +
		`|[a-z0-9._%+-]+@[a-z][a-z0-9-]*(?:\.[a-z0-9-]+)*\.[a-z]{2,}`)
	// activeText matches text that could still be rendered as a link, tag, mention or HTML entity. toPlainText neutralizes each match by
	// inserting a space after the match's first character.
	activeText = regexp.MustCompile(`(\])(\()|(:)(//)|(<)([A-Za-z/!?@#])|(&)(#?[A-Za-z0-9]+;)`)
)

// toPlainText collapses model output to one line and removes links, tags and mentions. The result has at most maxRunes characters and
// maxBytes bytes.
//
// The order of the steps matters. Unwrapping a Markdown link can produce a tag or a URL, so links are handled first. The last step
// neutralizes any remaining text that matches activeText.
func toPlainText(text string, maxRunes, maxBytes int) string {
	text = sanitizeText(html.UnescapeString(text), maxTextBytes)
	for range maxNestedLinks {
		text = markdownLink.ReplaceAllString(text, "$1")
	}
	text = htmlTag.ReplaceAllString(text, " ")
	text = address.ReplaceAllString(text, removedLink)
	text = activeText.ReplaceAllString(text, "$1$3$5$7 $2$4$6$8")
	return truncateText(strings.Join(strings.Fields(text), " "), maxRunes, maxBytes)
}

// truncateText shortens text to at most maxRunes characters and maxBytes bytes. Truncated text ends with an ellipsis.
func truncateText(text string, maxRunes, maxBytes int) string {
	n := 0
	for i := range text {
		if n++; n > maxRunes {
			maxBytes = min(maxBytes, i)
			break
		}
	}
	return findings.Truncate(text, maxBytes)
}
