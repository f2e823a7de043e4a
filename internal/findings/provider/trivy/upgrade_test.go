// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"maps"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestThePackageURLSetsTheEcosystemAndNothingElse(t *testing.T) {
	without := builder.Vulnerability("CVE-2026-1", "zlib", "HIGH")
	fingerprint := computeFingerprint(t, newWebReport([]any{without}))
	for purl, want := range map[any]findings.Ecosystem{
		"pkg:apk/alpine/zlib@1.3.1-r1?arch=x86_64": findings.EcosystemAPK, "pkg:swift/example.com/zlib@1": findings.EcosystemSwift,
		"PKG://NPM/%40scope/zlib@1.0.0": findings.EcosystemNPM, "pkg:conda/zlib@1": findings.EcosystemUnknown,
		"pkg:deb": findings.EcosystemUnknown, "https://npm/zlib": findings.EcosystemUnknown, int64(1): findings.EcosystemUnknown,
	} {
		g, with := NewWithT(t), maps.Clone(without)
		with["packagePURL"] = purl
		object := newWebReport([]any{without, with, without})
		report, err := readReport(trivy.Vulnerabilities(), object)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(report.Entries).To(ConsistOf(HaveField("Ecosystem", want)), "%v", purl)
		g.Expect(computeFingerprint(t, object)).To(Equal(fingerprint))
	}
}

func TestTheOSIsNamedOnlyAfterItsEndOfLife(t *testing.T) {
	g, entries := NewWithT(t), builder.Vulnerabilities(1, "HIGH")
	for want, os := range map[string]map[string]any{
		"": {"family": "debian", "name": "12.5"}, "debian 9.13": {"family": "debian", "name": "9.13", "eosl": true}, "unknown": {"eosl": true},
	} {
		object := newWebReport(entries, setField(os, "report", "os"))
		g.Expect(readReport(trivy.Vulnerabilities(), object)).To(HaveField("EndOfLifeOS", want))
		g.Expect(computeFingerprint(t, object)).To(Equal(computeFingerprint(t, newWebReport(entries))))
	}
}
