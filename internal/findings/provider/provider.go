// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package provider lists the sources of Findings. Each subpackage reads the reports of one tool or format.
//
// No provider imports its tool's Go types, so Candor and the tool can be released independently.
package provider

import (
	"cmp"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/compliance"
	"github.com/candor-dev/candor/internal/findings/provider/fleet"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/internal/findings/provider/rhacs"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/provider/unscanned"
)

var reportTypes = findings.ReportTypes{
	trivy.Vulnerabilities(), trivy.ConfigAudits(), trivy.RBACAssessments(), trivy.ExposedSecrets(), trivy.InfraAssessments(),
	openreports.Reports(), openreports.PolicyReports(), fleet.Pipelines(), compliance.CheckResults(), rhacs.Vulnerabilities(),
	unscanned.Containers(),
	trivy.ClusterVulnerabilities(), trivy.ClusterConfigAudits(), trivy.ClusterRBACAssessments(), trivy.ClusterInfraAssessments(),
	openreports.ClusterReports(), openreports.ClusterPolicyReports(),
}

var scanners = slices.DeleteFunc(ReportTypes(), func(t findings.ReportType) bool { return t.Scanner == nil }).Providers()

var otherFormats = map[string]string{"openreports": "policyreport", "policyreport": "openreports"}

// ReportTypes returns the types of reports that Candor reads.
func ReportTypes() findings.ReportTypes { return slices.Clone(reportTypes) }

// ClassOf returns the class of a provider's entries, or an empty Class if the provider is unknown.
func ClassOf(name string) findings.Class {
	if name == findings.ProviderWebhook {
		return findings.ClassEvent
	}
	reportType, _ := reportTypes.ByProvider(name)
	return reportType.Class
}

// IsClusterScoped reports whether a provider's Findings are about resources that have no namespace.
func IsClusterScoped(name string) bool {
	reportType, _ := reportTypes.ByProvider(name)
	return reportType.IsClusterScoped()
}

// SelectedBy returns the value in spec.providers that selects a provider's reports.
func SelectedBy(name string) string {
	reportType, _ := reportTypes.ByProvider(name)
	return cmp.Or(reportType.Parent, name)
}

// OtherFormat returns the provider that reads the same tools' results in another format, or an empty string. A tool writes one of the two.
func OtherFormat(name string) string { return otherFormats[name] }

// Scanners returns the providers that can scan an image that is not running, in the order of preference.
func Scanners() []string { return slices.Clone(scanners) }

// ScannerAmong returns the provider that scans the candidates of a policy with the given spec.providers, or an empty string.
func ScannerAmong(selected []string) string {
	for _, name := range scanners {
		if slices.Contains(selected, name) {
			return name
		}
	}
	return ""
}

// ScannerOf returns a provider's scanner. The result is zero unless the provider is one of the Scanners.
func ScannerOf(name string) findings.Scanner {
	if reportType, _ := reportTypes.ByProvider(name); reportType.Scanner != nil {
		return *reportType.Scanner
	}
	return findings.Scanner{}
}
