// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/support/gitea"
)

func TestOnlyAWriterMayWriteOnGitea(t *testing.T) {
	g, s := NewWithT(t), gitea.Start(t, "127.0.0.1:0")
	tokens := map[string]string{"candor": s.CreateUser(t, "candor", "write:repository,write:issue")}
	for _, user := range []string{"team-writer", "team-reader", "writer", "reader"} {
		tokens[user] = s.CreateUser(t, user, "write:repository,write:user")
	}

	organization := s.CreateOrganization(t, "platform")
	organization.CreateTeam("write", "candor", "team-writer")
	organization.CreateTeam("read", "team-reader")
	u := organization.CreateRepository("deploy", oneFile)
	u.AddCollaborator("writer", "write")
	u.AddCollaborator("reader", "read")

	// A reader gets as close to a push as a reader can: a merged pull request from a branch of the repository.
	for i, user := range []string{"team-reader", "reader"} {
		u.CreateBranch(user)
		u.Commit(user, map[string]string{user + ".txt": "new"})
		u.As(tokens[user]).OpenExisting(user, "Update")
		u.Merge(int64(i + 1))
	}
	for _, user := range []string{"candor", "team-writer", "writer"} {
		u.As(tokens[user]).Open(user, "Update", map[string]string{"notes.txt": "new"})
	}

	clock := clocktesting.NewFakePassiveClock(time.Now())
	listWriters := func(user string) (writers []string) {
		r := connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Owner: organization.Name, Token: tokens[user], Clock: clock})
		for state, count := range map[forge.State]int{forge.Open: 3, forge.Closed: 2} {
			pulls, err := r.ListPullRequests(t.Context(), "main", state)
			g.Expect(pulls, err).To(HaveLen(count))
			for _, pull := range pulls {
				mayWrite, err := r.MayWrite(t.Context(), pull.Author)
				g.Expect(err).NotTo(HaveOccurred())
				if mayWrite {
					writers = append(writers, pull.Author.Login)
				}
			}
		}
		return writers
	}

	// Gitea records a push in the background.
	g.Eventually(listWriters, 5*time.Minute, time.Second).WithArguments("candor").Should(ContainElements("candor", "team-writer", "writer"))
	g.Expect(listWriters("candor")).To(ConsistOf("candor", "team-writer", "writer"))

	s.HideActivity(t, tokens["writer"], true)
	g.Expect(listWriters("candor")).To(ConsistOf("candor", "team-writer"), "hidden activity proves nothing to others")
	g.Expect(listWriters("writer")).To(ConsistOf("candor", "team-writer", "writer"), "an account sees its own activity")
	s.HideActivity(t, tokens["writer"], false)
	g.Expect(listWriters("candor")).To(ContainElement("writer"))

	u.RemoveCollaborator("writer")
	g.Expect(listWriters("candor")).To(ConsistOf("candor", "team-writer"), "the trust ends with the access")

	clock.SetTime(clock.Now().AddDate(0, 0, 89))
	g.Expect(listWriters("candor")).To(ConsistOf("candor", "team-writer"))
	clock.SetTime(clock.Now().AddDate(0, 0, 2))
	g.Expect(listWriters("candor")).To(BeEmpty(), "an old push proves nothing")
}

// A real Gitea cannot be given activities of earlier days.
func TestAPushIsFoundInABusyRepositoryOnGitea(t *testing.T) {
	const (
		push    = `[{"op_type": "commit_repo", "act_user_id": 7, "created": "2099-03-01T00:30:00+09:00"}]`
		comment = `[{"op_type": "comment_pull", "act_user_id": 7, "created": "2099-03-01T00:30:00+09:00"}]`
	)
	for name, c := range map[string]struct {
		// pages has the responses by date and page. All other pages have a comment.
		pages    map[string]string
		mayWrite bool
		requests int
	}{
		"on the server's day of the pull request": {map[string]string{"2099-03-01 1": push}, true, 1},
		"on the last page of that day":            {map[string]string{"2099-03-01 20": push}, true, 20},
		"on another day":                          {map[string]string{"2099-03-01 2": "[]", " 3": push}, true, 5},
		"after a page that is too large":          {map[string]string{"2099-03-01 1": strings.Repeat(" ", forge.MaxResponse+1), "2099-03-01 2": push}, true, 2},
		"nowhere":                                 {nil, false, 40},
	} {
		t.Run(name, func(t *testing.T) {
			g, requests := NewWithT(t), make(chan struct{}, 100)
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				response := comment
				switch path.Base(r.URL.Path) {
				case "pulls":
					response = `[{"user": {"id": 7}, "created_at": "2099-03-01T00:31:00+09:00"}]`
				case "assignees":
					response = `[{"id": 7}]`
				default:
					requests <- struct{}{}
					if page, exists := c.pages[r.FormValue("date")+" "+r.FormValue("page")]; exists {
						response = page
					}
				}
				w.Header().Set("Content-Type", "application/json")
				_, _ = fmt.Fprint(w, response)
			}))
			t.Cleanup(s.Close)

			clock := clocktesting.NewFakePassiveClock(time.Date(2099, time.March, 20, 0, 0, 0, 0, time.UTC))
			r := connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: "token", Clock: clock})
			pulls, err := r.ListPullRequests(t.Context(), "", forge.Closed)
			g.Expect(pulls, err).To(HaveLen(1))

			g.Expect(r.MayWrite(t.Context(), pulls[0].Author)).To(Equal(c.mayWrite))
			g.Expect(requests).To(HaveLen(c.requests))
		})
	}
}
