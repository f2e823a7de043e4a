// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// StartGitLab starts a fake GitLab server whose branch "main" has the given files.
func StartGitLab(t Cleaner, files map[string]string) *Server {
	return start(t, files, func(s *Server) http.Handler {
		g, mux := gitLab{s}, http.NewServeMux()
		for pattern, handle := range map[string]route{
			"GET /repository/branches/{branch}": g.getBranch, "GET /repository/tree": g.listTree, "GET /repository/blobs/{id}/raw": g.getBlob,
			"POST /repository/commits": g.createCommit, "GET /merge_requests": g.listMergeRequests, "POST /merge_requests": g.createMergeRequest,
			"GET ":                         g.getProject,
			"GET /merge_requests/{number}": g.editMergeRequest, "PUT /merge_requests/{number}": g.editMergeRequest,
			"GET /members/all/{user}":                g.getMember,
			"GET /merge_requests/{number}/diffs":     g.listDiffs,
			"GET /merge_requests/{number}/notes":     g.listNotes,
			"GET /merge_requests/{number}/reviewers": g.listReviewers,
			"PUT /merge_requests/{number}/merge":     g.acceptMergeRequest,
			"GET /repository/commits/{id}":           g.getMergedResult,
			"POST /merge_requests/{number}/notes":    func(r *http.Request, _ http.Header) (int, any) { return g.addComment(r, http.StatusBadRequest) },
		} {
			mux.Handle(strings.Replace(pattern, " ", " /api/v4/projects/{project}", 1), route(func(r *http.Request, h http.Header) (int, any) {
				if r.Header.Get("Private-Token") != Token && r.Header.Get("Authorization") != "Bearer "+Token {
					return http.StatusUnauthorized, "401 Unauthorized"
				} else if r.PathValue("project") != Owner+"/"+Name {
					return http.StatusNotFound, "404 Project Not Found"
				}
				if status, body := g.refuse(r); status != 0 {
					return status, body
				}
				return handle(r, h)
			}))
		}
		mux.Handle("GET /api/v4/user", route(serveUser))
		return mux
	})
}

// gitLabDraft matches the title of a draft. GitLab has no parameter for drafts, and does not accept "WIP:".
var gitLabDraft = regexp.MustCompile(`(?i)^(draft:|\[draft\]|\(draft\))`)

type gitLab struct{ *Server }

func serveUser(r *http.Request, _ http.Header) (int, any) {
	if r.Header.Get("Authorization") != "Bearer "+Token {
		return http.StatusUnauthorized, "401 Unauthorized"
	}
	return http.StatusOK, object{"id": 1}
}

func (g gitLab) getProject(*http.Request, http.Header) (int, any) {
	level := 30
	if g.restriction == ReadOnly {
		level = 20
	}
	squash := "default_off"
	if !g.rules.allows("merge") {
		squash = "always"
	}
	return http.StatusOK, object{
		"merge_trains_enabled": g.rules.HasQueue, "merge_pipelines_enabled": g.rules.HasQueue || g.TestsMergedResults, "squash_option": squash,
		"default_branch": "main", "archived": g.restriction == Archived, "visibility": g.visibility,
		"permissions": object{"project_access": object{"access_level": level}, "group_access": nil},
	}
}

func (g gitLab) getBranch(r *http.Request, _ http.Header) (int, any) {
	if id := g.branches[r.PathValue("branch")]; id != "" {
		return http.StatusOK, object{"commit": object{"id": id, "message": g.commits[id].message}}
	}
	return http.StatusNotFound, "404 Branch Not Found"
}

// listTree ignores page numbers, which GitLab documents as unsupported for trees.
func (g gitLab) listTree(r *http.Request, header http.Header) (int, any) {
	query := r.URL.Query()
	entries := g.list(g.commits[query.Get("ref")].tree, query.Get("path"), query.Get("recursive") == "true")
	if len(entries) == 0 {
		return http.StatusNotFound, "404 invalid revision or path Not Found"
	}
	size, _ := strconv.Atoi(cmp.Or(query.Get("per_page"), "20"))
	if query.Get("pagination") == "keyset" {
		entries = entries[1+slices.IndexFunc(entries, func(e entry) bool { return hash(e.path) == query.Get("page_token") }):]
	}
	size = min(size, 100, len(entries))
	if query.Get("pagination") == "keyset" && size < len(entries) {
		query.Set("page_token", hash(entries[size-1].path))
		header.Set("Link", fmt.Sprintf(`<%s%s?%s>; rel="next"`, g.URL, r.URL.EscapedPath(), query.Encode()))
	}
	list := []object{}
	for _, e := range entries[:size] {
		list = append(list, object{"path": path.Join(query.Get("path"), e.path), "mode": e.mode, "type": e.kind, "id": e.id})
	}
	return http.StatusOK, list
}

func (g gitLab) getBlob(r *http.Request, _ http.Header) (int, any) {
	if content, exists := g.blobs[r.PathValue("id")]; exists {
		return http.StatusOK, content
	}
	return http.StatusNotFound, "404 Blob Not Found"
}

func (g gitLab) createCommit(r *http.Request, _ http.Header) (int, any) {
	in, files := decode[struct {
		Branch  string
		Start   string `json:"start_sha"`
		Message string `json:"commit_message"`
		Name    string `json:"author_name"`
		Email   string `json:"author_email"`
		Actions []struct {
			Content, Encoding string
			Path              string `json:"file_path"`
		}
	}](r), map[string]string{}
	if g.isProtected(in.Branch) {
		return http.StatusForbidden, "403 Forbidden - You are not allowed to push into this branch"
	} else if g.branches[in.Branch] != "" || g.commits[in.Start].tree == "" {
		return http.StatusBadRequest, "The branch exists, or the start is not valid"
	}
	for _, a := range in.Actions {
		if files[a.Path] = a.Content; a.Encoding == "base64" {
			content, _ := base64.StdEncoding.DecodeString(a.Content)
			files[a.Path] = string(content)
		}
	}
	g.branches[in.Branch] = g.addCommit(in.Start, in.Message, g.addTree(g.commits[in.Start].tree, files))
	g.setAuthor(g.branches[in.Branch], in.Name, in.Email)
	return http.StatusCreated, object{"id": g.branches[in.Branch]}
}

// listMergeRequests includes merge requests from forks.
func (g gitLab) listMergeRequests(r *http.Request, _ http.Header) (int, any) {
	query, list := r.URL.Query(), []object{}
	for _, p := range slices.Backward(g.pulls) {
		if query.Get("state") == "opened" && p.State != "open" {
			continue
		}
		if p.Branch == cmp.Or(query.Get("source_branch"), p.Branch) && p.Base == cmp.Or(query.Get("target_branch"), p.Base) {
			list = append(list, g.format(p))
		}
	}
	return http.StatusOK, selectPage(r, list, 20)
}

func (g gitLab) createMergeRequest(r *http.Request, _ http.Header) (int, any) {
	in := decode[object](r)
	if g.missesBranch(fmt.Sprint(in["source_branch"])) {
		return http.StatusBadRequest, object{"message": object{"source_branch": []string{"does not exist"}}}
	}
	p := g.open(fmt.Sprint(in["target_branch"]), fmt.Sprint(in["source_branch"]), fmt.Sprint(in["title"]), fmt.Sprint(in["description"]))
	if p == nil {
		return http.StatusConflict, object{"message": []string{"Another open merge request already exists for this source branch"}}
	}
	return http.StatusCreated, g.format(p)
}

func (g gitLab) editMergeRequest(r *http.Request, _ http.Header) (int, any) {
	p, in := g.pull(r), decode[map[string]string](r)
	switch {
	case p == nil:
		return http.StatusNotFound, "404 Not found"
	case len(in["description"]) > 1<<20:
		return http.StatusBadRequest, object{"message": object{"description": []string{"is too long"}}}
	case p.State != "merged":
		p.State = cmp.Or(map[string]string{"close": "closed", "reopen": "open"}[in["state_event"]], p.State)
	}
	p.Body = cmp.Or(in["description"], p.Body)
	if labels := in["add_labels"]; labels != "" {
		p.Labels = append(p.Labels, strings.Split(labels, ",")...)
	}
	if r.Method != http.MethodGet {
		g.touch(p)
	}

	// Lists omit the pipeline and the user.
	out := g.format(p)
	o, _ := g.findObstacle(p)
	out["head_pipeline"], out["user"] = g.formatPipeline(p), object{"can_merge": !g.rules.DeniesMerge}
	out["detailed_merge_status"] = cmp.Or(o.gitLabStatus, "mergeable")
	return http.StatusOK, out
}

// listNotes starts with the newest note, and includes system notes.
func (g gitLab) listNotes(r *http.Request, _ http.Header) (int, any) {
	p, list := g.pull(r), []object{}
	if p == nil {
		return http.StatusNotFound, "404 Not found"
	}
	for _, text := range slices.Backward(p.Comments) {
		list = append(list, object{"body": text})
	}
	return http.StatusOK, selectPage(r, append(list, object{"body": "added 1 commit", "system": true}), 20)
}

func (g gitLab) format(p *PullRequest) object {
	out := object{
		"id": 9000 + p.Number, "iid": p.Number, "title": p.Title, "description": strings.TrimSpace(p.Body), "sha": p.Commit,
		"state": strings.Replace(p.State, "open", "opened", 1), "source_project_id": 1, "target_project_id": 1,
		"source_branch": p.Branch, "target_branch": p.Base, "draft": gitLabDraft.MatchString(p.Title), "updated_at": p.updateTime(),
		"author":  object{"id": p.Author.id(), "username": logins[p.Author]},
		"web_url": fmt.Sprintf("%s/%s/%s/-/merge_requests/%d", g.URL, Owner, Name, p.Number),
	}
	if p.isFork {
		out["source_project_id"] = 2
	}
	return out
}
