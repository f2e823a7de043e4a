// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/support/rendertest"
)

// chartPrefix starts the results of a case that tests a chart.
const chartPrefix = "chart "

// proposeChart searches for newer versions of the chart, and edits Git for the candidate that yields the proposed tag.
func (c *testCase) proposeChart(ctx context.Context, repository manifest.Repository, o *origin.Origin, q manifest.Query) (result, error) {
	r, err := c.searchAndEdit(ctx, repository, o, q)
	for i, name := range r.names {
		r.names[i] = chartPrefix + name
	}
	return r, err
}

func (c *testCase) searchAndEdit(ctx context.Context, repository manifest.Repository, o *origin.Origin, q manifest.Query) (result, error) {
	sources, searched, err := manifest.FindSources(ctx, repository, q)
	if err != nil || len(sources) == 0 {
		return refusal(string(searched.Outcome), searched.Message), err
	}
	found, err := c.searchChart(ctx, repository, sources[0], q)
	if f, isFault := errors.AsType[*fault.Fault](err); isFault {
		return refusal(f.Reason, f.Error()), nil
	}
	if found == nil {
		return refusal("NoChart", "No downloaded chart sets the image."), err
	}
	var versions []string
	for _, candidate := range found.Candidates {
		versions = append(versions, candidate.Version)
	}
	listed, isRight := c.checkCandidates(versions)
	if !isRight {
		return result{summary: listed}, nil
	}
	i := slices.IndexFunc(found.Candidates, c.yieldsProposedTag)
	if i < 0 {
		return refusal("NoCandidate", listed), nil
	}
	chart := &candorv1alpha1.ChartUpdate{Name: found.Name, CurrentVersion: found.CurrentVersion, Version: found.Candidates[i].Version}
	query := manifest.ChartQuery{
		Source: sources[0], Current: render.Chart{Name: chart.Name, Version: chart.CurrentVersion}, Proposed: render.Chart{Name: chart.Name, Version: chart.Version},
	}
	var changed []string
	for _, change := range found.Candidates[i].Changes {
		chart.Images = append(chart.Images, change.ImageChange)
		query.Images = append(query.Images, manifest.ImageChange{From: imageOf(change.From), To: imageOf(change.To)})
		changed = append(changed, imageOf(change.To).String())
	}
	slices.Sort(changed)
	if c.WantImages != nil && !slices.Equal(changed, slices.Sorted(slices.Values(c.WantImages))) {
		return result{summary: fmt.Sprint("version ", chart.Version, " changes ", changed)}, nil
	}
	edit, err := manifest.ProposeChart(ctx, repository, query)
	r := c.describe(o, &candorv1alpha1.Candidate{Chart: chart}, edit)
	if edit.Outcome == manifest.Found {
		r.names = append(r.names, chart.Version)
		r.summary = chartPrefix + chart.Version + " " + r.summary
	}
	return r, err
}

func (c *testCase) yieldsProposedTag(candidate chartupdate.Candidate) bool {
	return slices.ContainsFunc(candidate.Changes, func(change chartupdate.Change) bool {
		return change.To.Repository == c.image.Repository && change.To.Tag == c.Proposed
	})
}

func (c *testCase) searchChart(ctx context.Context, repository manifest.Repository, source render.Source, q manifest.Query) (*chartupdate.Result, error) {
	server := chartserver.Start()
	defer server.Close()
	if err := c.publishCharts(server); err != nil {
		return nil, err
	}
	query := chartupdate.Query{
		Source: source, Tree: repository.Tree, Namespace: c.Namespace, Image: c.image, Scope: c.Scope,
		Open: func(_ context.Context, chart render.Chart) (charts.Source, error) {
			return charts.Source{URL: server.URL, Name: chart.Name}, nil
		},
	}
	for _, container := range q.Containers {
		query.Containers = append(query.Containers, candorv1alpha1.AffectedContainer{Kind: container.Kind, Name: container.Workload, Container: container.Name})
	}
	registries := registry.NewClient(http.DefaultTransport, clock.RealClock{}, func(string) {})
	return chartupdate.NewFinder(charts.NewClient(http.DefaultClient, registries, clock.RealClock{}), repository.Renderer).Find(ctx, query)
}

func (c *testCase) publishCharts(server *chartserver.Server) error {
	entries, err := os.ReadDir(filepath.Join(c.folder, "charts"))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		files, err := readFiles(filepath.Join(c.folder, "charts", entry.Name()))
		if err != nil {
			return err
		}
		var chart chartserver.Chart
		if err := yaml.Unmarshal([]byte(files["Chart.yaml"]), &chart); err != nil {
			return fmt.Errorf("charts/%s/Chart.yaml: %w", entry.Name(), err)
		}
		// The server would write a Chart.yaml of its own, without appVersion and dependencies.
		archive := rendertest.Archive(files)
		server.Add(chart, func(entry map[string]any) { entry["digest"] = digestOf(string(archive))[len("sha256:"):] })
		server.SetFile(chart.Name+"-"+chart.Version+".tgz", archive)
	}
	return nil
}
