// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/test/support/builder"
)

func TestAllFormsOfAFileGiveTheSamePlan(t *testing.T) {
	r := sampleReports()
	want := asJSON(must(planFile(t, asJSON(listOf(r...)), Catalog{})))

	for form, content := range map[string]string{
		"JSON":        asJSON(listOf(r...)),
		"JSON array":  asJSON(r),
		"joined JSON": asJSON(r[0]) + "\n" + asJSON(listOf(r[1:]...)),
		"YAML":        asYAML(listOf(r...)),
		"YAML array":  "# saved\n" + asYAML(r),
		"YAML aliases": "a: &kind VulnerabilityReport\n" + strings.Replace(asYAML(r[0]), "kind: VulnerabilityReport", "kind: *kind", 1) +
			"---\n" + asYAML(r[1:]),
		"YAML documents": "---\n" + asYAML(r[0]) + "--- # more\n" + asYAML(listOf(r[1:]...)) + "...\n",
		"indented YAML":  "kind: List\nitems:\n\n# saved\n  " + strings.ReplaceAll(asYAML(r), "\n", "\n  "),
	} {
		for _, e := range []encoding.Encoding{
			unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
			unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		} {
			for _, lineEnd := range []string{"\n", "\r\n"} {
				plan, err := planFile(t, must(e.NewEncoder().String(strings.ReplaceAll(content, "\n", lineEnd))), Catalog{})
				NewWithT(t).Expect(asJSON(plan), err).To(Equal(want), "%s in %s with %q", form, e, lineEnd)
			}
		}
	}
}

func TestAListThatIsCutOffAnywhereIsAnError(t *testing.T) {
	list := listOf(sampleReports()[1])
	for _, content := range []string{asJSON(list), strings.TrimSpace(asYAML(list))} {
		for end := len("apiVersion: v1\nitems:"); end < len(content); end++ {
			NewWithT(t).Expect(planFile(t, content[:end], Catalog{})).Error().To(MatchError(ContainSubstring("cut off")), content[:end])
		}
	}
}

func TestAnUnusableFileIsAnErrorWithItsCause(t *testing.T) {
	report := sampleReports()[0]
	for _, c := range []struct{ content, cause string }{
		{" \n", "is empty"},
		{asJSON(listOf()), "no VulnerabilityReports"},
		{asYAML(listOf()), "no VulnerabilityReports"},
		{asYAML(builder.CheckReport("ConfigAuditReport", "shop", "Pod", "web", nil)), "only ConfigAuditReport"},
		{`{"SchemaVersion": 2, "Results": []}`, "Kubernetes resources"},
		{"NAMESPACE   NAME\nshop   web\n", "Kubernetes resources"},
		{"\x1f\x8b\x08\x01\x02", "compressed"},
		{"{\x00}\x00", "save it as UTF-8"},
		{asJSON(report) + "Error from server", "not valid JSON at byte"},
		{asYAML(report) + asYAML(report), "starts at line 1"},
		{`{"items": [], "metadata": {"continue": "next"}}`, "one page"},
		{`{"kind": "VulnerabilityReport"}`, "metadata.namespace"},
		{asJSON(newReport("web", "1.0", "not an entry")), "no report is usable"},
		{`{"report": {"vulnerabilities": [` + strings.Repeat("0,", 4*maxValues), "500,000 values"},
		{`["` + strings.Repeat("x", maxResourceBytes+1<<20), "larger than"},
		{strings.Repeat("x", maxResourceBytes+1<<20), "in YAML is limited"},
	} {
		NewWithT(t).Expect(planFile(t, c.content, Catalog{})).Error().To(MatchError(ContainSubstring(c.cause)))
	}
}

func TestTheOutputOfAnotherScannerIsRefusedWithThePrerequisite(t *testing.T) {
	for name, content := range map[string]string{
		"trivy":             `{"SchemaVersion": 2, "Results": []}`,
		"trivy's table":     "web:1 (debian 12)\n=====\nTotal: 1 (HIGH: 1)\n",
		"grype":             `{"matches": [], "descriptor": {"name": "grype"}}`,
		"roxctl":            `{"result": {"summary": {}, "vulnerabilities": []}}`,
		"alternate storage": `[{"metadata": {"name": "web"}, "report": {}}]`,
	} {
		NewWithT(t).Expect(planFile(t, content, Catalog{})).Error().To(MatchError(ContainSubstring("needs Trivy Operator or RHACS")), name)
	}
}

func TestYAMLThatWouldExhaustTheMemoryIsRefused(t *testing.T) {
	for name, content := range map[string]string{
		"a long value":            "a: " + strings.Repeat("x", maxYAMLBytes),
		"many values":             "a: [" + strings.Repeat("1,", maxValues) + "]",
		"aliases of a long value": "a: &a " + strings.Repeat("x", 1<<16) + "\nb: [" + strings.Repeat("*a,", 64) + "]",
		"aliases of many values":  "a: &a [" + strings.Repeat("[],", 1000) + "]\nb: [" + strings.Repeat("*a,", 500) + "]",
		"an anchor within itself": "a: &a [*a, *a]",
	} {
		NewWithT(t).Expect(planFile(t, content, Catalog{})).Error().To(MatchError(errYAMLTooLarge), name)
	}
}

func TestTheLimitForYAMLAppliesToEachReport(t *testing.T) {
	items := strings.ReplaceAll(asYAML(sampleReports()), "\n  metadata:", "\n  # "+strings.Repeat("x", maxYAMLBytes/2)+"\n  metadata:")
	for _, content := range []string{items, "items:\n" + items + "kind: List"} {
		NewWithT(t).Expect(len(content)).To(BeNumerically(">", maxYAMLBytes))
		NewWithT(t).Expect(planFile(t, content, Catalog{})).To(HaveField("Reports", 3))
	}
}

func TestADoubtfulReportCausesAWarning(t *testing.T) {
	g := NewWithT(t)
	shortened := newReport("short", "1.0")
	g.Expect(unstructured.SetNestedField(shortened.Object, int64(1), "report", "summary", "highCount")).To(Succeed())

	for warning, report := range map[string]*unstructured.Unstructured{
		"known severity":          newReport("unrated", "1.0", builder.Vulnerability("CVE-2026-1009", "tar", "UNKNOWN")),
		"repeats":                 sampleReports()[0],
		"fewer vulnerabilities":   shortened,
		"could not be fully read": newReport("odd", "1.0", "not an entry"),
		"ConfigAuditReport":       builder.CheckReport("ConfigAuditReport", "shop", "Pod", "web", nil),
	} {
		plan := must(planFile(t, asJSON(append(sampleReports(), report)), Catalog{}))
		g.Expect(plan.Warnings).To(HaveExactElements(ContainSubstring(warning)))
	}
}
