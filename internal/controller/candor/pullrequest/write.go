// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
)

// revise replaces the description of the open pull request if its tag now refers to another image, except in Audit mode.
func (c *check) revise(ctx context.Context, body string) (*outcome, error) {
	digest := c.update.Status.Proposal.Digest
	if c.record.Digest == digest || llmsettings.IsAuditMode(c.operating) {
		return c.describeRecord(), nil
	}
	if err := c.confirm(ctx); err != nil {
		return nil, err
	}
	previous := c.record.TextHash
	c.record.TextHash = "" // so that a restarted manager does not take the new text for a user's edit
	if err := c.save(ctx, nil); err != nil {
		return nil, err
	}
	pull, err := c.git.Repository.UpdatePullRequest(ctx, c.record.Number, forge.Open, body)
	if err != nil {
		if forge.IsRefusal(err) {
			c.record.TextHash = previous
		}
		return nil, c.git.Explain("edit the pull request", err)
	}
	c.record.Digest = digest
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

// close closes the recorded pull request if it is open, except in Audit mode.
func (c *check) close(ctx context.Context, cause string) (*outcome, error) {
	if !c.record.IsOpen() || llmsettings.IsAuditMode(c.operating) {
		return c.describeRecord(), nil
	}
	if err := c.confirm(ctx); err != nil {
		return nil, err
	}
	pull, err := c.git.Repository.UpdatePullRequest(ctx, c.record.Number, forge.Closed, gitops.ClosedBody(c.pull.Body, cause, c.Clock.Now()))
	if err != nil {
		return nil, c.git.Explain("close the pull request", err)
	}
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

// open adopts the pull request for a change, or opens it. If Candor closed it earlier, it is reopened if possible.
func (c *check) open(ctx context.Context, title, body string, change forge.Change) (*outcome, error) {
	if err := c.find(ctx); err != nil {
		return nil, err
	} else if c.pull != nil && c.record.State != candorv1alpha1.PullRequestClosed {
		return c.describeRecord(), nil
	}
	head, err := c.readBranch(ctx)
	if err != nil {
		return nil, err
	} else if head.ID != "" && !gitops.IsOwnCommit(head.Message, change.Branch) {
		return nil, &outcome{candorv1alpha1.ReasonPullRequestConflict, fmt.Sprintf(
			"Branch %s has commits that Candor did not make. Delete the branch, or open a pull request for it.", change.Branch), c.Git.PollInterval}
	}
	if err := c.checkProposedElsewhere(ctx, change.Files[0]); err != nil {
		return nil, err
	}
	c.record.NeedsLabels = len(c.labels()) > 0
	attempt := gitops.Hash(c.git.RepositoryHash, change.Branch, c.pull) // each reopening is another attempt
	if err := c.reserve(ctx, attempt); err != nil {
		return nil, err
	}
	if err := c.confirm(ctx); err != nil {
		return nil, errors.Join(err, c.release(ctx, attempt))
	}

	if head.ID == "" {
		if head.ID, err = c.git.Repository.CreateBranch(ctx, change); err != nil {
			failure := c.git.Explain("create branch "+change.Branch, err)
			if failure.Reason == candorv1alpha1.ReasonGitUnavailable && c.git.Target.Repo.Provider == candorv1alpha1.GitProviderGitea {
				failure.Message += " Gitea responds with status 500 if a rule protects branches named candor/*."
			}
			return nil, cmp.Or(c.release(ctx, attempt), error(failure))
		}
	}
	const action = "open the pull request"
	var pull *forge.PullRequest
	if c.pull != nil {
		pull, err = c.git.Repository.UpdatePullRequest(ctx, c.pull.Number, forge.Open, body)
	}
	if forge.IsUnprocessable(err) { // GitHub cannot reopen a pull request whose branch was created again
		// Without a number, a restarted manager searches for the branch's latest pull request.
		c.pull, c.record.Number, c.record.URL = nil, 0, ""
		if err := c.save(ctx, nil); err != nil {
			return nil, err
		}
	}
	if c.pull == nil {
		pull, err = c.git.Repository.CreatePullRequest(ctx, change.Base, change.Branch, title, body)
	}
	if forge.IsRefusal(err) {
		return nil, cmp.Or(c.release(ctx, attempt), error(c.git.Explain(action, err)))
	} else if err != nil {
		return nil, c.git.Explain(action, err) // the record stays Reserved, because the request may have succeeded
	}
	c.record.Commit, c.record.BaseCommit = head.ID, change.BaseCommit
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

// confirm checks that a write is still needed and allowed. It bypasses the cache, which may be stale.
func (c *check) confirm(ctx context.Context) error {
	latest, err := c.readInputs(ctx, c.APIReader, client.ObjectKeyFromObject(c.update))
	if err != nil {
		return err
	} else if latest.hash() != c.hash() {
		return errors.New("the ImageUpdate or its policies changed during the reconciliation")
	}
	if err := c.git.ConfirmHead(ctx); err != nil {
		return err
	}
	return c.Watchdog.Check()
}
