// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestASummaryCountsAnOccurrenceOnceIfTwoScannersReportIt(t *testing.T) {
	g := NewWithT(t)
	trivy := webFinding(scanned(-20, high("A"), high("B"), high("C")), scanned(-5, high("A")))
	rhacs := webFinding(scanned(-20, high("A"), high("B"), high("C"), high("D")), scanned(-5, high("A"), high("B"), high("D")))
	rhacs.Spec.Source.Provider = "rhacs"
	start := daysFromNoon(-10).Time

	s := Summarize(append(ListRecords(trivy, nil), ListRecords(rhacs, nil)...), Window{Start: start, Recent: start, End: noon})
	g.Expect(s.Open).To(Equal(Tally{Vulnerabilities: 3, Containers: 1, Occurrences: 3}), "one scanner still reports B")
	g.Expect(s.Fixed.Occurrences).To(Equal(2))
	g.Expect(s.FixTimes).To(ConsistOf(HaveField("Fixed", 2)))
	g.Expect(s.Days[0].Total()).To(Equal(4))
	g.Expect(s.Days[len(s.Days)-1].Total()).To(Equal(3))
}
