// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package compliance reads the results of the Compliance Operator's scans without importing the operator's Go types.
package compliance

import (
	"cmp"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

const (
	labelScan = "compliance.openshift.io/scan-name"
	// rulePrefix starts the ID of each OpenSCAP rule. The operator omits it from the rule's name.
	rulePrefix = "xccdf_org.ssgproject.content_rule_"
)

var (
	version    = schema.GroupVersion{Group: "compliance.openshift.io", Version: "v1alpha1"}
	resultKind = version.WithKind("ComplianceCheckResult")
	scanKind   = version.WithKind("ComplianceScan")

	ranks = map[string]findings.Rank{"high": findings.High, "medium": findings.Medium, "low": findings.Low, "info": findings.Low}
)

// CheckResults returns the report type for the "compliance" provider. The subject is a ComplianceScan, and each entry is a failed check.
func CheckResults() findings.ReportType {
	return findings.ReportType{
		Provider: "compliance", Class: findings.ClassCheck, Kind: resultKind, CRD: "compliancecheckresults." + version.Group,
		Install: "install the Compliance Operator from the OpenShift catalog or https://github.com/ComplianceAsCode/compliance-operator",
		One:     "failed check", Many: "failed checks", IsCombined: true, Scan: &findings.ScanType{Kind: scanKind, IsRunning: isRunning},
		// The warnings, instructions and error annotation are not read, because they can quote the configuration that was checked.
		Fields:  []string{"id", "status", "severity", "description"},
		Compact: packed.Transform(resultKind, compact), Subjects: subjects, Translate: translate,
	}
}

// isRunning reports whether a scan is in a phase that writes results. The CEL scanner writes them while it is running.
func isRunning(scan *unstructured.Unstructured) bool {
	phase, _, _ := unstructured.NestedString(scan.Object, "status", "phase")
	return phase == "RUNNING" || phase == "AGGREGATING"
}

// compact encodes a result as a header and at most one entry. The header holds the scan's name, the reason and detail of a Drop, and the
// ID of a check that passed.
func compact(result *unstructured.Unstructured) string {
	scan := result.GetLabels()[labelScan]
	if owner := metav1.GetControllerOfNoCopy(result); owner != nil && owner.Kind == scanKind.Kind {
		scan = cmp.Or(scan, owner.Name)
	}
	if !findings.ValidObject(scanKind.Kind, scan) {
		return packed.Header("", findings.DropNoResourceName,
			"the result does not identify its scan: expected the "+labelScan+" label or a controller owner reference", "")
	}
	item := packed.NewItem(result.Object)
	title, _, _ := strings.Cut(strings.TrimSpace(item.Hint("description")), "\n")
	entry := findings.Entry{ID: ruleName(item.Required("id")), Rank: ranks[item.Text("severity")], Message: packed.Clean(title)}
	status := item.Required("status")
	if item.Problem() != "" {
		return packed.Header(scan, findings.DropMalformed, item.Problem(), "")
	}
	switch status {
	case "PASS", "NOT-APPLICABLE":
		return packed.Header(scan, "", "", entry.ID)
	case "MANUAL", "INFO": // without a subject, the result neither reports a problem nor proves that an earlier failure was fixed
		return packed.Header("", "", "", "")
	case "FAIL":
	case "INCONSISTENT":
		entry.Message = packed.Clean("The nodes have different results: " + title)
	case "ERROR":
		entry.Rank, entry.IsError = findings.Unknown, true
	default:
		return packed.Header(scan, findings.DropMalformed, fmt.Sprintf("status has the unknown value %.32q", status), "")
	}
	return packed.Header(scan, "", "", "") + packed.Line(entry)
}

// ruleName returns the name that the operator uses for a rule, such as "no-direct-root-logins".
func ruleName(id string) string {
	return strings.ToLower(strings.ReplaceAll(cmp.Or(strings.TrimPrefix(id, rulePrefix), id), "_", "-"))
}

// read returns the scan and the verdict of a full or compacted result.
func read(result *unstructured.Unstructured) (scan string, report findings.Report, err error) {
	text, isCompacted := packed.Text(result)
	if !isCompacted && result.GroupVersionKind() == resultKind {
		text = compact(result)
	}
	header, lines, isValid := packed.ReadHeader(text, 4)
	entries, isComplete := packed.Entries(lines)
	switch {
	case !isValid || !isComplete:
		return "", report, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: "the resource is not a " + resultKind.Kind}
	case header[1] != "":
		return header[0], report, &findings.Drop{Reason: header[1], Count: 1, Detail: header[2]}
	case header[3] != "":
		report.Passed = []string{header[3]}
	}
	report.Entries = entries
	return header[0], report, nil
}

func subjects(result *unstructured.Unstructured) ([]findings.Subject, error) {
	scan, _, err := read(result)
	if scan == "" {
		return nil, err
	}
	return []findings.Subject{{Namespace: result.GetNamespace(), Kind: scanKind.Kind, Name: scan}}, err
}

func translate(result *unstructured.Unstructured, subject findings.Subject) (findings.Report, error) {
	_, report, err := read(result)
	if err != nil {
		return findings.Report{}, err
	}
	report.Subject, report.Name = subject, result.GetName()
	return report, nil
}
