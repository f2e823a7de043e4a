// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestOnlyAReportAboutChecksNamesItsSetOfChecks(t *testing.T) {
	object := &unstructured.Unstructured{Object: map[string]any{"report": map[string]any{"checks": []any{}, "vulnerabilities": []any{}}}}
	object.SetLabels(map[string]string{labelKind: "Role", labelName: "reader", "plugin-config-hash": "9f85fb657"})

	checks, _ := failedCheck.readReport(object)
	NewWithT(t).Expect(checks).To(HaveExactElements(HaveField("CheckSet", "9f85fb657")))

	vulnerabilities, _ := vulnerability.readReport(object)
	NewWithT(t).Expect(vulnerabilities).To(HaveExactElements(HaveField("CheckSet", "")))
}
