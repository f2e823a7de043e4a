// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheImagesAndTheChartDecideHowLargeAnUpdateIs(t *testing.T) {
	for _, test := range []struct {
		chart, repository, from, to string
		want                        UpdateType
		skipped                     string
	}{
		{"", "web", "latest", "latest", UpdateDigest, ""},
		{"", "web", "1.25.2", "1.25.9", UpdatePatch, ""},
		{"", "web", "1.25.2", "1.26.0", UpdateMinor, ""},
		{"", "web", "1.25.2", "1.27.1", UpdateMinor, "between 1.25 and 1.27"},
		{"", "web", "2025.1.1", "2026.4.0", UpdateMajor, ""},
		{"", "postgres", "16.4", "16.8", UpdatePatch, ""},
		{"0.32.1", "web", "1.21.2", "1.21.2", UpdatePatch, ""},
		{"0.32.1", "web", "a1b2c3d", "2.0.0", UpdateMinor, ""},
		{"0.32.1", "web", "stable", "stable", UpdatePatch, ""},
		{"0.33.0", "web", "1.21.2", "1.21.3", UpdateMinor, ""},
		{"0.32.1", "web", "v1.21.2", "1.24.0-distroless", UpdateMinor, "between 1.21 and 1.24"},
		{"0.33.0", "web", "1.21.2", "2.0.2", UpdateMajor, ""},
		{"0.32.1", "web", "7-alpine", "8-alpine", UpdateMajor, ""},
		{"0.32.1", "web", "7", "7.4.1", UpdatePatch, ""},
	} {
		u := runningTag(test.from, test.to)
		u.Spec.Image.Repository = test.repository
		c := &u.Status.Candidates[0]
		changes := Changes(u.Spec.Image, *c)
		if test.chart != "" {
			c.Chart = &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "0.32.0", Version: test.chart, Images: changes}
		}

		g := NewWithT(t)
		g.Expect(TypeOf(u, c)).To(Equal(test.want), "%v", test)
		g.Expect(NameSkippedMinors(changes[0])).To(Equal(test.skipped), "%v", test)
		if test.chart != "" && test.want == UpdateMajor {
			g.Expect(ListMajorChanges(c)).To(Equal(changes), "%v", test)
		} else {
			g.Expect(ListMajorChanges(c)).To(BeEmpty(), "%v", test)
		}
	}
}
