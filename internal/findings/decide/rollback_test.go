// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/reader"
)

// newResolvedDeployment returns a Deployment whose builds v1 and v2 had CVE-1. Only v3 has replicas and a report.
func newResolvedDeployment(t *testing.T) *fakeCluster {
	c := newCluster(t)
	c.deploy(1)
	c.report(1, image("v1", "CVE-1"))
	c.deploy(2)
	c.report(2, image("v2", "CVE-1"))
	c.scaleToZero(1)
	c.deleteReport(1)
	c.deploy(3)
	c.report(3, image("v3"))
	c.scaleToZero(2)
	c.deleteReport(2)
	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
	return c
}

func TestRollbackToAReplacedRevisionIsStaleUntilItHasAReport(t *testing.T) {
	g := NewWithT(t)
	c := newResolvedDeployment(t)
	c.deploy(1)
	g.Expect(c.outcome()).To(Equal("Stale"))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("ReplicaSet web-1"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())
	c.report(1, image("v1", "CVE-1"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}

func TestRollbackToTheLastAffectedImageRecursWithoutAReport(t *testing.T) {
	g := NewWithT(t)
	c := newResolvedDeployment(t)
	c.deploy(2)
	g.Expect(c.outcome()).To(Equal("Stale"))
	g.Expect(ReturningDigests(&c.finding.Spec)).To(ConsistOf("sha256:v2"))
	c.runPod(2, "v2")
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}

func TestRollbackToAnEarlierImageIsStaleWhileTheCleanReportRemains(t *testing.T) {
	g := NewWithT(t)
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "v0")
	c.report(0, image("v0", "CVE-1"))
	c.runPod(0, "v1")
	c.report(0, image("v1", "CVE-2"))
	c.runPod(0, "v2")
	c.report(0, image("v2"))
	g.Expect(c.outcome()).To(Equal("Resolved"))
	g.Expect(ReturningDigests(&c.finding.Spec)).To(ConsistOf("sha256:v0", "sha256:v1"))
	c.runPod(0, "v0")
	g.Expect(c.outcome()).To(Equal("Stale"))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("shop/web:v0"))
}

func TestRollbackWhileTheReportIsMissing(t *testing.T) {
	for name, test := range map[string]struct{ cleanBuild, afterScan, want string }{
		"recurs if another image was clean":       {"fixed", "Resolved", "StillPresent CVE-1"},
		"stays stale if the same image was clean": {"old", "Stale", "Stale"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newWorkload(t, "StatefulSet")
			c.report(0, image("old", "CVE-1"))
			c.runPod(0, test.cleanBuild)
			c.report(0, image(test.cleanBuild))
			g.Expect(c.outcome()).To(Equal(test.afterScan))
			c.deleteReport(0)
			c.runPod(0, "old")
			c.advance(RolloutTime)
			g.Expect(c.outcome()).To(Equal(test.want))
		})
	}
}

func TestResolvedFindingIsWrittenOnlyWhenARolloutIsComplete(t *testing.T) {
	g, c := NewWithT(t), newResolvedDeployment(t)
	g.Expect(c.writesDuring(func() {
		c.deleteReport(3)
		c.advance(grace / 2)
		c.report(3, image("v3"))
		c.deploy(4)
		c.deleteReport(3)
		c.advance(grace / 2)
		c.report(4, image("v4"))
	})).To(BeZero())

	g.Expect(c.writesDuring(func() { c.scaleToZero(3) })).To(Equal(1), "a rollback must be able to name the new image")

	g.Expect(c.writesDuring(func() {
		c.scaleToZero(4)
		c.deleteReport(4)
		c.advance(2 * grace)
		c.deploy(4)
	})).To(BeZero())
}

func TestResolvedFindingIsStaleWhileANewRevisionHasNoReport(t *testing.T) {
	g := NewWithT(t)
	c := newResolvedDeployment(t)
	c.deploy(4)
	c.advance(grace - time.Second)
	g.Expect(c.outcome()).To(Equal("Resolved"))
	c.advance(time.Second)
	g.Expect(c.outcome()).To(Equal("Stale"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())
	c.deleteReport(3)
	c.report(4, image("v4"))
	g.Expect(c.outcome()).To(Equal("Stale"), "the fixed entries do not return while another revision has no report")
	c.scaleToZero(3)
	g.Expect(c.outcome()).To(Equal("Resolved"))
}

func TestRecreatedStatefulSetRecursWithItsOldPods(t *testing.T) {
	for name, isScanned := range map[string]bool{"with a report about the new template": true, "without a report": false} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newWorkload(t, "StatefulSet")
			c.runPod(0, "old")
			c.report(0, image("old", "CVE-1"))
			c.deleteReport(0)
			clear(c.pods) // orphaned Pods belong to no workload
			c.setState(reader.WorkloadGone)
			g.Expect(c.outcome()).To(Equal("WorkloadGone"))
			c.setState(reader.WorkloadExists)
			g.Expect(c.outcome()).To(Equal("WorkloadGone"))
			if isScanned {
				c.report(0, image("fixed"))
			}
			c.runPod(0, "old")
			g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
		})
	}
}

func TestAFindingThatBeginsDuringARolloutWatchesForBothImages(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("v1", "CVE-1"), image("v2", "CVE-1"))
	c.scan(day, image("v3"))

	g := NewWithT(t)
	g.Expect(c.outcome()).To(Equal("Resolved"))
	g.Expect(ReturningDigests(&c.finding.Spec)).To(ConsistOf("sha256:v1", "sha256:v2"))
}
