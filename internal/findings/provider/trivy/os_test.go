// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/builder"
)

func TestReportsOnSystemsWithoutVulnerabilityDataAreMarked(t *testing.T) {
	for family, want := range map[string]bool{"fedora": true, "centos-stream": true, "centos": false, "": false} {
		object := builder.VulnerabilityReport("shop", "StatefulSet", "db", "app", []any{})
		object.Object["report"].(map[string]any)["os"] = map[string]any{"family": family}
		reports, _ := vulnerability.readReport(object)
		NewWithT(t).Expect(reports).To(HaveExactElements(HaveField("IsOSUnsupported", want)), family)
	}
}
