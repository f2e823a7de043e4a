// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
)

func TestBlocksThatConfigureAlloyItselfAreReported(t *testing.T) {
	g := NewWithT(t)
	for _, name := range []string{"logging", "tracing", "http", "livedebugging", "remotecfg"} {
		g.Expect(CheckModule("loki.echo \"a\" { }\n" + name + " { }")).To(And(HaveField("Line", 2), HaveField("Message", ContainSubstring(name))))
	}
	g.Expect(CheckModule("logging { }\ntracing { }\nlogging { }").String()).To(golden.Message(t))
	for _, contents := range []string{`otelcol.receiver.otlp "a" { http { } }`, `remote.http "logging" { }`, "// logging { }", "logging {"} {
		g.Expect(CheckModule(contents)).To(BeNil(), contents)
	}
}

func TestBlocksThatConfigureAlloyItselfAreReportedInsideDeclare(t *testing.T) {
	g := NewWithT(t)
	g.Expect(CheckModule("declare \"a\" {\ndeclare \"b\" {\ntracing { }\n}\n}")).To(HaveField("Line", 3))
	g.Expect(CheckModule("declare \"a\" {\notelcol.receiver.otlp \"b\" {\nhttp { }\n}\n}")).To(BeNil())
}

func TestAComponentThatAModuleDefinesTwiceIsReported(t *testing.T) {
	const echo = "loki.echo \"a\" { }\n"
	g := NewWithT(t)
	g.Expect(CheckModule(echo + echo)).To(And(HaveField("Line", 2), HaveField("Message", ContainSubstring("loki.echo.a"))))
	g.Expect(CheckModule("declare \"d\" {\n" + echo + echo + "}")).To(HaveField("Line", 3))
	for _, other := range []string{`loki.echo "b" { }`, "declare \"d\" {\n" + echo + "}", "loki.relabel \"a\" {\nrule { }\nrule { }\n}"} {
		g.Expect(CheckModule(echo+other)).To(BeNil(), other)
	}
}

func TestAReferenceToAComponentThatTheModuleLacksIsReported(t *testing.T) {
	const (
		echo = "loki.echo \"out\" { }\n"
		use  = "loki.relabel \"in\" { forward_to = [loki.echo.out.receiver] }\n"
	)
	for name, test := range map[string]struct {
		contents string
		line     int
	}{
		"no such component":         {use, 1},
		"a longer label":            {"loki.echo \"output\" { }\n" + use, 2},
		"a shorter label":           {"loki.echo \"o\" { }\n" + use, 2},
		"a comment":                 {"// " + echo + use, 2},
		"an argument of a function": {`local.file "a" { filename = string.trim_space(local.file.b.content) }`, 1},
		"an indexed export":         {`local.file "a" { filename = remote.vault.b.data["path"].value }`, 1},
		"a nested block":            {"loki.write \"a\" {\nendpoint {\nurl = local.file.url.content\n}\n}", 3},
		"defined in a declare":      {"declare \"d\" {\n" + echo + "}\n" + use, 4},
		"used in a declare":         {echo + "declare \"d\" {\n" + use + "}\nd \"one\" { }", 3},
	} {
		NewWithT(t).Expect(CheckModule(test.contents)).To(HaveField("Line", test.line), name)
	}
	NewWithT(t).Expect(CheckModule(use).String()).To(golden.Message(t))
}

func TestValidAndDoubtfulReferencesAreAccepted(t *testing.T) {
	use := func(expression string) string { return "local.file \"user\" { filename = " + expression + " }\n" }
	for name, contents := range map[string]string{
		"a later component":       use("local.file.b.content") + `local.file "b" { }`,
		"an injected argument":    use(`argument.attributes.value["region"]`),
		"a constant":              use("constants.os"),
		"the fields of a result":  use(`encoding.from_yaml("a").b.c.d`),
		"a future function":       use(`encoding.hex.decode("00")`),
		"a custom component":      "declare \"paths\" { }\npaths \"p\" { }\n" + use("paths.p.log"),
		"an imported component":   "import.git \"shared\" { }\nshared.paths \"p\" { }\n" + use("shared.paths.p.log"),
		"a variable of a foreach": "foreach \"f\" {\nvar = \"item\"\ntemplate {\n" + use("item.files.log") + "}\n}",
		"an unused declare":       "declare \"spare\" {\n" + use("local.file.absent.content") + "}",
	} {
		NewWithT(t).Expect(Check(contents)).To(BeEmpty(), name)
		NewWithT(t).Expect(CheckModule(contents)).To(BeNil(), name)
	}
}

func TestANameThatHidesABlockIsReported(t *testing.T) {
	const echo = "loki.echo \"a\" { }\n"
	for _, test := range []struct {
		name, contents string
		isHiding       bool
	}{
		{"logging", echo, true},
		{"tracing", echo, true},
		{"export", echo, true},
		{"http", echo, false},
		{"remotecfg", echo, false},
		{"loki", echo, true},
		{"loki", "declare \"d\" {\n" + echo + "}", true},
		{"loki", `prometheus.exporter.self "loki" { }`, false},
		{"loki", "// " + echo, false},
		{"lok", echo, false},
		{"echo", echo, false},
		{"team.loki", echo, false},
		{"stage", "loki.process \"a\" {\nstage.docker { }\n}", false},
		{"import", `import.file "a" { }`, false},
		{"shared", "import.git \"shared\" { }\nshared.logs \"a\" { }", false},
		{"logs", "declare \"logs\" { }\nlogs \"a\" { }", false},
	} {
		NewWithT(t).Expect(CheckName(test.name, test.contents) != nil).To(Equal(test.isHiding), "%s: %s", test.name, test.contents)
	}
	NewWithT(t).Expect(CheckName("loki", echo).String()).To(golden.Message(t))
}
