// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/sparse"
	"github.com/candor-dev/candor/test/builder"
)

var reportTypes = findings.ReportTypes{trivy.Vulnerabilities(), trivy.ConfigAudits(), trivy.RBACAssessments(), trivy.ExposedSecrets()}

// readReport translates a report that has a single subject. If the report is unusable, the result contains only the subject, provided that
// the subject can be identified.
func readReport(reportType findings.ReportType, report *unstructured.Unstructured) (findings.Report, error) {
	subjects, err := reportType.Subjects(report)
	if len(subjects) != 1 {
		return findings.Report{}, err
	}
	translated, translateErr := reportType.Translate(report, subjects[0])
	if translateErr != nil {
		return findings.Report{Subject: subjects[0]}, translateErr
	}
	return translated, err
}

// newWebReport returns a report about the nginx container in one of the web Deployment's ReplicaSets.
func newWebReport(entries []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	return builder.VulnerabilityReport("team-a", "ReplicaSet", "web-7d9f8c6b5", "nginx", entries, change...)
}

func compactReport(t *testing.T, reportType findings.ReportType, object any) any {
	t.Helper()
	slim, err := reportType.Compact(object)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	if full, ok := object.(*unstructured.Unstructured); ok && slim != object {
		expectFieldsSuffice(t, reportType, full, slim)
	}
	return slim
}

// expectFieldsSuffice asserts that decoding only the metadata and reportType.Fields is enough to produce the expected compacted report.
func expectFieldsSuffice(t *testing.T, reportType findings.ReportType, full *unstructured.Unstructured, slim any) {
	t.Helper()
	g := NewWithT(t)
	text, err := json.Marshal(full.Object)
	g.Expect(err).NotTo(HaveOccurred())
	fields := sparse.Of(append([]string{"apiVersion", "kind", "metadata"}, reportType.Fields...)...)
	read, err := fields.Decode(sparse.NewDecoder(bytes.NewReader(text)))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(reportType.Compact(&unstructured.Unstructured{Object: read.(map[string]any)})).To(Equal(slim))
}

func TestCompactKeepsOnlyRequiredFields(t *testing.T) {
	report := newWebReport([]any{builder.Vulnerability("CVE-2026-1", "openssl", "HIGH"), builder.Vulnerability("CVE-2026-2", "zlib", "CRITICAL")})
	report.SetUID("5d5c1d3e")
	report.SetResourceVersion("42")
	report.SetGeneration(7)
	report.SetCreationTimestamp(metav1.NewTime(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)))
	report.SetFinalizers([]string{"example.com/keep"})
	report.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: "trivy-operator"}})
	report.SetOwnerReferences(append(report.GetOwnerReferences(), metav1.OwnerReference{Kind: "Other", Name: "no controller"}))

	NewWithT(t).Expect(compactReport(t, trivy.Vulnerabilities(), report).(*unstructured.Unstructured).Object).To(BeComparableTo(map[string]any{
		"apiVersion": "aquasecurity.github.io/v1alpha1", "kind": "VulnerabilityReport",
		"metadata": map[string]any{
			"namespace": "team-a", "name": "replicaset-web-7d9f8c6b5-nginx", "uid": "5d5c1d3e", "resourceVersion": "42",
		},
		"candor": "candor/1\tReplicaSet\tweb-7d9f8c6b5\tnginx\t2026-11-30T12:00:00Z\t2026-11-01T10:00:00Z\tindex.docker.io\tlibrary/nginx\t1.27\t" +
			"sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\t\t\t\tdebian\t\n" +
			"4\tCVE-2026-2\tzlib\t1.0.0\t1.0.1\t\t\n3\tCVE-2026-1\topenssl\t1.0.0\t1.0.1\t\t\n",
	}))
}

func TestCompactIsIdempotent(t *testing.T) {
	for name, report := range map[string]*unstructured.Unstructured{
		"a valid report":           newWebReport(builder.Vulnerabilities(40, "HIGH")),
		"a report without entries": newWebReport([]any{}),
		"an invalid report":        newWebReport([]any{"no object"}),
		"a report with checks": builder.CheckReport("VulnerabilityReport", "team-a", "Role", "web",
			[]any{builder.Check("KSV113", "HIGH", false, "Role 'web'")}),
	} {
		t.Run(name, func(t *testing.T) {
			once := compactReport(t, trivy.Vulnerabilities(), report)
			before := once.(*unstructured.Unstructured).DeepCopy()
			NewWithT(t).Expect(compactReport(t, trivy.Vulnerabilities(), once)).To(BeIdenticalTo(once))
			NewWithT(t).Expect(once).To(BeComparableTo(before))
		})
	}
}

func TestCompactIgnoresOtherObjects(t *testing.T) {
	for name, object := range map[string]any{
		"nothing":                            nil,
		"a tombstone":                        toolscache.DeletedFinalStateUnknown{Key: "team-a/web", Obj: newWebReport(nil)},
		"a report of another kind":           builder.CheckReport("ConfigAuditReport", "team-a", "Service", "web", []any{}),
		"a typed object":                     builder.Deployment("team-a", "web"),
		"an object without a kind":           &unstructured.Unstructured{},
		"a list":                             &unstructured.UnstructuredList{},
		"the same kind in another API group": &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.com/v1", "kind": "VulnerabilityReport"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := compactReport(t, trivy.Vulnerabilities(), object)
			if object == nil {
				NewWithT(t).Expect(got).To(BeNil())
				return
			}
			NewWithT(t).Expect(got).To(Equal(object))
		})
	}
}

func TestCompactDoesNotChangeItsInput(t *testing.T) {
	report := newWebReport(builder.Vulnerabilities(3, "HIGH"))
	before := report.DeepCopy()
	compactReport(t, trivy.Vulnerabilities(), report)
	NewWithT(t).Expect(report).To(BeComparableTo(before))
}

func TestCompactedReportIsSmall(t *testing.T) {
	var entries []any
	for i := range 40 {
		e := builder.Vulnerability(fmt.Sprintf("CVE-2026-%05d", i), "libssl3", "HIGH")
		e["description"], e["links"] = string(make([]byte, 2000)), []any{"https://example.com/a", "https://example.com/b"}
		entries = append(entries, e)
	}
	text, err := json.Marshal(compactReport(t, trivy.Vulnerabilities(), newWebReport(entries)))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(len(text)).To(BeNumerically("<", 3000))
}

func TestCompactedReportsHaveTheSameEntries(t *testing.T) {
	whole := newWebReport(builder.Vulnerabilities(40, "HIGH"))
	want, err := readReport(trivy.Vulnerabilities(), whole)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	got, err := readReport(trivy.Vulnerabilities(), compactReport(t, trivy.Vulnerabilities(), whole).(*unstructured.Unstructured))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(got).To(BeComparableTo(want))
	NewWithT(t).Expect(got.Entries).To(HaveLen(40))
}
