// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

var (
	update = map[string]string{valuesPath: newValues}
	notes  = map[string]string{"notes.txt": "new"}
)

// merger is a client that merges pull requests.
type merger struct {
	forge.Repository
	t *testing.T
}

func (m merger) read(number int64) *forge.PullRequest {
	m.t.Helper()
	pull, err := m.GetPullRequest(m.t.Context(), number)
	NewWithT(m.t).Expect(err).NotTo(HaveOccurred())
	return pull
}

func (m merger) state(number int64) forge.MergeState {
	m.t.Helper()
	state, err := m.GetMergeState(m.t.Context(), m.read(number))
	NewWithT(m.t).Expect(err).NotTo(HaveOccurred())
	return state
}

// prepare returns the merge of a pull request as it is now, which must have no hold.
func (m merger) prepare(number int64) func() error {
	m.t.Helper()
	pull, state := m.read(number), m.state(number)
	NewWithT(m.t).Expect(state.Hold).To(BeEmpty(), state.Detail)
	return func() error { return m.Merge(m.t.Context(), pull, state) }
}

func startWithPull(t *testing.T, provider forge.Provider) (*gitserver.Server, merger) {
	s, r := startFake(t, provider)
	s.Open("update", "Update", update)
	return s, merger{r, t}
}

// onFakes runs a test with one open pull request on each fake server.
func onFakes(t *testing.T, test func(g *WithT, s *gitserver.Server, m merger)) {
	for _, provider := range []forge.Provider{forge.GitHub, forge.GitLab} {
		t.Run(string(provider), func(t *testing.T) {
			s, m := startWithPull(t, provider)
			test(NewWithT(t), s, m)
		})
	}
}

// respond replaces the response to the requests whose path has a suffix.
func respond(s *gitserver.Server, suffix string, status int, body string) {
	s.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !strings.HasSuffix(r.URL.Path, suffix) {
			next.ServeHTTP(w, r)
			return
		}
		w.WriteHeader(status)
		_, _ = fmt.Fprint(w, body)
	})
}

func setCheck(s *gitserver.Server, state string) {
	s.Edit(1, func(p *gitserver.PullRequest) { p.Check = state })
}

func TestAMergeTakesTwoReadsAndOneWrite(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		s.Commit("main", notes)
		pull, before := m.read(1), s.Requests()

		state, err := m.GetMergeState(m.t.Context(), pull)
		g.Expect(state, err).To(HaveField("Hold", BeEmpty()))
		g.Expect(s.Writes()).To(BeZero())

		g.Expect(m.Merge(m.t.Context(), pull, state)).To(Succeed())
		g.Expect(s.Requests() - before).To(Equal(3))
		g.Expect(s.PullRequests()[0].MergedByAPI).To(BeTrue())
		g.Expect(s.File("main", valuesPath)).To(Equal(newValues))
		g.Expect(s.File("main", "notes.txt")).To(Equal("new"))
	})
}

func TestAnAdministratorsTokenBypassesNoRule(t *testing.T) {
	for name, c := range map[string]struct {
		rules gitserver.Rules
		want  forge.Hold
	}{
		"a required review":               {gitserver.Rules{RequiresApproval: true}, forge.HoldApproval},
		"a check that has not reported":   {gitserver.Rules{RequiresCheck: true}, forge.HoldPending},
		"an outdated branch":              {gitserver.Rules{RequiresUpToDate: true}, forge.HoldBehind},
		"an unresolved conversation":      {gitserver.Rules{RequiresOther: true}, forge.HoldRule},
		"a queue that a merge would skip": {gitserver.Rules{HasQueue: true}, forge.HoldQueue},
		"a comparison in progress":        {gitserver.Rules{IsComputing: true}, forge.HoldPending},
	} {
		t.Run(name, func(t *testing.T) {
			onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
				c.rules.IsAdministrator = true
				s.SetRules(c.rules)
				s.Commit("main", notes)

				state := m.state(1)
				g.Expect(state.Hold).To(Equal(c.want))
				g.Expect(state.Detail).To(MatchRegexp(`^[A-Z].*\.$`))
				g.Expect(m.Merge(m.t.Context(), m.read(1), state)).NotTo(Succeed())
				g.Expect(m.Merge(m.t.Context(), m.read(1), forge.MergeState{})).NotTo(Succeed())
				g.Expect(s.Writes()).To(BeZero())
			})
		})
	}
}

func TestEachHoldEndsOnceItsRuleIsMet(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		s.SetRules(gitserver.Rules{RequiresUpToDate: true, RequiresApproval: true, RequiresCheck: true})
		s.Commit("main", notes)
		g.Expect(m.state(1).Hold).To(Equal(forge.HoldBehind))

		s.UpdateByMerge(1)
		g.Expect(m.state(1).Hold).To(Equal(forge.HoldApproval))

		s.Approve(1)
		g.Expect(m.state(1).Hold).To(Equal(forge.HoldPending))

		setCheck(s, "success")
		g.Expect(m.prepare(1)()).To(Succeed())
	})
}

func TestAnotherRuleShowsOnceTheRequiredChecksHavePassed(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		s.SetRules(gitserver.Rules{RequiresCheck: true, RequiresOther: true})
		setCheck(s, "success")
		g.Expect(m.state(1).Hold).To(Equal(forge.HoldRule))
	})
}

func TestAChangeSinceTheJudgmentIsNotMerged(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		judged, merge := m.read(1), m.prepare(1)
		s.Commit("update", notes)
		g.Expect(m.GetMergeState(m.t.Context(), judged)).To(HaveField("Hold", forge.HoldPending))

		err := merge()
		g.Expect(statusOf(err)).To(Equal(http.StatusConflict))
		g.Expect(forge.MayPassLater(err)).To(BeTrue())
		g.Expect(s.PullRequests()[0].State).To(Equal("open"))

		judged = m.read(1)
		s.CreateBranch("production")
		s.ChangeBase(1, "production")
		g.Expect(m.GetMergeState(m.t.Context(), judged)).To(HaveField("Hold", forge.HoldPending))
	})
}

func TestAMergeThatMeetsAMovedBaseCanPassLater(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		merge := m.prepare(1)
		s.SetRules(gitserver.Rules{IsComputing: true})
		g.Expect(merge()).To(And(Satisfy(forge.MayPassLater), Satisfy(forge.IsRefusal)))

		s.SetRules(gitserver.Rules{})
		g.Expect(merge()).To(Succeed())
	})
}

func TestAConflictWithThePreviousMergeNeedsAPerson(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		s.Open("other", "Other", map[string]string{valuesPath: strings.Replace(newValues, "27.5", "28.0", 1)})
		g.Expect(m.prepare(1)()).To(Succeed())
		g.Expect(m.state(2).Hold).To(Equal(forge.HoldRule))
	})
}

func TestADeniedMergeDoesNotPassLater(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		merge := m.prepare(1)
		s.SetRules(gitserver.Rules{DeniesMerge: true})

		err := merge()
		g.Expect(forge.HoldOf(err)).To(Equal(forge.HoldPermission))
		g.Expect(forge.MayPassLater(err)).To(BeFalse())
		g.Expect(forge.RemedyOf(err)).To(HavePrefix("Allow"))
	})
}

func TestAnUnconfirmedMergeIsNeitherASuccessNorARefusal(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		merge := m.prepare(1)
		for _, status := range []int{http.StatusOK, http.StatusInternalServerError, http.StatusBadGateway} {
			respond(s, "/merge", status, `{"id": 1, "state": "locked"}`)
			g.Expect(merge()).To(And(HaveOccurred(), Satisfy(forge.MayPassLater), Not(Satisfy(forge.IsRefusal))), "status %d", status)
		}
	})
}

func TestEachEventButACheckChangesTheUpdateTime(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		for name, event := range map[string]func(){
			"an approval":           func() { s.Approve(1) },
			"a request for changes": func() { s.AddReview(1, 5, gitserver.ChangesRequested) },
			"a comment":             func() { g.Expect(m.AddComment(m.t.Context(), 1, "Note")).To(Succeed()) },
			"an edit":               func() { g.Expect(m.UpdatePullRequest(m.t.Context(), 1, forge.Open, "New")).NotTo(BeNil()) },
			"a push":                func() { s.Commit("update", notes) },
		} {
			before := m.read(1).UpdateTime
			event()
			g.Expect(m.ListPullRequests(m.t.Context(), "main", forge.Open)).To(ConsistOf(HaveField("UpdateTime", BeTemporally(">", before))), name)
		}

		before := m.read(1).UpdateTime
		setCheck(s, "success")
		g.Expect(m.read(1).UpdateTime).To(Equal(before))
	})
}

func TestGitLabShowsWhoMayMergeAndCanRequireASquash(t *testing.T) {
	g := NewWithT(t)
	s, m := startWithPull(t, forge.GitLab)
	s.SetRules(gitserver.Rules{DeniesMerge: true})
	g.Expect(m.state(1).Hold).To(Equal(forge.HoldPermission))

	s.SetRules(gitserver.Rules{Methods: []string{"squash"}})
	g.Expect(m.prepare(1)()).To(Succeed())
}
