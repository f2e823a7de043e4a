// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package stablequote quotes text for hashes that are stored. The verb %q is unfit for them, because it escapes the characters that Go's
// version of Unicode lacks, and a later Go prints them.
package stablequote

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/rangetable"
)

// assigned has the characters of the Unicode version with which the first hashes were stored.
var assigned = rangetable.Assigned("15.0.0")

// Quote formats a string, or a slice of strings, as %q does with Unicode 15.0.
func Quote(value any) string {
	var quoted strings.Builder
	for _, r := range fmt.Sprintf("%q", value) {
		if unicode.Is(assigned, r) {
			quoted.WriteRune(r)
		} else {
			quoted.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		}
	}
	return quoted.String()
}
