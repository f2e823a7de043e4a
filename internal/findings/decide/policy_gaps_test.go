// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestTheTimeWithoutAPolicyEndsWhenOneReturns(t *testing.T) {
	for name, meanwhile := range map[string]func(*fakeCluster){
		"nothing has changed":      func(*fakeCluster) {},
		"the report is missing":    func(c *fakeCluster) { clear(c.reports) },
		"nothing runs":             func(c *fakeCluster) { clear(c.reports); clear(c.pods) },
		"the workload was deleted": func(c *fakeCluster) { clear(c.reports); clear(c.pods); c.state = reader.WorkloadGone },
		"the work has finished":    func(c *fakeCluster) { clear(c.pods); c.finished = c.now.Add(-30 * day) },
	} {
		for absence, gaps := range map[time.Duration]int{time.Minute: 0, day: 1} {
			t.Run(name+" after "+absence.String(), func(t *testing.T) {
				g, c := NewWithT(t), newSuppressedSet(t)
				policies := c.policies
				c.now, c.policies = c.now.Add(day), nil
				c.reconcile()
				g.Expect(c.finding.Spec.History.PolicyGaps).To(HaveLen(1))

				meanwhile(c)
				c.now, c.policies = c.now.Add(absence), policies
				c.reconcile()
				g.Expect(c.finding.Spec.History.PolicyGaps).To(And(HaveLen(gaps), Not(ContainElement(HaveField("EndTime", BeZero())))))
			})
		}
	}
}

func TestAReturningPolicyChangesNothingInAResolvedFinding(t *testing.T) {
	for name, meanwhile := range map[string]func(*fakeCluster){
		"nothing has changed":      func(*fakeCluster) {},
		"the workload was deleted": func(c *fakeCluster) { clear(c.reports); clear(c.pods); c.state = reader.WorkloadGone },
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newWorkload(t, "StatefulSet")
			c.runPod(0, "old")
			c.report(0, latest("old", "CVE-1"))
			c.report(0, latest("old", "CVE-1:LOW"))
			c.runPod(0, "new")
			c.report(0, latest("new"))
			c.advance(10 * day)
			g.Expect(c.states()).To(Equal("Resolved CVE-1=OutOfPolicy"))

			policies := c.policies
			c.policies = nil
			c.reconcile()
			meanwhile(c)
			c.now, c.policies = c.now.Add(time.Minute), policies
			c.reconcile()
			g.Expect(c.states()).To(Equal("Resolved CVE-1=OutOfPolicy"))
		})
	}
}
