// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/support/builder"
)

func planFor(t *testing.T, p *Planner, f *candorv1alpha1.Finding) FindingPlan {
	t.Helper()
	plan, err := p.Plan(t.Context(), f)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return plan
}

func TestAFindingWithoutAPlanNamesTheCommandToRun(t *testing.T) {
	for f, command := range map[*candorv1alpha1.Finding]string{
		webFinding(fromProvider("coverage")):                      "coverage",
		webFinding(fromProvider("coverage"), markResolved):        "why",
		webFinding(fromProvider("webhook")):                       "why",
		webFinding(withoutEvidence):                               "why",
		webFinding(fromProvider("trivy/config"), withoutEvidence): "why",
		webFinding(markResolved):                                  "why",
	} {
		NewWithT(t).Expect(newFilledPlanner(RuleSet{}).Plan(t.Context(), f)).Error().To(MatchError(ContainSubstring("kubectl candor " + command)))
	}
}

func TestAPlanHasTheSelectedUnsuppressedUpgradesAndNamesItsGaps(t *testing.T) {
	web := scannedWorkload("web", debEntry("A", "CRITICAL", "xz", "1.1"), debEntry("B", "HIGH", "tar", "1.2"), debEntry("C", "LOW", "git", "1.3"))
	hidesA := scannedWith(-1, history.Scan{Entries: []findings.Entry{critical("A"), high("B")}, Unsuppressed: []findings.Entry{high("B")}})
	storing := func(total int) findingOption {
		return withSpec(fmt.Sprintf("upgradePlan: {steps: [{packages: [stored]}], totalSteps: %d}", total))
	}
	for name, test := range map[string]struct {
		finding    *candorv1alpha1.Finding
		resources  []any
		rules      RuleSet
		want       string
		suppressed int
		warnings   []string
	}{
		"a report":               {finding: webFinding(withSpec("selection: min=LOW")), resources: web, want: "xz tar"},
		"an unreadable policy":   {finding: webFinding(withSpec("selection: min=LOW"), withStatus("clusterPolicies: [all]")), resources: web, want: "xz tar git"},
		"a suppressed ID":        {finding: webFinding(), resources: web, rules: ruleSetOf(newRule("r", -1, 1, "vulnerabilityIDs: [A]")), want: "tar", suppressed: 1},
		"a suppressed Finding":   {finding: webFinding(), resources: web, rules: ruleSetOf(newRule("r", -1, 1, wholeWorkload)), suppressed: 2},
		"a deleted rule":         {finding: webFinding(hidesA), resources: web, want: "xz tar"},
		"an unreadable rule":     {finding: webFinding(hidesA, withEvidence("suppressedBy: [VEXSource/vendor]")), resources: web, want: "tar", suppressed: 1},
		"a suppressed exploit":   {finding: webFinding(hiddenByPlatform, withEvidence("suppressedExploited: [{id: A}]")), suppressed: 2, warnings: []string{"suppressed: A"}},
		"omitted exploits":       {finding: webFinding(withEvidence("exploitedTotal: 2")), resources: web, want: "xz tar", warnings: []string{"2 known exploits"}},
		"the Finding's reason":   {finding: webFinding(withSpec("observedReason: old Pod")), resources: web, want: "xz tar", warnings: []string{"old Pod"}},
		"an unscanned revision":  {finding: webFinding(), resources: append(slices.Clone(web), newRevision("ReplicaSet", "web-2", "Deployment/web", 1)), want: "xz tar", warnings: []string{"web-2"}},
		"no report":              {finding: webFinding(staleSince(-1), storing(1), withEvidence("exploitedTotal: 2")), want: "stored", warnings: []string{"No usable"}},
		"a scanner with an API":  {finding: webFinding(fromProvider("rhacs"), storing(3)), want: "stored", warnings: []string{"ROX_ENDPOINT", "1 of 3"}},
		"cluster-scoped reports": {finding: webFinding(fromProvider("trivy/cluster")), warnings: []string{"spec.evidence"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			plan := planFor(t, newFilledPlanner(test.rules, test.resources...), test.finding)
			var packages []string
			for _, step := range plan.Steps {
				packages = append(packages, step.Packages...)
			}
			for _, step := range plan.StoredSteps {
				packages = append(packages, step.Packages...)
			}
			g.Expect(strings.Join(packages, " ")).To(Equal(test.want))
			g.Expect(plan.Suppressed).To(Equal(test.suppressed))
			g.Expect(plan.Warnings).To(mention(test.warnings...))
			g.Expect(plan.LacksFiles).To(BeFalse())
		})
	}
}

func TestAPlanNeedsAPolicyThatSelectsItsProvider(t *testing.T) {
	p := NewPlanner(policyFor("rhacs"), RuleSet{}, noon)
	fill(p.Search, scannedWorkload("web", debEntry("A", "CRITICAL", "xz", "1.1")))
	NewWithT(t).Expect(planFor(t, p, webFinding()).Steps).To(BeEmpty())
}

func TestOnlyAnOpenExploitShowsThatTheClusterHasExploitData(t *testing.T) {
	for f, want := range map[*candorv1alpha1.Finding]bool{
		webFinding():                                  false,
		webFinding(withExploits("A")):                 true,
		webFinding(withExploits("A"), staleSince(-1)): false,
	} {
		NewWithT(t).Expect(planFor(t, newFilledPlanner(RuleSet{}), f).KnowsExploits).To(Equal(want))
	}
}

func TestTheHintAboutFilesIsForLibrariesWithoutOne(t *testing.T) {
	for path, want := range map[string]bool{"": true, "app/package.json": false} {
		library := builder.PackageVulnerability("A", "HIGH", "npm", "lodash", "1.0.0", "1.0.1")
		library["packagePath"] = path
		NewWithT(t).Expect(planFor(t, newFilledPlanner(RuleSet{}, scannedWorkload("web", library)...), webFinding()).LacksFiles).To(Equal(want), path)
	}
}

func TestOnlyAnEntryWithoutTheScannersSeverityGetsTheRecordedOne(t *testing.T) {
	f := webFinding(scanned(-1, high("A")))
	for e, want := range map[findings.Entry]findings.Rank{
		{ID: "A"}: findings.High,
		{ID: "A", Rank: findings.Low, IsScored: true}: findings.High,
		{ID: "A", Rank: findings.Low}:                 findings.Low,
		{ID: "A", IsError: true}:                      findings.Unknown,
	} {
		NewWithT(t).Expect(withRecordedRanks([]findings.Entry{e}, f)[0].Rank).To(Equal(want), "%+v", e)
	}
}
