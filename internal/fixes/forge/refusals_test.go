// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

var readme = map[string]string{"notes.txt": "old"}

// tryWrite returns the first error on the way to a new branch.
func tryWrite(t *testing.T, r forge.Repository) error {
	head, err := r.GetHead(t.Context(), "main")
	if err != nil {
		return err
	}
	tree := forge.NewCache().Open(r, "deploy", head)
	NewWithT(t).Expect(tree.List(t.Context(), "")).NotTo(BeEmpty())
	_, err = r.CreateBranch(t.Context(), forge.Change{
		Base: "main", BaseCommit: head, Branch: "candor/web", Message: "Update",
		Files: []forge.ChangedFile{{File: tree.File("notes.txt"), Content: []byte("new")}},
	})
	return err
}

// expectRefusal checks the remedy for a write, and whether CheckAccess foresees the refusal with the same remedy.
func expectRefusal(t *testing.T, r forge.Repository, remedy string, isForeseen bool) {
	t.Helper()
	g := NewWithT(t)
	errs := []error{tryWrite(t, r)}
	if _, err := r.CheckAccess(t.Context()); isForeseen {
		errs = append(errs, err)
	} else {
		g.Expect(err).NotTo(HaveOccurred())
	}
	for _, err := range errs {
		g.Expect(err).To(HaveOccurred())
		g.Expect(forge.RemedyOf(err)).To(MatchRegexp(remedy), "%v", err)
	}
}

func TestEachRestrictionGetsItsOwnRemedy(t *testing.T) {
	app, key := newApp(t)
	token := forge.Options{Provider: forge.GitHub, Token: gitserver.ClassicToken}
	gitHubApp := forge.Options{Provider: forge.GitHub, App: app}
	gitLab := forge.Options{Provider: forge.GitLab, Token: gitserver.Token}
	for _, c := range []struct {
		options     forge.Options
		restriction gitserver.Restriction
		remedy      string
		isForeseen  bool
	}{
		{token, gitserver.SAML, "^Authorize the credentials in Secret git", true},
		{token, gitserver.AllowList, "^$", true},
		{token, gitserver.ReadOnly, "^Give the user of the token in Secret git write access", true},
		{token, gitserver.LacksScope, "scope", true},
		{token, gitserver.LacksContents, "write access to Contents", false},
		{token, gitserver.Archived, "^Unarchive", true},
		{token, gitserver.SignedCommits, "^Store a GitHub App", false},
		{token, gitserver.MessageRule, "titlePrefix", false},
		{token, gitserver.AuthorRule, "^$", false},
		{gitHubApp, gitserver.LacksContents, "write access to Contents", true},
		{gitHubApp, gitserver.Moved, "update its URL", true},
		{gitLab, gitserver.ReadOnly, `role Developer in the project\.$`, true},
		{gitLab, gitserver.LacksScope, "scope api", false},
		{gitLab, gitserver.Archived, "^Unarchive", true},
		{gitLab, gitserver.AuthorRule, "^$", false},
		{gitLab, gitserver.Moved, "update its URL", false},
		{gitLab, gitserver.MessageRule, "titlePrefix", false},
	} {
		t.Run(fmt.Sprint(c.options.Provider, " with ", c.restriction), func(t *testing.T) {
			start := gitserver.StartGitHub
			if c.options.Provider == forge.GitLab {
				start = gitserver.StartGitLab
			}
			s := start(t, readme)
			s.AppKey, c.options.Host = key, s.URL
			s.Restrict(c.restriction)
			expectRefusal(t, connect(t, c.options), c.remedy, c.isForeseen)
		})
	}
}

func TestEachRestrictionOfGiteaGetsItsOwnRemedy(t *testing.T) {
	s := gitea.Start(t, "127.0.0.1:0")
	u := s.CreateRepository(t, "deploy", readme)
	with := func(token string) forge.Repository {
		return connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: token})
	}
	expectRefusal(t, with(s.CreateToken(t, "read:repository")), "scopes write:repository", false)
	expectRefusal(t, with(u.AddReader()), "^Give the user of the token in Secret git write access", true)
	u.Archive()
	expectRefusal(t, with(s.Token), "^Unarchive", true)
}

// This is the response of Gitea 1.27.3, which is newer than the one that the other tests install.
func TestAProtectedBranchNameOnANewerGiteaGetsItsRemedy(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"message": "Not allowed to push to protected branch candor/web"}`))
	}))
	t.Cleanup(s.Close)
	r := connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: "token"})

	_, err := r.CreateBranch(t.Context(), forge.Change{Base: "main", Branch: "candor/web", Message: "Update"})
	NewWithT(t).Expect(forge.RemedyOf(err)).To(ContainSubstring("branchPrefix"), "%v", err)
}

func TestOnlyACertainlyLowRoleOnGitLabIsDenied(t *testing.T) {
	const reporter = `"default_branch": "main", "permissions": {"project_access": {"access_level": 20}`
	for project, isDenied := range map[string]bool{
		`"id": 7`:      true,
		reporter + `}`: true,
		reporter + `, "group_access": {"access_level": 30}}`:                                      false,
		reporter + `}, "shared_with_groups": [{"group_access_level": 30}]`:                        false,
		`"default_branch": "main", "permissions": {"project_access": null, "group_access": null}`: false,
	} {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("{" + project + "}")) }))
		t.Cleanup(s.Close)
		_, err := connect(t, forge.Options{Provider: forge.GitLab, Host: s.URL, Token: "token"}).CheckAccess(t.Context())
		if isDenied {
			NewWithT(t).Expect(forge.RemedyOf(err)).To(ContainSubstring("role Developer"), project)
		} else {
			NewWithT(t).Expect(err).NotTo(HaveOccurred(), project)
		}
	}
}
