// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheEndOfARuleAffectsOnlyItsOwnIDsWithoutAReport(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	ids := manyIDs(40, "CVE-1999-%d:CRITICAL") // The Finding lists only 25 entries.
	var rules []candorv1alpha1.SuppressionSpec
	for i := range 40 {
		ids = append(ids, fmt.Sprintf("CVE-2020-%d:HIGH:lib%d", i, i))
		rules = append(rules, candorv1alpha1.SuppressionSpec{Packages: []string{fmt.Sprint("lib", i)}})
	}
	c.runPod(0, "1")
	c.report(0, image("1", ids...))
	c.suppress(rules...)
	g.Expect(c.finding.Spec.Evidence.SuppressedBy).NotTo(ContainElement("rule-9"))

	clear(c.reports)
	c.unprovenFor, c.now = 2*grace, c.now.Add(day)
	c.reconcile()
	g.Expect(c.item("CVE-2020-9").Suppressed).To(BeTrue())

	c.suppressions = append(c.suppressions[:9], c.suppressions[10:]...)
	c.reconcile()
	g.Expect(c.item("CVE-2020-9").Suppressed).To(BeFalse(), "its rule was deleted")

	c.suppressions = c.suppressions[1:]
	c.reconcile()
	g.Expect(c.item("CVE-2020-0").Suppressed).To(BeFalse(), "its rule was deleted")
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(38), "the other IDs have their own rules")
	g.Expect(c.writesDuring(c.restart)).To(BeZero())
}
