// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package compliance_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/compliance"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

var subject = findings.Subject{Namespace: "checks", Kind: "ComplianceScan", Name: "workers"}

func newResult(status, severity string) *unstructured.Unstructured {
	return builder.CheckResult(subject.Namespace, subject.Name, "audit-enabled", status, severity)
}

func TestStatusAndSeverityDetermineTheEntry(t *testing.T) {
	const id, title = "audit-enabled", "Title of audit-enabled"
	for _, test := range []struct {
		status, severity string
		want             []findings.Entry
	}{
		{"FAIL", "high", []findings.Entry{{Rank: findings.High, ID: id, Message: title, Title: title}}},
		{"FAIL", "High", []findings.Entry{{Rank: findings.High, ID: id, Message: title, Title: title}}},
		{"FAIL", "critical", []findings.Entry{{Rank: findings.Critical, ID: id, Message: title, Title: title}}},
		{"FAIL", "medium", []findings.Entry{{Rank: findings.Medium, ID: id, Message: title, Title: title}}},
		{"FAIL", "low", []findings.Entry{{Rank: findings.Low, ID: id, Message: title, Title: title}}},
		{"FAIL", "info", []findings.Entry{{Rank: findings.Low, ID: id, Message: title, Title: title}}},
		{"FAIL", "unknown", []findings.Entry{{ID: id, Message: title, Title: title}}},
		{"INCONSISTENT", "high", []findings.Entry{{Rank: findings.High, ID: id, Message: "The nodes have different results: " + title, Title: title}}},
		{"ERROR", "high", []findings.Entry{{ID: id, Message: title, Title: title, IsError: true}}},
	} {
		NewWithT(t).Expect(reports.Read(compliance.CheckResults(), newResult(test.status, test.severity))).To(
			Equal([]findings.Report{{Subject: subject, Name: "workers-audit-enabled", Entries: test.want}}), "%s %s", test.status, test.severity)
	}
}

func TestPassingResultsNameTheirCheck(t *testing.T) {
	for _, status := range []string{"PASS", "NOT-APPLICABLE"} {
		NewWithT(t).Expect(reports.Read(compliance.CheckResults(), newResult(status, "high"))).To(Equal([]findings.Report{
			{Subject: subject, Name: "workers-audit-enabled", Entries: []findings.Entry{}, Passed: []string{"audit-enabled"}},
		}), status)
	}
}

func TestResultsWithoutAVerdictProveNothing(t *testing.T) {
	for _, status := range []string{"MANUAL", "INFO"} {
		NewWithT(t).Expect(reports.Read(compliance.CheckResults(), newResult(status, "high"))).To(BeEmpty(), status)
	}
}

func TestOwnerIdentifiesTheScanIfTheLabelIsMissing(t *testing.T) {
	g, result := NewWithT(t), newResult("FAIL", "high")
	result.SetLabels(nil)
	_, err := reports.Subjects(compliance.CheckResults(), result)
	g.Expect(err).To(HaveField("Reason", findings.DropNoResourceName))

	result.SetOwnerReferences([]metav1.OwnerReference{{Kind: subject.Kind, Name: subject.Name, Controller: new(true)}})
	g.Expect(reports.Subjects(compliance.CheckResults(), result)).To(ConsistOf(subject))
}

func TestInvalidResultKeepsItsSubjectAndNamesTheField(t *testing.T) {
	for field, value := range map[string]any{"id": "", "status": "SKIPPED", "severity": int64(3)} {
		g, result := NewWithT(t), newResult("PASS", "high")
		result.Object[field] = value
		subjects, err := reports.Subjects(compliance.CheckResults(), result)
		g.Expect(subjects).To(ConsistOf(subject))
		g.Expect(err).To(And(HaveField("Reason", findings.DropMalformed), HaveField("Detail", HavePrefix(field))))
		usable, _ := reports.Read(compliance.CheckResults(), result)
		g.Expect(usable).To(BeEmpty())
	}
}

func TestScanIsRunningWhileItWritesResults(t *testing.T) {
	for phase, want := range map[string]bool{"": false, "PENDING": false, "RUNNING": true, "AGGREGATING": true, "DONE": false} {
		NewWithT(t).Expect(compliance.CheckResults().Scan.IsRunning(builder.ComplianceScan("checks", "workers", phase))).To(Equal(want), phase)
	}
}
