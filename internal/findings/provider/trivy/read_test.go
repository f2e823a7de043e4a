// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

var reportTypes = findings.ReportTypes{trivy.Vulnerabilities(), trivy.ConfigAudits(), trivy.RBACAssessments(), trivy.ExposedSecrets()}

// readReport translates a report that has a single subject. If the report is unusable, the result contains only the subject, provided that
// the subject can be identified.
func readReport(reportType findings.ReportType, report *unstructured.Unstructured) (findings.Report, error) {
	subjects, err := reports.Subjects(reportType, report)
	if len(subjects) != 1 {
		return findings.Report{}, err
	}
	if usable, _ := reports.Read(reportType, report); len(usable) > 0 {
		return usable[0], err
	}
	return findings.Report{Subject: subjects[0]}, err
}

// newWebReport returns a report about the nginx container in one of the web Deployment's ReplicaSets.
func newWebReport(entries []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	return builder.VulnerabilityReport("team-a", "ReplicaSet", "web-7d9f8c6b5", "nginx", entries, change...)
}

func TestDecodedFieldsGiveTheSameEntries(t *testing.T) {
	whole := newWebReport(builder.Vulnerabilities(40, "HIGH"))
	want, err := readReport(trivy.Vulnerabilities(), whole)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	got, err := readReport(trivy.Vulnerabilities(), reports.Decode(t, trivy.Vulnerabilities(), whole))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(got).To(BeComparableTo(want))
	NewWithT(t).Expect(got.Entries).To(HaveLen(40))
}

func TestPackagesAreLocated(t *testing.T) {
	type fields = map[string]any
	for name, test := range map[string]struct {
		fields fields
		part   findings.Part
		file   string
	}{
		"no hint":                  {fields{"target": "shop/api:2 (wolfi 2024)"}, findings.PartUnknown, ""},
		"the class of an OS":       {fields{"class": "os-pkgs", "target": "shop/api:2 (wolfi 2024)"}, findings.PartOS, ""},
		"the package URL of an OS": {fields{"packagePURL": "pkg:apk/alpine/musl@1", "target": "shop/api:2"}, findings.PartOS, ""},
		"a binary":                 {fields{"class": "lang-pkgs", "target": "opt/api\n"}, findings.PartApplication, "opt/api"},
		"only a package URL":       {fields{"packagePURL": "pkg:npm/tar@1"}, findings.PartApplication, ""},
		"a path":                   {fields{"target": "Java", "packagePath": "lib/log.jar"}, findings.PartApplication, "lib/log.jar"},
		"a group without a path":   {fields{"class": "lang-pkgs", "target": "Node.js"}, findings.PartApplication, ""},
	} {
		report, err := readReport(trivy.Vulnerabilities(), reports.Decode(t, trivy.Vulnerabilities(), newWebReport(newVulnerabilities(test.fields)[1:])))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(report.Entries).To(ConsistOf(And(HaveField("Part", test.part), HaveField("File", test.file))), name)
	}
}

func TestAPackageInSeveralFilesIsOneEntryWithTheSameDigest(t *testing.T) {
	g := NewWithT(t)
	var items []any
	for _, file := range []string{"opt/worker", "", "opt/api", "opt/worker"} {
		items = append(items, newVulnerabilities(map[string]any{"class": "lang-pkgs", "target": file})[1])
	}
	located, _ := readReport(trivy.Vulnerabilities(), newWebReport(items))
	plain, _ := readReport(trivy.Vulnerabilities(), newWebReport(newVulnerabilities(nil)[1:]))
	g.Expect(located.Entries).To(ConsistOf(HaveField("File", "opt/api, opt/worker")))
	g.Expect(findings.Evidence{Entries: located.Entries}.Digest()).To(Equal(findings.Evidence{Entries: plain.Entries}.Digest()))
}

func TestTheScoreRatesAVulnerabilityWithoutASeverity(t *testing.T) {
	for _, test := range []struct {
		severity, score any
		want            findings.Rank
	}{
		{"UNKNOWN", 3.9, findings.Low},
		{"UNKNOWN", int64(4), findings.Medium},
		{"", 7.0, findings.High},
		{nil, 8.9, findings.High},
		{"UNKNOWN", int64(9), findings.Critical},
		{"LOW", 9.8, findings.Low},
		{"NEGLIGIBLE", 9.8, findings.Unknown},
		{"UNKNOWN", nil, findings.Unknown},
		{"UNKNOWN", "9.8", findings.Unknown},
		{"UNKNOWN", int64(98), findings.Unknown},
	} {
		object := newWebReport(newVulnerabilities(map[string]any{"severity": test.severity, "score": test.score})[1:])
		NewWithT(t).Expect(readReport(trivy.Vulnerabilities(), reports.Decode(t, trivy.Vulnerabilities(), object))).To(
			HaveField("Entries", ConsistOf(HaveField("Rank", test.want))), "%v", test)
	}
}

func TestTagsLackTheImagesName(t *testing.T) {
	for reported, want := range map[string]string{
		"7.4": "7.4", "": "", "redis-7": "redis-7", "redis:7.4": "7.4", "docker.io/library/redis:7.4": "7.4",
		"redis": "", "library/redis": "", "docker.io:443/library/redis": "",
	} {
		object := newWebReport([]any{})
		body := object.Object["report"].(map[string]any)
		body["registry"] = map[string]any{"server": "index.docker.io"}
		body["artifact"] = map[string]any{"repository": "library/redis", "tag": reported, "digest": "sha256:1"}
		NewWithT(t).Expect(readReport(trivy.Vulnerabilities(), object)).To(HaveField("Artifact.Tag", want), reported)
	}
}

func TestOnlyReportsThatTheScannerDeletesHaveALifetime(t *testing.T) {
	g := NewWithT(t)
	for annotated, want := range map[time.Duration]time.Duration{6 * time.Hour: 6 * time.Hour, 0: 0, -time.Hour: 0} {
		object := reports.Decode(t, trivy.Vulnerabilities(), newWebReport([]any{}, builder.Lifetime(annotated)))
		g.Expect(readReport(trivy.Vulnerabilities(), object)).To(HaveField("Lifetime", want))
	}
	ofCluster := newWebReport([]any{}, builder.Lifetime(time.Hour), builder.ClusterScoped)
	g.Expect(readReport(trivy.ClusterVulnerabilities(), ofCluster)).To(HaveField("Lifetime", BeZero()))
	audit := builder.Report("ConfigAuditReport", "team-a", "Service", "web", map[string]any{"checks": []any{}})
	builder.Lifetime(time.Hour)(audit)
	g.Expect(readReport(trivy.ConfigAudits(), audit)).To(HaveField("Lifetime", BeZero()))
}

func TestARatingFromAScoreIsMarked(t *testing.T) {
	for severity, want := range map[string]bool{"UNKNOWN": true, "HIGH": false} {
		object := newWebReport([]any{map[string]any{"vulnerabilityID": "CVE-2026-1", "severity": severity, "score": 8.1}})
		NewWithT(t).Expect(readReport(trivy.Vulnerabilities(), object)).
			To(HaveField("Entries", ConsistOf(findings.Entry{ID: "CVE-2026-1", Rank: findings.High, IsScored: want})))
	}
}
