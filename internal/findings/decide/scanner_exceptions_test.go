// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// withException returns a copy of report in which the scanner has an exception for an ID.
func withException(report findings.Report, id string, exception candorv1alpha1.ScannerException) findings.Report {
	report.Entries = slices.Clone(report.Entries)
	for i := range report.Entries {
		if report.Entries[i].ID == id {
			report.Entries[i].Exception = exception
		}
	}
	copy(report.Content[:], fmt.Sprint(exception[0], id))
	return report
}

func TestAnExceptionInTheScannerSuppressesAnIDUntilItEnds(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	report := image("1", accepted, unrelated)
	c.scan(0, report)
	fingerprint := findings.Fingerprint(findings.Of(c.finding))

	for _, exception := range []candorv1alpha1.ScannerException{candorv1alpha1.ExceptionDeferral, candorv1alpha1.ExceptionFalsePositive} {
		c.scan(day, withException(report, accepted, exception))
		g.Expect(c.item(accepted)).To(And(HaveField("Suppressed", true), HaveField("Exception", exception), HaveField("Outcome", BeEmpty())))
		g.Expect(c.item(unrelated).Suppressed).To(BeFalse())
		g.Expect(c.finding.Spec.Evidence.SuppressedBy).To(ConsistOf("RHACS/" + string(exception)))
		g.Expect(findings.Fingerprint(findings.Of(c.finding))).To(Equal(fingerprint))
	}

	c.scan(day, report)
	item := c.item(accepted)
	g.Expect(item).To(And(HaveField("Suppressed", false), HaveField("Exception", BeEmpty())))
	g.Expect(item.DeadlineStart()).To(BeTemporally("==", start.Add(2*day)), "the deadline has not run")
	past, _ := history.StateAt(item.EntryDates, start.Add(day))
	g.Expect(past.Exception).To(Equal(candorv1alpha1.ExceptionDeferral))
}

func TestAnExceptionInTheScannerOutlastsAMissingReport(t *testing.T) {
	for _, others := range []int{0, 40} { // the Finding lists only 25 entries
		g, c := NewWithT(t), newWorkload(t, "StatefulSet")
		ids := []string{accepted}
		for i := range others {
			ids = append(ids, fmt.Sprintf("CVE-1999-%d:CRITICAL", i))
		}
		c.runPod(0, "1")
		c.report(0, withException(image("1", ids...), accepted, candorv1alpha1.ExceptionDeferral))

		clear(c.reports)
		for range 2 {
			c.reconcile()
			g.Expect(c.item(accepted)).To(And(HaveField("Suppressed", true), HaveField("Exception", candorv1alpha1.ExceptionDeferral)))
			g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(1))
			c.unprovenFor = 2 * grace
		}
	}
}

func TestAnExceptionInTheScannerOutlastsAnUnscannedRevision(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	c.runPod(0, "1")
	c.report(0, withException(image("1", accepted), accepted, candorv1alpha1.ExceptionDeferral))

	c.runPod(1, "2")
	c.report(0, latest("2", unrelated))
	g.Expect(c.item(accepted)).To(And(HaveField("Suppressed", true), HaveField("Outcome", BeEmpty())))
	g.Expect(c.finding.Spec.Evidence.SuppressedBy).To(ConsistOf("RHACS/Deferral"))
}

func TestANewExploitUnderAnExceptionInTheScannerIsNews(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.publishExploit("CVE-1999-0001")
	c.scan(0, withException(image("1", accepted, unrelated), accepted, candorv1alpha1.ExceptionDeferral))

	c.publishExploit(accepted)
	g.Expect(c.finding.Spec.Evidence.Exploited).To(BeEmpty())
	g.Expect(c.finding.Spec.Evidence.SuppressedExploited).To(ConsistOf(And(
		HaveField("SuppressedBy", "RHACS/Deferral"), HaveField("ExploitedTime", Not(BeZero())))))
}
