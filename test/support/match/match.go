// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package match provides Gomega matchers that check the names and values in a message without depending on its wording.
package match

import (
	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
)

// Substrings succeeds if a string contains all of the given parts. It panics if no parts are given, because every string would match.
func Substrings(parts ...string) types.GomegaMatcher {
	if len(parts) == 0 {
		panic("match.Substrings requires at least one part")
	}
	var matchers []types.GomegaMatcher
	for _, part := range parts {
		matchers = append(matchers, gomega.ContainSubstring(part))
	}
	return gomega.And(matchers...)
}

// Prefixes succeeds if each element of a slice starts with the corresponding prefix. The number of elements must equal the number of
// prefixes.
func Prefixes(prefixes ...string) types.GomegaMatcher {
	var matchers []any
	for _, prefix := range prefixes {
		matchers = append(matchers, gomega.HavePrefix(prefix))
	}
	return gomega.HaveExactElements(matchers...)
}
