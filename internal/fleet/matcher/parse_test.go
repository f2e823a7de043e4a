// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

func TestParseAcceptsFleetManagementSyntax(t *testing.T) {
	for name, test := range map[string]struct {
		text      string
		canonical string
	}{
		"an unquoted value":                     {`env=prod`, `env="prod"`},
		"a quoted value":                        {`env="prod"`, `env="prod"`},
		"a quoted name":                         {`"env"=prod`, `env="prod"`},
		"whitespace":                            {"  env\t!=  \"prod\" \n", `env!="prod"`},
		"a regular expression":                  {`env=~prod|dev.+`, `env=~"prod|dev.+"`},
		"a negated regular expression":          {`env!~"dev.*"`, `env!~"dev.*"`},
		"a Kubernetes label":                    {`app.kubernetes.io/name=web`, `app.kubernetes.io/name="web"`},
		"a name with a hyphen and a colon":      {`a-b:c=d`, `a-b:c="d"`},
		"a name that must be quoted":            {`"a b"=c`, `"a b"="c"`},
		"a quoted value with equals signs":      {`token="YQ=="`, `token="YQ=="`},
		"an empty value":                        {`env=""`, `env=""`},
		"non-ASCII letters":                     {`région="île-de-france"`, `région="île-de-france"`},
		"a tab in quotes":                       {"a=\"b\tc\"", `a="b\tc"`},
		"escape sequences":                      {`a="\"\\\\x\n"`, `a="\"\\\\x\n"`},
		"braces and commas in quotes":           {`a=~"x{1,2}"`, `a=~"x{1,2}"`},
		"unquoted punctuation":                  {`a=b>c;d`, `a="b>c;d"`},
		"the collector ID in lowercase":         {`collector.id=edge-1`, `collector.ID="edge-1"`},
		"the collector ID":                      {`collector.ID=~"edge-.*"`, `collector.ID=~"edge-.*"`},
		"the maximum length":                    {`k=` + strings.Repeat("é", 198), `k="` + strings.Repeat("é", 198) + `"`},
		"the maximum length without whitespace": {"  k=" + strings.Repeat("x", 198) + "  ", `k="` + strings.Repeat("x", 198) + `"`},
		"a name with an invisible character":    {"a\u200bb=c", `"a\u200bb"="c"`},
		"a value that looks like an operator":   {`a=~"=~"`, `a=~"=~"`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m, err := Parse(test.text)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(m.Canonical()).To(Equal(test.canonical))
		})
	}
}

func TestParseErrorsContainACorrection(t *testing.T) {
	for name, text := range map[string]string{
		"an empty matcher":                       " ",
		"invalid UTF-8":                          "a=\xff",
		"a Go escape sequence":                   `env="\x70rod"`,
		"an escaped tab":                         `env="a\tb"`,
		"an escaped letter":                      `env="caf\u00e9"`,
		"two matchers in braces":                 `{a="b",c="d"}`,
		"a long matcher":                         "k=" + strings.Repeat("é", 199),
		"no operator":                            `env`,
		"an incomplete operator":                 `env!prod`,
		"no name":                                `="prod"`,
		"an empty name":                          `""=prod`,
		"no value":                               `env=`,
		"two equals signs":                       `env=="prod"`,
		"two equals signs and an unquoted value": `env== prod`,
		"braces":                                 `{env="prod"}`,
		"a name with a space":                    `my env=prod`,
		"a value with a space":                   `env=prod eu`,
		"two matchers":                           `env=prod,a=b`,
		"two quoted matchers":                    `env="prod",a="b"`,
		"an unquoted backslash":                  `env=~a\.b`,
		"a single backslash in quotes":           `env=~"a\.b"`,
		"an unquoted equals sign":                `token=YQ=`,
		"single quotes":                          `env='prod'`,
		"a single-quoted name":                   `'env'=prod`,
		"a value without a closing quote":        `env="prod`,
		"a name without a closing quote":         `"env=prod`,
		"an unclosed group":                      `env=~"(a"`,
		"an unclosed character class":            `k=~[a-`,
		"a regular expression that is too large": `env=~"` + strings.Repeat(`(a?){1000}`, 18) + `"`,
		"a regular expression that is valid only between anchors": `env=~"a)|(b"`,
		"syntax that RE2 does not support":                        `env=~"(?=a)"`,
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Parse(text)
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestMatchesComparesTheWholeValue(t *testing.T) {
	for name, test := range map[string]struct {
		matcher, value string
		want           bool
	}{
		"an equal value":                                        {`env=prod`, "prod", true},
		"another value":                                         {`env=prod`, "preprod", false},
		"a value with different case":                           {`env=prod`, "Prod", false},
		"another value, negated":                                {`env!=prod`, "dev", true},
		"a missing attribute, negated":                          {`env!=prod`, "", true},
		"a missing attribute is empty":                          {`env=""`, "", true},
		"an expression that matches only the start":             {`env=~prod`, "production", false},
		"an expression that matches only the end":               {`env=~prod`, "preprod", false},
		"an alternation that matches only a substring":          {`env=~"a|b"`, "ab", false},
		"an expression that matches a missing attribute":        {`env=~".*"`, "", true},
		"an expression that does not match a missing attribute": {`env=~".+"`, "", false},
		"a negated expression":                                  {`env!~"dev.*"`, "dev-1", false},
		"a negated expression and a missing attribute":          {`env!~"dev.*"`, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m, err := Parse(test.matcher)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(m.Matches(test.value)).To(Equal(test.want))
		})
	}
}

func TestTextKeepsTheOriginalExceptForTheCollectorID(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"whitespace":                                {` env =~ prod `, `env =~ prod`},
		"the collector ID in lowercase":             {` collector.id =~ "collector.id.*" `, `collector.ID =~ "collector.id.*"`},
		"the collector ID in quotes":                {`"collector.id"=a`, `collector.ID=a`},
		"a name that starts with the collector ID":  {`collector.idle=a`, `collector.idle=a`},
		"a value that is equal to the collector ID": {`a=collector.id`, `a=collector.id`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m, err := Parse(test.text)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(m.Text()).To(Equal(test.want))
		})
	}
}

func TestParseAllReportsEveryInvalidMatcher(t *testing.T) {
	g := NewWithT(t)
	_, err := ParseAll([]string{"a=b", "a==b", "c"})
	g.Expect(err).To(MatchError(match.Substrings(`matchers[1] "a==b"`, `matchers[2] "c"`)))
	all, err := ParseAll([]string{"a=b", "c!=d"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(all).To(HaveLen(2))
	g.Expect(all[1].Name()).To(Equal("c"))
	g.Expect(all[1].op).To(Equal(OpNotEqual))
	g.Expect(all[1].value).To(Equal("d"))
}

func TestCanonicalSetIgnoresOrderFormattingAndDuplicates(t *testing.T) {
	g := NewWithT(t)
	set := CanonicalSet([]string{`team = x`, `env="prod"`, `team="x"`, `"team"=x`, `invalid`})
	g.Expect(set).To(Equal([]string{`env="prod"`, `invalid`, `team="x"`}))
	g.Expect(CanonicalSet([]string{`invalid`, `env=prod`, `team=x`})).To(Equal(set))
	g.Expect(CanonicalSet(nil)).To(BeEmpty())
}
