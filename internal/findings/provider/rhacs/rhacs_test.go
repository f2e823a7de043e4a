// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/url"
	"testing"
	"testing/fstest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/reports"
)

const sensitive = "password-in-the-environment"

func newWorkload(cluster, name string, vulnerabilities ...rhacsserver.Vulnerability) rhacsserver.Workload {
	return rhacsserver.Workload{
		Cluster: cluster, Namespace: "shop", Kind: "Deployment", Name: name, Sensitive: sensitive, Containers: []rhacsserver.Container{{
			Name: "app", Image: "registry.example.com/shop/web:1.0", Digest: "sha256:1",
			Scan: &rhacsserver.Scan{OperatingSystem: "rhel:9", Vulnerabilities: vulnerabilities},
		}},
	}
}

// export fetches the workloads of the cluster "prod" from a fake Central. The values in overrides replace those in the Secret.
func export(
	t *testing.T, fault rhacsserver.Fault, overrides map[string]string, workloads ...rhacsserver.Workload,
) ([]*unstructured.Unstructured, error) {
	g, server := NewWithT(t), rhacsserver.Start()
	defer server.Close()
	server.SetScanner(rhacsserver.Scanner{Now: func() time.Time { return today }})
	server.Set(fault, workloads...)
	values, secret := server.Secret("prod"), fstest.MapFS{}
	maps.Copy(values, overrides)
	for key, value := range values {
		secret[key] = &fstest.MapFile{Data: []byte(value + "\n")}
	}
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	client, err := egress.NewClient(egress.Options{
		Guard: guard, CABundle: []byte(values["ca.crt"]), CertificateName: Vulnerabilities().CertificateName, CertificateCA: CertificateCA,
		MaxBody: 1 << 20,
	})
	g.Expect(err).NotTo(HaveOccurred())
	var fetched []*unstructured.Unstructured
	err = fetch(t.Context(), findings.Connection{Secret: secret, Client: client}, func(r *unstructured.Unstructured) {
		fetched = append(fetched, r)
	})
	return fetched, err
}

func TestExportHasAReportForEachContainerInTheCluster(t *testing.T) {
	g := NewWithT(t)
	web := newWorkload("prod", "web",
		rhacsserver.Vulnerability{CVE: "CVE-2030-0001", Package: "openssl", Version: "3.0.1", FixedBy: "3.0.2", Severity: "CRITICAL"},
		rhacsserver.Vulnerability{CVE: "CVE-2030-0002", Package: "openssl", Version: "3.0.1", Severity: "IMPORTANT", State: "DEFERRED"},
		rhacsserver.Vulnerability{CVE: "CVE-2030-0003", Package: "flask", Version: "1.0", Severity: "MODERATE", Source: "PYTHON"},
		rhacsserver.Vulnerability{CVE: "CVE-2030-0004", Package: "tool", Version: "1", Severity: "LOW", Source: "INFRASTRUCTURE", State: "FALSE_POSITIVE"},
		rhacsserver.Vulnerability{CVE: "CVE-2030-0005", Package: "zlib", Version: "1", Severity: "UNKNOWN"},
	)
	web.Containers = append(web.Containers,
		rhacsserver.Container{Name: "proxy", Image: "registry.example.com/proxy:2", Digest: "sha256:2", Scan: &rhacsserver.Scan{}})
	fetched, err := export(t, rhacsserver.NoFault, nil, newWorkload("prod-2", "other"), web)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(fetched).To(HaveLen(2))
	g.Expect(json.Marshal(fetched)).NotTo(ContainSubstring(sensitive))
	const rpm = findings.EcosystemRPM
	g.Expect(reports.Read(Vulnerabilities(), fetched[0])).To(Equal([]findings.Report{{
		Subject: findings.Subject{Namespace: "shop", Kind: "Deployment", Name: "web", Container: "app"}, Name: "Deployment/web/app",
		Artifact: candorv1alpha1.Artifact{Registry: "registry.example.com", Repository: "shop/web", Tag: "1.0", Digest: "sha256:1"},
		OSFamily: "rhel", OSMajor: "9", HasPackages: true, IsStoredByName: true, Updated: today,
		Entries: []findings.Entry{
			{Rank: findings.Critical, ID: "CVE-2030-0001", Package: "openssl", Installed: "3.0.1", Fixed: "3.0.2", Ecosystem: rpm, Part: findings.PartOS},
			{Rank: findings.High, ID: "CVE-2030-0002", Package: "openssl", Installed: "3.0.1", Ecosystem: rpm, Part: findings.PartOS, Exception: "Deferral"},
			{Rank: findings.Medium, ID: "CVE-2030-0003", Package: "flask", Installed: "1.0", Ecosystem: findings.EcosystemPyPI, Part: findings.PartApplication},
			{Rank: findings.Low, ID: "CVE-2030-0004", Package: "tool", Installed: "1", Part: findings.PartApplication, Exception: "FalsePositive"},
			{ID: "CVE-2030-0005", Package: "zlib", Installed: "1", Ecosystem: rpm, Part: findings.PartOS},
		},
	}}))
	g.Expect(reports.Read(Vulnerabilities(), fetched[1])).To(ConsistOf(And(HaveField("Entries", BeEmpty()), HaveField("IsPartial", false))))
}

func TestIncompleteScanIsPartial(t *testing.T) {
	withNotes := func(notes ...string) func(*rhacsserver.Container) {
		return func(c *rhacsserver.Container) { c.Scan.Notes = notes }
	}
	for name, test := range map[string]struct {
		change func(*rhacsserver.Container)
		drop   string
	}{
		"no scan":                {func(c *rhacsserver.Container) { c.Scan = nil }, findings.DropNotScanned},
		"no image":               {func(c *rhacsserver.Container) { c.IsImageMissing = true }, findings.DropNotScanned},
		"an unsupported OS":      {withNotes("OS_CVES_UNAVAILABLE", "PARTIAL_SCAN_DATA"), findings.DropNotScanned},
		"no data for languages":  {withNotes("OS_UNAVAILABLE", "LANGUAGE_CVES_UNAVAILABLE"), findings.DropNotScanned},
		"partial data":           {withNotes("PARTIAL_SCAN_DATA"), findings.DropNotScanned},
		"an image without an OS": {withNotes("OS_UNAVAILABLE", "PARTIAL_SCAN_DATA"), ""},
		"an uncertified scan":    {withNotes("CERTIFIED_RHEL_SCAN_UNAVAILABLE", "PARTIAL_SCAN_DATA"), ""},
		"an uncertified scan without data for the OS": {
			withNotes("CERTIFIED_RHEL_SCAN_UNAVAILABLE", "OS_CVES_UNAVAILABLE", "PARTIAL_SCAN_DATA"), findings.DropNotScanned,
		},
		"no ID": {
			func(c *rhacsserver.Container) {
				c.Scan.Vulnerabilities = []rhacsserver.Vulnerability{{Package: "zlib"}}
			}, findings.DropMalformed,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, workload := NewWithT(t), newWorkload("prod", "web")
			test.change(&workload.Containers[0])
			fetched, err := export(t, rhacsserver.NoFault, nil, workload)
			g.Expect(err).NotTo(HaveOccurred())
			results, err := reports.Read(Vulnerabilities(), fetched[0])
			g.Expect(results).To(ConsistOf(HaveField("IsPartial", test.drop != "")))
			hasGap := results[0].ScanGap != findings.NoScanGap
			g.Expect(hasGap).To(Equal(test.drop == findings.DropNotScanned))
			if test.drop != "" {
				g.Expect(err).To(HaveField("Reason", test.drop))
			}
		})
	}
}

func TestFailedExportNamesTheCauseButNotTheToken(t *testing.T) {
	for fault, want := range map[rhacsserver.Fault]string{
		rhacsserver.ExpiredToken: "401", rhacsserver.MissingPermission: "403", rhacsserver.DatabaseDown: "500", rhacsserver.OldVersion: "4.5",
		rhacsserver.LoginPage: "not an RHACS export", rhacsserver.LoginRedirect: "redirect", rhacsserver.StreamError: "status 4",
		rhacsserver.Disconnect: "broke off", rhacsserver.Truncate: "broke off",
	} {
		_, err := export(t, fault, nil, newWorkload("prod", "web"), newWorkload("prod", "db"))
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(want), Not(ContainSubstring(rhacsserver.Token)))), string(fault))
	}
}

func TestAPathInTheURLIsNamedIfItLeadsToNoExport(t *testing.T) {
	server := rhacsserver.Start()
	defer server.Close()
	err := Export(t.Context(), server.Client(), Login{Endpoint: server.URL + "/main/dashboard", Token: rhacsserver.Token}, ignoreReport)
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("remove the path")))
}

func TestTheURLCanHaveQuotesAndNoScheme(t *testing.T) {
	secret := fstest.MapFS{"url": {Data: []byte(`"central.example.com:443"`)}, "token": {Data: []byte("t")}, "cluster": {Data: []byte("c")}}
	s, err := readSettings(secret, "token")
	NewWithT(t).Expect(s.central.String(), err).To(Equal("https://central.example.com:443"))
}

func TestExportThatEndsInsideAMessageFails(t *testing.T) {
	g := NewWithT(t)
	line, err := json.Marshal(map[string]any{"result": newWorkload("prod", "web").Result(time.Time{})})
	g.Expect(err).NotTo(HaveOccurred())
	for length := range len(line) + 1 {
		body := bytes.Join([][]byte{line, line[:length]}, []byte("\n"))
		err := settings{cluster: "prod", central: &url.URL{}}.readExport(t.Context(), bytes.NewReader(body), func(*unstructured.Unstructured) {})
		g.Expect(err == nil).To(Equal(length == 0 || length == len(line)), "after %d bytes: %v", length, err)
	}
}

func TestInvalidSecretNamesTheKey(t *testing.T) {
	for _, test := range []struct{ key, value string }{
		{"url", ""},
		{"url", "user:" + sensitive + "@localhost:1"},
		{"url", "http://localhost:1"},
		{"url", "https://user:" + sensitive + "@localhost:1"},
		{"token", ""},
		{"token", "Bearer " + sensitive},
		{"cluster", ""},
		{"cluster", "prod,test"},
		{"cluster", "pro"},
		{"ca.crt", ""},
		{"ca.crt", string(rhacsserver.NewCA().PEM())},
	} {
		_, err := export(t, rhacsserver.NoFault, map[string]string{test.key: test.value}, newWorkload("prod", "web"))
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring("key "+test.key), Not(ContainSubstring(sensitive)))), "%v", test)
	}
}
