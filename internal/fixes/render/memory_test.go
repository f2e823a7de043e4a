// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"runtime/debug"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheManagerAndTheProgramFitTheContainer(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct{ container, used, program, manager int64 }{
		{512, 60, 192, 224},
		{512, 300, 123, 316},
		{512, 410, 40, 426},
		{1024, 700, 192, 736},
	} {
		program, manager := divideMemory(c.container<<20, c.used<<20)
		g.Expect([]int64{program >> 20, manager >> 20}).To(Equal([]int64{c.program, c.manager}), "%+v", c)
		g.Expect(footprint(program) + manager).To(BeNumerically("<", c.container<<20))
	}
}

func TestTheManagersTargetIsLoweredButNeverRaised(t *testing.T) {
	g, r := NewWithT(t), &Renderer{ContainerMemory: 4096 << 20}
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for usual, want := range map[int64]int64{4000 << 20: 3808 << 20, 2000 << 20: 2000 << 20} {
		debug.SetMemoryLimit(usual)
		_, restore, err := r.reserveMemory()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(debug.SetMemoryLimit(-1)).To(Equal(want))
		restore()
		g.Expect(debug.SetMemoryLimit(-1)).To(Equal(usual))
	}
}

func TestReadingTheMemoryAllocatesNothing(t *testing.T) {
	usedMemory := NewMemoryGauge()
	NewWithT(t).Expect(testing.AllocsPerRun(100, func() { usedMemory() })).To(BeZero())
}
