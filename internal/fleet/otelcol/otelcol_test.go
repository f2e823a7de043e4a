// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
)

// components is the start of a configuration. Tests append the body of the service section.
const components = `receivers: {otlp: {protocols: {grpc: }}, otlp/2: }
processors: {batch: , filter: }
exporters: {debug: {verbosity: basic}, otlphttp/cloud: {endpoint: "https://example.com/otlp"}}
connectors: {spanmetrics: , count: }
extensions: {health_check: }
service:
`

func TestValidConfigurationsHaveNoProblems(t *testing.T) {
	for name, contents := range map[string]string{
		"YAML": components + `  pipelines: {logs: {receivers: [otlp], exporters: [debug]}}`,
		"JSON": `{"receivers": {"otlp": {}}, "exporters": {"debug": {}}, "service": {"pipelines": {"logs": {"receivers": ["otlp"], "exporters": ["debug"]}}}}`,
		"anchors, aliases and merges": `
exporters: &some
  debug: &settings {verbosity: basic}
x-more: &more
  debug/2: *settings
receivers: {otlp: }
connectors: {<<: [*more]}
`,
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Check(contents)).To(BeNil())
		})
	}
}

func TestInvalidYAMLIsReportedWithItsPosition(t *testing.T) {
	for name, test := range map[string]struct {
		contents     string
		line, column int
	}{
		"empty contents":              {"", 0, 0},
		"only comments":               {"# a\n\n# b\n", 0, 0},
		"a list":                      {"- a\n", 1, 1},
		"a word":                      {"a\n", 1, 1},
		"an error on the first line":  {"a: b: c\n", 1, 0},
		"an error next to a secret":   {"a:\n  password: hunter2: x\n", 2, 0},
		"wrong indentation":           {"receivers:\n  otlp:\n protocols:\n", 2, 0},
		"a duplicate key":             {"a: 1\nb: 2\na: 3\n", 3, 1},
		"thousands of duplicate keys": {strings.Repeat("a:\n", 90_000), 1, 1},
		"an unknown anchor":           {"a: *b\n", 0, 0},
		"two documents":               {"a: 1\n---\nb: 1\n", 2, 1},
		"Alloy":                       {"// logs\nloki.write \"cloud\" {\n  endpoint {\n    url = \"x\"\n  }\n}\n", 2, 0},
		"Alloy without a label":       {"logging {\n}\n", 1, 0},
		"too many nested mappings":    {strings.Repeat("{a: ", 200) + strings.Repeat("}", 200), 1, 398},
		"too many nested lists":       {"a: " + strings.Repeat("[", 20000), 1, 0},
		"too many values":             {"a: {" + strings.Repeat("a,", 100_000) + "}\n", 0, 0},
		"a recursive alias":           {"a: &a [*a]\n", 0, 0},
		"a recursive merge":           {"a: &a\n  <<: *a\n", 0, 0},
		"nested aliases":              {newAliasBomb(), 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			problem := Check(test.contents)
			g.Expect(problem).To(HaveValue(And(HaveField("Line", test.line), HaveField("Column", test.column))))
			g.Expect(problem.String()).NotTo(ContainSubstring("hunter2"))
			g.Expect(problem.String()).To(golden.Message(t))
		})
	}
}

// newAliasBomb returns a document that expands to more than ten billion values. The document has nine levels, each with ten aliases.
func newAliasBomb() string {
	text := "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n"
	for i := 1; i < 10; i++ {
		text += fmt.Sprintf("a%d: &a%d [%s]\n", i, i, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d, ", i-1), 10), ", "))
	}
	return text
}

// newSharedAliasDocument returns a document in which 15,000 pipelines refer to the same list of 40,000 receivers.
func newSharedAliasDocument() string {
	return "x: &x [" + strings.Repeat("a, ", 40_000) + "]\nservice:\n  pipelines:\n" +
		strings.Repeat("    traces: {receivers: *x}\n", 15_000)
}

func TestLargeSharedAliasesAreRejected(t *testing.T) {
	NewWithT(t).Expect(Check(newSharedAliasDocument())).To(HaveValue(HaveField("Message", golden.Message(t))))
}

// A check must stay well below the webhook's timeout of 5 seconds.
func BenchmarkCheckSharedAliases(b *testing.B) {
	contents := newSharedAliasDocument()
	for b.Loop() {
		Check(contents)
	}
}

func BenchmarkCheck1MiB(b *testing.B) {
	var receivers strings.Builder
	for i := range maxKeys {
		fmt.Fprintf(&receivers, "  otlp/%d:\n    protocols:\n      grpc: {endpoint: \"%s\"}\n", i, strings.Repeat("x", 450))
	}
	contents := "receivers:\n" + receivers.String() + "exporters: {debug: }\nservice: {pipelines: {logs: {receivers: [otlp/1], exporters: [debug]}}}\n"
	if problem := Check(contents); problem != nil {
		b.Fatal(problem)
	}
	b.SetBytes(int64(len(contents)))
	for b.Loop() {
		Check(contents)
	}
	b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N), "ms/check")
}

func FuzzCheck(f *testing.F) {
	for _, seed := range []string{
		components, components + "  pipelines: {logs: {receivers: [otlp], exporters: [debug]}}", "a: &a [*a]", "a: {<<: *b}", "? [a]\n: b",
		"loki.write \"a\" {", "a: |\n  b\n# c", "--- a\n...\n--- b", "!!binary a: b", "a: \"\\q\"", "<<: [a, {b: c}]", "service: {pipelines: {a: *x}}",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, contents string) {
		if p := Check(contents); p != nil && (p.Message == "" || p.Line < 0 || len([]rune(p.Excerpt)) > 120) {
			t.Fatalf("%+q", p)
		}
	})
}
