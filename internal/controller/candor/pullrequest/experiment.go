// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/sizedcache"
)

const (
	// maxCachedEdits is the size of the cache of edits, and editOverhead that of an edit without its files, in bytes.
	maxCachedEdits, editOverhead = 4 << 20, 4 << 10
	maxCachedAppTokens           = 256
)

// caches holds the data that checks share.
type caches struct {
	objects   *forge.Cache
	appTokens *cache.LRUExpireCache
	// edits spares the renderings for a pull request that waits for a budget, for another pull request or for the server.
	edits *sizedcache.Cache[string, edit]
	// roots has the results of findRoots.
	roots *sizedcache.Cache[string, []render.Source]
}

func (r *Reconciler) caches() *caches {
	r.cachesOnce.Do(func() {
		r.shared = &caches{
			objects: forge.NewCache(), appTokens: cache.NewLRUExpireCacheWithClock(maxCachedAppTokens, r.Clock),
			edits: sizedcache.New[string, edit](maxCachedEdits), roots: sizedcache.New[string, []render.Source](maxCachedRoots),
		}
	})
	return r.shared
}

// edit is the result of an experiment, with the files to commit.
type edit struct {
	manifest.Result
	files []forge.ChangedFile
}

// newQuery returns the experiment for the ImageUpdate's proposal in the target.
func (c *check) newQuery() manifest.Query {
	q := gitops.NewQuery(c.update, c.target.repo)
	for _, affected := range c.target.Containers {
		container := manifest.Container{Kind: affected.Kind, Workload: affected.Name, Name: affected.Container}
		if owner, hasOwner := c.target.Owners[affected.Kind+"/"+affected.Name]; hasOwner {
			container.Owners = []manifest.Owner{{Kind: owner.Kind, Name: owner.Name}}
		}
		q.Containers = append(q.Containers, container)
	}
	if o := c.target.Origin; o != nil {
		q.Sources = []render.Source{o.SourceFor(q.Current.Tag, q.Current.Digest, q.Proposed.Tag)}
	}
	return q
}

// findEdit runs the experiment in a commit of the base branch.
func (c *check) findEdit(ctx context.Context, commit string, q manifest.Query) (edit, error) {
	key := gitops.Hash(c.repositoryHash, commit, c.target.hash(), c.hash(), c.update.Namespace)
	if cached, isCached := c.caches().edits.Get(key); isCached {
		return cached, nil
	}
	var err error
	if q.KubeVersion, err = c.KubeVersion(); err != nil {
		return edit{}, fmt.Errorf("reading the version of Kubernetes: %w", err)
	}
	tree := c.caches().objects.Open(c.repository, c.repositoryHash, commit)
	fetch := c.Charts.Fetcher(c.target.Origin, c.settings, c.update.Annotations[candorv1alpha1.AnnotationRetry])
	result, err := c.proposeEdit(ctx, manifest.Repository{Tree: tree, Fetch: fetch, Renderer: c.Renderer}, q)
	if err := c.explainFailure(result, err); err != nil {
		return edit{}, err
	}
	found, size := edit{Result: result}, editOverhead
	for _, e := range result.Edits {
		if !gitops.IsInPaths(q.Paths, e.File) {
			return edit{Result: manifest.Result{Outcome: manifest.NotEditable, Message: fmt.Sprintf(
				"The image is set in %s, which is outside gitOpsRepo.paths. Add the file to paths, or remove paths.", fault.OneLine(e.File, 400))}}, nil
		}
		found.files, size = append(found.files, forge.ChangedFile{File: tree.File(e.File), Content: e.Content}), size+len(e.Content)
	}
	c.caches().edits.Add(key, found, size)
	return found, nil
}

// explainFailure returns an outcome if an experiment failed for a cause outside the repository, so that the next check repeats it.
func (c *check) explainFailure(result manifest.Result, err error) error {
	if unread, isUnread := errors.AsType[*forge.ReadError](err); isUnread {
		return c.failed("read /"+fault.OneLine(unread.Path, 200), unread.Err)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return &outcome{candorv1alpha1.ReasonRenderFailed, fmt.Sprintf("The renderings did not finish within %s. Candor will retry. "+
			"If this recurs, give the manager more CPU, or deploy the workload from a smaller directory.", checkTimeout), max(c.PollInterval, time.Hour)}
	}
	if err != nil {
		return &outcome{candorv1alpha1.ReasonRenderFailed, fmt.Sprintf("Candor could not run the renderer: %s. "+
			"Check that the manager runs from Candor's image. Candor will retry.", fault.OneLine(err.Error(), 400)), c.PollInterval}
	}
	if result.Err != nil && result.Err.Err != nil { // a chart could not be downloaded
		cause := fault.Of(result.Err.Err, candorv1alpha1.ReasonRenderFailed)
		return &outcome{cause.Reason, result.Message, cmp.Or(cause.After, c.PollInterval)}
	}
	return nil
}
