// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestDetailsStartWithOpenIDsAndHavePackagesOnlyFromTheirOwnTime(t *testing.T) {
	g := NewWithT(t)
	f := webFinding(scanned(-30, critical("A")), scanned(-20), scanned(-1, high("A")),
		withEvidence("top: [{id: A, package: xz}]"), withSpec("upgradePlan: {steps: [{packages: [xz], ecosystem: deb}]}"))
	hasPackage := HaveField("Entries", ConsistOf(HaveField("Ecosystem", findings.EcosystemOf("pkg:deb/xz"))))
	g.Expect(listDetailsAt(t, newFilledPlanner(RuleSet{}), time.Time{}, *f)).To(HaveExactElements(hasPackage, HaveField("Entries", BeEmpty())))

	markResolved(f)
	g.Expect(listDetailsAt(t, newFilledPlanner(RuleSet{}), time.Time{}, *f)).To(HaveEach(hasPackage))
}

func TestAnUpgradeOmitsTheUnselectedAndSuppressedPackagesOfAnID(t *testing.T) {
	for name, test := range map[string]struct {
		xz, tar string
		rules   RuleSet
		want    int
	}{
		"both selected":        {xz: "HIGH", tar: "HIGH", want: 2},
		"one too mild":         {xz: "HIGH", tar: "LOW", want: 1},
		"one suppressed":       {xz: "HIGH", tar: "HIGH", rules: ruleSetOf(newRule("r", -1, 1, "packages: [tar]")), want: 1},
		"an unreadable policy": {xz: "MEDIUM", tar: "LOW", want: 2},
	} {
		p := newFilledPlanner(test.rules, scannedWorkload("web", debEntry("A", test.xz, "xz", "1.1"), debEntry("A", test.tar, "tar", "1.1"))...)
		f := webFinding(scanned(-1, high("A")))
		f.Spec.Evidence.Suppressed = int32(len(slices.Collect(test.rules.Rules.All())))
		selected := listDetailsAt(t, p, time.Time{}, *f)[0].SelectedEntries()
		NewWithT(t).Expect(selected).To(And(HaveLen(test.want), ContainElement(HaveField("Package", "xz"))), name)
	}
}

func TestDuringARolloutEachImageHasItsOwnVulnerabilities(t *testing.T) {
	resources := scannedWorkload("web", debEntry("A", "HIGH", "xz", "1.1"), debEntry("B", "HIGH", "tar", ""))
	for tag, ids := range map[string][]string{"2": {"A"}, "3": nil} {
		report := scannedAt(newReport("ReplicaSet", "web-"+tag, ids...), scanTime)
		builder.Tag(tag)(report)
		resources = append(resources, report, newRevision("ReplicaSet", "web-"+tag, "Deployment/web", 1))
	}
	f := webFinding(scanned(-1, high("A"), unfixed("B")), withExploits("A"))
	removed := Removed{Exploited: 1, High: 1, Total: 1}
	NewWithT(t).Expect(ListImages(listDetailsAt(t, newFilledPlanner(RuleSet{}, resources...), time.Time{}, *f), noon)).To(ConsistOf(
		And(HaveField("Name", HaveSuffix(":1.27")), HaveField("Distinct", Rebuild{removed, 1})),
		And(HaveField("Name", HaveSuffix(":2")), HaveField("Distinct", Rebuild{removed, 0}), HaveField("ScanTime", scanTime), HaveField("Notes()", BeEmpty())),
	))
}

func TestAnImageIsAsUrgentAsItsWorstContainer(t *testing.T) {
	image := withEvidence("artifact: {repository: nginx, digest: 'sha256:a'}")
	details := slices.Concat(
		detailsOf(t, "east", *webFinding(image, scanned(-20, unfixed("A")), withEvidence("exploited: [{id: A, dateAdded: '2026-01-01'}]"))),
		detailsOf(t, "west", *webFinding(image, scanned(-1, unfixed("A")))),
	)
	NewWithT(t).Expect(ListImages(details, noon)).To(ConsistOf(And(
		HaveField("Name", "nginx@sha256:a"), HaveField("Distinct.Remaining", 1), HaveField("Notes()", mention("exploited without a fix", "overdue")))))
}

func TestAVulnerabilityHasTheEarliestDeadlineAndTheLatestFix(t *testing.T) {
	g := NewWithT(t)
	a := high("A")
	list, _ := ListVulnerabilities(detailsOf(t, "",
		newFinding("a", "HIGH", scanned(-3, a)),
		newFinding("b", "HIGH", scanned(-9, a)),
		newFinding("c", "HIGH", scanned(-5, a)),
		newFinding("d", "HIGH", scanned(-20, a), scanned(-4)),
		newFinding("e", "HIGH", scanned(-20, a), scanned(-6)),
		newFinding("f", "HIGH", scanned(-2, a), staleSince(-1)),
	), noon)
	g.Expect(list[0].FirstSeenTime).To(Equal(daysFromNoon(-20).Time))
	g.Expect(list[0].DueTime).To(Equal(daysFromNoon(1).Time))
	g.Expect(list[0].FixedTime).To(Equal(daysFromNoon(-4).Time))
	g.Expect(list[0].LastKnown).To(Equal(1))
	g.Expect(list[0].IsOverdue(noon)).To(BeFalse())
}

func TestARebuildAndAMitigationHaveTheSeverityOfTheirOwnIDs(t *testing.T) {
	details := detailsOf(t, "",
		newFinding("web", "CRITICAL", scanned(-1, high("A"), unfixed("B")), withExploits("B"), withEvidence(nginxImage+", top: [{id: A, package: tar}]")),
		newFinding("nameless", "HIGH", scanned(-1, high("C"))),
	)
	var rows []string
	for _, a := range ListActions(details, func(*Detail) *nextstep.Update { return nil }, nil, noon) {
		_, otherPackages := a.Upgrades()
		rows = append(rows, fmt.Sprintf("%s: %s +%d", a.Name(), a.Rank(), otherPackages))
	}
	NewWithT(t).Expect(rows).To(HaveExactElements("mitigate B: HIGH +0", "rebuild for A: HIGH +0"))
}
