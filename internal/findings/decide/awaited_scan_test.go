// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAFindingAwaitsTheScanOfAFinishedRollout(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		g.Expect(r.writesDuring(func() { r.start(1) })).To(BeZero(), "the scanned image still runs")

		g.Expect(r.writesDuring(func() { r.stop(0) })).To(Equal(1))
		g.Expect(r.finding.Spec.ObservedReason).To(ContainSubstring("awaits its scan"))
		g.Expect(r.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))

		g.Expect(r.writesDuring(r.restart)).To(BeZero())

		g.Expect(r.writesDuring(func() { r.scanVersion(1) })).To(Equal(1))
		g.Expect(r.finding.Spec.ObservedReason).To(BeEmpty())
		g.Expect(r.isMoving).To(BeFalse())
	})
}

func TestARescanIsNoRollout(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		r.podReads = nil
		g.Expect(r.writesDuring(func() {
			r.deleteReport(0)
			r.runTag(0, "v0", "v0")
			r.scanVersion(0)
		})).To(BeZero())
		g.Expect(r.podReads).To(BeEmpty())
	})
}
