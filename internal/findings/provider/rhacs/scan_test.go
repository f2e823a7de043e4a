// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"encoding/json"
	"errors"
	"net/http"
	"testing"
	"testing/fstest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

var today = time.Date(2030, 1, 2, 0, 0, 0, 0, time.UTC)

// scanCase is a request for an image that Central has scanned a day earlier.
type scanCase struct {
	image            rhacsserver.Container
	fault            rhacsserver.Fault
	token, namespace string
}

func scanWith(t *testing.T, change func(*scanCase)) (*findings.Report, error) {
	server, secret := rhacsserver.Start(), fstest.MapFS{}
	defer server.Close()
	server.SetModel(rhacsserver.RecordPerDigest)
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
	c := newCase()
	change(&c)
	earlier := newCase()
	earlier.namespace = c.namespace
	NewWithT(t).Expect(scanAt(today.Add(-24*time.Hour), earlier)).NotTo(BeNil())
	return scanAt(today, c)
}

func TestAScanHasTheFactsThatAVerdictNeeds(t *testing.T) {
	deferred := []rhacsserver.Vulnerability{{CVE: "CVE-2030-1", Package: "zlib", Severity: "LOW", State: "DEFERRED"}}
	for name, test := range map[string]struct {
		change func(*scanCase)
		want   OmegaMatcher
	}{
		"a clean image":        {func(*scanCase) {}, Equal(&findings.Report{Updated: today, OSFamily: "rhel", OSMajor: "9", HasPackages: true, DataSource: "v4"})},
		"a new, deferred CVE":  {func(c *scanCase) { c.image.Scan.Vulnerabilities = deferred }, HaveField("Entries", HaveLen(1))},
		"no packages":          {func(c *scanCase) { c.image.Scan.CleanPackages = nil }, Equal(&findings.Report{Updated: today, DataSource: "v4"})},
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
		"HTTP 500":                func(c *scanCase) { c.fault = rhacsserver.UnreadableRecords },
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

// central has a record of the digest sha256:1 under a name, unless that is empty. A deferral applies to the tag 1.0.
func central(t *testing.T, model rhacsserver.Model, recorded string, isClusterLocal bool) (*rhacsserver.Server, findings.Connection) {
	server, secret := rhacsserver.Start(), fstest.MapFS{scanKey: {Data: []byte(rhacsserver.ScanToken)}}
	t.Cleanup(server.Close)
	server.SetModel(model)
	for key, value := range server.Secret("prod") {
		secret[key] = &fstest.MapFile{Data: []byte(value)}
	}
	workload := newWorkload("prod", "web", rhacsserver.Vulnerability{CVE: "CVE-2030-1", Package: "zlib", Severity: "CRITICAL"})
	image := &workload.Containers[0]
	image.Image, image.IsClusterLocal = recorded, isClusterLocal
	server.SetScanner(rhacsserver.Scanner{
		Images: map[string]rhacsserver.Container{"sha256:1": *image}, Now: func() time.Time { return today },
		Deferrals: []rhacsserver.Deferral{{CVE: "CVE-2030-1", Image: "example.com/web:1.0"}},
	})
	if recorded != "" {
		server.Set(rhacsserver.NoFault, workload)
	}
	return server, findings.Connection{Secret: secret, Client: server.Client()}
}

var beDeferred = HaveField("Scan.Vulnerabilities", ConsistOf(HaveField("State", "DEFERRED")))

func TestAScanKeepsTheNameThatADeferralNeeds(t *testing.T) {
	const web = "example.com/web@sha256:1"
	for name, test := range map[string]struct {
		recorded string
		request  findings.ScanRequest
	}{
		"the running image":            {"example.com/web:1.0", findings.ScanRequest{Image: web, Tag: "1.0", IsRunning: true}},
		"a workload without a tag":     {"example.com/web:1.0", findings.ScanRequest{Image: web, IsRunning: true}},
		"another tag of the digest":    {"example.com/web:1.0", findings.ScanRequest{Image: web, Tag: "1.0.7"}},
		"a copy in another repository": {"example.com/web:1.0", findings.ScanRequest{Image: "example.org/copy@sha256:1", Tag: "1"}},
		"a new candidate":              {"", findings.ScanRequest{Image: web, Tag: "1.0"}},
		"a record that lost its tag":   {web, findings.ScanRequest{Image: web, Tag: "1.0", IsRunning: true}},
	} {
		g := NewWithT(t)
		server, connection := central(t, rhacsserver.RecordPerDigest, test.recorded, false)
		g.Expect(scanAPI{}.Scan(t.Context(), connection, test.request)).To(HaveField("Entries", HaveLen(1)), name)
		g.Expect(server.Record("sha256:1")).To(And(HaveField("Image", "example.com/web:1.0@sha256:1"), beDeferred), name)
	}
}

func TestARequestWithoutTheTagEndsADeferral(t *testing.T) {
	g := NewWithT(t)
	server, connection := central(t, rhacsserver.RecordPerDigest, "example.com/web:1.0", false)
	g.Expect(server.Record("sha256:1")).To(beDeferred)
	s, err := readSettings(connection.Secret, scanKey)
	g.Expect(err).NotTo(HaveOccurred())
	body, err := json.Marshal(scanRequest{ImageName: "example.com/web@sha256:1", Force: true, IncludeSnoozed: true})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(s.requestImage(t.Context(), connection.Client, http.MethodPost, s.central.JoinPath(imagesPath, "scan"), body)).NotTo(BeEmpty())
	g.Expect(server.Record("sha256:1")).NotTo(beDeferred)
}

func TestAScanDoesNotChangeWhoRescansAnImage(t *testing.T) {
	for _, model := range []rhacsserver.Model{rhacsserver.RecordPerName, rhacsserver.RecordPerDigest} {
		for _, isClusterLocal := range []bool{false, true} {
			g := NewWithT(t)
			server, connection := central(t, model, "example.com/web:1.0@sha256:1", isClusterLocal)
			request := findings.ScanRequest{
				Image: "example.com/web@sha256:1", Tag: "1.0", Namespace: "shop", IsStoredByName: model == rhacsserver.RecordPerName,
			}
			g.Expect(scanAPI{}.Scan(t.Context(), connection, request)).NotTo(BeNil())
			g.Expect(server.Record("sha256:1").IsClusterLocal).To(Equal(isClusterLocal), string(model))
		}
	}
}

func TestWithARecordForEachNameAnImageIsScannedUnderItsOwn(t *testing.T) {
	for name, test := range map[string]struct {
		image, namespace string
		lookups          int
	}{
		"a promoted image":               {"example.org/api", "", 0},
		"another tag of the digest":      {"example.com/web", "", 0},
		"a copy in a cluster's registry": {"example.org/api", "shop", 1},
	} {
		g := NewWithT(t)
		server, connection := central(t, rhacsserver.RecordPerName, "example.com/web:1.0", false)
		request := findings.ScanRequest{Image: test.image + "@sha256:1", Tag: "2.0", Namespace: test.namespace, IsStoredByName: true}
		g.Expect(scanAPI{}.Scan(t.Context(), connection, request)).NotTo(BeNil(), name)
		g.Expect(server.Scans()).To(ConsistOf(And(HaveField("ImageName", test.image+":2.0@sha256:1"), HaveField("Namespace", test.namespace))), name)
		g.Expect(server.Record("sha256:1")).To(And(HaveField("Image", "example.com/web:1.0"), beDeferred), name)
		g.Expect(server.Lookups()).To(Equal(test.lookups), name)
	}
}

func TestAFailedScanUnderAnotherRepositorySaysSoWithoutNamingIt(t *testing.T) {
	server, connection := central(t, rhacsserver.RecordPerDigest, "ci.example.com/build:7", false)
	server.SetScanner(rhacsserver.Scanner{Now: func() time.Time { return today }})
	_, err := scanAPI{}.Scan(t.Context(), connection, findings.ScanRequest{Image: "example.com/web@sha256:1", Tag: "1.0"})
	NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring("another repository"), Not(ContainSubstring("ci.example.com")))))
}

func TestOnlyAFailedPullIsBlamedOnAnotherRepository(t *testing.T) {
	_, connection := central(t, rhacsserver.RecordPerDigest, "ci.example.com/build:7", false)
	connection.Secret.(fstest.MapFS)[scanKey].Data = []byte(rhacsserver.Token)
	_, err := scanAPI{}.Scan(t.Context(), connection, findings.ScanRequest{Image: "example.com/web@sha256:1", Tag: "1.0"})
	NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring("403"), Not(ContainSubstring("repository")))))
}
