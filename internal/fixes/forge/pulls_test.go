// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

var oneFile = map[string]string{valuesPath: oldValues}

// startFake returns a fake server of a provider, and a client for it.
func startFake(t *testing.T, provider forge.Provider) (*gitserver.Server, forge.Repository) {
	start := gitserver.StartGitHub
	if provider == forge.GitLab {
		start = gitserver.StartGitLab
	}
	s := start(t, oneFile)
	return s, connect(t, forge.Options{Provider: provider, Host: s.URL, Token: gitserver.Token})
}

// startGitea returns the repository of a real server, and a client for it.
func startGitea(t *testing.T) (*gitea.Repository, forge.Repository) {
	s := gitea.Start(t, "127.0.0.1:0")
	u := s.CreateRepository(t, "deploy", oneFile)
	return u, connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: s.Token})
}

var longDescription = strings.Repeat("x", forge.MaxResponse/2+1)

func TestAListThatExceedsOneResponseIsComplete(t *testing.T) {
	for _, provider := range []forge.Provider{forge.GitHub, forge.GitLab} {
		t.Run(string(provider), func(t *testing.T) {
			s, r := startFake(t, provider)
			for number := range int64(2) {
				s.Open(fmt.Sprint("update-", number), "Update", map[string]string{"notes.txt": "new"})
				s.Edit(number+1, func(p *gitserver.PullRequest) { p.Body = longDescription })
			}

			NewWithT(t).Expect(r.ListPullRequests(t.Context(), "main", forge.Open)).To(HaveLen(2))
		})
	}
}

func TestAListFromGiteaThatExceedsOneResponseIsComplete(t *testing.T) {
	u, r := startGitea(t)
	for number := range int64(2) {
		u.Open(fmt.Sprint("update-", number), "Update", map[string]string{"notes.txt": "new"})
		u.Edit(number+1, "Update", longDescription)
	}

	NewWithT(t).Expect(r.ListPullRequests(t.Context(), "main", forge.Open)).To(HaveLen(2))
}

func TestOnlyAWriterOrABotMayWrite(t *testing.T) {
	for _, provider := range []forge.Provider{forge.GitHub, forge.GitLab} {
		t.Run(string(provider), func(t *testing.T) {
			g := NewWithT(t)
			s, r := startFake(t, provider)
			s.Open("update", "Update", map[string]string{"notes.txt": "new"})

			for author, want := range map[gitserver.Account]bool{
				gitserver.Writer: true, gitserver.Bot: true, gitserver.Reader: false, gitserver.Stranger: false,
			} {
				s.Edit(1, func(p *gitserver.PullRequest) { p.Author = author })
				pulls, err := r.ListPullRequests(t.Context(), "main", forge.Open)
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(r.MayWrite(t.Context(), pulls[0].Author)).To(Equal(want), pulls[0].Author.Login)
			}
		})
	}
}

func TestAReaderOnGiteaCanOpenAPullRequestButMayNotWrite(t *testing.T) {
	g := NewWithT(t)
	u, r := startGitea(t)
	u.Open("update", "Update", map[string]string{"notes.txt": "new"})
	u.CreateBranch("notes")
	u.Commit("notes", map[string]string{"notes.txt": "other"})
	u.Token = u.AddReader()
	u.OpenExisting("notes", "Add the notes")

	pulls, err := r.ListPullRequests(t.Context(), "main", forge.Open)
	g.Expect(pulls, err).To(HaveLen(2))
	for _, pull := range pulls {
		g.Expect(r.MayWrite(t.Context(), pull.Author)).To(Equal(pull.Branch == "update"), pull.Author.Login)
	}
}
