// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"fmt"
	"net/http/httptest"
	"net/url"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

// visitWorkload opens the pages of one Finding for a user who can read some rules.
func visitWorkload(w *auditedWorkload, readable suppression.Resources) *visitor {
	s := newEmptySite(w.t)
	w.finding.Spec.History.Exceptions = history.PackExceptions(w.finding.Spec.History.Exceptions) // as package load does
	s.Findings, s.Rules = []candorv1alpha1.Finding{*w.finding}, triage.NewRuleSet(readable)
	return visit(s)
}

func TestSuppressionsAreFoundByWhatTheyHideAndAfterTheyExpire(t *testing.T) {
	w, brief := &auditedWorkload{t: t, flaws: []int{1, 2}}, ruleFor(2, "One week")
	brief.ExpiresAt = new(march(8))
	w.suppress("by-package", 1, candorv1alpha1.SuppressionSpec{Packages: []string{"lib1"}, Reason: "Not loaded"})
	w.suppress("brief", 1, brief)
	w.reconcile(1)
	w.reconcile(9)
	v := visitWorkload(w, w.rules)

	v.Expect(v.open("exceptions?q=" + flawID(1)).texts(".main b")).To(ConsistOf("by-package"))
	v.Expect(v.open("exceptions").text()).To(MatchRegexp("1 in force.* 1 expired.*by-package.*brief.*Expired.*1 open Finding.*Mar 8, 2026"))
}

func TestATeamSeesTheLastDayOfAClusterSuppression(t *testing.T) {
	w, rule := &auditedWorkload{t: t, flaws: []int{1, 2}}, ruleFor(1, "Secret")
	rule.ExpiresAt = new(march(30))
	w.suppress("shared", 1, rule)
	w.reconcile(1)

	v := visitWorkload(w, suppression.Resources{})
	v.Expect(v.open("exceptions").texts("tbody tr")).To(ConsistOf(And(ContainSubstring("Mar 30, 2026"), Not(ContainSubstring("Secret")))))
}

func TestTheReportNamesWhereARuleAppliedAndThatItWaitsForAFix(t *testing.T) {
	w, rule := &auditedWorkload{t: t, flaws: []int{1}, lacksFixes: true}, ruleFor(1, "No patch yet")
	rule.UntilFixAvailable = true
	w.suppress("shared", 1, rule)
	w.reconcile(1)

	s := load.Snapshot{Time: today, Findings: []candorv1alpha1.Finding{*w.finding}, Rules: triage.NewRuleSet(w.rules)}
	report := reportOf(t, scopedExport(t, s, "", triage.Period{}))
	g := NewWithT(t)
	g.Expect(between(report, "Suppressions in the period", "Policy in force")).To(MatchRegexp("shared Applied in shop .* When a fix is available"))
	g.Expect(report).To(MatchRegexp("Open vulnerabilities.* Limits .*Only entries that a policy selects"))
}

func TestAFilterFindsWhatWasFixedOrSaysWhyItCannot(t *testing.T) {
	s := newSite(t)
	f := s.run("lab", "sandbox", "sandbox:1", minor)
	closeAll(f, 27, candorv1alpha1.OutcomeResolved)
	f.Spec.Observed, f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved
	v := visit(s)

	v.Expect(v.open("findings?state=closed&q=" + minor).texts(".main b")).To(ConsistOf("Pod/sandbox"))
	v.Expect(v.open("vulnerabilities?state=fixed&q=zlib").text()).To(ContainSubstring("records no packages"))
	v.Expect(v.open("vulnerabilities?state=fixed&q=" + minor).text()).NotTo(ContainSubstring("records no packages"))
}

func TestALinkToAFormerIDOpensTheCurrentOne(t *testing.T) {
	const former = "GHSA-jfh8-c2jp-5v3q"
	s := newEmptySite(t)
	s.run("shop", "store", "store:1", log4Shell).Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: log4Shell, FormerID: former}}
	v := visit(s)

	v.Expect(v.open("vulnerability?id=" + former).text()).To(MatchRegexp(log4Shell + ".*as " + former + ".*1 container affected"))
	v.Expect(serve(v.pages, "vulnerabilities.csv?id="+former, today)).To(ContainSubstring("Pod/store"))
}

// withoutReports is a site whose user can read only Findings.
type withoutReports struct{ *site }

func (withoutReports) ReadReports(_ context.Context, _ *load.Snapshot, search *triage.Search) []string {
	search.UnknownCoverage = "You cannot list Pods."
	return nil
}

func visitWithoutReports(s *site) *visitor {
	pages, err := ReadPages(s.t.Context(), withoutReports{s})
	NewWithT(s.t).Expect(err).NotTo(HaveOccurred())
	return &visitor{NewWithT(s.t), pages, map[string]element{}}
}

func TestFindingsShowUnscannedContainersToAUserWithoutReports(t *testing.T) {
	v := visitWithoutReports(newSite(t))
	v.Expect(v.open("coverage").texts("tbody tr")).To(HaveExactElements(MatchRegexp("Pod/erp blog.*No report"), MatchRegexp("Pod/erp shop")))
	v.Expect(v.open("coverage?q=shop").count(".main")).To(Equal(1))
}

func TestASuppressionCanNameACauseAsThePagesDo(t *testing.T) {
	f, rule := newEmptySite(t).leaveUnscanned("shop", "erp", "erp:9"), builder.Suppression("shop", "vendor", "")
	rule.Spec.VulnerabilityIDs = []string{triage.NameCause(coverage.NeverScanned)}
	rules := suppression.NewRules(suppression.Resources{Suppressions: []candorv1alpha1.Suppression{*rule}}, 0)

	result := suppression.ForEntries(rules.In("shop", nil), f.Finding, findings.StoredEntries(f.Spec.Evidence.Top), today)
	NewWithT(t).Expect(result.Suppressed).To(Equal(1))
}

func TestAnImageCombinesTheStoredPlansOfAllItsFindings(t *testing.T) {
	s := newEmptySite(t)
	zlib := candorv1alpha1.UpgradeStep{Packages: []string{"zlib"}, Vulnerabilities: 1}
	log4j := candorv1alpha1.UpgradeStep{Packages: []string{"log4j-core"}, Vulnerabilities: 1, Exploited: 1}
	s.run("blog", "store", "store:1", minor).Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{Steps: []candorv1alpha1.UpgradeStep{zlib}, TotalSteps: 1}
	s.run("shop", "store", "store:1", minor, log4Shell).Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{
		Steps: []candorv1alpha1.UpgradeStep{log4j, zlib}, TotalSteps: 4,
	}

	v := visitWithoutReports(s)
	v.Expect(v.open("images").texts(".steps li")).To(HaveExactElements(ContainSubstring("log4j-core"), ContainSubstring("zlib")))
	v.Expect(v.open("images").text()).To(ContainSubstring("does not store 2 more upgrades"))

	images := triage.ListImages((&view{indexes: []*index{v.pages.states[0].index}, Now: today}).listOpen(), today)
	v.Expect(images[0].MostAffected()).To(Equal("shop/store"))
}

func TestASentenceListsOnlyTheContainersOfItsID(t *testing.T) {
	v := visit(newSite(t))
	page := v.open("search?q=" + url.QueryEscape("A flaw, "+backdoor+", affects Store, Ledger, and Spark."))
	v.Expect(page.texts("#containers .main")).To(Equal(v.open("search?q=" + backdoor).texts("#containers .main")))
	v.Expect(page.texts("#ignored")).To(ConsistOf(ContainSubstring("only its IDs")))
}

func TestAFindingsPageDropsAScopeThatExcludesIt(t *testing.T) {
	v := visit(newSite(t))
	v.Expect(v.open("finding?name=shop/store&namespace=blog&owner=customer-communications").count("#scope")).To(BeZero())
	v.Expect(v.open("finding?name=shop/store&namespace=blog&owner=payments").texts("#scope b")).To(ConsistOf("Only owner payments is shown."))
}

func TestAFindingExplainsAnIDThatHasVanished(t *testing.T) {
	s := newSite(t)
	s.run("lab", "sandbox", "sandbox:1", minor).Spec.History.Closed = []candorv1alpha1.EntryGroup{group(fixed, 5, func(d *candorv1alpha1.EntryDates) {
		d.Outcome, d.ClosedTime = candorv1alpha1.OutcomeStale, march(25)
	})}
	v := visit(s)
	v.Expect(v.open("finding?name=lab/sandbox").count("#vanished")).To(Equal(1))
	v.Expect(v.open("finding?name=shop/ledger").count("#vanished")).To(BeZero())
}

func TestAnOpenFindingExplainsAnUnconfirmedRemoval(t *testing.T) {
	s := newSite(t)
	f := s.run("lab", "sandbox", "sandbox:1", minor)
	f.Spec.History.Closed = []candorv1alpha1.EntryGroup{group(fixed, 5, func(d *candorv1alpha1.EntryDates) {
		d.Outcome, d.ClosedTime, d.Unconfirmed = candorv1alpha1.OutcomeStale, march(25), true
	})}
	v := visit(s)
	page := v.open("finding?name=lab/sandbox")
	v.Expect([]int{page.count("#removed"), page.count("#vanished")}).To(Equal([]int{1, 0}))

	snapshot := load.Snapshot{Time: march(28).Time, Findings: []candorv1alpha1.Finding{*f}}
	v.Expect(exportOf(t, snapshot, 20, 27).Notes).To(ContainElement(ContainSubstring("is unconfirmed, and counts as no fix")))
}

func TestTheNextPageOfContainersStartsAtThem(t *testing.T) {
	s := newEmptySite(t)
	for n := range pageSize + 1 {
		s.run("shop", fmt.Sprint("store-", n), "store:1", minor)
	}
	v := visit(s)

	action := v.open("").find("#fix-first small a")[0].attribute("href")
	for _, address := range []string{"search?q=" + minor, action} {
		v.Expect(v.open(address).find(".pager a")[0].attribute("href")).To(HaveSuffix("#containers"), address)
	}
	v.Expect(v.open(action).find(".card")[0].attribute("id")).To(Equal("containers"))
}

func TestTheOverviewClaimsNothingAboutWhatItHasNotCounted(t *testing.T) {
	s := newEmptySite(t)
	s.Policies.Cluster[0].Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 20}
	s.run("shop", "store", "store:1").Spec.History.Closed = []candorv1alpha1.EntryGroup{group(fixed, 25, func(d *candorv1alpha1.EntryDates) {
		d.FirstSeenTime.Time = d.FirstSeenTime.Add(day / 8)
		d.Outcome, d.ClosedTime = candorv1alpha1.OutcomeResolved, metav1.NewTime(march(25).Add(day/4))
	})}
	s.leaveUnscanned("blog", "erp", "erp:9")

	v := visit(s)
	v.Expect(v.open("").text()).To(ContainSubstring("closed before it was counted"))
	v.Expect(v.open("?namespace=blog").text()).To(And(ContainSubstring("No selected vulnerability was open"), Not(ContainSubstring("spec.deadlines"))))
}

func TestTheUpdatesNameTheNamespacesWithoutFixes(t *testing.T) {
	s := newSite(t)
	s.Policies.Labels = map[string]labels.Set{"shop": {}, "cards": {}, "blog": {}, "lab": {"fixes": "off"}}
	fixing := s.Policies.Cluster[0].DeepCopy()
	fixing.Name, fixing.Spec.Fixes = "fixing", &candorv1alpha1.ClusterFixes{}
	fixing.Spec.Fixes.Mode = candorv1alpha1.FixModeSuggest
	fixing.Spec.NamespaceSelector = &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "fixes", Operator: metav1.LabelSelectorOpDoesNotExist}},
	}
	s.Policies.Cluster = append(s.Policies.Cluster, *fixing)

	v := visit(s)
	v.Expect(v.open("updates?q=" + backdoor + ",store").texts("#fixes-off")).To(ConsistOf(ContainSubstring("namespace lab,")))
	v.Expect(v.open("updates?q=" + log4Shell).count("#fixes-off")).To(BeZero())
}

func TestTheFilesOfTheSharedPageNameTheirCluster(t *testing.T) {
	v := visit(newSite(t).shareWith("shop"))
	for name, want := range map[string]string{"eu-1": "eu-1", "": "candor.example.com"} {
		for file, text := range map[string]string{"vulnerabilities.csv": "\n" + want + ",shop,", "report.html": "<dd>" + want + " ("} {
			w := httptest.NewRecorder()
			v.pages.Serve(w, httptest.NewRequest("GET", "https://candor.example.com/"+file, nil), file, Visit{Time: today, ClusterName: name})
			v.Expect(w.Body.String()).To(And(ContainSubstring(text), Not(ContainSubstring(SharedContext))))
			v.Expect(w.Header().Get("Content-Disposition")).To(ContainSubstring("_" + want + "_"))
		}
	}
}

func TestARefusedPeriodNamesTheDeletedNamespaces(t *testing.T) {
	s := newSite(t)
	s.Policies.Cluster[0].Status.NamespaceRecords.Items = []candorv1alpha1.NamespaceRecord{
		{Name: "billing", TimeSpan: candorv1alpha1.TimeSpan{StartTime: march(-40), EndTime: march(2)}},
	}
	NewWithT(t).Expect(serve(visit(s).pages, "report.html?owner=payments&since=2026-02-01&until=2026-02-28", today)).To(
		MatchRegexp("^400 (?s).*history starts on.*1 deleted namespace are missing: billing"))
}

func TestThePreviewBlamesNoPolicy(t *testing.T) {
	v := visit(newSite(t))
	v.pages.states[0].isPreview = true
	v.Expect(v.open("vulnerability?namespace=blog&id=" + unselected).texts("#unrecorded tbody tr")).To(HaveEach(ContainSubstring("The preview omits it")))
}
