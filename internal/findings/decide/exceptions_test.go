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

// newSuppressedSet returns a workload whose state the Memo knows.
func newSuppressedSet(t *testing.T) *fakeCluster {
	c := newRunningSet(t, accepted, unrelated)
	c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{accepted}, Reason: "Unused"})
	c.reconcile()
	return c
}

func TestEachWorkloadOfAnImageRecordsARenewal(t *testing.T) {
	g, c := NewWithT(t), newSuppressedSet(t)
	other := c.finding.DeepCopy()
	c.now, c.suppressions[0].Spec.Reason = c.now.Add(day), "Renewed"
	c.reconcile()
	c.reconcile()

	c.finding = other
	c.reconcile()
	g.Expect(c.finding.Spec.History.Exceptions).To(HaveExactElements(HaveField("Reason", "Renewed"), HaveField("Reason", "Unused")))
}

func TestAnUpgradeWritesASuppressedFindingOnceAndChangesOnlyItsExceptions(t *testing.T) {
	g, c := NewWithT(t), newSuppressedSet(t)
	c.finding.Spec.History.Exceptions, c.finding.Spec.History.ExceptionsDigest = nil, ""
	before := c.finding.DeepCopy()

	g.Expect(c.writesDuring(func() {
		for range 3 {
			c.now = c.now.Add(day)
			c.restart()
		}
	})).To(Equal(1))

	after := c.finding.DeepCopy()
	g.Expect(after.Spec.History.Exceptions).To(HaveLen(1))
	after.Spec.History.Exceptions, after.Spec.History.ExceptionsDigest = nil, ""
	g.Expect(after).To(BeComparableTo(before), "a sink would hear of any other change")
}

func TestARuleIsNotRecordedForTheTimeBeforeItMatched(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "1")
	c.report(0, image("1", unrelated))
	c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{accepted}, Reason: "Unused"})
	c.suppressions[0].Generation, c.suppressions[0].CreationTimestamp.Time = 1, c.now

	c.now = c.now.Add(day)
	c.report(0, image("1", accepted, unrelated))
	NewWithT(t).Expect(c.finding.Spec.History.Exceptions).To(ConsistOf(HaveField("StartTime.Time", BeTemporally("==", c.now))))
}
