// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"testing"
	"time"
	_ "time/tzdata"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/scans"
)

func high(id string) findings.Entry {
	return findings.Entry{ID: id, Rank: findings.High, Package: "xz", Fixed: "2"}
}

func critical(id string) findings.Entry {
	return findings.Entry{ID: id, Rank: findings.Critical, Package: "xz", Fixed: "2"}
}

func unfixed(id string) findings.Entry {
	return findings.Entry{ID: id, Rank: findings.High, Package: "xz"}
}

// scanned records a scan that found the entries, some days from noon.
func scanned(day int, entries ...findings.Entry) findingOption {
	return scannedWith(day, history.Scan{Entries: entries, Unsuppressed: entries, Close: scans.CloseAs(candorv1alpha1.OutcomeResolved)})
}

func scannedWith(day int, s history.Scan) findingOption {
	return func(f *candorv1alpha1.Finding) {
		s.Filter, s.HasVersions = policy.Filter{MinRank: findings.Low}, true
		s.PreviousFilter = &s.Filter
		f.Spec.History = history.Update(f.Spec.History, s, daysFromNoon(day).Time).History
	}
}

func withOmittedIDs(f *candorv1alpha1.Finding) { f.Spec.History.Omitted = 12 }

func daysAgo(t metav1.Time) int { return int(noon.Sub(t.Time).Hours() / 24) }

func TestTheTimelineShowsEachChangeOnce(t *testing.T) {
	f := newFinding("web", "CRITICAL", withExploits("A"),
		scanned(-30, high("A"), high("B"), unfixed("C"), critical("D")),
		scanned(-20, high("A"), critical("B"), unfixed("C")),
		scanned(-10, high("A"), critical("B"), high("C"), critical("D")),
		scannedWith(-5, history.Scan{Entries: []findings.Entry{high("A")}, Close: scans.CloseAs(candorv1alpha1.OutcomeStale)}),
		scannedWith(-1, history.Scan{Close: scans.CloseAs(candorv1alpha1.OutcomeWorkloadGone)}))
	var rows []string
	for _, e := range Timeline(&f) {
		rows = append(rows, fmt.Sprintf("%d %s %s", daysAgo(e.Time), e.Change, e.IDs))
	}
	NewWithT(t).Expect(rows).To(HaveExactElements("30 Detected [A D B C]", "20 Escalated [B]", "20 Fixed [D]", "10 FixAvailable [C]",
		"10 Returned [D]", "5 Stale [D B C]", "5 Suppressed [A]", "1 WorkloadGone [A]"))
}

func TestTheTimelineShowsTheFixBeforeARollback(t *testing.T) {
	f := newFinding("web", "HIGH", scanned(-4, high("A"), high("B")), scanned(-3, high("A")), scanned(-2, high("A"), high("B")), scanned(-1, high("A")))
	var rows []string
	for _, e := range Timeline(&f) {
		rows = append(rows, fmt.Sprintf("%d %s %s", daysAgo(e.Time), e.Change, e.IDs))
	}
	NewWithT(t).Expect(rows).To(HaveExactElements("4 Detected [B A]", "3 Fixed [B]", "2 Returned [B]", "1 Fixed [B]"))
}

func TestTheIDThatIsDueFirstIsNamed(t *testing.T) {
	g := NewWithT(t)
	f := newFinding("web", "CRITICAL", withDeadlineInDays(5),
		scanned(-55, high("A")), scanned(-1, high("A"), critical("B")))
	berlin, err := time.LoadLocation("Europe/Berlin") // daylight saving time ends before A is due
	g.Expect(err).NotTo(HaveOccurred())
	for i := range f.Spec.History.Open {
		seen := &f.Spec.History.Open[i].FirstSeenTime
		seen.Time = seen.In(berlin)
	}
	p := builder.Policy("team-a", "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 60}
	h := History{Finding: &f, Policies: []candorv1alpha1.SignalPolicy{*p}}
	g.Expect(h.DueFirst()).To(HaveExactElements("A"))
	g.Expect(h.dueStep(noon).Reason).To(HaveSuffix(" The earliest deadline is for A."))
	h.Policies = nil
	g.Expect(h.dueStep(noon).Reason).NotTo(ContainSubstring("earliest deadline"))
}

func TestNewsAreOrganizedByID(t *testing.T) {
	g := NewWithT(t)
	findings := []candorv1alpha1.Finding{
		newFinding("web", "CRITICAL", withExploits("exploited"),
			scanned(-30, high("old"), high("escalated"), unfixed("fixable"), high("returned")),
			scanned(-7, high("old"), high("escalated"), unfixed("fixable"), high("new"), high("fixed")),
			scanned(-2, high("old"), critical("escalated"), high("fixable"), high("new"), high("returned"), high("exploited"))),
		newFinding("api", "CRITICAL", scanned(-1, critical("new"))),
		newFinding("suppressed-id", "HIGH", scannedWith(-1, history.Scan{Entries: []findings.Entry{high("new")}})),
		newFinding("suppressed", "HIGH", scanned(-1, high("new")), markSuppressed),
		newFinding("resolved", "HIGH", markResolved),
	}
	news, warnings := ListNews(findings, daysFromNoon(-7).Time)
	var rows []string
	for _, n := range news {
		rows = append(rows, fmt.Sprintf("%s %s %s %d %d", n.ID, n.Change, n.Severity, daysAgo(n.Time), len(n.Findings)))
	}
	g.Expect(rows).To(HaveExactElements("exploited New HIGH 2 1", "new New CRITICAL 7 2", "escalated Escalated CRITICAL 2 1",
		"returned Returned HIGH 2 1", "fixable FixAvailable HIGH 2 1"))
	g.Expect(warnings).To(BeEmpty())
}

func TestNewsWarnAboutIncompleteFindings(t *testing.T) {
	_, warnings := ListNews([]candorv1alpha1.Finding{
		newFinding("huge", "HIGH", scanned(-30, high("A")), withOmittedIDs), newFinding("old", "HIGH"),
		newFinding("exploited", "HIGH", scanned(-30, high("A")), withExploits("A"), func(f *candorv1alpha1.Finding) {
			f.Spec.Evidence.ExploitedTotal = 40
		}),
	}, noon)
	NewWithT(t).Expect(warnings).To(HaveExactElements(
		golden.Message(t, "omitted IDs"), golden.Message(t, "no history"), golden.Message(t, "omitted exploits")))
}

func TestASearchShowsSinceWhenAndWhereAnIDWasFixed(t *testing.T) {
	g, first := NewWithT(t), scanned(-30, high(xz), high("other"))
	closedAs := func(outcome candorv1alpha1.Outcome) findingOption {
		return scannedWith(-1, history.Scan{Close: scans.CloseAs(outcome)})
	}
	findings := []candorv1alpha1.Finding{
		newFinding("open", "HIGH", first, withOmittedIDs),
		newFinding("patched", "HIGH", first, scanned(-20, high("other"))),
		newFinding("resolved", "HIGH", first, scanned(-3), markResolved),
		newFinding("returned", "HIGH", first, scanned(-20), scanned(-2, high(xz))),
		newFinding("returned-and-deleted", "HIGH", first, scanned(-20), scanned(-2, high(xz)), closedAs(candorv1alpha1.OutcomeWorkloadGone)),
		newFinding("returned-unselected", "HIGH", first, scanned(-20)),
		newFinding("excluded", "HIGH", first, closedAs(candorv1alpha1.OutcomeOutOfPolicy)),
		newFinding("unproven", "HIGH", first, closedAs(candorv1alpha1.OutcomeStale)),
		newFinding("replaced", "HIGH", first, scanned(-20), func(f *candorv1alpha1.Finding) { f.Spec.Observed = candorv1alpha1.OutcomeReplaced }),
		newFinding("huge", "HIGH", scanned(-30, high("other")), withOmittedIDs),
	}
	q := ParseQuery("2024-3094")
	s := NewSearch()
	s.Add(NewReportPart(SearchedReportTypes()[0], newReport("Deployment", "returned-unselected", xz)))
	s.MarkListedIn("Deployment", func(string) bool { return false })
	occurrences := runSearch(t, q, s, findings).Occurrences
	fixed, warnings := q.AddHistory(occurrences, findings)
	since := map[string]metav1.Time{}
	for _, o := range occurrences {
		since[o.Workload] = o.FirstSeenTime
	}
	g.Expect(since).To(Equal(map[string]metav1.Time{
		"Deployment/open": daysFromNoon(-30), "Deployment/returned": daysFromNoon(-2), "Deployment/returned-unselected": {},
	}))
	g.Expect(fixed).To(HaveExactElements(
		FixedOccurrence{"", xz, "team-a", "Deployment/patched", "app", "patched", "HIGH", daysFromNoon(-30), daysFromNoon(-20), "", ""},
		FixedOccurrence{"", xz, "team-a", "Deployment/resolved", "app", "resolved", "HIGH", daysFromNoon(-30), daysFromNoon(-3), "", ""}))
	g.Expect(warnings).To(HaveExactElements(ContainSubstring("Finding team-a/huge is at its size limit, and omits 12 open IDs")))
}
