// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/lint"
	"github.com/candor-dev/candor/test/support/golden"
)

const scrape = `
prometheus.scrape "nginx" {
	targets    = [{__address__ = "nginx:9113"}]
	forward_to = [prometheus.remote_write.cloud.receiver]
}
`

const remoteWrite = `
prometheus.remote_write "cloud" {
	endpoint {
		url = "http://prometheus:9090/api/v1/write"
	}
}
`

func TestSyntaxErrorsHaveAPosition(t *testing.T) {
	type position struct{ line, column int }
	for name, test := range map[string]struct {
		contents string
		want     []position
	}{
		"braces without an identifier":              {"invalid {{{", []position{{1, 10}}},
		"a missing brace":                           {"loki.echo \"a\" {\n", []position{{2, 1}}},
		"a string without a closing quote":          {"loki.echo \"a\" {\n  x = \"hunter2\n}\n", []position{{2, 7}}},
		"the second line of a string in backquotes": {"a {\n b = `x\nhunter2` c\n}\n", []position{{3, 10}}},
		"an error next to a comment":                {"a { // password is hunter2\n b = = /* hunter2 \r\n hunter2 */ 1\n}", []position{{2, 6}}},
		"errors on two lines":                       {"a = 'x'\nb = 1 ? 2\n", []position{{1, 5}, {2, 7}}},
		"empty contents":                            {"", []position{{0, 0}}},
		"only whitespace and comments":              {" \n// a\n/* b */\n\n", []position{{0, 0}}},
		"YAML":                                      {"receivers:\n  otlp: {}\n", []position{{1, 0}}},
		"YAML after a comment and a marker":         {"# config\n---\n\"service\":\n  pipelines: {}\n", []position{{3, 0}}},
		"too many nested brackets":                  {"a { b = " + strings.Repeat("[", 500) + strings.Repeat("]", 500) + "}", []position{{1, 208}}},
		"too many operators":                        {"a { b = " + strings.Repeat("-", 5000) + "1 }", []position{{1, 1009}}},
		"too many tokens":                           {"a { b = [" + strings.Repeat("1,", 100_000) + "] }", []position{{1, 200005}}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var positions []position
			var messages []string
			for _, p := range Check(test.contents) {
				positions, messages = append(positions, position{p.Line, p.Column}), append(messages, p.String())
			}
			g.Expect(positions).To(Equal(test.want))
			g.Expect(messages).NotTo(ContainElement(ContainSubstring("hunter2")))
			g.Expect(strings.Join(messages, "\n")).To(golden.Message(t))
		})
	}
	t.Run("more than MaxProblems errors", func(t *testing.T) {
		NewWithT(t).Expect(Check(strings.Repeat("a = )\n", 1000))).To(HaveLen(lint.MaxProblems))
	})
}

func TestValidConfigurationsHaveNoProblems(t *testing.T) {
	NewWithT(t).Expect(Check(scrape + remoteWrite)).To(BeEmpty())
}

// largeConfiguration returns a valid 1 MiB configuration.
func largeConfiguration() string {
	var b strings.Builder
	b.WriteString(remoteWrite)
	for i := 0; b.Len() < 1<<20-len(scrape)-100; i++ {
		fmt.Fprintf(&b, "\n// Group %d\n%s", i, strings.Replace(scrape, "nginx", fmt.Sprintf("nginx_%d", i), 1))
	}
	return b.String()
}

func BenchmarkCheck1MiB(b *testing.B) {
	contents := largeConfiguration()
	if problems := Check(contents); len(problems) > 0 {
		b.Fatal(problems[0])
	}
	b.SetBytes(int64(len(contents)))
	for b.Loop() {
		Check(contents)
	}
	b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N), "ms/check")
}

// invalidParts holds text that gives the parser the most work when it is repeated.
var invalidParts = map[string]string{
	"illegal characters": "?", "names": "a ", "unclosed blocks": "a {\n", "brackets": "[", "comments": "a /* */ ", "syntax errors": "a = )\n",
	"quotes": "\"",
}

func repeatTo1MiB(part string) string { return strings.Repeat(part, (1<<20)/len(part)) }

func TestLargeInvalidConfigurationsAreRejected(t *testing.T) {
	for name, part := range invalidParts {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(Check(repeatTo1MiB(part))).NotTo(BeEmpty()) })
	}
}

// A check must stay well below the webhook's timeout of 5 seconds.
func BenchmarkCheckInvalid1MiB(b *testing.B) {
	for name, part := range invalidParts {
		b.Run(name, func(b *testing.B) {
			contents := repeatTo1MiB(part)
			for b.Loop() {
				Check(contents)
			}
		})
	}
}

func FuzzCheck(f *testing.F) {
	for _, seed := range []string{
		scrape, remoteWrite, "invalid {{{", "a: b", "a = `\n", "/* */ a /* */ {}", "declare \"a\" { b = c.d[e](f) }",
		"foreach \"x\" { var = \"y\"\n template { z = y } }", "\ufeffa {}", "a {\r\n}\r\n", "'", "\xff", "a { b = \"\\q\" }",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, contents string) {
		for _, p := range Check(contents) {
			if p.Message == "" || p.Line < 0 || len([]rune(p.Excerpt)) > 120 || strings.ContainsAny(p.String(), "\n\x1b") {
				t.Fatalf("%+q", p)
			}
		}
	})
}
