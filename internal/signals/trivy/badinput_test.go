// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/packed"
	"github.com/candor-dev/candor/test/builder"
)

// put sets the field at path to value. It accepts any type, including types that never appear in a real report.
func put(value any, path ...string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		parent := report.Object
		for _, key := range path[:len(path)-1] {
			parent = parent[key].(map[string]any)
		}
		parent[path[len(path)-1]] = value
	}
}

func remove(path ...string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) { unstructured.RemoveNestedField(report.Object, path...) }
}

func entry(change map[string]any) []any {
	e := builder.Vulnerability("CVE-2026-1", "openssl", "HIGH")
	for key, value := range change {
		e[key] = value
	}
	return []any{builder.Vulnerability("CVE-2026-0", "zlib", "LOW"), e}
}

func check(change map[string]any) []any {
	c := builder.Check("KSV014", "HIGH", false, "a message")
	for key, value := range change {
		c[key] = value
	}
	return []any{c}
}

func TestInvalidReportsAreRejectedWithAReason(t *testing.T) {
	audit := func(checks []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
		return builder.CheckReport("ConfigAuditReport", "team-a", "Service", "web", checks, change...)
	}
	const nameless = "trivy-operator.resource.name"
	for name, test := range map[string]struct {
		report *unstructured.Unstructured
		want   *signals.Drop
	}{
		"no report":          {web(nil, remove("report")), malformed("report field")},
		"report is null":     {web(nil, put(nil, "report")), malformed("report field")},
		"report is a list":   {web(nil, put([]any{}, "report")), malformed("report field")},
		"report is a string": {web(nil, put("clean", "report")), malformed("report field")},

		"no vulnerabilities":                       {web(nil, remove("report", "vulnerabilities")), malformed("report.vulnerabilities is missing")},
		"vulnerabilities is null":                  {web(nil, put(nil, "report", "vulnerabilities")), malformed("report.vulnerabilities is missing")},
		"vulnerabilities is an object":             {web(nil, put(map[string]any{}, "report", "vulnerabilities")), malformed("report.vulnerabilities is missing")},
		"checks is a string":                       {audit(nil, put("x", "report", "checks")), malformed("report.checks is missing")},
		"an entry is a string":                     {web(append(entry(nil), "CVE-2026-2")), malformed("report.vulnerabilities[2] is not an object")},
		"an entry is null":                         {web([]any{nil}), malformed("report.vulnerabilities[0] is not an object")},
		"an entry has no ID":                       {web(entry(map[string]any{"vulnerabilityID": nil})), malformed("report.vulnerabilities[1].vulnerabilityID is empty")},
		"an entry has an empty ID":                 {web(entry(map[string]any{"vulnerabilityID": ""})), malformed("report.vulnerabilities[1].vulnerabilityID is empty")},
		"an ID contains only invisible characters": {web(entry(map[string]any{"vulnerabilityID": " \u200b\x07"})), malformed("report.vulnerabilities[1].vulnerabilityID is empty")},
		"an ID is a number":                        {web(entry(map[string]any{"vulnerabilityID": int64(7)})), malformed("report.vulnerabilities[1].vulnerabilityID is not a string")},
		"a severity is a number":                   {web(entry(map[string]any{"severity": 9.8})), malformed("report.vulnerabilities[1].severity is not a string")},
		"a package is an object":                   {web(entry(map[string]any{"resource": map[string]any{}})), malformed("report.vulnerabilities[1].resource is not a string")},
		"an installed version is a number":         {web(entry(map[string]any{"installedVersion": 1.0})), malformed("report.vulnerabilities[1].installedVersion is not a string")},
		"a fixed version is a list":                {web(entry(map[string]any{"fixedVersion": []any{"1"}})), malformed("report.vulnerabilities[1].fixedVersion is not a string")},
		"a check has no ID":                        {audit(check(map[string]any{"checkID": nil})), malformed("report.checks[0].checkID is empty")},
		"success is a string":                      {audit(check(map[string]any{"success": "false"})), malformed("report.checks[0].success is not a boolean")},
		"a passed check has no ID":                 {audit(check(map[string]any{"success": true, "checkID": nil})), malformed("report.checks[0].checkID is empty")},
		"a title is a number":                      {audit(check(map[string]any{"messages": nil, "title": int64(1)})), malformed("report.checks[0].title is not a string")},

		"a name is too long": {
			builder.VulnerabilityReport("team-a", "ReplicaSet", strings.Repeat("x", 254), "c", []any{}, builder.HashNamed),
			malformed("name (254 characters)"),
		},
		"a kind is too long": {
			web([]any{}, put(strings.Repeat("K", 64), "metadata", "labels", "trivy-operator.resource.kind")),
			malformed("kind (64 characters)"),
		},
		"no name": {web(nil, builder.HashNamed, unannotate, disown), &signals.Drop{Reason: signals.DropNoResourceName, Detail: nameless}},
		"no kind": {
			web(nil, remove("metadata", "labels", "trivy-operator.resource.kind"), disown), &signals.Drop{Reason: signals.DropNoResourceName, Detail: nameless},
		},
		"metadata is a string": {
			web(nil, put("a string", "metadata")), &signals.Drop{Reason: signals.DropNoResourceName, Detail: nameless},
		},
		"the owner is not a controller": {
			web(nil, unlabel, put([]any{map[string]any{"kind": "ReplicaSet", "name": "web"}}, "metadata", "ownerReferences")),
			&signals.Drop{Reason: signals.DropNoResourceName, Detail: nameless},
		},
	} {
		t.Run(name, func(t *testing.T) {
			expectDropped(t, test.report, test.want)
		})
	}
}

func TestInvalidCompactedReportsAreRejected(t *testing.T) {
	head := packed.Mark + "\tReplicaSet\tweb\tnginx" + strings.Repeat("\t", 9) + "\n"
	for name, value := range map[string]string{
		"a header alone":                packed.Mark + "\t",
		"an incomplete header":          packed.Mark + "\tReplicaSet\tweb\n",
		"a header with too many fields": packed.Mark + strings.Repeat("\tweb", 20) + "\n",
		"an empty line":                 head + "\n",
		"an invalid line":               head + "no line\n",
		"an incomplete line":            head + "4\tCVE-1\tp\t1\t2\n",
		"a rank that is too high":       head + "5\ta\tb\tc\td\te\n",
		"a rank that is too low":        head + "-1\ta\tb\tc\td\te\n",
	} {
		t.Run(name, func(t *testing.T) {
			expectDropped(t, web(nil, put(value, packed.Key)), malformed("not a VulnerabilityReport"))
		})
	}
}

func TestInvalidCompactedFieldIsIgnored(t *testing.T) {
	for name, value := range map[string]any{"a string": "clean", "null": nil, "an object": map[string]any{}, "a number": int64(4)} {
		t.Run(name, func(t *testing.T) {
			report, err := read(Vulnerabilities(), web(builder.Vulnerabilities(2, "HIGH"), put(value, packed.Key)))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(report.Entries).To(HaveLen(2))
		})
	}
}

func malformed(detail string) *signals.Drop {
	return &signals.Drop{Reason: signals.DropMalformed, Detail: detail}
}

// expectDropped asserts that a report is dropped, in both its original and compacted forms. want.Detail is matched as a substring.
func expectDropped(t *testing.T, report *unstructured.Unstructured, want *signals.Drop) {
	t.Helper()
	class := classOf(report)
	_, err := read(class, report)
	g := NewWithT(t)
	g.Expect(err).To(HaveField("Reason", want.Reason))
	g.Expect(err).To(HaveField("Detail", ContainSubstring(want.Detail)))
	g.Expect(err.Error()).NotTo(ContainSubstring(canary))
	_, compactedErr := read(class, compact(t, class, report).(*unstructured.Unstructured))
	g.Expect(compactedErr).To(Equal(err))
}

func TestReportsOfAnotherKindAreRejected(t *testing.T) {
	_, err := read(Vulnerabilities(), builder.CheckReport("ConfigAuditReport", "team-a", "Service", "web", []any{}))
	NewWithT(t).Expect(err).To(HaveOccurred())
}

func TestUnusualReportsAreAccepted(t *testing.T) {
	for name, report := range map[string]*unstructured.Unstructured{
		"metadata with wrong types":         web(entry(nil), put("a week", "metadata", "generation"), put(true, "metadata", "creationTimestamp")),
		"ownerReferences is a string":       web(entry(nil), put("web", "metadata", "ownerReferences")),
		"an annotation is a number":         web(entry(nil), put(map[string]any{"a": int64(1)}, "metadata", "annotations")),
		"artifact is a string":              web(entry(nil), put("nginx", "report", "artifact")),
		"registry is null":                  web(entry(nil), put(nil, "report", "registry")),
		"no time":                           web(entry(nil), remove("report", "updateTimestamp")),
		"an invalid time":                   web(entry(nil), put("yesterday", "report", "updateTimestamp")),
		"an unknown severity":               web(entry(map[string]any{"severity": "NEGLIGIBLE"})),
		"an entry without versions":         web(entry(map[string]any{"installedVersion": nil, "fixedVersion": nil})),
		"scores and links with wrong types": web(entry(map[string]any{"score": "high", "links": int64(3), "title": []any{}})),
	} {
		t.Run(name, func(t *testing.T) {
			translated, err := read(Vulnerabilities(), report)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(translated.Subject).To(Equal(signals.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"}))
			NewWithT(t).Expect(translated.Entries).To(HaveLen(2))
		})
	}
}

func TestReportWithFiveThousandEntries(t *testing.T) {
	report, err := read(Vulnerabilities(), web(builder.Vulnerabilities(5000, "CRITICAL")))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(report.Entries).To(HaveLen(5000))
	NewWithT(t).Expect(report.Entries[4999].ID).To(Equal(fmt.Sprintf("CVE-2026-%05d", 4999)))
}
