// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAStepGivesTheDateOfAWeekOldScan(t *testing.T) {
	g := NewWithT(t)
	step := Of(parseUpdate(t, "proposal: {tag: v2, scanTime: '2026-11-24T12:00:00Z'}"))

	g.Expect(step.Describe(noon.Add(-time.Second))).To(Equal("Deploy the new version."))
	short, _ := step.Sentences(noon).Fit(0)
	g.Expect(short.String()).To(ContainSubstring("The scan is from 2026-11-24"))
	g.Expect(step.Key()).To(Equal("Deploy the new version."), "the age alone is no news")
}
