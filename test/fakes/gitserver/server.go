// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitserver is a fake GitHub or GitLab server with one repository. It reproduces the documented behavior that clients tend to
// overlook, such as pagination and filters that are silently ignored.
package gitserver

import (
	"cmp"
	"crypto/rsa"
	"crypto/sha1"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The repository's owner and name, and the credentials for it.
const (
	Owner = "shop"
	Name  = "deploy"
	Token = "secret-git-token"
	AppID = "4711"
	// FineGrainedToken works on GitHub, but cannot read the check runs of a private repository.
	FineGrainedToken = "github_pat_secret"
	// ClassicToken works on GitHub, which lists its scopes in each response.
	ClassicToken = "ghp_secret"
	// InstallationToken is the token that GitHub gives to the App.
	InstallationToken = "ghs_secret"
)

// LinkPrefix makes a file a symbolic link. The rest of its content is the target.
const LinkPrefix = "\x00link:"

// Submodule is the content that makes a file a submodule.
const Submodule = "\x00submodule"

// PullRequest is a pull request. Its state is "open", "closed" or "merged".
type PullRequest struct {
	Number                                   int64
	Title, Body, State, Base, Branch, Commit string
	Labels, Comments                         []string
	// Author defaults to Writer.
	Author Account
	// IsDraft is used only by GitHub. On GitLab, the title decides.
	IsDraft bool
	// Check is the state of the one check for the latest commit: empty, "pending", "success" or "failure".
	Check string
	// Runs are further runs of GitHub Actions for the latest commit, oldest first.
	Runs []Run
	// Reviews are the submitted reviews, oldest first.
	Reviews []Review
	// MergedByAPI is true if a client has merged the pull request, with the MergeMethod.
	MergedByAPI bool
	MergeMethod string
	// updates is the number of the latest change among those of all pull requests.
	updates int
	// previousCommit is the latest earlier commit that had a check, and previousCheck is the state of that check.
	previousCommit, previousCheck string
	// mergeBase is set by a fast-forward, after which a real server still shows the changes.
	mergeBase string
	// isFork is true if the branch is in another repository.
	isFork bool
}

// Run is a run of a workflow that has one job. Start and End are in seconds, and the Conclusion is empty while it runs.
type Run struct {
	Workflow        int
	Job, Conclusion string
	Start, End      int64
}

type commit struct{ parent, secondParent, message, tree, author string }

// Server is a fake Git server. Its exported methods perform a user's actions, and are safe for concurrent use.
type Server struct {
	URL string
	// AppKey is the public key of the GitHub App. Set it before the first request.
	AppKey *rsa.PublicKey
	// RefusesDrafts is true for a GitHub plan without drafts. Set it before the first request.
	RefusesDrafts bool
	// HidesChecks is true for a GitHub token without the permissions for checks and statuses. Set it before the first request.
	HidesChecks bool
	// TestsMergedResults is true if GitLab runs pipelines on merge commits. Set it before the first request.
	TestsMergedResults bool

	mu       sync.Mutex
	blobs    map[string]string
	links    map[string]bool              // by blob ID
	trees    map[string]map[string]string // the blob ID of each path
	commits  map[string]commit
	branches map[string]string
	pulls    []*PullRequest
	// protected lists the patterns of the branches that cannot be created.
	protected        []string
	restriction      Restriction
	rules            Rules
	updates          int
	visibility       string
	hidesNewBranch   bool
	requests, writes int
	intercept        func(w http.ResponseWriter, r *http.Request, next http.Handler)
}

// Cleaner stops a server when it is no longer needed. It is implemented by *testing.T.
type Cleaner interface{ Cleanup(stop func()) }

func start(t Cleaner, files map[string]string, newHandler func(*Server) http.Handler) *Server {
	s := &Server{blobs: map[string]string{}, trees: map[string]map[string]string{}, commits: map[string]commit{}, branches: map[string]string{}}
	s.links = map[string]bool{}
	s.visibility = "private"
	s.Commit("main", files)
	handler := newHandler(s)
	locked := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer s.lock()()
		handler.ServeHTTP(w, r)
	})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		if s.requests++; r.Method != http.MethodGet && r.URL.Path != graphQLPath {
			s.writes++
		}
		intercept := s.intercept
		s.mu.Unlock()
		if intercept != nil {
			intercept(w, r, locked)
		} else {
			locked(w, r)
		}
	}))
	t.Cleanup(server.Close)
	s.URL = server.URL
	return s
}

func (s *Server) lock() func() {
	s.mu.Lock()
	return s.mu.Unlock
}

// Intercept passes all requests to f, which can call next to process them. If f is nil, requests are processed normally.
func (s *Server) Intercept(f func(w http.ResponseWriter, r *http.Request, next http.Handler)) {
	defer s.lock()()
	s.intercept = f
}

// Requests returns the number of requests.
func (s *Server) Requests() int {
	defer s.lock()()
	return s.requests
}

// Writes returns the number of requests that are neither a GET nor a GraphQL query.
func (s *Server) Writes() int {
	defer s.lock()()
	return s.writes
}

// Commit creates or replaces files on a branch.
func (s *Server) Commit(branch string, files map[string]string) {
	defer s.lock()()
	parent := s.branches[branch]
	s.branches[branch] = s.addCommit(parent, "Change files", s.addTree(s.commits[parent].tree, files))
	for _, p := range s.pulls {
		if p.Branch == branch && p.State == "open" {
			s.setCommit(p, s.branches[branch])
		}
	}
}

// CreateBranch creates a branch from "main".
func (s *Server) CreateBranch(name string) {
	defer s.lock()()
	s.branches[name] = s.branches["main"]
}

// DeleteBranch deletes a branch.
func (s *Server) DeleteBranch(name string) {
	defer s.lock()()
	delete(s.branches, name)
}

// File returns the content of a file on a branch.
func (s *Server) File(branch, name string) string {
	defer s.lock()()
	return s.blobs[s.trees[s.commits[s.branches[branch]].tree][name]]
}

// Protect forbids the creation of branches that match a pattern.
func (s *Server) Protect(pattern string) {
	defer s.lock()()
	s.protected = append(s.protected, pattern)
}

// PullRequests returns all pull requests, oldest first.
func (s *Server) PullRequests() []PullRequest {
	defer s.lock()()
	var list []PullRequest
	for _, p := range s.pulls {
		list = append(list, *p)
	}
	return list
}

// OpenFromFork opens a pull request from a branch in another user's fork.
func (s *Server) OpenFromFork(branch string) {
	defer s.lock()()
	s.pulls = append(s.pulls, &PullRequest{Number: int64(len(s.pulls) + 1), State: "open", Base: "main", Branch: branch, isFork: true})
}

// Open opens a pull request from a new branch that changes files.
func (s *Server) Open(branch, title string, files map[string]string) {
	s.CreateBranch(branch)
	s.Commit(branch, files)
	defer s.lock()()
	s.open("main", branch, title, "")
}

// Head returns the message and the author of a branch's latest commit. The author is empty unless the client has set one.
func (s *Server) Head(branch string) (message, author string) {
	defer s.lock()()
	head := s.commits[s.branches[branch]]
	return head.message, head.author
}

func (s *Server) setAuthor(id, name, email string) {
	if c := s.commits[id]; name != "" {
		c.author = name + " <" + email + ">"
		s.commits[id] = c
	}
}

// Edit changes a pull request. As on a real server, a change of its checks alone is no update.
func (s *Server) Edit(number int64, change func(*PullRequest)) {
	defer s.lock()()
	p := s.pulls[number-1]
	before := p.hashWithoutChecks()
	change(p)
	if p.hashWithoutChecks() != before {
		s.touch(p)
	}
}

func (p *PullRequest) hashWithoutChecks() string {
	rest := *p
	rest.Check, rest.Runs = "", nil
	return hash(rest)
}

// touch advances the time of a pull request's latest update by at least a second.
func (s *Server) touch(p *PullRequest) {
	s.updates++
	p.updates = s.updates
}

func (p *PullRequest) updateTime() time.Time {
	return time.Date(2026, time.January, 1, 0, 0, p.updates, 0, time.UTC)
}

// SetVisibility makes the repository "public", "internal" or "private". It starts as private.
func (s *Server) SetVisibility(visibility string) {
	defer s.lock()()
	s.visibility = visibility
}

// isPrivate is GitHub's field "private", which is true for an internal repository too.
func (s *Server) isPrivate() bool { return s.visibility != "public" }

// Close closes a pull request.
func (s *Server) Close(number int64) { s.Edit(number, func(p *PullRequest) { p.State = "closed" }) }

// Reopen reopens a pull request.
func (s *Server) Reopen(number int64) { s.Edit(number, func(p *PullRequest) { p.State = "open" }) }

// Merge replaces the base branch with the pull request's branch, and deletes that branch.
func (s *Server) Merge(number int64) {
	s.Edit(number, func(p *PullRequest) {
		p.mergeBase = s.findMergeBase(p)
		p.State, s.branches[p.Base] = "merged", s.branches[p.Branch]
		delete(s.branches, p.Branch)
	})
}

func hash(values ...any) string { return fmt.Sprintf("%x", sha1.Sum(fmt.Append(nil, values...))) }

func (s *Server) addTree(base string, files map[string]string) string {
	tree := map[string]string{}
	maps.Copy(tree, s.trees[base])
	for name, content := range files {
		target, isLink := strings.CutPrefix(content, LinkPrefix)
		tree[name], s.blobs[hash(content)], s.links[hash(content)] = hash(content), target, isLink
	}
	s.trees[hash(tree)] = tree
	return hash(tree)
}

func (s *Server) addCommit(parent, message, tree string) string {
	id := hash(parent, message, tree, len(s.commits))
	s.commits[id] = commit{parent: parent, message: message, tree: tree}
	return id
}

type entry struct{ path, mode, kind, id string }

// list returns the entries of a directory in a tree. Their paths are relative to the directory.
func (s *Server) list(tree, directory string, isRecursive bool) []entry {
	files, subtrees := map[string]string{}, map[string]map[string]string{}
	for name, id := range s.trees[tree] {
		if name, isInside := strings.CutPrefix(name, strings.TrimPrefix(directory+"/", "/")); isInside {
			files[name] = id
			for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
				if subtrees[dir] == nil {
					subtrees[dir] = map[string]string{}
				}
				subtrees[dir][name[len(dir)+1:]] = id
			}
		}
	}
	var entries []entry
	for _, dir := range slices.Sorted(maps.Keys(subtrees)) {
		id := hash(subtrees[dir])
		s.trees[id], entries = subtrees[dir], append(entries, entry{dir, "040000", "tree", id})
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		mode, kind := "100644", "blob"
		switch {
		case s.links[files[name]]:
			mode = "120000"
		case s.blobs[files[name]] == Submodule:
			mode, kind = "160000", "commit"
		}
		entries = append(entries, entry{name, mode, kind, files[name]})
	}
	return slices.DeleteFunc(entries, func(e entry) bool { return !isRecursive && strings.Contains(e.path, "/") })
}

func (s *Server) isProtected(branch string) bool {
	return slices.ContainsFunc(s.protected, func(pattern string) bool {
		matches, _ := path.Match(pattern, branch)
		return matches
	})
}

// open opens a pull request. It returns nil if a branch is missing, or if the branches already have an open pull request.
func (s *Server) open(base, branch, title, body string) *PullRequest {
	isDuplicate := slices.ContainsFunc(s.pulls, func(p *PullRequest) bool {
		return p.Base == base && p.Branch == branch && p.State == "open" && !p.isFork
	})
	if isDuplicate || s.branches[base] == "" || s.branches[branch] == "" {
		return nil
	}
	p := &PullRequest{Number: int64(len(s.pulls) + 1), Title: title, Body: body, State: "open", Base: base, Branch: branch, Commit: s.branches[branch]}
	s.pulls = append(s.pulls, p)
	return p
}

// pull returns the pull request that the request's path names, or nil.
func (s *Server) pull(r *http.Request) *PullRequest {
	if number, _ := strconv.Atoi(r.PathValue("number")); number >= 1 && number <= len(s.pulls) {
		return s.pulls[number-1]
	}
	return nil
}

// addComment responds with the given status if the text is missing.
func (s *Server) addComment(r *http.Request, invalid int) (int, any) {
	p, text := s.pull(r), decode[struct{ Body string }](r).Body
	switch {
	case p == nil:
		return http.StatusNotFound, "Not Found"
	case text == "":
		return invalid, "body is missing"
	}
	p.Comments = append(p.Comments, text)
	s.touch(p)
	return http.StatusCreated, object{"id": len(p.Comments), "body": text}
}

func selectPage(r *http.Request, items []object, defaultSize int) []object {
	size, _ := strconv.Atoi(r.URL.Query().Get("per_page"))
	page, _ := strconv.Atoi(r.URL.Query().Get("page"))
	size = min(cmp.Or(size, defaultSize), 100)
	items = items[min(max(page-1, 0)*size, len(items)):]
	return items[:min(size, len(items))]
}

type object = map[string]any

// route handles a request and returns the status and the body. A string is sent as it is, or as the message of an error.
type route func(r *http.Request, header http.Header) (int, any)

func (f route) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	status, body := f(r, w.Header())
	w.WriteHeader(status)
	if text, isText := body.(string); !isText {
		_ = json.NewEncoder(w).Encode(body)
	} else if status >= http.StatusBadRequest {
		_ = json.NewEncoder(w).Encode(object{"message": text})
	} else {
		_, _ = w.Write([]byte(text))
	}
}

// decode returns the request's body. Fields that are missing or malformed are empty.
func decode[T any](r *http.Request) T {
	var body T
	_ = json.NewDecoder(r.Body).Decode(&body)
	return body
}
