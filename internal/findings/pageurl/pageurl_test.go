// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pageurl

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyPlainAddressesAreValid(t *testing.T) {
	g := NewWithT(t)
	for _, b := range []Base{"", "https://candor.example.com", "http://127.0.0.1:8080/", "https://example.com/tools/candor"} {
		g.Expect(b.Validate()).To(Succeed(), "%s", b)
	}
	for _, b := range []Base{
		"candor.example.com", "https://", "ftp://example.com", "https://me:hunter2@example.com", "https://example.com/?a=b",
		"https://example.com/#a", "https://example.com/a|b", "https://example.com\n", Base("https://example.com/" + strings.Repeat("a", maxLength)),
	} {
		g.Expect(b.Validate()).To(MatchError(And(ContainSubstring("must be an address"), Not(ContainSubstring("hunter2")))), "%s", b)
	}
}

func TestAddressesEscapeTheirParameters(t *testing.T) {
	g, b := NewWithT(t), Base("https://example.com/")
	g.Expect(b.Overview("")).To(Equal("https://example.com/"))
	g.Expect(b.Finding("shop", "web")).To(Equal("https://example.com/finding?name=shop%2Fweb"))
	g.Expect(b.Vulnerability("a) <b|@c>")).To(Equal("https://example.com/vulnerability?id=a%29+%3Cb%7C%40c%3E"))
	g.Expect(Base("").Finding("shop", "web")).To(BeEmpty())
}
