// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/match"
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
	for name, test := range map[string]struct{ text, want string }{
		"an empty matcher":                       {" ", `a matcher must not be empty: use the form name="value"`},
		"invalid UTF-8":                          {"a=\xff", `a matcher must be valid UTF-8`},
		"a Go escape sequence":                   {`env="\x70rod"`, `the value has an invalid escape sequence: in double quotes, use \\ for a backslash, \" for a double quote and \n for a line break`},
		"a long matcher":                         {"k=" + strings.Repeat("é", 199), `a matcher must be at most 200 characters long (got 201)`},
		"no operator":                            {`env`, `the name must be followed by an operator (=, !=, =~ or !~) and a value, for example env="value"`},
		"an incomplete operator":                 {`env!prod`, `the name must be followed by an operator (=, !=, =~ or !~) and a value, for example env="value"`},
		"no name":                                {`="prod"`, `a matcher must start with an attribute name: use the form name="value"`},
		"an empty name":                          {`""=prod`, `the name must not be empty`},
		"no value":                               {`env=`, `a value is required: to compare with an empty value, use env=""`},
		"two equals signs":                       {`env=="prod"`, `== is not a valid operator: use env="prod"`},
		"two equals signs and an unquoted value": {`env== prod`, `== is not a valid operator: use env="prod"`},
		"braces":                                 {`{env="prod"}`, `a matcher must not be enclosed in braces: use the form name="value"`},
		"a name with a space":                    {`my env=prod`, `unexpected 'e' after the name: use an operator (=, !=, =~ or !~), or put the whole name in double quotes`},
		"a value with a space":                   {`env=prod eu`, `a value that contains ' ' must be in double quotes: use env="prod eu", or add each matcher as a separate item`},
		"two matchers":                           {`env=prod,a=b`, `a value that contains ',' must be in double quotes: use env="prod,a=b", or add each matcher as a separate item`},
		"two quoted matchers":                    {`env="prod",a="b"`, `unexpected ',' after the quoted value: escape " in the value as \", or add each matcher as a separate item`},
		"an unquoted backslash":                  {`env=~a\.b`, `a value that contains '\\' must be in double quotes: use env=~"a\\.b", or add each matcher as a separate item`},
		"a single backslash in quotes":           {`env=~"a\.b"`, `the value has an invalid escape sequence: in double quotes, use \\ for a backslash, \" for a double quote and \n for a line break`},
		"an unquoted equals sign":                {`token=YQ=`, `a value that contains '=' must be in double quotes: use token="YQ=", or add each matcher as a separate item`},
		"single quotes":                          {`env='prod'`, `a value that contains '\'' must be in double quotes: use env="'prod'", or add each matcher as a separate item`},
		"a single-quoted name":                   {`'env'=prod`, `a name that starts with '\'' must be in double quotes`},
		"a value without a closing quote":        {`env="prod`, `the value is missing a closing double quote`},
		"a name without a closing quote":         {`"env=prod`, `the name is missing a closing double quote`},
		"an unclosed group":                      {`env=~"(a"`, "the value is not a valid RE2 regular expression: error parsing regexp: missing closing ): `(a`"},
		"an unclosed character class":            {`k=~[a-`, "the value is not a valid RE2 regular expression: error parsing regexp: missing closing ]: `[a-`"},
		"a regular expression that is too large": {`env=~"` + strings.Repeat(`(a?){1000}`, 18) + `"`, `the regular expression is too large: avoid high repetition counts such as {1000}`},
		"a regular expression that is valid only between anchors": {`env=~"a)|(b"`, "the value is not a valid RE2 regular expression: error parsing regexp: unexpected ): `a)|(b`"},
		"syntax that RE2 does not support":                        {`env=~"(?=a)"`, "the value is not a valid RE2 regular expression: error parsing regexp: invalid or unsupported Perl syntax: `(?=`"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Parse(test.text)
			NewWithT(t).Expect(err).To(MatchError(test.want))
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
	g.Expect(all[1].Operator()).To(Equal(OpNotEqual))
	g.Expect(all[1].Value()).To(Equal("d"))
}

func TestCanonicalSetIgnoresOrderFormattingAndDuplicates(t *testing.T) {
	g := NewWithT(t)
	set := CanonicalSet([]string{`team = x`, `env="prod"`, `team="x"`, `"team"=x`, `invalid`})
	g.Expect(set).To(Equal([]string{`env="prod"`, `invalid`, `team="x"`}))
	g.Expect(CanonicalSet([]string{`invalid`, `env=prod`, `team=x`})).To(Equal(set))
	g.Expect(CanonicalSet(nil)).To(BeEmpty())
}
