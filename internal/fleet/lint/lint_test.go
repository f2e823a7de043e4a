// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestExcerptsContainNoSecrets(t *testing.T) {
	for name, test := range map[string]struct {
		line, want string
	}{
		"code is kept":                                      {"loki.write {{{", "loki.write {{{"},
		"surrounding whitespace is removed":                 {"\t  a = 1  \r", "a = 1"},
		"a block label is kept":                             {`loki.write "cloud" {{`, `loki.write "cloud" {{`},
		"a quoted value is hidden":                          {`url = "https://example.com" +`, `url = "…" +`},
		"a quoted value with escaped quotes is hidden":      {`a = "x\"hunter2" +`, `a = "…" +`},
		"text after an unclosed quote is hidden":            {`a = "hunter2`, `a = "…"`},
		"values in single quotes and backquotes are hidden": {"a: 'hunter2' b: `hunter2`", "a: '…' b: `…`"},
		"the value of a secret is hidden":                   {"password = hunter2 foo", "password = …"},
		"secret names match as case-insensitive substrings": {"  basic-AUTH-Token: hunter2", "basic-AUTH-Token: …"},
		"the name of a secret without a value is kept":      {"password:", "password:"},
		"the value of a quoted name is hidden":              {`"api_key": hunter2`, `"…": …`},
		"credentials in a URL are hidden":                   {"endpoint: https://me:hunter2@host/path", "endpoint: https://…@host/path"},
		"a query in a URL is hidden":                        {"endpoint: https://host/path?key=hunter2 x", "endpoint: https://host/path?… x"},
		"control characters are replaced":                   {"a\x1b[2Jb\x00c", "a [2Jb c"},
		"invalid UTF-8 is replaced":                         {"a\xff", "a\uFFFD"},
		"a long line is shortened":                          {strings.Repeat("ä", 200), strings.Repeat("ä", 119) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(Excerpt("first\n"+test.line+"\nlast", 2)).To(Equal(test.want))
			g.Expect(Excerpt(test.line, 1)).To(Equal(test.want))
		})
	}
	t.Run("a line that does not exist is empty", func(t *testing.T) {
		NewWithT(t).Expect(Excerpt("one", 2)).To(BeEmpty())
	})
}

func TestProblemStringContainsThePosition(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Problem{Message: "is wrong"}.String()).To(Equal("is wrong"))
	g.Expect(Problem{Message: "is wrong", Line: 3}.String()).To(Equal("line 3: is wrong"))
	g.Expect(Problem{Message: "is wrong", Line: 3, Column: 4, Excerpt: "a = }"}.String()).To(And(HavePrefix("line 3, column 4: is wrong"), HaveSuffix(": a = }")))
}
