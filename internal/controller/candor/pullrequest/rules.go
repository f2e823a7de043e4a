// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"path"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
)

// maxCompared is the maximum number of other pull requests whose files are read in one check.
const maxCompared = 3

// checkProposedElsewhere returns a fault if a pull request from a user or another tool, such as Renovate, already has the edit's version.
// Its text alone is not enough, because it can concern another environment. Anyone can open one from a fork, so forks do not count.
func (c *check) checkProposedElsewhere(ctx context.Context, file forge.ChangedFile) error {
	proposal := c.update.Status.Proposal
	name := path.Base(c.update.Spec.Image.Repository)
	running := c.update.Spec.Image.Tag
	if proposal.Chart != nil {
		name = proposal.Chart.Name
		running = proposal.Chart.CurrentVersion
	}
	if running == proposal.Version() { // only the digest changes
		return nil
	}
	pulls, err := c.git.Repository.ListOpenPullRequests(ctx, c.git.Base)
	if err != nil {
		return c.git.Explain("list the open pull requests", err)
	}
	compared := 0
	for _, pull := range pulls {
		if compared == maxCompared || !gitops.MayPropose(pull, name, proposal.Version()) {
			continue
		}
		compared++
		content, err := c.git.TreeAt(pull.Commit).Find(ctx, file.Path)
		// An unreadable branch must not hold up a fix.
		if err == nil && gitops.HasVersion(content, file.Content, running, proposal.Version()) {
			return fault.Waitf(candorv1alpha1.ReasonPullRequestConflict, c.Git.PollInterval,
				"Pull request %s already proposes %s, so Candor opens none. Merge or close it.", gitops.URL(pull), proposal.Version())
		}
	}
	return nil
}
