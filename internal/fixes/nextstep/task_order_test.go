// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"fmt"
	"iter"
	"maps"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

const (
	removesOne    = "removed: {total: 1, top: [{id: CVE-1}]}"
	removingOffer = "proposal: {tag: v2, verdict: Better, " + removesOne + "}, "
)

// advising returns the status after a search that has found nothing.
func advising(action string) string {
	return "advice: {action: " + action + ", message: Advice.}, conditions: [{type: Ready, reason: NoCandidates}], "
}

func namesOf(tasks []*Task) string {
	var names []string
	for _, task := range tasks {
		names = append(names, task.Finding.Name)
	}
	return strings.Join(names, " ")
}

func oneEntry(id string, e urgency.Entry) iter.Seq2[string, urgency.Entry] {
	return maps.All(map[string]urgency.Entry{id: e})
}

func TestImagesShareATaskIfOneActionUpdatesThem(t *testing.T) {
	for name, test := range map[string]struct {
		status       string
		repositories []string
		tasks        int
	}{
		"one image":        {removingOffer, []string{"web", "web"}, 1},
		"two images":       {removingOffer, []string{"web", "api"}, 2},
		"unknown images":   {"", []string{"", ""}, 2},
		"one pull request": {removingOffer + "pullRequest: {state: Open, url: URL}", []string{"web", "api"}, 1},
		"one release":      {"proposal: {chart: {release: shop}, " + removesOne + "}", []string{"web", "api"}, 1},
	} {
		var l List
		for i, repository := range test.repositories {
			f := newFinding(fmt.Sprint("workload-", i))
			f.Spec.Evidence.Artifact.Repository = repository
			l.AddVulnerabilities(f, indexed(parseUpdate(t, test.status)), fixable(findings.High, "CVE-1"))
		}
		NewWithT(t).Expect(l.All()).To(HaveLen(test.tasks), name)
	}
}

func TestATaskLeadsWithItsMostUrgentFindingAndIDs(t *testing.T) {
	var l List
	worse := newFinding("worse")
	worse.Spec.Evidence.Artifact.Repository = "web"

	l.AddVulnerabilities(newFinding("web"), nil, fixable(findings.High, "CVE-0"))
	l.AddVulnerabilities(worse, nil, func(yield func(string, urgency.Entry) bool) {
		for i, rank := range []findings.Rank{findings.High, findings.Critical, findings.High} {
			yield(fmt.Sprint("CVE-", i), urgency.Entry{IsFixable: true, Rank: rank})
		}
	})

	NewWithT(t).Expect(l.All()).To(ConsistOf(And(HaveField("Finding", worse), HaveField("IDs", ConsistOf("CVE-1")), HaveField("Total", 3))))
}

func TestAnUpdateThatNeedsNoUserComesLast(t *testing.T) {
	for name, test := range map[string]struct {
		isExploited bool
		idle, want  string
	}{
		"although it is more severe":       {false, "", "rebuild waiting"},
		"unless it is exploited":           {true, "", "waiting rebuild"},
		"unless the other one has no Pods": {false, "rebuild", "waiting rebuild"},
	} {
		g := NewWithT(t)
		l := List{IsIdle: func(f *candorv1alpha1.Finding) bool { return f.Name == test.idle }}
		u := indexed(parseUpdate(t, removingOffer+"pullRequest: {wait: {reason: Budget}}"))
		critical := urgency.Entry{IsFixable: true, Rank: findings.Critical, IsExploited: test.isExploited}
		l.AddVulnerabilities(newFinding("waiting"), u, oneEntry("CVE-1", critical))
		l.AddVulnerabilities(newFinding("rebuild"), nil, fixable(findings.High, "CVE-2"))

		tasks := l.All()
		g.Expect(namesOf(tasks)).To(Equal(test.want), name)
		g.Expect(CompareTasks(tasks[1], tasks[0])).To(BeNumerically(">", 0), name)
	}
}

func TestOnlyTheMostUrgentImageDisplacesACheck(t *testing.T) {
	var l List
	role := newFinding("role")
	role.Spec.Source = candorv1alpha1.Source{Kind: "Role", Name: "web"}
	l.AddChecks(newFinding("web"), fixable(findings.Critical, "A"))
	l.AddChecks(role, fixable(findings.Critical, "B"))
	l.AddVulnerabilities(newFinding("web"), nil, fixable(findings.High, "CVE-1"))
	l.AddVulnerabilities(newFinding("api"), nil, fixable(findings.Low, "CVE-2"))

	g := NewWithT(t)
	g.Expect(l.First(1)).To(ConsistOf(HaveField("Kind", PassCheck)))
	for places, want := range map[int]string{2: "web web", 3: "web role web", 4: "web role web api"} {
		g.Expect(namesOf(l.First(places))).To(Equal(want))
	}
}

func TestWhatATaskSaysBesidesItsVulnerability(t *testing.T) {
	withFix := urgency.Entry{IsFixable: true}
	withoutFix := urgency.Entry{IsExploited: true}
	type facts struct {
		kind                                Kind
		hasStep, isLeftOver, namesEndOfLife bool
	}

	for name, test := range map[string]struct {
		status string
		entry  urgency.Entry
		want   facts
	}{
		"an update removes it":       {removingOffer, withFix, facts{TakeStep, true, false, true}},
		"an update leaves it":        {"proposal: {tag: v2}", withFix, facts{Rebuild, false, true, true}},
		"the update was declined":    {removingOffer + "pullRequest: {declinedTags: [v2]}", withFix, facts{Rebuild, true, false, true}},
		"no search yet":              {"", withFix, facts{Rebuild, true, false, true}},
		"an operator brings the fix": {advising("UpdateOperator"), withFix, facts{TakeStep, true, false, true}},
		"a rebuild brings no fix":    {advising("Rebuild"), withoutFix, facts{Mitigate, false, false, true}},
		"it awaits a fix":            {advising("AwaitFix"), withoutFix, facts{Mitigate, true, false, true}},
		"it must be mitigated":       {advising("Mitigate"), withoutFix, facts{Mitigate, true, false, true}},
		"only others await a fix":    {advising("AwaitFix"), withFix, facts{Rebuild, false, false, true}},
		"the advice names the base":  {advising("ChangeBaseImage"), withFix, facts{Rebuild, true, false, false}},
	} {
		var l List
		f := newFinding("web")
		f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{EndOfLifeOS: "debian 9"}
		l.AddVulnerabilities(f, indexed(parseUpdate(t, test.status)), oneEntry("CVE-1", test.entry))

		g := NewWithT(t)
		task := l.All()[0]
		g.Expect(facts{task.Kind, task.Step() != nil, task.DescribeLeftOver() != nil, task.DescribeEndOfLife() != ""}).To(Equal(test.want), name)
		lacksCause := task.Cause() == ""
		g.Expect(lacksCause).To(Equal(task.Kind == TakeStep), name)
	}
}
