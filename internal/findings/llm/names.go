// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// name pairs a workload, container or namespace name with the placeholder that replaces it in messages.
type name struct{ text, placeholder string }

// names lists the names to replace in messages, sorted longest first.
type names []name

func collectNames(source candorv1alpha1.Source, namespace string) names {
	var all names
	for _, n := range []name{{source.Name, "OBJECT"}, {source.Container, "CONTAINER"}, {namespace, "NAMESPACE"}} {
		if n.text = sanitizeText(n.text, 4*findings.MaxName); n.text != "" {
			all = append(all, n)
		}
	}
	slices.SortStableFunc(all, func(a, b name) int { return cmp.Compare(len(b.text), len(a.text)) })
	return all
}

// Reports about a whole workload do not list its containers, but the reports' messages can still mention container names.
var (
	quotedContainer = regexp.MustCompile(`(?i)\b(container )(?:'[^']*(?:'|$)|"[^"]*(?:"|$))`)
	bareContainer   = regexp.MustCompile(
		`(?i)\b(container )[-.a-z0-9]+( (?:of|in) ['"]?(?:pod|deployment|replicaset|replicationcontroller|statefulset|daemonset|cronjob|job)\b)`)
)

// replaceIn returns the given message with each name replaced by its placeholder. It matches whole words only.
func (n names) replaceIn(message string) string {
	message = quotedContainer.ReplaceAllString(message, "$1'CONTAINER'")
	message = bareContainer.ReplaceAllString(message, "${1}CONTAINER$2")
	message = n.trimPartialName(message)
	var b strings.Builder
	for i := 0; i < len(message); {
		if found, ok := n.findAt(message, i); ok {
			b.WriteString(found.placeholder)
			i += len(found.text)
			continue
		}
		_, size := utf8.DecodeRuneInString(message[i:])
		b.WriteString(message[i : i+size])
		i += size
	}
	return b.String()
}

// findAt returns the name that appears as a whole word at position i.
func (n names) findAt(message string, i int) (name, bool) {
	for _, known := range n {
		if strings.HasPrefix(message[i:], known.text) && !isInsideWord(message, i) && !isInsideWord(message, i+len(known.text)) {
			return known, true
		}
	}
	return name{}, false
}

// trimPartialName removes an incomplete name from the end of a truncated message.
func (n names) trimPartialName(message string) string {
	body, isShortened := strings.CutSuffix(message, "…")
	if !isShortened {
		return message
	}
	for _, known := range n {
		for size := min(len(known.text)-1, len(body)); size > 0; size-- {
			if start := len(body) - size; strings.HasSuffix(body, known.text[:size]) && !isInsideWord(body, start) {
				return body[:start] + "…"
			}
		}
	}
	return message
}

// isInsideWord reports whether offset i falls in the middle of a word.
func isInsideWord(text string, i int) bool {
	before, _ := utf8.DecodeLastRuneInString(text[:i])
	after, _ := utf8.DecodeRuneInString(text[i:])
	return isWordCharacter(before) && isWordCharacter(after)
}

func isWordCharacter(r rune) bool {
	return r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r)
}
