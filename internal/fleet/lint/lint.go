// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package lint provides types and helpers for reporting problems in configurations.
package lint

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

// Problem describes a configuration error and its position.
type Problem struct {
	// Line and Column start at 1. Column is measured in bytes. Both fields are 0 if the position is unknown or the problem affects the
	// whole text.
	Line, Column int
	Message      string
	// Excerpt is the offending line, with potential secrets redacted. It is empty if the line would not help to locate the problem.
	Excerpt string
}

// String returns the position, the message and the excerpt on one line.
func (p Problem) String() string {
	var b strings.Builder
	switch {
	case p.Line > 0 && p.Column > 0:
		fmt.Fprintf(&b, "line %d, column %d: ", p.Line, p.Column)
	case p.Line > 0:
		fmt.Fprintf(&b, "line %d: ", p.Line)
	}
	b.WriteString(p.Message)
	if p.Excerpt != "" {
		fmt.Fprintf(&b, ": correct this line: %s", p.Excerpt)
	}
	return b.String()
}

const (
	// MaxProblems is the maximum number of problems to report per configuration.
	MaxProblems = 10
	maxExcerpt  = 120  // characters
	maxLine     = 1000 // bytes read from a line for an excerpt
	ellipsis    = "…"
)

var (
	// secretName matches a name that suggests a secret, such as "password", followed by "=" or ":".
	secretName = regexp.MustCompile(`(?i)[\w.\-"']*(passw|passphrase|secret|token|credential|bearer|auth|private|api_?-?key|access_?-?key|` +
		`account_?-?key|cookie|dsn|data_source|connection_?string)[\w.\-"']*\s*[:=]`)
	userinfo = regexp.MustCompile(`://[^/\s"']*@`)
	query    = regexp.MustCompile(`(://[^\s"'?]*\?)[^\s"']*`)
	// quoted matches a quoted value. It also matches a block name followed by its label, so that the label is not treated as a value.
	quoted = regexp.MustCompile("[A-Za-z_][\\w.]*\\s+\"[A-Za-z_]\\w*\"|\"(\\\\.|[^\"\\\\])*(\"|$)|'[^']*('|$)|`[^`]*(`|$)")
)

// Excerpt returns the line with the given number, or an empty string if there is no such line. Line numbers start at 1. Excerpt redacts
// quoted values and potential secrets, and truncates the result to 120 characters.
func Excerpt(text string, line int) string {
	for i := 1; i < line; i++ {
		_, rest, found := strings.Cut(text, "\n")
		if !found {
			return ""
		}
		text = rest
	}
	text, _, _ = strings.Cut(text, "\n")
	text = strings.TrimSpace(text)
	text = strings.TrimSpace(strings.ToValidUTF8(text[:min(len(text), maxLine)], "\uFFFD"))
	if at := secretName.FindStringIndex(text); at != nil && strings.TrimSpace(text[at[1]:]) != "" {
		text = text[:at[1]] + " " + ellipsis
	}
	text = query.ReplaceAllString(userinfo.ReplaceAllString(text, "://"+ellipsis+"@"), "${1}"+ellipsis)
	text = quoted.ReplaceAllStringFunc(text, func(s string) string {
		if quote := s[:1]; strings.ContainsAny(quote, "\"'`") {
			return quote + ellipsis + quote
		}
		return s
	})
	return Shorten(replaceControlChars(text), maxExcerpt)
}

func replaceControlChars(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r == '\u2028' || r == '\u2029' {
			return ' '
		}
		return r
	}, text)
}

// Shorten truncates text to at most limit characters. Truncated text ends with an ellipsis.
func Shorten(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return string([]rune(text)[:limit-1]) + ellipsis
}
