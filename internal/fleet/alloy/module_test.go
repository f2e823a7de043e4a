// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/golden"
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
