// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

func TestTheChartStacksLowerSeveritiesOnTop(t *testing.T) {
	g := NewWithT(t)
	c := newChart([]triage.Day{{Open: triage.Counts{findings.Critical: 2, findings.Low: 5}}, {Open: triage.Counts{findings.Low: 1}}})
	g.Expect(c.Height).To(Equal(8))
	g.Expect(c.Bands).To(Equal([]band{{findings.Critical, "M0 8V6H1V8H2V8H1V8H0Z", 0}, {findings.Low, "M0 6V1H1V7H2V8H1V6H0Z", 1}}))
	g.Expect(newChart([]triage.Day{{}})).To(BeNil())
}
