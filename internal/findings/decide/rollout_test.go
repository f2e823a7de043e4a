// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// newDeployment returns a Deployment whose first revision runs the build "old".
func newDeployment(t *testing.T, entries ...string) *fakeCluster {
	c := newCluster(t)
	c.deploy(1)
	c.report(1, image("old", entries...))
	return c
}

func TestCleanCanaryChangesNothingUntilItReplacesTheOldRevision(t *testing.T) {
	g := NewWithT(t)
	c := newDeployment(t, "CVE-1")
	g.Expect(c.writesDuring(func() {
		c.report(2, image("new"))
		c.deploy(2)
		c.scaleToZero(2)
		c.deploy(2)
	})).To(BeZero())
	c.scaleToZero(1)
	g.Expect(c.outcome()).To(Equal("Resolved"))
	c.deploy(1)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}

func TestStuckRolloutKeepsTheEntriesOfARevisionWithoutAReport(t *testing.T) {
	g := NewWithT(t)
	c := newDeployment(t, "CVE-1", "CVE-2")
	c.deploy(2)
	c.deleteReport(1)
	c.report(2, image("new", "CVE-2"))
	c.advance(grace + time.Minute)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("ReplicaSet web-1 still has replicas"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())

	c.report(2, image("new", "CVE-3:CRITICAL"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2 CVE-3"))
	c.report(2, image("new"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2 CVE-3"))
	c.scaleToZero(1)
	g.Expect(c.outcome()).To(Equal("Resolved"))
}

func TestOrdinaryRolloutWritesAtMostOnce(t *testing.T) {
	before := manyIDs(40, "CVE-2024-1%03d")
	for name, test := range map[string]struct {
		build             string
		after             []string
		writes            int
		hasNewFingerprint bool
	}{
		"the same image":                        {"old", before, 0, false},
		"a new image with the same entries":     {"new", before, 1, false},
		"an image that fixes entries":           {"new", before[2:], 1, true},
		"an image that fixes some and adds one": {"new", slices.Concat(before[2:], []string{"CVE-2023-1"}), 1, true},
	} {
		for oldReport, isDeleted := range map[string]bool{"kept": false, "deleted": true} {
			t.Run(name+", the old report is "+oldReport, func(t *testing.T) {
				g := NewWithT(t)
				c := newDeployment(t, before...)
				fingerprint := findings.Fingerprint(findings.Of(c.finding))
				g.Expect(c.writesDuring(func() {
					c.deploy(2)
					if isDeleted {
						c.deleteReport(1)
					}
					c.advance(30 * time.Second)
					c.report(2, image(test.build, test.after...))
					c.advance(time.Minute)
					c.scaleToZero(1)
				})).To(Equal(test.writes))
				g.Expect(c.finding.Spec.Evidence.Total).To(BeEquivalentTo(len(test.after)))
				hasNewFingerprint := findings.Fingerprint(findings.Of(c.finding)) != fingerprint
				g.Expect(hasNewFingerprint).To(Equal(test.hasNewFingerprint))
			})
		}
	}
}

func TestSlowRolloutListsTheEntriesOfBothRevisions(t *testing.T) {
	g := NewWithT(t)
	c := newDeployment(t, "CVE-1")
	c.advance(time.Hour)
	c.deploy(2)
	c.report(2, image("new", "CVE-2"))
	c.advance(RolloutTime - time.Second)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
	c.advance(time.Second)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
}

func TestReportOfAnIdleRevisionIsIgnoredDuringARescan(t *testing.T) {
	g := NewWithT(t)
	c := newCluster(t)
	c.deploy(1)
	c.scaleToZero(1)
	c.report(1, image("old", "CVE-1"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"), "the current revision counts without replicas")
	c.deploy(2)
	c.report(2, image("new"))
	g.Expect(c.outcome()).To(Equal("Resolved"))
	c.deleteReport(2)
	g.Expect(c.outcome()).To(Equal("Resolved"))
}

// newStuckRollout returns a Deployment with more entries than its Finding lists. The revision that has them has lost its report.
func newStuckRollout(t *testing.T, ids, suppressed []string) *fakeCluster {
	c := newDeployment(t, ids...)
	c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: suppressed})
	c.deploy(2)
	c.deleteReport(1)
	c.report(2, image("new"))
	return c
}

func TestSuppressionOfUnlistedEntriesEndsDuringAGap(t *testing.T) {
	g := NewWithT(t)
	ids := manyIDs(40, "CVE-2024-1%03d")
	c := newStuckRollout(t, ids, ids)
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(40))
	c.suppress()
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeZero())
}

func TestUnlistedEntriesStillCountWhenAnEntryIsAddedDuringAGap(t *testing.T) {
	g := NewWithT(t)
	ids := manyIDs(40, "CVE-2024-1%03d")
	c := newStuckRollout(t, ids, append([]string{"CVE-2026-1"}, ids[:25]...))
	c.report(2, image("new", "CVE-2026-1:CRITICAL"))
	g.Expect(c.finding.Spec.Evidence).To(And(HaveField("Total", int32(41)), HaveField("Suppressed", int32(26))))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())
}

func TestAnIDThatOnlyAnAbandonedCanaryHadIsClosed(t *testing.T) {
	g := NewWithT(t)
	c := newDeployment(t, "CVE-1")
	c.deploy(2)
	c.deleteReport(1)
	c.report(2, image("new", "CVE-1", "CVE-2"))
	c.advance(grace + time.Minute)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))

	c.report(2, image("new", "CVE-1"))
	c.scaleToZero(2)
	c.report(1, image("old", "CVE-1"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}
