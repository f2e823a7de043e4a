// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package builder

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const complianceVersion = "compliance.openshift.io/v1alpha1"

// ComplianceScan returns a Compliance Operator scan in the given phase, such as "AGGREGATING" or "DONE".
func ComplianceScan(namespace, name, phase string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": complianceVersion, "kind": "ComplianceScan", "metadata": map[string]any{"namespace": namespace, "name": name},
		"status": map[string]any{"phase": phase},
	}}
}

// CheckResult returns a scan's ComplianceCheckResult for one rule. The status is uppercase, and the severity is lowercase.
func CheckResult(namespace, scan, rule, status, severity string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": complianceVersion, "kind": "ComplianceCheckResult",
		"metadata": map[string]any{
			"namespace": namespace, "name": scan + "-" + rule, "labels": map[string]any{"compliance.openshift.io/scan-name": scan},
		},
		"id":     "xccdf_org.ssgproject.content_rule_" + strings.ReplaceAll(rule, "-", "_"),
		"status": status, "severity": severity, "description": "Title of " + rule + "\nThe rest of the description.",
	}}
}
