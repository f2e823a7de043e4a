// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestAnInitContainerKeepsTheCauseOfEarlierVersions(t *testing.T) {
	for stored, want := range map[coverage.Cause]coverage.Cause{
		"":                     coverage.InitContainer,
		coverage.NeverScanned:  coverage.NeverScanned,
		coverage.ReportInvalid: coverage.InitContainer,
	} {
		g := gap{Container: coverage.Container{Cause: coverage.InitContainer}, start: start, causeStart: start, reported: stored}
		g.advance(timing{now: start.Add(grace), grace: grace})
		NewWithT(t).Expect(g.reported).To(Equal(want), "after %q", stored)
	}
}

func TestAnUnscannedImageKeepsTheCauseOfEarlierVersions(t *testing.T) {
	for _, cause := range []coverage.Cause{coverage.ImageNotScanned, coverage.ScanIncomplete, coverage.NotStarted} {
		for stored, want := range map[coverage.Cause]coverage.Cause{"": cause, coverage.ReportInvalid: coverage.ReportInvalid} {
			g := gap{Container: coverage.Container{Cause: cause}, start: start, causeStart: start, reported: stored}
			g.advance(timing{now: start.Add(grace), grace: grace})
			NewWithT(t).Expect(g.reported).To(Equal(want), "after %q", stored)
		}
	}
}

func TestACronJobThatHasNotRunKeepsTheCauseOfEarlierVersions(t *testing.T) {
	g := gap{Container: coverage.Container{Cause: coverage.NotStarted}, start: start, causeStart: start, reported: coverage.ImageNotScanned}
	g.advance(timing{now: start.Add(grace), grace: grace})
	NewWithT(t).Expect(g.reported).To(Equal(coverage.ImageNotScanned))
}
