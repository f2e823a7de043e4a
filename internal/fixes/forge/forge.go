// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package forge reads files and manages pull requests on GitHub, GitLab, Gitea and Forgejo. It uses their HTTP APIs and never clones a
// repository.
package forge

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
)

// MaxResponse is the maximum size of a response from a Git server, in bytes.
const MaxResponse = 8 << 20

// Repository is a repository on a Git server. If the server responds with an error, the methods return an *Error. They never retry. A
// Repository is not safe for concurrent use.
type Repository interface {
	// CheckAccess reads the repository in one request. It returns the result of IsPrivate, and a *DeniedError if the response shows that
	// Candor cannot write to the repository.
	CheckAccess(ctx context.Context) (isPrivate bool, err error)
	// GetDefaultBranch returns the name of the default branch.
	GetDefaultBranch(ctx context.Context) (string, error)
	// IsPrivate reports whether the server calls the repository private or internal. It is false if the response has no visibility.
	IsPrivate(ctx context.Context) (bool, error)
	// GetHead returns the ID of the latest commit of a branch, in one request.
	GetHead(ctx context.Context, branch string) (string, error)
	// GetBranch returns the latest commit of a branch.
	GetBranch(ctx context.Context, name string) (Commit, error)
	// ListDirectory returns the entries of one directory in a commit, with their full paths. The root has an empty path and the commit's ID.
	ListDirectory(ctx context.Context, commit string, directory File) ([]File, error)
	// ReadFile returns the content of a file.
	ReadFile(ctx context.Context, file File) ([]byte, error)
	// CreateBranch creates a branch with one commit and returns the commit's ID. It fails if the branch exists.
	CreateBranch(ctx context.Context, change Change) (string, error)
	// FindPullRequest returns a pull request for two branches of this repository, in any state. It returns nil if there is none. On GitHub
	// and GitLab, the result is the latest one.
	FindPullRequest(ctx context.Context, base, branch string) (*PullRequest, error)
	// GetPullRequest returns the pull request with the given number.
	GetPullRequest(ctx context.Context, number int64) (*PullRequest, error)
	// CreatePullRequest opens a pull request. A server without drafts returns ErrNoDrafts, or a result for which IgnoresDraftPrefix is true.
	CreatePullRequest(ctx context.Context, p NewPullRequest) (*PullRequest, error)
	// ListPullRequests returns the latest pull requests from this repository's other branches to base, usually in one request. The state
	// is Open or Closed, and Closed includes Merged. An empty base stands for any branch. The result has only the start of a long
	// description.
	ListPullRequests(ctx context.Context, base string, state State) ([]*PullRequest, error)
	// MayWrite reports whether the author of a pull request may write to the repository, in at most one request. Gitea does not show
	// that, so there it reports whether the author has pushed recently and still has access, which usually takes two requests.
	MayWrite(ctx context.Context, author User) (bool, error)
	// ListChangedLines returns the lines that a pull request removes and adds, each after "-" or "+". The result is nil if lines may not
	// show all changes, as for a new, renamed or binary file, or for very many files.
	ListChangedLines(ctx context.Context, pull *PullRequest) ([]string, error)
	// ListChangedFiles returns the paths of the first 20 files that a pull request changes, also after its merge, in one request.
	ListChangedFiles(ctx context.Context, number int64) ([]string, error)
	// GetChecks returns the result of the newest run of each check for a pull request's latest commit. With an error, it also returns the
	// results that it could read.
	GetChecks(ctx context.Context, pull *PullRequest) (Checks, error)
	// HasChangeRequest reports whether a reviewer has requested changes, and has not approved since. It is also true if the list of
	// reviews may be cut off.
	HasChangeRequest(ctx context.Context, number int64) (bool, error)
	// AddLabels adds labels to a pull request. GitHub and GitLab create a label that does not exist, and Gitea yields a *MissingLabelError.
	AddLabels(ctx context.Context, number int64, labels []string) error
	// ListComments returns the texts of the comments on a pull request, oldest first, in one request. GitHub has the oldest 100, and GitLab
	// the newest 100.
	ListComments(ctx context.Context, number int64) ([]string, error)
	// AddComment comments on a pull request.
	AddComment(ctx context.Context, number int64, text string) error
	// UpdatePullRequest closes or reopens a pull request and replaces its body, in one request. The state Merged changes only the body.
	// A body that exceeds the server's limit loses its end.
	UpdatePullRequest(ctx context.Context, number int64, state State, body string) (*PullRequest, error)
	// GetMergeState returns the result of the server's rules, and changes nothing. The hold is HoldPending if the pull request's commit,
	// base or state has changed since the caller has read it. A server enforces checks and reviews only if a rule requires them.
	GetMergeState(ctx context.Context, pull *PullRequest) (MergeState, error)
	// Merge merges pull.Commit directly, and returns nil only if the pull request is merged. The state must be a result of GetMergeState
	// from just before, because GitHub lets an administrator bypass a rule that has stopped being met since.
	Merge(ctx context.Context, pull *PullRequest, state MergeState) error
}

// Commit is a Git commit.
type Commit struct{ ID, Message string }

// File is an entry in a commit's tree. ID is the ID of its blob or tree, and Mode is its Git file mode.
type File struct{ Path, ID, Mode string }

// IsDirectory reports whether f is a directory.
func (f File) IsDirectory() bool { return strings.TrimPrefix(f.Mode, "0") == "40000" }

// IsLink reports whether f is a symbolic link. The content of a link is its target.
func (f File) IsLink() bool { return f.Mode == "120000" }

// IsSubmodule reports whether f refers to a commit of another repository.
func (f File) IsSubmodule() bool { return f.Mode == "160000" }

// IsRegular reports whether f is neither a directory, a link nor a submodule.
func (f File) IsRegular() bool { return strings.HasPrefix(f.Mode, "100") }

// Change replaces the content of files on a new branch.
type Change struct {
	// Base is the branch to start from, and BaseCommit is the commit in which the files were found.
	Base, BaseCommit string
	Branch, Message  string
	Files            []ChangedFile
	// Author is nil for the user of the credentials. A GitHub App ignores it, because GitHub would not sign the commit.
	Author *Author
}

// Author is the author of a commit.
type Author struct{ Name, Email string }

// MissingLabelError means that neither the repository nor its organization has a label.
type MissingLabelError struct{ Label string }

// Error implements error.
func (e *MissingLabelError) Error() string {
	return fmt.Sprintf("the label %q does not exist", e.Label)
}

// pageSize is the largest page that GitHub and GitLab return. By default, Gitea returns half as many items.
const pageSize = 100

// ChangedFile is an existing file with its new content.
type ChangedFile struct {
	File
	Content []byte
}

// State is the state of a pull request.
type State string

// The states of a pull request.
const (
	Open   State = "Open"
	Closed State = "Closed"
	Merged State = "Merged"
)

// PullRequest is a pull request, or a merge request on GitLab.
type PullRequest struct {
	Number           int64
	URL, Title, Body string
	State            State

	// The remaining fields are not part of the hash that identifies an attempt.

	// Commit is the latest commit of the pull request's branch. A server can update it some time after a push.
	Commit  string `json:"-"`
	Branch  string `json:"-"`
	Base    string `json:"-"`
	IsDraft bool   `json:"-"`
	// MayConflict is true if the server has found a conflict. On Gitea, it is also true while that check runs. GitHub's lists omit it.
	MayConflict bool `json:"-"`
	// MergeCommit is set only by Gitea and Forgejo, after a merge. In their lists, Commit can follow a later branch of the same name.
	MergeCommit string `json:"-"`
	// Author has opened the pull request, and can always edit its description.
	Author User `json:"-"`
	// UpdateTime is the time of the latest push, edit, comment or review. It misses a second event within a second, or within a minute on
	// GitLab. Checks, rules and the base branch do not change it.
	UpdateTime time.Time `json:"-"`
	// isPrivate is set only by GitHub.
	isPrivate bool
}

// User is an account on a Git server. It is zero if the server names none.
type User struct {
	ID    int64
	Login string
	// isApp is set only by GitHub.
	isApp bool
	// activeDay is the date on which the user has opened a pull request, in the server's time zone. It is set only by Gitea.
	activeDay string
}

// NewPullRequest describes a pull request to open.
type NewPullRequest struct {
	Base, Branch, Title, Body string
	IsDraft                   bool
}

// Options identifies a repository and the credentials for it.
type Options struct {
	// Provider defaults to GitHub.
	Provider Provider
	// Host is the server's URL, with or without the path of its API. It defaults to github.com or gitlab.com.
	Host        string
	Owner, Name string
	// Token is an access token. It is not used if App is set.
	Token string
	App   *App
	// Secret names the Secret with the credentials in remedies.
	Secret string
	// HTTP sends the requests. Its transport must follow redirects itself, and must not forward credentials when it does.
	HTTP  *http.Client
	Clock clock.PassiveClock
	// Pauses stops requests with credentials that have reached a rate limit. It is required.
	Pauses *Pauses
	// AppTokens, if set, keeps the tokens of GitHub Apps for other clients of the same repository.
	AppTokens *cache.LRUExpireCache
	// RenewsAppToken replaces the token in AppTokens, which lacks any permission that the App has got since.
	RenewsAppToken bool
	// Observe, if set, is called after each request. The status is 0 if there was no response.
	Observe func(method string, status int)
}

var namePattern = regexp.MustCompile(`^[\w.-]*[\w-][\w.-]*$`)

// New returns a client for a repository. It sends no request. An error names the option that is not valid.
func New(o Options) (Repository, error) {
	o.Name = strings.TrimSuffix(o.Name, ".git")
	t, err := newTransport(o)
	if err != nil {
		return nil, err
	}
	groups := []string{o.Owner}
	if t.server.HasSubgroups {
		groups = strings.Split(o.Owner, "/")
	}
	for _, group := range groups {
		if !namePattern.MatchString(group) {
			return nil, fmt.Errorf("owner %q is not the name of a user or organization", o.Owner)
		}
	}
	if !namePattern.MatchString(o.Name) {
		return nil, fmt.Errorf("repo %q must be the repository's name, without its owner or URL", o.Name)
	}
	return t.server.connect(t)
}

func stateOf(isClosed, isMerged bool) State {
	switch {
	case isMerged:
		return Merged
	case isClosed:
		return Closed
	default:
		return Open
	}
}
