// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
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
