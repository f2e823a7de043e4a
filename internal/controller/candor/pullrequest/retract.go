// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"errors"
	"slices"
	"time"

	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// retractionRetry is the time until a failed retraction is repeated. The retries end when the obsolete ImageUpdate is deleted.
const retractionRetry = time.Hour

// retractComments is for an image that has lost its Findings. stored is the record that still has the other pull requests.
func (c *check) retractComments(ctx context.Context, stored gitops.Record, result *gitops.Result) error {
	hasComments := slices.ContainsFunc(stored.Others, func(o gitops.Other) bool { return o.CommentedVersion != "" })
	if !hasComments || len(c.update.Spec.Containers) > 0 || llmsettings.IsAuditMode(c.operating) {
		return nil
	}
	if err := c.Watchdog.Check(); err != nil {
		return err
	}
	if err := c.addRetractions(ctx, stored); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to retract an outdated comment, retrying", "after", retractionRetry.String())
		c.record.Others, c.record.RepositoryHash = stored.Others, stored.RepositoryHash
		c.record.Repository, c.record.BaseBranch = stored.Repository, stored.BaseBranch
		result.Recheck = lifecycle.Earliest(result.Recheck, retractionRetry)
	}
	return nil
}

func (c *check) addRetractions(ctx context.Context, stored gitops.Record) error {
	if c.base == nil {
		if err := c.openSession(ctx, stored); err != nil {
			return err
		}
	}
	if c.git.RepositoryHash != stored.RepositoryHash { // the numbers belong to another repository
		return nil
	}
	var failures []error
	for i := range stored.Others {
		failures = append(failures, c.addRetraction(ctx, &stored.Others[i]))
	}
	return errors.Join(failures...)
}

func (c *check) addRetraction(ctx context.Context, other *gitops.Other) error {
	comment := c.commentFor(other)
	if comment == nil {
		return nil
	}
	if err := c.listOpen(ctx, false); err != nil || c.open.find(other.Number) == nil {
		return err
	}
	return c.addComment(ctx, other.Number, comment.Text, comment.IsAmong)
}
