// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// month plays the users, the registry, the scanner and another tool for one image. It keeps its own account of what they did. A value is a
// tag as Git has it, with its digest if Git pins digests.
type month struct {
	*fixture
	random   *rand.Rand
	update   *candorv1alpha1.ImageUpdate
	isPinned bool
	// candidates starts with the newest image. builds counts all published images.
	candidates []candorv1alpha1.Candidate
	builds     int
	// inGit is the value in the base branch, and neighbor is the version of the line below it.
	inCluster, inGit string
	neighbor         int
	declined         sets.Set[string]
	// These sets hold the numbers of pull requests. lastClosed is the one that a user can reopen, or zero.
	touched, committed, appended, readied sets.Set[int64]
	lastClosed                            int64
}

func (m *month) valueFor(c candorv1alpha1.Candidate) string {
	if m.isPinned {
		return c.Tag + "@" + c.Digest
	}
	return c.Tag
}

func (m *month) valueOf(p gitserver.PullRequest) string {
	_, rest, _ := strings.Cut(m.git.File(p.Branch, "web.yaml"), "image: web:")
	return strings.Fields(rest)[0]
}

// find returns an empty candidate if the registry does not have the value.
func (m *month) find(value string) candorv1alpha1.Candidate {
	for _, c := range m.candidates {
		if m.valueFor(c) == value {
			return c
		}
	}
	return candorv1alpha1.Candidate{}
}

func (m *month) listOpen(branchPrefix string) []gitserver.PullRequest {
	return slices.DeleteFunc(m.git.PullRequests(), func(p gitserver.PullRequest) bool {
		return p.State != "open" || !strings.HasPrefix(p.Branch, branchPrefix)
	})
}

func (m *month) push() { m.git.Commit("main", withNeighbor("web", m.inGit, m.neighbor)) }

func (m *month) canMerge(p gitserver.PullRequest) bool {
	return m.git.File(p.Branch, "web.yaml") == withNeighbor("web", m.valueOf(p), m.neighbor)["web.yaml"]
}

// listActions returns the events that can happen now, by name.
func (m *month) listActions() map[string]func() {
	if m.inGit != m.inCluster {
		return map[string]func(){"revert": m.revert, "rollout": m.deploy}
	}
	actions := map[string]func(){"new tag": func() { m.publish(fmt.Sprint("1.0.", m.builds+1)) }, "conflict": m.changeNeighbor}
	if m.isPinned {
		actions["new build"] = func() { m.publish(m.update.Spec.Image.Tag) }
	}
	if len(m.candidates) > 0 {
		i := m.random.IntN(min(len(m.candidates), 2))
		actions["rescan"] = func() { m.rescan(&m.candidates[i]) }
		actions["deleted tag"] = func() { m.candidates = slices.Delete(m.candidates, i, i+1) }
	}
	if others := m.listOpen("renovate/"); len(others) > 0 {
		actions["the tool closes"] = func() { m.git.Close(others[0].Number) }
	} else {
		actions["the tool is first"] = m.proposeWithTool
	}
	record := ptr.Deref(m.update.Status.PullRequest, gitops.Record{})
	if record.IsOpen() && record.Caveat == "" {
		actions["merge"] = func() { m.merge(m.git.PullRequests()[record.Number-1]) }
	}
	canReopen := m.lastClosed != 0 && m.find(m.valueOf(m.git.PullRequests()[m.lastClosed-1])).Tag != ""
	if canReopen && !record.LeftAlone && m.update.Status.Offer() != nil {
		actions["reopening"] = m.reopen
	}
	for _, p := range m.listOpen("candor/") {
		actions["commit"] = func() { m.commit(p) }
		actions["closing"] = func() { m.decline(p) }
		actions["review"] = func() { m.review(p) }
	}
	return actions
}

func (m *month) publish(tag string) {
	m.builds++
	c := better(tag, m.random.Int32N(4))
	c.Digest = fmt.Sprintf("sha256:%07x%057x", m.builds, 0)
	m.candidates = slices.DeleteFunc(m.candidates, func(other candorv1alpha1.Candidate) bool { return other.Tag == tag })
	m.candidates = slices.Insert(m.candidates, 0, c)
}

func (m *month) rescan(c *candorv1alpha1.Candidate) {
	result := []candorv1alpha1.Candidate{rejected(c.Tag), better(c.Tag, m.random.Int32N(4)), tradeOff(c.Tag, 4)}[m.random.IntN(3)]
	result.Digest = c.Digest
	*c = result
}

// changeNeighbor causes a conflict, which the other tool resolves for its own pull request.
func (m *month) changeNeighbor() {
	m.neighbor++
	m.push()
	for _, p := range m.listOpen("renovate/") {
		m.git.Commit(p.Branch, withNeighbor("web", m.valueOf(p), m.neighbor))
	}
}

func (m *month) proposeWithTool() {
	m.publish(fmt.Sprint("1.0.", m.builds+1))
	c := m.candidates[0]
	m.git.Open("renovate/"+c.Tag, "Update web to v"+c.Tag, withNeighbor("web", m.valueFor(c), m.neighbor))
}

func (m *month) commit(p gitserver.PullRequest) {
	m.git.Commit(p.Branch, map[string]string{"notes.txt": "mine"})
	m.touched.Insert(p.Number)
	m.committed.Insert(p.Number)
}

func isDraft(p gitserver.PullRequest) bool { return p.IsDraft || strings.HasPrefix(p.Title, "Draft: ") }

// review appends a bot's text, and marks a draft as ready.
func (m *month) review(p gitserver.PullRequest) {
	m.appended.Insert(p.Number)
	if isDraft(p) {
		m.readied.Insert(p.Number)
	}
	m.git.Edit(p.Number, func(p *gitserver.PullRequest) {
		p.Body += "\n\nSummary by a bot"
		p.Title, p.IsDraft = strings.TrimPrefix(p.Title, "Draft: "), false
	})
}

func (m *month) decline(p gitserver.PullRequest) {
	m.git.Close(p.Number)
	m.declined.Insert(m.valueOf(p))
	m.lastClosed = p.Number
}

func (m *month) reopen() {
	m.git.Reopen(m.lastClosed)
	m.declined.Delete(m.valueOf(m.git.PullRequests()[m.lastClosed-1]))
	m.touched.Insert(m.lastClosed)
	m.lastClosed = 0
	m.push()
}

func (m *month) merge(p gitserver.PullRequest) {
	m.inGit, m.lastClosed = m.valueOf(p), 0
	m.git.Edit(p.Number, func(p *gitserver.PullRequest) { p.State = "merged" })
	m.push()
}

func (m *month) revert() {
	m.declined.Insert(m.inGit)
	m.inGit = m.inCluster
	m.push()
}

// deploy leaves only the later tags as candidates.
func (m *month) deploy() {
	deployed := m.find(m.inGit)
	m.inCluster, m.update = m.inGit, m.rollOut(m.update, deployed)
	m.candidates = slices.DeleteFunc(m.candidates, func(c candorv1alpha1.Candidate) bool {
		return cmp.Or(cmp.Compare(len(c.Tag), len(deployed.Tag)), cmp.Compare(c.Tag, deployed.Tag)) <= 0
	})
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
	for range 4 {
		m.judge(m.update, m.candidates...)
		m.reconcile(m.update, poll)
	}
}

func (m *month) verify() {
	for _, p := range m.git.PullRequests() {
		hasCommit := m.git.File(p.Branch, "notes.txt") == "mine"
		m.Expect(hasCommit).To(Equal(m.committed.Has(p.Number)))
		isAnothers := m.touched.Has(p.Number) || strings.HasPrefix(p.Branch, "renovate/")
		m.Expect(isAnothers && gitops.IsClosedBody(p.Body)).To(BeFalse(), "Candor closed another's pull request")
		m.Expect(strings.HasSuffix(p.Body, "by a bot")).To(Equal(m.appended.Has(p.Number)))
		m.Expect(sets.New(p.Comments...)).To(HaveLen(len(p.Comments)))
	}
	best := int32(-1)
	for _, c := range m.candidates {
		if c.Verdict.IsGain() && !m.declined.Has(m.valueFor(c)) {
			best = max(best, c.Removed.Exploited)
		}
	}
	record := ptr.Deref(m.update.Status.PullRequest, gitops.Record{})
	isWaiting := record.Wait != nil && record.Wait.ResetTime.After(m.clock.Now())
	m.Expect(m.listOpen("candor/")).NotTo(ContainElement(HaveField("Number", Not(Equal(record.Number)))), "a pull request is not recorded")
	if !record.IsOpen() {
		m.Expect(m.listOpen("candor/")).To(BeEmpty())
		m.Expect(best < 0 || m.inGit != m.inCluster || isWaiting).To(BeTrue(), "a pull request is missing")
		return
	}
	p := m.git.PullRequests()[record.Number-1]
	own := m.find(m.valueOf(p))
	m.Expect(p.State).To(Equal("open"))
	m.Expect(m.declined).NotTo(HaveKey(m.valueOf(p)))
	isSound := own.Verdict.IsGain() && own.Removed.Exploited == best && m.canMerge(p)
	m.Expect(isSound || record.Caveat != "").To(BeTrue(), "Candor recommends a pull request that should not be merged")
	if strings.HasPrefix(p.Branch, "renovate/") {
		m.Expect(isSound).To(BeTrue())
		m.Expect(p.Comments).To(ContainElement(ContainSubstring(own.Digest)))
		return
	}
	for _, other := range m.listOpen("renovate/") {
		m.Expect(m.valueOf(other)).NotTo(Equal(m.valueOf(p)), "Candor opened a duplicate")
	}
	switch isTouched := m.touched.Has(p.Number); {
	case own.Tag == "":
		m.Expect(isTouched || isWaiting).To(BeTrue())
		m.Expect(p.Comments).NotTo(BeEmpty())
	case own.Verdict == candorv1alpha1.VerdictRejected:
		m.Expect(isTouched).To(BeTrue())
		m.Expect(p.Comments).To(ContainElement(ContainSubstring("rejected")))
	case own.Removed.Exploited < best:
		m.Expect(isTouched || isWaiting).To(BeTrue())
		m.Expect(p.Comments).To(ContainElement(ContainSubstring("removes more")))
	case !isTouched:
		m.Expect(m.canMerge(p) || isWaiting).To(BeTrue())
		m.Expect(own.Verdict == candorv1alpha1.VerdictBetter || isDraft(p) || m.readied.Has(p.Number)).To(BeTrue(), "a trade-off is no draft")
		m.Expect(p.Body).To(ContainSubstring("Removed vulnerabilities: %d\n", own.Removed.Total))
	}
}

func newMonth(t *testing.T, seed uint64) *month {
	m := &month{
		fixture: newFixture(t), random: rand.New(rand.NewPCG(seed, 0)), isPinned: seed%4 >= 2, declined: sets.New[string](),
		touched: sets.New[int64](), committed: sets.New[int64](), appended: sets.New[int64](), readied: sets.New[int64](),
	}
	m.edits = newEdits()
	if seed%2 == 1 {
		m.git = gitserver.StartGitLab(t, files)
		m.useServer("gitlab", m.git.URL)
	}
	m.update = m.addUpdate("shop", "web")
	m.publish("1.0.0")
	m.inGit = m.valueFor(m.candidates[0])
	m.push()
	m.deploy()
	return m
}

// Each reconciliation runs in a new Reconciler, as after a restart.
func TestAMonthLeavesOneTruePullRequestOrAReason(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			m := newMonth(t, seed)
			for start := m.clock.Now(); m.clock.Since(start) < 30*day; m.clock.Step(time.Duration(m.random.IntN(30)) * time.Hour) {
				actions := m.listActions()
				event := slices.Sorted(maps.Keys(actions))[m.random.IntN(len(actions))]
				actions[event]()
				m.run()
				t.Log(event, "→", gitops.Condition(m.update).Message)
				m.verify()
				own := slices.DeleteFunc(m.git.PullRequests(), func(p gitserver.PullRequest) bool { return !strings.HasPrefix(p.Branch, "candor/") })
				m.Expect(len(own)).To(BeNumerically("<=", 1+int(m.clock.Since(start)/day)))
			}
		})
	}
}
