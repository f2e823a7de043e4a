// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func ruleFor(flaw int, reason string) candorv1alpha1.SuppressionSpec {
	return candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{flawID(flaw)}, Reason: reason}
}

func TestATeamGetsTheRightClusterSuppressionWithoutItsReason(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1, 2}}
	w.suppress("shared-1", 1, ruleFor(1, "Secret one"))
	w.suppress("shared-2", 1, ruleFor(2, "Secret two"))
	w.reconcile(1)
	g.Expect(json.Marshal(w.finding)).NotTo(ContainSubstring("Secret"))

	rows, missing := w.export(9, 5, suppression.Resources{})
	g.Expect(rows[flawID(1)]).To(And(HaveKeyWithValue("Exception", "ClusterSuppression/shared-1"), HaveKeyWithValue("Exception reason", "unknown")))
	g.Expect(missing).To(ContainSubstring("The reason of ClusterSuppression/shared-1"))

	edited := &w.rules.ClusterSuppressions[0]
	edited.Status.RecentReasons, edited.Spec.Reason = suppression.NextRecentReasons(nil, edited.Spec.Reason), "Renewed"
	w.reconcile(7)
	rows, missing = w.export(9, 5, w.rules)
	g.Expect(rows[flawID(1)]).To(HaveKeyWithValue("Exception reason", "Secret one"))
	g.Expect(missing).To(BeEmpty())
}

func TestAReasonOutlastsItsClusterSuppression(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
	w.suppress("shared", 1, ruleFor(1, "Not called"))
	w.reconcile(1)
	records := suppression.NextReasonRecords(nil, []*candorv1alpha1.ClusterSuppression{&w.rules.ClusterSuppressions[0]}, nil, nil)
	w.remove("shared")
	w.reconcile(7)

	s := load.Snapshot{Time: march(9).Time, Findings: []candorv1alpha1.Finding{*w.finding}}
	s.Policies.Cluster = make([]candorv1alpha1.ClusterSignalPolicy, 1)
	s.Policies.Cluster[0].Status.ReasonRecords = suppression.NextReasonRecords(records, nil, nil, nil)
	e := exportOf(t, s, 1, 5)
	g.Expect(rowsOf(t, e)).To(ConsistOf(HaveKeyWithValue("Exception reason", "Not called")))
	g.Expect(e.Missing).To(BeEmpty())
}

func TestAStatementOutlastsTheFixOfItsPackage(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1, 2}}
	var source candorv1alpha1.VEXSource
	g.Expect(json.Unmarshal([]byte(`{"metadata": {"name": "vendor"}, "spec": {"imageRepositories": ["shop/web"]}, "status": {"statements": [{
		"vulnerabilityIDs": ["CVE-2026-1001"], "status": "not_affected", "reason": "Not called", "products": [{"image": "shop/web"}]}]}}`), &source)).To(Succeed())
	w.rules.VEXSources = []candorv1alpha1.VEXSource{source}
	w.reconcile(1)
	w.flaws, w.build = []int{2}, 1
	w.reconcile(7)

	rows, _ := w.export(9, 5, w.rules)
	g.Expect(rows[flawID(1)]).To(And(HaveKeyWithValue("Exception", "VEXSource/vendor"), HaveKeyWithValue("Exception reason", "Not called")))
}

func TestDeletingAVEXSourceChangesNoEarlierExport(t *testing.T) {
	for reason, statement := range map[string]candorv1alpha1.VEXStatement{
		"component_not_present": {Justification: "component_not_present"},
		"Not called":            {Justification: "vulnerable_code_not_in_execute_path", Reason: "Not called"},
	} {
		g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
		statement.VulnerabilityIDs, statement.Status = []string{flawID(1)}, candorv1alpha1.VEXNotAffected
		statement.Products = []candorv1alpha1.VEXProduct{{Image: "shop/web"}}
		source := &candorv1alpha1.VEXSource{}
		source.Name, source.Spec.ImageRepositories = "vendor", []string{"shop/web"}
		source.Status.Statements = append(source.Status.Statements, statement)

		var policy candorv1alpha1.ClusterSignalPolicy
		export := func() ([]map[string]string, []string) {
			s := load.Snapshot{Time: march(9).Time, Findings: []candorv1alpha1.Finding{*w.finding}, Rules: triage.NewRuleSet(w.rules)}
			s.Policies.Cluster = append(s.Policies.Cluster, policy)
			e := exportOf(t, s, 1, 5)
			rows := rowsOf(t, e)
			for _, row := range rows {
				maps.DeleteFunc(row, func(column, _ string) bool { return strings.Contains(column, "at export") })
			}
			return rows, e.Missing
		}

		w.rules.VEXSources = append(w.rules.VEXSources, *source)
		policy.Status.ReasonRecords = suppression.NextReasonRecords(nil, nil, []*candorv1alpha1.VEXSource{source}, nil)
		w.reconcile(1)
		rows, missing := export()
		g.Expect(rows).To(ConsistOf(HaveKeyWithValue("Exception reason", reason)))

		w.rules.VEXSources = nil
		policy.Status.ReasonRecords = suppression.NextReasonRecords(policy.Status.ReasonRecords, nil, nil, nil)
		w.reconcile(7)
		rowsAfter, missingAfter := export()
		g.Expect(rowsAfter).To(Equal(rows))
		g.Expect(missingAfter).To(Equal(missing))
	}
}

func TestAnExportNamesAnUnconfirmedRemovalInItsPeriod(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
	w.reconcile(1)
	w.flaws, w.build = nil, 1
	w.reconcile(7)
	w.finding.Spec.History.Closed[0].Outcome = candorv1alpha1.OutcomeStale
	w.finding.Spec.Tracking.UnconfirmedRemoval = true

	s := load.Snapshot{Time: march(9).Time, Findings: []candorv1alpha1.Finding{*w.finding}}
	haveNote := ContainElement(ContainSubstring("is unconfirmed, and counts as no fix"))
	g.Expect(exportOf(t, s, 1, 5).Notes).NotTo(haveNote)
	e := exportOf(t, s, 1, 8)
	g.Expect(e.Notes).To(haveNote)
	g.Expect(e.Missing).NotTo(ContainElement(ContainSubstring("can differ")))
	g.Expect(rowsOf(t, e)).To(ConsistOf(HaveKeyWithValue("State", "Stale")))
	g.Expect(triage.EndingOf(w.finding).IsFixed()).To(BeFalse())
}

func TestEachRuleHasItsOwnEnd(t *testing.T) {
	w, short := &auditedWorkload{t: t, flaws: []int{1}}, ruleFor(1, "One week")
	short.ExpiresAt = new(march(8))
	w.suppress("endless", 1, ruleFor(1, "Unreachable"))
	w.suppress("short", 1, short)
	w.reconcile(1)

	rows, _ := w.export(6, 5, w.rules)
	NewWithT(t).Expect(rows[flawID(1)]).To(HaveKeyWithValue("Exception expires (UTC)", "never | 2026-03-08 12:00:00"))
}

func TestAnUpgradeRecordsThePastOnlyOfRulesThatWereNeverEdited(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1, 2}}
	w.suppress("original", 1, ruleFor(1, "Unreachable"))
	w.suppress("edited", 1, ruleFor(2, "Renewed"))
	w.rules.Suppressions[0].Generation, w.rules.Suppressions[1].Generation = 1, 2
	w.reconcile(1)
	w.finding.Spec.History.Exceptions, w.finding.Spec.History.ExceptionsDigest = nil, ""

	w.reconcile(10)
	g.Expect(w.finding.Spec.History.ChangeTime.Time).To(BeTemporally("==", march(1).Time), "no sink is notified")
	rows, missing := w.export(11, 5, w.rules)
	g.Expect(rows[flawID(1)]).To(HaveKeyWithValue("Exception reason", "Unreachable"))
	g.Expect(rows[flawID(2)]).To(HaveKeyWithValue("Exception", "unknown"))
	g.Expect(missing).To(ContainSubstring("Suppression is unknown"))
}

func TestAHistoryKeepsItsSizeThroughAYearOfRenewals(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t}
	for n := range 500 {
		w.flaws = append(w.flaws, n)
	}
	for day := 1; day <= 361; day += 30 {
		for _, n := range w.flaws {
			spec := ruleFor(n, strings.Repeat("reason ", 20))
			spec.ExpiresAt = new(march(day + 40))
			w.suppress(fmt.Sprint("rule-", n), day, spec)
		}
		w.reconcile(day)
		text, _ := json.Marshal(w.finding.Spec.History)
		g.Expect(len(text)).To(BeNumerically("<=", history.MaxBytes))
	}

	_, missing := w.export(363, 362, w.rules)
	g.Expect(missing).NotTo(ContainSubstring("Suppression is unknown"))
	_, missing = w.export(363, 300, w.rules)
	g.Expect(missing).To(ContainSubstring("size limit"))
}

func TestAFixWithoutAPolicyIsRecordedAndTheGapIsNamed(t *testing.T) {
	for _, remaining := range [][]int{{2}, nil} {
		g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1, 2}}
		w.reconcile(1)
		w.hasNoPolicy = true
		w.reconcile(5)
		w.hasNoPolicy, w.flaws, w.build = false, remaining, 1
		w.reconcile(8)

		rows, missing := w.export(10, 9, w.rules)
		g.Expect(rows[flawID(1)]).To(HaveKeyWithValue("State", "Fixed"))
		g.Expect(missing).To(And(ContainSubstring("namespace shop from Mar 5, 2026 12:00 UTC to Mar 8"), Not(ContainSubstring("overstated"))))
		_, missing = w.export(10, 4, w.rules)
		g.Expect(missing).To(BeEmpty())
	}
}

func TestAnExportNamesOutagesAndDeletedNamespaces(t *testing.T) {
	g := NewWithT(t)
	var status candorv1alpha1.ClusterSignalPolicyStatus
	check := func(day int, started map[string]int) {
		existing := map[string]history.Namespace{}
		for name, start := range started {
			existing[name] = history.Namespace{Created: march(start).Time, FirstFinding: march(start).Time}
		}
		status.NamespaceRecords = history.NextNamespaces(status.NamespaceRecords, existing, history.DefaultRetention, march(day).Time)
	}
	missing := func(firstDay, lastDay int) string {
		s := load.Snapshot{Time: march(60).Time, Findings: []candorv1alpha1.Finding{newRecordedFinding("shop", "trivy", group("CVE-1", 1, nil))}}
		s.Policies.Cluster = []candorv1alpha1.ClusterSignalPolicy{{Status: status}}
		return strings.Join(exportOf(t, s, firstDay, lastDay).Missing, " ")
	}

	check(3, map[string]int{"shop": 1, "retired": 1, "recreated": 1})
	g.Expect(missing(4, 9)).To(BeEmpty())
	g.Expect(missing(1, 9)).To(ContainSubstring("Before Mar 3"))

	previews := map[string]int{"shop": 1, "recreated": 19}
	for n := range 3000 {
		previews[fmt.Sprint("preview-", n)] = 20
	}
	check(20, previews)
	check(21, map[string]int{"shop": 1, "recreated": 19})
	g.Expect(missing(4, 9)).To(HaveSuffix("2 deleted namespaces are missing: recreated, retired."))
	g.Expect(missing(4, 31)).To(And(ContainSubstring(": recreated, retired, preview-"), ContainSubstring("Further namespaces")))

	check(22, map[string]int{"shop": 1, "recreated": 19, "retired": 1}) // from a backup
	g.Expect(missing(4, 9)).To(HaveSuffix("missing: recreated."))

	restored := map[string]history.Namespace{"retired": {Created: march(22).Time, FirstFinding: march(2).Time}}
	g.Expect(history.NextNamespaces(status.NamespaceRecords, restored, history.DefaultRetention, march(23).Time).Items).To(
		ContainElement(And(HaveField("Name", "retired"), HaveField("StartTime", march(1)), HaveField("EndTime", BeZero()))))

	for day := 30; day < 50; day += 2 {
		status.Outages = history.AddGap(status.Outages, candorv1alpha1.TimeSpan{StartTime: march(day), EndTime: march(day + 1)})
	}
	g.Expect(status.Outages).To(HaveLen(8))
	g.Expect(missing(4, 31)).To(And(ContainSubstring("not running from Mar 30"), ContainSubstring("overstated")))
	g.Expect(missing(4, 29)).NotTo(ContainSubstring("not running"))
}

func TestAnExportNamesADeletionThatTheManagerHasNotRecorded(t *testing.T) {
	g, span := NewWithT(t), candorv1alpha1.TimeSpan{StartTime: march(1)}
	s := load.Snapshot{Time: march(20).Time, Findings: []candorv1alpha1.Finding{newRecordedFinding("shop", "trivy", group("CVE-1", 1, nil))}}
	s.Policies.Labels = map[string]labels.Set{"shop": nil}
	s.Policies.Cluster = make([]candorv1alpha1.ClusterSignalPolicy, 1)
	s.Policies.Cluster[0].Status.NamespaceRecords = candorv1alpha1.NamespaceRecords{
		StartTime: march(1), Items: []candorv1alpha1.NamespaceRecord{{Name: "shop", TimeSpan: span}, {Name: "bank", TimeSpan: span}},
	}
	g.Expect(exportOf(t, s, 2, 9).Missing).To(BeEmpty(), "the user cannot list namespaces")

	everywhere := load.Listing{State: load.Listed, Grant: load.Grant{IsEverywhere: true}}
	s.Listings = map[*load.Kind]load.Listing{load.Namespaces: everywhere, load.ClusterPolicies: everywhere}
	g.Expect(exportOf(t, s, 2, 9).Missing).To(ConsistOf("The records of 1 deleted namespace are missing: bank."))

	s.Policies.Cluster[0].Status.NamespaceRecords = candorv1alpha1.NamespaceRecords{StartTime: march(15)}
	g.Expect(exportOf(t, s, 2, 9).Missing).To(ConsistOf(HavePrefix("Before Mar 15")), "the policy was replaced")
	s.Policies.Cluster = nil
	g.Expect(exportOf(t, s, 2, 9).Missing).To(ConsistOf(HavePrefix("It is unknown whether namespaces were deleted")))
}

func TestAStoppedManagerIsNoGapInAPeriodThatItOutlasted(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
	w.reconcile(1)
	w.flaws = append(w.flaws, 2)
	w.reconcile(7)

	s := load.Snapshot{Time: march(20).Time, Findings: []candorv1alpha1.Finding{*w.finding}, IsManagerStopped: true}
	g.Expect(exportOf(t, s, 1, 5).Missing).To(BeEmpty())
	g.Expect(exportOf(t, s, 1, 9).Missing).To(ConsistOf(HavePrefix("The manager is not running")))
}

func TestAnExportNamesBothIDsOfARenamedAdvisory(t *testing.T) {
	g, w := NewWithT(t), &auditedWorkload{t: t, flaws: []int{1}}
	w.reconcile(1)
	w.flaws = append(w.flaws, 2)
	w.reconcile(7)
	w.finding.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: flawID(1), FormerID: "GHSA-old"}, {ID: flawID(2), FormerID: "GHSA-new"}}

	s := load.Snapshot{Time: march(20).Time, Findings: []candorv1alpha1.Finding{*w.finding}}
	g.Expect(rowsOf(t, exportOf(t, s, 1, 5))[0]["Missing data"]).To(HaveSuffix("same advisory: GHSA-old is CVE-2026-1001."))
	g.Expect(rowsOf(t, exportOf(t, s, 1, 9))[0]["Missing data"]).NotTo(ContainSubstring("GHSA"))
}

func TestWrongDatesAreDescribedInTheWordsOfTheForm(t *testing.T) {
	g := NewWithT(t)
	g.Expect(parsePeriod("2026-03-10", "", march(5).Time)).Error().To(MatchError(And(HavePrefix("the first day (2026-03-10)"), Not(ContainSubstring("=")))))
	g.Expect(parsePeriod("", "soon", march(5).Time)).Error().To(MatchError(And(HavePrefix("the last day (soon)"), Not(ContainSubstring("=")))))
}
