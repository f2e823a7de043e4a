// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// newDeletedWorkload returns a StatefulSet that was deleted with two vulnerabilities ten days ago.
func newDeletedWorkload(t *testing.T) *fakeCluster {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "old")
	c.report(0, latest("old", "CVE-1", "CVE-2"))
	c.deletePod(0)
	c.deleteReport(0)
	c.setState(reader.WorkloadGone)
	c.advance(10 * day)
	c.state = reader.WorkloadExists
	return c
}

func TestAWorkloadThatReturnsRecordsItsProvenFixes(t *testing.T) {
	for name, test := range map[string]struct{ running, scanned, entries, want string }{
		"a clean image":            {"new", "new", "", "Resolved CVE-1=Resolved CVE-2=Resolved"},
		"a partial fix":            {"new", "new", "CVE-2", "StillPresent CVE-1=Resolved CVE-2=open"},
		"a fix and a lower rating": {"new", "new", "CVE-2:LOW", "WorkloadGone CVE-1=Resolved CVE-2=WorkloadGone"},
		"the same image":           {"old", "old", "CVE-2", "StillPresent CVE-1=WorkloadGone CVE-2=open"},
		"the same package":         {"new", "new", "CVE-2 CVE-3:LOW:lib-CVE-1", "StillPresent CVE-1=WorkloadGone CVE-2=open"},
		"an unscanned Pod":         {"other", "new", "CVE-2", "StillPresent CVE-1=WorkloadGone CVE-2=open"},
		"an old Pod":               {"old", "new", "CVE-2", "StillPresent CVE-1=open CVE-2=open"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newDeletedWorkload(t)
			c.runPod(0, test.running)
			c.report(0, latest(test.scanned, strings.Fields(test.entries)...))
			c.advance(time.Hour)

			g := NewWithT(t)
			g.Expect(c.states()).To(Equal(test.want))
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
		})
	}
}

func TestALateFixKeepsThePastAndEndsTheDeadline(t *testing.T) {
	g := NewWithT(t)
	c := newDeletedWorkload(t)
	c.runPod(0, "new")
	c.report(0, latest("new"))

	item := c.item("CVE-1")
	g.Expect(item.TimeToFix()).To(Equal(10 * day))
	g.Expect(item.DueTime.Time).To(BeTemporally("==", start.Add(30*day)))
	earlier, _ := history.StateAt(item.EntryDates, start.Add(5*day))
	g.Expect(earlier.Outcome).To(Equal(candorv1alpha1.OutcomeWorkloadGone))

	c.advance(90 * day)
	c.runPod(0, "newer")
	c.report(0, latest("newer", "CVE-1"))
	g.Expect(c.item("CVE-1").FirstSeenTime.Time).To(BeTemporally("==", c.now))
}

func TestAPassFixesARuleThatWasClosedWithoutAFix(t *testing.T) {
	for reports, want := range map[string]string{
		"a=fail, a=excepted, a=pass":                              "Resolved a=Resolved",
		"a=fail, a=excepted, a=excepted-pass":                     "OutOfPolicy a=OutOfPolicy",
		"a=fail, b=pass, a=pass":                                  "Resolved a=Resolved",
		"a=fail b=fail, a=excepted b=fail, a=pass b=fail":         "StillPresent a=Resolved b=open",
		"a=fail b=fail, a=excepted b=fail, b=fail":                "StillPresent a=OutOfPolicy b=open",
		"a=fail b=fail, a=excepted b=excepted, a=pass b=excepted": "OutOfPolicy a=Resolved b=OutOfPolicy",
		"a=fail b=fail, a=excepted b=fail, b=pass, a=pass b=pass": "Resolved a=Resolved b=Resolved",
	} {
		t.Run(reports, func(t *testing.T) {
			c := newKyvernoWorkload(t)
			for results := range strings.SplitSeq(reports, ",") {
				c.write(onDeployment(results))
				c.advance(day)
			}

			g := NewWithT(t)
			g.Expect(c.states()).To(Equal(want))
			c.lookups = 0
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
			if c.finding.Spec.Observed == stillPresent {
				g.Expect(c.lookups).To(BeZero())
			}
		})
	}
}

func TestOnlyAPodsPassFixesARuleFromWhichThePodWasExcepted(t *testing.T) {
	g := NewWithT(t)
	c := newKyvernoWorkload(t)
	own := onDeployment("a=pass b=fail")
	c.write(own, onRevision("Pod", "a=fail"))
	c.write(own, onRevision("Pod", "a=excepted"))
	c.write(own)
	g.Expect(c.states()).To(Equal("StillPresent a=OutOfPolicy b=open"))

	c.write(own, onRevision("Pod", "a=pass"))
	g.Expect(c.states()).To(Equal("StillPresent a=Resolved b=open"))
}
