// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/model"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// These are the limits of the fields in status.pullRequest.
const maxDeclinedTags, maxDiff, maxURL = 32, 4096, 2048

// mergeDelay is how long a pull request stays open once the base branch has its change. During a merge, a server updates the base branch
// before it marks the pull request as merged.
const mergeDelay = time.Minute

// check is one comparison of an ImageUpdate with the Git server.
type check struct {
	*Reconciler
	inputs
	// record is the ImageUpdate's status.pullRequest.
	record candorv1alpha1.PullRequestStatus

	repository           forge.Repository
	base, repositoryHash string
	// pull is the recorded pull request, as the server last returned it.
	pull *forge.PullRequest
}

func (c *check) forget() {
	c.record = candorv1alpha1.PullRequestStatus{DeclinedTags: c.record.DeclinedTags}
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

// run brings the pull request up to date. An error is either an *outcome or a failure of the Kubernetes API.
func (c *check) run(ctx context.Context) (*outcome, error) {
	proposal := gitops.Proposal(c.update)
	if proposal == nil && !c.record.IsOpen() {
		return c.describeRecord(), nil
	}
	if err := c.connect(ctx); err != nil {
		return nil, err
	}
	if c.record.RepositoryHash != c.repositoryHash {
		c.forget()
	}
	head, err := c.repository.GetBranch(ctx, c.base)
	if err != nil {
		return nil, c.failed("read branch "+c.base, err)
	}
	if c.record.IsOpen() || c.isPaused() {
		if err := c.refresh(ctx); err != nil {
			return nil, err
		}
		if c.record.LeftAlone && c.record.IsOpen() || c.record.State == candorv1alpha1.PullRequestMerged {
			return c.describeRecord(), nil
		}
	}
	if proposal == nil {
		return c.close(ctx, "the image has no open Findings or a scan no longer supports the update")
	}
	if c.record.IsOpen() && c.record.Tag != proposal.Tag {
		if result, err := c.close(ctx, "a scan supports another image"); err != nil || c.record.IsOpen() {
			return result, err
		}
	}
	switch last := c.lastCondition(); {
	case !c.record.IsOpen() && slices.Contains(c.record.DeclinedTags, proposal.Tag):
		return &outcome{reason: candorv1alpha1.ReasonPullRequestDeclined, message: fmt.Sprintf(
			"A user closed the pull request for tag %s. Candor does not propose this tag again.", proposal.Tag)}, nil
	case c.record.BaseCommit != head.ID:
		return c.search(ctx, head.ID)
	case c.record.IsOpen():
		return c.describeRecord(), nil
	default:
		return &outcome{last.Reason, last.Message, c.PollInterval}, nil
	}
}

// search finds the image in a commit of the base branch. It closes a pull request that no longer fits, and opens the one that does.
func (c *check) search(ctx context.Context, commit string) (*outcome, error) {
	files, entries, err := c.readFiles(ctx, commit)
	if err != nil {
		return nil, err
	}
	query := gitops.NewQuery(c.update, c.policy.Spec.GitOpsRepo)
	found := manifest.Find(files, query)
	c.record.RepositoryHash, c.record.BaseCommit = c.repositoryHash, commit
	if c.record.IsOpen() {
		isStillThere := found.Outcome == manifest.Ambiguous && slices.ContainsFunc(found.Places, func(p manifest.Place) bool {
			isDigestValid := p.Image.Digest == "" || c.record.Digest == query.Proposed.Digest
			return isDigestValid && gitops.PlaceHash(c.repositoryHash, p) == c.record.PlaceHash
		})
		if isStillThere || found.Outcome == manifest.Found && gitops.Branch(c.base, found) == c.record.Branch {
			return c.revise(ctx)
		}
		last := c.lastCondition()
		hasWaited := last.Reason == candorv1alpha1.ReasonRolloutPending && c.Clock.Since(last.LastTransitionTime.Time) >= mergeDelay
		if found.Outcome == manifest.AlreadyUpdated && !hasWaited {
			reason, message := gitops.Explain(query, found)
			return nil, &outcome{reason, message, min(c.PollInterval, mergeDelay)}
		}
		if result, err := c.close(ctx, "the change no longer applies to the base branch"); err != nil || c.record.IsOpen() {
			return result, err
		}
		c.record.BaseCommit = commit
	}
	if found.Outcome != manifest.Found {
		reason, message := gitops.Explain(query, found)
		return &outcome{reason, message, c.PollInterval}, nil
	}
	if gitops.IsOutdated(c.update) {
		return nil, &outcome{candorv1alpha1.ReasonNoProposal, fmt.Sprintf(
			"The registry has changed since tag %s was scanned. Candor is waiting for another scan.", query.Proposed.Tag), c.PollInterval}
	}
	place, branch := found.Places[0], gitops.Branch(c.base, found)
	c.record = candorv1alpha1.PullRequestStatus{
		DeclinedTags: c.record.DeclinedTags, RepositoryHash: c.repositoryHash, BaseCommit: commit, Branch: branch,
		PlaceHash: gitops.PlaceHash(c.repositoryHash, place), Tag: query.Proposed.Tag, Digest: query.Proposed.Digest,
		Diff: strings.ToValidUTF8(found.Edit.Diff[:min(len(found.Edit.Diff), maxDiff)], ""),
	}
	if model.IsAuditMode(c.operating) {
		return &outcome{candorv1alpha1.ReasonAuditOnly, fmt.Sprintf("The OperatingPolicy is in Audit mode, so Candor did not change %s. "+
			"The change is in status.pullRequest.diff.", fault.OneLine(place.String(), 400)), c.PollInterval}, nil
	}
	if err := c.checkOthers(ctx, false); err != nil {
		return nil, err
	}
	if err := c.checkCandidates(ctx, files, query); err != nil {
		return nil, err
	}
	return c.open(ctx, gitops.Title(query), forge.Change{
		Base: c.base, BaseCommit: commit, Branch: branch, Message: gitops.CommitMessage(query, branch),
		File: entries[place.File], Content: found.Edit.Content,
	})
}

// refresh reads the state of the recorded pull request.
func (c *check) refresh(ctx context.Context) error {
	if c.record.Number == 0 {
		return c.find(ctx)
	}
	pull, err := c.repository.GetPullRequest(ctx, c.record.Number)
	if forge.IsNotFound(err) { // the base branch is readable, so a user has deleted the pull request
		pull = &forge.PullRequest{Number: c.record.Number, URL: c.record.URL, State: forge.Closed}
	} else if err != nil {
		return c.failed("read the pull request", err)
	}
	return c.observe(ctx, pull)
}

// find records the pull request for the record's branch, if there is one.
func (c *check) find(ctx context.Context) error {
	pull, err := c.repository.FindPullRequest(ctx, c.base, c.record.Branch)
	if err != nil {
		return c.failed("search for pull requests", err)
	} else if pull == nil {
		c.pull, c.record.State, c.record.BaseCommit = nil, "", ""
		return nil
	}
	return c.observe(ctx, pull)
}

// readBranch returns the latest commit of the record's branch. The result is empty if the branch does not exist.
func (c *check) readBranch(ctx context.Context) (forge.Commit, error) {
	head, err := c.repository.GetBranch(ctx, c.record.Branch)
	if err != nil && !forge.IsNotFound(err) {
		return head, c.failed("read branch "+c.record.Branch, err)
	}
	return head, nil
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
	default:
		head, err := c.readBranch(ctx)
		if err != nil {
			return err
		}
		// The owner is checked only once, because it changes if the OperatingPolicy is created again.
		isForeign := r.TextHash == "" && !gitops.IsOwnBody(pull.Body, c.owner())
		text := gitops.Hash(pull.Title, strings.TrimSpace(pull.Body))
		r.State, r.Commit, r.TextHash = candorv1alpha1.PullRequestOpen, cmp.Or(r.Commit, head.ID), cmp.Or(r.TextHash, text)
		r.LeftAlone = r.LeftAlone || r.Commit != head.ID || r.TextHash != text || !gitops.IsOwnCommit(head.Message, r.Branch) ||
			isForeign || gitops.IsClosedBody(pull.Body)
	}
	if c.pull, r.Number, r.URL = pull, pull.Number, fault.OneLine(pull.URL, maxURL); !r.IsOpen() {
		r.BaseCommit = ""
	}
	return nil
}

// revise replaces the description of the open pull request if its tag now refers to another image, except in Audit mode.
func (c *check) revise(ctx context.Context) (*outcome, error) {
	digest := c.update.Status.Proposal.Digest
	if c.record.Digest == digest || model.IsAuditMode(c.operating) {
		return c.describeRecord(), nil
	}
	if err := c.confirm(ctx); err != nil {
		return nil, err
	}
	textHash := c.record.TextHash
	c.record.TextHash = "" // so that a restarted manager does not take the new text for a user's edit
	if err := c.save(ctx, nil); err != nil {
		return nil, err
	}
	pull, err := c.repository.UpdatePullRequest(ctx, c.record.Number, forge.Open, c.body())
	if err != nil {
		if isRefusal(err) {
			c.record.TextHash = textHash
		}
		return nil, c.failed("edit the pull request", err)
	}
	c.record.Digest = digest
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

func (c *check) body() string {
	return gitops.Body(c.update, c.policy.Spec.GitOpsRepo, c.Cluster, c.owner())
}

// close closes the recorded pull request if it is open, except in Audit mode.
func (c *check) close(ctx context.Context, cause string) (*outcome, error) {
	if !c.record.IsOpen() || model.IsAuditMode(c.operating) {
		return c.describeRecord(), nil
	}
	if err := c.confirm(ctx); err != nil {
		return nil, err
	}
	pull, err := c.repository.UpdatePullRequest(ctx, c.record.Number, forge.Closed, gitops.ClosedBody(c.pull.Body, cause, c.Clock.Now()))
	if err != nil {
		return nil, c.failed("close the pull request", err)
	}
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

// open adopts the pull request for a change, or opens it. If Candor closed it earlier, it is reopened if possible.
func (c *check) open(ctx context.Context, title string, change forge.Change) (*outcome, error) {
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
			"Branch %s has commits that Candor did not make. Delete the branch, or open a pull request for it.", change.Branch), c.PollInterval}
	}
	attempt := gitops.Hash(c.repositoryHash, change.Branch, c.pull) // each reopening is another attempt
	if err := c.reserve(ctx, attempt); err != nil {
		return nil, err
	}
	if err := c.confirm(ctx); err != nil {
		return nil, errors.Join(err, c.release(ctx, attempt))
	}

	if head.ID == "" {
		if head.ID, err = c.repository.CreateBranch(ctx, change); err != nil {
			failure := c.failed("create branch "+change.Branch, err)
			if failure.reason == candorv1alpha1.ReasonGitUnavailable && c.policy.Spec.GitOpsRepo.Provider == candorv1alpha1.GitProviderGitea {
				failure.message += " Gitea responds with status 500 if a rule protects branches named candor/*."
			}
			return nil, cmp.Or(c.release(ctx, attempt), error(failure))
		}
	}
	const action = "open the pull request"
	var pull *forge.PullRequest
	if c.pull != nil {
		pull, err = c.repository.UpdatePullRequest(ctx, c.pull.Number, forge.Open, c.body())
	}
	if forge.IsUnprocessable(err) { // GitHub cannot reopen a pull request whose branch was created again
		// Without a number, a restarted manager searches for the branch's latest pull request.
		c.pull, c.record.Number, c.record.URL = nil, 0, ""
		if err := c.save(ctx, nil); err != nil {
			return nil, err
		}
	}
	if c.pull == nil {
		pull, err = c.repository.CreatePullRequest(ctx, change.Base, change.Branch, title, c.body())
	}
	if isRefusal(err) {
		return nil, cmp.Or(c.release(ctx, attempt), error(c.failed(action, err)))
	} else if err != nil {
		return nil, c.failed(action, err) // the record stays Reserved, because the request may have succeeded
	}
	c.record.Commit, c.record.BaseCommit = head.ID, change.BaseCommit
	err = c.observe(ctx, pull)
	return c.describeRecord(), err
}

// checkCandidates returns an outcome if a pull request for another candidate is open. No ImageUpdate records such a pull request if it
// belongs to another cluster, or if the status was lost in a restore.
func (c *check) checkCandidates(ctx context.Context, files []manifest.File, query manifest.Query) error {
	for _, candidate := range c.update.Status.Candidates {
		if candidate.Tag == c.record.Tag {
			continue
		}
		query.Proposed.Tag, query.Proposed.Digest = candidate.Tag, candidate.Digest
		found := manifest.Find(files, query)
		if found.Outcome != manifest.Found {
			continue
		}
		branch := gitops.Branch(c.base, found)
		if pull, err := c.repository.FindPullRequest(ctx, c.base, branch); err != nil {
			return c.failed("search for pull requests", err)
		} else if pull != nil && pull.State == forge.Open {
			return c.conflict(branch)
		}
	}
	return nil
}

func (c *check) conflict(branch string) *outcome {
	return &outcome{
		candorv1alpha1.ReasonPullRequestConflict,
		fmt.Sprintf("The pull request for branch %s already changes this value. Merge or close it.", branch), c.PollInterval,
	}
}

// checkOthers returns an outcome if the open pull requests of other ImageUpdates prevent this one.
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
			return c.conflict(other.Status.PullRequest.Branch)
		} else if other.Namespace == c.update.Namespace {
			open++
		}
	}
	if isNew && open >= cmp.Or(c.policy.Spec.GitOpsRepo.MaxOpenPullRequests, gitops.DefaultMaxOpen) {
		return &outcome{candorv1alpha1.ReasonPullRequestLimitReached, fmt.Sprintf("The namespace has reached its limit of open pull "+
			"requests (%d). Merge or close one, or raise gitOpsRepo.maxOpenPullRequests.", open), c.PollInterval}
	}
	return nil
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
		exhausted = gitops.Reserve(operating, c.policy, attempt, c.Clock.Now())
	})
	if err != nil {
		return err
	}
	if exhausted != nil {
		return &outcome{
			candorv1alpha1.ReasonPullRequestLimitReached, exhausted.Error() + ". Wait, or raise maxPullRequests.",
			min(lifecycle.UntilTime(exhausted.ResetTime, c.Clock.Now()), gitops.MaxWindow),
		}
	}
	c.record.State = candorv1alpha1.PullRequestReserved
	return c.save(ctx, nil)
}

func (c *check) release(ctx context.Context, attempt string) error {
	c.record.State = ""
	return c.updateAttempts(ctx, func(operating *candorv1alpha1.OperatingPolicy) { gitops.Release(operating, attempt) })
}

// confirm checks that a write is still needed and allowed. It bypasses the cache, which may be stale.
func (c *check) confirm(ctx context.Context) error {
	latest, err := readInputs(ctx, c.APIReader, client.ObjectKeyFromObject(c.update))
	if err != nil {
		return err
	} else if latest.hash() != c.hash() {
		return errors.New("the ImageUpdate or its policies changed during the reconciliation")
	}
	return c.Watchdog.Check()
}

// describeRecord returns the outcome for the state of the recorded pull request.
func (c *check) describeRecord() *outcome {
	subject := "Pull request " + c.record.URL
	switch c.record.State {
	case candorv1alpha1.PullRequestOpen:
		if c.record.LeftAlone {
			return &outcome{candorv1alpha1.ReasonPullRequestLeftAlone, subject + " is open. " +
				"Candor will not close it, because a user changed it, or it was opened for another namespace or cluster or before a restore.", c.PollInterval}
		}
		return &outcome{candorv1alpha1.ReasonPullRequestOpen, subject + " is open.", c.PollInterval}
	case candorv1alpha1.PullRequestMerged:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestMerged, message: subject + " was merged."}
	case candorv1alpha1.PullRequestDeclined:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestDeclined, message: subject + " was closed by a user."}
	case candorv1alpha1.PullRequestClosed:
		return &outcome{reason: candorv1alpha1.ReasonPullRequestClosed, message: subject + " was obsolete, so Candor closed it."}
	default:
		c.pause()
		return &outcome{reason: candorv1alpha1.ReasonNoProposal, message: "No scan has proven a better image. See the Ready condition."}
	}
}
