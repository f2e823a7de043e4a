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
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// readSurroundings reads the other ImageUpdates from the cache, if a merge can depend on them.
func (c *check) readSurroundings(ctx context.Context) error {
	c.surroundings = merge.Facts{Settings: c.merging}

	hasVersion := c.record.Tag != "" || pullrequest.Proposal(c.update) != nil || len(c.record.Others) > 0
	mayHavePlan := c.merging != nil && hasVersion
	mayNeedRevert := rollout.FindProblem(c.update) != nil || c.record.AutomaticMerge != nil
	if !mayHavePlan && !mayNeedRevert {
		return nil
	}

	var list candorv1alpha1.ImageUpdateList
	if err := c.Client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing ImageUpdates: %w", err)
	}
	for i := range list.Items {
		if u := &list.Items[i]; u.Namespace != c.update.Namespace || u.Name != c.update.Name {
			c.surroundings.Others = append(c.surroundings.Others, u)
		}
	}

	policies, err := cache.LoadPolicies(ctx, c.Client, metav1.NamespaceAll)
	isJoined := policies.JoinedTo(c.update.Namespace)
	c.surroundings.LearnsFrom = func(other string) bool { return other == c.update.Namespace || isJoined(other) }
	return err
}

// reread starts the check again without any earlier or shared response. It takes the repository's turn until the check ends, because each
// merge moves the base branch, on which the next edit must be rendered.
func (c *check) reread(ctx context.Context) error {
	stored, _ := c.mergeTurns.LoadOrStore(c.git.RepositoryHash, &sync.Mutex{})
	c.turn = stored.(*sync.Mutex)
	c.turn.Lock()

	c.Readings = pullrequest.Readings{IsFresh: true, Siblings: c.Siblings}
	c.edit, c.open, c.isPullListed, c.isPeriodic = nil, nil, false, false
	c.record = pullrequest.WithoutSearch(c.record)
	return c.readSurroundings(ctx)
}

// readHold records what the server's rules mean for a merge. If the credentials cannot read the rules, Candor does not merge.
func (c *check) readHold(ctx context.Context) error {
	state, err := c.git.Repository.GetMergeState(ctx, c.Pull)
	switch {
	case isDenied(err):
		state = forge.MergeState{Hold: forge.HoldPermission, Detail: c.git.Explain("read the rules for a merge", err).Error()}
	case err != nil:
		return c.git.Explain("read the rules for a merge", err)
	}

	c.mergeState = state
	c.record = pullrequest.ObserveHold(c.facts(), cmp.Or(candorv1alpha1.MergeHold(state.Hold), candorv1alpha1.HoldNone), state.Detail)
	return nil
}

// merge merges the judged commit. After any error but a refusal, the record keeps the request, and the next check reads its result.
func (c *check) merge(ctx context.Context) error {
	c.commentOnEvidence(ctx)
	if err := c.confirm(ctx); err != nil {
		return err
	}
	if head, err := c.git.Repository.GetHead(ctx, c.git.Base); err != nil {
		return c.git.Explain("read branch "+c.git.Base, err)
	} else if head != c.git.Head {
		return errors.New("the base branch changed before the merge")
	}

	if isRecorded, err := c.recordRequest(ctx); !isRecorded {
		return err
	}

	err := c.git.Repository.Merge(ctx, c.Pull, c.mergeState)
	if forge.IsRefusal(err) {
		c.Metrics.countMerge(mergeRefused)
		c.record = pullrequest.ObserveRefusal(c.facts(), err)
		return nil
	}
	if err != nil {
		c.Pull = nil // it may be merged now
		return c.git.Explain("merge the pull request", err)
	}

	c.log(ctx).Info("Merged a pull request", "url", withoutSecrets(c.record.URL), "cause", "it met the conditions of fixes.merge")
	merged := *c.Pull
	merged.State = forge.Merged
	return c.observe(ctx, &merged)
}

// recordRequest stores the request if the plan is still due. Only one check at a time does so, because the request ends the turn of the
// namespace and of the release.
func (c *check) recordRequest(ctx context.Context) (bool, error) {
	c.reserving.Lock()
	defer c.reserving.Unlock()

	var latest candorv1alpha1.ImageUpdate
	if err := errors.Join(c.Client.Get(ctx, client.ObjectKeyFromObject(c.update), &latest), c.readSurroundings(ctx)); err != nil {
		return false, err
	}
	// Staging can have failed during the rendering. The record stays as it was stored before this check.
	latest.Status.PullRequest = c.update.Status.PullRequest
	c.update.Status = latest.Status

	if c.record = pullrequest.NotePlan(c.facts()); !c.record.MergePlan.HasReason(candorv1alpha1.MergeDue) {
		return false, nil
	}
	c.record = pullrequest.RequestMerge(c.facts(), c.git.Head)
	err := c.save(ctx, nil)
	return err == nil, err
}

// commentOnEvidence holds up no merge, because a token can lack the permission to comment.
func (c *check) commentOnEvidence(ctx context.Context) {
	isAmong := func(comments []string) bool {
		return slices.ContainsFunc(comments, func(comment string) bool { return strings.Contains(comment, pullrequest.EvidenceMarker) })
	}

	log := c.log(ctx).WithValues("url", withoutSecrets(c.record.URL), "cause", "Candor is about to merge it")
	if err := c.addComment(ctx, log, c.record.Number, pullrequest.EvidenceComment(c.facts(), c.git.Head), isAmong); err != nil {
		log.Error(err, "Failed to comment on a pull request")
	}
}

// enqueueWaiting enqueues the ImageUpdates whose plan depends on a changed one. Only those whose plan changes contact the Git server.
func (r *Reconciler) enqueueWaiting(ctx context.Context, e event.UpdateEvent, requests requestQueue) {
	before, after := e.ObjectOld.(*candorv1alpha1.ImageUpdate), e.ObjectNew.(*candorv1alpha1.ImageUpdate)
	mayEndWait := merge.MayEndWait(before, after, r.Clock.Now())
	hasNewPlan := !pullrequest.IsSamePlan(before.Status.PullRequest, after.Status.PullRequest)
	if !mayEndWait && !hasNewPlan {
		return
	}

	var list candorv1alpha1.ImageUpdateList
	_ = r.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency) // reading the cache does not fail
	for i := range list.Items {
		u := &list.Items[i]
		isNeighbor := u.Namespace == after.Namespace && u.Status.PullRequest != nil && u.Status.PullRequest.MergePlan != nil
		if isNeighbor || (mayEndWait && merge.AwaitsOthers(u)) {
			requests.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
		}
	}
}
