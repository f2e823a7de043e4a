// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestAFixNamesItsImage(t *testing.T) {
	for want, fixed := range map[string]candorv1alpha1.Artifact{
		"registry.example/shop/web:2": {Registry: "registry.example", Repository: "shop/web", Tag: "2", Digest: "sha256:b"},
		"nginx:2":                     {Registry: "index.docker.io", Repository: "library/nginx", Tag: "2", Digest: "sha256:b"},
		"shop/web:1@sha256:b":         {Repository: "shop/web", Tag: "1", Digest: "sha256:b"},
		"shop/web@sha256:b":           {Repository: "shop/web", Digest: "sha256:b"},
		"":                            {Digest: "sha256:b"},
	} {
		c, report := newWorkload(t, "StatefulSet"), image("")
		report.Artifact = fixed
		c.report(0, image("1", "CVE-1"))
		c.report(0, report)

		NewWithT(t).Expect(c.item("CVE-1")).To(And(HaveField("Outcome", resolved), HaveField("FixedBy", want)))
	}
}

func TestEachFixKeepsItsOwnImage(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("1", "CVE-1", "CVE-2", "CVE-3", "CVE-4"))
	c.scan(day, image("1", "CVE-1", "CVE-2", "CVE-3"))
	c.scan(day, image("2", "CVE-3"))
	c.scan(day, image("3"))
	c.scan(day, image("4"))

	g.Expect(c.finding.Spec.History.Closed).To(HaveExactElements(
		And(HaveField("IDs", "CVE-3"), HaveField("FixedBy", "shop/web:3")),
		And(HaveField("IDs", "CVE-1 CVE-2"), HaveField("FixedBy", "shop/web:2")),
		And(HaveField("IDs", "CVE-4"), HaveField("Outcome", isStale), HaveField("FixedBy", "")),
	))
}

func TestAnIDThatReturnsLosesItsFixingImage(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("1", "CVE-1"))
	c.scan(day, image("2"))
	firstFix := c.now
	c.scan(day, image("1", "CVE-1"))
	g.Expect(c.item("CVE-1").FixedBy).To(BeEmpty())

	c.scan(day, image("3"))
	g.Expect(c.item("CVE-1").FixedBy).To(Equal("shop/web:3"))

	earlier, _ := history.StateAt(c.item("CVE-1").EntryDates, firstFix)
	g.Expect(earlier).To(And(HaveField("Outcome", resolved), HaveField("FixedBy", "")))
}
