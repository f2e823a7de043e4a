// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

var now = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

// convert returns each Suppression as "IDS PACKAGES EXPIRY REASON", and the warnings.
func convert(g Gomega, content string, images ...string) (specs, warnings []string) {
	list, err := Parse("", []byte(content))
	g.Expect(err).NotTo(HaveOccurred())
	c := Convert(list, images, "", now)
	for _, spec := range c.Specs {
		g.Expect(spec.ImageRepositories).To(ConsistOf(images))
		expiry := "never"
		if spec.ExpiresAt != nil {
			expiry = spec.ExpiresAt.Format(time.RFC3339)
		}
		if spec.UntilFixAvailable {
			expiry += "/fix"
		}
		specs = append(specs, fmt.Sprint(spec.VulnerabilityIDs, spec.Packages, " "+expiry+" "+spec.Reason))
	}
	return specs, c.Warnings
}

func TestTrivyIgnore(t *testing.T) {
	const content = "\ufeff# reviewed\r\nCVE-2030-0002 # unused\r\n\r\n  CVE-2030-0001\nCVE-2030-0003 exp:2031-02-03 owner:web\n" +
		"CVE-2030-0004 exp:03/02/2031\nCVE-2030-0005 exp:2029-01-01\nAVD-KSV-0014\nLGPL-2.1\nCVE-2030-0006,CVE-2030-0007"
	g := NewWithT(t)
	specs, warnings := convert(g, content, "example.com/web")
	g.Expect(specs).To(ConsistOf(
		"[CVE-2030-0001 CVE-2030-0002] [] never Imported from .trivyignore",
		"[CVE-2030-0003] [] 2031-02-03T00:00:00Z Imported from .trivyignore",
		"[CVE-2030-0005] [] 2029-01-01T00:00:00Z Imported from .trivyignore"))
	g.Expect(warnings).To(HaveExactElements(
		MatchRegexp("^line 6: CVE-2030-0004 skipped: .*exp:YYYY-MM-DD"), HavePrefix("line 7: CVE-2030-0005 expired"),
		MatchRegexp("^line 8: AVD-KSV-0014 skipped: .*--all-images"), MatchRegexp("^line 9: .*licenses"), MatchRegexp("^line 10: .*one word")))
	specs, _ = convert(g, content)
	g.Expect(specs).To(ContainElement(HavePrefix("[AVD-KSV-0014 CVE-2030-0001 CVE-2030-0002]")))
}

func TestTrivyIgnore_NamesFurtherIDsOnALine(t *testing.T) {
	g := NewWithT(t)
	specs, warnings := convert(g, "CVE-2030-0001 cve-2030-0002, KSV014 unused # like CVE-2030-0003")
	g.Expect(specs).To(ConsistOf(HavePrefix("[CVE-2030-0001] ")))
	g.Expect(warnings).To(HaveExactElements(MatchRegexp("^line 1: cve-2030-0002 skipped: .*own line"), HavePrefix("line 1: KSV014 skipped")))
}

func TestTrivyIgnoreYAML(t *testing.T) {
	g := NewWithT(t)
	specs, warnings := convert(g, `vulnerabilities:
- &first {id: CVE-2030-0001, statement: Unused., expired_at: 2031-02-03, paths: []}
- {<<: *first, id: CVE-2030-0002, expired_at: "2031-02-03"}
- {id: CVE-2030-0003, purls: ["pkg:maven/org.example/core@2.10", "pkg:deb/debian/curl"]}
misconfigurations:
- id: KSV014
`)
	g.Expect(warnings).To(BeEmpty())
	g.Expect(specs).To(ConsistOf(
		"[CVE-2030-0001 CVE-2030-0002] [] 2031-02-03T00:00:00Z Unused.",
		"[CVE-2030-0003] [curl org.example:core@2.10] never Imported from .trivyignore.yaml",
		"[KSV014] [] never Imported from .trivyignore.yaml"))
}

func TestGrype(t *testing.T) {
	g := NewWithT(t)
	specs, warnings := convert(g, `fail-on-severity: high
ignore:
- {vulnerability: GHSA-jfh8-c2jp-5v3q, reason: Unused., include-aliases: true}
- {vulnerability: CVE-2030-0001, package: {name: curl, version: 8.10}}
- {package: {name: curl, version: 8.10}}
`)
	g.Expect(warnings).To(ConsistOf(HavePrefix("line 3: GHSA-jfh8-c2jp-5v3q may not match")))
	g.Expect(specs).To(ConsistOf("[GHSA-jfh8-c2jp-5v3q] [] never Unused.",
		"[CVE-2030-0001] [curl@8.10] never Imported from .grype.yaml", "[] [curl@8.10] never Imported from .grype.yaml"))
}

func TestGrype_ReadsFixStatesAndPackageTypes(t *testing.T) {
	const content = `ignore:
- {fix-state: not-fixed, reason: A}
- {fix-state: wont-fix, reason: A}
- {fix-state: unknown, reason: A}
- {vulnerability: CVE-2031-0001, fix-state: wont-fix, reason: A}
- {vulnerability: CVE-2031-0002, reason: A}
- {package: {type: java-archive}, reason: A}
- {vulnerability: CVE-2031-0003, package: {type: python, name: zope.event, version: 5.0}, reason: A}
`
	g := NewWithT(t)
	specs, warnings := convert(g, content, "example.com/web")
	g.Expect(specs).To(ConsistOf("[] [] never/fix A", "[CVE-2031-0001] [] never/fix A", "[CVE-2031-0002] [] never A",
		"[] [pkg:maven/*] never A", "[CVE-2031-0003] [pkg:pypi/zope.event@5.0] never A"))
	g.Expect(warnings).To(ConsistOf(HavePrefix("line 5: CVE-2031-0001 also applies to the fix-state not-fixed and unknown")))
	_, warnings = convert(g, content)
	g.Expect(warnings).To(ContainElement(MatchRegexp("^line 2: skipped: .*--image-repository")))
}

func TestTrivyIgnoreYAML_ReadsPackageURLsFromReports(t *testing.T) {
	g := NewWithT(t)
	specs, warnings := convert(g, "vulnerabilities: [{id: CVE-1, purls: ['pkg:rpm/redhat/tar@1.34-6.el9?arch=x86_64&distro=redhat-9.4&epoch=2']}]")
	g.Expect(specs).To(ConsistOf(HavePrefix("[CVE-1] [tar@2:1.34-6.el9] ")))
	g.Expect(warnings).To(ConsistOf(HavePrefix("line 1: CVE-1 applies to every architecture")))
}

func TestConvert_NeverWidensARule(t *testing.T) {
	for content, cause := range map[string]string{
		"vulnerabilities: [{id: CVE-1, paths: [usr/bin/*]}]":                           "paths",
		"vulnerabilities: [{id: CVE-1, expires_at: 2031-01-01}]":                       "expires_at",
		"vulnerabilities: [{id: CVE-1, expired_at: 03/02/2031}]":                       "expired_at",
		"vulnerabilities: [{id: CVE-1, purls: ['pkg:deb/debian/curl?file_path=bin']}]": "file_path",
		"vulnerabilities: [{id: CVE-1, purls: ['pkg:oci/nginx']}]":                     "an image",
		"vulnerabilities: [{id: CVE-1, purls: [curl]}]":                                "package URL",
		"vulnerabilities: [{id: CVE-1, purls: pkg:npm/a}]":                             "wrong type",
		"vulnerabilities: [{statement: Unused.}]":                                      "id is missing",
		"vulnerabilities: [CVE-1]":                                                     "mapping",
		"{secrets: [], vulns: [{id: CVE-1}]}":                                          "vulns",
		"licenses: [{id: MIT}]":                                                        "licenses",
		"ignore: [{vulnerability: CVE-1, fix-state: fixed}]":                           "fix-state",
		"ignore: [{vulnerability: CVE-1, package: {type: binary}}]":                    "package.type",
		"ignore: [{vulnerability: CVE-1, package: curl}]":                              "mapping",
		"ignore: [{vulnerability: CVE-1, package: {version: 1}}]":                      "package.version",
		"ignore: [{package: {name: lib.*}}]":                                           "regular expression",
		"ignore: [{fix-state: wont-fix}]":                                              "both fix-state",
		"ignore: [{fix-state: wont-fix, package: {type: deb}}]":                        "both fix-state",
		"ignore: [{reason: Unused.}]":                                                  "neither",
	} {
		g := NewWithT(t)
		specs, warnings := convert(g, content)
		g.Expect(specs).To(BeEmpty(), content)
		g.Expect(warnings).To(ConsistOf(And(HavePrefix("line 1:"), ContainSubstring("skipped"), ContainSubstring(cause))))
	}
}

func TestConvert_SplitsLongListsAndKeepsNames(t *testing.T) {
	g := NewWithT(t)
	var content strings.Builder
	for i := range 150 {
		fmt.Fprintf(&content, "CVE-2030-%04d\n", i)
	}
	long, short := Convert(parseLines(content.String()), nil, "", now), Convert(parseLines("CVE-2030-9999"), nil, "", now)
	g.Expect(long.Specs).To(ConsistOf(HaveField("VulnerabilityIDs", HaveLen(100)), HaveField("VulnerabilityIDs", HaveLen(50))))
	g.Expect(long.Specs).To(HaveKey(slices.Collect(maps.Keys(short.Specs))[0]))
}

func TestParse_RejectsOtherFiles(t *testing.T) {
	for content, cause := range map[string]string{
		`{"bomFormat": "CycloneDX", "vulnerabilities": [{"id": "CVE-1"}]}`: "CycloneDX",
		`{"document": {"csaf_version": "2.0"}}`:                            "CSAF",
		`{"@context": "https://openvex.dev/ns"}`:                           "VEXSource",
		"package trivy\n\ndefault ignore = false\n":                        "Rego",
		"severity: HIGH":              "found no rules",
		"- CVE-1":                     "found no rules",
		"ignore: CVE-1":               "must be a list",
		"ignore: [":                   "line 1",
		"ignore: []\nignore: []":      "already defined",
		"ignore: []\n---\nignore: []": "several",
	} {
		_, err := Parse("", []byte(content))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(cause)), content)
	}
}

func TestWrongIndentationIsReportedWithItsLine(t *testing.T) {
	for _, indentation := range []string{"\t", "\u00a0\u00a0", "\u00a0 ", " \u00a0"} {
		_, err := Parse("", []byte("ignore:\n- vulnerability: CVE-2024-3094\n"+indentation+"package: {name: xz}\n"))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("line 3 is indented with")), "%q", indentation)
	}
}

func TestTabsAndNonBreakingSpacesAreAcceptedWhereTheyAreValid(t *testing.T) {
	for _, content := range []string{
		"{\n\t\"ignore\": [{\"vulnerability\": \"CVE-2024-3094\"}]\n}",
		"ignore:\n- vulnerability: CVE-2024-3094\n  reason: |\n    Not\n    \u00a0reachable\n",
	} {
		NewWithT(t).Expect(Parse("", []byte(content))).To(HaveField("Rules", ConsistOf(HaveField("ID", "CVE-2024-3094"))), content)
	}
}
