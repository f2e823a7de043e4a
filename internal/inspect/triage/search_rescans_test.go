// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/support/builder"
)

// newWorker returns a StatefulSet that runs the image "a", with a clean report of the given age.
func newWorker(age time.Duration) []any {
	report := scannedAt(newReport("StatefulSet", "worker"), scanTime.Add(-age))
	builder.Lifetime(12 * time.Hour)(report)
	return []any{report, newPod("worker-0", "StatefulSet/worker", "a")}
}

func TestALaterScanOfAnImageCountsForAllOfItsContainers(t *testing.T) {
	g := NewWithT(t)
	db := []any{newPod("db-0", "StatefulSet/db", "a"), scannedAt(newReport("StatefulSet", "db", xz), scanTime.Add(-time.Hour))}
	found, _ := search(t, xz, append(newWorker(2*time.Hour), db...)...)
	g.Expect(found).To(ConsistOf(HavePrefix("StatefulSet/db"), HavePrefix("StatefulSet/worker")))
	found, _ = search(t, xz, append(newWorker(time.Minute), db...)...)
	g.Expect(found).To(ConsistOf(HavePrefix("StatefulSet/db")), "the advisory was withdrawn")
}

func TestASearchIsIncompleteWhileAnAffectedImageAwaitsItsRescan(t *testing.T) {
	for name, test := range map[string]struct {
		text, affected string
		age            time.Duration
		wantWarnings   int
	}{
		"an older scan": {xz, "a", 2 * time.Hour, 1},
		"a later scan":  {xz, "a", time.Minute, 0},
		"another image": {xz, "b", 2 * time.Hour, 0},
		"another ID":    {"CVE-2020-0001", "a", 2 * time.Hour, 0},
	} {
		fixed := newFinding("web", "CRITICAL")
		fixed.Spec.Observed = candorv1alpha1.OutcomeResolved
		fixed.Spec.Evidence.Artifact.Digest = "sha256:" + strings.Repeat(test.affected, 64)
		dates := candorv1alpha1.EntryDates{FirstSeenTime: metav1.NewTime(scanTime.Add(-time.Hour)), Outcome: candorv1alpha1.OutcomeResolved}
		fixed.Spec.History = &candorv1alpha1.History{Closed: []candorv1alpha1.EntryGroup{{IDs: xz, EntryDates: dates}}}
		_, warnings := search(t, test.text, append(newWorker(test.age), fixed)...)
		NewWithT(t).Expect(warnings).To(HaveLen(test.wantWarnings), name)
		for _, warning := range warnings {
			NewWithT(t).Expect(warning).To(MatchRegexp("^StatefulSet/worker .*rescan"))
		}
	}
}

func TestAnUnconfirmedRemovalIsNoPlainAllClear(t *testing.T) {
	for _, outcome := range []candorv1alpha1.Outcome{candorv1alpha1.OutcomeStillPresent, candorv1alpha1.OutcomeResolved} {
		for age, wantGaps := range map[time.Duration]int{time.Hour: 1, 30 * 24 * time.Hour: 0} {
			g, f := NewWithT(t), newFinding("worker", "CRITICAL")
			f.Spec.Source.Kind, f.Spec.Observed = "StatefulSet", outcome
			dates := candorv1alpha1.EntryDates{Outcome: candorv1alpha1.OutcomeStale, Unconfirmed: true, ClosedTime: metav1.NewTime(scanTime.Add(-age))}
			f.Spec.History = &candorv1alpha1.History{Closed: []candorv1alpha1.EntryGroup{{IDs: "CVE-2020-0001", EntryDates: dates}}}

			_, gaps := search(t, "CVE-2020-0001", append(newWorker(time.Minute), f)...)
			g.Expect(gaps).To(HaveLen(wantGaps))
			g.Expect(gaps).NotTo(ContainElement(Not(ContainSubstring("unconfirmed"))))

			fixed, warnings := NewIDQuery("CVE-2020-0001").AddHistory(nil, []candorv1alpha1.Finding{f})
			g.Expect(fixed).To(BeEmpty())
			g.Expect(warnings).To(ConsistOf(ContainSubstring("unconfirmed")))
		}
	}
}

func TestAReportCoversNothingAfterItsLifetime(t *testing.T) {
	g := NewWithT(t)
	g.Expect(readBasis(t, newWorker(11*time.Hour)...).IsComplete()).To(BeTrue())
	g.Expect(readBasis(t, newWorker(13*time.Hour)...).Unscanned()).To(ConsistOf(HaveField("Cause", coverage.ReportOutdated)))
	_, warnings := search(t, xz, newWorker(13 * time.Hour)[0], newRevision("StatefulSet", "worker", "", 0))
	g.Expect(warnings).To(ConsistOf(ContainSubstring("outdated")), "the workload is idle")
}

func TestTheScannersJobsAreNoGap(t *testing.T) {
	for job, want := range map[string]int{"scan-vulnerabilityreport-5c7d9": 0, "node-collector-6f8": 0, "scan-invoices": 1} {
		_, warnings := search(t, xz, newRevision("Job", job, "", 1), newPod(job+"-x", "Job/"+job, "c"))
		NewWithT(t).Expect(warnings).To(HaveLen(want), job)
	}
}

func TestAManagerThatWaitsForARolloutIsNotSuspected(t *testing.T) {
	for name, test := range map[string]struct {
		named       string
		age         time.Duration
		isSuspected bool
	}{
		"the same image":          {"a", 5 * time.Minute, true},
		"a moved tag":             {"b", 5 * time.Minute, false},
		"a moved tag, much later": {"b", 15 * time.Minute, true},
	} {
		report := scannedAt(newReport("ReplicaSet", "web-1", xz), scanTime.Add(-test.age))
		read, _ := SearchedReportTypes()[0].Read(report)
		f := newFinding("web", "HIGH", scanned(-1, high("A")))
		f.Spec.Selection, f.Spec.Evidence.Artifact = "min=HIGH", read[0].Artifact
		f.Spec.Evidence.Artifact.Digest = "sha256:" + strings.Repeat(test.named, 64)
		basis := readBasis(t, f, report, newRevision("ReplicaSet", "web-1", "Deployment/web", 1))
		isSuspected := len(basis.Stalled) > 0
		NewWithT(t).Expect(isSuspected).To(Equal(test.isSuspected), name)
	}
}

func TestAnIDThatLeftTheReportWithoutAFixIsNoAllClearForAWeek(t *testing.T) {
	for name, test := range map[string]struct {
		outcome      candorv1alpha1.Outcome
		days         int
		wantWarnings int
	}{
		"an omission":     {candorv1alpha1.OutcomeStale, 1, 1},
		"an old omission": {candorv1alpha1.OutcomeStale, 8, 0},
		"a fix":           {candorv1alpha1.OutcomeResolved, 1, 0},
	} {
		f := newFinding("worker", "HIGH")
		f.Spec.Source.Kind = "StatefulSet"
		dates := candorv1alpha1.EntryDates{ClosedTime: metav1.NewTime(scanTime.AddDate(0, 0, -test.days)), Outcome: test.outcome}
		f.Spec.History = &candorv1alpha1.History{Closed: []candorv1alpha1.EntryGroup{{IDs: xz, EntryDates: dates}}}
		_, warnings := search(t, xz, append(newWorker(time.Hour), f)...)
		NewWithT(t).Expect(warnings).To(HaveLen(test.wantWarnings), name)
	}
}
