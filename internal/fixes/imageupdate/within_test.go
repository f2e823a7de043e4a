// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnUpdateIsWithinAScopeOnlyIfItCannotBeLarger(t *testing.T) {
	for _, test := range []struct {
		chart, from, to      string
		isPatch, isUpToMinor bool
	}{
		{"", "1.25.2", "1.25.9", true, true},
		{"", "1.25.2-alpine", "1.25.2-alpine", true, true},
		{"", "1.25", "1.25", true, true},
		{"", "7", "7", false, true},
		{"", "v7-alpine", "v7-alpine", false, true},
		{"", "1.25.2", "1.26.0", false, true},
		{"", "0.16.2", "0.17.0", false, true},
		{"", "1.25.2", "2.0.0", false, false},
		{"", "2026.12.1", "2027.1.0", false, false},
		{"0.32.1", "1.21.2", "1.21.3", true, true},
		{"0.32.1", "1.21.2", "1.22.0", false, true},
		{"0.32.1", "a1b2c3d", "e4f5a6b", false, true},
		{"0.33.0", "1.21.2", "1.21.3", false, true},
		{"0.32.1", "1.21.2", "2.0.0", false, false},
	} {
		u := runningTag(test.from, test.to)
		c := &u.Status.Candidates[0]
		if test.chart != "" {
			c.Chart = &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "0.32.0", Version: test.chart, Images: Changes(u.Spec.Image, *c)}
		}

		g := NewWithT(t)
		g.Expect(IsWithin(u, c, "")).To(Equal(test.isPatch), "%v", test)
		g.Expect(IsWithin(u, c, candorv1alpha1.UpdateScopePatch)).To(Equal(test.isPatch), "%v", test)
		g.Expect(IsWithin(u, c, candorv1alpha1.UpdateScopeMinor)).To(Equal(test.isUpToMinor), "%v", test)
	}
}
