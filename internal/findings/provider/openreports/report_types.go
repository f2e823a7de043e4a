// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package openreports reads reports in the format shared by policy engines and scanners. It supports Report (openreports.io) and its
// predecessor, PolicyReport (wgpolicyk8s.io).
package openreports

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
)

// Reports returns the report type for the "openreports" provider. Each entry is a rule that failed for a workload or another resource.
func Reports() findings.ReportType {
	return newReportType("openreports", schema.GroupVersionKind{Group: "openreports.io", Version: "v1alpha1", Kind: "Report"}, "reports",
		"install a tool that writes Reports, such as Kyverno with --openreportsEnabled (https://openreports.io)")
}

// PolicyReports returns the report type for the "policyreport" provider. PolicyReport is the predecessor of Report.
func PolicyReports() findings.ReportType {
	return newReportType("policyreport", schema.GroupVersionKind{Group: "wgpolicyk8s.io", Version: "v1alpha2", Kind: "PolicyReport"}, "policyreports",
		"install a tool that writes PolicyReports, such as Kyverno (https://kyverno.io)")
}

// ClusterReports returns the report type for ClusterReports, which have the format of Reports.
func ClusterReports() findings.ReportType { return newClusterReportType(Reports()) }

// ClusterPolicyReports returns the report type for ClusterPolicyReports, which have the format of PolicyReports.
func ClusterPolicyReports() findings.ReportType { return newClusterReportType(PolicyReports()) }

func newClusterReportType(parent findings.ReportType) findings.ReportType {
	kind := parent.Kind.GroupVersion().WithKind("Cluster" + parent.Kind.Kind)
	reportType := newReportType(parent.Provider+"/cluster", kind, strings.ToLower(kind.Kind)+"s", parent.Install)
	reportType.Parent = parent.Provider
	return reportType
}

func newReportType(provider string, kind schema.GroupVersionKind, plural, install string) findings.ReportType {
	return findings.ReportType{
		Provider: provider, Kind: kind, CRD: plural + "." + kind.Group, Install: install,
		One: "failed rule", Many: "failed rules", Class: findings.ClassCheck, IsCombined: true, ListMessages: listMessages,
		Fields: fields, Read: func(report *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
			if report.GroupVersionKind() != kind { // any object would pass as a report without results
				return nil, findings.NewDrop(findings.DropMalformed, "the object is not a "+kind.Kind)
			}
			return read(report)
		},
	}
}

// fields lists the paths that the read function needs in addition to the metadata.
var fields = []string{
	"source", "scope.kind", "scope.name", "scope.namespace",
	"results.source", "results.policy", "results.rule", "results.severity", "results.result", "results.message",
	"results.properties.exceptions", "results.properties.exception",
	"results.resources.kind", "results.resources.name", "results.resources.namespace",
}
