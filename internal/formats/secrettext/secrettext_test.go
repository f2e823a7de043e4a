// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package secrettext

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyValuesWithAByteOrderMarkAreChanged(t *testing.T) {
	for name, test := range map[string]struct{ value, want string }{
		"no value":             {"", ""},
		"one byte":             {"a", "a"},
		"whitespace":           {" a\r\n", " a\r\n"},
		"Latin-1":              {"gr\xf6\xdfe", "gr\xf6\xdfe"},
		"UTF-8":                {"\ufeffgröße", "größe"},
		"only a mark":          {"\ufeff", ""},
		"little-endian UTF-16": {"\xff\xfea\x00\r\x00\n\x00", "a\r\n"},
		"big-endian UTF-16":    {"\xfe\xff\x00a", "a"},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Decode([]byte(test.value))).To(Equal(test.want))
		})
	}
}

func TestOnlyAPairOfQuotationMarksIsRemovedFromAURL(t *testing.T) {
	for value, want := range map[string]string{
		"https://a/b\n": "https://a/b", "\"https://a/b\" \r\n": "https://a/b", "\ufeff' https://a/b'": "https://a/b", "“https://a/b”": "https://a/b",
		"https://a/b'": "https://a/b'", `"https://a/b'`: `"https://a/b'`, `"`: `"`,
	} {
		NewWithT(t).Expect(DecodeURL([]byte(value))).To(Equal(want), value)
	}
}
