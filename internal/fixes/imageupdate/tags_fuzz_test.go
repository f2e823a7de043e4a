// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// A scanner's report or a chart's index can name versions that no registry would accept as a tag.
func FuzzParseVersion(f *testing.F) {
	for _, pair := range [][2]string{
		{"1.27.1", "1.27.2"},
		{"v2.4-alpine", "v2.5-rc.1-alpine"},
		{"1-74", "1-120.1684740828"},
		{"4.0.13-22", "4.0.14-22"},
		{"11.0.1-security-01", "11.0.1.post2"},
		{"21.0.4_7-jre", "21.0.4-debian-12-r9"},
		{"1.2-build.7", "1.2-20300105T0930Z"},
		{"v4.16.0-203006131906.p0.g3a1c9f2.el9", "beta-1.2-ga1b2c3d-ls275"},
		{"latest", "master-b6eac6c3-20300820.0955"},
		{"1.2-3", "1.3-#"},
	} {
		f.Add(pair[0], pair[1])
	}
	f.Fuzz(func(t *testing.T, tag, otherTag string) {
		g := NewWithT(t)
		v, isVersion := parseVersion(tag)
		g.Expect(IsVersioned(tag)).To(Equal(isVersion))
		if !isVersion {
			g.Expect(v).To(BeZero())
			return
		}

		g.Expect(len(v.numbers)).To(BeNumerically(">", v.dotted))
		g.Expect(v.numbers).To(HaveEach(BeNumerically(">=", 0)))
		g.Expect(v.countFixedParts("postgres", candorv1alpha1.UpdateScopePatch)).To(BeNumerically("<=", v.dotted))
		g.Expect(v.isNewerRelease(v)).To(BeFalse())

		other, _ := parseVersion(otherTag)
		if other.variant != v.variant {
			return
		}
		g.Expect(other.numbers).To(HaveLen(len(v.numbers)), "the numbers of one variant are compared by their position")
		if v.isNewerRelease(other) {
			g.Expect(other.isNewerRelease(v)).To(BeFalse())
		}
		if v.hasVariantNumber(map[string]version{otherTag: other}) {
			g.Expect(other.build()).To(Equal(v.build()))
		}
	})
}
