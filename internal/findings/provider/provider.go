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
