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

func TestADescriptionThatExceedsTheLimitLosesItsEnd(t *testing.T) {
	for provider, full := range map[forge.Provider]string{
		forge.GitHub: strings.Repeat("ö", 65536),
		forge.GitLab: strings.Repeat("ö", 1<<19),
	} {
		t.Run(string(provider), func(t *testing.T) {
			g := NewWithT(t)
			s, r := startFake(t, provider)
			s.Open("update", "Update", map[string]string{"notes.txt": "new"})
			s.Merge(1)

			body := "Outcome: " + full
			pull, err := r.UpdatePullRequest(t.Context(), 1, forge.Merged, body)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(strings.HasPrefix(body, pull.Body)).To(BeTrue())
			g.Expect(len(pull.Body)).To(BeNumerically("~", len(full), 10))
		})
	}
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

func TestPullRequestsOnGitea(t *testing.T) {
	s := gitea.Start(t, "127.0.0.1:0")
	create := func(t *testing.T, name string) (*gitea.Repository, forge.Repository) {
		return s.CreateRepository(t, name, oneFile), connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Name: name, Token: s.Token})
	}

	t.Run("a list that exceeds one response is complete", func(t *testing.T) {
		u, r := create(t, "long")
		for number := range int64(2) {
			u.Open(fmt.Sprint("update-", number), "Update", map[string]string{"notes.txt": "new"})
			u.Edit(number+1, "Update", longDescription)
		}

		NewWithT(t).Expect(r.ListPullRequests(t.Context(), "main", forge.Open)).To(HaveLen(2))
	})

	t.Run("a merged pull request keeps its commits if its branch's name is used again", func(t *testing.T) {
		g := NewWithT(t)
		u, r := create(t, "reused")
		u.Open("renovate/all", "Update", map[string]string{"notes.txt": "new"})
		u.Merge(1)
		merged, err := r.GetPullRequest(t.Context(), 1)
		g.Expect(merged, err).To(HaveField("MergeCommit", Not(BeEmpty())))

		u.Open("renovate/all", "Update again", map[string]string{"notes.txt": "newer"})

		keepsCommits := And(HaveField("Commit", merged.Commit), HaveField("MergeCommit", merged.MergeCommit))
		g.Expect(r.GetPullRequest(t.Context(), 1)).To(keepsCommits)
		g.Expect(r.ListPullRequests(t.Context(), "main", forge.Closed)).To(ConsistOf(keepsCommits))
	})
}
