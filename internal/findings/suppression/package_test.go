// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestForEntries_AcceptsThePackageNamesOfOtherTools(t *testing.T) {
	entry := func(ecosystem findings.Ecosystem, name, version string) findings.Entry {
		return findings.Entry{ID: "CVE-2031-0001", Package: name, Installed: version, Ecosystem: ecosystem}
	}
	jar, python := entry(findings.EcosystemMaven, "org.example:codec", "2.1"), entry(findings.EcosystemPyPI, "Zope.Event", "5.0")
	runtime, deb := entry(findings.EcosystemGo, "stdlib", "v1.24.3"), entry(findings.EcosystemDeb, "login", "1:4.13+dfsg1-1")
	npm, scoped := entry(findings.EcosystemNPM, "lodash.get", "4.4.2"), entry(findings.EcosystemNPM, "@shop/codec", "2.1")
	untyped, secret := entry(findings.EcosystemUnknown, "busybox", "1.36"), entry(findings.EcosystemUnknown, "/keys/a@b_c.pem", "")
	all := []findings.Entry{jar, python, runtime, deb, npm, scoped, untyped, secret}
	for item, want := range map[string][]findings.Entry{
		"codec": {jar}, "codec@2.1": {jar}, "codec@2.2": nil, "org.other:codec": nil, "org.example": nil,
		"zope-event": {python}, "zope_event@5.0": {python}, "lodash-get": nil,
		"stdlib@go1.24.3": {runtime}, "stdlib@go1.24": nil,
		"login@4.13+dfsg1-1": {deb}, "login@1:4.13+dfsg1-1": {deb}, "login@2:4.13+dfsg1-1": nil,
		"pkg:deb/debian/login@4.13%2Bdfsg1-1?arch=amd64&epoch=1": {deb}, "pkg:deb/login@1:4.13+dfsg1-1": {deb}, "pkg:rpm/login": nil,
		"pkg:maven/codec@2.1": {jar}, "pkg:maven/org.example/codec": {jar}, "pkg:npm/codec": nil, "pkg:npm/@shop/codec@2.1": {scoped},
		"pkg:npm/*": {npm, scoped}, "pkg:maven/*": {jar}, "pkg:golang/*": {runtime}, "pkg:apk/*": nil, "pkg:apk/busybox": {untyped},
		"*": nil, "pkg:/*": nil, "/keys/a@b_c.pem": {secret}, "/keys/a@b-c.pem": nil, "/keys/a": nil,
	} {
		s := newSuppression("accepted", func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{item} })
		result := ForEntries(rulesOf(s), newFinding(), all, now)
		NewWithT(t).Expect(append(result.Remaining, want...)).To(ConsistOf(all), "%q", item)
	}
}
