// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// reservedRecheck is the time until an ImageUpdate looks again for the pull request that another one is opening.
const reservedRecheck = 10 * time.Second

// maxCachedRoots is the size of the cache of roots, and rootsOverhead that of an empty result, in bytes.
const maxCachedRoots, rootsOverhead = 1 << 20, 256

// ReadRelease returns a query with the Source, Tree and Commit that define an ImageUpdate's workloads in Git. The result is nil if pull
// requests are disabled, or if no root yields the workloads. ReadRelease follows the same rules as a check, and writes nothing.
func (r *Reconciler) ReadRelease(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*chartupdate.Query, error) {
	in, err := r.readInputs(ctx, r.Client, client.ObjectKeyFromObject(u))
	if err != nil || in.settings == nil {
		return nil, err
	}
	in.update.Status.Proposal = &candorv1alpha1.Candidate{Tag: u.Spec.Image.Tag} // a query needs one, but the search for roots does not
	c := &check{Reconciler: r, inputs: in}
	commit, err := c.reach(ctx)
	if err != nil {
		return nil, err
	}
	q := c.newQuery()
	tree := c.caches().objects.Open(c.repository, c.repositoryHash, commit)
	if len(q.Sources) == 0 && q.YAMLPath == "" {
		q.Sources, err = c.findRoots(ctx, tree, commit, q)
		if err != nil {
			return nil, err
		}
	}
	if len(q.Sources) == 0 {
		return nil, nil
	}
	return &chartupdate.Query{Source: q.Sources[0], Tree: tree, Commit: c.repositoryHash + commit}, nil
}

// findRoots returns the roots in the paths that yield the query's containers. It renders them once for each commit.
func (c *check) findRoots(ctx context.Context, tree render.Tree, commit string, q manifest.Query) ([]render.Source, error) {
	var err error
	q.KubeVersion, err = c.KubeVersion()
	if err != nil {
		return nil, err
	}
	retry := c.update.Annotations[candorv1alpha1.AnnotationRetry]
	key := gitops.Hash(c.repositoryHash, commit, q, retry)
	if cached, isCached := c.caches().roots.Get(key); isCached {
		return cached, nil
	}
	sources, result, err := manifest.FindSources(ctx, manifest.Repository{Tree: tree, Fetch: c.Charts.Fetcher(nil, c.settings, retry), Renderer: c.Renderer}, q)
	if err := c.explainFailure(result, err); err != nil {
		return nil, err
	}
	c.caches().roots.Add(key, sources, rootsOverhead+len(fmt.Sprint(sources)))
	return sources, nil
}

// proposeEdit runs the experiment for the proposed image or chart.
func (c *check) proposeEdit(ctx context.Context, repository manifest.Repository, q manifest.Query) (manifest.Result, error) {
	chart := c.update.Status.Proposal.Chart
	if chart == nil {
		return manifest.Propose(ctx, repository, q)
	}
	if len(q.Sources) == 0 {
		sources, result, err := manifest.FindSources(ctx, repository, q)
		if err != nil || len(sources) == 0 {
			return result, err
		}
		q.Sources = sources
	}
	query := manifest.ChartQuery{
		Source: q.Sources[0], Current: render.Chart{Name: chart.Name, Version: chart.CurrentVersion},
		Proposed: render.Chart{Repository: chart.Repository, Name: chart.Name, Version: chart.Version},
	}
	image := func(a candorv1alpha1.Artifact) manifest.Image {
		return manifest.Image{Repository: path.Join(a.Registry, a.Repository), Tag: a.Tag, Digest: a.Digest}
	}
	for _, change := range chart.Images {
		query.Images = append(query.Images, manifest.ImageChange{From: image(change.From), To: image(change.To)})
	}
	if strings.HasPrefix(chart.Repository, "oci://") { // an OCIRepository can pin the digest
		digest, err := c.resolveChart(ctx, query.Proposed)
		if err != nil {
			return manifest.Result{Outcome: manifest.NotRendered, Message: err.Error(), Err: &render.Error{Cause: render.ChartUnavailable, Err: err}}, nil
		}
		query.Proposed.Digest = digest
	}
	return manifest.ProposeChart(ctx, repository, query)
}

func (c *check) resolveChart(ctx context.Context, chart render.Chart) (string, error) {
	source, err := c.Charts.Open(ctx, c.target.Origin, c.settings, chart)
	if err != nil {
		return "", err
	}
	version, err := c.Charts.Charts.Resolve(ctx, source, chart.Version)
	return version.Digest, err
}

// refusalReason returns the reason of the condition for an experiment that found no edit.
func (c *check) refusalReason(found manifest.Result) string {
	if c.update.Status.Proposal.Chart != nil && found.Outcome == manifest.NotEditable {
		return candorv1alpha1.ReasonChartVersionNotEditable
	}
	return gitops.Reason(found.Outcome)
}

// share returns an outcome if the open pull request of another ImageUpdate updates the same release. Otherwise, it returns nil.
func (c *check) share(other *candorv1alpha1.ImageUpdate) *outcome {
	pr := other.Status.PullRequest
	switch {
	case c.update.Status.Proposal.Chart == nil || other.Namespace != c.update.Namespace || pr.Branch != c.record.Branch:
		return nil
	case pr.URL == "":
		return &outcome{candorv1alpha1.ReasonPullRequestOpen, fmt.Sprintf("ImageUpdate %s is opening the pull request for the release.", other.Name), reservedRecheck}
	}
	c.record.URL = pr.URL
	return &outcome{candorv1alpha1.ReasonPullRequestOpen, fmt.Sprintf(
		"Pull request %s is open. ImageUpdate %s manages it for the release.", pr.URL, other.Name), c.PollInterval}
}
