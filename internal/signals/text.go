// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package signals

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/api/validate/content"
)

// Maximum lengths of a resource's kind and name, in bytes.
const (
	MaxKind = 63
	MaxName = 253
)

var kindPattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]*$`)

// ValidObject reports whether a resource's kind and name are valid. Reports and owner references can contain any text, and the name becomes
// part of request paths.
func ValidObject(kind, name string) bool {
	return len(kind) <= MaxKind && kindPattern.MatchString(kind) && name != "" && len(name) <= MaxName &&
		len(content.IsPathSegmentName(name)) == 0 && Clean(name, MaxName) == name
}

// Clean returns text as one line without control or formatting characters, truncated to limit bytes.
func Clean(text string, limit int) string {
	mapped := strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t' || r == '\r':
			return ' '
		case unicode.IsControl(r) || unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp) || r == unicode.ReplacementChar:
			return -1
		default:
			return r
		}
	}, text)
	return strings.Clone(Truncate(strings.TrimSpace(mapped), limit))
}

// FormatWorkloads returns a number of workloads as text, such as "2 workloads".
func FormatWorkloads(n int) string {
	if n == 1 {
		return "1 workload"
	}
	return fmt.Sprintf("%d workloads", n)
}
