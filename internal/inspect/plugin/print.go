// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/findings"
)

// printJSON escapes the control and formatting characters that encoding/json leaves in place.
func printJSON(out io.Writer, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	var escaped []byte
	for _, r := range string(text) {
		if r <= '~' || !unicode.In(r, unicode.Cc, unicode.Cf) {
			escaped = utf8.AppendRune(escaped, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	_, err = out.Write(append(escaped, '\n'))
	return err
}

// printLine prints a text that can quote resources.
func printLine(out io.Writer, format string, args ...any) {
	printIndented(out, 0, fmt.Sprintf(format, args...))
}

// printIndented is like printLine. On a terminal, it wraps between words, because the terminal would also split IDs and versions.
func printIndented(out io.Writer, indent int, text string) {
	margin := strings.Repeat(" ", indent)
	words := splitWords(findings.Clean(text, len(text)))
	line := margin + words[0]
	for _, word := range words[1:] {
		if utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) <= widthOf(out) {
			line += " " + word
			continue
		}
		fmt.Fprintln(out, line)
		line = margin + word
	}
	fmt.Fprintln(out, line)
}

// commandStart matches a program that a message recommends. Its name alone can also be that of a namespace or a package.
var commandStart = regexp.MustCompile(`(?:: |[Rr]un |with )["\x60]?(kubectl|flux|argocd|helm|oc) [-a-z]`)

// splitWords returns at least one word. A command is one word, because a shell would run each line on its own.
func splitWords(text string) []string {
	match := commandStart.FindStringSubmatchIndex(text)
	if match == nil {
		return strings.Split(text, " ")
	}

	start := strings.LastIndex(text[:match[2]], " ") + 1
	end := start + measureCommand(text[start:])
	words := append(strings.Split(text[:start-1], " "), text[start:end])
	if end < len(text) {
		words = append(words, splitWords(text[end+1:])...)
	}
	return words
}

// measureCommand returns the length of the command with which a text starts. A quoted command ends with its quote, and another one with
// its sentence.
func measureCommand(text string) int {
	const quotes = "\"'`"
	isQuoted := strings.IndexByte(quotes, text[0]) >= 0

	var openQuote byte
	for i := range len(text) {
		switch c := text[i]; {
		case openQuote != 0:
			if c == openQuote {
				openQuote = 0
			}
		case strings.IndexByte(quotes, c) >= 0:
			openQuote = c
		case c == ' ' && isQuoted:
			return i
		case c == ' ' && strings.IndexByte(".:", text[i-1]) >= 0 && text[i-2] != ' ': // a period on its own is a path
			return i
		}
	}
	return len(text)
}

// formatExploited returns the cell for a number of exploited vulnerabilities. Without exploit data, a zero would be a false all-clear.
func formatExploited(n int, knowsExploits bool) string {
	if n == 0 && !knowsExploits {
		return "-"
	}
	return strconv.Itoa(n)
}

// incompleteList introduces a warning about a list or an export.
const incompleteList = "the result may be incomplete. "

// incompleteHistory introduces a warning about first-seen times, fixes and other changes.
const incompleteHistory = "the history may be incomplete. "

// printWarnings prints each warning on standard error. Warnings can quote resources, so control characters are removed.
func printWarnings(cmd *cobra.Command, prefix string, warnings []string) {
	for _, warning := range warnings {
		printLine(fitTerminal(cmd.ErrOrStderr()), "Warning: %s%s", prefix, warning)
	}
}
