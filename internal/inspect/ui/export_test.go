// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"encoding/csv"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// storedSource returns the same Findings at each read, and a running pod without a report.
type storedSource struct {
	fakeSource
	snapshot load.Snapshot
}

func (s *storedSource) Read(context.Context, func(int)) (*load.Snapshot, error) {
	return &s.snapshot, nil
}

func (s *storedSource) ReadReports(_ context.Context, _ *load.Snapshot, search *triage.Search) []string {
	search.Add(triage.NewPodPart(&corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "vendor", Name: "erp"}, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app"}}},
	}))
	return nil
}

func march(day int) metav1.Time {
	return metav1.NewTime(time.Date(2026, 3, day, 12, 0, 0, 0, time.UTC))
}

func newRecordedFinding(namespace, provider string, open ...candorv1alpha1.EntryGroup) candorv1alpha1.Finding {
	f := candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"}}
	f.Spec.Source, f.Spec.Evidence = candorv1alpha1.Source{Provider: provider, Kind: "Deployment", Name: "web"}, &candorv1alpha1.Evidence{}
	f.Spec.History, f.Status.VerificationOutcome = &candorv1alpha1.History{StartTime: march(1), Open: open}, candorv1alpha1.OutcomeStillPresent
	f.Status.Retention = &candorv1alpha1.Retention{PeriodSeconds: int64(history.DefaultRetention.Seconds())}
	f.Status.Severity = candorv1alpha1.SeverityHigh
	f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: 20, ExploitedDays: 3}}}
	return f
}

func group(ids string, firstSeen int, change func(*candorv1alpha1.EntryDates)) candorv1alpha1.EntryGroup {
	g := candorv1alpha1.EntryGroup{IDs: ids, EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: march(firstSeen)}}
	if change != nil {
		change(&g.EntryDates)
	}
	return g
}

// exportMarch returns the columns and the part of the HTML file that describe the period.
func exportMarch(t *testing.T, today int, list ...candorv1alpha1.Finding) (rows []string, period, html string) {
	g, source := NewWithT(t), &storedSource{snapshot: load.Snapshot{Time: march(today).Time, Findings: list}}
	e, err := NewExport(t.Context(), source, march(2).Time, march(31).Time)
	g.Expect(err).NotTo(HaveOccurred())
	var table, page strings.Builder
	g.Expect(errors.Join(e.WriteCSV(&table), e.WriteHTML(&page))).To(Succeed())
	records, err := csv.NewReader(strings.NewReader(table.String())).ReadAll()
	g.Expect(err).NotTo(HaveOccurred())
	for _, cells := range records[1:] {
		rows = append(rows, strings.Join(cells[:slices.Index(records[0], "State at export")], "|"))
	}
	g.Expect(table.String()).To(ContainSubstring("0 of 1 container is scanned."))
	return rows, regexp.MustCompile(`(?s)<article.*</article>`).FindString(page.String()), page.String()
}

func TestAnExportOfAPastPeriodDoesNotChange(t *testing.T) {
	type dates = candorv1alpha1.EntryDates
	closed := func(outcome candorv1alpha1.Outcome, day, due int, exploitedDate string) func(*dates) {
		return func(d *dates) {
			d.Outcome, d.ClosedTime, d.DueTime = outcome, march(day), march(due)
			d.Exploited, d.ExploitedDate = exploitedDate != "", exploitedDate
		}
	}
	fixedEarly := group("CVE-EARLY", 1, closed(candorv1alpha1.OutcomeResolved, 9, 21, ""))
	before := newRecordedFinding("shop", "trivy", group("CVE-EXPLOITED CVE-KEV-LATER CVE-NARROWED CVE-OPEN CVE-SUPPRESSED-LATER", 5, nil),
		group("CVE-SUPPRESSED", 5, func(d *dates) { d.Suppressed, d.SuppressionTime = true, march(10) }))
	before.Spec.History.Closed = []candorv1alpha1.EntryGroup{fixedEarly}
	before.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-EXPLOITED", DateAdded: "2021-12-10"}}
	before.Spec.Evidence.Artifact.Repository = "old"

	// April brings a new CVE, two fixes, a new exploit, two changes of Suppressions, longer deadlines and a narrower policy.
	after := newRecordedFinding("shop", "trivy", group("CVE-APRIL", 34, nil), group("CVE-OPEN", 5, nil),
		group("CVE-SUPPRESSED-LATER", 5, func(d *dates) { d.Suppressed, d.SuppressionTime = true, march(35) }),
		group("CVE-SUPPRESSED", 5, func(d *dates) { d.SuppressionTime, d.DeadlineStartTime = march(36), march(31) }))
	after.Spec.History.Closed = []candorv1alpha1.EntryGroup{
		fixedEarly, group("CVE-EXPLOITED", 5, closed(candorv1alpha1.OutcomeResolved, 37, 8, "2021-12-10")),
		group("CVE-KEV-LATER", 5, closed(candorv1alpha1.OutcomeResolved, 37, 36, "2026-04-02")),
		group("CVE-NARROWED", 5, closed(candorv1alpha1.OutcomeOutOfPolicy, 38, 95, "")),
	}
	after.Spec.Evidence.Artifact.Repository, after.Status.Deadlines[0].EndTime = "new", march(33)
	after.Status.Deadlines = append(after.Status.Deadlines, candorv1alpha1.AppliedDeadlines{
		Deadlines: candorv1alpha1.Deadlines{HighDays: 90, ExploitedDays: 3}, StartTime: march(33),
	})
	heir := newRecordedFinding("shop-green", "trivy", group("CVE-OPEN", 5, nil))
	heir.Spec.History.StartTime = march(39)

	g := NewWithT(t)
	rows, period, _ := exportMarch(t, 33, before)
	laterRows, laterPeriod, _ := exportMarch(t, 40, after, heir)
	g.Expect(rows).To(HaveLen(7))
	g.Expect(rows[0]).To(ContainSubstring("|CVE-EXPLOITED|HIGH|yes|Overdue|2026-03-05 12:00:00|2026-03-08 12:00:00|"))
	g.Expect(laterRows).To(Equal(rows))
	g.Expect(laterPeriod).To(And(Equal(period), ContainSubstring(`Overdue<strong class="bad">5<`)))
}

func TestAnUnscannedContainerIsInBothExportsAndIsNoVulnerability(t *testing.T) {
	g := NewWithT(t)
	rows, period, html := exportMarch(t, 33, newRecordedFinding("vendor", coverage.Provider, group(string(coverage.NeverScanned), 5, nil)))
	g.Expect(rows).To(ConsistOf(MatchRegexp(`^test\|vendor\|Deployment/web\|{4}HIGH\|\|Overdue\|.*\|NeverScanned$`)))
	g.Expect(period).To(And(ContainSubstring("record 1 container as not scanned"), ContainSubstring("Open vulnerabilities<strong>0<")))
	g.Expect(html).To(And(ContainSubstring("Pod/erp"), ContainSubstring("Containers not scanned in the period")))
}

func TestAnUnscannedNamespaceDoesNotLookClean(t *testing.T) {
	g, f := NewWithT(t), newRecordedFinding("vendor", coverage.Provider, group(string(coverage.NeverScanned), 5, nil))
	f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: string(coverage.NeverScanned), Severity: "HIGH"}}
	for want, list := range map[string][]candorv1alpha1.Finding{"No policy selects namespace vendor": nil, "not scanned: NoReport": {f}} {
		e, err := NewExport(t.Context(), &storedSource{snapshot: load.Snapshot{Time: march(9).Time, Findings: list}}, time.Time{}, time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		_, html, err := renderPage(t.Context(), "", url.Values{"namespace": {"vendor"}}, e.view.states, march(9).Time)
		g.Expect(string(html), err).To(And(ContainSubstring("0 of 1 container is scanned."), ContainSubstring(want)))
	}
}

func TestAnExportWarnsOnlyIfTheHistoryStartsOnALaterDay(t *testing.T) {
	list := []candorv1alpha1.Finding{newRecordedFinding("shop", "trivy", group("CVE-1", 5, nil))}
	midnight := march(1).Truncate(day)
	for since, warns := range map[time.Time]bool{midnight: false, midnight.Add(-time.Second): true} {
		e, err := NewExport(t.Context(), &storedSource{snapshot: load.Snapshot{Time: march(9).Time, Findings: list}}, since, time.Time{})
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(strings.Contains(strings.Join(e.Missing, " "), "history starts")).To(Equal(warns), since.String())
	}
}
