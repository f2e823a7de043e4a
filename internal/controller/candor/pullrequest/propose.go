// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// mergeDelay is how long a pull request stays open once the base branch has its change. During a merge, a server updates the base branch
// before it marks the pull request as merged.
const mergeDelay = time.Minute

// propose finds the edit in the head of the base branch. It closes a pull request that no longer fits, and opens the one that does.
func (c *check) propose(ctx context.Context) (*outcome, error) {
	found, err := c.findEdit(ctx, c.git.InTarget(gitops.NewQuery(c.update, c.git.Target.Repo)))
	if err != nil {
		return nil, err
	}
	c.recordBase()
	if c.record.IsOpen() {
		if result, err := c.review(ctx, found.Result); err != nil || c.record.IsOpen() {
			return result, err
		}
		c.recordBase()
	}
	if found.Outcome != manifest.Found {
		return c.describeRefusal(found.Result), nil
	}
	proposal := c.update.Status.Proposal
	if gitops.IsOutdated(c.update) {
		return nil, &outcome{candorv1alpha1.ReasonNoProposal, fmt.Sprintf(
			"The registry has changed since %s was scanned. Candor is waiting for another scan.", proposal.Version()), c.Git.PollInterval}
	}
	var diff string
	for _, e := range found.Edits {
		diff += e.Diff
	}
	place, branch := found.Places[0], c.branch(found.Result)
	c.record = candorv1alpha1.PullRequestStatus{
		DeclinedTags: c.record.DeclinedTags, Branch: branch, PlaceHash: gitops.PlaceHash(c.git.RepositoryHash, place),
		Tag: proposal.Version(), Digest: proposal.Digest, Diff: strings.ToValidUTF8(diff[:min(len(diff), maxDiff)], ""),
	}
	c.recordBase()
	if llmsettings.IsAuditMode(c.operating) {
		return &outcome{candorv1alpha1.ReasonAuditOnly, fmt.Sprintf("The OperatingPolicy is in Audit mode, so Candor did not change %s. "+
			"The change is in status.pullRequest.diff.", fault.OneLine(place.String(), 400)), c.Git.PollInterval}, nil
	}
	if err := c.checkOthers(ctx, false); err != nil {
		return nil, err
	}
	if err := c.checkBranches(ctx, gitops.OtherBranches(c.git.Base, c.update, found.Result)); err != nil {
		return nil, err
	}
	title := gitops.WithPrefix(gitops.Title(c.update), c.settings.Rules)
	author := gitops.SignOff(c.settings.Rules)
	return c.open(ctx, title, c.body(ctx, found.Result), forge.Change{
		Base: c.git.Base, BaseCommit: c.git.Head, Branch: branch, Files: found.files,
		Message: gitops.CommitMessage(title, branch, author), Author: author,
	})
}

// recordBase records where Candor has searched.
func (c *check) recordBase() {
	r := &c.record
	r.RepositoryHash, r.BaseCommit, r.OriginHash, r.Repository, r.BaseBranch = c.git.RepositoryHash, c.git.Head, c.git.Target.Hash(), c.git.Target.URL, ""
	if c.git.Target.URL != "" {
		r.BaseBranch = c.git.Base
	}
}

// review compares the open pull request with a new experiment, and closes it if its change no longer applies.
func (c *check) review(ctx context.Context, found manifest.Result) (*outcome, error) {
	last := c.lastCondition()
	hasWaited := last.Reason == candorv1alpha1.ReasonRolloutPending && c.Clock.Since(last.LastTransitionTime.Time) >= mergeDelay
	isUndecided := found.Outcome == manifest.Ambiguous || found.Outcome == manifest.NotRendered
	switch {
	case found.Outcome == manifest.Found && c.branch(found) == c.record.Branch:
		return c.revise(ctx, c.body(ctx, found))
	case isUndecided && c.record.Digest == c.update.Status.Proposal.Digest: // the change was right, and nothing shows that it is not
		return c.describeRecord(), nil
	case found.Outcome == manifest.AlreadyUpdated && !hasWaited:
		return nil, &outcome{candorv1alpha1.ReasonRolloutPending, found.Message, min(c.Git.PollInterval, mergeDelay)}
	default:
		return c.close(ctx, "the change no longer applies to the base branch, or can no longer be verified")
	}
}

func (c *check) describeRefusal(found manifest.Result) *outcome {
	return &outcome{c.refusalReason(found), found.Message, c.Git.PollInterval}
}

func (c *check) branch(found manifest.Result) string {
	return gitops.Branch(c.git.Base, found.Places[0], found.Image)
}

func (c *check) body(ctx context.Context, found manifest.Result) string {
	return gitops.Body(gitops.Description{
		Update: c.update, Origin: c.git.Target.Origin, Edit: found, OmitVulnerabilities: c.git.Target.Repo.OmitVulnerabilities,
		Base: c.git.Base, Cluster: c.Cluster, Owner: c.owner(), Page: c.Page, Workloads: c.listWorkloads(ctx),
	})
}

// listWorkloads returns the origin's workloads that run the image. For a chart, it adds those of the other images that change.
func (c *check) listWorkloads(ctx context.Context) []string {
	containers := slices.Clone(c.git.Target.Containers)
	if chart := c.update.Status.Proposal.Chart; chart != nil {
		for _, change := range chart.Images {
			var other candorv1alpha1.ImageUpdate
			key := client.ObjectKey{Namespace: c.update.Namespace, Name: imageupdate.Name(change.From)}
			if key.Name != c.update.Name && c.Client.Get(ctx, key, &other) == nil { // an image without Findings has no ImageUpdate
				containers = append(containers, other.Spec.Containers...)
			}
		}
	}
	workloads := sets.New[string]()
	for _, container := range containers {
		workloads.Insert(container.Kind + "/" + container.Name)
	}
	return sets.List(workloads)
}
