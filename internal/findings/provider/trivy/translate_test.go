// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

func TestAVulnerabilityReportBecomesEntries(t *testing.T) {
	report, err := readReport(trivy.Vulnerabilities(), newWebReport([]any{builder.Vulnerability("CVE-2026-1", "openssl", "HIGH")}))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(report).To(BeComparableTo(findings.Report{
		Subject: findings.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"},
		Name:    "replicaset-web-7d9f8c6b5-nginx", Updated: time.Date(2026, 11, 1, 10, 0, 0, 0, time.UTC),
		Artifact: candorv1alpha1.Artifact{
			Registry: "index.docker.io", Repository: "library/nginx", Tag: "1.27", Digest: "sha256:" + strings.Repeat("a", 64),
		},
		OSFamily: "debian", OSMajor: "12",
		Entries: []findings.Entry{{
			Rank: findings.High, ID: "CVE-2026-1", Package: "openssl", Installed: "1.0.0", Fixed: "1.0.1", Title: "A title that says nothing",
		}},
	}))
}

func TestFailedChecksBecomeEntriesAndPassedOnesDoNot(t *testing.T) {
	withoutMessages := builder.Check("KSV020", "LOW", false, "")
	withoutMessages["messages"], withoutMessages["title"] = nil, "Runs as root"
	withoutSuccess := builder.Check("KSV021", "LOW", false, "a check without success")
	delete(withoutSuccess, "success")
	for _, reportType := range []findings.ReportType{trivy.ConfigAudits(), trivy.RBACAssessments()} {
		report, err := readReport(reportType, builder.CheckReport(reportType.Kind.Kind, "team-a", "Service", "web", []any{
			withoutMessages, builder.Check("KSV014", "HIGH", false, "Service 'web' is open"), builder.Check("KSV001", "CRITICAL", true, "passed"), withoutSuccess,
		}))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(report).To(BeComparableTo(findings.Report{
			Subject: findings.Subject{Namespace: "team-a", Kind: "Service", Name: "web"},
			Name:    "service-web", Updated: time.Date(2026, 11, 1, 10, 0, 0, 0, time.UTC),
			Entries: []findings.Entry{
				{Rank: findings.High, ID: "KSV014", Message: "Service 'web' is open", Title: "KSV014"},
				{Rank: findings.Low, ID: "KSV020", Message: "Runs as root", Title: "Runs as root"},
				{Rank: findings.Low, ID: "KSV021", Message: "a check without success", Title: "KSV021"},
			},
		}))
	}
}

func TestReportTextIsSanitized(t *testing.T) {
	entry := builder.Vulnerability(" CVE-2026-1\n", "open\tssl\x1b[31m", "HIGH")
	entry["installedVersion"] = "1.0\u202e\u200b\x00\xff"
	entry["fixedVersion"] = strings.Repeat("9", 600)
	report, err := readReport(trivy.Vulnerabilities(), newWebReport([]any{entry}))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(report.Entries).To(BeComparableTo([]findings.Entry{{
		Rank: findings.High, ID: "CVE-2026-1", Package: "open ssl[31m", Installed: "1.0", Fixed: strings.Repeat("9", 509) + "…",
		Title: "A title that says nothing",
	}}))
}

func TestUpdateTimeDefaultsToCreationTime(t *testing.T) {
	g := NewWithT(t)
	created := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	report, err := readReport(trivy.Vulnerabilities(), newWebReport(nil, withEntries, func(u *unstructured.Unstructured) {
		unstructured.RemoveNestedField(u.Object, "report", "updateTimestamp")
		_ = unstructured.SetNestedField(u.Object, created.Format(time.RFC3339), "metadata", "creationTimestamp")
	}))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report.Updated).To(BeTemporally("==", created))
}

func withEntries(report *unstructured.Unstructured) {
	_ = unstructured.SetNestedSlice(report.Object, builder.Vulnerabilities(2, "HIGH"), "report", "vulnerabilities")
}

func removeLabels(report *unstructured.Unstructured) { report.SetLabels(nil) }

func removeOwners(report *unstructured.Unstructured) { report.SetOwnerReferences(nil) }

func removeAnnotations(report *unstructured.Unstructured) { report.SetAnnotations(nil) }

func TestSubjectComesFromLabelsAnnotationsOrOwners(t *testing.T) {
	long := strings.Repeat("x", 253)
	web := findings.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"}
	longWeb := findings.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: long, Container: "nginx"}
	role := func(name string) findings.Subject {
		return findings.Subject{Namespace: "team-a", Kind: "Role", Name: name}
	}
	reportOf := func(name string, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
		return builder.VulnerabilityReport("team-a", "ReplicaSet", name, "nginx", builder.Vulnerabilities(1, "HIGH"), change...)
	}
	roleReport := func(name string, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
		return builder.CheckReport("RbacAssessmentReport", "team-a", "Role", name, []any{}, change...)
	}
	for name, test := range map[string]struct {
		report *unstructured.Unstructured
		want   findings.Subject
	}{
		"a label": {reportOf("web-7d9f8c6b5", removeAnnotations, removeOwners), web},
		"an annotation, if the report has a hash in its name": {reportOf("web-7d9f8c6b5", builder.HashNamed, removeOwners), web},
		"the controller, if the report has no annotation":     {reportOf("web-7d9f8c6b5", builder.HashNamed, builder.Superseded), web},
		"a name with 253 characters":                          {reportOf(long, builder.HashNamed), longWeb},
		"a name with 253 characters, without an annotation":   {reportOf(long, builder.HashNamed, removeAnnotations), longWeb},
		"a name that is not a valid label value": {
			roleReport("system:controller:bootstrap-signer", builder.HashNamed), role("system:controller:bootstrap-signer"),
		},
		"a name with two colons, without an annotation": {
			roleReport("system::leader-locking-kube-scheduler", builder.HashNamed, removeAnnotations), role("system::leader-locking-kube-scheduler"),
		},
		"only the controller": {roleReport("proxy", removeLabels, removeAnnotations), role("proxy")},
	} {
		t.Run(name, func(t *testing.T) {
			report, err := readReport(findReportType(test.report), test.report)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(report.Subject).To(Equal(test.want))
			reportType := findReportType(test.report)
			again, err := readReport(reportType, reports.Decode(t, reportType, test.report))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(again.Subject).To(Equal(test.want), "decoded")
		})
	}
}

func TestReportsWithHashedNamesAreRead(t *testing.T) {
	const reports = 10_000
	subjects := map[findings.Subject]bool{}
	for n := range reports {
		name := strings.Repeat("a", 64+n%190)[:64+n%190-5] + string([]byte{'-', byte('a' + n/6760%26), byte('a' + n/260%26), byte('a' + n/10%26), byte('0' + n%10)})
		change := []func(*unstructured.Unstructured){builder.HashNamed}
		if n%2 == 1 {
			change = append(change, builder.Superseded)
		}
		report, err := readReport(trivy.Vulnerabilities(), builder.VulnerabilityReport("team-a", "ReplicaSet", name, "nginx", builder.Vulnerabilities(1, "HIGH"), change...))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(report.Subject.Name).To(Equal(name))
		NewWithT(t).Expect(report.Entries).To(HaveLen(1))
		subjects[report.Subject] = true
	}
	NewWithT(t).Expect(subjects).To(HaveLen(reports))
}

func TestScanJobsAreIgnored(t *testing.T) {
	for name, test := range map[string]struct {
		kind, name string
		dropped    bool
	}{
		"a Job that scans an image":                          {"Job", "scan-vulnerabilityreport-7d9f8c6b5", true},
		"a Job that scans a node":                            {"Job", "node-collector-5d5f6c7b8", true},
		"another Job":                                        {"Job", "backup-28391", false},
		"a Deployment named like a scan Job":                 {"Deployment", "scan-vulnerabilityreport-7d9f8c6b5", false},
		"a Job whose name merely contains a scan Job's name": {"Job", "nightly-scan-vulnerabilityreport-1", false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := readReport(trivy.Vulnerabilities(), builder.VulnerabilityReport("team-a", test.kind, test.name, "c", builder.Vulnerabilities(1, "HIGH")))
			if !test.dropped {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
				return
			}
			NewWithT(t).Expect(err).To(HaveField("Reason", findings.DropScanJob))
		})
	}
}
