// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxCachedBytes limits the renderings in memory. The other two values are approximate sizes.
const maxCachedBytes, bytesPerRendering, bytesPerItem = 4 << 20, 1024, 256

// rendering is what the search keeps of a render.Rendering. It is never modified.
type rendering struct {
	containers, arguments        []Container
	files, omitted, schemaErrors []string
	charts                       []usedChart
	hints                        []hint
	resources                    []render.Object
	// missing is set if the rendering ended because this chart could not be downloaded.
	missing *render.Chart
	// failure is set if the same inputs would fail again.
	failure *render.Error
	// reads has what the search had read in commit when the rendering ended.
	commit string
	reads  render.ReadSet
}

// usedChart is a chart that a rendering requested.
type usedChart struct {
	requested render.Chart
	// selector led to version, which describes the archive.
	selector string
	version  charts.Version
	// listed is the version as the repository listed it.
	listed charts.Version
	// appVersion and source can be empty.
	appVersion, source string
}

// findChart returns the zero value if the rendering has failed before it requested the chart.
func (r *rendering) findChart(requested render.Chart) usedChart {
	for _, used := range r.charts {
		if used.requested == requested {
			return used
		}
	}
	return usedChart{}
}

// variant replaces one chart of the release. The zero value replaces none.
type variant struct {
	Chart    render.Chart
	Selector string
}

func hash(values ...any) string {
	encoded, _ := json.Marshal(values)
	return fmt.Sprintf("%x", sha256.Sum256(encoded))
}

// render renders a variant once for each value of inputs, as long as the repositories list the same archives.
func (s *search) render(ctx context.Context, inputs string, v variant) (*rendering, error) {
	key := hash(s.Source, s.Namespace, s.Deployed, s.Retry, inputs, v)
	if cached, err := s.lookUp(ctx, key, v); cached != nil || err != nil {
		return cached, err
	}
	if s.BeforeRender != nil {
		if err := s.BeforeRender(ctx); err != nil {
			return nil, err
		}
	}
	shared, err, _ := s.running.Do(key+s.Commit, func() (any, error) {
		if cached, err := s.lookUp(ctx, key, v); cached != nil || err != nil { // another search may have just ended
			return cached, err
		}
		r, err := s.runRenderer(ctx, v)
		if r != nil {
			r.commit, r.reads = s.Commit, s.reads.Set()
			items := len(r.containers) + len(r.arguments) + len(r.hints) + 2*len(r.resources) + len(r.files) + len(r.charts) + len(r.schemaErrors)
			s.renderings.Add(key, r, bytesPerRendering+bytesPerItem*items+len(r.reads))
		}
		return r, err
	})
	return shared.(*rendering), err
}

// lookUp returns a cached rendering that is still current, or nil.
func (s *search) lookUp(ctx context.Context, key string, v variant) (*rendering, error) {
	cached, isCached := s.renderings.Get(key)
	if !isCached {
		return nil, nil
	}
	// The key of any other variant has the contents of the files that the deployed version has read.
	if isDeployed := v == (variant{}); isDeployed && s.hasOtherFiles(ctx, cached) {
		return nil, nil
	}
	if isCurrent, err := s.isCurrent(ctx, cached, v); !isCurrent {
		return nil, err
	}
	return cached, nil
}

func (s *search) hasOtherFiles(ctx context.Context, r *rendering) bool {
	if r.commit == s.Commit {
		return false
	}
	return s.HasChanged == nil || s.HasChanged(ctx, r.commit, r.reads)
}

// isCurrent also shows that the caller's credentials give access to the charts. It returns an error if a missing chart is still missing.
func (s *search) isCurrent(ctx context.Context, r *rendering, v variant) (bool, error) {
	for _, used := range r.charts {
		source, err := s.Open(ctx, used.requested)
		if err != nil {
			return false, err
		}
		listed, err := s.charts.Resolve(ctx, source, used.selector)
		if err != nil || listed.Version != used.listed.Version || listed.Digest != used.listed.Digest {
			return false, err
		}
	}
	if r.missing != nil {
		_, _, err := s.fetch(ctx, *r.missing, v)
		return false, err
	}
	return true, nil
}

// runRenderer returns both a rendering and an error if a chart is missing.
func (s *search) runRenderer(ctx context.Context, v variant) (*rendering, error) {
	r := &rendering{}
	request := render.Request{Source: s.Source, Files: s.files, Fetch: func(ctx context.Context, chart render.Chart) ([]byte, error) {
		used, archive, err := s.fetch(ctx, chart, v)
		if err != nil {
			r.missing = &chart
			return nil, err
		}
		if !slices.ContainsFunc(r.charts, func(other usedChart) bool { return other.requested == chart }) {
			r.charts = append(r.charts, used)
		}
		return archive.Data, nil
	}}
	result, err := s.renderer.Render(ctx, request)
	if failure, isFailure := errors.AsType[*render.Error](err); isFailure && failure.Err == nil && ctx.Err() == nil {
		r.failure = failure
		return r, nil
	}
	if _, isFault := errors.AsType[*fault.Fault](err); isFault && r.missing != nil {
		return r, err
	}
	if err != nil {
		return nil, err
	}
	r.hints = hintsOf(result)
	r.resources = resourcesOf(result)
	r.arguments = argumentsOf(result, s.Namespace)
	r.containers, r.files, r.omitted, r.schemaErrors = containersOf(result, s.Namespace), result.Files, result.Omitted, result.SchemaErrors
	return r, nil
}

func (s *search) fetch(ctx context.Context, chart render.Chart, v variant) (usedChart, charts.Archive, error) {
	used := usedChart{requested: chart, selector: cmp.Or(chart.Digest, chart.Version)}
	switch {
	case chart == v.Chart:
		used.selector = v.Selector
	case chart.Name == s.Deployed.Name && chart.Digest == "" && charts.IsExact(s.Deployed.Version):
		used.selector = s.Deployed.Version
	}
	source, err := s.Open(ctx, chart)
	if err != nil {
		return used, charts.Archive{}, err
	}
	source.Retry = s.Retry
	used.listed, err = s.charts.Resolve(ctx, source, used.selector)
	if err != nil {
		return used, charts.Archive{}, err
	}
	archive, err := s.charts.Archive(ctx, source, used.selector)
	used.version = archive.Version
	used.appVersion = fault.OneLine(archive.Application.Version, 128)
	used.source = chooseSource(source.ChartName(), archive.Application.Sources)
	return used, archive, err
}
