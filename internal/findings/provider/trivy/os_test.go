// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/builder"
)

func TestReportsOnSystemsWithoutVulnerabilityDataAreMarked(t *testing.T) {
	library := map[string]any{"vulnerabilityID": "CVE-1", "resource": "stdlib", "packagePURL": "pkg:golang/stdlib@1.22.0"}
	system := map[string]any{"vulnerabilityID": "CVE-2", "resource": "zlib", "packagePURL": "pkg:rpm/redhat/zlib@1.3"}

	for _, test := range []struct {
		family, release, major string
		lacksData              bool
	}{
		{"fedora", "42", "42", true},
		{"centos-stream", "9", "9", true},
		{"coreos", "4.19", "4", true},
		{"none", "", "", true},
		{"redhat", "10.1", "10", true},
		{"redhat", "11", "11", true},
		{"oracle", "10.1", "10", true},
		{"debian", "forky/sid", "forky/sid", true},
		{"redhat", "9.6", "9", false},
		{"redhat", "", "", false},
		{"oracle", "9.6", "9", false},
		{"debian", "13.1", "13", false},
		{"centos", "7.9.2009", "7", false},
		{"", "", "", false},
	} {
		t.Run(test.family+" "+test.release, func(t *testing.T) {
			expectReport := func(isUnsupported bool, entries ...any) {
				object := builder.VulnerabilityReport("shop", "StatefulSet", "db", "app", append([]any{}, entries...))
				object.Object["report"].(map[string]any)["os"] = map[string]any{"family": test.family, "name": test.release}
				reports, _ := vulnerability.readReport(object)

				want := And(HaveField("IsOSUnsupported", isUnsupported), HaveField("OSMajor", test.major))
				NewWithT(t).Expect(reports).To(HaveExactElements(want), "with %d entries", len(entries))
			}

			expectReport(test.lacksData)
			expectReport(test.lacksData, library)
			expectReport(false, library, system)
		})
	}
}
