// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAPeriodIncludesItsLastDay(t *testing.T) {
	november := time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)
	for bounds, want := range map[[2]string]Period{
		{"", ""}:                     {},
		{"7d", ""}:                   {Since: daysFromNoon(-7).Time},
		{"", "2w"}:                   {Until: daysFromNoon(-14).Time},
		{"2026-11-01", "2026-11-01"}: {november, november.Add(24*time.Hour - time.Second)},
	} {
		NewWithT(t).Expect(ParsePeriod("--", bounds[0], bounds[1], noon)).To(Equal(want), "%q", bounds)
	}
}

func TestAnInvalidPeriodNamesTheFlag(t *testing.T) {
	for bounds, want := range map[[2]string]string{
		{"soon", ""}:       "--since=soon: must be a duration",
		{"2027-01-01", ""}: "--since=2027-01-01: must be in the past",
		{"", "soon"}:       "--until=soon: must be a date",
		{"1d", "2d"}:       "--until=2d: must not be earlier",
	} {
		_, err := ParsePeriod("--", bounds[0], bounds[1], noon)
		NewWithT(t).Expect(err).To(MatchError(HavePrefix(want)))
	}
}
