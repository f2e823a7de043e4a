// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/api/validate/content"
)

// Unnamed stands for a package or a version that exists, but whose name was not stored.
const Unnamed = "?"

// Maximum lengths of a resource's kind and name, in bytes.
const (
	MaxKind = 63
	MaxName = 253
)

var kindPattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]*$`)

// ValidKind reports whether kind is a valid resource kind.
func ValidKind(kind string) bool { return len(kind) <= MaxKind && kindPattern.MatchString(kind) }

// ValidObject reports whether kind and name are valid for a resource. Reports and owner references can contain arbitrary text, so validate
// names before using them in request paths.
func ValidObject(kind, name string) bool {
	return ValidKind(kind) && name != "" && len(name) <= MaxName && len(content.IsPathSegmentName(name)) == 0 && Clean(name, MaxName) == name
}

// Clean collapses text to one line, removes control and formatting characters, and truncates the result to limit bytes.
func Clean(text string, limit int) string {
	if isPrintableASCII(text) && len(text) <= limit && strings.TrimSpace(text) == text {
		return text
	}
	mapped := strings.Map(func(r rune) rune {
		switch {
		case r >= ' ' && r <= '~':
			return r
		case r == '\n' || r == '\t' || r == '\r':
			return ' '
		case unicode.IsControl(r) || unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp) || r == unicode.ReplacementChar:
			return -1
		default:
			return r
		}
	}, text)
	if cleaned := Truncate(strings.TrimSpace(mapped), limit); cleaned != text {
		return strings.Clone(cleaned) // a substring would keep the whole text in memory
	}
	return text
}

// isPrintableASCII lets Clean skip the slow Unicode tables for nearly all text in reports.
func isPrintableASCII(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return false
		}
	}
	return true
}

// FormatCount formats a count followed by a noun, for example "1 workload" or "2 workloads". The noun must have a regular plural.
func FormatCount[N int | int32 | int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
