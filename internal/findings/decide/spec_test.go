// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestSuppressionOfAPackageTypeOutlastsAGap(t *testing.T) {
	g, c, report := NewWithT(t), newCluster(t), image("a", "CVE-1", "CVE-2")
	report.Entries[0].Ecosystem, report.Entries[1].Ecosystem = findings.EcosystemNPM, findings.EcosystemDeb
	npm, deb := report.Entries[0].ID, report.Entries[1].ID
	byType := candorv1alpha1.Suppression{Spec: candorv1alpha1.SuppressionSpec{Packages: []string{"pkg:npm/*"}}}
	byID := candorv1alpha1.Suppression{Spec: candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{deb}}}
	byType.Name, byID.Name = "npm", "one"
	c.suppressions = []candorv1alpha1.Suppression{byType}
	c.scan(0, report)

	// Only a canary without vulnerabilities has a report.
	hiddenInGap := func(suppressions ...candorv1alpha1.Suppression) []bool {
		c.now, c.images, c.suppressions = c.now.Add(time.Minute), []findings.Report{image("b")}, suppressions
		for range 2 {
			in := c.input()
			in.Gap = &reader.Gap{Message: "The old revision has no report.", IsStillRunning: true}
			result, err := Next(c.finding, in)
			g.Expect(err).NotTo(HaveOccurred())
			c.finding = result.Finding
		}
		g.Expect(c.finding.Spec.Observed).To(Equal(stillPresent))
		return []bool{c.item(npm).Suppressed, c.item(deb).Suppressed}
	}
	g.Expect(hiddenInGap(byType)).To(Equal([]bool{true, false}))
	g.Expect(c.finding.Spec.Evidence.SuppressedBy).To(ConsistOf("npm"))
	g.Expect(hiddenInGap(byType, byID)).To(Equal([]bool{true, true}))
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(2))
	g.Expect(hiddenInGap(byType)[1]).To(BeFalse(), "the type does not take over the ID of a Suppression that has ended")
	g.Expect(hiddenInGap()).To(Equal([]bool{false, false}))
}
