// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"maps"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

// checkResults maps each check to PASS, FAIL or ERROR. A check that needs a manual review has no result, like one that was deleted.
type checkResults map[string]string

// newComplianceScan returns a scan of a tool that writes one report for each check, including those that pass.
func newComplianceScan(t *testing.T) *fakeCluster {
	c := newWorkload(t, "ComplianceScan")
	c.container = ""
	c.reportType.Class = findings.ClassCheck
	c.reportType.IsCombined = true
	c.reportType.Scan = &findings.ScanType{}
	return c
}

// check replaces all results.
func (c *fakeCluster) check(results checkResults) {
	c.t.Helper()
	c.results = nil
	for _, id := range slices.Sorted(maps.Keys(results)) {
		report := findings.Report{Name: id, Subject: findings.Subject{Kind: c.kind, Name: c.name}}
		switch results[id] {
		case "PASS":
			report.Passed = []string{id}
		case "FAIL":
			report.Entries = []findings.Entry{{ID: id, Rank: findings.High}}
		case "ERROR":
			report.Entries = []findings.Entry{{ID: id, IsError: true}}
		}
		c.results = append(c.results, report)
	}
	c.reconcile()
}

func TestCheckIsResolvedOnlyByPassing(t *testing.T) {
	for name, test := range map[string]struct {
		audit string
		// others is the number of checks that fail at first, and are listed before the check "audit".
		others int
	}{
		"no result": {"", 0},
		"an error":  {"ERROR", 0},
		"no result, and only the history lists the check": {"", 25},
		"an error, and only the history lists the check":  {"ERROR", 25},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newComplianceScan(t)
			check := func(audit, others string) {
				results := checkResults{"login": "PASS"}
				if audit != "" {
					results["audit"] = audit
				}
				for _, id := range manyIDs(test.others, "account-%d") {
					results[id] = others
				}
				c.check(results)
			}
			check("FAIL", "FAIL")
			check(test.audit, "PASS")
			g.Expect(c.finding.Spec).To(And(
				HaveField("Observed", stillPresent), HaveField("ObservedReason", ContainSubstring("audit"))))
			g.Expect(c.outcome()).To(Equal("StillPresent audit"))
			g.Expect(c.item("audit").Outcome).To(BeEmpty())
			c.advance(grace)
			g.Expect(c.outcome()).To(Equal("Stale"))
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
			check("PASS", "PASS")
			g.Expect(c.outcome()).To(Equal("Resolved"))
		})
	}
}

func TestCheckWithoutAResultIsClosedAsStaleWhileAnotherFails(t *testing.T) {
	g := NewWithT(t)
	c := newComplianceScan(t)
	c.check(checkResults{"audit": "FAIL", "login": "FAIL"})
	c.check(checkResults{"login": "FAIL"})
	g.Expect(c.outcome()).To(Equal("StillPresent audit login"))
	c.advance(grace)
	g.Expect(c.outcome()).To(Equal("StillPresent login"))
	g.Expect(c.item("audit").Outcome).To(Equal(isStale))
}

func TestCheckWithATruncatedIDIsResolved(t *testing.T) {
	c := newComplianceScan(t)
	id := strings.Repeat("long-", 15) + "rule"
	c.check(checkResults{id: "FAIL"})
	c.check(checkResults{id: "PASS"})
	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
}

func TestErrorOfAnotherCheckDoesNotPreventAResolution(t *testing.T) {
	c := newComplianceScan(t)
	c.check(checkResults{"audit": "FAIL", "login": "ERROR"})
	c.check(checkResults{"audit": "PASS", "login": "ERROR"})
	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
}
