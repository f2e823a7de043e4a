// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"

	gitlab "gitlab.com/gitlab-org/api/client-go/v3"
)

func (g *gitLab) GetMergeState(ctx context.Context, pull *PullRequest) (MergeState, error) {
	m, _, err := g.client.MergeRequests.GetMergeRequest(g.project, pull.Number, nil, gitlab.WithContext(ctx))
	current, err := fromGitLab(m, nil, err)
	switch {
	case err != nil:
		return MergeState{}, err
	case !pull.isSameAs(current):
		return MergeState{Hold: HoldPending}, nil
	case !m.User.CanMerge:
		return hold(HoldPermission, "The token in Secret %s may not merge into branch %s, which by default needs the role Maintainer",
			g.options.Secret, pull.Base), nil
	}

	project, err := g.getProject(ctx)
	switch {
	case err != nil:
		return MergeState{}, err
	case project.MergeTrainsEnabled && project.MergePipelinesEnabled: // a direct merge would skip the train
		return hold(HoldQueue, "The project uses merge trains"), nil
	case m.DetailedMergeStatus != "mergeable":
		return hold(classifyGitLabStatus(m.DetailedMergeStatus), "GitLab reports the status %q", m.DetailedMergeStatus), nil
	case project.SquashOption == gitlab.SquashOptionAlways:
		return MergeState{method: "squash"}, nil
	default: // the project's settings decide
		return MergeState{method: "default"}, nil
	}
}

func classifyGitLabStatus(status string) Hold {
	switch status {
	case "unchecked", "checking", "preparing", "approvals_syncing", "merge_time",
		"ci_must_pass", "ci_still_running", "status_checks_must_pass", "security_policy_pipeline_check":
		return HoldPending
	case "not_approved", "requested_changes":
		return HoldApproval
	case "need_rebase":
		return HoldBehind
	default:
		return HoldRule
	}
}

func (g *gitLab) Merge(ctx context.Context, pull *PullRequest, state MergeState) error {
	if err := checkMerge(pull, state); err != nil {
		return err
	}

	options := &gitlab.AcceptMergeRequestOptions{SHA: &pull.Commit}
	if state.method == "squash" {
		options.Squash = new(true)
	}
	m, _, err := g.client.MergeRequests.AcceptMergeRequest(g.project, pull.Number, options, gitlab.WithContext(ctx))
	if err == nil && (m == nil || m.State != "merged") {
		return notMerged(HoldPending, "GitLab has not confirmed the merge")
	}
	return explainRefusal(err)
}
