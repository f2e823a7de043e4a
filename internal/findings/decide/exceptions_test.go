// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestEachIDKeepsItsOwnRuleWithoutAReport(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	ids := []string{"CVE-2020-1:HIGH:curl", "CVE-2020-2:HIGH:zlib"}
	for i := range 40 { // The Finding lists only 25 entries.
		ids = append(ids, fmt.Sprintf("CVE-1999-%d:CRITICAL", i))
	}
	for _, name := range []string{"curl", "zlib"} {
		rule := candorv1alpha1.Suppression{Spec: candorv1alpha1.SuppressionSpec{Packages: []string{name}, Reason: "Unused"}}
		rule.Name = name
		c.suppressions = append(c.suppressions, rule)
	}
	c.runPod(0, "1")
	c.report(0, image("1", ids...))

	clear(c.reports)
	c.unprovenFor = 2 * grace
	for _, reason := range []string{"Unused", "Renewed"} {
		c.now, c.suppressions[0].Spec.Reason = c.now.Add(day), reason
		c.reconcile()
		g.Expect(history.ExceptionsAt(c.finding.Spec.History, c.now)).To(And(
			HaveKeyWithValue(history.Key("CVE-2020-1"), ConsistOf(And(HaveField("Rule", "curl"), HaveField("Reason", reason)))),
			HaveKeyWithValue(history.Key("CVE-2020-2"), ConsistOf(HaveField("Rule", "zlib")))))
	}
}
