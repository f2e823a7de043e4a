// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"net/http"
	"slices"
)

// MergeRules are the settings with which a server refuses merges.
type MergeRules struct {
	// RequiresCheck demands that a pull request's Check has succeeded.
	RequiresCheck bool
	// RequiresUpToDate demands that a branch contains its base branch. On GitLab, that is the merge method "fast-forward".
	RequiresUpToDate bool
	// RequiresSquash forbids the other merge methods.
	RequiresSquash bool
	// RequiresQueue demands GitHub's merge queue.
	RequiresQueue bool
	// IgnoresReviews is true for GitLab's free tier, where a request for changes does not block a merge.
	IgnoresReviews bool
}

// SetMergeRules replaces the rules for all base branches.
func (s *Server) SetMergeRules(rules MergeRules) {
	defer s.lock()()
	s.rules = rules
}

func (s *Server) needsUpdate(p *PullRequest) bool {
	return s.rules.RequiresUpToDate && s.findMergeBase(p) != s.branches[p.Base]
}

func (s *Server) needsCheck(p *PullRequest) bool {
	return s.rules.RequiresCheck && p.Check != "success"
}

// squash adds a pull request's changes to its base branch, as one commit. A conflict changes nothing.
func (s *Server) squash(p *PullRequest) (isMerged bool) {
	tree, isClean := s.mergeTrees(p)
	if isClean {
		s.branches[p.Base] = s.addCommit(s.branches[p.Base], p.Title, tree)
		p.State = "merged"
	}
	return isClean
}

// getMergeableState does not look for conflicts. It has "unstable" also for the runs that the client's token cannot read.
func (g gitHub) getMergeableState(p *PullRequest) string {
	switch {
	case g.needsUpdate(p):
		return "behind"
	case g.needsCheck(p):
		return "blocked"
	case !slices.Contains([]string{"", "success"}, p.AppCheck):
		return "unstable"
	default:
		return "clean"
	}
}

func (g gitHub) merge(r *http.Request) (int, any) {
	p := g.pull(r)
	in := decode[struct {
		SHA    string
		Method string `json:"merge_method"`
	}](r)

	switch {
	case p == nil:
		return http.StatusNotFound, "Not Found"
	case p.State != "open", p.IsDraft:
		return http.StatusMethodNotAllowed, "Pull Request is not mergeable"
	case in.SHA != "" && in.SHA != p.Commit:
		return http.StatusConflict, "Head branch was modified. Review and try the merge again."
	case g.rules.RequiresQueue:
		return http.StatusMethodNotAllowed, "Changes must be made through the merge queue"
	case g.rules.RequiresSquash && in.Method != "squash":
		return http.StatusMethodNotAllowed, "Merge commits are not allowed on this repository."
	case g.needsUpdate(p), g.needsCheck(p):
		return http.StatusMethodNotAllowed, `Required status check "test" is expected.`
	}

	if !g.squash(p) {
		return http.StatusMethodNotAllowed, "Pull Request is not mergeable"
	}
	return http.StatusOK, object{"sha": g.branches[p.Base], "merged": true, "message": "Pull Request successfully merged"}
}

func (g gitHub) updateBranch(r *http.Request) (int, any) {
	p := g.pull(r)
	expected := decode[map[string]string](r)["expected_head_sha"]

	switch {
	case p == nil:
		return http.StatusNotFound, "Not Found"
	case expected != "" && expected != p.Commit:
		return http.StatusUnprocessableEntity, "expected head sha didn't match current head ref."
	}

	if !g.updateByMerge(p) {
		return http.StatusUnprocessableEntity, "merge conflict between base and head"
	}
	return http.StatusAccepted, object{"message": "Updating pull request branch."}
}

// getMergeStatus returns only the first cause that blocks a merge. It does not look for conflicts.
func (g gitLab) getMergeStatus(p *PullRequest) string {
	switch {
	case p.State != "open":
		return "not_open"
	case gitLabDraft.MatchString(p.Title):
		return "draft_status"
	case p.hasRequestForChanges() && !g.rules.IgnoresReviews:
		return "requested_changes"
	case g.needsUpdate(p):
		return "need_rebase"
	case g.needsCheck(p):
		return "ci_must_pass"
	default:
		return "mergeable"
	}
}

func (g gitLab) merge(r *http.Request, _ http.Header) (int, any) {
	p := g.pull(r)
	in := decode[struct {
		SHA    string
		Squash bool
	}](r)

	switch {
	case p == nil:
		return http.StatusNotFound, "404 Not found"
	case in.SHA != "" && in.SHA != p.Commit:
		return http.StatusConflict, "SHA does not match HEAD of source branch: " + p.Commit
	case g.getMergeStatus(p) != "mergeable":
		return http.StatusMethodNotAllowed, "405 Method Not Allowed"
	case g.rules.RequiresSquash && !in.Squash:
		return http.StatusUnprocessableEntity, "Branch cannot be merged"
	}

	if !g.squash(p) {
		return http.StatusUnprocessableEntity, "Branch cannot be merged"
	}
	return http.StatusOK, g.format(p)
}

// rebase accepts the request even if there is a conflict, because GitLab rebases in the background.
func (g gitLab) rebase(r *http.Request, _ http.Header) (int, any) {
	p := g.pull(r)
	if p == nil {
		return http.StatusNotFound, "404 Not found"
	}

	g.updateByRebase(p)
	return http.StatusAccepted, object{"rebase_in_progress": true}
}
