// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package matcher parses and evaluates matchers such as env="prod", which select collectors. The operators are =, !=, =~ and !~. A valid
// matcher has the same meaning in Fleet Management and Alertmanager.
package matcher

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// MaxLength is the maximum number of characters in a matcher, excluding leading and trailing whitespace.
const MaxLength = 200

// CollectorID is the attribute that holds a collector's ID. In matchers, collector.id is an alias for it.
const CollectorID = "collector.ID"

const collectorIDLowerCase = "collector.id"

// Operator defines how a matcher compares the value of an attribute.
type Operator string

// Supported operators.
const (
	OpEqual     Operator = "="
	OpNotEqual  Operator = "!="
	OpRegexp    Operator = "=~"
	OpNotRegexp Operator = "!~"
)

// Matcher matches values of an attribute. Use Parse to create one.
type Matcher struct {
	name   string
	op     Operator
	value  string
	regexp *regexp.Regexp // for OpRegexp and OpNotRegexp
	text   string
}

// Name returns the attribute name, which is CollectorID for both collector.ID and collector.id.
func (m Matcher) Name() string { return m.name }

// Operator returns the operator.
func (m Matcher) Operator() Operator { return m.op }

// Value returns the value or regular expression without quotes.
func (m Matcher) Value() string { return m.value }

// Matches reports whether an attribute value matches. Pass an empty string for a missing attribute.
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

// Canonical returns the same text for all equivalent spellings of a matcher. Use it in comparisons and messages. In requests to Fleet
// Management, use Text, because the canonical text can exceed MaxLength.
func (m Matcher) Canonical() string { return quoteName(m.name) + string(m.op) + strconv.Quote(m.value) }

// Text returns the original matcher without leading or trailing whitespace, and with collector.id replaced by CollectorID.
func (m Matcher) Text() string { return m.text }

// CanonicalSet returns the canonical forms of matchers, sorted and without duplicates. Invalid matchers are kept as they are.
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

// reserved reports whether a character is allowed only in quotes.
func reserved(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("{}!=~,\\\"'`", r) }

func quoteName(name string) string {
	if strings.ContainsFunc(name, reserved) || strings.ContainsFunc(name, unprintable) {
		return strconv.Quote(name)
	}
	return name
}

func unprintable(r rune) bool { return !strconv.IsPrint(r) }
