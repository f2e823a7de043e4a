// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func TestOnlyTheNewestRunOfACheckCounts(t *testing.T) {
	run := func(workflow int, conclusion string, start, end int64) gitserver.Run {
		return gitserver.Run{Workflow: workflow, Job: "lint", Conclusion: conclusion, Start: start, End: end}
	}
	failed := forge.Checks{Failed: []string{"lint"}}
	passed := forge.Checks{HasPassed: true}
	for name, c := range map[string]struct {
		runs []gitserver.Run
		want forge.Checks
	}{
		"canceled by a run that passes": {[]gitserver.Run{run(1, "cancelled", 0, 9), run(1, "success", 5, 60)}, passed},
		"canceled by a run in progress": {[]gitserver.Run{run(1, "cancelled", 0, 9), run(1, "", 5, 0)}, forge.Checks{IsPending: true}},
		"canceled by a user":            {[]gitserver.Run{run(1, "cancelled", 0, 9)}, failed},
		"failed, and then passed":       {[]gitserver.Run{run(1, "failure", 0, 9), run(1, "success", 30, 60)}, passed},
		"passed, and then failed":       {[]gitserver.Run{run(1, "success", 0, 9), run(1, "failure", 30, 60)}, failed},
		"failed, and then skipped":      {[]gitserver.Run{run(1, "failure", 0, 9), run(1, "skipped", 30, 30)}, failed},
		"failed in one of two":          {[]gitserver.Run{run(1, "failure", 0, 9), run(2, "success", 1, 60)}, forge.Checks{Failed: failed.Failed, HasPassed: true}},
		"failed in both of two":         {[]gitserver.Run{run(1, "failure", 0, 9), run(2, "failure", 1, 60)}, failed},
	} {
		for _, token := range []string{gitserver.Token, gitserver.FineGrainedToken} {
			t.Run(name+" with "+token, func(t *testing.T) {
				g, s := NewWithT(t), gitserver.StartGitHub(t, nil)
				s.Open("update", "Update", map[string]string{"a": "b"})
				s.Edit(1, func(p *gitserver.PullRequest) { p.Runs = c.runs })
				r := connect(t, forge.Options{Provider: forge.GitHub, Host: s.URL, Token: token})
				pull, err := r.GetPullRequest(t.Context(), 1)
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(r.GetChecks(t.Context(), pull)).To(Equal(c.want))
				g.Expect(s.Requests()).To(Equal(1 + 2))
			})
		}
	}
}

func TestOnlyASuccessCountsAsPassed(t *testing.T) {
	onFakes(t, func(g *WithT, s *gitserver.Server, m merger) {
		g.Expect(m.GetChecks(m.t.Context(), m.read(1))).To(BeZero(), "no check has started")

		for state, want := range map[string]forge.Checks{"success": {HasPassed: true}, "skipped": {}, "pending": {IsPending: true}} {
			setCheck(s, state)
			g.Expect(m.GetChecks(m.t.Context(), m.read(1))).To(Equal(want), state)
		}
	})
}

func TestABlockedPipelineOrAnUnknownStateIsPendingOnGitLab(t *testing.T) {
	s, m := startWithPull(t, forge.GitLab)
	for _, state := range []string{"manual", "scheduled", "unheard_of"} {
		setCheck(s, state)
		NewWithT(t).Expect(m.GetChecks(t.Context(), m.read(1))).To(Equal(forge.Checks{IsPending: true}), state)
	}
}

func TestChecksThatGitHubHasNotListedMayFail(t *testing.T) {
	g := NewWithT(t)
	s, m := startWithPull(t, forge.GitHub)
	setCheck(s, "success")

	respond(s, "/status", http.StatusOK, `{"total_count": 101, "statuses": [{"context": "lint", "state": "success"}]}`)
	g.Expect(m.GetChecks(t.Context(), m.read(1))).To(HaveField("IsPending", true))

	respond(s, "/check-runs", http.StatusOK, `{"total_count": 101, "check_runs": [{"name": "lint", "conclusion": "success"}]}`)
	g.Expect(m.GetChecks(t.Context(), m.read(1))).To(HaveField("IsPending", true))

	respond(s, "/status", http.StatusForbidden, `{}`)
	checks, err := m.GetChecks(t.Context(), m.read(1))
	g.Expect(err).To(HaveOccurred())
	g.Expect(checks.HasPassed).To(BeFalse())
}

func TestThePipelineOfAnotherCommitIsNoResultOnGitLab(t *testing.T) {
	for _, testsMergedResults := range []bool{false, true} {
		g := NewWithT(t)
		s, m := startWithPull(t, forge.GitLab)
		s.TestsMergedResults = testsMergedResults
		setCheck(s, "success")
		first := m.read(1)
		g.Expect(m.GetChecks(t.Context(), first)).To(Equal(forge.Checks{HasPassed: true}))

		s.Commit("update", notes)
		g.Expect(m.GetChecks(t.Context(), m.read(1))).To(Equal(forge.Checks{IsPending: true}), "the previous commit's pipeline")

		setCheck(s, "success")
		g.Expect(m.GetChecks(t.Context(), m.read(1))).To(Equal(forge.Checks{HasPassed: true}))
		g.Expect(m.GetChecks(t.Context(), first)).To(Equal(forge.Checks{IsPending: true}), "the next commit's pipeline")
	}
}
