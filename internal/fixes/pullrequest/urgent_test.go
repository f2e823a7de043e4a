// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const oldExploitDate = "2000-01-01"

// addProposals adds 30 proposals. exploitedDate is empty for routine ones.
func (q *Queue) addProposals(namespaces int, severity, exploitedDate string) {
	for i := range 30 {
		u := newUnscanned(fmt.Sprint("team", i%namespaces), int32(len(q.Updates)))
		u.Spec.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: severity, Exploited: exploitedDate != "", ExploitedDate: exploitedDate}
		q.Updates = append(q.Updates, withProposal(u))
	}
}

// openAll checks the proposals in a random order, and returns the number of new pull requests for each severity.
func (q *Queue) openAll(g *WithT) map[string]int {
	opened := map[string]int{}
	for _, i := range rand.New(rand.NewPCG(uint64(q.Now.Unix()), 0)).Perm(len(q.Updates)) {
		if u := &q.Updates[i]; !u.Status.PullRequest.IsOpen() && q.check(g, i) == "" {
			opened[u.Spec.Urgency.Severity]++
		}
	}
	return opened
}

func (q *Queue) today() string { return q.Now.UTC().Format(time.DateOnly) }

func TestEachPriorityHasABoundedBudgetThatLowerOnesCannotUse(t *testing.T) {
	for namespaces, routine := range map[int]int{1: 1, 30: 5} {
		g := NewWithT(t)
		q := newQueue()

		q.addProposals(namespaces, "CRITICAL", "")
		g.Expect(q.openAll(g)).To(Equal(map[string]int{"CRITICAL": routine}))

		q.addProposals(namespaces, "HIGH", oldExploitDate)
		g.Expect(q.openAll(g)).To(Equal(map[string]int{"HIGH": routine}))

		total := min(10*namespaces, 20) // a namespace can use half of the cluster's limit
		q.addProposals(namespaces, "LOW", q.today())
		g.Expect(q.openAll(g)).To(Equal(map[string]int{"LOW": total - 2*routine}))
		g.Expect(q.openAll(g)).To(BeEmpty())
	}
}

func TestUnmergedPullRequestsLeaveBoundedRoomForExploits(t *testing.T) {
	g := NewWithT(t)
	q := newQueue()
	openForAWeek := func(exploitedDate string) (opened int) {
		q.addProposals(1, "HIGH", exploitedDate)
		for range 7 {
			opened += q.openAll(g)["HIGH"]
			q.Now = q.Now.Add(24 * time.Hour)
		}
		return opened
	}

	g.Expect(openForAWeek("")).To(Equal(5))
	g.Expect(openForAWeek(oldExploitDate)).To(Equal(5))
	g.Expect(openForAWeek(q.today())).To(Equal(10))
}

func TestANewExploitComesBeforeAnOldOneOfHigherSeverity(t *testing.T) {
	g := NewWithT(t)
	q := newQueue()
	q.Operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 3}
	q.addProposals(30, "CRITICAL", oldExploitDate)
	q.addProposals(30, "MEDIUM", q.today())

	g.Expect(q.openAll(g)).To(Equal(map[string]int{"MEDIUM": 3}))
}

func TestALimitThatAUserHasSetHoldsForANewExploitAndIsNamed(t *testing.T) {
	one := &candorv1alpha1.PullRequestBudget{MaxPullRequests: 1}
	for field, c := range map[string]struct {
		settings imageupdate.Settings
		cluster  *candorv1alpha1.PullRequestBudget
	}{
		"pullRequestRateLimit":           {cluster: one},
		"pullRequestBudget":              {settings: imageupdate.Settings{PullRequestBudget: one}},
		"fixes.maxOpenPullRequests":      {settings: imageupdate.Settings{Cluster: &candorv1alpha1.ClusterFixes{MaxOpenPullRequests: 1}}},
		"gitOpsRepo.maxOpenPullRequests": {settings: imageupdate.Settings{GitOpsRepo: &candorv1alpha1.GitOpsRepo{MaxOpenPullRequests: 1}}},
	} {
		g := NewWithT(t)
		q := newQueue(withProposal(newUnscanned("team0", 99)))
		q.Operating.Spec.PullRequestRateLimit = c.cluster
		g.Expect(q.check(g, 0)).To(BeEmpty())

		q.addProposals(1, "HIGH", q.today())
		g.Expect(q.Sort().WaitFor(&q.Updates[1], &c.settings, "place")).To(HaveField("Message", And(ContainSubstring(field), ContainSubstring("raise"))))
	}
}

func TestTheAdviceToRaiseADefaultNamesTheRoomThatItRemoves(t *testing.T) {
	g := NewWithT(t)
	q := newQueue(withProposal(newUnscanned("a", 2)), withProposal(newUnscanned("a", 1)))
	g.Expect(q.check(g, 0)).To(BeEmpty())

	g.Expect(q.Sort().WaitFor(&q.Updates[1], clusterSettings, "place").Message).To(ContainSubstring("also applies to new exploits"))
}
