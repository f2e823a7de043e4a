// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

func formatProblems(problems []lint.Problem) []string {
	var lines []string
	for _, p := range problems {
		lines = append(lines, p.String())
	}
	return lines
}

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
	for name, test := range map[string]struct {
		contents string
		want     []string
	}{
		"braces without an identifier": {"invalid {{{", []string{
			"line 1, column 10: Alloy syntax error: expected identifier, got {: correct this line: invalid {{{",
		}},
		"a missing brace": {"loki.echo \"a\" {\n", []string{
			"line 2, column 1: Alloy syntax error: expected }, got end of file",
		}},
		"a string without a closing quote": {"loki.echo \"a\" {\n  x = \"hunter2\n}\n", []string{
			`line 2, column 7: Alloy syntax error: string literal not terminated: correct this line: x = "…"`,
		}},
		"the second line of a string in backquotes": {"a {\n b = `x\nhunter2` c\n}\n", []string{
			"line 3, column 10: Alloy syntax error: expected end of line, got identifier: correct this line: `…`",
		}},
		"an error next to a comment": {"a { // password is hunter2\n b = = /* hunter2 \r\n hunter2 */ 1\n}", []string{
			"line 2, column 6: Alloy syntax error: expected expression, got =: correct this line: b = = //…",
		}},
		"errors on two lines": {"a = 'x'\nb = 1 ? 2\n", []string{
			"line 1, column 5: Alloy syntax error: illegal single-quoted string; use double quotes: correct this line: a = '…'",
			"line 2, column 7: Alloy syntax error: illegal character U+003F '?': correct this line: b = 1 ? 2",
		}},
		"empty contents":                    {"", []string{"is empty or contains only comments: add at least one block"}},
		"only whitespace and comments":      {" \n// a\n/* b */\n\n", []string{"is empty or contains only comments: add at least one block"}},
		"YAML":                              {"receivers:\n  otlp: {}\n", []string{yamlKeyMessage(1, 10, "receivers")}},
		"YAML after a comment and a marker": {"# config\n---\n\"service\":\n  pipelines: {}\n", []string{yamlKeyMessage(1, 1, "service")}},
		"too many nested brackets": {"a { b = " + strings.Repeat("[", 500) + strings.Repeat("]", 500) + "}", []string{
			"line 1, column 208: is too complex: the maximum is 200 nested brackets and 1000 operators per value",
		}},
		"too many operators": {"a { b = " + strings.Repeat("-", 5000) + "1 }", []string{
			"line 1, column 1009: is too complex: the maximum is 200 nested brackets and 1000 operators per value",
		}},
		"too many tokens": {"a { b = [" + strings.Repeat("1,", 100_000) + "] }", []string{
			"line 1, column 200005: the configuration has more than 200000 tokens: split the pipeline",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			problems := Check(test.contents)
			g.Expect(formatProblems(problems)).To(Equal(test.want))
			g.Expect(fmt.Sprint(formatProblems(problems))).NotTo(ContainSubstring("hunter2"))
		})
	}
	t.Run("more than MaxProblems errors", func(t *testing.T) {
		NewWithT(t).Expect(Check(strings.Repeat("a = )\n", 1000))).To(HaveLen(lint.MaxProblems))
	})
}

func yamlKeyMessage(line, column int, key string) string {
	return fmt.Sprintf("line %d, column %d: found the YAML key %q, but spec.configType is Alloy: "+
		"set spec.configType to OpenTelemetryCollector, or write the contents in Alloy syntax", line, column, key)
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

func TestLargeConfigurationsAreCheckedQuickly(t *testing.T) {
	const size = 1 << 20
	for name, part := range map[string]string{
		"illegal characters": "?", "names": "a ", "unclosed blocks": "a {\n", "brackets": "[", "comments": "a /* */ ", "syntax errors": "a = )\n",
		"quotes": "\"",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			start := time.Now()
			g.Expect(Check(strings.Repeat(part, size/len(part)))).NotTo(BeEmpty())
			g.Expect(time.Since(start)).To(BeNumerically("<", 4*time.Second), "the webhook times out after 5s")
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
		start := time.Now()
		for _, p := range Check(contents) {
			if p.Message == "" || p.Line < 0 || len([]rune(p.Excerpt)) > 120 || strings.ContainsAny(p.String(), "\n\x1b") {
				t.Fatalf("%+q", p)
			}
		}
		if took := time.Since(start); took > 2*time.Second {
			t.Fatalf("a check of %d bytes took %s", len(contents), took)
		}
	})
}
