// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package recipe

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// fake is a job for a fake server. Pull request 1 is ready, and the server's rules refuse nothing.
type fake struct {
	*WithT
	*job
	server *gitserver.Server
}

func newFake(t *testing.T, provider string) *fake {
	start := gitserver.StartGitHub
	if provider == "gitlab" {
		start = gitserver.StartGitLab
	}
	server := start(t, map[string]string{"web.yaml": oldImage, "db.yaml": oldImage})
	server.IsPrivate = true

	f := &fake{WithT: NewWithT(t), job: newJob(t, provider, server.URL+"/shop/deploy", gitserver.Token), server: server}
	f.replaceProgram("sleep", ":")
	server.Open("web", title, map[string]string{"web.yaml": newImage})
	f.setCheck(1, "success")
	return f
}

func onBothFakes(t *testing.T, test func(f *fake)) {
	t.Parallel()
	for _, provider := range []string{"github", "gitlab"} {
		t.Run(provider, func(t *testing.T) {
			t.Parallel()
			test(newFake(t, provider))
		})
	}
}

// row returns Candor's claim about the commit that a pull request has now.
func (f *fake) row(number int64) row {
	kind := map[string]string{"github": "pull", "gitlab": "-/merge_requests"}[f.provider]
	return newReadyRow(fmt.Sprintf("%s/%s/%d", f.url, kind, number), f.server.PullRequests()[number-1].Commit)
}

func (f *fake) setCheck(number int64, state string) {
	f.server.Edit(number, func(p *gitserver.PullRequest) { p.Check = state })
}

// rewrite replaces text in the server's next responses that have it, up to a number of responses.
func (f *fake) rewrite(times int32, old, replacement string) {
	var count atomic.Int32
	f.server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		response := httptest.NewRecorder()
		next.ServeHTTP(response, r)

		body := response.Body.String()
		if strings.Contains(body, old) && count.Add(1) <= times {
			body = strings.ReplaceAll(body, old, replacement)
		}
		w.WriteHeader(response.Code)
		_, _ = w.Write([]byte(body))
	})
}

func TestAFixIsSquashedWithoutANeedlessUpdate(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.SetMergeRules(gitserver.MergeRules{RequiresCheck: true, RequiresSquash: true})
		f.server.Commit("main", map[string]string{"notes.txt": "Another change"})

		f.Expect(f.run(f.row(1), f.row(1))).To(merge())
		f.Expect(f.server.File("main", "web.yaml")).To(Equal(newImage))
		f.Expect(f.server.File("main", "notes.txt")).To(Equal("Another change"))
		f.Expect(f.server.Writes()).To(Equal(1))
	})
}

func TestAChangeSinceCandorsLastPollStopsTheMerge(t *testing.T) {
	for name, c := range map[string]struct {
		change func(f *fake)
		want   string
	}{
		"closed":    {func(f *fake) { f.server.Close(1) }, "it is not open"},
		"merged":    {func(f *fake) { f.server.Merge(1) }, "it is not open"},
		"new base":  {func(f *fake) { f.server.ChangeBase(1, "production") }, "base branch has changed"},
		"no check":  {func(f *fake) { f.setCheck(1, "") }, "checks have not passed (no result)"},
		"running":   {func(f *fake) { f.setCheck(1, "pending") }, "checks have not passed"},
		"failed":    {func(f *fake) { f.setCheck(1, "failure") }, "checks have not passed (fail"},
		"skipped":   {func(f *fake) { f.setCheck(1, "skipped") }, "checks have not passed (no result)"},
		"blocked":   {func(f *fake) { f.server.AddReview(1, 7, gitserver.ChangesRequested) }, "a reviewer has requested changes"},
		"new title": {func(f *fake) { f.server.Edit(1, func(p *gitserver.PullRequest) { p.Title = "DO NOT MERGE" }) }, "title was edited"},
		"draft": {func(f *fake) {
			f.server.Edit(1, func(p *gitserver.PullRequest) { p.IsDraft, p.Title = true, "Draft: "+title })
		}, "it is a draft"},
		"new commit": {func(f *fake) {
			f.server.Commit("web", map[string]string{"web.yaml": "image: app:6.6.6\n"})
			f.setCheck(1, "success")
		}, "has not judged its latest commit"},
	} {
		t.Run(name, func(t *testing.T) {
			onBothFakes(t, func(f *fake) {
				judged := f.row(1)
				f.server.CreateBranch("production")
				c.change(f)

				// The branch is behind too, but the script must not touch a pull request that it would not merge.
				f.server.SetMergeRules(gitserver.MergeRules{RequiresUpToDate: true, IgnoresReviews: true})
				f.server.Commit("main", map[string]string{"notes.txt": "Another change"})

				f.Expect(f.run(judged)).To(refuse(c.want))
				f.Expect(f.server.Writes()).To(BeZero())
			})
		})
	}
}

func TestARequestForChangesStandsUntilItsAuthorApproves(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.SetMergeRules(gitserver.MergeRules{IgnoresReviews: true})
		for user := range int64(35) { // more than one page
			f.server.AddReview(1, user+1, gitserver.Approved)
		}
		f.server.AddReview(1, 35, gitserver.ChangesRequested)
		f.server.AddReview(1, 35, gitserver.Commented)
		f.server.AddReview(1, 36, gitserver.Approved)
		f.server.AddReview(1, 37, gitserver.Dismissed)
		f.Expect(f.run(f.row(1))).To(refuse("a reviewer has requested changes"))

		f.server.AddReview(1, 35, gitserver.Approved)
		f.Expect(f.run(f.row(1))).To(merge())
	})
}

func TestTheServerRefusesACommitThatArrivesAfterTheCheck(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if r.Method != http.MethodGet {
				f.server.Commit("web", map[string]string{"web.yaml": "image: app:6.6.6\n"})
			}
			next.ServeHTTP(w, r)
		})

		f.Expect(f.run(f.row(1))).To(refuse("409"))
		f.Expect(f.server.File("main", "web.yaml")).To(Equal(oldImage))
	})
}

func TestTwoFixesMergeInTurnIfBranchesMustBeUpToDate(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.SetMergeRules(gitserver.MergeRules{RequiresCheck: true, RequiresUpToDate: true})
		f.server.Open("db", title, map[string]string{"db.yaml": newImage})
		f.setCheck(2, "success")
		beforeUpdate := f.row(2)

		f.Expect(f.run(f.row(1), beforeUpdate)).To(haveResult(0, "Merged ", "\nRequested an update "))
		f.Expect(f.server.File("main", "db.yaml")).To(Equal(oldImage))

		f.Expect(f.run(beforeUpdate)).To(refuse("has not judged its latest commit"))
		f.Expect(f.run(f.row(2))).To(refuse("checks have not passed"))

		f.setCheck(2, "success")
		f.Expect(f.run(f.row(2))).To(merge())
		f.Expect(f.server.File("main", "web.yaml")).To(Equal(newImage))
		f.Expect(f.server.File("main", "db.yaml")).To(Equal(newImage))
		f.Expect(f.server.Writes()).To(Equal(3))
	})
}

func TestARefusalDoesNotStopTheOtherFixes(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.Open("db", title, map[string]string{"db.yaml": newImage})
		f.setCheck(2, "success")
		f.server.Commit("main", map[string]string{"web.yaml": "image: conflict:1\n"})

		f.Expect(f.run(f.row(1), f.row(2))).To(refuse("\nMerged "))
		f.Expect(f.server.File("main", "db.yaml")).To(Equal(newImage))
	})
}

func TestARefusedUpdateIsReported(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.SetMergeRules(gitserver.MergeRules{RequiresUpToDate: true})
		f.server.Commit("main", map[string]string{"notes.txt": "Another change"})
		f.server.Restrict(gitserver.Archived)

		f.Expect(f.run(f.row(1))).To(refuse("403"))
	})
}

func TestAnAcceptedRequestIsNoMerge(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if r.Method == http.MethodGet {
				next.ServeHTTP(w, r)
				return
			}
			_, _ = w.Write([]byte(`{"merged": false, "state": "opened"}`))
		})

		f.Expect(f.run(f.row(1))).To(refuse("has not confirmed the merge"))
	})
}

func TestAFailedReadStopsTheMerge(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if strings.Contains(r.URL.Path, "/review") {
				http.Error(w, "No access for "+r.Header.Get("Authorization"), http.StatusForbidden)
				return
			}
			next.ServeHTTP(w, r)
		})

		f.Expect(f.run(f.row(1))).To(refuse("No access for Bearer REDACTED"))
		f.Expect(f.server.Writes()).To(BeZero())
	})
}

func TestTheScriptWaitsWhileTheServerChecksForConflicts(t *testing.T) {
	onBothFakes(t, func(f *fake) {
		f.server.SetMergeRules(gitserver.MergeRules{RequiresUpToDate: true})
		f.server.Commit("main", map[string]string{"notes.txt": "Another change"})
		if f.provider == "github" {
			f.rewrite(1, `"behind"`, `"unknown"`)
		} else {
			f.rewrite(1, `"need_rebase"`, `"checking"`)
		}

		f.Expect(f.run(f.row(1))).To(updateBranch())
	})
}

func TestAllChecksOnGitHubMustPass(t *testing.T) {
	passed := slices.Repeat([]string{"success"}, 35) // more than one page
	var passedRuns []gitserver.Run
	for i := range passed {
		passedRuns = append(passedRuns, gitserver.Run{Workflow: i + 2, Job: fmt.Sprint("job-", i), Conclusion: "success"})
	}
	lint := func(conclusions ...string) (runs []gitserver.Run) {
		for _, conclusion := range conclusions {
			runs = append(runs, gitserver.Run{Workflow: 1, Job: "lint", Conclusion: conclusion})
		}
		return runs
	}

	for name, c := range map[string]struct {
		runs     []gitserver.Run
		statuses []string
		appCheck string
		want     func() OmegaMatcher
	}{
		"only a status":            {statuses: passed[:1], want: merge},
		"a repeated run":           {runs: lint("cancelled", "success"), want: merge},
		"a skipped repetition":     {runs: lint("failure", "skipped"), statuses: passed[:1], want: refuseChecks},
		"a run on a later page":    {runs: append(lint("timed_out"), passedRuns...), want: refuseChecks},
		"a status on a later page": {statuses: append(slices.Clone(passed), "pending"), want: refuseChecks},
		"another service's run":    {runs: lint("success"), appCheck: "failure", want: refuseChecks},
	} {
		for kind, token := range map[string]string{"classic": gitserver.ClassicToken, "fine-grained": gitserver.FineGrainedToken} {
			t.Run(name+" with a "+kind+" token", func(t *testing.T) {
				t.Parallel()
				f := newFake(t, "github")
				f.token = token
				f.setCheck(1, "")
				f.server.Edit(1, func(p *gitserver.PullRequest) { p.Runs, p.Statuses, p.AppCheck = c.runs, c.statuses, c.appCheck })

				f.Expect(f.run(f.row(1))).To(c.want())
			})
		}
	}
}

func refuseChecks() OmegaMatcher { return refuse("checks have not passed") }

func TestAListWithoutAnEndIsNoEvidence(t *testing.T) {
	t.Parallel()
	f := newFake(t, "gitlab")
	for user := range int64(500) {
		f.server.AddReview(1, user, gitserver.Approved)
	}

	f.Expect(f.run(f.row(1))).To(refuse("is too long"))
}

func TestAMergeQueueIsReportedAsARefusal(t *testing.T) {
	t.Parallel()
	f := newFake(t, "github")
	f.server.SetMergeRules(gitserver.MergeRules{RequiresQueue: true})

	f.Expect(f.run(f.row(1))).To(refuse("merge queue"))
}

func TestGitLabsPipelineMustBeForTheCommitOrItsMergedResult(t *testing.T) {
	t.Parallel()
	f := newFake(t, "gitlab")
	pipeline := `"ref":"web","sha":"` + f.server.PullRequests()[0].Commit + `"`

	f.rewrite(1, pipeline, `"ref":"web","sha":"earlier"`)
	f.Expect(f.run(f.row(1))).To(refuseChecks())

	f.rewrite(1, pipeline, `"ref":"refs/merge-requests/1/merge","sha":"merged"`)
	f.Expect(f.run(f.row(1))).To(merge())
}
