// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package stablequote

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"unicode"

	. "github.com/onsi/gomega"
)

func TestOnlyCharactersOfUnicode15ArePrinted(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Quote("é\"\n\xff\U0001FAE9")).To(Equal(`"é\"\n\xff\U0001fae9"`))
	g.Expect(Quote([]string{"a", "\u2FFC"})).To(Equal(`["a" "\u2ffc"]`))
}

func TestEveryCharacterIsQuotedAsInStoredHashes(t *testing.T) {
	var all []rune
	for r := range rune(unicode.MaxRune + 1) {
		all = append(all, r)
	}

	const withGo126 = "816110a5962bd6305ceb4118e002a5584d4b0f55bc6e12095acb1e76a517a340"
	NewWithT(t).Expect(fmt.Sprintf("%x", sha256.Sum256([]byte(Quote(string(all)))))).To(Equal(withGo126))
}
