// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// maxTrials limits the places that one experiment tries. Each costs a rendering of the roots that read its file.
const maxTrials = 60

// slowRenderings is the CPU time of an experiment, as a multiple of the limit for one rendering.
const slowRenderings = 3

// experiment renders the roots of one commit with different edits.
type experiment struct {
	Repository
	files *render.Files
	// versions may differ between two renderings.
	versions []string
	// imageRepository is the repository of the running image, or "".
	imageRepository string
	archives        map[render.Chart]archive
	// mayDownload, if set, limits the downloads. A trial can change the version of an unrelated chart.
	mayDownload func(render.Chart) bool
	cpuTime     time.Duration
}

// archive is the result of a download.
type archive struct {
	content []byte
	err     error
}

// root is a Source and its rendering.
type root struct {
	source render.Source
	*render.Rendering
}

// String describes the root for users.
func (r root) String() string {
	parts := append([]string{r.source.Path}, r.source.ValuesFiles...)
	for _, link := range r.source.Chain {
		parts = append(parts, describeLink(link))
	}
	if r.source.Chart != nil {
		parts = append(parts, "chart "+r.source.Chart.Name)
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " > ")
}

// isProof reports whether the rendering has followed each step between the files and the cluster.
func (r root) isProof() bool {
	return !r.source.IsChartElsewhere && !r.LacksPlugin && len(r.source.Downstream) == 0
}

func newExperiment(repository Repository, versions ...string) *experiment {
	files := render.NewFiles(repository.Tree, repository.Reads)
	return &experiment{Repository: repository, files: files, versions: versions, archives: map[render.Chart]archive{}}
}

func (e *experiment) render(ctx context.Context, source render.Source, edited map[string][]byte) (root, error) {
	// Many slow renderings must end as a result, which is not repeated, and not with the caller's deadline.
	if budget := slowRenderings * cmp.Or(e.Renderer.CPUTime, render.MaxCPUTime); e.cpuTime > budget {
		return root{}, &render.Error{Cause: render.TimeLimit, Message: fmt.Sprintf(
			"The renderings took more than %s of CPU time in total. Simplify the templates, or set gitOpsRepo.path and yamlPath.", budget)}
	}
	request := render.Request{Source: source, Files: e.files, Edited: edited, Versions: e.versions}
	if e.Fetch != nil {
		request.Fetch = e.download
	}
	rendering, err := e.Renderer.Render(ctx, request)
	if rendering != nil {
		e.cpuTime += rendering.CPUTime
		completeValues(rendering.Objects, e.imageRepository)
	}
	return root{source, rendering}, err
}

var errOtherChart = errors.New("the edit selects another chart")

func (e *experiment) download(ctx context.Context, chart render.Chart) ([]byte, error) {
	a, isCached := e.archives[chart]
	if isCached {
		return a.content, a.err
	}
	if e.mayDownload != nil && !e.mayDownload(chart) {
		return nil, errOtherChart
	}
	a.content, a.err = e.Fetch(ctx, chart)
	e.archives[chart] = a
	return a.content, a.err
}

// try renders the roots with the places changed. It returns nil if the edit breaks a rendering.
func (e *experiment) try(ctx context.Context, roots []root, places []Place) ([]root, error) {
	after, edited := slices.Clone(roots), applyPlaces(places)
	for i, before := range roots {
		if !slices.ContainsFunc(places, func(p Place) bool { return slices.Contains(before.Files, p.File) }) {
			continue
		}
		var err error
		var broken *render.Error
		after[i], err = e.render(ctx, before.source, edited)
		switch {
		case err == nil:
		case errors.Is(err, errOtherChart):
			return nil, nil
		case !errors.As(err, &broken) || broken.Err != nil || broken.Cause == render.TimeLimit || broken.Cause == render.MemoryLimit:
			return nil, err
		default:
			return nil, nil
		}
	}
	return after, nil
}

// findPlaces returns the places in the files that the roots have read. Those near the hint come first.
func (e *experiment) findPlaces(ctx context.Context, roots []root, change substitution, hint string) ([]Place, error) {
	var files []string
	for _, r := range roots {
		files = append(files, r.Files...)
	}
	slices.Sort(files)
	var places []Place
	for _, file := range slices.Compact(files) {
		reply, err := e.files.Read(ctx, file)
		if err != nil {
			return nil, err
		}
		places = append(places, findPlaces(file, reply.Content, change)...)
	}
	rank := func(p Place) int {
		switch {
		case strings.Contains(p.word, hint) || mentionsIn(p.parent, hint):
			return 0
		case p.parent != nil && isOwn(roots, p.File):
			return 1
		case p.parent != nil:
			return 2
		}
		return 3
	}
	places = slices.DeleteFunc(places, func(p Place) bool { return p.word == p.replacement || path.Ext(p.File) == ".md" })
	slices.SortStableFunc(places, func(a, b Place) int { return rank(a) - rank(b) })
	return places, nil
}

// findSmallest tries each place in turn, and keeps it if the roots then have fewer faults. A value that another one overrides has no
// effect, so it is never kept. The result has no places unless no fault remains.
func (e *experiment) findSmallest(ctx context.Context, roots []root, places []Place, countFaults func([]root) int) ([]Place, []root, error) {
	var kept []Place
	faults := countFaults(roots)
	for _, p := range places[:min(len(places), maxTrials)] {
		after, err := e.try(ctx, roots, append(slices.Clone(kept), p))
		if err != nil {
			return nil, nil, err
		}
		if after == nil || countFaults(after) >= faults {
			continue
		}
		kept, faults = append(kept, p), countFaults(after)
		if faults == 0 {
			return kept, after, nil
		}
	}
	if len(places) > maxTrials {
		return nil, nil, refuse(NotEditable, "%d values contain the running version, and Candor tried %d. Set gitOpsRepo.path and yamlPath.",
			len(places), maxTrials)
	}
	return nil, nil, nil
}

// verified returns the result for places whose effect the roots have shown. edited has the roots with the places changed.
func verified(roots, edited []root, places []Place, before, after Image) (Result, error) {
	result := Result{Outcome: Found, Image: after, IsVerified: true, Omitted: listOmitted(roots)}
	for i, r := range roots {
		result.Roots = append(result.Roots, r.String())
		result.IsVerified = result.IsVerified && r.isProof()
		result.ChangesTemplate = result.ChangesTemplate || changesTemplate(r, edited[i])
		result.Workloads = append(result.Workloads, listChangedWorkloads(r, edited[i])...)
		if input := findOutranking(r, edited[i]); input != "" {
			return Result{}, refuse(NotEditable, "An edit of %s may have no effect, because Candor does not follow %s, which can override it. %s",
				enumerate(places), input, adviseOutranked(r, after))
		}
		if link := findDownstreamOverride(r.source, before); link != nil {
			return Result{}, refuse(NotEditable, "%s has the running version in its spec, which can override %s. Change the version to %s in that spec.",
				describeLink(link), enumerate(places), after.Version())
		}
		if err := checkImmutable(r, edited[i], places, after.Version()); err != nil {
			return Result{}, err
		}
	}
	for i, p := range places {
		places[i].Image = before
		if !isOwn(roots, p.File) {
			result.IsShared = true
		}
		if err := checkDeployed(roots, p, after); err != nil {
			return Result{}, err
		}
	}
	slices.SortFunc(places, func(a, b Place) int { return cmp.Or(strings.Compare(a.File, b.File), a.offset-b.offset) })
	places = slices.Concat(slices.DeleteFunc(slices.Clone(places), Place.isDigest), slices.DeleteFunc(places, func(p Place) bool { return !p.isDigest() }))
	result.Places, result.Edits = places, newEdits(places)
	return result, checkObstacles(places, after.Version())
}

func adviseOutranked(r root, after Image) string {
	if r.LacksPlugin { // no value has a higher precedence than a plugin
		return "Change the version to " + after.Version() + " yourself, in the variable or file from which the plugin takes it."
	}
	return "Set the version in a value of higher precedence, or change it to " + after.Version() + " yourself."
}

// checkDeployed refuses a place whose change Flux or Argo CD would not notice.
func checkDeployed(roots []root, p Place, after Image) error {
	for _, r := range roots {
		if isInAny(p.File, r.Frozen) {
			return refuse(NotEditable, "Flux deploys a change to %s only with a new chart version. "+
				"Set reconcileStrategy to Revision in the HelmRelease, or raise the chart's version when you change the image to %s.", p, after.Version())
		}
		if application, isUnwatched := r.Unwatched[p.File]; isUnwatched {
			return refuse(NotEditable, "Argo CD would not deploy a change to %s, because that file is outside the annotation %s of Application %s. "+
				"Add /%s to the annotation.", p, deployer.AnnotationGeneratePaths, application, p.File)
		}
	}
	return nil
}

func isOwn(roots []root, file string) bool {
	return slices.ContainsFunc(roots, func(r root) bool { return isInAny(file, r.Own) })
}

// isInAny reports whether a file is one of the paths, or is below one of them.
func isInAny(file string, paths []string) bool {
	return slices.ContainsFunc(paths, func(name string) bool { return name == "." || name == file || strings.HasPrefix(file, name+"/") })
}

func lacksPlugin(roots []root) bool {
	return slices.ContainsFunc(roots, func(r root) bool { return r.LacksPlugin })
}

func listOmitted(roots []root) []string {
	var omitted []string
	for _, r := range roots {
		omitted = append(omitted, r.Omitted...)
	}
	return slices.Compact(slices.Sorted(slices.Values(omitted)))
}

// refuseOtherResult explains why the roots do not yield what is running.
func refuseOtherResult(roots []root, got, remedy string) error {
	if lacksPlugin(roots) {
		return refuse(NotFound, "Without its plugin, %s yields %s. If the plugin sets the image, set gitOpsRepo.path and yamlPath in a SignalPolicy, "+
			"or change the image yourself.", enumerate(roots), got)
	}

	omitted := listOmitted(roots)
	if len(omitted) == 0 {
		return refuse(NotFound, "%s yields %s. %s", enumerate(roots), got, remedy)
	}
	return refuse(NotFound, "%s without %s yields %s. If an omitted input sets the image, change it yourself. Otherwise, %s",
		enumerate(roots), enumerate(omitted), got, strings.ToLower(remedy[:1])+remedy[1:])
}
