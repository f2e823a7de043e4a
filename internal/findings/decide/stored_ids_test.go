// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestAStoredConfigurationErrorKeepsTheIDThatIncludesItsPosition(t *testing.T) {
	report := func(idsAndMessages ...string) findings.Report {
		r := findings.Report{Summary: "Rejected: " + idsAndMessages[1]}
		r.Artifact.Tag = "v1"
		for i := 0; i < len(idsAndMessages); i += 2 {
			r.Entries = append(r.Entries, findings.Entry{Rank: findings.High, ID: idsAndMessages[i], Message: idsAndMessages[i+1]})
		}
		return r
	}
	for _, message := range []string{"no such block", strings.Repeat("no such block ", 30)} {
		g, c := NewWithT(t), newCluster(t)
		c.reportType.Class = findings.ClassConfigurationError
		c.scan(0, report("old-1", "4:1: "+message, "old-2", "19:1: "+message))
		writes := c.writes
		c.scan(day, report("new-1", message))
		g.Expect(c.writes).To(Equal(writes))

		c.scan(day, report("new-1", message, "new-2", "port in use"))
		g.Expect(c.finding.Spec.History.Closed).To(BeEmpty())
		g.Expect(c.finding.Spec.Evidence.Top).To(ConsistOf(HaveField("ID", "old-1"), HaveField("ID", "old-2"), HaveField("ID", "new-2")))
		c.scan(day, report("new-2", "port in use"))
		g.Expect(c.finding.Spec.Evidence.Top).To(ConsistOf(HaveField("ID", "new-2")))
	}
}
