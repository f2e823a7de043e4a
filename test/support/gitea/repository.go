// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// Repository performs a user's actions in a repository. Its requests are not counted, and an error fails the test.
type Repository struct {
	// Token is the token of the user who acts.
	Token string

	server *Server
	t      testing.TB
	path   string
}

// PullRequest is a pull request. Its state is "open" or "closed".
type PullRequest struct {
	Number             int64
	Title, Body, State string
	Merged, Draft      bool
	Labels             []struct{ Name string }
	URL                string `json:"html_url"`
	Head               struct{ Ref, SHA string }
}

// CreateRepository creates a private repository whose branch "main" has the given files.
func (s *Server) CreateRepository(t testing.TB, name string, files map[string]string) *Repository {
	t.Helper()
	api := &Repository{Token: s.Token, server: s, t: t}
	return api.createRepository("/user/repos", Owner, name, files)
}

func (r *Repository) createRepository(resource, owner, name string, files map[string]string) *Repository {
	r.t.Helper()
	r.send(http.MethodPost, resource, map[string]any{"name": name, "private": true, "auto_init": true, "default_branch": "main"})

	created := *r
	created.path = "/repos/" + owner + "/" + name
	created.Commit("main", files)
	return &created
}

func (r *Repository) try(method, resource string, in any) (int, []byte) {
	r.t.Helper()
	body, err := json.Marshal(in)
	check(r.t, err)
	request, err := http.NewRequest(method, r.server.direct+"/api/v1"+r.path+resource, bytes.NewReader(body))
	check(r.t, err)
	request.Header = http.Header{"Authorization": {"token " + r.Token}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(request)
	check(r.t, err)
	defer func() { _ = response.Body.Close() }()
	body, err = io.ReadAll(response.Body)
	check(r.t, err)
	return response.StatusCode, body
}

func (r *Repository) send(method, resource string, in any) []byte {
	r.t.Helper()
	status, body := r.try(method, resource, in)
	if status >= http.StatusBadRequest {
		r.t.Fatalf("%s %s: status %d: %s", method, resource, status, body)
	}
	return body
}

// Publish makes the repository public.
func (r *Repository) Publish() {
	r.t.Helper()
	r.send(http.MethodPatch, "", map[string]any{"private": false})
}

// Text returns what a visitor can read besides the files: pull requests, comments, branches, and the commits of all pull requests.
func (r *Repository) Text() string {
	r.t.Helper()
	resources := []string{"/pulls?state=all", "/issues/comments", "/branches", "/commits"}
	for _, pull := range r.PullRequests() {
		resources = append(resources, fmt.Sprintf("/pulls/%d/commits", pull.Number))
	}

	var text strings.Builder
	for _, resource := range resources {
		text.Write(r.send(http.MethodGet, resource, nil))
	}
	return text.String()
}

// Archive makes the repository read-only.
func (r *Repository) Archive() {
	r.t.Helper()
	r.send(http.MethodPatch, "", map[string]any{"archived": true})
}

// AddReader creates a user who can only read the repository, and returns a token of that user that has the scope for writing.
func (r *Repository) AddReader() string {
	r.t.Helper()
	token := r.server.CreateUser(r.t, "reader", "write:repository")
	r.AddCollaborator("reader", "read")
	return token
}

// AddCollaborator gives a user the permission "read" or "write".
func (r *Repository) AddCollaborator(user, permission string) {
	r.t.Helper()
	r.send(http.MethodPut, "/collaborators/"+user, map[string]any{"permission": permission})
}

// RemoveCollaborator ends a collaborator's access.
func (r *Repository) RemoveCollaborator(user string) {
	r.t.Helper()
	r.send(http.MethodDelete, "/collaborators/"+user, nil)
}

// As returns the repository for the user of another token.
func (r *Repository) As(token string) *Repository {
	other := *r
	other.Token = token
	return &other
}

// Commit creates or replaces files on a branch.
func (r *Repository) Commit(branch string, files map[string]string) {
	r.t.Helper()
	var changes []map[string]any
	for name, content := range files {
		changes = append(changes, map[string]any{"operation": "upload", "path": name, "content": []byte(content)})
	}
	r.send(http.MethodPost, "/contents", map[string]any{"branch": branch, "message": "Change files", "files": changes})
}

// Link commits a symbolic link to the branch "main". It uses Git, because the API cannot create links.
func (r *Repository) Link(name, target string) {
	r.t.Helper()
	dir := r.t.TempDir()
	git := func(args ...string) {
		command := exec.Command("git", append([]string{
			"-C", dir, "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "http.extraHeader=Authorization: token " + r.Token,
		}, args...)...)
		command.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}
		if output, err := command.CombinedOutput(); err != nil {
			r.t.Fatalf("git %s: %v: %s", args[0], err, output)
		}
	}
	git("clone", r.server.direct+strings.TrimPrefix(r.path, "/repos"), ".")
	check(r.t, os.Symlink(target, filepath.Join(dir, name)))
	git("add", name)
	git("commit", "-m", "Add a link")
	git("push")
}

// File returns the content of a file on a branch.
func (r *Repository) File(branch, name string) string {
	r.t.Helper()
	return string(r.send(http.MethodGet, "/raw/"+name+"?ref="+url.QueryEscape(branch), nil))
}

// CreateBranch creates a branch from "main".
func (r *Repository) CreateBranch(name string) {
	r.t.Helper()
	r.send(http.MethodPost, "/branches", map[string]string{"new_branch_name": name, "old_ref_name": "main"})
}

// Protect forbids pushes to the branches that match a pattern.
func (r *Repository) Protect(pattern string) {
	r.t.Helper()
	r.send(http.MethodPost, "/branch_protections", map[string]any{"rule_name": pattern, "enable_push": false})
}

// PullRequests returns up to 50 pull requests in all states, oldest first.
func (r *Repository) PullRequests() []PullRequest {
	r.t.Helper()
	var list []PullRequest
	check(r.t, json.Unmarshal(r.send(http.MethodGet, "/pulls?state=all&sort=oldest&limit=50", nil), &list))
	return list
}

// Diff returns the changes of a pull request in the unified format.
func (r *Repository) Diff(number int64) string {
	r.t.Helper()
	return string(r.send(http.MethodGet, fmt.Sprintf("/pulls/%d.diff", number), nil))
}

// Close closes a pull request.
func (r *Repository) Close(number int64) {
	r.t.Helper()
	r.send(http.MethodPatch, fmt.Sprint("/pulls/", number), map[string]string{"state": "closed"})
}

// Edit replaces the title and the description of a pull request.
func (r *Repository) Edit(number int64, title, body string) {
	r.t.Helper()
	r.send(http.MethodPatch, fmt.Sprint("/pulls/", number), map[string]string{"title": title, "body": body})
}

// Merge merges a pull request and deletes its branch.
func (r *Repository) Merge(number int64) {
	r.t.Helper()
	for {
		status, body := r.try(http.MethodPost, fmt.Sprintf("/pulls/%d/merge", number), map[string]any{"Do": "merge", "delete_branch_after_merge": true})
		if status == http.StatusOK {
			return
		} else if !bytes.Contains(body, []byte("try again later")) { // Gitea checks for conflicts in the background
			r.t.Fatalf("merging pull request %d: status %d: %s", number, status, body)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// CreateLabel creates a label in the repository.
func (r *Repository) CreateLabel(name string) {
	r.t.Helper()
	r.send(http.MethodPost, "/labels", map[string]string{"name": name, "color": "#00aabb"})
}

// Open opens a pull request from a new branch that changes files.
func (r *Repository) Open(branch, title string, files map[string]string) {
	r.t.Helper()
	r.CreateBranch(branch)
	r.Commit(branch, files)
	r.OpenExisting(branch, title)
}

// OpenExisting opens a pull request from an existing branch, which needs only read access.
func (r *Repository) OpenExisting(branch, title string) {
	r.t.Helper()
	r.send(http.MethodPost, "/pulls", map[string]string{"base": "main", "head": branch, "title": title})
}

// Head returns the message and the author of a branch's latest commit.
func (r *Repository) Head(branch string) (message, author string) {
	r.t.Helper()
	var head struct {
		Commit struct {
			Message string
			Author  struct{ Name, Email string }
		}
	}
	check(r.t, json.Unmarshal(r.send(http.MethodGet, "/branches/"+branch, nil), &head))
	return head.Commit.Message, head.Commit.Author.Name + " <" + head.Commit.Author.Email + ">"
}

// SetCheck reports a state, such as "success", for the latest commit of a branch.
func (r *Repository) SetCheck(branch, name, state string) {
	r.t.Helper()
	var head struct{ Commit struct{ ID string } }
	check(r.t, json.Unmarshal(r.send(http.MethodGet, "/branches/"+branch, nil), &head))
	r.send(http.MethodPost, "/statuses/"+head.Commit.ID, map[string]string{"context": name, "state": state})
}
