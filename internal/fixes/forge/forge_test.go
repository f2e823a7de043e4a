// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"cmp"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

const (
	valuesPath = "apps/web shop/values.yaml"
	oldValues  = "\ufeff# größe\r\ntag: 1.27.1\r\n"
	newValues  = "\ufeff# größe\r\ntag: 1.27.5\r\n"
)

// user performs a user's actions on a Git server.
type user interface {
	Commit(branch string, files map[string]string)
	CreateBranch(name string)
	File(branch, name string) string
	Protect(pattern string)
	Close(number int64)
	Merge(number int64)
}

func newFiles() map[string]string {
	files := map[string]string{valuesPath: oldValues, "apps/web shop.yaml": "other"}
	for i := range 150 { // more than one page
		files[fmt.Sprintf("many/%d.yaml", i)] = "same"
	}
	return files
}

func connect(t *testing.T, o forge.Options) forge.Repository {
	g := NewWithT(t)
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	o.HTTP, err = egress.NewClient(egress.Options{Guard: guard, MaxBody: forge.MaxResponse})
	g.Expect(err).NotTo(HaveOccurred())
	o.Owner, o.Name = cmp.Or(o.Owner, "shop"), cmp.Or(o.Name, "deploy")
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	o.Pauses, o.Secret = &forge.Pauses{}, "git"
	repository, err := forge.New(o)
	g.Expect(err).NotTo(HaveOccurred())
	return repository
}

func TestContractWithGitea(t *testing.T) {
	s := gitea.Start(t, "127.0.0.1:0")
	u := s.CreateRepository(t, "deploy", newFiles())
	u.Link("current", "apps/v2")
	g, options := NewWithT(t), forge.Options{Provider: forge.Gitea, Host: s.URL, Token: s.Token}
	r := connect(t, options)
	head, err := r.GetHead(t.Context(), "main")
	g.Expect(err).NotTo(HaveOccurred())
	tree := forge.NewCache().Open(r, "deploy", head)
	g.Expect(tree.List(t.Context(), "")).To(ContainElement(render.Entry{Name: "current", IsLink: true}))
	g.Expect(tree.Read(t.Context(), "current")).To(BeEquivalentTo("apps/v2"))
	checkContract(t, options, u)
	g.Expect(u.PullRequests()).To(HaveLen(2))
	g.Expect(u.Diff(1)).To(ContainSubstring("\n-tag: 1.27.1\r\n+tag: 1.27.5\r\n"))
	g.Expect(s.Writes()).To(Equal(11))
}

func TestGiteaListsNoChangeOfTheBaseBranchWhileItUpdatesABranch(t *testing.T) {
	g := NewWithT(t)
	s := gitea.Start(t, "127.0.0.1:0")
	u := s.CreateRepository(t, "deploy", map[string]string{valuesPath: oldValues})
	r := connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: s.Token})

	u.CreateBranch("fix")
	u.Commit("fix", map[string]string{valuesPath: newValues})
	opened, err := r.CreatePullRequest(t.Context(), forge.NewPullRequest{Base: "main", Branch: "fix", Title: "Update"})
	g.Expect(err).NotTo(HaveOccurred())

	u.Commit("main", map[string]string{"notes.txt": "Another change"})
	u.UpdateBranch(opened.Number)
	updated, err := r.GetPullRequest(t.Context(), opened.Number)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(updated.Commit).NotTo(Equal(opened.Commit))

	var lines []string
	g.Eventually(func() bool {
		lines, err = r.ListChangedLines(t.Context(), updated)
		return forge.IsTemporary(err)
	}, 5*time.Minute, 100*time.Millisecond).Should(BeFalse())
	g.Expect(lines, err).To(ConsistOf("-tag: 1.27.1", "+tag: 1.27.5"))
}

func TestContractWithGitHub(t *testing.T) {
	s := gitserver.StartGitHub(t, newFiles())
	s.OpenFromFork("candor/merged")
	checkContract(t, forge.Options{Provider: forge.GitHub, Host: s.URL, Token: gitserver.Token}, s)
}

func newApp(t *testing.T) (*forge.App, *rsa.PublicKey) {
	g := NewWithT(t)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	g.Expect(err).NotTo(HaveOccurred())
	app, err := forge.NewApp(gitserver.AppID, string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})))
	g.Expect(err).NotTo(HaveOccurred())
	return app, &key.PublicKey
}

func TestContractWithGitHubApp(t *testing.T) {
	g := NewWithT(t)
	app, key := newApp(t)
	s := gitserver.StartGitHub(t, newFiles())
	s.AppKey = key
	checkContract(t, forge.Options{Provider: forge.GitHub, Host: s.URL, App: app}, s)

	t.Log("reuses a token until the server rejects it")
	options := forge.Options{Provider: forge.GitHub, Host: s.URL, App: app, AppTokens: cache.NewLRUExpireCache(1)}
	countRequests := func() int {
		before := s.Requests()
		_, _ = connect(t, options).GetHead(t.Context(), "main")
		return s.Requests() - before
	}
	g.Expect([]int{countRequests(), countRequests()}).To(Equal([]int{3, 1}))
	s.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusUnauthorized) })
	countRequests()
	s.Intercept(nil)
	g.Expect(countRequests()).To(Equal(3))
	options.RenewsAppToken = true
	g.Expect(countRequests()).To(Equal(3))
}

func TestATreeMarksLinksAndSubmodulesAndIsReadOnce(t *testing.T) {
	files := map[string]string{"current": gitserver.LinkPrefix + "apps/v2", "vendor": gitserver.Submodule}
	for provider, s := range map[forge.Provider]*gitserver.Server{forge.GitHub: gitserver.StartGitHub(t, files), forge.GitLab: gitserver.StartGitLab(t, files)} {
		g, objects, r := NewWithT(t), forge.NewCache(), connect(t, forge.Options{Provider: provider, Host: s.URL, Token: gitserver.Token})
		head, err := r.GetHead(t.Context(), "main")
		g.Expect(err).NotTo(HaveOccurred())
		for range 2 {
			tree := objects.Open(r, "deploy", head)
			g.Expect(tree.List(t.Context(), "")).To(ConsistOf(render.Entry{Name: "current", IsLink: true}, render.Entry{Name: "vendor", IsSubmodule: true}))
			g.Expect(tree.Read(t.Context(), "current")).To(BeEquivalentTo("apps/v2"))
			g.Expect(s.Requests()).To(Equal(3))
		}
	}
}

func TestContractWithGitLab(t *testing.T) {
	s := gitserver.StartGitLab(t, newFiles())
	s.OpenFromFork("candor/merged")
	checkContract(t, forge.Options{Provider: forge.GitLab, Host: s.URL + "/api/v4", Token: gitserver.Token}, s)
}

func statusOf(err error) int {
	if e := (*forge.Error)(nil); errors.As(err, &e) {
		return e.Status
	}
	return 0
}

func checkContract(t *testing.T, o forge.Options, u user) {
	g, ctx, r := NewWithT(t), t.Context(), connect(t, o)
	const base = "release/1"
	u.CreateBranch(base)
	head, err := r.GetBranch(ctx, base)
	g.Expect(err).NotTo(HaveOccurred())

	t.Log("lists and reads files")
	g.Expect(r.CheckAccess(ctx)).To(BeTrue(), "the repository is private")
	g.Expect(r.IsPrivate(ctx)).To(BeTrue())
	g.Expect(r.GetDefaultBranch(ctx)).To(Equal("main"))
	g.Expect(r.GetHead(ctx, base)).To(Equal(head.ID))
	tree := forge.NewCache().Open(r, "deploy", head.ID)
	g.Expect(tree.List(ctx, "")).To(ContainElement(render.Entry{Name: "many", IsDir: true}))
	g.Expect(tree.List(ctx, "many")).To(HaveLen(150))
	g.Expect(tree.List(ctx, "apps")).To(ConsistOf(render.Entry{Name: "web shop", IsDir: true}, render.Entry{Name: "web shop.yaml"}))
	g.Expect(tree.List(ctx, "apps/web shop")).To(ConsistOf(render.Entry{Name: "values.yaml"}))
	g.Expect(tree.Read(ctx, valuesPath)).To(BeEquivalentTo(oldValues))

	t.Log("creates a branch only once, and keeps all other bytes")
	change := forge.Change{Base: base, BaseCommit: head.ID, Branch: "candor/merged", Message: "Update", Files: []forge.ChangedFile{
		{File: tree.File(valuesPath), Content: []byte(newValues)}, {File: tree.File("many/7.yaml"), Content: []byte("second")},
	}}
	commit, err := r.CreateBranch(ctx, change)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(r.GetBranch(ctx, change.Branch)).To(And(HaveField("ID", commit), HaveField("Message", HavePrefix("Update"))))
	g.Expect(u.File(change.Branch, valuesPath)).To(Equal(newValues))
	g.Expect(u.File(change.Branch, "apps/web shop.yaml")).To(Equal("other"))
	g.Expect(u.File(change.Branch, "many/7.yaml")).To(Equal("second"))
	g.Expect(u.File(base, valuesPath)).To(Equal(oldValues))
	_, err = r.CreateBranch(ctx, change)
	g.Expect(statusOf(err)).To(BeElementOf(400, 422))

	t.Log("opens, closes and reopens a pull request")
	g.Expect(r.FindPullRequest(ctx, "main", change.Branch)).To(BeNil())
	g.Expect(r.FindPullRequest(ctx, base, change.Branch)).To(BeNil())
	p, err := r.CreatePullRequest(ctx, forge.NewPullRequest{Base: base, Branch: change.Branch, Title: "Title", Body: "Body"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(p.URL).To(HaveSuffix(fmt.Sprint("/", p.Number)))
	open := new(*p) // keeps the unexported fields
	open.Title, open.Body, open.State, open.Branch, open.Base, open.Commit = "Title", "Body", forge.Open, change.Branch, base, commit
	open.IsDraft, open.MayConflict = false, false
	pending := *open
	pending.MayConflict = true // Gitea checks in the background
	g.Expect(r.FindPullRequest(ctx, base, change.Branch)).To(BeElementOf(open, &pending))
	_, err = r.CreatePullRequest(ctx, forge.NewPullRequest{Base: base, Branch: change.Branch, Title: "Title", Body: "Body"})
	g.Expect(statusOf(err)).To(BeElementOf(409, 422))
	g.Expect(r.UpdatePullRequest(ctx, p.Number, forge.Closed, "Obsolete")).To(HaveField("State", forge.Closed))
	g.Expect(r.FindPullRequest(ctx, base, change.Branch)).To(And(HaveField("State", forge.Closed), HaveField("Body", "Obsolete")))
	g.Expect(r.UpdatePullRequest(ctx, p.Number, forge.Open, "Body")).To(WithTransform(func(reopened *forge.PullRequest) *forge.PullRequest {
		reopened.UpdateTime = open.UpdateTime
		return reopened
	}, BeElementOf(open, &pending)))

	t.Log("lists the changed lines")
	g.Expect(r.ListChangedLines(ctx, p)).To(Equal([]string{"-tag: 1.27.1", "+tag: 1.27.5", "-same", "+second"}))

	t.Log("reads the reviews")
	g.Expect(r.HasChangeRequest(ctx, p.Number)).To(BeFalse())

	t.Log("adds and lists comments")
	g.Expect(r.AddComment(ctx, p.Number, "Note\n\n<!-- marker -->")).To(Succeed())
	g.Expect(r.ListComments(ctx, p.Number)).To(ContainElement("Note\n\n<!-- marker -->"))

	t.Log("sees a user's commit, and a pull request that a user closed")
	change.Branch = "candor/declined"
	commit, err = r.CreateBranch(ctx, change)
	g.Expect(err).NotTo(HaveOccurred())
	declined, err := r.CreatePullRequest(ctx, forge.NewPullRequest{Base: base, Branch: change.Branch, Title: "Title", Body: "Body"})
	g.Expect(err).NotTo(HaveOccurred())
	u.Commit(change.Branch, map[string]string{"notes.txt": "tested"})
	g.Expect(r.GetBranch(ctx, change.Branch)).NotTo(HaveField("ID", commit))
	declined.Commit, err = r.GetHead(ctx, change.Branch)
	g.Expect(err).NotTo(HaveOccurred())
	lines, err := r.ListChangedLines(ctx, declined)
	for forge.IsTemporary(err) { // Gitea processes a commit in the background
		time.Sleep(100 * time.Millisecond)
		lines, err = r.ListChangedLines(ctx, declined)
	}
	g.Expect(lines, err).To(BeNil(), "a new file")
	u.Close(declined.Number)
	g.Expect(r.GetPullRequest(ctx, declined.Number)).To(HaveField("State", forge.Closed))

	t.Log("finds a merged pull request whose branch was deleted")
	u.Merge(p.Number)
	g.Expect(r.GetPullRequest(ctx, p.Number)).To(HaveField("State", forge.Merged))
	g.Expect(r.FindPullRequest(ctx, base, "candor/merged")).To(HaveField("State", forge.Merged))
	_, err = r.GetBranch(ctx, "candor/merged")
	g.Expect(forge.IsNotFound(err)).To(BeTrue())

	t.Log("reads what a merged pull request has changed")
	g.Expect(r.ListChangedFiles(ctx, p.Number)).To(ConsistOf(valuesPath, "many/7.yaml"))
	p, err = r.GetPullRequest(ctx, p.Number)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(forge.NewCache().Open(r, "", p.Commit).Find(ctx, valuesPath)).To(BeEquivalentTo(newValues))

	t.Log("works with a protected base branch, and reports a protected new branch")
	u.Protect("main")
	change.Base, change.Branch = "main", "candor/allowed"
	g.Expect(r.CreateBranch(ctx, change)).NotTo(BeEmpty())
	u.Protect("candor/*")
	change.Branch = "candor/protected"
	_, err = r.CreateBranch(ctx, change)
	refusals := map[forge.Provider][]int{forge.GitHub: {422}, forge.GitLab: {403}, forge.Gitea: {500, 403}} // Gitea 1.25 and 1.27
	g.Expect(statusOf(err)).To(BeElementOf(refusals[o.Provider]), "%v", err)
	g.Expect(forge.RemedyOf(err)).To(ContainSubstring("branchPrefix"))

	t.Log("reports a missing repository and a wrong token")
	o.Name = "missing"
	_, err = connect(t, o).GetBranch(ctx, "main")
	g.Expect(statusOf(err)).To(Equal(404))
	o.Name, o.App, o.Token = "", nil, "wrong-token"
	_, err = connect(t, o).GetBranch(ctx, "main")
	g.Expect(statusOf(err)).To(Equal(401))
	g.Expect(err.Error()).NotTo(ContainSubstring(o.Token))
}

func TestErrorsAreReportedAfterOneRequest(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	for _, provider := range []forge.Provider{forge.GitHub, forge.GitLab, forge.Gitea} {
		for name, c := range map[string]struct {
			header http.Header
			body   string
			want   forge.Error
		}{
			"a repeated token": {nil, `{"message": "bad\ntoken s3cret"}`, forge.Error{Status: 401, Message: "bad token REDACTED"}},
			"a missing scope":  {nil, `{"error_description": "needs api"}`, forge.Error{Status: 403, Message: "needs api"}},
			"a rate limit":     {http.Header{"Retry-After": {"90"}}, "", forge.Error{Status: 429, IsRateLimit: true, RetryAfter: 90 * time.Second}},
			"an exhausted quota": {
				http.Header{"X-Ratelimit-Remaining": {"0"}, "X-Ratelimit-Reset": {"1800000060"}},
				"",
				forge.Error{Status: 403, IsRateLimit: true, RetryAfter: time.Minute},
			},
			"a list of causes": {
				nil,
				`{"message": "Validation Failed", "errors": [{"message": "no commits, s3cret"}, {"field": "base", "code": "invalid"}, "locked"]}`,
				forge.Error{Status: 422, Message: "Validation Failed: no commits, REDACTED: base invalid: locked"},
			},
			"faults by field": {
				nil,
				`{"message": {"title": ["is too long", "is odd"], "base": ["is missing"]}}`,
				forge.Error{Status: 400, Message: "base is missing, title is too long, is odd"},
			},
			"a proxy's page": {nil, "<html>", forge.Error{Status: 500}},
		} {
			t.Run(fmt.Sprint(provider, " ", name), func(t *testing.T) {
				s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
					for key, values := range c.header {
						w.Header().Set(key, values[0])
					}
					http.Error(w, c.body, c.want.Status)
				}))
				defer s.Close()
				var statuses []int
				_, err := connect(t, forge.Options{
					Provider: provider, Host: s.URL, Token: "s3cret", Clock: clocktesting.NewFakePassiveClock(now),
					Observe: func(_ string, status int) { statuses = append(statuses, status) },
				}).CreatePullRequest(t.Context(), forge.NewPullRequest{Base: "main", Branch: "new", Title: "Title", Body: "Body"})
				g, got := NewWithT(t), (*forge.Error)(nil)
				g.Expect(errors.As(err, &got)).To(BeTrue(), "%v", err)
				c.want.IsWrite = true
				g.Expect(*got).To(Equal(c.want))
				g.Expect(statuses).To(Equal([]int{c.want.Status}))
			})
		}
	}
}

func TestAPIURL(t *testing.T) {
	for input, want := range map[string]string{
		"github ":                                "https://api.github.com/",
		"github https://GitHub.com:443/":         "https://api.github.com/",
		"github https://acme.ghe.com":            "https://api.acme.ghe.com/",
		"github https://git.example.com/api/v3/": "https://git.example.com/api/v3/",
		"gitlab ":                                "https://gitlab.com/api/v4/",
		"gitlab https://example.com/gitlab":      "https://example.com/gitlab/api/v4/",
		"gitea http://git.example.com:3000/":     "http://git.example.com:3000/api/v1/",
	} {
		provider, host, _ := strings.Cut(input, " ")
		NewWithT(t).Expect(forge.APIURL(forge.Provider(provider), host)).To(HaveField("String()", want), input)
	}
}

func TestInvalidOptionsAreNamed(t *testing.T) {
	for field, all := range map[string][]forge.Options{
		"host":     {{Provider: forge.Gitea}, {Provider: forge.GitHub, Host: "https://me:s3cret@example.com"}},
		"owner":    {{Provider: forge.GitHub, Owner: "a/b"}, {Provider: forge.GitLab, Owner: "a/.."}},
		"repo":     {{Provider: forge.GitHub, Owner: "a", Name: "a/b"}, {Provider: forge.GitLab, Owner: "a/b", Name: ""}},
		"provider": {{Provider: "svn"}, {Provider: forge.GitLab, Owner: "a", Name: "b", App: &forge.App{}}},
	} {
		for _, o := range all {
			_, err := forge.New(o)
			NewWithT(t).Expect(err).To(MatchError(And(HavePrefix(field), Not(ContainSubstring("s3cret")))))
		}
	}
}
