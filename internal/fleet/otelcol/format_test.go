// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestFormatNormalizesEquivalentConfigurations(t *testing.T) {
	const formatted = "exporters:\n    debug:\n        verbosity: basic\nreceivers:\n    otlp:\n        protocols: {}\n"
	for name, test := range map[string]struct {
		contents string
		same     bool
	}{
		"formatted": {formatted, true},
		"different indentation, order and quotes": {"# traces\nreceivers: {otlp: {protocols: {}}}\nexporters:\n  debug:\n    verbosity: \"basic\" # for now\n", true},
		"Windows line endings":                    {"receivers:\r\n  otlp:\r\n    protocols: {}\r\nexporters:\r\n  debug:\r\n    verbosity: basic\r\n", true},
		"an anchor":                               {"receivers: {otlp: {protocols: &none {}}}\nexporters: {debug: &d {verbosity: basic}}", true},
		"another value":                           {"receivers: {otlp: {protocols: {}}}\nexporters: {debug: {verbosity: detailed}}", false},
		"a number instead of a string":            {"receivers: {otlp: {protocols: {}}}\nexporters: {debug: {verbosity: 1}}", false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, valid := Format(test.contents)
			g.Expect(valid).To(BeTrue())
			if test.same {
				g.Expect(result).To(Equal(formatted))
			} else {
				g.Expect(result).NotTo(Equal(formatted))
			}
		})
	}
}

func TestFormatRejectsInvalidAndLargeYAML(t *testing.T) {
	for name, contents := range map[string]string{
		"a syntax error": "receivers: [",
		"two documents":  "a: 1\n---\nb: 2\n",
		"duplicate keys": "a: 1\na: 2\n",
		"260,000 values": "a: [" + strings.Repeat("a,", 260_000) + "]",
	} {
		t.Run(name, func(t *testing.T) {
			_, valid := Format(contents)
			NewWithT(t).Expect(valid).To(BeFalse())
		})
	}
}
