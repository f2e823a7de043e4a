// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"errors"
	"testing"
	"testing/fstest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

// scanCase is a request for an image that Central has scanned a day earlier.
type scanCase struct {
	image            rhacsserver.Container
	fault            rhacsserver.Fault
	token, namespace string
}

func scanWith(t *testing.T, change func(*scanCase)) (*findings.Report, error) {
	server, secret := rhacsserver.Start(), fstest.MapFS{}
	defer server.Close()
	for key, value := range server.Secret("prod") {
		secret[key] = &fstest.MapFile{Data: []byte(value)}
	}
	scanAt := func(now time.Time, c scanCase) (*findings.Report, error) {
		secret[scanKey] = &fstest.MapFile{Data: []byte(c.token)}
		server.SetScanner(rhacsserver.Scanner{
			Images: map[string]rhacsserver.Container{"sha256:1": c.image}, Fault: c.fault, Now: func() time.Time { return now },
		})
		request := findings.ScanRequest{Image: "registry.example.com/web@sha256:1", Namespace: c.namespace, Time: now}
		return scanAPI{}.Scan(t.Context(), findings.Connection{Secret: secret, Client: server.Client()}, request)
	}
	newCase := func() scanCase {
		scan := &rhacsserver.Scan{OperatingSystem: "rhel:9", CleanPackages: []string{"bash"}, DataSource: "v4"}
		return scanCase{image: rhacsserver.Container{Digest: "sha256:1", Scan: scan}, token: rhacsserver.ScanToken}
	}
	start := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	NewWithT(t).Expect(scanAt(start, newCase())).NotTo(BeNil())
	c := newCase()
	change(&c)
	return scanAt(start.Add(24*time.Hour), c)
}

func TestAScanHasTheFactsThatAVerdictNeeds(t *testing.T) {
	deferred := []rhacsserver.Vulnerability{{CVE: "CVE-2030-1", Package: "zlib", Severity: "LOW", State: "DEFERRED"}}
	for name, test := range map[string]struct {
		change func(*scanCase)
		want   OmegaMatcher
	}{
		"a clean image":        {func(*scanCase) {}, Equal(&findings.Report{OSFamily: "rhel", HasPackages: true, DataSource: "v4"})},
		"a new, deferred CVE":  {func(c *scanCase) { c.image.Scan.Vulnerabilities = deferred }, HaveField("Entries", HaveLen(1))},
		"no packages":          {func(c *scanCase) { c.image.Scan.CleanPackages = nil }, Equal(&findings.Report{DataSource: "v4"})},
		"no operating system":  {func(c *scanCase) { c.image.Scan.OperatingSystem = "unknown" }, HaveField("OSFamily", "")},
		"stale advisories":     {func(c *scanCase) { c.image.Scan.Notes = []string{"OS_CVES_STALE"} }, HaveField("EndOfLifeOS", "rhel 9")},
		"an internal registry": {func(c *scanCase) { c.image.IsClusterLocal, c.namespace = true, "shop" }, HaveField("IsClusterLocal", true)},
	} {
		NewWithT(t).Expect(scanWith(t, test.change)).To(test.want, name)
	}
}

func TestAFailedScanNamesTheCauseWithoutCentralsText(t *testing.T) {
	for want, change := range map[string]func(*scanCase){
		"401":                     func(c *scanCase) { c.fault = rhacsserver.ExpiredToken },
		"403":                     func(c *scanCase) { c.token = rhacsserver.Token },
		"500":                     func(c *scanCase) { c.image.IsClusterLocal = true },
		"excludes namespace shop": func(c *scanCase) { c.fault, c.namespace = rhacsserver.OutOfScope, "shop" },
		"key scanToken":           func(c *scanCase) { c.token = "Bearer " + rhacsserver.ScanToken },
		"not an RHACS scan":       func(c *scanCase) { c.fault = rhacsserver.LoginPage },
		"broke off":               func(c *scanCase) { c.fault = rhacsserver.Truncate },
		"an earlier scan":         func(c *scanCase) { c.fault = rhacsserver.StoredScan },
		"another digest":          func(c *scanCase) { c.image.Digest = "sha256:2" },
		"has not scanned":         func(c *scanCase) { c.image.Scan = nil },
		"incomplete":              func(c *scanCase) { c.image.Scan.Notes = []string{"OS_CVES_UNAVAILABLE", "PARTIAL_SCAN_DATA"} },
	} {
		g := NewWithT(t)
		report, err := scanWith(t, change)
		g.Expect(report).To(BeNil(), want)
		g.Expect(err).To(MatchError(And(ContainSubstring(want), Not(MatchRegexp(rhacsserver.ScanToken+"|"+rhacsserver.Integration)))))
		_, isDenied := errors.AsType[findings.ScanDeniedError](err)
		g.Expect(isDenied).To(Equal(want == "401" || want == "403"), want)
	}
}
