// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"encoding/csv"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/scans"
)

func exportOf(t *testing.T, s load.Snapshot, firstDay, lastDay int) *Export {
	e, err := NewExport(t.Context(), &storedSource{snapshot: s}, march(firstDay).Time, march(lastDay).Time)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return e
}

// rowsOf returns the rows of the CSV file by column.
func rowsOf(t *testing.T, e *Export) []map[string]string {
	var text strings.Builder
	NewWithT(t).Expect(e.WriteCSV(&text)).To(Succeed())
	table, err := csv.NewReader(strings.NewReader(text.String())).ReadAll()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	var rows []map[string]string
	for _, cells := range table[1:] {
		row := map[string]string{}
		for i, column := range table[0] {
			row[column] = cells[i]
		}
		rows = append(rows, row)
	}
	return rows
}

func TestAnAnswerAboutThePastNamesWhatItLacks(t *testing.T) {
	type finding = candorv1alpha1.Finding
	for name, test := range map[string]struct {
		change           func(*finding)
		export, overview string
	}{
		"an earlier version": {func(f *finding) { f.Status.Retention = nil }, "deleted before Mar 30", "start on Mar 30"},
		"an upgrade":         {func(f *finding) { f.Status.Retention.ExpiredUntilTime = march(9) }, "deleted before Mar 9", "start on Mar 9"},
		"a short retention":  {func(f *finding) { f.Status.Retention.PeriodSeconds = 2 * 86400 }, "deleted before Apr 27", "deleted before Apr 27"},
		"too many Findings":  {func(f *finding) { f.Status.Retention.EvictedUntilTime = march(9) }, "namespace shop, which", "namespace shop, which"},
		"too many deadlines": {func(f *finding) {
			f.Status.Deadlines = slices.Repeat([]candorv1alpha1.AppliedDeadlines{{StartTime: march(8), EndTime: march(9)}}, 16)
		}, "Finding shop/web, whose", "Finding shop/web, whose"},
		"too many changes": {func(f *finding) {
			for day := range 40 {
				applyScan(f, 2+day, []string{"", "critical"}[day%2])
			}
		}, "Finding shop/web, whose", "Finding shop/web, whose"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := load.Snapshot{Time: march(60).Time, Findings: []finding{newRecordedFinding("shop", "trivy", group("CVE-1", 1, nil))}}
			g.Expect(exportOf(t, s, 2, 31).Missing).To(BeEmpty())
			g.Expect(exportOf(t, s, 2, 31).view.computeOverview().Losses).To(BeEmpty())

			test.change(&s.Findings[0])
			e := exportOf(t, s, 2, 31)
			g.Expect(e.Missing).To(ConsistOf(ContainSubstring(test.export)))
			g.Expect(exportOf(t, s, 58, 59).Missing).To(BeEmpty(), "a later period is complete")

			_, page, err := renderPage(t.Context(), "", url.Values{}, e.view.states, s.Time)
			top, _, _ := strings.Cut(string(page), `class="tiles"`)
			g.Expect(top, err).To(ContainSubstring(test.overview))
		})
	}
}

func TestTheOverviewOmitsTheFixesOfAnIncompletePeriod(t *testing.T) {
	g := NewWithT(t)
	f := newRecordedFinding("shop", "trivy")
	f.Labels = map[string]string{candorv1alpha1.LabelOwner: "payments"}
	f.Status.Retention.ExpiredUntilTime = march(30)
	applyScan(&f, 2, "")
	applyScan(&f, 29, "absent")
	applyScan(&f, 40, "")
	applyScan(&f, 42, "absent")

	v := exportOf(t, load.Snapshot{Time: march(60).Time, Findings: []candorv1alpha1.Finding{f}}, 2, 60).view
	_, page, err := renderPage(t.Context(), "", url.Values{}, v.states, v.Now)
	g.Expect(string(page), err).To(ContainSubstring("1 fixed, 100% on time"))
	g.Expect(string(page)).To(MatchRegexp(`Fixed this week</th>\s*<th[^>]*>Median time to fix since Mar 30, 2026<`))
}

func TestALongerRetentionLengthensTheExport(t *testing.T) {
	for retention, firstDay := range map[time.Duration]int{time.Hour: 175, 125 * day: 175, 200 * day: 100, 0: 2} {
		f := newRecordedFinding("shop", "trivy", group("CVE-1", 1, nil))
		f.Status.Retention.PeriodSeconds = int64(retention.Seconds())
		e := exportOf(t, load.Snapshot{Time: march(300).Time, Findings: []candorv1alpha1.Finding{f}}, 2, 299)
		NewWithT(t).Expect(e.Start).To(Equal(march(firstDay).Time), retention.String())
	}
}

func TestTheTrendOmitsTheDaysWithoutTheWorkloadOrWithASuppression(t *testing.T) {
	heir := newRecordedFinding("shop", "trivy", group("CVE-2026-90001", 1, nil))
	heir.Spec.History.StartTime = march(9)
	applyScan(&heir, 9, "")
	heir.Spec.History = history.Update(heir.Spec.History, history.Scan{Close: scans.CloseAs(candorv1alpha1.OutcomeWorkloadGone)}, march(10).Time).History
	applyScan(&heir, 12, "")
	applyScan(&heir, 13, "suppressed")
	applyScan(&heir, 14, "")

	var totals []int
	for _, d := range triage.Summarize(triage.ListRecords(&heir, nil), triage.Window{Start: march(8).Time, End: march(14).Time}).Days {
		totals = append(totals, d.Total())
	}
	NewWithT(t).Expect(totals).To(Equal([]int{0, 1, 0, 0, 1, 0, 1}))
}

func TestEveryEntryHasARow(t *testing.T) {
	for provider, id := range map[string]string{"trivy/config": "KSV017", "trivy/secrets": "github-pat", "webhook": "disk-full"} {
		s := load.Snapshot{Time: march(40).Time, Findings: []candorv1alpha1.Finding{newRecordedFinding("shop", provider, group(id, 5, nil))}}
		NewWithT(t).Expect(rowsOf(t, exportOf(t, s, 2, 31))).To(ConsistOf(And(
			HaveKeyWithValue("Other ID", id), HaveKeyWithValue("Provider", provider), HaveKeyWithValue("Vulnerability", ""),
			HaveKeyWithValue("State", "Overdue"), HaveKeyWithValue("Missing data", HavePrefix("None known. Limits: ")))))

		var report strings.Builder
		NewWithT(t).Expect(exportOf(t, s, 2, 31).WriteHTML(&report)).To(Succeed())
		NewWithT(t).Expect(report.String()).To(MatchRegexp(`(?s)Other problems in the period.*Mar 25`))
	}
}
