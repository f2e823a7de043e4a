// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/reports"
)

func setField(value any, key string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) { report.Object[key] = value }
}

func newResultWith(key string, value any) map[string]any {
	result := newKyvernoResult("cpu", "fail", "high")
	result[key] = value
	return result
}

// beDrop matches a *findings.Drop for one item with the given reason. The Drop's Detail must equal the test's golden message.
func beDrop(t *testing.T, reason string) types.GomegaMatcher {
	t.Helper()
	return And(HaveField("Reason", reason), HaveField("Count", 1), HaveField("Detail", golden.Message(t)))
}

func TestInvalidReportsAreRejectedWithAReason(t *testing.T) {
	changed := func(change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
		return builder.OpenReport("team-a", "r-1", []any{newKyvernoResult("cpu", "fail", "high")}, append([]func(*unstructured.Unstructured){builder.Scope("Deployment", "web")}, change...)...)
	}
	for name, test := range map[string]struct {
		report *unstructured.Unstructured
		field  string
	}{
		"results is an object": {changed(setField(map[string]any{}, "results")), "results"},
		"results is a string":  {changed(setField("none", "results")), "results"},
		"source is a number":   {changed(setField(int64(1), "source")), "source"},
	} {
		t.Run(name, func(t *testing.T) {
			results, err := reports.Read(Reports(), reports.Decode(t, Reports(), test.report))
			NewWithT(t).Expect(err).To(And(beDrop(t, findings.DropMalformed), HaveField("Detail", ContainSubstring(test.field))))
			NewWithT(t).Expect(results).To(BeEmpty())
			subjects, _ := reports.Subjects(Reports(), test.report)
			NewWithT(t).Expect(subjects).To(Equal([]findings.Subject{newSubject("Deployment", "web")}), "the Findings for the subjects are still reconciled")
		})
	}
}

func TestResultsWithInvalidFieldsMakeAReportPartial(t *testing.T) {
	for name, test := range map[string]struct {
		result any
		field  string
	}{
		"a result is null":                          {nil, "results[0]"},
		"a result is a string":                      {"fail", "results[0]"},
		"a result has no policy":                    {newResultWith("policy", nil), "results[0].policy"},
		"policy contains only invisible characters": {newResultWith("policy", " \u200b"), "results[0].policy"},
		"rule is a list":                            {newResultWith("rule", []any{}), "results[0].rule"},
		"severity is a number":                      {newResultWith("severity", 9.8), "results[0].severity"},
		"result is a boolean":                       {newResultWith("result", true), "results[0].result"},
		"message is an object":                      {newResultWith("message", map[string]any{}), "results[0].message"},
		"resources is an object":                    {newResultWith("resources", map[string]any{}), "results[0].resources"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			reports, err := readReport(t, newWebReport(test.result, newKyvernoResult("rest", "fail", "low")))
			g.Expect(err).To(And(beDrop(t, findings.DropMalformed), HaveField("Detail", ContainSubstring(test.field))))
			g.Expect(reports).To(ConsistOf(And(HaveField("IsPartial", true),
				HaveField("Entries", ConsistOf(HaveField("ID", "require-limits/rest"))))))

			reports, _ = readReport(t, newWebReport(test.result))
			g.Expect(reports).To(Equal([]findings.Report{{Subject: newSubject("Deployment", "web"), Name: "r-1", IsPartial: true}}),
				"the only result")
		})
	}
}

func TestAnInvalidResultAffectsOnlyItsOwnResources(t *testing.T) {
	api, web := builder.Object("team-a", "Deployment", "api"), builder.Object("team-a", "Deployment", "web")
	reports, err := readReport(t, builder.PolicyReport("team-a", "r-1", []any{
		builder.Result(OwnSource, "trivy", "a-finding", "fail", "high", web),
		builder.Result("kyverno", "", "passed", "pass", "high", web),
		builder.Result("kyverno", "", "one", "fail", "high", api),
		builder.Result("kyverno", "", "two", "fail", "high", api),
		builder.Result("Falco", "k8s_audit", "Unknown kind", "fail", "high", builder.Object("team-a", "", "other")),
	}))
	g := NewWithT(t)
	g.Expect(err).To(Equal(&findings.Drop{Reason: findings.DropMalformed, Detail: "results[2].policy is empty", Count: 3}))
	g.Expect(reports).To(Equal([]findings.Report{
		{Subject: newSubject("Deployment", "api"), Name: "r-1", IsPartial: true}, {Subject: newSubject("Deployment", "web"), Name: "r-1"},
	}))
}

func TestPassedResultsWithoutAPolicyAreIgnored(t *testing.T) {
	reports, err := readReport(t, newWebReport(builder.Result("kyverno", "", "", "pass", "high")))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(reports).To(Equal([]findings.Report{{Subject: newSubject("Deployment", "web"), Name: "r-1"}}))
}

func TestInvalidResultsAreSkipped(t *testing.T) {
	rest := newKyvernoResult("rest", "fail", "low", builder.Object("team-a", "Deployment", "web"))
	odd := func(reference any) map[string]any { return newKyvernoResult("odd", "fail", "high", reference) }
	for name, test := range map[string]struct {
		result any
		reason string
	}{
		"no resource and no scope":           {newKyvernoResult("odd", "fail", "high"), findings.DropNoResourceName},
		"a resource without a name":          {odd(map[string]any{"kind": "Pod"}), findings.DropNoResourceName},
		"a resource without a kind":          {odd(map[string]any{"name": "web"}), findings.DropNoResourceName},
		"a resource is a string":             {odd("web"), findings.DropMalformed},
		"the kind of a resource is a number": {odd(map[string]any{"kind": int64(1), "name": "web"}), findings.DropMalformed},
		"a name is a path":                   {odd(builder.Object("team-a", "Pod", "../../secrets")), findings.DropMalformed},
		"a kind contains a slash":            {odd(builder.Object("team-a", "apps/Pod", "web")), findings.DropMalformed},
		"a name is too long":                 {odd(builder.Object("team-a", "Pod", strings.Repeat("x", 254))), findings.DropMalformed},
		"another namespace":                  {odd(builder.Object("team-b", "Pod", "web")), findings.DropOtherNamespace},
	} {
		t.Run(name, func(t *testing.T) {
			reports, err := readReport(t, builder.PolicyReport("team-a", "r-1", []any{test.result, rest}))
			g := NewWithT(t)
			g.Expect(err).To(beDrop(t, test.reason))
			g.Expect(reports).To(HaveLen(1))
			g.Expect(reports[0].Subject).To(Equal(newSubject("Deployment", "web")))
			g.Expect(reports[0].Entries).To(HaveLen(1))
			g.Expect(reports[0].Entries[0].ID).To(Equal("require-limits/rest"))
			g.Expect(reports[0].IsPartial).To(Equal(test.reason != findings.DropOtherNamespace), "whether the result might refer to web")
		})
	}
}

func TestEmptyReportsAreRejected(t *testing.T) {
	reports, err := readReport(t, builder.OpenReport("team-a", "r-1", []any{}))
	NewWithT(t).Expect(err).To(beDrop(t, findings.DropNoResourceName))
	NewWithT(t).Expect(reports).To(BeEmpty())
}

func TestReportsWithTooManyResourcesAreRejected(t *testing.T) {
	var results []any
	for i := range maxObjects + 1 {
		results = append(results, newKyvernoResult("cpu", "fail", "high", builder.Object("team-a", "Pod", fmt.Sprintf("web-%d", i))))
	}
	reports, err := readReport(t, builder.PolicyReport("team-a", "r-1", results))
	NewWithT(t).Expect(err).To(beDrop(t, findings.DropTooManyResources))
	NewWithT(t).Expect(reports).To(BeEmpty())
	reports, err = readReport(t, builder.PolicyReport("team-a", "r-1", results[1:]))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(reports).To(HaveLen(maxObjects))
}

func TestUnknownResultsHaveAnUnknownSeverity(t *testing.T) {
	for _, outcome := range []any{"", "maybe", nil} {
		reports, err := readReport(t, newWebReport(newResultWith("result", outcome)))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(reports[0].Entries).To(HaveLen(1))
		NewWithT(t).Expect(reports[0].Entries[0].Rank).To(Equal(findings.Unknown))
	}
}

func TestReportsOfAnotherKindAreRejected(t *testing.T) {
	results, err := reports.Read(PolicyReports(), newWebReport(newKyvernoResult("cpu", "fail", "high")))
	NewWithT(t).Expect(err).To(beDrop(t, findings.DropMalformed))
	NewWithT(t).Expect(results).To(BeEmpty())
}
