// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/reports"
)

// setField sets the field at path to value. It accepts any type, including types that never appear in a real report.
func setField(value any, path ...string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		parent := report.Object
		for _, key := range path[:len(path)-1] {
			parent = parent[key].(map[string]any)
		}
		parent[path[len(path)-1]] = value
	}
}

func removeField(path ...string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) { unstructured.RemoveNestedField(report.Object, path...) }
}

func newVulnerabilities(change map[string]any) []any {
	e := builder.Vulnerability("CVE-2026-1", "openssl", "HIGH")
	for key, value := range change {
		e[key] = value
	}
	return []any{builder.Vulnerability("CVE-2026-0", "zlib", "LOW"), e}
}

func newChecks(change map[string]any) []any {
	c := builder.Check("KSV014", "HIGH", false, "a message")
	for key, value := range change {
		c[key] = value
	}
	return []any{c}
}

func newAuditReport(checks []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	return builder.CheckReport("ConfigAuditReport", "team-a", "Service", "web", checks, change...)
}

func TestInvalidItemsAreSkipped(t *testing.T) {
	for name, test := range map[string]struct {
		report  *unstructured.Unstructured
		field   string
		entries int
	}{
		"an entry is a string": {
			newWebReport(append(newVulnerabilities(nil), "CVE-2026-2")), "report.vulnerabilities[2]", 2,
		},
		"an entry is null": {newWebReport([]any{nil}), "report.vulnerabilities[0]", 0},
		"an entry has no ID": {
			newWebReport(newVulnerabilities(map[string]any{"vulnerabilityID": nil})), "report.vulnerabilities[1].vulnerabilityID", 1,
		},
		"an entry has an empty ID": {
			newWebReport(newVulnerabilities(map[string]any{"vulnerabilityID": ""})), "report.vulnerabilities[1].vulnerabilityID", 1,
		},
		"an ID contains only invisible characters": {
			newWebReport(newVulnerabilities(map[string]any{"vulnerabilityID": " \u200b\x07"})), "report.vulnerabilities[1].vulnerabilityID", 1,
		},
		"an ID is a number": {
			newWebReport(newVulnerabilities(map[string]any{"vulnerabilityID": int64(7)})), "report.vulnerabilities[1].vulnerabilityID", 1,
		},
		"a severity is a number": {
			newWebReport(newVulnerabilities(map[string]any{"severity": 9.8})), "report.vulnerabilities[1].severity", 1,
		},
		"a package is an object": {
			newWebReport(newVulnerabilities(map[string]any{"resource": map[string]any{}})), "report.vulnerabilities[1].resource", 1,
		},
		"an installed version is a number": {
			newWebReport(newVulnerabilities(map[string]any{"installedVersion": 1.0})), "report.vulnerabilities[1].installedVersion", 1,
		},
		"a fixed version is a list": {
			newWebReport(newVulnerabilities(map[string]any{"fixedVersion": []any{"1"}})), "report.vulnerabilities[1].fixedVersion", 1,
		},
		"a check has no ID": {
			newAuditReport(newChecks(map[string]any{"checkID": nil})), "report.checks[0].checkID", 0,
		},
		"success is a string": {
			newAuditReport(newChecks(map[string]any{"success": "false"})), "report.checks[0].success", 0,
		},
		"a title is a number": {
			newAuditReport(newChecks(map[string]any{"messages": nil, "title": int64(1)})), "report.checks[0].title", 0,
		},
	} {
		t.Run(name, func(t *testing.T) { expectOneSkipped(t, test.report, test.field, test.entries) })
	}
}

// expectOneSkipped asserts that the item with the given field is skipped and that the report still has the given number of entries.
func expectOneSkipped(t *testing.T, report *unstructured.Unstructured, field string, entries int) {
	t.Helper()
	g, reportType := NewWithT(t), findReportType(report)
	translated, err := readReport(reportType, reports.Decode(t, reportType, report))
	g.Expect(err).To(And(HaveField("Reason", findings.DropMalformed), HaveField("Count", 1)))
	g.Expect(err).To(HaveField("Detail", And(ContainSubstring(field), Not(ContainSubstring(canary)), golden.Message(t))))
	g.Expect(translated.IsPartial).To(BeTrue())
	g.Expect(translated.Entries).To(HaveLen(entries))
}

func TestChecksWithoutAnIDDoNotHideOtherChecks(t *testing.T) {
	g := NewWithT(t)
	failed, passed := builder.Check("AVD-KSV-0017", "HIGH", false, "privileged"), builder.Check("", "HIGH", true, "")
	want := []findings.Entry{{Rank: findings.High, ID: "AVD-KSV-0017", Message: "privileged", Title: "AVD-KSV-0017"}}

	report, err := readReport(trivy.ConfigAudits(), newAuditReport([]any{
		passed, builder.Check("", "MEDIUM", false, "one"), failed, builder.Check("", "LOW", false, "two"),
	}))
	g.Expect(err).To(Equal(&findings.Drop{Reason: findings.DropMalformed, Detail: "report.checks[1].checkID is empty", Count: 2}))
	g.Expect(report).To(And(HaveField("Entries", want), HaveField("IsPartial", true)))

	report, err = readReport(trivy.ConfigAudits(), newAuditReport([]any{passed, failed}))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report).To(And(HaveField("Entries", want), HaveField("IsPartial", false)))
}

func TestInvalidReportsAreRejectedWithAReason(t *testing.T) {
	const missingName = "trivy-operator.resource.name"
	for name, test := range map[string]struct {
		report *unstructured.Unstructured
		want   *findings.Drop
	}{
		"no report":          {newWebReport(nil, removeField("report")), malformedDrop("report")},
		"report is null":     {newWebReport(nil, setField(nil, "report")), malformedDrop("report")},
		"report is a list":   {newWebReport(nil, setField([]any{}, "report")), malformedDrop("report")},
		"report is a string": {newWebReport(nil, setField("clean", "report")), malformedDrop("report")},

		"no vulnerabilities":           {newWebReport(nil, removeField("report", "vulnerabilities")), malformedDrop("report.vulnerabilities")},
		"vulnerabilities is null":      {newWebReport(nil, setField(nil, "report", "vulnerabilities")), malformedDrop("report.vulnerabilities")},
		"vulnerabilities is an object": {newWebReport(nil, setField(map[string]any{}, "report", "vulnerabilities")), malformedDrop("report.vulnerabilities")},
		"checks is a string":           {newAuditReport(nil, setField("x", "report", "checks")), malformedDrop("report.checks")},

		"a name is too long": {
			builder.VulnerabilityReport("team-a", "ReplicaSet", strings.Repeat("x", 254), "c", []any{}, builder.HashNamed),
			malformedDrop("254"),
		},
		"a kind is too long": {
			newWebReport([]any{}, setField(strings.Repeat("K", 64), "metadata", "labels", "trivy-operator.resource.kind")),
			malformedDrop("64"),
		},
		"no name": {newWebReport(nil, builder.HashNamed, removeAnnotations, removeOwners), &findings.Drop{Reason: findings.DropNoResourceName, Detail: missingName}},
		"no kind": {
			newWebReport(nil, removeField("metadata", "labels", "trivy-operator.resource.kind"), removeOwners), &findings.Drop{Reason: findings.DropNoResourceName, Detail: missingName},
		},
		"metadata is a string": {
			newWebReport(nil, setField("a string", "metadata")), &findings.Drop{Reason: findings.DropNoResourceName, Detail: missingName},
		},
		"the owner is not a controller": {
			newWebReport(nil, removeLabels, setField([]any{map[string]any{"kind": "ReplicaSet", "name": "web"}}, "metadata", "ownerReferences")),
			&findings.Drop{Reason: findings.DropNoResourceName, Detail: missingName},
		},
	} {
		t.Run(name, func(t *testing.T) {
			expectDropped(t, test.report, test.want)
		})
	}
}

func malformedDrop(detail string) *findings.Drop {
	return &findings.Drop{Reason: findings.DropMalformed, Detail: detail}
}

// expectDropped asserts that a report is dropped, in both its original and decoded forms. want.Detail is the field or value that
// the message must contain.
func expectDropped(t *testing.T, report *unstructured.Unstructured, want *findings.Drop) {
	t.Helper()
	reportType := findReportType(report)
	translated, err := readReport(reportType, report)
	g := NewWithT(t)
	g.Expect(translated).To(Equal(findings.Report{Subject: translated.Subject}))
	g.Expect(err).To(And(HaveField("Reason", want.Reason), HaveField("Count", 1)))
	g.Expect(err).To(HaveField("Detail", And(ContainSubstring(want.Detail), golden.Message(t))))
	g.Expect(err.Error()).NotTo(ContainSubstring(canary))
	_, decodedErr := readReport(reportType, reports.Decode(t, reportType, report))
	g.Expect(decodedErr).To(Equal(err))
}

func TestReportsOfAnotherKindAreRejected(t *testing.T) {
	_, err := readReport(trivy.Vulnerabilities(), builder.CheckReport("ConfigAuditReport", "team-a", "Service", "web", []any{}))
	NewWithT(t).Expect(err).To(HaveOccurred())
}

func TestUnusualReportsAreAccepted(t *testing.T) {
	for name, report := range map[string]*unstructured.Unstructured{
		"metadata with wrong types":         newWebReport(newVulnerabilities(nil), setField("a week", "metadata", "generation"), setField(true, "metadata", "creationTimestamp")),
		"ownerReferences is a string":       newWebReport(newVulnerabilities(nil), setField("web", "metadata", "ownerReferences")),
		"an annotation is a number":         newWebReport(newVulnerabilities(nil), setField(map[string]any{"a": int64(1)}, "metadata", "annotations")),
		"artifact is a string":              newWebReport(newVulnerabilities(nil), setField("nginx", "report", "artifact")),
		"registry is null":                  newWebReport(newVulnerabilities(nil), setField(nil, "report", "registry")),
		"no time":                           newWebReport(newVulnerabilities(nil), removeField("report", "updateTimestamp")),
		"an invalid time":                   newWebReport(newVulnerabilities(nil), setField("yesterday", "report", "updateTimestamp")),
		"an unknown severity":               newWebReport(newVulnerabilities(map[string]any{"severity": "NEGLIGIBLE"})),
		"an entry without versions":         newWebReport(newVulnerabilities(map[string]any{"installedVersion": nil, "fixedVersion": nil})),
		"scores and links with wrong types": newWebReport(newVulnerabilities(map[string]any{"score": "high", "links": int64(3), "title": []any{}})),
	} {
		t.Run(name, func(t *testing.T) {
			translated, err := readReport(trivy.Vulnerabilities(), report)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(translated.Subject).To(Equal(findings.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"}))
			NewWithT(t).Expect(translated.Entries).To(HaveLen(2))
		})
	}
}

func TestReportWithFiveThousandEntries(t *testing.T) {
	report, err := readReport(trivy.Vulnerabilities(), newWebReport(builder.Vulnerabilities(5000, "CRITICAL")))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(report.Entries).To(HaveLen(5000))
	NewWithT(t).Expect(report.Entries[4999].ID).To(Equal(fmt.Sprintf("CVE-2026-%05d", 4999)))
}
