// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"context"
	"crypto/rsa"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/go-github/v94/github"
)

var gitHubServer = Server{
	ChecksAccess: "A fine-grained token needs read access to Actions and Commit statuses, and a GitHub App to Checks and Commit statuses.",
	publicHost:   "github.com", defaultURL: "https://github.com", apiPath: "/api/v3", acceptsApp: true,
	hasAPIHost: func(host string) bool { return host == "github.com" || strings.HasSuffix(host, ".ghe.com") },
	connect:    newGitHub, checkCredentials: checkGitHubCredentials, advise: adviseOnGitHub,
}

// These prefixes start a classic and a fine-grained personal access token, and the token of an App's installation.
const classicPrefix, fineGrainedPrefix, installationPrefix = "ghp_", "github_pat_", "ghs_"

func adviseOnGitHub(f failure) string {
	isForbidden, isInvalid := f.Status == http.StatusForbidden, f.Status == http.StatusUnprocessableEntity
	lacksPermission := isForbidden && f.mentions("resource not accessible") && !f.writesTo("/labels") // labels follow other writes
	switch {
	case isForbidden && f.mentions("saml"):
		return "Authorize the credentials in Secret " + f.options.Secret + " for the organization's single sign-on."
	case isForbidden && f.mentions("archived"):
		return remedyArchived
	case lacksPermission, f.writesTo("/access_tokens") && f.mentions("permissions"):
		return "Give the credentials in Secret " + f.options.Secret + " write access to Contents and Pull requests."
	case isInvalid && f.writesTo("/access_tokens"):
		return RemedyMoved
	case f.Status == http.StatusNotFound && strings.HasSuffix(f.path, "/"+f.options.Name+"/installation"):
		return "Install the GitHub App on " + f.options.Owner + "/" + f.options.Name + ", or correct that name."
	case f.Status == http.StatusNotFound && f.IsWrite && f.options.App == nil: // a read always comes first
		return adviseWriteAccess(f.options) + " A classic token also needs the scope repo."
	case f.mentions("verified signatures") && f.options.App == nil:
		return "Store a GitHub App in Secret " + f.options.Secret + ", because Candor's commits are unsigned if it uses a user's token."
	case f.writesTo("/git/refs") && f.mentions("commit message"):
		return remedyMessage
	case f.writesTo("/git/refs") && f.mentions("branch name", "creations being restricted", "reference update failed"):
		return remedyBranch
	default:
		return ""
	}
}

func checkGitHubCredentials(ctx context.Context, t *transport) (err error) {
	resource := "user"
	switch {
	case t.options.App != nil:
		resource = "app"
		if t.token, err = t.options.App.sign(t.options.Clock.Now()); err != nil {
			return err
		}
	case strings.HasPrefix(t.token, installationPrefix): // it has no user
		resource = "installation/repositories?per_page=1"
	}
	header, err := t.get(ctx, resource)
	if err != nil {
		return err
	}
	return checkScopes(t.options, header)
}

// checkScopes returns a *DeniedError if a response shows that a classic token can write to no repository.
func checkScopes(o Options, header http.Header) error {
	listed := header.Values("X-OAuth-Scopes")
	if len(listed) == 0 || !strings.HasPrefix(o.Token, classicPrefix) {
		return nil
	}
	scopes := strings.Fields(strings.ReplaceAll(listed[0], ",", " "))
	if slices.Contains(scopes, "repo") || slices.Contains(scopes, "public_repo") {
		return nil
	}
	return &DeniedError{Cause: "the token lacks the scope repo", Remedy: "Add that scope to the token in Secret " + o.Secret + "."}
}

// appTokenReuse is how long an App's token is given to new clients. The token is valid for an hour.
const appTokenReuse = 50 * time.Minute

// App holds the credentials of a GitHub App.
type App struct {
	id  string
	key *rsa.PrivateKey
}

// NewApp parses an App's private key. The ID is the App ID or the client ID.
func NewApp(id, privateKey string) (*App, error) {
	key, err := jwt.ParseRSAPrivateKeyFromPEM([]byte(privateKey))
	if err != nil {
		return nil, errors.New("the private key is not an RSA key in PEM format")
	}
	return &App{id: id, key: key}, nil
}

// sign returns the token with which the App itself logs in.
func (a *App) sign(now time.Time) (string, error) {
	signed, err := jwt.NewWithClaims(jwt.SigningMethodRS256, jwt.RegisteredClaims{
		// GitHub rejects times in the future and lifetimes over 10 minutes, so leave room for clock skew.
		Issuer: a.id, IssuedAt: jwt.NewNumericDate(now.Add(-time.Minute)), ExpiresAt: jwt.NewNumericDate(now.Add(5 * time.Minute)),
	}).SignedString(a.key)
	if err != nil {
		return "", fmt.Errorf("signing with the GitHub App's key: %w", err)
	}
	return signed, nil
}

type gitHub struct {
	Options
	client    *github.Client
	transport *transport
}

func newGitHub(t *transport) (Repository, error) {
	g := &gitHub{Options: t.options, transport: t}
	var err error
	g.client, err = github.NewClient(
		github.WithTransport(t), github.WithTimeout(requestTimeout),
		github.WithURLs(new(t.api.String()), nil), github.WithDisableRateLimitCheck())
	return g, err
}

// logIn exchanges an App's key for a token that is limited to this repository. A client does not renew its token.
func (g *gitHub) logIn(ctx context.Context) error {
	if g.App == nil || g.transport.token != "" {
		return nil
	}
	if g.AppTokens != nil && !g.RenewsAppToken {
		if token, isCached := g.AppTokens.Get(g.transport.tokenKey()); isCached {
			g.transport.token = token.(string)
			return nil
		}
	}
	signed, err := g.App.sign(g.Clock.Now())
	if err != nil {
		return err
	}
	var token *github.InstallationToken
	g.transport.token = signed
	defer func() { g.transport.token = token.GetToken() }()
	installation, _, err := g.client.Apps.GetRepositoryInstallation(ctx, g.Owner, g.Name)
	if err != nil {
		return err
	}
	permissions := &github.InstallationPermissions{Contents: new("write"), PullRequests: new("write")}
	// GitHub refuses the token if the request has a permission that the App lacks.
	if installation.GetPermissions().GetChecks() != "" {
		permissions.Checks = new("read")
	}
	if installation.GetPermissions().GetStatuses() != "" {
		permissions.Statuses = new("read")
	}
	token, _, err = g.client.Apps.CreateInstallationToken(ctx, installation.GetID(), github.CreateInstallationTokenRequest{
		Repositories: []string{g.Name}, Permissions: permissions,
	})
	if err == nil && g.AppTokens != nil {
		g.AppTokens.Add(g.transport.tokenKey(), token.GetToken(), appTokenReuse)
	}
	return err
}

func (g *gitHub) CheckAccess(ctx context.Context) (bool, error) {
	if err := g.logIn(ctx); err != nil {
		return false, err
	}
	repository, response, err := g.client.Repositories.Get(ctx, g.Owner, g.Name)
	if _, err := required(repository.GetDefaultBranch(), err); err != nil {
		return false, err
	}
	hasUser := g.App == nil && !strings.HasPrefix(g.Token, installationPrefix) // the permissions in the response are a user's
	switch permissions := repository.Permissions; {
	case repository.GetArchived():
		return false, archived(g.Options)
	case hasUser && permissions != nil && !permissions.GetPush():
		return false, readOnly(g.Options)
	default:
		return isPrivateOnGitHub(repository), checkScopes(g.Options, response.Header)
	}
}

func (g *gitHub) GetDefaultBranch(ctx context.Context) (string, error) {
	if err := g.logIn(ctx); err != nil {
		return "", err
	}
	repository, _, err := g.client.Repositories.Get(ctx, g.Owner, g.Name)
	return required(repository.GetDefaultBranch(), err)
}

func (g *gitHub) IsPrivate(ctx context.Context) (bool, error) {
	if err := g.logIn(ctx); err != nil {
		return false, err
	}
	repository, _, err := g.client.Repositories.Get(ctx, g.Owner, g.Name)
	return isPrivateOnGitHub(repository), err
}

func isPrivateOnGitHub(r *github.Repository) bool {
	return r.GetPrivate() || r.GetVisibility() == "internal"
}

func (g *gitHub) GetHead(ctx context.Context, branch string) (string, error) {
	if err := g.logIn(ctx); err != nil {
		return "", err
	}
	ref, _, err := g.client.Git.GetRef(ctx, g.Owner, g.Name, "heads/"+branch)
	return required(ref.GetObject().GetSHA(), err)
}

func (g *gitHub) GetBranch(ctx context.Context, name string) (Commit, error) {
	head, err := g.GetHead(ctx, name)
	if err != nil {
		return Commit{}, err
	}
	commit, _, err := g.client.Git.GetCommit(ctx, g.Owner, g.Name, head)
	return Commit{ID: commit.GetSHA(), Message: commit.GetMessage()}, err
}

func (g *gitHub) ListDirectory(ctx context.Context, _ string, directory File) ([]File, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	tree, _, err := g.client.Git.GetTree(ctx, g.Owner, g.Name, directory.ID, false)
	if err != nil {
		return nil, err
	}
	if tree.GetTruncated() || len(tree.Entries) > maxEntries {
		return nil, ErrTooManyFiles
	}
	var files []File
	for _, e := range tree.Entries {
		files = append(files, File{Path: path.Join(directory.Path, e.GetPath()), ID: e.GetSHA(), Mode: e.GetMode()})
	}
	return files, nil
}

func (g *gitHub) ReadFile(ctx context.Context, file File) ([]byte, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	content, _, err := g.client.Git.GetBlobRaw(ctx, g.Owner, g.Name, file.ID)
	return content, err
}

func (g *gitHub) CreateBranch(ctx context.Context, c Change) (string, error) {
	if err := g.logIn(ctx); err != nil {
		return "", err
	}
	parent, _, err := g.client.Git.GetCommit(ctx, g.Owner, g.Name, c.BaseCommit)
	if err != nil {
		return "", err
	}
	var entries []*github.TreeEntry
	for _, f := range c.Files {
		entries = append(entries, &github.TreeEntry{Path: &f.Path, Mode: &f.Mode, Type: new("blob"), Content: new(string(f.Content))})
	}
	tree, _, err := g.client.Git.CreateTree(ctx, g.Owner, g.Name, parent.GetTree().GetSHA(), entries)
	if err != nil {
		return "", err
	}
	// GitHub signs an App's commit only if it has no author or committer.
	var author *github.CommitAuthor
	if c.Author != nil && g.App == nil {
		author = &github.CommitAuthor{Name: &c.Author.Name, Email: &c.Author.Email}
	}
	commit, _, err := g.client.Git.CreateCommit(ctx, g.Owner, g.Name, github.Commit{
		Author: author, Message: &c.Message, Tree: &github.Tree{SHA: tree.SHA}, Parents: []*github.Commit{{SHA: &c.BaseCommit}},
	}, nil)
	if err != nil {
		return "", err
	}
	_, _, err = g.client.Git.CreateRef(ctx, g.Owner, g.Name, github.CreateRef{Ref: "refs/heads/" + c.Branch, SHA: commit.GetSHA()})
	return commit.GetSHA(), err
}

func (g *gitHub) FindPullRequest(ctx context.Context, base, branch string) (*PullRequest, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	// GitHub ignores the head filter unless it includes the owner.
	filter := &github.PullRequestListOptions{State: "all", Base: base, Head: g.Owner + ":" + branch}
	list, _, err := g.client.PullRequests.List(ctx, g.Owner, g.Name, filter)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	return fromGitHub(list[0], nil, nil)
}

func (g *gitHub) GetPullRequest(ctx context.Context, number int64) (*PullRequest, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	return fromGitHub(g.client.PullRequests.Get(ctx, g.Owner, g.Name, int(number)))
}

func (g *gitHub) CreatePullRequest(ctx context.Context, p NewPullRequest) (*PullRequest, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	pull, err := fromGitHub(g.client.PullRequests.Create(ctx, g.Owner, g.Name,
		github.CreatePullRequest{Base: p.Base, Head: p.Branch, Title: &p.Title, Body: &p.Body, Draft: &p.IsDraft}))
	// Drafts depend on the owner's plan, and this response has no error code.
	if IsUnprocessable(err) && strings.Contains(err.Error(), "Draft pull requests are not supported") {
		return nil, fmt.Errorf("%w: %w", ErrNoDrafts, err)
	}
	return pull, err
}

// maxGitHubBody is the length of the longest description, in characters. Dependabot's release notes can use all of it.
const maxGitHubBody = 65536

func (g *gitHub) UpdatePullRequest(ctx context.Context, number int64, state State, body string) (*PullRequest, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	if characters := []rune(body); len(characters) > maxGitHubBody {
		body = string(characters[:maxGitHubBody])
	}

	update := &github.PullRequest{Body: &body}
	if state != Merged {
		update.State = new(strings.ToLower(string(state)))
	}
	return fromGitHub(g.client.PullRequests.Edit(ctx, g.Owner, g.Name, int(number), update))
}

func (g *gitHub) ListPullRequests(ctx context.Context, base string, state State) ([]*PullRequest, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	filter := &github.PullRequestListOptions{State: "open", Base: base}
	if state == Closed {
		filter.State, filter.Sort, filter.Direction = "closed", "updated", "desc"
	}

	return listLatest(func(number, size int) ([]*PullRequest, error) {
		filter.Page, filter.PerPage = number, size
		list, _, err := g.client.PullRequests.List(ctx, g.Owner, g.Name, filter)

		pulls := make([]*PullRequest, len(list))
		for i, p := range list {
			if p.GetHead().GetRepo().GetID() == p.GetBase().GetRepo().GetID() {
				pulls[i], _ = fromGitHub(p, nil, nil)
			}
		}
		return pulls, err
	})
}

func (g *gitHub) MayWrite(ctx context.Context, author User) (bool, error) {
	// GitHub shows no permission for an App, such as Renovate or Dependabot. One that has opened a pull request has write access to all
	// pull requests, because an administrator has installed it.
	if author.isApp || author.Login == "" {
		return author.isApp, nil
	}
	if err := g.logIn(ctx); err != nil {
		return false, err
	}

	level, _, err := g.client.Repositories.GetPermissionLevel(ctx, g.Owner, g.Name, author.Login)
	if IsNotFound(err) { // the account is gone
		return false, nil
	}
	return level.GetPermission() == "write" || level.GetPermission() == "admin", err
}

func (g *gitHub) listChanges(ctx context.Context, number int64) ([]*github.CommitFile, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}
	files, _, err := g.client.PullRequests.ListFiles(ctx, g.Owner, g.Name, int(number), &github.ListOptions{PerPage: diffPageSize})
	return files, err
}

func (g *gitHub) ListChangedFiles(ctx context.Context, number int64) ([]string, error) {
	files, err := g.listChanges(ctx, number)
	return listPaths(files, (*github.CommitFile).GetFilename), err
}

func (g *gitHub) ListChangedLines(ctx context.Context, pull *PullRequest) ([]string, error) {
	files, err := g.listChanges(ctx, pull.Number)
	if err != nil {
		return nil, err
	}

	var patches []string
	for _, file := range files {
		if file.GetStatus() != "modified" {
			return nil, nil
		}
		patches = append(patches, file.GetPatch())
	}
	return parsePatches(patches), nil
}

func (g *gitHub) GetChecks(ctx context.Context, pull *PullRequest) (Checks, error) {
	if err := g.logIn(ctx); err != nil {
		return Checks{}, err
	}
	results, err := g.listResults(ctx, pull)
	checks := summarize(results)
	checks.HasPassed = checks.HasPassed && err == nil // the unread checks may have failed
	return checks, err
}

// listResults needs two requests, because GitHub Actions reports runs, and many other services report commit statuses.
func (g *gitHub) listResults(ctx context.Context, pull *PullRequest) ([]result, error) {
	statuses, statusErr := g.listStatuses(ctx, pull.Commit)
	if IsTemporary(statusErr) {
		return nil, statusErr
	}

	listRuns := g.listCheckRuns
	if pull.isPrivate && strings.HasPrefix(g.Token, fineGrainedPrefix) { // GitHub offers such a token no permission for check runs
		listRuns = g.listWorkflowRuns
	}
	runs, err := listRuns(ctx, pull.Commit)
	return append(statuses, runs...), cmp.Or(err, statusErr)
}

func (g *gitHub) listStatuses(ctx context.Context, commit string) ([]result, error) {
	list, _, err := g.client.Repositories.GetCombinedStatus(ctx, g.Owner, g.Name, commit, &github.ListOptions{PerPage: pageSize})
	var results []result
	for _, status := range list.GetStatuses() {
		results = append(results, result{status.GetContext(), status.GetState()})
	}
	return markCutOff(results, len(list.GetStatuses()), list.GetTotalCount()), err
}

func (g *gitHub) listCheckRuns(ctx context.Context, commit string) ([]result, error) {
	filter := &github.ListCheckRunsOptions{ListOptions: github.ListOptions{PerPage: pageSize}}
	list, _, err := g.client.Checks.ListCheckRunsForRef(ctx, g.Owner, g.Name, commit, filter)
	var results []result
	for _, run := range withoutReplaced(list.GetCheckRuns(), replacesCheckRun) {
		results = append(results, result{run.GetName(), cmp.Or(run.GetConclusion(), run.GetStatus())})
	}
	return markCutOff(results, len(list.GetCheckRuns()), list.GetTotal()), err
}

func (g *gitHub) listWorkflowRuns(ctx context.Context, commit string) ([]result, error) {
	filter := &github.ListWorkflowRunsOptions{HeadSHA: commit, ExcludePullRequests: true, ListOptions: github.ListOptions{PerPage: pageSize}}
	list, _, err := g.client.Actions.ListRepositoryWorkflowRuns(ctx, g.Owner, g.Name, filter)
	var results []result
	for _, run := range withoutReplaced(list.GetWorkflowRuns(), replacesWorkflowRun) {
		results = append(results, result{run.GetName(), cmp.Or(run.GetConclusion(), run.GetStatus())})
	}
	return markCutOff(results, len(list.GetWorkflowRuns()), list.GetTotalCount()), err
}

// withoutReplaced is needed because GitHub lists each start of a workflow, such as the second one after a label was added.
func withoutReplaced[Run any](runs []Run, replaces func(later, earlier Run) bool) []Run {
	return slices.DeleteFunc(slices.Clone(runs), func(run Run) bool {
		return slices.ContainsFunc(runs, func(other Run) bool { return replaces(other, run) })
	})
}

// replacesCheckRun keeps runs that overlap, because a run does not name its workflow, and two workflows can have a job of the same name.
func replacesCheckRun(later, earlier *github.CheckRun) bool {
	isSameCheck := later.GetName() == earlier.GetName() && later.GetApp().GetID() == earlier.GetApp().GetID()
	if !isSameCheck || later.GetID() <= earlier.GetID() || later.GetConclusion() == "skipped" {
		return false
	}
	overlaps := earlier.GetCompletedAt().After(later.GetStartedAt().Time)
	return !overlaps || earlier.GetConclusion() == "cancelled"
}

func replacesWorkflowRun(later, earlier *github.WorkflowRun) bool {
	isSameCheck := later.GetWorkflowID() == earlier.GetWorkflowID() && later.GetEvent() == earlier.GetEvent()
	return isSameCheck && later.GetID() > earlier.GetID() && later.GetConclusion() != "skipped"
}

func (g *gitHub) AddLabels(ctx context.Context, number int64, labels []string) error {
	if err := g.logIn(ctx); err != nil {
		return err
	}

	// The client's own method sends a bare array, which GitHub's API description does not have.
	resource := fmt.Sprintf("repos/%s/%s/issues/%d/labels", g.Owner, g.Name, number)
	request, err := g.client.NewRequest(ctx, http.MethodPost, resource, map[string][]string{"labels": labels})
	if err != nil {
		return err
	}
	_, err = g.client.Do(request, nil)
	return err
}

func (g *gitHub) ListComments(ctx context.Context, number int64) ([]string, error) {
	if err := g.logIn(ctx); err != nil {
		return nil, err
	}

	// GitHub lists the oldest comments first, but the latest ones matter.
	const maxPages = 10
	var texts []string
	for page := 1; ; page++ {
		options := &github.IssueListCommentsOptions{ListOptions: github.ListOptions{PerPage: pageSize, Page: page}}
		comments, _, err := g.client.Issues.ListComments(ctx, g.Owner, g.Name, int(number), options)
		for _, comment := range comments {
			texts = append(texts, comment.GetBody())
		}
		if err != nil || len(comments) < pageSize || page == maxPages {
			return texts, err
		}
	}
}

func (g *gitHub) HasChangeRequest(ctx context.Context, number int64) (bool, error) {
	if err := g.logIn(ctx); err != nil {
		return false, err
	}
	list, _, err := g.client.PullRequests.ListReviews(ctx, g.Owner, g.Name, int(number), &github.ListOptions{PerPage: reviewPageSize})

	var reviews []review
	for _, r := range list {
		reviews = append(reviews, review{r.GetUser().GetID(), r.GetState() == "APPROVED", r.GetState() == "CHANGES_REQUESTED"})
	}
	return hasChangeRequest(reviews), err
}

func (g *gitHub) AddComment(ctx context.Context, number int64, text string) error {
	if err := g.logIn(ctx); err != nil {
		return err
	}
	_, _, err := g.client.Issues.CreateComment(ctx, g.Owner, g.Name, int(number), github.IssueCommentRequest{Body: text})
	return err
}

func fromGitHub(p *github.PullRequest, _ *github.Response, err error) (*PullRequest, error) {
	if err != nil {
		return nil, err
	}
	return &PullRequest{
		Number: int64(p.GetNumber()), URL: p.GetHTMLURL(), Title: p.GetTitle(), Body: p.GetBody(), Commit: p.GetHead().GetSHA(),
		Branch: p.GetHead().GetRef(), Base: p.GetBase().GetRef(), IsDraft: p.GetDraft(), MayConflict: p.GetMergeableState() == "dirty",
		State:     stateOf(p.GetState() == "closed", p.MergedAt != nil), // lists omit the "merged" field
		Author:    User{ID: p.GetUser().GetID(), Login: p.GetUser().GetLogin(), isApp: p.GetUser().GetType() == "Bot"},
		isPrivate: p.GetBase().GetRepo().GetPrivate(), UpdateTime: p.GetUpdatedAt().Time,
	}, nil
}
