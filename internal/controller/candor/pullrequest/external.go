// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
)

// maxCompared is the maximum number of other pull requests whose files are read in one search.
const maxCompared = 10

// findExternal records the pull request of a user or another tool, such as Renovate, if it sets a scanned version where Candor would. Its
// text alone is not enough, because it can concern another environment. Anyone can open one from a fork, so forks do not count.
func (c *check) findExternal(ctx context.Context) error {
	c.hasSearchedExternal = true
	pulls, err := c.git.Repository.ListOpenPullRequests(ctx, c.git.Base)
	if err != nil {
		return c.git.Explain("list the open pull requests", err)
	}
	compared := 0
	for _, candidate := range gitops.ExternalCandidates(c.facts()) {
		for _, pull := range pulls {
			if compared == maxCompared || !gitops.MayPropose(pull, c.update.Spec.Image, candidate) {
				continue
			}
			compared++
			isSet, err := c.setsVersion(ctx, pull.Commit, candidate)
			if forge.IsTemporary(err) { // a branch that stays unreadable must not hold up a fix
				return c.git.Explain("read pull request "+gitops.URL(pull), err)
			}
			if isSet {
				c.recordOther(candidate, pull.Branch)
				c.record.External, c.record.NeedsComment = true, true
				c.record = gitops.ObserveExternal(c.record, pull)
				c.record.Number, c.record.URL = pull.Number, gitops.URL(pull)
				return nil // the next step reads the pull request, because a list can omit conflicts
			}
		}
	}
	return nil
}

// findMention finds the edit only if findExternal could have a result.
func (c *check) findMention(ctx context.Context) error {
	pulls, err := c.git.Repository.ListOpenPullRequests(ctx, c.git.Base)
	if err != nil {
		return c.git.Explain("list the open pull requests", err)
	}
	for _, pull := range pulls {
		if gitops.MentionsGain(pull, c.update) {
			return c.search(ctx)
		}
	}
	c.hasSearchedExternal = true
	return nil
}

// setsVersion reports whether a commit has a candidate's version in all places of the edit.
func (c *check) setsVersion(ctx context.Context, commit string, candidate *candorv1alpha1.Candidate) (bool, error) {
	tree, image := c.git.TreeAt(commit), gitops.ScannedImage(c.facts(), candidate)
	for _, place := range c.edit.Places {
		content, err := tree.Find(ctx, place.File)
		if err != nil || !place.IsSetTo(content, image) {
			return false, err
		}
	}
	return true, nil
}

// compareExternal sets c.fit. A tool can move its pull request to another version.
func (c *check) compareExternal(ctx context.Context) error {
	own := gitops.FindCandidate(c.update, c.record.Tag)
	isSet, err := c.setsVersion(ctx, c.pull.Commit, own)
	switch {
	case err != nil:
		return c.git.Explain("read branch "+c.record.Branch, err)
	case !isSet:
		c.fit = gitops.Differs
	default:
		c.fit = gitops.Fits
		mayBeNewTradeOff := gitops.NeedsDraft(own) && c.record.ScanHash != gitops.ScanHash(own)
		c.record.NeedsComment = c.record.NeedsComment || c.record.Digest != own.Digest || mayBeNewTradeOff
		c.record.ScanHash = gitops.ScanHash(own)
		c.record.Commit, c.record.Digest = c.pull.Commit, own.Digest
	}
	return nil
}

// drop forgets the external pull request. If there is a caveat, it first tries to correct the result that it has posted there.
func (c *check) drop(ctx context.Context, caveat candorv1alpha1.Caveat) error {
	if caveat != "" && !c.record.NeedsComment {
		c.record.Caveat = caveat
		if err := c.annotate(ctx, &gitops.Result{}); err != nil {
			return err
		}
	}
	c.record = gitops.Forget(c.record)
	c.pull, c.fit = nil, gitops.NotCompared
	c.base.IsUnchanged = false
	return nil
}
