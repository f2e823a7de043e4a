// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package publishing

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/test/support/reports"
)

func newFinding(name string, severity candorv1alpha1.Severity, change ...func(*candorv1alpha1.Finding)) candorv1alpha1.Finding {
	f := candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name},
		Spec: candorv1alpha1.FindingSpec{
			Source:  candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: "web", Container: "nginx"},
			Summary: "1 HIGH vulnerability",
		},
		Status: candorv1alpha1.FindingStatus{
			Severity: severity, VerificationOutcome: candorv1alpha1.OutcomeStillPresent, LastChangeTime: metav1.NewTime(time.Unix(1796040000, 0)),
		},
	}
	for _, c := range change {
		c(&f)
	}
	return f
}

func markUrgent(f *candorv1alpha1.Finding) {
	f.Status.DueTime = metav1.NewTime(time.Date(2026, 12, 31, 12, 0, 0, 0, time.UTC))
	f.Spec.Evidence = &candorv1alpha1.Evidence{ExploitedTotal: 18, Exploited: []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-1"}, {ID: "CVE-2"}}}
}

func markSuppressed(f *candorv1alpha1.Finding) {
	f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue}}
}

func withProvider(provider string) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) { f.Spec.Source.Provider = provider }
}

func TestAReportContainsTheOpenFindings(t *testing.T) {
	g := NewWithT(t)
	report := BuildReport("team-a", []candorv1alpha1.Finding{
		newFinding("b", "HIGH", markUrgent), newFinding("c", "HIGH", markSuppressed), newFinding("a", "CRITICAL"),
		newFinding("resolved", "HIGH", func(f *candorv1alpha1.Finding) { f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved }),
		newFinding("kyverno", "HIGH", withProvider("openreports")), newFinding("old-kyverno", "HIGH", withProvider("policyreport")),
	})
	g.Expect(report.Object["summary"]).To(HaveKeyWithValue("fail", int64(2)))
	g.Expect(report.Object["summary"]).To(HaveKeyWithValue("skip", int64(1)))
	results := report.Object["results"].([]any)
	g.Expect(results).To(HaveExactElements(HaveKeyWithValue("rule", "a"), HaveKeyWithValue("rule", "b"), HaveKeyWithValue("rule", "c")))
	g.Expect(results[1]).To(Equal(map[string]any{
		"source": "candor", "category": "Findings", "policy": "trivy", "rule": "b", "severity": "high", "result": "fail",
		"message":   "1 HIGH vulnerability",
		"timestamp": map[string]any{"seconds": int64(1796040000), "nanos": int64(0)},
		"resources": []any{map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "namespace": "team-a"}},
		"properties": map[string]any{
			"container": "nginx", "resultID": "b/HIGH/0", "due": "2026-12-31", "exploited": "CVE-1, CVE-2", "exploitedTotal": "18",
		},
	}))
	_, err := reports.Read(openreports.Reports(), report)
	g.Expect(err).To(HaveField("Reason", findings.DropOwnReport), "Candor ignores its own Report")
}

func TestANamespaceWithoutOpenFindingsHasNoReport(t *testing.T) {
	NewWithT(t).Expect(BuildReport("team-a", []candorv1alpha1.Finding{newFinding("kyverno", "HIGH", withProvider("openreports"))})).To(BeNil())
}

func TestAReportForALargeNamespaceListsTheMostSevereFindings(t *testing.T) {
	g := NewWithT(t)
	var findings []candorv1alpha1.Finding
	for i := range 2000 {
		f := newFinding(fmt.Sprintf("%s-%04d", strings.Repeat("w", 58), i), "HIGH")
		f.Spec.Summary, f.Spec.Source.Name, f.Spec.Source.Container = strings.Repeat("\x01", 1024), strings.Repeat("w", 253), strings.Repeat("c", 63)
		findings = append(findings, f)
	}
	findings = append(findings, newFinding("a", "CRITICAL"))
	report := BuildReport("team-a", findings)
	g.Expect(report.Object["results"]).To(And(HaveLen(500), ContainElement(HaveKeyWithValue("rule", "a"))))
	g.Expect(report.Object["summary"]).To(HaveKeyWithValue("fail", int64(2001)))
	text, err := json.Marshal(report.Object)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(len(text)).To(BeNumerically("<", 1<<20), "the API server accepts 1.5 MiB")
}
