// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

// editVersion makes an upgraded manager repeat each experiment once. Raise it if a release allows or refuses other edits than before.
const editVersion = 5

// maxCachedEdits is the size of the cache of edits, and editOverhead that of an edit without its files, in bytes.
const maxCachedEdits, editOverhead = 4 << 20, 4 << 10

// cachedEdits spares the renderings for a pull request that waits for a budget, for another pull request or for the server.
func (r *Reconciler) cachedEdits() *sizedcache.Cache[string, edit] {
	r.editsOnce.Do(func() { r.edits = sizedcache.New[string, edit](maxCachedEdits) })
	return r.edits
}

// edit is the result of an experiment, with the files to commit.
type edit struct {
	manifest.Result
	files []forge.ChangedFile
	basis gitaccess.Basis
}

// isSearchCurrent reports whether the recorded search would have the same result in the head of the base branch.
func (c *check) isSearchCurrent(ctx context.Context) (bool, error) {
	if c.record.OriginHash != c.git.Target.Hash() {
		return false, nil
	}
	return c.isCurrent(ctx, gitaccess.Basis{Commit: c.record.BaseCommit, Reads: c.record.ReadsHash})
}

// isCurrent also looks at the cluster after a commit, which can have given the chart's version to a release that no rendering has read.
func (c *check) isCurrent(ctx context.Context, basis gitaccess.Basis) (bool, error) {
	if basis.Commit == c.git.Head {
		return true, nil
	}
	if !c.git.IsCurrent(ctx, basis) {
		return false, nil
	}

	shared, err := c.describeSharedVersion(ctx)
	return shared == "" && err == nil, err
}

// findEdit returns the result of the experiment in the head of the base branch.
func (c *check) findEdit(ctx context.Context, q manifest.Query) (edit, error) {
	key := pullrequest.Hash(c.git.RepositoryHash, c.git.Target.Hash(), c.git.Target.Pin, c.hash(), c.update.Namespace, q.Proposed)
	if cached, isCached := c.cachedEdits().Get(key); isCached {
		if isCurrent, err := c.isCurrent(ctx, cached.basis); isCurrent || err != nil {
			c.record.Rendering = nil
			return cached, err
		}
	}

	q, err := c.git.QueryForEdit(ctx, q)
	if err != nil {
		return edit{}, err
	}
	shared, err := c.describeSharedVersion(ctx)
	if err != nil {
		return edit{}, err
	}
	if shared != "" {
		return edit{Result: manifest.Result{Outcome: manifest.NotEditable, Message: shared}}, nil
	}

	found, err := c.runExperiment(ctx, q)
	if err != nil {
		return edit{}, err
	}

	size := editOverhead + len(found.basis.Reads)
	for _, file := range found.files {
		size += len(file.Content)
	}
	c.cachedEdits().Add(key, found, size)
	return found, nil
}

func (c *check) runExperiment(ctx context.Context, q manifest.Query) (edit, error) {
	if err := c.beginRendering(ctx); err != nil {
		return edit{}, err
	}

	tree := c.git.Tree()
	experiment := c.git.NewExperiment(tree, c.git.Target.Origin)
	result, err := c.proposeEdit(ctx, experiment.Repository, q)
	c.record.Rendering = nil
	if err := c.git.ExplainRendering(result, err); err != nil {
		return edit{}, err
	}
	if pin := c.git.Target.Pin; pin != nil && result.Outcome == manifest.NotFound {
		result.Message += " " + pin.Message
	}

	found := edit{Result: result, basis: experiment.Basis(q)}
	for _, e := range result.Edits {
		if !pullrequest.IsInPaths(q.Paths, e.File) {
			message := fmt.Sprintf("The image is set in %s, which is outside gitOpsRepo.paths. Add the file to paths, or remove paths.",
				fault.OneLine(e.File, 400))
			return edit{Result: manifest.Result{Outcome: manifest.NotEditable, Message: message}, basis: found.basis}, nil
		}
		found.files = append(found.files, forge.ChangedFile{File: tree.File(e.File), Content: e.Content})
	}
	return found, nil
}

// storeCoupling writes status.coupling, from which the imageupdate controller takes the other images to scan.
func (c *check) storeCoupling(ctx context.Context, found manifest.Result) error {
	coupling := pullrequest.Coupling(c.update, found)
	if equality.Semantic.DeepEqual(coupling, c.update.Status.Coupling) {
		return nil
	}
	c.update.Status.Coupling = coupling
	return c.save(ctx, func(u *candorv1alpha1.ImageUpdate) { u.Status.Coupling = coupling.DeepCopy() })
}

// beginRendering stores the time of the next attempt, in case the rendering exhausts the container's memory.
func (c *check) beginRendering(ctx context.Context) error {
	now := c.Clock.Now()
	next, err := imageupdate.NextAttempt(c.record.Rendering, c.update, c.Process, now)
	if interrupted, mustWait := errors.AsType[*imageupdate.InterruptedError](err); mustWait {
		return fault.Waitf(candorv1alpha1.ReasonRenderFailed, min(interrupted.RetryTime.Sub(now), c.Git.PollInterval),
			"Candor cannot search for the change: %v. To check again now, set the %s annotation to a new value.", err, candorv1alpha1.AnnotationRetry)
	}
	c.record.Rendering = next
	// A new decline waits for the end of the check. The imageupdate controller would propose a weaker version even for a duplicate.
	declined := ptr.Deref(c.update.Status.PullRequest, pullrequest.Record{}).DeclinedTags
	return c.save(ctx, func(u *candorv1alpha1.ImageUpdate) {
		if c.record.State == candorv1alpha1.PullRequestDeclined {
			u.Status.PullRequest.DeclinedTags = declined
		}
	})
}

// endRendering stores that the manager has survived the renderings, before the check sends the requests that open a pull request. Any other
// check stores its result soon enough.
func (c *check) endRendering(ctx context.Context) error {
	return c.writeStatus(ctx, func(u *candorv1alpha1.ImageUpdate) bool {
		field := attemptIn(&u.Status)
		if field == nil || *field == nil {
			return false
		}
		*field = nil
		return true
	})
}

func attemptIn(status *candorv1alpha1.ImageUpdateStatus) **candorv1alpha1.RenderAttempt {
	if status.PullRequest == nil {
		return nil
	}
	return &status.PullRequest.Rendering
}
