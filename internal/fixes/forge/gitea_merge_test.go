// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/slow"
)

// giteaFixture is a repository with one pull request of the user candor. The Owner is its administrator.
type giteaFixture struct {
	*gitea.Repository
	*WithT
	writer, administrator merger
	url                   string
}

func newGiteaFixture(t *testing.T, s *gitea.Server, token, name string) *giteaFixture {
	as := func(token string) merger {
		return merger{connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Name: name, Token: token}), t}
	}
	f := &giteaFixture{s.CreateRepository(t, name, oneFile), NewWithT(t), as(token), as(s.Token), s.URL + "/api/v1/repos/shop/" + name}
	f.AddCollaborator("candor", "write")
	f.As(token).Open("update", "Update", update)
	f.awaitConflict(false)
	return f
}

// awaitConflict waits for the result of Gitea's comparison of the branches, which runs in the background.
func (f *giteaFixture) awaitConflict(mayConflict bool) {
	f.Eventually(f.writer.read, 5*time.Minute, 100*time.Millisecond).WithArguments(int64(1)).Should(HaveField("MayConflict", mayConflict))
}

// settled returns the state that a user sees while Gitea is not comparing the branches. A push can start one more comparison at any time.
func (f *giteaFixture) settled(m merger) (state forge.MergeState) {
	f.Eventually(func() string {
		state = m.state(1)
		return state.Detail
	}, 5*time.Minute, 100*time.Millisecond).ShouldNot(ContainSubstring("conflict"))
	return state
}

// prepare returns the merge of the pull request as it is now, which must have no hold.
func (f *giteaFixture) prepare(m merger) func() error {
	pull, state := m.read(1), f.settled(m)
	f.Expect(state.Hold).To(BeEmpty(), state.Detail)
	return func() error { return m.Merge(m.t.Context(), pull, state) }
}

// merge retries while the refusal can pass.
func (f *giteaFixture) merge() (err error) {
	f.Eventually(func() bool {
		pull, state := f.writer.read(1), f.writer.state(1)
		err = f.writer.Merge(f.writer.t.Context(), pull, state)
		return state.Hold == forge.HoldPending || forge.MayPassLater(err)
	}, 5*time.Minute, 100*time.Millisecond).Should(BeFalse())
	return err
}

func (f *giteaFixture) configure(method, resource, body string) {
	request, err := http.NewRequestWithContext(f.writer.t.Context(), method, f.url+resource, strings.NewReader(body))
	f.Expect(err).NotTo(HaveOccurred())
	request.Header = http.Header{"Authorization": {"token " + f.Token}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(request)
	f.Expect(response, err).To(HaveHTTPStatus(http.StatusOK, http.StatusCreated))
	f.Expect(response.Body.Close()).To(Succeed())
}

func (f *giteaFixture) protect(fields string) {
	f.configure(http.MethodPost, "/branch_protections", `{"rule_name": "main", `+fields+`}`)
	f.awaitConflict(false) // a new rule starts another comparison
}

func TestMergesOnGitea(t *testing.T) {
	slow.Scenario(t)
	s := gitea.Start(t, "127.0.0.1:0")
	token := s.CreateUser(t, "candor", "write:repository,write:issue")
	count := 0
	run := func(name string, test func(f *giteaFixture)) {
		count++
		t.Run(name, func(t *testing.T) { test(newGiteaFixture(t, s, token, fmt.Sprint("deploy-", count))) })
	}

	run("a protected branch gets the merge after its required check, with an allowed method", func(f *giteaFixture) {
		unaware := f.prepare(f.administrator)
		f.protect(`"enable_status_check": true, "status_check_contexts": ["ci / *"]`)
		f.configure(http.MethodPatch, "", `{"has_pull_requests": true, "allow_merge_commits": false, "allow_squash_merge": false}`)
		f.Expect(f.settled(f.writer)).To(And(HaveField("Hold", forge.HoldPending), HaveField("Detail", ContainSubstring("ci / *"))))
		f.Expect(unaware()).To(And(MatchError(ContainSubstring("required status checks")), Satisfy(forge.MayPassLater)))
		f.Expect(f.writer.GetChecks(t.Context(), f.writer.read(1))).To(BeZero())

		f.SetCheck("update", "ci / test", "success")
		f.Expect(f.writer.GetChecks(t.Context(), f.writer.read(1))).To(Equal(forge.Checks{HasPassed: true}))
		f.Expect(forge.HoldOf(unaware())).To(Equal(forge.HoldPermission), "its method is no longer allowed")
		f.Expect(f.merge()).To(Succeed())
		f.Expect(f.writer.read(1).State).To(Equal(forge.Merged))
		f.Expect(f.File("main", valuesPath)).To(Equal(newValues))
	})

	run("a required review is awaited, also by an administrator", func(f *giteaFixture) {
		unaware := f.prepare(f.administrator)
		f.protect(`"required_approvals": 1`)
		f.Expect(f.settled(f.writer).Hold).To(Equal(forge.HoldApproval))
		f.Expect(f.settled(f.administrator).Hold).To(Equal(forge.HoldApproval))
		f.Expect(forge.HoldOf(unaware())).To(Equal(forge.HoldApproval))

		f.AddReview(1, "APPROVED")
		f.AddReview(1, "REQUEST_CHANGES")
		f.Expect(f.settled(f.writer).Hold).To(Equal(forge.HoldApproval), "the approval was withdrawn")

		f.AddReview(1, "APPROVED")
		f.AddReview(1, "COMMENT")
		f.Expect(f.merge()).To(Succeed())
	})

	run("a user who is not on the list of mergers has no permission", func(f *giteaFixture) {
		unaware := f.prepare(f.writer)
		f.protect(`"enable_merge_whitelist": true, "merge_whitelist_usernames": ["shop"]`)
		f.Expect(f.settled(f.writer).Hold).To(Equal(forge.HoldPermission))
		f.Expect(forge.HoldOf(unaware())).To(Equal(forge.HoldPermission))
	})

	run("an outdated branch shows only in the refusal", func(f *giteaFixture) {
		f.RequireUpToDate("ci")
		f.SetCheck("update", "ci", "success")
		f.Commit("main", notes)
		f.WaitUntilBehind(1)

		err := f.merge()
		f.Expect(forge.HoldOf(err)).To(Equal(forge.HoldBehind))
		f.Expect(forge.RemedyOf(err)).To(HavePrefix("Update"))
	})

	run("a late commit is not merged", func(f *giteaFixture) {
		judged, merge := f.writer.read(1), f.prepare(f.writer)
		f.Commit("update", notes)
		f.Expect(f.writer.GetMergeState(t.Context(), judged)).To(HaveField("Hold", forge.HoldPending))

		f.Eventually(func() int {
			err := merge()
			f.Expect(err).To(Satisfy(forge.MayPassLater))
			return statusOf(err)
		}, 5*time.Minute, 100*time.Millisecond).Should(Equal(http.StatusConflict))
		f.Expect(f.File("main", valuesPath)).To(Equal(oldValues))
	})

	run("a conflict is not merged, and looks like a comparison in progress", func(f *giteaFixture) {
		merge := f.prepare(f.writer)
		f.Commit("main", map[string]string{valuesPath: "tag: 2.0.0\n"})
		f.Expect(merge()).NotTo(Succeed())

		f.awaitConflict(true)
		f.Expect(f.writer.state(1).Hold).To(Equal(forge.HoldPending))
		f.Expect(f.File("main", valuesPath)).To(Equal("tag: 2.0.0\n"))
	})

	run("a review, its dismissal and a push change the update time", func(f *giteaFixture) {
		var review int64
		for i, event := range []func(){
			func() { f.AddReview(1, "APPROVED") },
			func() { review = f.AddReview(1, "REQUEST_CHANGES") },
			func() {
				f.configure(http.MethodPost, fmt.Sprintf("/pulls/1/reviews/%d/dismissals", review), `{"message": "Solved"}`)
			},
			func() { f.Commit("update", notes) },
		} {
			before := f.writer.read(1).UpdateTime
			time.Sleep(time.Until(before.Add(time.Second)))
			event()
			f.Eventually(f.writer.ListPullRequests, time.Minute, 100*time.Millisecond).WithArguments(t.Context(), "main", forge.Open).
				Should(ConsistOf(HaveField("UpdateTime", BeTemporally(">", before))), "event %d", i)
		}
	})
}

// The Gitea of the other tests has neither queues nor a mergeable_state. These responses follow the source code of Gitea 29.
func TestANewerGiteaShowsItsQueueAndItsState(t *testing.T) {
	requests := make(chan string, 100)
	start := func(state string, hasQueue bool) merger {
		responses := map[string]string{
			"":               `{"allow_squash_merge": true}`,
			"/branches/main": `{"protected": true, "user_can_merge": true}`,
			"/pulls/1":       `{"number": 1, "mergeable": true, "head": {"sha": "a"}, "base": {"ref": "main"}, "mergeable_state": "` + state + `"}`,
		}
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			resource := strings.TrimPrefix(r.URL.Path, "/api/v1/repos/shop/deploy")
			if r.Method != http.MethodGet {
				requests <- r.Method + " " + resource
				w.WriteHeader(http.StatusCreated)
			}
			if resource == "/merge-queue/main" && !hasQueue {
				w.WriteHeader(http.StatusNotFound)
			}
			_, _ = fmt.Fprint(w, responses[resource])
		}))
		t.Cleanup(s.Close)
		return merger{connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: "token"}), t}
	}

	g := NewWithT(t)
	g.Expect(start("clean", true).state(1).Hold).To(Equal(forge.HoldQueue))
	g.Expect(start("dirty", false).state(1).Hold).To(Equal(forge.HoldRule))
	g.Expect(start("blocked", false).state(1).Hold).To(Equal(forge.HoldRule))
	g.Expect(start("unknown", false).state(1).Hold).To(Equal(forge.HoldPending))
	g.Expect(requests).To(BeEmpty())

	g.Expect(forge.HoldOf(start("clean", false).prepare(1)())).To(Equal(forge.HoldQueue), "the queue was enabled just before the merge")
	g.Expect(requests).To(Receive(Equal("POST /pulls/1/merge")))
	g.Expect(requests).To(Receive(Equal("DELETE /pulls/1/merge-queue")))
}
