// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestTheEarlierOfTwoResultsCanBeOutdated(t *testing.T) {
	scan := func(hour int, ids ...string) scanResult {
		result := scanResult{report: &findings.Report{}, started: time.Date(2030, 1, 1, hour, 0, 0, 0, time.UTC)}
		for _, id := range ids {
			result.report.Entries = append(result.report.Entries, findings.Entry{ID: id})
		}
		return result
	}
	for name, c := range map[string]struct {
		candidate, baseline scanResult
		want                [2]bool
	}{
		"one scan":                        {scan(1, "b"), scan(1, "a", "c"), [2]bool{false, false}},
		"a later candidate adds nothing":  {scan(2), scan(1, "a"), [2]bool{false, false}},
		"a later candidate adds an ID":    {scan(2, "b"), scan(1, "a"), [2]bool{false, true}},
		"a later baseline shares that ID": {scan(2, "b"), scan(3, "a", "b"), [2]bool{false, false}},
		"a later baseline has a new ID":   {scan(2), scan(3, "a", "c"), [2]bool{true, false}},
		"each has an ID of its own":       {scan(2, "b"), scan(3, "a", "c"), [2]bool{true, true}},
	} {
		candidate, baseline := results{running: scan(0, "a").report}.findOutdated(c.candidate, c.baseline)
		NewWithT(t).Expect([2]bool{candidate, baseline}).To(Equal(c.want), name)
	}
}
