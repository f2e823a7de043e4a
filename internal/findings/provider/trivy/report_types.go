// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package trivy reads Trivy Operator reports without importing the operator's Go types. It decodes only the fields that Candor uses.
package trivy

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
)

// installHint names the vendor because OpenShift's catalog contains a different product with a similar name.
const installHint = "install Aqua Security's Trivy Operator from https://github.com/aquasecurity/trivy-operator " +
	"(community-trivy-operator in the OpenShift catalog is a separate project)"

// The sources of the results that trivy-operator-polr-adapter copies from each type of report to a PolicyReport or Report.
const (
	sourceVulnerability   = "Trivy Vulnerability"
	sourceConfigAudit     = "Trivy ConfigAudit"
	sourceRBACAssessment  = "Trivy RbacAssessment"
	sourceExposedSecrets  = "Trivy ExposedSecrets"
	sourceInfraAssessment = "Trivy InfraAssessment"
)

// Vulnerabilities returns the report type for the "trivy" provider. Each entry is a vulnerability in a package. Each container in a
// workload has its own report.
func Vulnerabilities() findings.ReportType {
	reportType := newReportType("trivy", findings.ClassVulnerability, "VulnerabilityReport", "vulnerabilityreports", sourceVulnerability,
		"vulnerability", "vulnerabilities", vulnerability)
	reportType.Scanner = &findings.Scanner{
		Name: "Trivy Operator", LogCommand: "kubectl -n trivy-system logs deployment/trivy-operator", IsOwnJob: scanJob.MatchString,
		Filters:     []string{"trivy.severity", "trivy.ignoreUnfixed"},
		Annotations: []string{"trivy-operator.aquasecurity.github.io/skip-dirs", "trivy-operator.aquasecurity.github.io/skip-files"},
	}
	return reportType
}

// ConfigAudits returns the report type for the "trivy/config" provider. Each entry is a failed configuration check on a workload or another
// resource.
func ConfigAudits() findings.ReportType {
	return newReportType("trivy/config", findings.ClassCheck, "ConfigAuditReport", "configauditreports", sourceConfigAudit,
		"failed check", "failed checks", failedCheck)
}

// RBACAssessments returns the report type for the "trivy/rbac" provider. Each entry is a failed check on a Role.
func RBACAssessments() findings.ReportType {
	return newReportType("trivy/rbac", findings.ClassCheck, "RbacAssessmentReport", "rbacassessmentreports", sourceRBACAssessment,
		"failed check", "failed checks", failedCheck)
}

// ExposedSecrets returns the report type for the "trivy/secrets" provider. Each entry is a secret found in a container image. Candor reads
// a secret's location and type, but never its value.
func ExposedSecrets() findings.ReportType {
	return newReportType("trivy/secrets", findings.ClassSecret, "ExposedSecretReport", "exposedsecretreports", sourceExposedSecrets,
		"exposed secret", "exposed secrets", exposedSecret)
}

// InfraAssessments returns the report type for the "trivy/infra" provider. Each entry is a failed check on a pod of the control plane.
func InfraAssessments() findings.ReportType {
	return newReportType("trivy/infra", findings.ClassCheck, "InfraAssessmentReport", "infraassessmentreports", sourceInfraAssessment,
		"failed check", "failed checks", failedCheck)
}

// ClusterVulnerabilities returns the report type for the vulnerabilities in the components of Kubernetes.
func ClusterVulnerabilities() findings.ReportType {
	return newClusterReportType("trivy/cluster", Vulnerabilities(), vulnerability)
}

// ClusterConfigAudits returns the report type for the failed checks on cluster-scoped resources, such as PersistentVolumes.
func ClusterConfigAudits() findings.ReportType {
	return newClusterReportType("trivy/cluster-config", ConfigAudits(), failedCheck)
}

// ClusterRBACAssessments returns the report type for the failed checks on ClusterRoles and ClusterRoleBindings.
func ClusterRBACAssessments() findings.ReportType {
	return newClusterReportType("trivy/cluster-rbac", RBACAssessments(), failedCheck)
}

// ClusterInfraAssessments returns the report type for the failed checks on Nodes.
func ClusterInfraAssessments() findings.ReportType {
	return newClusterReportType("trivy/cluster-infra", InfraAssessments(), failedCheck)
}

func newClusterReportType(provider string, parent findings.ReportType, entry entryReader) findings.ReportType {
	kind := "Cluster" + parent.Kind.Kind
	reportType := newReportType(provider, parent.Class, kind, strings.ToLower(kind)+"s", "", parent.One, parent.Many, entry)
	reportType.Parent = parent.Provider
	return reportType
}

func newReportType(provider string, class findings.Class, kind, plural, copySource, one, many string, entry entryReader) findings.ReportType {
	gvk := schema.GroupVersionKind{Group: "aquasecurity.github.io", Version: "v1alpha1", Kind: kind}
	reportType := findings.ReportType{
		Provider: provider, Class: class, Kind: gvk, CRD: plural + "." + gvk.Group, Install: installHint, One: one, Many: many,
		CopySource: copySource, Fields: entry.paths(), Read: entry.readReport,
		OLMPackage: "trivy-operator", OLMVersions: ">=0.32.0 <1.0.0", // 2.x is a different product with the same name
	}
	if class == findings.ClassVulnerability { // checks name their workload, and the list of secrets must not be copied
		reportType.List = "report." + entry.list
		reportType.Describe = describeVulnerabilities
	}
	if class == findings.ClassCheck {
		reportType.Describe = describeChecks
		reportType.ListMessages = listCheckMessages
	}
	return reportType
}
