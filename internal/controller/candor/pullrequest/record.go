// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
)

// These are the limits of the fields in status.pullRequest.
const maxDeclinedTags, maxDiff, maxURL = 32, 4096, 2048

func (c *check) forget() {
	c.record = candorv1alpha1.PullRequestStatus{DeclinedTags: c.record.DeclinedTags, Rendering: c.record.Rendering}
}

// pause is for a record that Candor stops checking. It keeps the record of an open pull request, but without a state. Otherwise, Candor
// could later open a second pull request for the same place, or close one that a user has edited.
func (c *check) pause() {
	if c.record.State == candorv1alpha1.PullRequestOpen || c.isPaused() {
		c.record.State, c.record.InputsHash, c.record.NextCheckTime = "", "", metav1.Time{}
	} else {
		c.forget()
	}
}

func (c *check) isPaused() bool { return c.record.State == "" && c.record.TextHash != "" }

// owner identifies the cluster and the namespace.
func (c *check) owner() string { return gitops.Hash(c.operating.UID, c.update.Namespace) }

// refresh reads the state of the recorded pull request.
func (c *check) refresh(ctx context.Context) error {
	if c.record.Number == 0 {
		return c.find(ctx)
	}
	pull, err := c.git.Repository.GetPullRequest(ctx, c.record.Number)
	if forge.IsNotFound(err) { // the base branch is readable, so a user has deleted the pull request
		pull = &forge.PullRequest{Number: c.record.Number, URL: c.record.URL, State: forge.Closed}
	} else if err != nil {
		return c.git.Explain("read the pull request", err)
	}
	return c.observe(ctx, pull)
}

// find records the pull request for the record's branch, if there is one.
func (c *check) find(ctx context.Context) error {
	pull, err := c.git.Repository.FindPullRequest(ctx, c.git.Base, c.record.Branch)
	if err != nil {
		return c.git.Explain("search for pull requests", err)
	} else if pull == nil {
		c.pull, c.record.State, c.record.BaseCommit = nil, "", ""
		return nil
	}
	return c.observe(ctx, pull)
}

// readBranch returns the latest commit of the record's branch. The result is empty if the branch does not exist.
func (c *check) readBranch(ctx context.Context) (forge.Commit, error) {
	head, err := c.git.Repository.GetBranch(ctx, c.record.Branch)
	if err != nil && !forge.IsNotFound(err) {
		return head, c.git.Explain("read branch "+c.record.Branch, err)
	}
	return head, nil
}

func textHash(pull *forge.PullRequest) string {
	return gitops.Hash(pull.Title, strings.TrimSpace(pull.Body))
}

// observe records the state of a pull request, and whether a user has changed it.
func (c *check) observe(ctx context.Context, pull *forge.PullRequest) error {
	r := &c.record
	switch {
	case pull.State == forge.Merged:
		r.State = candorv1alpha1.PullRequestMerged
	case pull.State == forge.Closed && gitops.IsClosedBody(pull.Body):
		r.State = candorv1alpha1.PullRequestClosed
	case pull.State == forge.Closed:
		if r.State = candorv1alpha1.PullRequestDeclined; !slices.Contains(r.DeclinedTags, r.Tag) {
			r.DeclinedTags = append(r.DeclinedTags[max(len(r.DeclinedTags)+1-maxDeclinedTags, 0):], r.Tag)
		}
	case c.isUnchanged && r.State == candorv1alpha1.PullRequestOpen && r.Commit == pull.Commit && r.TextHash == textHash(pull):
		// This check writes nothing, so it does not matter that the server updates pull.Commit late.
	default:
		head, err := c.readBranch(ctx)
		if err != nil {
			return err
		}
		// The owner is checked only once, because it changes if the OperatingPolicy is created again.
		isForeign := r.TextHash == "" && !gitops.IsOwnBody(pull.Body, c.owner())
		text := textHash(pull)
		r.State, r.Commit, r.TextHash = candorv1alpha1.PullRequestOpen, cmp.Or(r.Commit, head.ID), cmp.Or(r.TextHash, text)
		r.LeftAlone = r.LeftAlone || r.Commit != head.ID || r.TextHash != text || !gitops.IsOwnCommit(head.Message, r.Branch) ||
			isForeign || gitops.IsClosedBody(pull.Body)
	}
	if c.pull, r.Number, r.URL = pull, pull.Number, fault.OneLine(pull.URL, maxURL); !r.IsOpen() {
		r.BaseCommit = ""
	}
	return nil
}

// describeRecord returns the outcome for the state of the recorded pull request.
func (c *check) describeRecord() *outcome {
	subject := "Pull request " + c.record.URL
	switch c.record.State {
	case candorv1alpha1.PullRequestOpen:
		if c.record.LeftAlone {
			return &outcome{candorv1alpha1.ReasonPullRequestLeftAlone, subject + " is open. " +
				"Candor will not close it, because a user changed it, or it was opened for another namespace or cluster or before a restore.", c.Git.PollInterval}
		}
		return &outcome{candorv1alpha1.ReasonPullRequestOpen, subject + " is open.", c.Git.PollInterval}
	case candorv1alpha1.PullRequestMerged:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestMerged, message: subject + " was merged."}
	case candorv1alpha1.PullRequestDeclined:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestDeclined, message: subject + " was closed by a user."}
	case candorv1alpha1.PullRequestClosed:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestClosed, message: subject + " was obsolete, so Candor closed it."}
	default:
		c.pause()
		return &outcome{reason: candorv1alpha1.ReasonNoProposal, message: "Candor proposes no image. The Ready condition has the cause."}
	}
}
