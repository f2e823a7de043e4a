// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// giteaBranch has the rules that Gitea shows to a writer.
type giteaBranch struct {
	Protected         bool
	MayMerge          bool     `json:"user_can_merge"`
	RequiredApprovals int      `json:"required_approvals"`
	RequiresChecks    bool     `json:"enable_status_check"`
	CheckPatterns     []string `json:"status_check_contexts"`
}

// GetMergeState cannot see all rules before Gitea 29, such as the one for outdated branches. Gitea applies them to every merge that is not
// forced, so Merge reports them.
func (g *gitea) GetMergeState(ctx context.Context, pull *PullRequest) (MergeState, error) {
	var p giteaPullRequest
	if err := g.send(ctx, http.MethodGet, fmt.Sprint("/pulls/", pull.Number), nil, &p); err != nil {
		return MergeState{}, err
	}
	if !pull.isSameAs(p.convert()) {
		return MergeState{Hold: HoldPending}, nil
	}

	var branch giteaBranch
	if err := g.send(ctx, http.MethodGet, "/branches/"+url.PathEscape(pull.Base), nil, &branch); err != nil {
		return MergeState{}, err
	}
	switch {
	case !branch.MayMerge:
		return hold(HoldPermission, "The user of the token in Secret %s may not merge into branch %s", g.options.Secret, pull.Base), nil
	case p.Draft:
		return hold(HoldRule, "The pull request is a draft"), nil
	case p.MergeableState == "dirty":
		return hold(HoldRule, "The server reports the state %q", p.MergeableState), nil
	case !p.Mergeable:
		return MergeState{Hold: HoldPending, Detail: "The server has found a conflict, or is still looking for one."}, nil
	}

	if branch.Protected {
		if state, err := g.checkProtection(ctx, p, branch); err != nil || state.Hold != "" {
			return state, err
		}
	}
	return g.selectMethod(ctx)
}

func (g *gitea) checkProtection(ctx context.Context, p giteaPullRequest, branch giteaBranch) (MergeState, error) {
	if p.MergeableState != "" { // older versions have no queues
		err := g.send(ctx, http.MethodGet, "/merge-queue/"+url.PathEscape(p.Base.Ref), nil, io.Discard)
		if err == nil {
			return hold(HoldQueue, "Branch %s has a merge queue", p.Base.Ref), nil
		}
		if !IsNotFound(err) {
			return MergeState{}, err
		}
	}

	if branch.RequiredApprovals > 0 {
		approvals, err := g.countApprovals(ctx, p.Number)
		if err != nil {
			return MergeState{}, err
		}
		if approvals < branch.RequiredApprovals {
			return hold(HoldApproval, "The pull request has %d of %d required approvals", approvals, branch.RequiredApprovals), nil
		}
	}

	if branch.RequiresChecks {
		results, err := g.listResults(ctx, p.Head.SHA)
		if err != nil {
			return MergeState{}, err
		}
		if missing := findUnmetPatterns(branch.CheckPatterns, results); len(missing) > 0 {
			return awaitChecks(missing), nil
		}
	}

	switch {
	case p.MergeableState == "", p.MergeableState == "clean":
		return MergeState{}, nil
	case p.MergeableState != "blocked":
		return hold(HoldPending, "The server reports the state %q", p.MergeableState), nil
	case p.MergeBase != p.Base.SHA: // the server does not name the rule, and this is the likely one
		return hold(HoldBehind, `The server reports the state "blocked" for a branch that is behind`), nil
	default:
		return hold(HoldRule, `The server reports the state "blocked"`), nil
	}
}

// countApprovals includes stale approvals, because a writer cannot see whether a rule ignores them.
func (g *gitea) countApprovals(ctx context.Context, number int64) (int, error) {
	reviews, err := g.listReviews(ctx, number)
	approvals := 0
	for _, r := range reviews {
		if r.State == "APPROVED" && r.Official && !r.Dismissed { // only a user's latest review is official
			approvals++
		}
	}
	return approvals, err
}

// findUnmetPatterns returns the patterns of required checks that no successful check matches. It leaves a pattern with other wildcards
// than "*" to the server.
func findUnmetPatterns(patterns []string, results []result) []string {
	return slices.DeleteFunc(slices.Clone(patterns), func(pattern string) bool {
		expression := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, ".*") + "$")
		isMet := slices.ContainsFunc(results, func(r result) bool { return r.satisfiesRule() && expression.MatchString(r.name) })
		return isMet || strings.ContainsAny(pattern, `?[{\`)
	})
}

// selectMethod prefers the repository's default method.
func (g *gitea) selectMethod(ctx context.Context) (MergeState, error) {
	var settings map[string]any
	if err := g.send(ctx, http.MethodGet, "", nil, &settings); err != nil {
		return MergeState{}, err
	}

	switches := map[string]string{
		"squash": "allow_squash_merge", "merge": "allow_merge_commits", "rebase": "allow_rebase",
		"rebase-merge": "allow_rebase_explicit", "fast-forward-only": "allow_fast_forward_only_merge",
	}
	preferred, _ := settings["default_merge_style"].(string)
	for _, method := range []string{preferred, "squash", "merge", "rebase", "rebase-merge", "fast-forward-only"} {
		if settings[switches[method]] == true {
			return MergeState{method: method}, nil
		}
	}
	return noMethod, nil
}

func (g *gitea) Merge(ctx context.Context, pull *PullRequest, state MergeState) error {
	if err := checkMerge(pull, state); err != nil {
		return err
	}

	resource := fmt.Sprint("/pulls/", pull.Number)
	request := map[string]string{"Do": state.method, "head_commit_id": pull.Commit}
	var status int
	if err := g.send(ctx, http.MethodPost, resource+"/merge", request, &status); err != nil {
		return explainRefusal(err)
	}
	if status == http.StatusOK {
		return nil
	}

	// The branch has got a queue since GetMergeState. The queue would merge later, without Candor's conditions.
	if err := g.send(ctx, http.MethodDelete, resource+"/merge-queue", nil, io.Discard); err != nil {
		return notMerged(HoldRule, "the server has queued the pull request, and has not removed it from the queue: "+err.Error())
	}
	return notMerged(HoldQueue, "the base branch has a merge queue")
}
