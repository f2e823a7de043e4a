// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding/unicode"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/textfile"
)

func document(statements ...string) string {
	return fmt.Sprintf(`{"@context": "https://openvex.dev/ns/v0.2.0", "author": "Vendor", "timestamp": "2026-05-01T10:00:00.5+02:00",
		"statements": [%s]}`, strings.Join(statements, ","))
}

func statement(status, products string) string {
	return fmt.Sprintf(`{"vulnerability": {"name": "CVE-2030-0001", "aliases": ["GO-2030-1"]}, "status": %q, "products": [%s],
		"justification": "component_not_present", "impact_statement": "Not\nused."}`, status, products)
}

func TestParse_ReadsCommonEncodings(t *testing.T) {
	g := NewWithT(t)
	text := document(statement("not_affected", `{"@id": "pkg:oci/app"}`))
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	g.Expect(err).NotTo(HaveOccurred())
	for _, content := range []string{text, "\ufeff" + text, strings.ReplaceAll(text, "\n", "\r\n"), utf16} {
		g.Expect(Parse([]byte(content))).To(Equal(&Document{Author: "Vendor", Statements: []candorv1alpha1.VEXStatement{{
			VulnerabilityIDs: []string{"CVE-2030-0001", "GO-2030-1"}, Products: []candorv1alpha1.VEXProduct{{Image: "app"}},
			Status: candorv1alpha1.VEXNotAffected, Justification: "component_not_present", Reason: "Not used.",
			Time: metav1.NewTime(time.Date(2026, 5, 1, 8, 0, 0, 0, time.UTC)),
		}}}))
	}
}

func TestParse_KeepsTheSubcomponentsOfOldDocuments(t *testing.T) {
	g := NewWithT(t)
	parsed, err := Parse([]byte(document(
		`{"vulnerability": "CVE-2030-0001", "status": "fixed", "products": ["pkg:oci/app"], "subcomponents": ["pkg:apk/alpine/curl@8"]}`)))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(parsed.Statements[0].Products).To(Equal([]candorv1alpha1.VEXProduct{
		{Image: "app", Packages: []candorv1alpha1.VEXPackage{{Type: "apk", Name: "curl", Version: "8"}}},
	}))
}

// Each level that Parse decodes allocates memory, so the number of allocations shows how many levels it has read.
func TestParse_SkipsTheSubcomponentsOfSubcomponents(t *testing.T) {
	const depth = 4000
	g := NewWithT(t)
	nested := strings.Repeat(`{"@id": "pkg:npm/lib", "subcomponents": [`, depth) + strings.Repeat("]}", depth)
	content := []byte(document(statement("fixed", `{"@id": "pkg:oci/app", "subcomponents": [`+nested+`]}`)))

	var parsed *Document
	var err error
	allocations := testing.AllocsPerRun(1, func() { parsed, err = Parse(content) })

	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(parsed.Statements).To(HaveExactElements(HaveField("Products", []candorv1alpha1.VEXProduct{
		{Image: "app", Packages: []candorv1alpha1.VEXPackage{{Type: "npm", Name: "lib"}}},
	})))
	g.Expect(allocations).To(BeNumerically("<", depth))
}

func TestParse_CountsUnsupportedStatements(t *testing.T) {
	notAffected := func(product string) string { return statement("not_affected", product) }
	for text, cause := range map[string]string{
		notAffected(`{"@id": "pkg:npm/tool", "subcomponents": [{"@id": "pkg:npm/lib"}]}`): "subcomponents",
		notAffected(`{"@id": "pkg:oci/app?arch=arm64"}`):                                  "arch",
		notAffected(`{"@id": "pkg:deb/debian/curl?distro=debian-11"}`):                    "distro",
		notAffected(`{"@id": "pkg:oci/app", "subcomponents": [{"@id": "curl"}]}`):         "not a package URL",
		notAffected(`{"identifiers": {"cpe23": "cpe:2.3:a:vendor:app"}}`):                 "not a package URL",
		notAffected(""): "no products",
		`{"vulnerability": "CVE-2030-0001", "status": "not_affected", "products": ["pkg:oci/app"]}`: "justification",
	} {
		g := NewWithT(t)
		parsed, err := Parse([]byte(document(notAffected(`"pkg:oci/app"`), text)))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(parsed.Statements).To(HaveLen(1), text)
		g.Expect(parsed.Unsupported).To(Equal(1))
		g.Expect(parsed.FirstUnsupported).To(And(HavePrefix("statements[1]: "), ContainSubstring(cause)))
	}
}

func TestParse_RejectsInvalidDocuments(t *testing.T) {
	valid := statement("fixed", `"pkg:oci/app"`)
	repeat := func(n int, text string) string { return strings.Repeat(text+",", n) + text }
	for content, cause := range map[string]string{
		`{"document": {"csaf_version": "2.0"}}`:                    "CSAF",
		`{"bomFormat": "CycloneDX"}`:                               "CycloneDX",
		`<bom xmlns="http://cyclonedx.org/schema/bom/1.4"/>`:       "CycloneDX",
		`{"spdxVersion": "SPDX-2.3"}`:                              "SPDX",
		`{"predicateType": "https://openvex.dev/ns"}`:              "attestation",
		"<html>Sign in</html>":                                     "not a JSON object",
		`{"statements": []}`:                                       "@context",
		`{"@context": "https://openvex.dev/ns"}`:                   "statements field",
		" \n":                                                      "empty",
		"\x1f\x8b\x08\x00":                                         "decompress",
		strings.TrimSuffix(document(), "]}"):                       "line 2",
		document(valid, statement("afected", `"pkg:oci/app"`)):     `statements[1]: status is "afected"`,
		document(`{"status": "fixed"}`):                            "vulnerability.name",
		document(`{"status": "fixed", "timestamp": "01/02/2026"}`): "timestamp",
		document(`{"products": {}}`):                               "products must not be a JSON object",
		document(`{"vulnerability": 1}`):                           "vulnerability must not be a JSON number",
		document(`{"vulnerability": {"name": 1}}`):                 "vulnerability.name must not",
		document(`{"products": [{"subcomponents": [1]}]}`):         "products.0.subcomponents.0 must not",
		document() + strings.Repeat(" ", textfile.MaxBytes):        "2 MiB",
		document(repeat(maxItems, "{}")):                           "5000 statements",
		document(repeat(maxItems-1, valid)):                        "768 KiB",
	} {
		_, err := Parse([]byte(content))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(cause)))
	}
}

func TestParse_ReadsCanonicalsDocuments(t *testing.T) {
	g := NewWithT(t)
	parsed, err := Parse([]byte(`{
		"metadata": {"@context": "https://openvex.dev/ns/v0.2.0", "author": "Canonical Ltd.", "timestamp": "2031-03-02T05:00:00.123456"},
		"statements": [{"vulnerability": {"name": "CVE-2031-0001"}, "timestamp": "2031-02-01 14:15:00 UTC", "status": "fixed", "products": [
			{"@id": "pkg:deb/ubuntu/tea@1:2.0+dfsg-1ubuntu3?arch=source&distro=esm-apps/noble"},
			{"@id": "pkg:deb/ubuntu/libtea2@1:2.0+dfsg-1ubuntu3?arch=amd64&distro=noble"},
			{"@id": "pkg:deb/ubuntu/libtea2@1:2.0+dfsg-1ubuntu3?arch=arm64&distro=noble"},
			{"@id": "pkg:deb/ubuntu/libtea2@1:2.0+dfsg-1ubuntu3?arch=s390x&distro=noble"},
			{"@id": "pkg:deb/ubuntu/tea-doc@1:2.0+dfsg-1ubuntu3?arch=all"},
			{"@id": "pkg:deb/ubuntu/tea-simd@1:2.0+dfsg-1ubuntu3?arch=arm64"}
		]}, {"vulnerability": {"name": "CVE-2031-0002"}, "status": "affected", "products": [{"@id": "pkg:deb/ubuntu/tea@2?arch=amd64"}]}]}`))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(parsed.Author).To(Equal("Canonical Ltd."))
	g.Expect(parsed.Statements).To(HaveExactElements(
		HaveField("Time.Time", time.Date(2031, 2, 1, 14, 15, 0, 0, time.UTC)), HaveField("Time.Time", time.Date(2031, 3, 2, 5, 0, 0, 0, time.UTC))))
	g.Expect(parsed.Statements[0].Products).To(Equal([]candorv1alpha1.VEXProduct{
		{Packages: []candorv1alpha1.VEXPackage{{Type: "deb", Name: "libtea2", Version: "1:2.0+dfsg-1ubuntu3"}}},
		{Packages: []candorv1alpha1.VEXPackage{{Type: "deb", Name: "tea-doc", Version: "1:2.0+dfsg-1ubuntu3"}}},
	}))
}

func TestParse_MergesRepeatedStatementsThatWouldNotFit(t *testing.T) {
	g := NewWithT(t)
	about := func(id, version int, status string) string {
		return fmt.Sprintf(`{"vulnerability": {"name": "CVE-2031-%04d", "aliases": ["GO-2031-%04[1]d"]}, "status": %q,
			"justification": "vulnerable_code_not_in_execute_path", "impact_statement": "The program does not call the vulnerable function.",
			"products": [{"@id": "pkg:golang/example.com/tool", "subcomponents": [{"@id": "pkg:golang/stdlib@v1.24.%d"}]}]}`, id, status, version)
	}
	statements := []string{about(0, 0, "affected")}
	for i := range 3000 {
		statements = append(statements, about(i/20, i%20, "not_affected"))
	}
	parsed, err := Parse([]byte(document(statements...)))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(parsed.Statements[:21]).To(HaveEach(HaveField("Products", HaveLen(1))), "the times of conflicting statements matter")
	g.Expect(parsed.Statements[21:]).To(And(HaveLen(149), HaveEach(HaveField("Products", HaveLen(20)))))
}
