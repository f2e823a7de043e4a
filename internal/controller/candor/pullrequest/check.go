// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// check is one comparison of an ImageUpdate with the Git server.
type check struct {
	*Reconciler
	inputs
	// record is the ImageUpdate's status.pullRequest.
	record candorv1alpha1.PullRequestStatus

	// isPeriodic is true if only the time has made the check due.
	isPeriodic bool

	git *gitaccess.Session
	// isUnchanged is true if the previous check had the same inputs, origin and commit.
	isUnchanged bool
	// pull is the recorded pull request, as the server last returned it.
	pull *forge.PullRequest
}

// run brings the pull request up to date. An error is an *outcome, a *gitaccess.Problem or a failure of the Kubernetes API.
func (c *check) run(ctx context.Context) (*outcome, error) {
	proposal := gitops.Proposal(c.update)
	closingCause := "the image has no open Findings or a scan no longer supports the update"
	if c.isIgnored() { // the imageupdate controller may not have withdrawn the proposal yet
		proposal = nil
		closingCause = "the policy's fixes.rules.ignore excludes the update"
	}
	if proposal == nil && !c.record.IsOpen() {
		return c.describeRecord(), nil
	}
	if c.isOnlyFromOLM() && !c.record.IsOpen() {
		return &outcome{
			candorv1alpha1.ReasonOriginNotSupported, "OLM takes the image from a catalog instead of Git. Follow status.advice.", c.Git.PollInterval,
		}, nil
	}
	if err := c.connect(ctx); err != nil {
		return nil, err
	}
	if c.record.RepositoryHash != c.git.RepositoryHash {
		c.forget()
	}
	c.isUnchanged = proposal != nil && c.record.BaseCommit == c.git.Head && c.record.OriginHash == c.git.Target.Hash()
	if c.record.IsOpen() || c.isPaused() {
		if err := c.refresh(ctx); err != nil {
			return nil, err
		}
		isLeftAlone := c.record.LeftAlone && c.record.IsOpen()
		if isLeftAlone || c.record.State == candorv1alpha1.PullRequestMerged {
			return c.describeRecord(), nil
		}
	}
	if proposal == nil {
		return c.close(ctx, closingCause)
	}
	version := proposal.Version()
	if c.record.IsOpen() && c.record.Tag != version {
		if result, err := c.close(ctx, "a scan supports another image"); err != nil || c.record.IsOpen() {
			return result, err
		}
	}
	switch last := c.lastCondition(); {
	case !c.record.IsOpen() && slices.Contains(c.record.DeclinedTags, version):
		return &outcome{reason: candorv1alpha1.ReasonPullRequestDeclined, message: fmt.Sprintf(
			"A user closed the pull request for %s. Candor does not propose this version again.", version)}, nil
	case c.git.Target.Refusal != nil:
		return nil, c.git.Target.Refusal
	case !c.isUnchanged, c.record.BaseCommit == "": // a pull request that has just ended clears the commit
		return c.propose(ctx)
	case c.record.IsOpen():
		return c.describeRecord(), nil
	default:
		return &outcome{last.Reason, last.Message, c.Git.PollInterval}, nil
	}
}

// isOnlyFromOLM also checks the origin, because the advice concerns only the first workload. Another one can get the same image from Git.
func (c *check) isOnlyFromOLM() bool {
	origin := c.update.Status.Origin
	isConfirmed := origin != nil && origin.Kind != ""
	return imageupdate.IsManagedByOLM(c.update) && !isConfirmed
}

// connect opens the session with the Git server. If the target forbids that, Candor stops checking the recorded pull request.
func (c *check) connect(ctx context.Context) (err error) {
	c.git, err = c.Git.Open(ctx, gitaccess.Request{
		Update: c.update, Settings: c.settings, AllowedHosts: c.operating.Spec.AllowedGitHosts, Record: c.record, MayShareHead: c.isPeriodic,
	})
	if c.git.IsRefused() {
		c.pause()
	}
	return err
}
