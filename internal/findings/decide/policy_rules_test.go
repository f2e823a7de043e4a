// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// evaluate replaces a policy report. A result has the form ID, ID=pass or ID=excepted.
func (c *fakeCluster) evaluate(results string) {
	c.t.Helper()
	report := findings.Report{Name: "report", Subject: findings.Subject{Kind: c.kind, Name: c.name}}
	for result := range strings.FieldsSeq(results) {
		switch id, outcome, _ := strings.Cut(result, "="); outcome {
		case "pass":
			report.Passed = append(report.Passed, id)
		case "excepted":
			report.Excepted = append(report.Excepted, id)
		default:
			report.Entries = append(report.Entries, findings.Entry{ID: id, Rank: findings.High})
		}
	}
	c.now, c.results = c.now.Add(day), []findings.Report{report}
	c.reconcile()
}

func newPolicyReport(t *testing.T) *fakeCluster {
	c := newComplianceScan(t)
	c.reportType.Scan = nil
	return c
}

func TestARuleIsFixedOnlyIfItsViolationHasEnded(t *testing.T) {
	for name, test := range map[string]struct{ before, after, outcome, fixed string }{
		"it passes":                        {"root/pods", "root/pods=pass", "Resolved", "root/pods"},
		"an exception":                     {"root/pods", "root/pods=excepted", "OutOfPolicy", ""},
		"an exception next to a fix":       {"root/pods tags/all", "root/pods=excepted", "OutOfPolicy", "tags/all"},
		"an exception next to a violation": {"root/pods tags/all", "root/pods=excepted tags/all", "StillPresent tags/all", ""},
		"an exception for the other kind":  {"root/pods", "root=excepted", "OutOfPolicy", ""},
		"a kind without rules":             {"root/init root/pods", "root", "StillPresent root", ""},
		"both kinds, and then one":         {"root root/pods", "root", "StillPresent root", ""},
		"back to a kind with rules":        {"root", "root/pods", "StillPresent root/pods", ""},
		"a rule with the policy's name":    {"root root/pods", "root root/pods=pass", "StillPresent root", "root/pods"},
		"another rule still fails":         {"root/init root/pods", "root/init", "StillPresent root/init", "root/pods"},
		"a policy with a longer name":      {"root/pods", "root-user", "StillPresent root-user", "root/pods"},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newPolicyReport(t)
			c.evaluate(test.before)
			c.evaluate(test.after)
			var fixed []string
			for _, item := range history.ClosedEntries(c.finding.Spec.History) {
				if item.IsFixed() {
					fixed = append(fixed, item.ID)
				}
			}
			g.Expect(c.outcome()).To(Equal(test.outcome))
			g.Expect(strings.Join(fixed, " ")).To(Equal(test.fixed))
			g.Expect(strings.Contains(c.finding.Spec.ObservedReason, "exception")).To(Equal(test.outcome == "OutOfPolicy"))
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
		})
	}
}

func TestARewrittenPolicyKeepsItsDates(t *testing.T) {
	c := newPolicyReport(t)
	c.evaluate("root/pods")
	before := c.item("root/pods")
	c.evaluate("root")
	NewWithT(t).Expect(c.item("root").EntryDates).To(Equal(before.EntryDates))
	NewWithT(t).Expect(c.finding.Spec.Tracking.RenamedIDs).To(BeEmpty())
}
