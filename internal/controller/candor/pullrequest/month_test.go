// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// month plays the users and the scanner of one image. It keeps its own account of what they did.
type month struct {
	*fixture
	random *rand.Rand
	update *candorv1alpha1.ImageUpdate
	// candidates starts with the newest tag.
	candidates []candorv1alpha1.Candidate
	// inGit is the tag in the base branch, and neighbor is the version of the line below it.
	inGit    string
	neighbor int
	declined sets.Set[string]
	// touched and committed hold the numbers of pull requests. lastClosed is the one that a user can reopen, or zero.
	touched, committed sets.Set[int64]
	lastClosed         int64
}

func tagOf(p gitserver.PullRequest) string { return strings.Fields(p.Title)[3] }

func (m *month) listOpen() []gitserver.PullRequest {
	return slices.DeleteFunc(m.git.PullRequests(), func(p gitserver.PullRequest) bool { return p.State != "open" })
}

func (m *month) push() { m.git.Commit("main", withNeighbor("web", m.inGit, m.neighbor)) }

func (m *month) canMerge(p gitserver.PullRequest) bool {
	return m.git.File(p.Branch, "web.yaml") == withNeighbor("web", tagOf(p), m.neighbor)["web.yaml"]
}

// act performs one event, and returns its name.
func (m *month) act() string {
	open, some := m.listOpen(), &m.candidates[m.random.IntN(min(len(m.candidates), 2))]
	switch event := m.random.IntN(9); {
	case m.inGit != "1.0.0":
		m.declined.Insert(m.inGit)
		m.inGit = "1.0.0"
		m.push()
		return "revert"
	case event == 0:
		m.neighbor++
		m.push()
		return "conflict"
	case event == 1:
		*some = rejected(some.Tag)
		return "rejection"
	case event == 2:
		*some = better(some.Tag, m.random.Int32N(4))
		return "rescan"
	case event == 3 && m.lastClosed != 0 && !m.update.Status.PullRequest.LeftAlone && m.update.Status.Proposal != nil:
		m.git.Reopen(m.lastClosed)
		m.declined.Delete(tagOf(m.git.PullRequests()[m.lastClosed-1]))
		m.touched.Insert(m.lastClosed)
		m.lastClosed = 0
		m.push()
		return "reopening"
	case event == 4 && len(open) > 0:
		m.git.Commit(open[0].Branch, map[string]string{"notes.txt": "mine"})
		m.touched.Insert(open[0].Number)
		m.committed.Insert(open[0].Number)
		return "commit"
	case event == 5 && len(open) > 0:
		m.git.Close(open[0].Number)
		m.declined.Insert(tagOf(open[0]))
		m.lastClosed = open[0].Number
		return "closing"
	case event == 6 && len(open) > 0 && m.canMerge(open[0]):
		m.inGit, m.lastClosed = tagOf(open[0]), 0
		m.git.Edit(open[0].Number, func(p *gitserver.PullRequest) { p.State = "merged" })
		m.push()
		return "merge"
	default:
		m.candidates = slices.Insert(m.candidates, 0, better(fmt.Sprint("1.0.", len(m.candidates)+1), m.random.Int32N(4)))
		return "new tag"
	}
}

// run lets Candor work through an outage and a crash, and then undisturbed.
func (m *month) run() {
	m.judge(m.update, m.candidates...)
	status := []int{http.StatusForbidden, http.StatusNotFound, http.StatusBadGateway}[m.random.IntN(3)]
	writes := m.git.Writes()
	m.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(status) })
	m.reconcile(m.update, poll)
	m.git.Intercept(nil)
	m.Expect(m.git.Writes()).To(Equal(writes))

	m.steps = m.random.IntN(60)
	m.reconcile(m.update, poll)
	m.steps = -1
	for range 3 {
		m.judge(m.update, m.candidates...)
		m.reconcile(m.update, poll)
	}
}

func (m *month) verify() {
	for _, p := range m.git.PullRequests() {
		hasCommit := m.git.File(p.Branch, "notes.txt") == "mine"
		m.Expect(hasCommit).To(Equal(m.committed.Has(p.Number)))
		m.Expect(m.touched.Has(p.Number) && gitops.IsClosedBody(p.Body)).To(BeFalse(), "Candor closed a user's pull request")
		m.Expect(sets.New(p.Comments...)).To(HaveLen(len(p.Comments)))
	}
	best := int32(-1)
	for _, c := range m.candidates {
		if c.Verdict == candorv1alpha1.VerdictBetter && !m.declined.Has(c.Tag) {
			best = max(best, c.Removed.Exploited)
		}
	}
	open, wait := m.listOpen(), m.update.Status.PullRequest.Wait
	isWaiting := wait != nil && wait.ResetTime.After(m.clock.Now())
	if len(open) == 0 {
		m.Expect(best < 0 || m.inGit != "1.0.0" || isWaiting).To(BeTrue(), "a pull request is missing")
		return
	}
	m.Expect(open).To(HaveLen(1))
	p := open[0]
	m.Expect(m.declined).NotTo(HaveKey(tagOf(p)))
	m.Expect(m.update.Status.PullRequest.Number).To(Equal(p.Number))
	own := m.candidates[slices.IndexFunc(m.candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == tagOf(p) })]
	switch isTouched := m.touched.Has(p.Number); {
	case own.Verdict == candorv1alpha1.VerdictRejected:
		m.Expect(isTouched).To(BeTrue())
		m.Expect(p.Comments).To(ContainElement(ContainSubstring("rejected")))
	case own.Removed.Exploited < best:
		m.Expect(isTouched || isWaiting).To(BeTrue())
		m.Expect(p.Comments).To(ContainElement(ContainSubstring("removes more")))
	case !isTouched:
		m.Expect(m.canMerge(p) || isWaiting).To(BeTrue())
		m.Expect(p.Body).To(ContainSubstring("Removed vulnerabilities: %d\n", own.Removed.Total))
	}
}

// Each reconciliation runs in a new Reconciler, as after a restart.
func TestAMonthLeavesOneTruePullRequestOrAReason(t *testing.T) {
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			m := &month{
				fixture: newFixture(t), random: rand.New(rand.NewPCG(seed, 0)), candidates: []candorv1alpha1.Candidate{better("1.0.1", 0)},
				inGit: "1.0.0", declined: sets.New[string](), touched: sets.New[int64](), committed: sets.New[int64](),
			}
			m.edits = newEdits()
			if seed%2 == 1 {
				m.git = gitserver.StartGitLab(t, files)
				m.useServer("gitlab", m.git.URL)
			}
			m.push()
			m.update = m.openFor(m.candidates...)
			for start := m.clock.Now(); m.clock.Since(start) < 30*day; m.clock.Step(time.Duration(m.random.IntN(40)) * time.Hour) {
				event := m.act()
				m.run()
				t.Log(event, "→", gitops.Condition(m.update).Message)
				m.verify()
				m.Expect(len(m.git.PullRequests())).To(BeNumerically("<=", 1+int(m.clock.Since(start)/day)))
			}
		})
	}
}
