// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
)

// unstoredCheck has the latest check of an ImageUpdate, which applies for as long as the status has the stored one.
type unstoredCheck struct{ stored, latest candorv1alpha1.LastCheck }

// recallLastCheck gives the record what saveResult has kept in memory, or else the schedule that a restart has lost.
func (c *check) recallLastCheck() {
	c.record.NextCheckTime = pullrequest.ResumeSchedule(c.update, c.startTime, c.Git.PollInterval)

	kept, _ := c.unstored.Load(client.ObjectKeyFromObject(c.update))
	if last, isKept := kept.(unstoredCheck); isKept && equality.Semantic.DeepEqual(last.stored, c.update.Status.PullRequest.LastCheck) {
		c.record.LastCheck = last.latest
	}
}

// saveResult is like save for the end of a check. If that check has found nothing new, it keeps the record's LastCheck in memory instead.
func (c *check) saveResult(ctx context.Context, change func(*candorv1alpha1.ImageUpdate)) error {
	key := client.ObjectKeyFromObject(c.update)

	return c.writeStatus(ctx, func(u *candorv1alpha1.ImageUpdate) bool {
		stored := u.DeepCopy()
		c.applyRecord(u, change)

		c.unstored.Delete(key)
		isWorthStoring := pullrequest.IsWorthStoring(stored, u, c.Clock.Now(), c.Git.PollInterval)
		if !isWorthStoring && stored.Status.PullRequest != nil {
			c.unstored.Store(key, unstoredCheck{stored: stored.Status.PullRequest.LastCheck, latest: c.record.LastCheck})
		}
		return isWorthStoring
	})
}

// save stores the record and applies change, which can be nil.
func (c *check) save(ctx context.Context, change func(*candorv1alpha1.ImageUpdate)) error {
	return c.writeStatus(ctx, func(u *candorv1alpha1.ImageUpdate) bool {
		stored := u.Status.DeepCopy()
		c.applyRecord(u, change)
		return !equality.Semantic.DeepEqual(stored, &u.Status)
	})
}

func (c *check) applyRecord(u *candorv1alpha1.ImageUpdate, change func(*candorv1alpha1.ImageUpdate)) {
	u.Status.PullRequest = c.record.DeepCopy()
	if equality.Semantic.DeepEqual(c.record, candorv1alpha1.PullRequestStatus{}) {
		u.Status.PullRequest = nil
	}
	u.Status.PullRequestHistory = slices.Clone(c.history)

	if change != nil {
		change(u)
	}
}

// writeStatus applies change to the latest ImageUpdate, and writes its status if change returns true. It retries conflicts, because other
// controllers write the other fields.
func (c *check) writeStatus(ctx context.Context, change func(*candorv1alpha1.ImageUpdate) bool) error {
	var reader client.Reader = c.Client
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		var u candorv1alpha1.ImageUpdate
		if err := reader.Get(ctx, client.ObjectKeyFromObject(c.update), &u); err != nil {
			return err
		}
		reader = c.APIReader

		if !change(&u) {
			return nil
		}
		return c.Client.Status().Update(ctx, &u)
	})
}

// updateOperating applies change to the latest OperatingPolicy and writes its status if that has changed.
func (c *check) updateOperating(ctx context.Context, change func(*candorv1alpha1.OperatingPolicy)) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		var operating candorv1alpha1.OperatingPolicy
		if err := c.APIReader.Get(ctx, client.ObjectKeyFromObject(c.operating), &operating); err != nil {
			return err
		}
		before := operating.Status.DeepCopy()
		change(&operating)
		c.operating.Status = operating.Status
		if equality.Semantic.DeepEqual(before, &operating.Status) {
			return nil
		}
		return c.Client.Status().Update(ctx, &operating)
	})
}
