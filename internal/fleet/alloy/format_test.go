// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestFormatIgnoresFormattingAndKeepsComments(t *testing.T) {
	const formatted = "// metrics of nginx\nprometheus.scrape \"nginx\" {\n\ttargets    = [{__address__ = \"nginx:9113\"}]\n\tforward_to = []\n}"
	for name, contents := range map[string]string{
		"formatted":            formatted,
		"a trailing newline":   formatted + "\n",
		"Windows line endings": strings.ReplaceAll(formatted, "\n", "\r\n"),
		"indented with spaces": strings.ReplaceAll(formatted, "\t", "  "),
		"unaligned":            strings.ReplaceAll(formatted, "targets    =", "targets="),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, valid := Format(contents)
			g.Expect(valid).To(BeTrue())
			g.Expect(result).To(Equal(formatted))
		})
	}
}

func TestFormatIsIdempotent(t *testing.T) {
	for _, contents := range []string{
		"a \"b\" {\n  x = 1 // first\n  long = [{a = 1,\n b = 2}, {\n c = 3}] // second\n}",
		"a {\n  f = concat(x.y,\n    [{__address__ = \"a\", b = {c = 1,\n d = 2}}],\n  )\n  /* why */ g = `x\n  y`\n}\n\n\n// end",
	} {
		g := NewWithT(t)
		once, valid := Format(contents)
		g.Expect(valid).To(BeTrue())
		twice, _ := Format(once)
		g.Expect(twice).To(Equal(once))
	}
}

func TestFormatRejectsInvalidConfigurations(t *testing.T) {
	for name, contents := range map[string]string{
		"a syntax error": "invalid {{{",
		"YAML":           "receivers:\n  otlp: {}\n",
		"deep nesting":   "a { b = " + strings.Repeat("[", 1_000_000),
	} {
		t.Run(name, func(t *testing.T) {
			_, valid := Format(contents)
			NewWithT(t).Expect(valid).To(BeFalse())
		})
	}
}
