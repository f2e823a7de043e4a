// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package matcher parses and evaluates the matchers that select collectors, for example env="prod". The operators are =, !=, =~ and !~. Any
// matcher that this package accepts has the same meaning in Fleet Management as in Alertmanager.
package matcher

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/candor-dev/candor/internal/formats/stablequote"
)

// MaxLength is the maximum number of characters in a matcher, excluding leading and trailing whitespace.
const MaxLength = 200

// CollectorID is the attribute that holds a collector's ID. Matchers can also refer to this attribute as "collector.id".
const CollectorID = "collector.ID"

const collectorIDLowerCase = "collector.id"

// Operator is a matcher's comparison operator.
type Operator string

// Supported operators.
const (
	OpEqual     Operator = "="
	OpNotEqual  Operator = "!="
	OpRegexp    Operator = "=~"
	OpNotRegexp Operator = "!~"
)

// Matcher tests an attribute's value against a string or regular expression. Use Parse to create one.
type Matcher struct {
	name   string
	op     Operator
	value  string
	regexp *regexp.Regexp // for OpRegexp and OpNotRegexp
	text   string
}

// Name returns the attribute name. The alias "collector.id" is normalized to CollectorID.
func (m Matcher) Name() string { return m.name }

// Matches reports whether value satisfies m. If the attribute is missing, pass an empty string.
func (m Matcher) Matches(value string) bool {
	switch m.op {
	case OpNotEqual:
		return value != m.value
	case OpRegexp:
		return m.regexp.MatchString(value)
	case OpNotRegexp:
		return !m.regexp.MatchString(value)
	default:
		return value == m.value
	}
}

// Canonical returns a normalized form of m that is the same for all equivalent ways of writing the matcher. Use this form in comparisons
// and messages. The canonical form can exceed MaxLength, so use Text in requests to Fleet Management.
func (m Matcher) Canonical() string {
	return quoteName(m.name) + string(m.op) + stablequote.Quote(m.value)
}

// Text returns the matcher as it was written, except that surrounding whitespace is trimmed and "collector.id" is replaced with
// CollectorID.
func (m Matcher) Text() string { return m.text }

// CanonicalSet converts the given matchers to their canonical forms, then sorts and deduplicates them. Invalid matchers are included
// verbatim.
func CanonicalSet(texts []string) []string {
	set := make([]string, 0, len(texts))
	for _, text := range texts {
		if m, err := Parse(text); err == nil {
			text = m.Canonical()
		}
		set = append(set, text)
	}
	slices.Sort(set)
	return slices.Compact(set)
}

// isReserved reports whether a name or value that contains r must be quoted.
func isReserved(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("{}!=~,\\\"'`", r) }

func quoteName(name string) string {
	quoted := stablequote.Quote(name)
	hasEscapes := strings.Contains(quoted, `\`)
	if hasEscapes || strings.ContainsFunc(name, isReserved) {
		return quoted
	}
	return name
}
