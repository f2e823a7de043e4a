// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/google/go-github/v94/github"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// mergeQuery uses GraphQL, because the REST API does not show the merge queue of a classic rule, which an administrator's merge would
// skip. It also does not show whether a review is missing.
const mergeQuery = `query($owner: String!, $name: String!, $number: Int!) {
  repository(owner: $owner, name: $name) {
    squashMergeAllowed mergeCommitAllowed rebaseMergeAllowed
    pullRequest(number: $number) { state headRefOid baseRefName mergeStateStatus reviewDecision isMergeQueueEnabled }
  }
}`

// gitHubMergeFacts is the result of mergeQuery.
type gitHubMergeFacts struct {
	SquashMergeAllowed, MergeCommitAllowed, RebaseMergeAllowed bool

	PullRequest struct {
		State, HeadRefOid, BaseRefName   string
		MergeStateStatus, ReviewDecision string
		IsMergeQueueEnabled              bool
	}
}

func (g *gitHub) GetMergeState(ctx context.Context, pull *PullRequest) (MergeState, error) {
	if err := g.logIn(ctx); err != nil {
		return MergeState{}, err
	}
	facts, err := g.queryMergeFacts(ctx, pull.Number)
	if err != nil {
		return MergeState{}, err
	}

	p := facts.PullRequest
	if !pull.isSameAs(&PullRequest{State: stateOf(p.State != "OPEN", false), Commit: p.HeadRefOid, Base: p.BaseRefName}) {
		return MergeState{Hold: HoldPending}, nil
	}

	rules, err := g.listRules(ctx, pull.Base)
	if err != nil {
		return MergeState{}, err
	}

	method, status := facts.selectMethod(rules), strings.ToLower(p.MergeStateStatus)
	switch {
	case p.IsMergeQueueEnabled, len(rules.MergeQueue) > 0:
		return hold(HoldQueue, "Branch %s has a merge queue", pull.Base), nil
	case method == "":
		return noMethod, nil
	case len(rules.Update) > 0:
		return hold(HoldPermission, "A ruleset restricts the updates of branch %s, and Candor bypasses no rule", pull.Base), nil
	case status == "dirty", status == "draft":
		return hold(HoldRule, "GitHub reports the state %q", status), nil
	case status == "behind": // before an approval, which the update can dismiss
		return hold(HoldBehind, "GitHub reports the state %q", status), nil
	case facts.lacksApproval(rules):
		return hold(HoldApproval, "GitHub requires an approving review"), nil
	case status == "clean", status == "has_hooks":
		return MergeState{method: method}, nil
	case status == "blocked":
		return g.explainBlock(ctx, pull, rules)
	default: // "unstable" means that an optional check runs or has failed
		return hold(HoldPending, "GitHub reports the state %q", status), nil
	}
}

func (g *gitHub) queryMergeFacts(ctx context.Context, number int64) (*gitHubMergeFacts, error) {
	request, err := g.client.NewRequest(ctx, http.MethodPost, g.transport.api.JoinPath("..", "graphql").String(), map[string]any{
		"query": mergeQuery, "variables": map[string]any{"owner": g.Owner, "name": g.Name, "number": number},
	})
	if err != nil {
		return nil, err
	}

	var response struct {
		Data   struct{ Repository gitHubMergeFacts }
		Errors []struct{ Type, Message string }
	}
	if _, err := g.client.Do(request, &response); err != nil {
		return nil, err
	}

	if len(response.Errors) > 0 { // GraphQL reports errors with status 200
		return nil, g.convertQueryError(response.Errors[0].Type, response.Errors[0].Message)
	}
	_, err = required(response.Data.Repository.PullRequest.MergeStateStatus, nil)
	return &response.Data.Repository, err
}

// convertQueryError returns the error that the REST API has for the same cause.
func (g *gitHub) convertQueryError(kind, message string) error {
	e := &Error{Status: http.StatusBadGateway, Message: fault.OneLine(message, 300)}
	switch kind {
	case "NOT_FOUND":
		e.Status = http.StatusNotFound
	case "FORBIDDEN", "INSUFFICIENT_SCOPES":
		e.Status = http.StatusForbidden
		e.Remedy = adviseOnGitHub(failure{Error: e, options: g.Options})
	case "RATE_LIMIT", "RATE_LIMITED":
		e.Status, e.IsRateLimit = http.StatusTooManyRequests, true
		g.Pauses.begin(g.transport.account(), *e, g.Clock.Now())
	}
	return e
}

// listRules returns the rules of all rulesets for a branch. They omit classic rules.
func (g *gitHub) listRules(ctx context.Context, branch string) (*github.BranchRules, error) {
	rules, response, err := g.client.Repositories.ListRulesForBranch(ctx, g.Owner, g.Name, branch, &github.ListOptions{PerPage: pageSize})
	switch {
	case IsRefusal(err) && strings.Contains(err.Error(), "Upgrade to GitHub"): // the owner's plan has no rulesets
		return &github.BranchRules{}, nil
	case err != nil:
		return nil, err
	case rules == nil || response.NextPage != 0:
		return nil, fmt.Errorf("%w: the list of rules is incomplete", ErrUnexpectedResponse)
	default:
		return rules, nil
	}
}

// selectMethod prefers a squash, which satisfies the rules for a linear history and for signatures. It returns "" if no method is allowed.
func (f *gitHubMergeFacts) selectMethod(rules *github.BranchRules) string {
	for _, m := range []struct {
		name      github.PullRequestMergeMethod
		isAllowed bool
	}{
		{"squash", f.SquashMergeAllowed},
		{"merge", f.MergeCommitAllowed && len(rules.RequiredLinearHistory) == 0},
		{"rebase", f.RebaseMergeAllowed},
	} {
		forbids := func(rule *github.PullRequestBranchRule) bool {
			allowed := rule.Parameters.AllowedMergeMethods
			return len(allowed) > 0 && !slices.Contains(allowed, m.name)
		}
		if m.isAllowed && !slices.ContainsFunc(rules.PullRequest, forbids) {
			return string(m.name)
		}
	}
	return ""
}

func (f *gitHubMergeFacts) lacksApproval(rules *github.BranchRules) bool {
	if decision := f.PullRequest.ReviewDecision; decision != "" {
		return decision != "APPROVED"
	}

	// GitHub can omit the decision if only a ruleset requires the review.
	requiresReview := func(rule *github.PullRequestBranchRule) bool {
		return rule.Parameters.RequiredApprovingReviewCount > 0 || rule.Parameters.RequireCodeOwnerReview
	}
	return f.PullRequest.MergeStateStatus == "BLOCKED" && slices.ContainsFunc(rules.PullRequest, requiresReview)
}

// explainBlock distinguishes a check that has yet to report from a rule that needs a person. GitHub has one state for both.
func (g *gitHub) explainBlock(ctx context.Context, pull *PullRequest, rules *github.BranchRules) (MergeState, error) {
	names, err := g.listRequiredChecks(ctx, pull.Base, rules)
	if err != nil {
		return MergeState{}, err
	}
	results, err := g.listResults(ctx, pull)
	if err != nil {
		return MergeState{}, err
	}

	missing := slices.DeleteFunc(names, func(name string) bool {
		return slices.ContainsFunc(results, func(r result) bool { return r.name == name && r.satisfiesRule() })
	})
	switch {
	case len(missing) > 0:
		return awaitChecks(missing), nil
	case summarize(results).IsPending: // a ruleset can also require a workflow or a code scan
		return MergeState{Hold: HoldPending}, nil
	default:
		return hold(HoldRule, `GitHub reports the state "blocked"`), nil
	}
}

// listRequiredChecks reads the branch, because that shows the checks of a classic rule without the permission Administration.
func (g *gitHub) listRequiredChecks(ctx context.Context, base string, rules *github.BranchRules) ([]string, error) {
	branch, _, err := g.client.Repositories.GetBranch(ctx, g.Owner, g.Name, base, 0)

	names := branch.GetProtection().GetRequiredStatusChecks().GetContexts()
	for _, rule := range rules.RequiredStatusChecks {
		for _, check := range rule.Parameters.RequiredStatusChecks {
			names = append(names, check.Context)
		}
	}
	return names, err
}

func (g *gitHub) Merge(ctx context.Context, pull *PullRequest, state MergeState) error {
	if err := checkMerge(pull, state); err != nil {
		return err
	}
	if err := g.logIn(ctx); err != nil {
		return explainRefusal(err)
	}

	options := &github.PullRequestOptions{SHA: pull.Commit, MergeMethod: state.method}
	merge, _, err := g.client.PullRequests.Merge(ctx, g.Owner, g.Name, int(pull.Number), "", options)
	if err == nil && !merge.GetMerged() {
		return notMerged(HoldPending, "GitHub has not confirmed the merge")
	}
	return explainRefusal(err)
}
