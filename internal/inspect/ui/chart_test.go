// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func TestTheChartStacksLowerSeveritiesOnTop(t *testing.T) {
	g := NewWithT(t)
	c := newChart([]triage.Day{{Open: triage.Counts{findings.Critical: 2, findings.Low: 5}}, {Open: triage.Counts{findings.Low: 1}}})
	g.Expect(c.Height).To(Equal(8))
	isBand := func(label, path string, last int) OmegaMatcher {
		return And(HaveField("Label", label), HaveField("Path", path), HaveField("Last", last))
	}
	g.Expect(c.Bands).To(HaveExactElements(isBand("Critical", "M0 8V6H1V8H2V8H1V8H0Z", 0), isBand("Low", "M0 6V1H1V7H2V8H1V6H0Z", 1)))
	g.Expect(newChart([]triage.Day{{LastKnown: 1}}).Bands).To(HaveExactElements(isBand("Last known", "M0 1V0H1V1H0Z", 1)))
	g.Expect(newChart([]triage.Day{{}})).To(BeNil())
}
