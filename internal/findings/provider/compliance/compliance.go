// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package compliance reads the results of the Compliance Operator's scans without importing the operator's Go types.
package compliance

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
)

const (
	labelScan          = "compliance.openshift.io/scan-name"
	annotationScanTime = "compliance.openshift.io/last-scanned-timestamp"
	// labelRemediation marks a result for which the operator has created a ComplianceRemediation with the same name.
	labelRemediation = "compliance.openshift.io/automated-remediation"
	// rulePrefix starts the ID of each OpenSCAP rule. The operator omits it from the rule's name.
	rulePrefix = "xccdf_org.ssgproject.content_rule_"
)

var (
	version    = schema.GroupVersion{Group: "compliance.openshift.io", Version: "v1alpha1"}
	resultKind = version.WithKind("ComplianceCheckResult")
	scanKind   = version.WithKind("ComplianceScan")
)

// CheckResults returns the report type for the "compliance" provider. The subject is a ComplianceScan, and each entry is a failed check.
func CheckResults() findings.ReportType {
	return findings.ReportType{
		Provider: "compliance", Class: findings.ClassCheck, Kind: resultKind, CRD: "compliancecheckresults." + version.Group,
		Install: "install the Compliance Operator from the OpenShift catalog or https://github.com/ComplianceAsCode/compliance-operator",
		One:     "failed check", Many: "failed checks", IsCombined: true, Scan: &findings.ScanType{Kind: scanKind, Label: labelScan, IsRunning: isRunning},
		OLMPackage: "compliance-operator", OLMVersions: ">=1.0.0",
		// The warnings, instructions and error annotation are not read, because they can quote the configuration that was checked.
		Fields: []string{"id", "status", "severity", "description"}, Read: read, Describe: describe,
	}
}

// isRunning reports whether a scan is in a phase that writes results. The CEL scanner writes them while it is running.
func isRunning(scan *unstructured.Unstructured) bool {
	phase, _, _ := unstructured.NestedString(scan.Object, "status", "phase")
	return phase == "RUNNING" || phase == "AGGREGATING"
}

// read implements findings.ReportType.Read. A result has at most one entry.
func read(result *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
	scan := result.GetLabels()[labelScan]
	if owner := metav1.GetControllerOfNoCopy(result); owner != nil && owner.Kind == scanKind.Kind {
		scan = cmp.Or(scan, owner.Name)
	}
	if !findings.ValidObject(scanKind.Kind, scan) {
		return nil, findings.NewDrop(findings.DropNoResourceName,
			"the result does not identify its scan: expected the "+labelScan+" label or a controller owner reference")
	}
	report := findings.Report{Subject: findings.Subject{Namespace: result.GetNamespace(), Kind: scanKind.Kind, Name: scan}, Name: result.GetName()}
	report.Updated, _ = time.Parse(time.RFC3339, result.GetAnnotations()[annotationScanTime])
	unusable := []findings.Report{findings.Unusable(report.Subject, report.Name)}
	item := untrusted.NewItem(result.Object)
	title, _, _ := strings.Cut(strings.TrimSpace(item.Hint("description")), "\n")
	entry := findings.Entry{ID: ruleName(item.Required("id")), Rank: findings.RankOfCheck(item.Text("severity")), Message: untrusted.Clean(title)}
	entry.Title = findings.Clean(title, findings.MaxTitleBytes)
	status := item.Required("status")
	if item.Problem() != "" {
		return unusable, findings.NewDrop(findings.DropMalformed, item.Problem())
	}
	switch status {
	case "PASS", "NOT-APPLICABLE":
		report.Entries, report.Passed = []findings.Entry{}, []string{entry.ID}
		return []findings.Report{report}, nil
	case "MANUAL", "INFO": // without a subject, the result neither reports a problem nor proves that an earlier failure was fixed
		return nil, nil
	case "FAIL":
	case "INCONSISTENT":
		entry.Message = untrusted.Clean("The nodes have different results: " + title)
	case "ERROR":
		entry.Rank, entry.IsError = findings.Unknown, true
	default:
		return unusable, findings.NewDrop(findings.DropMalformed, fmt.Sprintf("status has the unknown value %.32q", status))
	}
	report.Entries = []findings.Entry{entry}
	return []findings.Report{report}, nil
}

// describe implements findings.ReportType.Describe. A rule's description starts with its title, and goes on to the setting to make.
func describe(result *unstructured.Unstructured) iter.Seq[findings.Description] {
	item := untrusted.NewItem(result.Object)
	title, remediation, _ := strings.Cut(strings.TrimSpace(item.Hint("description")), "\n")
	if _, isAutomated := result.GetLabels()[labelRemediation]; isAutomated {
		remediation = fmt.Sprintf("Review the operator's ComplianceRemediation %s in namespace %s, and set its spec.apply to true.",
			result.GetName(), result.GetNamespace())
	}
	return slices.Values([]findings.Description{{ID: ruleName(item.Text("id")), Title: title, Remediation: remediation}})
}

// ruleName returns the name that the operator uses for a rule, such as "no-direct-root-logins".
func ruleName(id string) string {
	return strings.ToLower(strings.ReplaceAll(cmp.Or(strings.TrimPrefix(id, rulePrefix), id), "_", "-"))
}
