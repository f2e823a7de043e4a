// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"maps"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

const unversioned = "conditions: [{type: Ready, status: 'False', reason: TagNotVersioned, message: No version.}]"

func TestANewerBuildIsTheRemedyOnlyForWhatItRemoves(t *testing.T) {
	g, l := NewWithT(t), List{}
	u := indexed(parseUpdate(t, "advice: {action: DeployBuild, message: Deploy main., digest: d}, "+unversioned+", candidates: [{tag: main, "+
		"digest: d, adviceOnly: true, verdict: Better, removed: {total: 1, top: [{id: CVE-1}]}, remaining: {total: 1, top: [{id: CVE-2}]}}]"))
	g.Expect(u.Step).To(And(HaveField("State", NeedsPerson), HaveField("Message", "Deploy main."), HaveField("Candidate", BeNil())))
	tasks := l.AddVulnerabilities(newFinding("web"), u, fixable(findings.High, "CVE-1", "CVE-2"))
	g.Expect(tasks[TakeStep].IDs).To(ConsistOf("CVE-1"))
	g.Expect(tasks[Rebuild].Step()).To(BeNil())
	g.Expect(tasks[Rebuild].DescribeLeftOver().String()).To(Equal("The update to main leaves CVE-2."))
}

func TestASupportedBaseImageIsTheStepWithOrWithoutAFix(t *testing.T) {
	g, l := NewWithT(t), List{}
	u := indexed(parseUpdate(t, "advice: {action: ChangeBaseImage, message: Move on.}, "+unversioned))
	l.AddVulnerabilities(newFinding("web"), u, maps.All(map[string]urgency.Entry{"CVE-1": {IsExploited: true}, "CVE-2": {IsFixable: true}}))
	g.Expect(l.All()).To(HaveExactElements(HaveField("Kind", Mitigate), HaveField("Kind", Rebuild)))
	g.Expect(l.All()).To(HaveEach(HaveField("Step()", HaveField("Message", "Move on."))))
}

func TestAShortPlanCountsAllImagesWithACause(t *testing.T) {
	g, l := NewWithT(t), List{}
	for name, id := range map[string]string{"a": "CVE-1", "b": "CVE-2", "c": "CVE-3", "d": "CVE-1", "e": "CVE-1"} {
		l.AddVulnerabilities(newFinding(name), nil, fixable(findings.High, id))
	}
	g.Expect(l.First(2)).To(HaveExactElements(HaveField("Images", HaveLen(3)), HaveField("Images", HaveLen(1))))
	g.Expect(l.All()).To(HaveEach(HaveField("Findings", HaveLen(1))))
}

func TestAPinnedCommitTagCountsAsUnversioned(t *testing.T) {
	u := parseUpdate(t, "advice: {action: Rebuild, message: Rebuild.}, registryCheck: {kind: Tags}, conditions: [{type: Ready, reason: NoCandidates, message: No.}]")
	for tag, want := range map[string]Role{"77c0de1": RoleBackground, "1.2.3": RoleDetail} {
		u.Spec.Image.Tag = tag
		NewWithT(t).Expect(Of(u).cause).To(HaveExactElements(HaveField("Role", want)), tag)
	}
}

func TestAProposalKeepsItsCreditIfTheStepIsARestart(t *testing.T) {
	u := indexed(parseUpdate(t, "advice: {action: Restart}, proposal: {tag: v2, verdict: Better, removed: {total: 1, top: [{id: CVE-1}]}}"))

	g := NewWithT(t)
	g.Expect(u.IsAdvice()).To(BeTrue())
	g.Expect(u.VersionWithout("CVE-1", true)).To(Equal("v2"))
}
