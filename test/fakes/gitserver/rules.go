// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"cmp"
	"maps"
	"slices"
)

// Rules are the conditions for a merge through the API. They apply to all base branches.
type Rules struct {
	// RequiresApproval requires one approving review, and none that requests changes.
	RequiresApproval bool
	// RequiresUpToDate requires a branch that has all commits of its base.
	RequiresUpToDate bool
	// RequiresCheck requires that a pull request's Check is "success".
	RequiresCheck bool
	// RequiresOther is a rule that no pull request meets, like one for resolved conversations.
	RequiresOther bool
	// HasQueue enables a merge queue, or merge trains.
	HasQueue bool
	// DeniesMerge means that the token may not merge. GitHub shows that only in its refusal.
	DeniesMerge bool
	// IsAdministrator lets the token's merges on GitHub bypass all rules, without any sign in the response.
	IsAdministrator bool
	// IsComputing means that the server has not compared the branches yet.
	IsComputing bool
	// Methods are the allowed ones of "merge", "squash" and "rebase". If it is nil, all are allowed.
	Methods []string
	// RulesetMethods, if set, are the methods that a ruleset on GitHub allows.
	RulesetMethods []string
}

// SetRules replaces the rules.
func (s *Server) SetRules(r Rules) {
	defer s.lock()()
	s.rules = r
}

// Approve submits an approving review.
func (s *Server) Approve(number int64) { s.AddReview(number, 99, Approved) }

func (r Rules) allows(method string) bool {
	return r.Methods == nil || slices.Contains(r.Methods, method)
}

// obstacle is a reason against a merge, in the words of each server.
type obstacle struct{ gitHubState, gitHubRefusal, gitLabStatus string }

const notMergeable = "Pull Request is not mergeable"

// findObstacle returns the zero value if a pull request meets the rules. isRule is false if not even an administrator can merge.
func (s *Server) findObstacle(p *PullRequest) (o obstacle, isRule bool) {
	_, isClean := s.mergeTrees(p)
	switch r := s.rules; {
	case p.State != "open":
		return obstacle{"UNKNOWN", notMergeable, "not_open"}, false
	case r.IsComputing:
		return obstacle{"UNKNOWN", "Base branch was modified. Review and try the merge again.", "checking"}, false
	case !isClean:
		return obstacle{"DIRTY", notMergeable, "conflict"}, false
	case p.IsDraft || gitLabDraft.MatchString(p.Title):
		return obstacle{"DRAFT", "Pull Request is still a draft", "draft_status"}, false
	case r.RequiresUpToDate && s.findMergeBase(p) != s.branches[p.Base]:
		return obstacle{"BEHIND", "Head branch is out of date", "need_rebase"}, true
	case r.RequiresApproval && s.decideReview(p) != Approved:
		return obstacle{"BLOCKED", "At least 1 approving review is required by reviewers with write access.", "not_approved"}, true
	case r.RequiresCheck && p.Check != "success":
		return obstacle{"BLOCKED", `Required status check "test" is expected.`, "ci_must_pass"}, true
	case r.RequiresOther:
		return obstacle{"BLOCKED", "All comments must be resolved.", "discussions_not_resolved"}, true
	default:
		return obstacle{}, false
	}
}

// decideReview returns GitHub's decision, which is empty unless a rule requires a review.
func (s *Server) decideReview(p *PullRequest) string {
	switch {
	case !s.rules.RequiresApproval:
		return ""
	case p.HasRequestForChanges():
		return ChangesRequested
	case slices.Contains(slices.Collect(maps.Values(p.findVerdicts())), Approved):
		return Approved
	default:
		return "REVIEW_REQUIRED"
	}
}

func (g gitHub) findMergeState(p *PullRequest) string {
	o, _ := g.findObstacle(p)
	if p.Check == "pending" || p.Check == "failure" {
		return cmp.Or(o.gitHubState, "UNSTABLE")
	}
	return cmp.Or(o.gitHubState, "CLEAN")
}
