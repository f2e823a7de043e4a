// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func closedAgo(ids string, hours time.Duration, outcome candorv1alpha1.Outcome, fixedBy string) candorv1alpha1.EntryGroup {
	return candorv1alpha1.EntryGroup{IDs: ids, EntryDates: candorv1alpha1.EntryDates{
		Severity: "HIGH", Outcome: outcome, ClosedTime: metav1.NewTime(noon.Add(-hours * time.Hour)), FixedBy: fixedBy,
	}}
}

func fixedAgo(ids string, hours time.Duration, fixedBy string) candorv1alpha1.EntryGroup {
	return closedAgo(ids, hours, candorv1alpha1.OutcomeResolved, fixedBy)
}

func newFindingAfter(name string, outcome candorv1alpha1.Outcome, closed ...candorv1alpha1.EntryGroup) *candorv1alpha1.Finding {
	f := new(newFinding(name, "HIGH"))
	f.Spec.Observed, f.Status.VerificationOutcome = outcome, outcome
	f.Status.LastChangeTime = metav1.NewTime(noon)
	f.Spec.History = &candorv1alpha1.History{Closed: closed}
	return f
}

func TestAnEndingCreditsOnlyTheImageThatEndedTheFinding(t *testing.T) {
	const resolved, gone = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeWorkloadGone
	earlier := fixedAgo("CVE-1", 5, "web:2")
	for name, c := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    string
	}{
		"two fixes":  {newFindingAfter("web", resolved, earlier, fixedAgo("CVE-2", 1, "web:3")), "11:00 UTC by web:3."},
		"no image":   {newFindingAfter("web", resolved, earlier, fixedAgo("CVE-2", 1, "")), "Fixed at 2026-12-01 11:00 UTC."},
		"no history": {newFindingAfter("web", resolved), "Fixed at 2026-12-01 12:00 UTC."},
		"a later closing without proof": {
			newFindingAfter("web", resolved, earlier, closedAgo("CVE-2", 1, candorv1alpha1.OutcomeStale, "")), "Fixed at 2026-12-01 12:00 UTC.",
		},
		"a deleted workload": {newFindingAfter("web", gone, earlier), "WorkloadGone: Closed without a fix at 2026-12-01 12:00 UTC,"},
	} {
		NewWithT(t).Expect(EndingOf(c.finding).String()).To(ContainSubstring(c.want), name)
	}

	for _, outcome := range []candorv1alpha1.Outcome{candorv1alpha1.OutcomeRecurred, candorv1alpha1.OutcomeStale, candorv1alpha1.OutcomeOutOfPolicy} {
		NewWithT(t).Expect(EndingOf(newFindingAfter("web", outcome, earlier))).To(BeNil(), string(outcome))
	}
}

func TestAnUpdateIsCompletedForADayUnlessItsVulnerabilitiesReturn(t *testing.T) {
	const open = candorv1alpha1.OutcomeStillPresent
	returned := newFindingAfter("returned", open, fixedAgo("CVE-1", 1, "returned:2"))
	returned.Spec.History.Open = []candorv1alpha1.EntryGroup{{IDs: "CVE-1"}}
	suppressed := fixedAgo("CVE-1", 1, "suppressed:2")
	suppressed.Suppressed = true

	completed := ListCompletedUpdates(nil, []*candorv1alpha1.Finding{
		newFindingAfter("web", candorv1alpha1.OutcomeResolved, fixedAgo("CVE-1 CVE-2", 3, "nginx:2")),
		newFindingAfter("api", open, fixedAgo("CVE-2 CVE-3", 2, "nginx:2"), fixedAgo("CVE-4", 25, "nginx:1")),
		newFindingAfter("db", open, fixedAgo("CVE-1", 1, "postgres:2"), fixedAgo("CVE-2", 2, ""), suppressed),
		returned,
	}, noon)

	g := NewWithT(t)
	g.Expect(completed).To(HaveExactElements(
		And(HaveField("FixedBy", "postgres:2"), HaveField("Fixed", 1)),
		And(HaveField("FixedBy", "nginx:2"), HaveField("Fixed", 3), HaveField("Workloads", HaveLen(2)), HaveField("Findings", HaveLen(2))),
	))
	g.Expect(LastFix(returned)).To(BeNil())
}

func TestASeverityWhoseOnlyIDIsExploitedKeepsItsDeadline(t *testing.T) {
	r := &Record{IDs: []string{"CVE-1"}, IsExploited: true, closing: &closing{}, rareDates: &rareDates{}}
	r.period().Start, r.period().Due = noon, noon.Add(72*time.Hour)

	timer := newFixTimer(findings.High)
	timer.add(r, Window{End: noon}, nil)
	NewWithT(t).Expect(timer.result()).To(And(HaveField("ExploitedDeadline", 72*time.Hour), HaveField("MinDeadline", BeZero())))
}

func TestAFixNamesItsExploitFirstAfterTheEvidenceHasLostIt(t *testing.T) {
	exploit := fixedAgo("CVE-1", 1, "web:2")
	exploit.Exploited = true
	f := newFindingAfter("web", candorv1alpha1.OutcomeStillPresent, fixedAgo("CVE-2", 1, "web:2"), exploit)

	NewWithT(t).Expect(LastFix(f).IDs).To(HaveExactElements("CVE-1", "CVE-2"))
}

func TestAnUpdateIsNotCompletedWhileItsPodsFail(t *testing.T) {
	g := NewWithT(t)
	fixed := newFindingAfter("web", candorv1alpha1.OutcomeResolved, fixedAgo("CVE-1", 3, "nginx:2"))
	selected := []*candorv1alpha1.Finding{fixed}

	updates := make([]candorv1alpha1.ImageUpdate, 1)
	updates[0].Namespace = fixed.Namespace
	updates[0].Status.Rollouts = []candorv1alpha1.Rollout{{
		Container: candorv1alpha1.AffectedContainer{Finding: fixed.Name}, Tag: "2", State: candorv1alpha1.RolloutFailed,
	}}
	g.Expect(ListCompletedUpdates(updates, selected, noon)).To(BeEmpty())
	g.Expect(ListUpdates(updates, selected, noon)).To(HaveExactElements(HaveField("Message", ContainSubstring("Go back"))))

	updates[0].Status.Rollouts[0].State = candorv1alpha1.RolloutRunning
	g.Expect(ListCompletedUpdates(updates, selected, noon)).To(HaveLen(1))
}
