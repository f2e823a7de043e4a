// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func (c *check) conflict(branch string) *fault.Fault {
	return fault.Waitf(candorv1alpha1.ReasonPullRequestConflict, c.Git.PollInterval,
		"The pull request for branch %s already changes this value. Merge or close it.", branch)
}

// readQueue reads the cache. The result must not be modified.
func (c *check) readQueue(ctx context.Context) (gitops.Queue, error) {
	var all candorv1alpha1.ImageUpdateList
	if err := c.Client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return gitops.Queue{}, err
	}
	policies, err := cache.LoadPolicies(ctx, c.Client, metav1.NamespaceAll)
	settingsFor := func(namespace string) *imageupdate.Settings {
		return imageupdate.SettingsFor(policies, namespace, c.ClusterNamespace)
	}
	return gitops.Queue{Operating: c.operating, Updates: all.Items, SettingsFor: settingsFor, Now: c.Clock.Now()}, err
}

// findHolder returns another ImageUpdate whose open pull request changes the same value, or nil.
func (c *check) findHolder(queue gitops.Queue) *candorv1alpha1.ImageUpdate {
	for i := range queue.Updates {
		other := &queue.Updates[i]
		isOwn := client.ObjectKeyFromObject(other) == client.ObjectKeyFromObject(c.update)
		if !isOwn && other.Status.PullRequest.IsOpen() && other.Status.PullRequest.PlaceHash == c.record.PlaceHash {
			return other
		}
	}
	return nil
}

// checkPlace returns a fault if the open pull request of another ImageUpdate changes the same value.
func (c *check) checkPlace(ctx context.Context) error {
	queue, err := c.readQueue(ctx)
	if other := c.findHolder(queue); other != nil {
		return cmp.Or(c.share(other), c.conflict(other.Status.PullRequest.Branch))
	}
	return err
}

// readWait sets c.wait from the cache, and charges nothing.
func (c *check) readWait(ctx context.Context) error {
	queue, err := c.readQueue(ctx)
	if err == nil && c.findHolder(queue) == nil {
		c.wait = queue.WaitFor(c.update, c.settings, c.record.PlaceHash)
	}
	return err
}

// reserve charges both budgets and stores the intent, so that a restarted manager looks for the pull request. If the proposal's turn has
// not come, reserve sets c.wait instead.
func (c *check) reserve(ctx context.Context, attempt string) error {
	c.reserving.Lock()
	defer c.reserving.Unlock()
	if err := c.checkPlace(ctx); err != nil {
		return err
	}
	queue, err := c.readQueue(ctx)
	if err != nil {
		return err
	}
	if c.record.Wait != nil && c.isPeriodic {
		// After a crash, the wait must not be read from budgets that already count this attempt. The saved record has no inputsHash.
		if err := c.save(ctx, nil); err != nil {
			return err
		}
	}
	err = c.updateAttempts(ctx, func(operating *candorv1alpha1.OperatingPolicy) {
		queue.Operating = operating.DeepCopy()
		gitops.Release(queue.Operating, attempt) // a retry counts once
		c.wait = queue.WaitFor(c.update, c.settings, c.record.PlaceHash)
		if c.wait == nil || c.wait.Reason == candorv1alpha1.WaitBudget { // Reserve also corrects the attempts that exhaust a budget
			c.wait = gitops.Reserve(operating, c.settings, c.update.Namespace, attempt, queue.Now)
		}
	})
	if err != nil || c.wait != nil {
		return err
	}
	c.record.State, c.record.Wait = candorv1alpha1.PullRequestReserved, nil
	return c.save(ctx, nil)
}

func (c *check) release(ctx context.Context, attempt string) error {
	c.record.State = ""
	return c.updateAttempts(ctx, func(operating *candorv1alpha1.OperatingPolicy) { gitops.Release(operating, attempt) })
}
