// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package recipe

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/gitea"
)

// giteaJob is a job for a real Gitea. Its user can write, and is no administrator. Pull requests 1 and 2 update "web" and "db".
type giteaJob struct {
	*WithT
	*job
	server     *gitea.Server
	repository *gitea.Repository
}

func newGiteaJob(t *testing.T) *giteaJob {
	if testing.Short() {
		t.Skip("the test starts Gitea")
	}
	t.Parallel()

	server := gitea.Start(t, "127.0.0.1:0")
	repository := server.CreateRepository(t, "deploy", map[string]string{"web.yaml": oldImage, "db.yaml": oldImage})
	repository.Open("web", title, map[string]string{"web.yaml": newImage})
	repository.Open("db", title, map[string]string{"db.yaml": newImage})

	j := newJob(t, "gitea", server.URL+"/shop/deploy", repository.AddWriter("job").Token)
	return &giteaJob{WithT: NewWithT(t), job: j, server: server, repository: repository}
}

// row returns Candor's claim about the commit that a pull request has now.
func (j *giteaJob) row(number int64) row {
	for _, pull := range j.repository.PullRequests() {
		if pull.Number == number {
			return newReadyRow(pull.URL, pull.Head.SHA)
		}
	}
	j.t.Fatalf("pull request %d does not exist", number)
	return nil
}

// The base branch has no protection, so each refusal is the script's own.
func TestOnGiteaAChangeSinceCandorsLastPollStopsTheMerge(t *testing.T) {
	j := newGiteaJob(t)
	r, web, db := j.repository, j.row(1), j.row(2)

	t.Log("refuses a missing, running or failed check")
	j.Expect(j.run(web)).To(refuse("checks have not passed (no result)"))
	r.SetCheck("web", "ci", "pending")
	j.Expect(j.run(web)).To(refuse("checks have not passed (pending)"))
	r.SetCheck("web", "ci", "failure")
	for i := range 55 { // more than one page
		r.SetCheck("web", fmt.Sprint("other-", i), "success")
	}
	j.Expect(j.run(web)).To(refuse("checks have not passed (failure)"))
	r.SetCheck("web", "ci", "success")

	t.Log("refuses a draft, another title and another base branch")
	r.Edit(1, "WIP: "+title, "")
	j.Expect(j.run(web)).To(refuse("it is a draft"))
	r.Edit(1, "DO NOT MERGE: "+title, "")
	j.Expect(j.run(web)).To(refuse("title was edited"))
	r.Edit(1, title, "")
	r.CreateBranch("production")
	r.ChangeBase(1, "production")
	j.Expect(j.run(web)).To(refuse("base branch has changed"))
	r.ChangeBase(1, "main")

	t.Log("refuses while any request for changes stands")
	first, second := r.AddWriter("first"), r.AddWriter("second")
	first.AddReview(1, "REQUEST_CHANGES")
	first.AddReview(1, "COMMENT")
	second.AddReview(1, "APPROVED")
	j.Expect(j.run(web)).To(refuse("a reviewer has requested changes"))
	request := second.AddReview(1, "REQUEST_CHANGES")
	first.AddReview(1, "APPROVED")
	j.Expect(j.run(web)).To(refuse("a reviewer has requested changes"))
	r.DismissReview(1, request)

	t.Log("refuses another commit, and a closed pull request")
	r.SetCheck("db", "ci", "success")
	r.Commit("db", map[string]string{"db.yaml": "image: app:6.6.6\n"})
	r.SetCheck("db", "ci", "success")
	j.Expect(j.run(db)).To(refuse("has not judged its latest commit"))
	r.Close(2)
	j.Expect(j.run(db)).To(refuse("it is not open"))
	j.Expect(j.server.Writes()).To(BeZero())

	t.Log("merges a branch that is behind, because no rule forbids that")
	r.Commit("main", map[string]string{"notes.txt": "Another change"})
	r.WaitUntilMergeable(1)
	j.Expect(j.run(web)).To(merge())
	j.Expect(r.File("main", "web.yaml")).To(Equal(newImage))
	j.Expect(r.File("main", "db.yaml")).To(Equal(oldImage))
}

func TestOnGiteaTwoFixesMergeInTurnIfBranchesMustBeUpToDate(t *testing.T) {
	j := newGiteaJob(t)
	r := j.repository
	r.RequireUpToDate("ci")
	r.RequireSquash()
	r.SetCheck("web", "ci", "success")
	r.SetCheck("db", "ci", "success")
	beforeUpdate := j.row(2)

	r.WaitUntilMergeable(1)
	j.Expect(j.run(j.row(1))).To(merge())

	r.WaitUntilBehind(2)
	j.Expect(j.run(beforeUpdate)).To(updateBranch())
	j.Expect(r.File("main", "db.yaml")).To(Equal(oldImage))

	j.Expect(j.run(beforeUpdate)).To(refuse("has not judged its latest commit"))
	j.Expect(j.run(j.row(2))).To(refuseChecks())

	r.SetCheck("db", "ci", "success")
	r.WaitUntilMergeable(2)
	j.Expect(j.run(j.row(2))).To(merge())
	j.Expect(r.File("main", "web.yaml")).To(Equal(newImage))
	j.Expect(r.File("main", "db.yaml")).To(Equal(newImage))
}

// The real Gitea is busy only for a moment after a merge, so this test uses a server with fixed responses.
func TestTheScriptChecksAgainBeforeEachRetryOnGitea(t *testing.T) {
	const busy = "Please try again later"
	for name, c := range map[string]struct {
		refusal                            string
		refusals, closeAfter, wantAttempts int32
		want                               OmegaMatcher
	}{
		"busy for a moment": {refusal: busy, refusals: 2, closeAfter: 3, wantAttempts: 3, want: merge()},
		"closed meanwhile":  {refusal: busy, refusals: 2, closeAfter: 1, wantAttempts: 1, want: refuse("it is not open")},
		"always busy":       {refusal: busy, refusals: 99, closeAfter: 99, wantAttempts: 30, want: refuse(busy)},
		"another refusal":   {refusal: "head out of date", refusals: 1, closeAfter: 99, wantAttempts: 1, want: refuse("head out of date")},
		"only accepted":     {closeAfter: 99, wantAttempts: 1, want: refuse("has not confirmed the merge")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var attempts atomic.Int32

			const repository = " /api/v1/repos/shop/deploy"
			mux := http.NewServeMux()
			mux.HandleFunc("GET"+repository+"/commits/judged/status", func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Query().Get("page") == "1" {
					_, _ = fmt.Fprint(w, `{"statuses": [{"context": "ci", "status": "success"}]}`)
				}
			})
			mux.HandleFunc("GET"+repository+"/pulls/1/reviews", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, "[]") })
			mux.HandleFunc("GET"+repository+"/pulls/1", func(w http.ResponseWriter, _ *http.Request) {
				state, isClosed := "open", attempts.Load() >= c.closeAfter
				if isClosed {
					state = "closed"
				}
				isMerged := isClosed && attempts.Load() > c.refusals
				_, _ = fmt.Fprintf(w, `{"state": %q, "merged": %t, "title": %q, "head": {"sha": "judged"}, "base": {"ref": "main"}}`, state, isMerged, title)
			})
			mux.HandleFunc("POST"+repository+"/pulls/1/merge", func(w http.ResponseWriter, _ *http.Request) {
				if attempts.Add(1) <= c.refusals {
					http.Error(w, c.refusal, http.StatusMethodNotAllowed)
				}
			})
			server := httptest.NewServer(mux)
			defer server.Close()

			g, j := NewWithT(t), newJob(t, "gitea", server.URL+"/shop/deploy", "secret")
			j.replaceProgram("sleep", ":")
			g.Expect(j.run(newReadyRow(j.url+"/pulls/1", "judged"))).To(c.want)
			g.Expect(attempts.Load()).To(Equal(c.wantAttempts))
		})
	}
}
