// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"bytes"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/watch/listwatch"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestSkippingKnownListsChangesNoReport(t *testing.T) {
	g, reportType := NewWithT(t), SearchedReportTypes()[0]
	valid := []any{builder.PackageVulnerability(xz, "HIGH", "deb", "xz", "5.6.0", "5.6.2")}
	partial := append([]any{"not an object"}, valid...)
	onUnknownSystem := func(report *unstructured.Unstructured) {
		g.Expect(unstructured.SetNestedField(report.Object, "none", "report", "os", "family")).To(Succeed())
	}
	reports := []*unstructured.Unstructured{
		builder.VulnerabilityReport("team-a", "StatefulSet", "first", "app", valid),
		builder.VulnerabilityReport("team-a", "StatefulSet", "same-image", "app", valid),
		builder.VulnerabilityReport("team-a", "StatefulSet", "other-image", "app", valid, builder.Tag("2"), onUnknownSystem),
		builder.VulnerabilityReport("team-a", "StatefulSet", strings.Repeat("long", 100), "app", valid),
		builder.VulnerabilityReport("team-a", "StatefulSet", "partial", "app", partial),
		builder.VulnerabilityReport("team-a", "StatefulSet", "partial-again", "app", partial),
		builder.VulnerabilityReport("team-a", "StatefulSet", "clean", "app", []any{}, onUnknownSystem),
		builder.VulnerabilityReport("team-a", "StatefulSet", "clean-again", "app", []any{}, onUnknownSystem),
	}
	read := func(adjust ...func(sparse.Fields)) (*inventory, []*reportPart) {
		decode := listwatch.Unstructured(reportType.Kind, ReportPartFields(reportType), adjust...)
		s, parts := NewSearch(), make([]*reportPart, len(reports))
		for i, report := range reports {
			data, err := report.MarshalJSON()
			g.Expect(err).NotTo(HaveOccurred())
			object, err := decode(sparse.NewDecoder(bytes.NewReader(data)))
			g.Expect(err).NotTo(HaveOccurred())

			parts[i] = NewReportPart(reportType, object.(*unstructured.Unstructured)).(*reportPart)
			s.Add(parts[i])
		}
		return s.inventory, parts
	}

	want, _ := read()
	got, parts := read(func(fields sparse.Fields) { SkipKnownLists(reportType, fields) })

	g.Expect(got.reports).To(Equal(want.reports))
	g.Expect(got.invalid).To(And(Equal(want.invalid), HaveLen(3)))
	g.Expect(got.advisories).To(Equal(want.advisories))
	g.Expect(want.packageURLs).To(HaveLen(2))
	for installed, url := range want.packageURLs {
		g.Expect(got.packageURLOf(installed)).To(Equal(url))
	}
	g.Expect(parts[2].content).To(BeIdenticalTo(parts[0].content))
}
