// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// checkBranches returns a fault if one of the branches has an open pull request. No ImageUpdate records such a pull request if it
// belongs to another cluster, or if the status was lost in a restore.
func (c *check) checkBranches(ctx context.Context, branches []string) error {
	for _, branch := range branches {
		pull, err := c.git.Repository.FindPullRequest(ctx, c.git.Base, branch)
		if err != nil {
			return c.git.Explain("search for pull requests", err)
		}
		if pull != nil && pull.State == forge.Open {
			return c.conflict(branch)
		}
	}
	return nil
}

func (c *check) conflict(branch string) *fault.Fault {
	return fault.Waitf(candorv1alpha1.ReasonPullRequestConflict, c.Git.PollInterval,
		"The pull request for branch %s already changes this value. Merge or close it.", branch)
}

// checkOthers returns a fault if the open pull requests of other ImageUpdates prevent this one.
func (c *check) checkOthers(ctx context.Context, isNew bool) error {
	var all candorv1alpha1.ImageUpdateList
	if err := c.Client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	var open int32
	for i := range all.Items {
		other := &all.Items[i]
		if !other.Status.PullRequest.IsOpen() || client.ObjectKeyFromObject(other) == client.ObjectKeyFromObject(c.update) {
			continue
		}
		if other.Status.PullRequest.PlaceHash == c.record.PlaceHash {
			return cmp.Or(c.share(other), c.conflict(other.Status.PullRequest.Branch))
		} else if other.Namespace == c.update.Namespace {
			open++
		}
	}
	if !isNew || open < cmp.Or(c.git.Target.Repo.MaxOpenPullRequests, gitops.DefaultMaxOpen) {
		return nil
	}
	remedy := "Merge or close one, or raise gitOpsRepo.maxOpenPullRequests."
	if c.settings.IsCluster() {
		remedy = "Merge or close one."
	}
	return fault.Waitf(candorv1alpha1.ReasonPullRequestLimitReached, c.Git.PollInterval,
		"The namespace has reached its limit of open pull requests (%d). %s", open, remedy)
}

// reserve charges both budgets and stores the intent, so that a restarted manager looks for the pull request.
func (c *check) reserve(ctx context.Context, attempt string) error {
	c.reserving.Lock()
	defer c.reserving.Unlock()
	if err := c.checkOthers(ctx, true); err != nil {
		return err
	}
	var exhausted *gitops.BudgetError
	err := c.updateAttempts(ctx, func(operating *candorv1alpha1.OperatingPolicy) {
		exhausted = gitops.Reserve(operating, c.settings, c.update.Namespace, attempt, c.Clock.Now())
	})
	if err != nil {
		return err
	}
	if exhausted != nil {
		return fault.Waitf(candorv1alpha1.ReasonPullRequestLimitReached, min(lifecycle.UntilTime(exhausted.ResetTime, c.Clock.Now()), gitops.MaxWindow),
			"%v. Wait, or raise maxPullRequests.", exhausted)
	}
	c.record.State = candorv1alpha1.PullRequestReserved
	return c.save(ctx, nil)
}

func (c *check) release(ctx context.Context, attempt string) error {
	c.record.State = ""
	return c.updateAttempts(ctx, func(operating *candorv1alpha1.OperatingPolicy) { gitops.Release(operating, attempt) })
}
