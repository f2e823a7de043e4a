// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// InTarget returns q with the target's containers and source.
func (s *Session) InTarget(q manifest.Query) manifest.Query {
	q.Containers, q.Others = s.Target.Divide(s.Update)
	q.Downstream = s.Target.downstream
	if o := s.Target.Origin; o != nil {
		q.Sources = []render.Source{o.SourceFor(q.Current.Tag, q.Current.Digest, q.Proposed.Tag)}
	}
	return q
}

// QueryForEdit completes the result of InTarget for the ImageUpdate's proposal. It can send requests, so call it only before a rendering.
func (s *Session) QueryForEdit(ctx context.Context, q manifest.Query) (manifest.Query, error) {
	var chartVersion string
	if chart := pullrequest.Subject(s.Update).Chart; chart != nil {
		chartVersion = chart.CurrentVersion
	}
	return s.completeQuery(ctx, q, chartVersion)
}

// completeQuery includes the files that set the chart's version, unless that is empty.
func (s *Session) completeQuery(ctx context.Context, q manifest.Query, chartVersion string) (manifest.Query, error) {
	q, err := s.inCluster(q)
	o := s.Target.Origin
	if err != nil || o == nil {
		return q, err
	}
	source := q.Sources[0]
	if chartVersion != "" {
		source = o.SourceForChart(chartVersion)
	}
	if o.AssumedDefault != "" && source.Optional > 0 {
		name, err := s.Repository.GetDefaultBranch(ctx)
		if err != nil {
			return q, s.Explain("read the repository's default branch", err)
		}
		if name != o.AssumedDefault { // the parent's files in this branch are not deployed
			source.Chain = source.Chain[source.Optional:]
			source.Optional = 0
		}
	}
	q.Sources = []render.Source{q.InCluster(source)}
	return q, nil
}

func (s *Session) inCluster(q manifest.Query) (manifest.Query, error) {
	capabilities, err := s.Capabilities()
	q.KubeVersion = capabilities.KubeVersion
	q.APIVersions = capabilities.APIVersions
	return q, err
}

// newQuery returns a query for the running image.
func (s *Session) newQuery() manifest.Query {
	return s.InTarget(manifest.Query{
		Current: pullrequest.ImageOf(s.Update.Spec.Image), Namespace: s.Update.Namespace, Paths: pullrequest.Paths(s.Target.Repo),
	})
}

// ReadRelease returns a query with the Source and the commit that define the ImageUpdate's workloads. The result is nil if no root yields
// the workloads. beforeRender is as in chartupdate.Query.
func (s *Session) ReadRelease(ctx context.Context, beforeRender func(context.Context) error) (*chartupdate.Query, error) {
	q := s.newQuery()
	tree := s.Tree()
	if len(q.Sources) == 0 && s.Target.Repo.YAMLPath == "" {
		found, err := s.findRoots(ctx, tree, q, beforeRender)
		if err != nil {
			return nil, err
		}
		q.Sources = found.sources
	}
	if len(q.Sources) == 0 {
		return nil, nil
	}
	return &chartupdate.Query{Source: q.Sources[0], Tree: tree, Repository: s.RepositoryHash, Commit: s.Head, HasChanged: s.hasChanged}, nil
}

// ListImages returns the images that the Head gives the ImageUpdate's containers, or none if it does not yield them. chartVersion is that
// of the deployed chart, and can be empty.
func (s *Session) ListImages(ctx context.Context, chartVersion string, beforeRender func(context.Context) error) ([]manifest.Image, error) {
	q, err := s.completeQuery(ctx, s.newQuery(), chartVersion)
	if err != nil {
		return nil, err
	}

	found, err := s.findRoots(ctx, s.Tree(), q, beforeRender)
	return found.images, cmp.Or(err, found.unrendered)
}

// foundRoots is a result of findRoots.
type foundRoots struct {
	sources []render.Source
	images  []manifest.Image
	// unrendered is set if the files are at fault, so that they may yield the containers after all.
	unrendered error
	basis      Basis
}

// findRoots returns the roots that yield the query's containers. It renders them again only if their Basis has changed.
func (s *Session) findRoots(ctx context.Context, tree render.Tree, q manifest.Query, beforeRender func(context.Context) error) (foundRoots, error) {
	q, err := s.inCluster(q)
	if err != nil {
		return foundRoots{}, err
	}
	key := pullrequest.Hash(s.RepositoryHash, q, s.Update.Annotations[candorv1alpha1.AnnotationRetry])
	if cached, isCached := s.caches().roots.Get(key); isCached && s.IsCurrent(ctx, cached.basis) {
		return cached, nil
	}

	if err := beforeRender(ctx); err != nil {
		return foundRoots{}, err
	}
	experiment := s.NewExperiment(tree, s.Target.Origin)
	sources, result, err := manifest.FindSources(ctx, experiment.Repository, q)
	if err := s.ExplainRendering(result, err); err != nil {
		return foundRoots{}, err
	}

	found := foundRoots{sources: sources, images: result.InGit, basis: experiment.Basis(q)}
	if result.Outcome == manifest.NotRendered || result.Outcome == manifest.Ambiguous {
		found.unrendered = errors.New(result.Message)
	}
	s.caches().roots.Add(key, found, rootsOverhead+len(fmt.Sprint(found)))
	return found, nil
}
