// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/golang-jwt/jwt/v5"
)

// StartGitHub starts a fake GitHub Enterprise Server whose branch "main" has the given files.
func StartGitHub(t Cleaner, files map[string]string) *Server {
	return start(t, files, func(s *Server) http.Handler {
		g, mux := gitHub{s}, http.NewServeMux()
		const repository = " /api/v3/repos/" + Owner + "/" + Name
		for pattern, handle := range map[string]func(*http.Request) (int, any){
			"GET /git/ref/heads/{branch...}": g.getRef, "POST /git/refs": g.createRef, "GET /git/blobs/{id}": g.getBlob,
			"GET ": g.getRepository, "GET /git/commits/{id}": g.getCommit, "POST /git/commits": g.createCommit,
			"GET /git/trees/{id}": g.getTree, "POST /git/trees": g.createTree,
			"GET /pulls": g.listPulls, "POST /pulls": g.createPull, "GET /pulls/{number}": g.editPull, "PATCH /pulls/{number}": g.editPull,
			"GET /commits/{id}/status": g.getStatus, "GET /commits/{id}/check-runs": g.listCheckRuns, "GET /actions/runs": g.listWorkflowRuns,
			"GET /pulls/{number}/files": g.listFiles, "POST /issues/{number}/labels": g.addLabels, "GET /issues/{number}/comments": g.listComments,
			"GET /pulls/{number}/reviews":           g.listReviews,
			"POST /issues/{number}/comments":        func(r *http.Request) (int, any) { return g.addComment(r, http.StatusUnprocessableEntity) },
			"GET /collaborators/{login}/permission": g.getPermission,
			"PUT /pulls/{number}/merge":             g.mergePull, "GET /rules/branches/{branch...}": g.listRules, "GET /branches/{branch}": g.getBranch,
		} {
			mux.Handle(strings.Replace(pattern, " ", repository, 1), g.authorize(handle))
		}
		mux.Handle("GET"+repository+"/installation", route(g.serveApp))
		mux.Handle("POST /api/v3/app/installations/7/access_tokens", route(g.serveApp))
		mux.Handle("POST "+graphQLPath, g.authorize(g.queryMergeState))
		mux.Handle("GET /api/v3/app", route(g.serveApp))
		mux.Handle("GET /api/v3/user", g.authorize(func(*http.Request) (int, any) { return http.StatusOK, object{"id": 1} }))
		mux.Handle("GET /api/v3/installation/repositories", g.authorize(listInstalled))
		mux.Handle("/", route(func(*http.Request, http.Header) (int, any) { return http.StatusNotFound, "Not Found" }))
		return record(mux)
	})
}

func (g gitHub) authorize(handle func(*http.Request) (int, any)) route {
	return func(r *http.Request, header http.Header) (int, any) {
		token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		switch {
		case token == ClassicToken && g.restriction == LacksScope:
			header.Set("X-OAuth-Scopes", "read:org, repo:status")
		case token == ClassicToken:
			header.Set("X-OAuth-Scopes", "read:org, repo")
		case !slices.Contains([]string{Token, FineGrainedToken, InstallationToken}, token):
			return http.StatusUnauthorized, "Bad credentials"
		}
		if status, body := g.refuse(r); status != 0 {
			return status, body
		}
		return handle(r)
	}
}

// getRepository has the permissions of a user, so an App has none.
func (g gitHub) getRepository(r *http.Request) (int, any) {
	canPush := g.restriction != ReadOnly && r.Header.Get("Authorization") != "Bearer "+InstallationToken
	return http.StatusOK, object{
		"default_branch": "main", "archived": g.restriction == Archived, "permissions": object{"push": canPush},
		"private": g.isPrivate(), "visibility": g.visibility,
	}
}

func listInstalled(*http.Request) (int, any) {
	return http.StatusOK, object{"total_count": 1, "repositories": []object{{"name": Name}}}
}

const notAccessible = "Resource not accessible by personal access token"

type gitHub struct{ *Server }

func (g gitHub) serveApp(r *http.Request, _ http.Header) (int, any) {
	var claims jwt.RegisteredClaims
	_, err := jwt.ParseWithClaims(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), &claims,
		func(*jwt.Token) (any, error) { return g.AppKey, nil },
		jwt.WithValidMethods([]string{"RS256"}), jwt.WithIssuer(AppID), jwt.WithIssuedAt(), jwt.WithExpirationRequired())
	if err != nil || time.Until(claims.ExpiresAt.Time) > 10*time.Minute {
		return http.StatusUnauthorized, "A JSON web token could not be decoded"
	} else if r.Method == http.MethodGet {
		return http.StatusOK, object{"id": 7}
	}
	switch g.restriction {
	case Moved:
		return http.StatusUnprocessableEntity, "There is at least one repository that does not exist or is not accessible to the parent installation."
	case LacksContents:
		return http.StatusUnprocessableEntity, "The permissions requested are not granted to this installation."
	}
	// GitHub would also accept a request for more, but a client must not ask for it.
	if got := fmt.Sprint(decode[object](r)); got != "map[permissions:map[contents:write pull_requests:write] repositories:["+Name+"]]" {
		return http.StatusUnprocessableEntity, "Unexpected scope: " + got
	}
	return http.StatusCreated, object{"token": InstallationToken}
}

func (g gitHub) getRef(r *http.Request) (int, any) {
	if id := g.branches[r.PathValue("branch")]; id != "" && !g.missesBranch(r.PathValue("branch")) {
		return http.StatusOK, object{"object": object{"sha": id}}
	}
	return http.StatusNotFound, "Not Found"
}

func (g gitHub) createRef(r *http.Request) (int, any) {
	in := decode[struct{ Ref, SHA string }](r)
	branch, isBranch := strings.CutPrefix(in.Ref, "refs/heads/")
	if !isBranch || g.isProtected(branch) || g.branches[branch] != "" || g.commits[in.SHA].tree == "" {
		return http.StatusUnprocessableEntity, "Reference update failed"
	}
	g.branches[branch] = in.SHA
	return http.StatusCreated, object{"ref": in.Ref}
}

func (g gitHub) getBlob(r *http.Request) (int, any) {
	content, exists := g.blobs[r.PathValue("id")]
	if !exists {
		return http.StatusNotFound, "Not Found"
	} else if !strings.Contains(r.Header.Get("Accept"), "raw") {
		return http.StatusOK, object{"encoding": "base64", "content": []byte(content)}
	}
	return http.StatusOK, content
}

func (g gitHub) getCommit(r *http.Request) (int, any) {
	if c, exists := g.commits[r.PathValue("id")]; exists {
		return http.StatusOK, object{"sha": r.PathValue("id"), "message": c.message, "tree": object{"sha": c.tree}}
	}
	return http.StatusNotFound, "Not Found"
}

func (g gitHub) createCommit(r *http.Request) (int, any) {
	in := decode[struct {
		Message, Tree string
		Parents       []string
		Author        struct{ Name, Email string }
	}](r)
	if g.trees[in.Tree] == nil || len(in.Parents) != 1 {
		return http.StatusUnprocessableEntity, "Validation Failed"
	}
	id := g.addCommit(in.Parents[0], in.Message, in.Tree)
	g.setAuthor(id, in.Author.Name, in.Author.Email)
	return http.StatusCreated, object{"sha": id}
}

func (g gitHub) getTree(r *http.Request) (int, any) {
	var entries []object
	// Any value of "recursive" enables it, even "false".
	for _, e := range g.list(cmp.Or(g.commits[r.PathValue("id")].tree, r.PathValue("id")), "", r.URL.Query().Has("recursive")) {
		entries = append(entries, object{"path": e.path, "mode": e.mode, "type": e.kind, "sha": e.id})
	}
	return http.StatusOK, object{"tree": entries, "truncated": false}
}

// createTree omits all other files if the request has no base tree.
func (g gitHub) createTree(r *http.Request) (int, any) {
	in, files := decode[struct {
		Base string `json:"base_tree"`
		Tree []struct{ Path, Content string }
	}](r), map[string]string{}
	for _, e := range in.Tree {
		files[e.Path] = e.Content
	}
	return http.StatusCreated, object{"sha": g.addTree(in.Base, files)}
}

func (g gitHub) listPulls(r *http.Request) (int, any) {
	query, list := r.URL.Query(), []object{}
	owner, branch, hasOwner := strings.Cut(query.Get("head"), ":") // without an owner, the filter is ignored
	for _, p := range slices.Backward(g.pulls) {
		hasState := query.Get("state") == "all" || (p.State == "open") == (query.Get("state") != "closed")
		if hasState && p.Base == cmp.Or(query.Get("base"), p.Base) &&
			(!hasOwner || owner == Owner && branch == p.Branch && !p.isFork) {
			list = append(list, g.format(p))
		}
	}
	return http.StatusOK, selectPage(r, list, 30)
}

func (g gitHub) createPull(r *http.Request) (int, any) {
	in := decode[struct {
		Base, Head, Title, Body string
		Draft                   bool
	}](r)
	if in.Draft && g.RefusesDrafts {
		return http.StatusUnprocessableEntity, "Draft pull requests are not supported in this repository."
	}
	if p := g.open(in.Base, in.Head, in.Title, in.Body); p != nil {
		p.IsDraft = in.Draft
		return http.StatusCreated, g.format(p)
	}
	return http.StatusUnprocessableEntity, "Validation Failed"
}

func (g gitHub) editPull(r *http.Request) (int, any) {
	p, in := g.pull(r), decode[struct{ State, Body string }](r)
	if p == nil {
		return http.StatusNotFound, "Not Found"
	} else if in.State != "" && (p.State == "merged" || g.branches[p.Branch] == "") {
		return http.StatusUnprocessableEntity, "Validation Failed"
	}
	if utf8.RuneCountInString(in.Body) > 65536 {
		return http.StatusUnprocessableEntity, "Validation Failed"
	}
	if isReopened := in.State == "open" && p.State == "closed"; isReopened && g.branches[p.Branch] != p.Commit {
		return http.StatusUnprocessableEntity, object{"message": "Validation Failed", "errors": []object{{
			"resource": "PullRequest", "code": "custom", "field": "state",
			"message": "state cannot be changed. The " + p.Branch + " branch was force-pushed or recreated.",
		}}}
	}
	p.State, p.Body = cmp.Or(in.State, p.State), cmp.Or(in.Body, p.Body)
	if r.Method != http.MethodGet {
		g.touch(p)
	}
	out := g.format(p)
	out["mergeable_state"] = "clean" // lists omit it
	return http.StatusOK, out
}

func (g gitHub) addLabels(r *http.Request) (int, any) {
	p := g.pull(r)
	if p == nil {
		return http.StatusNotFound, "Not Found"
	}
	p.Labels = append(p.Labels, decode[struct{ Labels []string }](r).Labels...)
	g.touch(p)
	return http.StatusOK, []object{}
}

// listComments starts with the oldest comment.
func (g gitHub) listComments(r *http.Request) (int, any) {
	p, list := g.pull(r), []object{}
	if p == nil {
		return http.StatusNotFound, "Not Found"
	}
	for _, text := range p.Comments {
		list = append(list, object{"body": text})
	}
	return http.StatusOK, selectPage(r, list, 30)
}

func (g gitHub) format(p *PullRequest) object {
	repository := 1
	if p.isFork {
		repository = 2
	}
	out := object{
		"number": p.Number, "title": p.Title, "body": p.Body, "state": p.State, "draft": p.IsDraft, "updated_at": p.updateTime(),
		"user":     p.Author.formatForGitHub(),
		"head":     object{"sha": p.Commit, "ref": p.Branch, "repo": object{"id": repository}},
		"base":     object{"ref": p.Base, "repo": object{"id": 1, "private": g.isPrivate()}},
		"html_url": fmt.Sprintf("%s/%s/%s/pull/%d", g.URL, Owner, Name, p.Number),
	}
	if p.State == "merged" {
		out["state"], out["merged_at"] = "closed", "2026-01-01T00:00:00Z"
	}
	return out
}
