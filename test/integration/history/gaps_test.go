// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestAWorkloadWithoutScansKeepsItsRecordBeyondTheRetention(t *testing.T) {
	g := NewWithT(t)
	s := newSimulation(t, 0)
	s.api.create(builder.Policy("team-a", "default", []string{"trivy"}))
	s.advisories = []*advisory{{id: "CVE-2025-2", pkg: "zlib", severity: high}}
	w := s.newWorkload("Job", "team-a", "unscanned", namedOwner, "zlib")
	s.publishKEV()

	start := s.clock.Now()
	exportFebruary := func() string {
		var text strings.Builder
		period := triage.Period{Since: start.AddDate(0, 1, 0), Until: start.AddDate(0, 2, 0)}
		g.Expect(s.export(period, s.clock.Now()).WriteCSV(&text)).To(Succeed())
		return text.String()
	}

	s.catchUp()
	s.expireReport(w)
	s.runFor(60 * day)
	first := exportFebruary()
	g.Expect(first).To(ContainSubstring(",Stale," + formatCell(start)))
	g.Expect(first).To(ContainSubstring("A later export can differ"))

	s.runFor(90 * day)
	g.Expect(exportFebruary()).To(Equal(first))

	s.catchUp()
	g.Expect(exportFebruary()).To(ContainSubstring(",Open," + formatCell(start)))
	g.Expect(exportFebruary()).To(ContainSubstring("None known."))
}
