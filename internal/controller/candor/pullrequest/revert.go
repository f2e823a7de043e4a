// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// revertRetry is the time until Candor repeats a failed request for a revert. A workload is failing meanwhile.
const revertRetry = time.Minute

// errChangedSince means that there is nothing that Candor can restore.
var errChangedSince = errors.New("a later commit has changed the value")

// checkRevert opens, follows or closes the pull request that goes back. A failure in Git only adds to the check's result, through the
// returned function.
func (c *check) checkRevert(ctx context.Context) (func(*pullrequest.Result), error) {
	if !pullrequest.MustCheckRevert(c.facts()) {
		return func(*pullrequest.Result) {}, nil
	}
	if err := c.Watchdog.Check(); err != nil {
		return nil, err
	}

	var message string
	recheck := c.Git.PollInterval
	switch err := c.syncRevert(ctx); {
	case errors.Is(err, errChangedSince):
		message = " Candor opens no pull request that goes back, because " + err.Error() + "."
	case forge.IsRefusal(err):
		message = explainMissing("the pull request that goes back", err)
	case err != nil:
		message, recheck = explainMissing("the pull request that goes back", err), min(recheck, revertRetry)
	}

	note := func(result *pullrequest.Result) {
		result.Message += message
		result.IsProvisional = result.IsProvisional || message != ""
		result.Recheck, result.KeepsSchedule = lifecycle.Earliest(result.Recheck, recheck), false
	}
	return note, c.saveRevert(ctx)
}

// saveRevert gives the alarm its link at once.
func (c *check) saveRevert(ctx context.Context) error {
	return c.writeStatus(ctx, func(u *candorv1alpha1.ImageUpdate) bool {
		if stored := u.Status.PullRequest; stored != nil && equality.Semantic.DeepEqual(stored.AutomaticMerge, c.record.AutomaticMerge) {
			return false
		}
		c.applyRecord(u, nil)
		return true
	})
}

func (c *check) syncRevert(ctx context.Context) error {
	git, err := c.Git.Open(ctx, gitaccess.Request{Update: c.update, Settings: c.settings, AllowedHosts: c.operating.Spec.AllowedGitHosts, Record: c.record})
	if err != nil {
		return err
	}

	c.reverting.Lock() // several images of a release can fail together
	defer c.reverting.Unlock()

	branch, isNeeded := pullrequest.RevertBranch(c.facts()), pullrequest.NeedsRevert(c.facts())
	pull, err := git.Repository.FindPullRequest(ctx, git.Base, branch)

	switch {
	case err != nil:
	case pull == nil && isNeeded:
		pull, err = c.openRevert(ctx, git, branch)
	case pull == nil: // a user has deleted it, or has changed its base branch
		pull = &forge.PullRequest{URL: c.record.AutomaticMerge.RevertURL, State: forge.Closed}
	case pull.State == forge.Open && !isNeeded:
		pull, err = git.Repository.UpdatePullRequest(ctx, pull.Number, forge.Closed, pullrequest.ClosedBody(pull.Body, "the failure has ended", c.Clock.Now()))
	case pull.State == forge.Closed && isNeeded && pullrequest.IsClosedBody(pull.Body): // the workload has failed again
		pull, err = git.Repository.UpdatePullRequest(ctx, pull.Number, forge.Open, pullrequest.RevertBody(c.facts(), c.owner()))
	}
	if err != nil {
		return err
	}

	before := c.record.AutomaticMerge.RevertState
	c.record = pullrequest.ObserveRevert(c.record, pull)
	if state := c.record.AutomaticMerge.RevertState; state != before && state == candorv1alpha1.PullRequestOpen {
		c.log(ctx).Info("Opened a pull request", "url", withoutSecrets(pullrequest.URL(pull)), "cause", "an automatic merge has failed")
	}
	return nil
}

// openRevert counts against no limit, because each of Candor's merges has at most one.
func (c *check) openRevert(ctx context.Context, git *gitaccess.Session, branch string) (*forge.PullRequest, error) {
	files, err := restoreFiles(ctx, git, c.record.AutomaticMerge)
	if err != nil {
		return nil, err
	}

	title, author := pullrequest.RevertTitle(c.facts()), pullrequest.SignOff(c.settings.Rules)
	if _, err = git.Repository.GetBranch(ctx, branch); forge.IsNotFound(err) { // a manager can have stopped after it created the branch
		_, err = git.Repository.CreateBranch(ctx, forge.Change{
			Base: git.Base, BaseCommit: git.Head, Branch: branch, Files: files, Message: pullrequest.CommitMessage(title, branch, author), Author: author,
		})
	}
	if err != nil {
		return nil, err
	}

	return git.Repository.CreatePullRequest(ctx, forge.NewPullRequest{
		Base: git.Base, Branch: branch, Title: title, Body: pullrequest.RevertBody(c.facts(), c.owner()),
	})
}

// restoreFiles needs no rendering, so a chart repository that is down does not hold up the way back.
func restoreFiles(ctx context.Context, git *gitaccess.Session, m *candorv1alpha1.AutomaticMerge) ([]forge.ChangedFile, error) {
	changes, before, now := manifest.ParseDiff(m.Diff), git.TreeAt(m.BaseCommit), git.Tree()

	var files []forge.ChangedFile
	for _, name := range slices.Sorted(maps.Keys(changes)) {
		original, originalErr := before.Find(ctx, name)
		current, err := now.Find(ctx, name)
		if err := cmp.Or(originalErr, err); err != nil {
			return nil, err
		}

		restored, isRestored := manifest.Restore(original, current, changes[name])
		if !isRestored {
			return nil, errChangedSince
		}
		files = append(files, forge.ChangedFile{File: now.File(name), Content: restored})
	}
	return files, nil
}
