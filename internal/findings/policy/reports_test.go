// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestTheStateOfAProvidersReports(t *testing.T) {
	const day = 24 * time.Hour
	type reports = []*unstructured.Unstructured
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	scan := func(severity string, age time.Duration, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
		change = append(change, builder.UpdatedAt(now.Add(-age)))
		return builder.VulnerabilityReport("shop", "StatefulSet", age.String(), "app", builder.Vulnerabilities(1, severity), change...)
	}
	rule := func(source, outcome, severity string) *unstructured.Unstructured {
		results := []any{builder.Result(source, "limits", "", outcome, severity, builder.Object("shop", "Deployment", "web"))}
		return builder.PolicyReport("shop", "web", results)
	}
	audit := builder.CheckReport("ConfigAuditReport", "shop", "Service", "web", []any{}, builder.UpdatedAt(now.Add(-100*day)))
	compliance := &unstructured.Unstructured{Object: map[string]any{"id": "rule", "status": "PASS"}}
	compliance.SetLabels(map[string]string{"compliance.openshift.io/scan-name": "cis"})
	compliance.SetAnnotations(map[string]string{"compliance.openshift.io/last-scanned-timestamp": now.Add(-8 * day).Format(time.RFC3339)})
	exploited := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
		Source: candorv1alpha1.Source{Provider: "trivy"}, Severity: "LOW", Observed: candorv1alpha1.OutcomeStillPresent,
		Evidence: &candorv1alpha1.Evidence{Exploited: make([]candorv1alpha1.ExploitedVulnerability, 1)},
	}}
	for name, test := range map[string]struct {
		provider string
		reports  reports
		findings []*candorv1alpha1.Finding
		want     candorv1alpha1.ReportsState
	}{
		"no report":              {"trivy", nil, nil, "None"},
		"a slow rescan":          {"trivy", nil, []*candorv1alpha1.Finding{exploited}, "Outdated"},
		"only Candor's own":      {"policyreport", reports{rule(openreports.OwnSource, "fail", "high")}, nil, "None"},
		"a recent scan":          {"trivy", reports{scan("HIGH", 7*day)}, nil, "Current"},
		"an old scan":            {"trivy", reports{scan("HIGH", 8*day)}, nil, "Outdated"},
		"an expired scan":        {"trivy", reports{scan("HIGH", 2*day, builder.Lifetime(day))}, nil, "Outdated"},
		"one of two is old":      {"trivy", reports{scan("HIGH", day), scan("HIGH", 8*day)}, nil, "PartlyOutdated"},
		"an old compliance scan": {"compliance", reports{compliance}, nil, "Outdated"},
		"an unchanged resource":  {"trivy/config", reports{audit}, nil, "Current"},
		"all rules pass":         {"policyreport", reports{rule("kyverno", "pass", "medium")}, nil, "Current"},
		"all rules are medium":   {"policyreport", reports{rule("kyverno", "fail", "medium")}, nil, "BelowMinSeverity"},
		"a selected exploit":     {"trivy", reports{scan("LOW", day)}, []*candorv1alpha1.Finding{exploited}, "Current"},
	} {
		p := &candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{ExploitedMinSeverity: "LOW"}}
		reportType, _ := reportTypes.ByProvider(test.provider)
		var survey Survey
		for _, report := range test.reports {
			survey.Add(reportType, pool.New(1<<20).Add(reportType, report), now)
		}
		NewWithT(t).Expect(survey.State(p, test.provider, test.findings)).To(Equal(test.want), name)
	}
}
