// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"iter"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
)

func describeVulnerabilities(report *unstructured.Unstructured) iter.Seq[findings.Description] {
	return func(yield func(findings.Description) bool) {
		digest, _, _ := unstructured.NestedString(report.Object, "report", "artifact", "digest")
		value, _, _ := unstructured.NestedFieldNoCopy(report.Object, "report", "vulnerabilities")
		items, _ := value.([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			text := func(name string) string {
				value, _ := fields[name].(string)
				return value
			}
			score, _, _ := unstructured.NestedNumberAsFloat64(fields, "score")
			if !yield(findings.Description{
				ID: text("vulnerabilityID"), Title: text("title"), Score: score, Digest: digest, Package: text("resource"),
				Installed: text("installedVersion"), PackageURL: text("packagePURL"),
			}) {
				return
			}
		}
	}
}

// describeChecks omits the messages, which can quote a secret. The title and the remediation belong to the check itself.
func describeChecks(report *unstructured.Unstructured) iter.Seq[findings.Description] {
	return func(yield func(findings.Description) bool) {
		value, _, _ := unstructured.NestedFieldNoCopy(report.Object, "report", "checks")
		items, _ := value.([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			check := untrusted.NewItem(fields)
			if !yield(findings.Description{ID: check.Text("checkID"), Title: check.Hint("title"), Remediation: check.Hint("remediation")}) {
				return
			}
		}
	}
}

// listCheckMessages implements findings.ReportType.ListMessages. A check has an item or a message for each container that fails it.
func listCheckMessages(report *unstructured.Unstructured) []findings.Message {
	subject, _ := readSubject(report)
	value, _, _ := unstructured.NestedFieldNoCopy(report.Object, "report", "checks")
	items, _ := value.([]any)

	var messages []findings.Message
	for _, item := range items {
		fields, _ := item.(map[string]any)
		check := untrusted.NewItem(fields)
		id := check.Text("checkID")
		if check.Flag("success") || QuotesSecrets(id) {
			continue
		}

		for _, message := range check.List("messages") {
			text, _ := message.(string)
			messages = append(messages, findings.Message{Subject: subject, ID: id, Text: text})
		}
	}
	return messages
}
