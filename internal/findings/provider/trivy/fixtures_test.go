// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/reports"
)

func TestEveryReportIsReadOrDroppedWithAReason(t *testing.T) {
	files, err := filepath.Glob("testdata/reports/*.yaml")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(files).NotTo(BeEmpty())
	seen := map[string]int{}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			g := NewWithT(t)
			object := readYAML(t, file)
			reportType := findReportType(object)
			report, err := readReport(reportType, object)
			if drop, ok := errors.AsType[*findings.Drop](err); ok {
				g.Expect(drop.Reason).NotTo(BeEmpty())
				g.Expect(drop.Detail).NotTo(BeEmpty())
				t.Logf("dropped: %s", drop)
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			seen[reportType.Provider]++
			again, err := readReport(reportType, reports.Decode(t, reportType, object))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(again).To(BeComparableTo(report), "decoded")
			expectValidReport(t, report)
			t.Logf("read as %s: %s %s/%s[%s], %d entries", reportType.Provider, report.Subject.Kind, report.Subject.Namespace,
				report.Subject.Name, report.Subject.Container, len(report.Entries))
		})
	}
	NewWithT(t).Expect(seen).To(And(HaveKey("trivy"), HaveKey("trivy/config"), HaveKey("trivy/rbac"), HaveKey("trivy/secrets")))
}

func readYAML(t *testing.T, file string) *unstructured.Unstructured {
	t.Helper()
	content, err := os.ReadFile(file)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	object := &unstructured.Unstructured{}
	NewWithT(t).Expect(yaml.Unmarshal(content, &object.Object)).To(Succeed())
	return object
}

func TestTrivysResultsShowWhetherItHasCheckedTheSystem(t *testing.T) {
	for name, want := range map[string]struct {
		family, major string
		systemEntries int
		isUnsupported bool
	}{
		"ubi9":           {"redhat", "9", 2, false},
		"ubi10":          {"redhat", "10", 0, true},
		"debian12":       {"debian", "12", 2, false},
		"debian-testing": {"debian", "forky/sid", 0, true},
		"unknown":        {"none", "", 0, true},
		// This report looks like that of a clean system. Only a comparison with the previous image can raise a doubt.
		"debian12-without-package-database": {"debian", "12", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, object := NewWithT(t), readYAML(t, filepath.Join("testdata/systems", name+".yaml"))
			reportType := findReportType(object)
			report, err := readReport(reportType, reports.Decode(t, reportType, object))
			g.Expect(err).NotTo(HaveOccurred())

			g.Expect(report.OSFamily).To(Equal(want.family))
			g.Expect(report.OSMajor).To(Equal(want.major))
			g.Expect(report.IsOSUnsupported).To(Equal(want.isUnsupported))

			parts := map[findings.Part]int{}
			for _, entry := range report.Entries {
				parts[entry.Part]++
			}
			g.Expect(parts[findings.PartOS]).To(Equal(want.systemEntries))
			g.Expect(parts[findings.PartApplication]).To(Equal(1), "Trivy checks the libraries on any system")
		})
	}
}
