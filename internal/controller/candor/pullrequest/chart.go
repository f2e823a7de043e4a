// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// proposeEdit runs the experiment for the proposed image or chart.
func (c *check) proposeEdit(ctx context.Context, repository manifest.Repository, q manifest.Query) (manifest.Result, error) {
	chart := pullrequest.Subject(c.update).Chart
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
	for _, change := range chart.Images {
		query.Images = append(query.Images, manifest.ImageChange{From: pullrequest.ImageOf(change.From), To: pullrequest.ImageOf(change.To)})
	}
	if strings.HasPrefix(chart.Repository, "oci://") { // an OCIRepository can pin the digest
		digest, err := c.resolveChart(ctx, query.Proposed)
		if err != nil {
			return manifest.Result{Outcome: manifest.NotRendered, Message: err.Error(), Err: &render.Error{Cause: render.ChartUnavailable, Err: err}}, nil
		}
		query.Proposed.Digest = digest
	}
	result, err := manifest.ProposeChart(ctx, repository, query)
	result.Unreached = q.NameUnconfirmed()
	return result, err
}

// describeSharedVersion returns a message if the proposed version of a chart would reach another release too, or else "".
func (c *check) describeSharedVersion(ctx context.Context) (string, error) {
	if subject := pullrequest.Subject(c.update); subject == nil || subject.Chart == nil {
		return "", nil
	}
	message, err := c.Git.Origins.DescribeSharedVersion(ctx, c.git.Target.Origin)
	if problem := origin.AsProblem(err); problem != nil {
		return "", fault.Waitf(problem.Reason, c.Git.PollInterval, "%s", problem.Message)
	}
	return message, err
}

func (c *check) resolveChart(ctx context.Context, chart render.Chart) (string, error) {
	source, err := c.Git.Charts.Open(ctx, c.git.Target.Origin, c.settings, chart)
	if err != nil {
		return "", err
	}
	version, err := c.Git.Charts.Charts.Resolve(ctx, source, chart.Version)
	return version.Digest, err
}
