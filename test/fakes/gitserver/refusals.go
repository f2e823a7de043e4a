// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"net/http"
	"strings"
)

// Restriction is a setting with which a server refuses requests. The responses are from the servers' manuals, source code and bug reports.
type Restriction string

// The restrictions. Each applies to both servers, unless it names one.
const (
	// ReadOnly means that the token's user can only read. On GitLab, that is the role Reporter.
	ReadOnly Restriction = "a user who can only read"
	// LacksScope means that a classic token lacks the scope repo, or that GitLab's token has only read_api.
	LacksScope Restriction = "a missing scope"
	// Archived means that the repository is archived.
	Archived Restriction = "an archived repository"
	// Moved means that the repository has another name. On GitHub, it only affects an App.
	Moved Restriction = "a moved repository"
	// MessageRule means that a ruleset or a push rule requires conventional commits.
	MessageRule Restriction = "a rule for commit messages"
	// AuthorRule means that a ruleset or a push rule rejects the commit's author.
	AuthorRule Restriction = "a rule for authors"
	// SignedCommits means that a ruleset on GitHub requires signatures.
	SignedCommits Restriction = "a rule for signatures"
	// SAML means that the token is not authorized for the single sign-on of an organization on GitHub.
	SAML Restriction = "SAML"
	// LacksContents means that a fine-grained token or an App on GitHub cannot write contents.
	LacksContents Restriction = "a missing permission"
	// AllowList means that GitHub does not accept the client's IP address.
	AllowList Restriction = "an IP allow list"
)

// Restrict replaces the server's restriction. An empty one removes it.
func (s *Server) Restrict(r Restriction) {
	defer s.lock()()
	s.restriction = r
}

// HideNewBranchOnce makes the server miss the next new branch once: GitHub in a read of it, and GitLab in a new merge request.
func (s *Server) HideNewBranchOnce() {
	defer s.lock()()
	s.hidesNewBranch = true
}

// missesBranch reports whether the server does not see a branch that exists.
func (s *Server) missesBranch(name string) bool {
	isMissed := s.hidesNewBranch && name != "main" && s.branches[name] != ""
	if isMissed {
		s.hidesNewBranch = false
	}
	return isMissed
}

// refuse returns the status 0 if the restriction allows the request.
func (g gitHub) refuse(r *http.Request) (int, any) {
	isWrite, createsBranch := r.Method != http.MethodGet && r.URL.Path != graphQLPath, strings.HasSuffix(r.URL.Path, "/git/refs")
	switch {
	case g.restriction == SAML:
		return http.StatusForbidden, "Resource protected by organization SAML enforcement."
	case g.restriction == AllowList:
		return http.StatusForbidden, "The organization has an IP allow list enabled."
	case !isWrite:
		return 0, nil
	case g.restriction == ReadOnly, g.restriction == LacksScope:
		return http.StatusNotFound, "Not Found"
	case g.restriction == LacksContents:
		return http.StatusForbidden, notAccessible
	case g.restriction == Archived:
		return http.StatusForbidden, "Repository was archived so is read-only."
	case g.restriction == SignedCommits && createsBranch:
		return http.StatusUnprocessableEntity, "Repository rule violations found\n\nCommits must have verified signatures.\n\n"
	case g.restriction == AuthorRule && createsBranch:
		return http.StatusUnprocessableEntity, "Repository rule violations found\n\nCommit author email address must end with @example.com\n\n"
	case g.restriction == MessageRule && createsBranch:
		return http.StatusUnprocessableEntity, "Repository rule violations found\n\nCommit message must match a given regex pattern\n\n"
	default:
		return 0, nil
	}
}

// refuse returns the status 0 if the restriction allows the request.
func (g gitLab) refuse(r *http.Request) (int, any) {
	switch {
	case r.Method == http.MethodGet:
		return 0, nil
	case g.restriction == ReadOnly, g.restriction == Archived:
		return http.StatusForbidden, "403 Forbidden - You are not allowed to push into this branch"
	case g.restriction == LacksScope:
		return http.StatusForbidden, object{
			"error": "insufficient_scope", "error_description": "The request requires higher privileges than provided by the access token.",
		}
	case g.restriction == Moved:
		return http.StatusMethodNotAllowed, "Non GET methods are not allowed for moved projects"
	case g.restriction == AuthorRule && strings.HasSuffix(r.URL.Path, "/repository/commits"):
		return http.StatusBadRequest, "Author 'candor@example.com' is not a member of team"
	case g.restriction == MessageRule && strings.HasSuffix(r.URL.Path, "/repository/commits"):
		return http.StatusBadRequest, "Commit message does not follow the pattern '^(feat|fix): '"
	default:
		return 0, nil
	}
}
