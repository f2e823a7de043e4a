// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
)

// graphQLPath is the only path for which a POST is no write.
const graphQLPath = "/api/graphql"

// mergeByAPI keeps the changes that the base branch has got since the pull request's branch was created.
func (s *Server) mergeByAPI(p *PullRequest, method string) {
	tree, _ := s.mergeTrees(p)
	s.branches[p.Base] = s.addCommit(s.branches[p.Base], p.Title, tree)
	p.State, p.MergedByAPI, p.MergeMethod = "merged", true, method
	s.touch(p)
}

// queryMergeState answers the one GraphQL query that Candor sends.
func (g gitHub) queryMergeState(r *http.Request) (int, any) {
	in := decode[struct {
		Variables struct {
			Owner, Name string
			Number      int
		}
	}](r).Variables
	if in.Owner != Owner || in.Name != Name || in.Number < 1 || in.Number > len(g.pulls) {
		return http.StatusOK, object{"data": object{"repository": nil}, "errors": []object{{"type": "NOT_FOUND", "message": "Could not resolve to a node."}}}
	}

	p := g.pulls[in.Number-1]
	pull := object{
		"state": strings.ToUpper(p.State), "headRefOid": p.Commit, "baseRefName": p.Base,
		"mergeStateStatus": g.findMergeState(p), "reviewDecision": nil, "isMergeQueueEnabled": g.rules.HasQueue,
	}
	if decision := g.decideReview(p); decision != "" {
		pull["reviewDecision"] = decision
	}
	return http.StatusOK, object{"data": object{"repository": object{
		"squashMergeAllowed": g.rules.allows("squash"), "mergeCommitAllowed": g.rules.allows("merge"),
		"rebaseMergeAllowed": g.rules.allows("rebase"), "pullRequest": pull,
	}}}
}

// listRules omits most of the Rules, because those are classic ones.
func (g gitHub) listRules(*http.Request) (int, any) {
	if g.rules.RulesetMethods == nil {
		return http.StatusOK, []object{}
	}
	return http.StatusOK, []object{{"type": "pull_request", "parameters": object{
		"allowed_merge_methods": g.rules.RulesetMethods, "required_approving_review_count": 0, "require_code_owner_review": false,
		"dismiss_stale_reviews_on_push": false, "require_last_push_approval": false, "required_review_thread_resolution": false,
	}}}
}

func (g gitHub) getBranch(r *http.Request) (int, any) {
	checks := []string{}
	if g.rules.RequiresCheck {
		checks = append(checks, "test")
	}
	return http.StatusOK, object{"name": r.PathValue("branch"), "protection": object{"required_status_checks": object{"contexts": checks}}}
}

func (g gitHub) mergePull(r *http.Request) (int, any) {
	p, in := g.pull(r), decode[map[string]string](r)
	if p == nil {
		return http.StatusNotFound, "Not Found"
	}

	method, rules := cmp.Or(in["merge_method"], "merge"), g.rules
	o, isRule := g.findObstacle(p)
	switch {
	case cmp.Or(in["sha"], p.Commit) != p.Commit:
		return http.StatusConflict, "Head branch was modified. Review and try the merge again."
	case o.gitHubRefusal != "" && !isRule:
		return http.StatusMethodNotAllowed, o.gitHubRefusal
	case !rules.allows(method):
		return http.StatusMethodNotAllowed, method + " merges are not allowed on this repository."
	case rules.IsAdministrator: // bypasses the remaining rules
	case rules.RulesetMethods != nil && !slices.Contains(rules.RulesetMethods, method):
		return http.StatusMethodNotAllowed, method + " merges are not allowed on this repository."
	case rules.DeniesMerge:
		return http.StatusMethodNotAllowed, "You're not authorized to push to this branch."
	case rules.HasQueue:
		return http.StatusMethodNotAllowed, "Changes must be made through the merge queue"
	case isRule:
		return http.StatusMethodNotAllowed, o.gitHubRefusal
	}

	g.mergeByAPI(p, method)
	return http.StatusOK, object{"sha": g.branches[p.Base], "merged": true, "message": "Pull Request successfully merged"}
}

// acceptMergeRequest skips a merge train, as GitLab does by default.
func (g gitLab) acceptMergeRequest(r *http.Request, _ http.Header) (int, any) {
	p, in := g.pull(r), decode[struct {
		SHA    string
		Squash bool
	}](r)
	if p == nil {
		return http.StatusNotFound, "404 Not found"
	}

	method := "merge"
	if in.Squash {
		method = "squash"
	}
	switch o, _ := g.findObstacle(p); {
	case g.rules.DeniesMerge:
		return http.StatusUnauthorized, "401 Unauthorized"
	case o.gitLabStatus != "":
		return http.StatusMethodNotAllowed, "405 Method Not Allowed"
	case cmp.Or(in.SHA, p.Commit) != p.Commit:
		return http.StatusConflict, "SHA does not match HEAD of source branch: " + p.Commit
	case !g.rules.allows(method):
		return http.StatusUnprocessableEntity, "Branch cannot be merged"
	}

	g.mergeByAPI(p, method)
	delete(g.branches, p.Branch) // Candor's merge requests have that option
	return http.StatusOK, g.format(p)
}
