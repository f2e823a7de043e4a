// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/scans"
)

// applyScan records a scan of one ID as the manager does. state is "absent", or has any of the words critical, unfixed, exploited and
// suppressed.
func applyScan(f *candorv1alpha1.Finding, day int, state string) {
	const id, added = "CVE-2026-90001", "2021-12-10"
	has, filter := func(word string) bool { return strings.Contains(state, word) }, policy.Filter{MinRank: findings.Low}
	entry := findings.Entry{ID: id, Rank: findings.High, Package: "xz", Fixed: "2"}
	if has("critical") {
		entry.Rank = findings.Critical
	}
	if has("unfixed") {
		entry.Fixed = ""
	}
	s := history.Scan{Filter: filter, PreviousFilter: &filter, HasVersions: true, PreviousExploited: f.Spec.Evidence.Exploited}
	s.Close = func(item history.Item) history.Item {
		if has("exploited") {
			item.Exploited, item.ExploitedDate = true, added
		}
		return scans.CloseAs(candorv1alpha1.OutcomeResolved)(item)
	}
	if !has("absent") {
		s.Entries = []findings.Entry{entry}
	}
	if !has("suppressed") {
		s.Unsuppressed = s.Entries
	}
	if has("exploited") && len(s.Unsuppressed) > 0 {
		s.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: id, DateAdded: added}}
	}
	s.PreviousSuppressedExploited, f.Spec.Evidence.SuppressedExploited = f.Spec.Evidence.SuppressedExploited, nil
	if has("exploited") && has("suppressed") {
		f.Spec.Evidence.SuppressedExploited = []candorv1alpha1.SuppressedExploit{{ExploitedVulnerability: candorv1alpha1.ExploitedVulnerability{ID: id, DateAdded: added}}}
	}
	f.Spec.History, f.Spec.Evidence.Exploited = history.Update(f.Spec.History, s, march(day).Time).History, s.Exploited
}

func TestLaterScansDoNotChangeAnExport(t *testing.T) {
	for name, test := range map[string]struct {
		scans map[int]string // March has the days up to 31
		want  string
	}{
		"a suppressed exploit":       {map[int]string{5: "exploited", 33: "exploited suppressed", 35: "exploited absent"}, "|HIGH|yes|Overdue|"},
		"a second suppression":       {map[int]string{5: "", 8: "suppressed", 20: "", 33: "suppressed", 35: ""}, "|Open|2026-03-05 12:00:00|2026-04-06 12:00:00|"},
		"an exploit that was hidden": {map[int]string{5: "exploited suppressed", 33: "exploited absent"}, "|HIGH|yes|Suppressed|"},
		"an exploit that returns":    {map[int]string{5: "exploited suppressed", 33: "exploited", 35: "exploited absent"}, "|HIGH|yes|Suppressed|"},
		"a rollback":                 {map[int]string{5: "exploited", 29: "exploited absent", 33: "exploited", 40: "absent"}, "|HIGH|yes|Fixed|"},
		"a new rating":               {map[int]string{5: "", 33: "critical", 34: "critical absent"}, "|HIGH||Overdue|"},
		"late exploit data":          {map[int]string{5: "", 33: "exploited"}, "|HIGH||Overdue|"},
		"a fix that comes and goes":  {map[int]string{5: "unfixed", 10: "", 33: "unfixed", 35: ""}, "|HIGH||Overdue|"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newRecordedFinding("shop", "trivy")
			f.Spec.History = nil
			var rows []string
			var period string
			for _, day := range slices.Sorted(maps.Keys(test.scans)) {
				if day > 31 && rows == nil {
					rows, period, _ = exportMarch(t, 32, f)
					g.Expect(rows).To(ConsistOf(ContainSubstring(test.want)))
				}
				if applyScan(&f, day, test.scans[day]); day > 31 {
					laterRows, laterPeriod, _ := exportMarch(t, day, f)
					g.Expect(laterRows).To(Equal(rows), "day %d", day)
					g.Expect(laterPeriod).To(Equal(period), "day %d", day)
				}
			}
		})
	}
}

func TestAFindingThatHasEndedGetsNoLaterDeadlines(t *testing.T) {
	g, f := NewWithT(t), newRecordedFinding("shop", "trivy")
	f.Spec.History, f.Status.Deadlines, f.Spec.Observed = nil, nil, candorv1alpha1.OutcomeResolved
	applyScan(&f, 5, "")
	applyScan(&f, 20, "absent")
	p := builder.Policy("shop", "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 10}
	e, err := NewExport(t.Context(), &storedSource{snapshot: load.Snapshot{
		Time: march(40).Time, Findings: []candorv1alpha1.Finding{f}, Policies: policy.Set{Namespaced: []candorv1alpha1.SignalPolicy{*p}},
	}}, time.Time{}, march(31).Time)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rowsOf(t, e)).To(ConsistOf(HaveKeyWithValue("Due (UTC)", "")))
}

func TestBothExportsAgreeOnWhatIsFixed(t *testing.T) {
	for state, want := range map[string][2]string{"": {"|Fixed|", `class="good">1<`}, "suppressed": {"|FixedWhileSuppressed|", ">0<"}} {
		g, f := NewWithT(t), newRecordedFinding("shop", "trivy")
		f.Spec.History = nil
		applyScan(&f, 5, state)
		applyScan(&f, 20, "absent")
		rows, period, _ := exportMarch(t, 33, f)
		g.Expect(rows).To(ConsistOf(ContainSubstring(want[0])))
		g.Expect(period).To(MatchRegexp(`Fixed in the period<strong ?` + want[1]))
	}
}

func closeAll(f *candorv1alpha1.Finding, day int, outcome candorv1alpha1.Outcome) {
	f.Spec.History = history.Update(f.Spec.History, history.Scan{Close: scans.CloseAs(outcome)}, march(day).Time).History
}

func TestInheritedDatesDoNotChangeAnEndedPeriod(t *testing.T) {
	for name, id := range map[string]string{"an older date": "CVE-2026-90001", "another ID": "CVE-2026-2"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newRecordedFinding("shop", "trivy")
			applyScan(&f, 5, "")
			closeAll(&f, 10, candorv1alpha1.OutcomeWorkloadGone)
			rows, period, _ := exportMarch(t, 32, f)

			entries := []findings.Entry{{ID: id, Rank: findings.High}}
			scan := history.Scan{Entries: entries, Unsuppressed: entries, Inherited: []history.Item{{ID: id, EntryDates: group(id, 3, nil).EntryDates}}}
			f.Spec.History = history.Update(f.Spec.History, scan, march(35).Time).History
			laterRows, laterPeriod, _ := exportMarch(t, 36, f)
			g.Expect(laterRows).To(Equal(rows))
			g.Expect(laterPeriod).To(Equal(period))

			april := exportOf(t, load.Snapshot{Time: march(40).Time, Findings: []candorv1alpha1.Finding{f}}, 32, 39)
			g.Expect(rowsOf(t, april)).To(ConsistOf(HaveKeyWithValue("First seen (UTC)", "2026-03-03 12:00:00")))
		})
	}
}
