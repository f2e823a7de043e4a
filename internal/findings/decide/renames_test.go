// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestSuppressionNeverMovesToAMoreSevereID(t *testing.T) {
	for severity, isSuppressed := range map[string]bool{"LOW": true, "MEDIUM": true, "HIGH": false, "CRITICAL": false} {
		t.Run(severity, func(t *testing.T) {
			g, c := NewWithT(t), newCluster(t)
			c.policies[0].Spec.MinSeverity = candorv1alpha1.SeverityLow
			c.suppressions = []candorv1alpha1.Suppression{{Spec: candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"TEMP-0000001"}}}}
			c.scan(0, image("a", "CVE-1", "TEMP-0000001:MEDIUM:expat:-"))
			g.Expect(c.item("TEMP-0000001").Suppressed).To(BeTrue())

			c.scan(day, image("a", "CVE-1", "CVE-2:"+severity+":expat:-"))
			g.Expect(c.item("CVE-2").Suppressed).To(Equal(isSuppressed))
			if !isSuppressed {
				g.Expect(c.record()).To(ContainElement("CVE-2 1 New@1"))
			}
		})
	}
}
