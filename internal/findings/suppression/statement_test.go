// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/vex"
)

var libcurl = findings.Entry{ID: "CVE-2030-0001", Package: "libcurl4", Installed: "1:7.88+x-1", Ecosystem: findings.EcosystemDeb}

// newStatement returns an OpenVEX statement about libcurl's ID, made on the given day.
func newStatement(status string, day int, product string, subcomponents ...string) string {
	for i, purl := range subcomponents {
		subcomponents[i] = fmt.Sprintf(`{"@id": %q}`, purl)
	}
	return fmt.Sprintf(`{"vulnerability": {"name": "GO-2030-1", "aliases": ["CVE-2030-0001"]}, "status": %q, "impact_statement": "Unused.",
		"timestamp": "2026-01-%02dT00:00:00Z", "products": [{"@id": %q, "subcomponents": [%s]}]}`,
		status, day, product, strings.Join(subcomponents, ","))
}

func newSource(g Gomega, statements ...string) candorv1alpha1.VEXSource {
	document, err := vex.Parse(fmt.Appendf(nil, `{"@context": "https://openvex.dev/ns", "statements": [%s]}`, strings.Join(statements, ",")))
	g.Expect(err).NotTo(HaveOccurred())
	return candorv1alpha1.VEXSource{
		ObjectMeta: metav1.ObjectMeta{Name: "vendor"}, Spec: candorv1alpha1.VEXSourceSpec{ImageRepositories: []string{"docker.io/library/*"}},
		Status: candorv1alpha1.VEXSourceStatus{Statements: document.Statements},
	}
}

func isSuppressed(entry findings.Entry, sources ...candorv1alpha1.VEXSource) bool {
	f := newFinding()
	f.Spec.Evidence.Artifact.Tag, f.Spec.Evidence.Artifact.Digest = "1.25", "sha256:abc"
	return ForEntries(NewRules(Resources{VEXSources: sources}, 0), f, []findings.Entry{entry}, now).Suppressed == 1
}

func TestStatements_MatchImagesAndPackages(t *testing.T) {
	g := NewWithT(t)
	for products, want := range map[string]bool{
		"pkg:oci/nginx": true, "pkg:oci/library%2Fnginx": true, "pkg:docker/library/nginx@1.25": true, "pkg:oci/nginx@sha256%3Aabc": true,
		"pkg:oci/httpd": false, "pkg:docker/other/nginx": false, "pkg:oci/nginx?tag=1.24": false, "pkg:oci/nginx@sha256:def": false,
		"pkg:oci/nginx?repository_url=index.docker.io%2Flibrary%2Fnginx": true,
		"pkg:oci/nginx?repository_url=docker.io/library":                 true,
		"pkg:docker/library/nginx?repository_url=docker.io":              true,
		"pkg:oci/nginx?repository_url=quay.io/library/nginx":             false,
		"pkg:oci/nginx@sha256:abc?arch=amd64":                            true,
		"pkg:oci/nginx?arch=amd64":                                       false,
		"pkg:oci/nginx pkg:deb/debian/curl pkg:deb/debian/libcurl4":      true,
		"pkg:oci/nginx pkg:deb/debian/curl":                              false,
		"pkg:oci/nginx pkg:npm/libcurl4":                                 false,
		"pkg:oci/nginx@sha256:abc pkg:deb/debian/libcurl4?arch=amd64":    true,
		"pkg:deb/debian/libcurl4@7.88%2Bx-1":                             true,
		"pkg:deb/debian/libcurl4@7.88%2Bx-1?epoch=1":                     true,
		"pkg:deb/debian/libcurl4@7.88%2Bx-1?epoch=2":                     false,
		"pkg:deb/debian/libcurl4@7.89":                                   false,
		"pkg:golang/example.com/tool pkg:deb/debian/libcurl4":            false,
	} {
		purls := strings.Fields(products)
		g.Expect(isSuppressed(libcurl, newSource(g, newStatement("not_affected", 1, purls[0], purls[1:]...)))).To(Equal(want), products)
	}
	for purl, entry := range map[string]findings.Entry{
		"pkg:golang/example.com/Lib@0.3.0": {Package: "example.com/Lib", Installed: "v0.3.0", Ecosystem: findings.EcosystemGo},
		"pkg:maven/org.example/core@2":     {Package: "org.example:core", Installed: "2", Ecosystem: findings.EcosystemMaven},
		"pkg:npm/%40scope/lib":             {Package: "@scope/lib", Installed: "1", Ecosystem: findings.EcosystemNPM},
		"pkg:pypi/my-lib":                  {Package: "My_Lib", Installed: "1", Ecosystem: findings.EcosystemPyPI},
		"pkg:apk/alpine/stored":            {Package: "stored", Installed: "1"},
	} {
		source := newSource(g, newStatement("not_affected", 1, purl))
		entry.ID = "CVE-2030-0002"
		g.Expect(isSuppressed(entry, source)).To(BeFalse(), purl)
		entry.ID = libcurl.ID
		g.Expect(isSuppressed(entry, source)).To(BeTrue(), purl)
	}
}

func TestStatements_TheNewestOnesMustAgree(t *testing.T) {
	g := NewWithT(t)
	on := func(day int, status string) string { return newStatement(status, day, "pkg:oci/nginx") }
	apply := func(statements ...string) bool { return isSuppressed(libcurl, newSource(g, statements...)) }
	g.Expect(apply(on(2, "not_affected"), on(1, "affected"))).To(BeTrue())
	g.Expect(apply(on(1, "affected"), on(2, "not_affected"), on(2, "not_affected"))).To(BeTrue())
	g.Expect(apply(on(2, "affected"), on(1, "not_affected"))).To(BeFalse())
	g.Expect(apply(on(1, "not_affected"), on(2, "under_investigation"))).To(BeFalse())
	g.Expect(apply(on(1, "not_affected"), on(1, "affected"))).To(BeFalse())
	g.Expect(apply(on(1, "not_affected"), newStatement("affected", 2, "pkg:oci/nginx?arch=arm64"))).To(BeFalse())
	g.Expect(apply(on(1, "not_affected"), newStatement("affected", 2, "pkg:generic/tool", "pkg:deb/debian/libcurl4"))).To(BeFalse())
	g.Expect(apply(on(1, "not_affected"), newStatement("affected", 2, "pkg:generic/tool", "pkg:deb/debian/zlib"))).To(BeTrue())
	g.Expect(isSuppressed(libcurl, newSource(g, on(2, "not_affected")), newSource(g, on(1, "affected")))).To(BeFalse(), "two sources")

	g.Expect(apply(on(1, "fixed"))).To(BeFalse())
	g.Expect(apply(newStatement("fixed", 1, "pkg:oci/nginx@sha256:abc"))).To(BeTrue())
	g.Expect(apply(newStatement("fixed", 1, "pkg:deb/debian/libcurl4@7.88%2Bx-1"))).To(BeTrue())
}

func TestStatements_AreLimitedByTheSource(t *testing.T) {
	g := NewWithT(t)
	source, exploited := newSource(g, newStatement("not_affected", 1, "pkg:deb/debian/libcurl4")), libcurl
	exploited.Exploit = &candorv1alpha1.ExploitedVulnerability{ID: libcurl.ID}
	g.Expect(isSuppressed(exploited, source)).To(BeFalse())
	source.Spec.AllowExploited = true
	g.Expect(isSuppressed(exploited, source)).To(BeTrue())
	source.Spec.ImageRepositories = []string{"docker.io/vendor/*"}
	g.Expect(isSuppressed(libcurl, source)).To(BeFalse())

	source = newSource(g, newStatement("not_affected", 1, "pkg:oci/nginx?repository_url=quay.io/vendor/nginx"))
	source.Spec.Mirrors = []candorv1alpha1.ImageMirror{{Prefix: "docker.io/lib", Original: "quay.io/vendor"}}
	g.Expect(isSuppressed(libcurl, source)).To(BeFalse())
	source.Spec.Mirrors[0].Prefix = "docker.io/library"
	g.Expect(isSuppressed(libcurl, source)).To(BeTrue())
	source.Status.ExpirationTime = &metav1.Time{Time: now}
	g.Expect(isSuppressed(libcurl, source)).To(BeFalse())
}

func TestStatements_AboutAGoProgramMatchItsVersionAndLibraries(t *testing.T) {
	g := NewWithT(t)
	library := findings.Entry{ID: libcurl.ID, Package: "example.com/lib", Installed: "v0.3.0", Ecosystem: findings.EcosystemGo}
	for products, want := range map[string]bool{
		"pkg:golang/example.com/tool pkg:golang/example.com/lib":            true,
		"pkg:golang/example.com/tool pkg:golang/example.com/lib@v0.3.0":     true,
		"pkg:golang/example.com/tool pkg:golang/example.com/lib@v0.4.0":     false,
		"pkg:golang/example.com/tool pkg:golang/example.com/other":          false,
		"pkg:golang/example.com/tool@v1.25 pkg:golang/example.com/lib":      true,
		"pkg:golang/example.com/tool@v1.24 pkg:golang/example.com/lib":      false,
		"pkg:golang/example.com/tool?goos=plan9 pkg:golang/example.com/lib": false,
		"pkg:golang/example.com/tool@v1.25":                                 true,
		"pkg:golang/example.com/tool@v1.24":                                 false,
		"pkg:golang/example.com/tool":                                       false,
	} {
		purls := strings.Fields(products)
		source := newSource(g, newStatement("not_affected", 1, purls[0], purls[1:]...))
		source.Spec.ImageRepositories = []string{"nginx"}
		g.Expect(isSuppressed(library, source)).To(Equal(want), products)
		source.Spec.ImageRepositories = []string{"example.com/tool"}
		g.Expect(isSuppressed(library, source)).To(BeFalse(), products)
	}
}

func TestStatements_AboutAGoProgramCoverOnlyGoModules(t *testing.T) {
	g := NewWithT(t)
	source := newSource(g, newStatement("not_affected", 1, "pkg:golang/example.com/tool@v1.25"))
	source.Spec.ImageRepositories = []string{"nginx"}
	g.Expect(isSuppressed(libcurl, source)).To(BeFalse())
	g.Expect(isSuppressed(findings.Entry{ID: libcurl.ID, Package: libcurl.Package, Installed: libcurl.Installed}, source)).To(BeFalse())
	g.Expect(isSuppressed(findings.Entry{ID: libcurl.ID, Package: "example.com/lib", Installed: "v0.3.0"}, source)).To(BeTrue())
}

func TestStatements_AboutAGoProgramHideNothingInAnother(t *testing.T) {
	g := NewWithT(t)
	library := findings.Entry{ID: libcurl.ID, Package: "example.com/lib", Installed: "v0.3.0", Ecosystem: findings.EcosystemGo}
	for name, test := range map[string]struct {
		repositories, programs string
		want                   bool
	}{
		"a wildcard":                       {"docker.io/library/*", "acme/agent", false},
		"several repositories":             {"nginx acme/agent", "acme/agent", false},
		"several programs":                 {"nginx", "acme/agent acme/gateway", false},
		"another publisher's name":         {"docker.io/library/*", "acme/nginx", false},
		"one repository and one program":   {"nginx", "acme/agent", true},
		"two major versions of a program":  {"nginx", "acme/agent acme/agent/v2", true},
		"an image with the program's name": {"docker.io/library/*", "acme/agent Library/nginx/v2", true},
	} {
		var statements []string
		for program := range strings.FieldsSeq(test.programs) {
			statements = append(statements, newStatement("not_affected", 1, "pkg:golang/example.com/"+program, "pkg:golang/example.com/lib"))
		}
		source := newSource(g, statements...)
		source.Spec.ImageRepositories = strings.Fields(test.repositories)
		g.Expect(isSuppressed(library, source)).To(Equal(test.want), name)
	}
}
