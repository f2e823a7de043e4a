// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

func TestAReportThatOutlivesItsLifetimeConfirmsNothing(t *testing.T) {
	g := NewWithT(t)
	c := newWorkload(t, "StatefulSet")
	report := image("1", "CVE-1")
	report.Lifetime = day
	c.report(0, report)
	summary, record := c.finding.Spec.Summary, c.record()
	g.Expect(c.writesDuring(func() {
		for range 2 { // the second result comes from the Memo
			c.advance(time.Hour)
			c.report(0, report)
			g.Expect(c.memo.Next(cached(c.finding), c.input())).To(HaveField("NextCheck", c.now.Add(day)))
		}
		c.advance(day + grace - time.Minute)
	})).To(BeZero())

	c.advance(time.Minute)
	g.Expect(c.record()).To(Equal([]string{"Stale", record[1]}), "the ID stays open")
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("scanner is running"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())

	c.deleteReport(0)
	c.report(0, report)
	g.Expect(c.record()).To(Equal(record))
	g.Expect(c.finding.Spec.Summary).To(Equal(summary))
}

func TestAStoppedScannerUndoesNoFix(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.report(0, image("1", "CVE-1"))
	clean := image("2")
	clean.Lifetime = day
	c.report(0, clean)
	c.advance(2 * day)
	c.restart()
	c.advance(day)
	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
}

func TestAnOutdatedStoredScanIsNamedAndProvesNoFix(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	c.reportType.Fetch = func(context.Context, findings.Connection, func(*unstructured.Unstructured)) error { return nil }
	scanned := c.now
	c.report(0, image("1", "CVE-1"))
	summary, record := c.finding.Spec.Summary, c.record()
	g.Expect(c.writesDuring(func() { c.advance(7 * day) })).To(BeZero())
	g.Expect(c.memo.Next(cached(c.finding), c.input())).To(HaveField("NextCheck", c.now.Add(time.Second)))

	c.advance(day)
	g.Expect(c.record()).To(Equal(record))
	g.Expect(c.finding.Spec.Summary).To(Equal(summary))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring(scanned.Format(time.DateOnly) + " is outdated"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())

	c.report(0, image("1", "CVE-1"))
	g.Expect(c.finding.Spec.ObservedReason).To(BeEmpty())

	old := image("2")
	old.Subject, old.Updated = c.reports[c.subject(0)].Subject, scanned
	c.reports[c.subject(0)] = old
	c.reconcile()
	g.Expect(c.record()).To(Equal(record))
	c.advance(grace)
	g.Expect(c.record()).To(Equal([]string{"Stale", record[1]}), "the ID stays open")
	c.report(0, image("2"))
	g.Expect(c.outcome()).To(Equal("Resolved"))
}
