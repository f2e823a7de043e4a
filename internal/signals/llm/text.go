// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"html"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/signals"
)

// printable returns text as one line of at most limit bytes that contains only visible characters. Control, formatting, zero-width and
// private-use characters, variation selectors and invalid UTF-8 are removed.
func printable(text string, limit int) string {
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
	return signals.Truncate(strings.Join(strings.Fields(visible), " "), limit)
}

const (
	// maxTextBytes is the maximum number of bytes that plainText reads.
	maxTextBytes = 4 << 10
	// maxNestedLinks is the maximum depth of nested Markdown links that can be replaced with their text.
	maxNestedLinks = 3
	// removedLink replaces URLs and email addresses.
	removedLink = "(link removed)"
)

var (
	markdownLink = regexp.MustCompile(`!?\[([^\[\]]*)\]\([^()]*\)`)
	htmlTag      = regexp.MustCompile(`<[A-Za-z/!?][^<>]*>`)
	address      = regexp.MustCompile(`(?i)[a-z][a-z0-9+.-]*://[^\s…()'"]*` +
		`|(?:javascript|vbscript|mailto):[^\s…()'"]*|\bdata:[^\s…,]*,[^\s…()'"]*|\bwww\.[^\s…()'"]+` +
		`|[a-z0-9._%+-]+@[a-z][a-z0-9-]*(?:\.[a-z0-9-]+)*\.[a-z]{2,}`)
	// activeText matches text that a viewer could still turn into a link, a tag, a mention or an escaped character, unless a space follows
	// the first character.
	activeText = regexp.MustCompile(`(\])(\()|(:)(//)|(<)([A-Za-z/!?@#])|(&)(#?[A-Za-z0-9]+;)`)
)

// plainText returns text from a model as one line without links, tags or mentions. The result has at most maxRunes characters and maxBytes
// bytes.
//
// Markdown links are replaced first, because removing them can create a tag or a URL, which the next steps remove. The last step
// neutralizes any remaining active text.
func plainText(text string, maxRunes, maxBytes int) string {
	text = printable(html.UnescapeString(text), maxTextBytes)
	for range maxNestedLinks {
		text = markdownLink.ReplaceAllString(text, "$1")
	}
	text = htmlTag.ReplaceAllString(text, " ")
	text = address.ReplaceAllString(text, removedLink)
	text = activeText.ReplaceAllString(text, "$1$3$5$7 $2$4$6$8")
	return shorten(strings.Join(strings.Fields(text), " "), maxRunes, maxBytes)
}

// shorten truncates text to at most maxRunes characters and maxBytes bytes. Truncated text ends with an ellipsis.
func shorten(text string, maxRunes, maxBytes int) string {
	n := 0
	for i := range text {
		if n++; n > maxRunes {
			maxBytes = min(maxBytes, i)
			break
		}
	}
	return signals.Truncate(text, maxBytes)
}
