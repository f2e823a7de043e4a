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

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// maxRoots limits the renderings of one search.
const maxRoots = 100

var (
	// deployerMarks are in the files that can deploy other directories, and chartMarks are in those that can deploy a chart.
	deployerMarks = []string{"kustomize.toolkit.fluxcd.io/v", "argoproj.io/v1alpha1", "GitRepository"}
	chartMarks    = []string{"helm.toolkit.fluxcd.io/v", "helmCharts", "HelmChartInflationGenerator", "dependencies"}
	// inclusionMarks are in the files that include a chart, which can set the image although the files do not mention it.
	inclusionMarks = []string{"file://", "helmCharts", "HelmChartInflationGenerator"}
)

// base is a kustomization, a chart or a manifest that no kustomization includes.
type base struct {
	source render.Source
	// file is the manifest, the kustomization or Chart.yaml.
	file string
	// hasImage is true if its files mention the image. hasDeployer is true if they can deploy other directories.
	hasImage, hasDeployer bool
	// choices are the values files of a chart, if nothing says which of them apply.
	choices []string
}

func (b *base) severalValuesFiles() error {
	return refuse(Ambiguous, "The chart in %s has several values files: %s. List those that apply in gitOpsRepo.paths, in their order.",
		b.source.Path, enumerate(b.choices))
}

// candidate is a root that a search has tried to render.
type candidate struct {
	root
	base *base
	err  error
	// isAbsent is true if Flux or Argo CD deploys it from paths that the repository lacks.
	isAbsent bool
}

// search finds the roots that yield the containers of a Query.
type search struct {
	*experiment
	*inventory
	query Query
	// isForChart widens the search to the roots that do not mention the image.
	isForChart bool
	// deployed has the files and directories that a resource of Flux or Argo CD deploys. They are no roots of their own.
	deployed   map[string]bool
	candidates []candidate
	rendered   int
	// loose has the values files outside any chart that the paths name.
	loose map[string]bool
}

// FindSources returns the Query's Sources, or else the roots in its Paths that yield its containers. The files need not mention the image.
// If there are no Sources, the Result has the reason, and otherwise InGit.
func FindSources(ctx context.Context, repository Repository, q Query) ([]render.Source, Result, error) {
	roots, err := newExperiment(repository, q.Current.Tag, q.Current.Digest).findRoots(ctx, q, true)
	var sources []render.Source
	for _, r := range roots {
		sources = append(sources, r.source)
	}

	found := Result{Outcome: Found}
	for _, c := range q.Containers {
		for _, u := range findUses(roots, q, c) {
			found.InGit = append(found.InGit, ParseImage(u.in(roots).Reference))
		}
	}
	result, err := conclude(found, err)
	return sources, result, err
}

func (e *experiment) searchRoots(ctx context.Context, q Query, isForChart bool) ([]root, error) {
	paths := q.Paths
	if len(paths) == 0 {
		paths = []string{q.File}
	}
	v, err := takeInventory(ctx, e.files, paths)
	if err != nil {
		return nil, err
	}
	s := &search{experiment: e, inventory: v, query: q, isForChart: isForChart, deployed: map[string]bool{}, loose: map[string]bool{}}
	for _, file := range v.named {
		if s.loose[file], err = s.isLooseValues(ctx, file); err != nil {
			return nil, err
		}
	}
	bases, err := s.findBases(ctx)
	if err != nil {
		return nil, err
	}
	for _, b := range bases {
		isInDeployedDirectory := b.file == b.source.Path && s.deployed[path.Dir(b.file)]
		if s.deployed[b.file] || s.deployed[b.source.Path] || isInDeployedDirectory {
			continue
		}
		if err := s.explore(ctx, b, b.source, b.hasImage); err != nil {
			return nil, err
		}
	}
	roots, err := s.selectRoots()
	if err != nil && len(bases) == 0 {
		values := slices.DeleteFunc(slices.Clone(v.listed), func(file string) bool { return !strings.Contains(file, "values") && !slices.Contains(v.named, file) })
		return nil, &onlyValues{error: err, files: values}
	}
	if s.isAbsent(err) && s.mayBeAtGitTag() {
		return nil, cmp.Or(e.explainGitTag(ctx, v.listed, q), err)
	}
	for _, r := range roots {
		if err := s.checkUnrendered(ctx, r); err != nil {
			return nil, err
		}
	}
	return roots, err
}

// mentionsImage reports whether a set of files can set the image.
func (s *search) mentionsImage(set map[string]bool) bool {
	q := s.query
	return s.containsAny(set, path.Base(q.Current.Repository), numberPattern.FindString(q.Current.Tag), q.Current.Digest,
		numberPattern.FindString(q.Proposed.Tag))
}

// findBases returns the bases that can lead to the image. Those that can deploy others come first.
func (s *search) findBases(ctx context.Context) ([]*base, error) {
	var first, rest []*base
	included, seen := map[string]bool{}, map[string]bool{}
	related := s.findResources("HelmRepository", "OCIRepository", "HelmChart")
	for _, file := range s.listed {
		b, err := s.newBase(ctx, file)
		if err != nil {
			return nil, err
		}
		if b == nil || seen[b.file] {
			continue
		}
		seen[b.file] = true
		b.source = s.query.InCluster(b.source)
		b.source.Related = related
		b.source.Downstream = s.query.Downstream
		set := map[string]bool{}
		// A broken reference fails the rendering, if the base is rendered.
		var broken *render.Error
		for _, name := range append([]string{b.source.Path, b.file}, b.source.ValuesFiles...) {
			if err := s.include(ctx, name, set); err != nil && !errors.As(err, &broken) {
				return nil, err
			}
		}
		for name := range set {
			included[name] = included[name] || name != b.file && isKustomization(b.file)
		}
		b.hasImage, b.hasDeployer = s.mentionsImage(set), s.containsAny(set, deployerMarks...)
		switch {
		case b.hasDeployer && b.source.ReleaseName == "":
			first = append(first, b)
		case s.isForOtherNamespace(b.file) && !s.containsAny(set, chartMarks[0]):
		case b.hasImage, s.containsAny(set, inclusionMarks...), s.isForChart && s.containsAny(set, chartMarks...):
			rest = append(rest, b)
		}
	}
	return slices.DeleteFunc(append(first, rest...), func(b *base) bool { return included[b.file] || s.isComponent(b.file) }), nil
}

// newBase returns the base that a file belongs to, or nil.
func (s *search) newBase(ctx context.Context, file string) (*base, error) {
	if isKustomization(file) {
		return &base{source: render.Source{Path: path.Dir(file)}, file: file}, nil
	}
	chart, err := s.findChart(ctx, file)
	if err != nil {
		return nil, err
	}
	if chart != "" {
		return s.newChartBase(chart), nil
	}
	// Kustomize ignores the files that the directory's kustomization does not list.
	kustomization, err := s.findIn(ctx, path.Dir(file), kustomizationNames...)
	isIgnored := kustomization != "" && !slices.Contains(s.named, file)
	if err != nil || isIgnored || !s.containsAny(map[string]bool{file: true}, "apiVersion") {
		return nil, err
	}
	return &base{source: render.Source{Path: file}, file: file}, nil
}

// newChartBase applies the values files that the paths name, in their order.
func (s *search) newChartBase(directory string) *base {
	b := &base{
		source: render.Source{Path: directory, ReleaseName: path.Base(directory), Namespace: s.query.Namespace},
		file:   path.Join(directory, "Chart.yaml"),
	}
	isValues := func(file string) bool {
		name := strings.TrimPrefix(file, directory+"/")
		first, _, _ := strings.Cut(name, "/")
		isOfChart := slices.Contains([]string{"Chart.yaml", "templates", "charts", "crds", "ci", "tests"}, first)
		return isInAny(file, []string{directory}) && !isOfChart
	}
	for _, file := range s.named {
		if isValues(file) || s.loose[file] {
			b.source.ValuesFiles = append(b.source.ValuesFiles, file)
		}
	}
	for _, file := range s.listed {
		if len(b.source.ValuesFiles) == 0 && isValues(file) && strings.Contains(strings.TrimPrefix(file, directory), "values") {
			b.choices = append(b.choices, file)
		}
	}
	if len(b.choices) == 1 && b.choices[0] == path.Join(directory, "values.yaml") {
		b.choices = nil
	}
	return b
}

func (s *search) readKustomization(file, key string) string {
	if !isKustomization(file) {
		return ""
	}
	for _, document := range parseDocuments(s.contents[file]) {
		return child(document, key).Value
	}
	return ""
}

func (s *search) isComponent(file string) bool {
	return s.readKustomization(file, "kind") == "Component"
}

func (s *search) isForOtherNamespace(file string) bool {
	return s.isOtherNamespace(s.readKustomization(file, "namespace"))
}

func (s *search) isOtherNamespace(namespace string) bool {
	return namespace != "" && s.query.Namespace != "" && namespace != s.query.Namespace && !strings.Contains(namespace, "$")
}

// explore renders a Source, and then those of its resources of Flux and Argo CD that can lead to the image.
func (s *search) explore(ctx context.Context, b *base, source render.Source, hasImage bool) error {
	s.rendered++
	if s.rendered > maxRoots {
		return refuse(InvalidPaths, "The paths contain more than %d kustomizations, charts and manifests. Set gitOpsRepo.paths to the directories of this namespace.", maxRoots)
	}
	r, err := s.renderRelease(ctx, source)
	var broken *render.Error
	// A template that loops can be part of every root.
	if err != nil && (!errors.As(err, &broken) || broken.Cause == render.TimeLimit) {
		return err
	}
	if err == nil && hasImage && s.mayBeRemote(r) {
		err = render.NeedsRemote(b.file, r.Files...)
	}
	if err == nil || hasImage {
		s.candidates = append(s.candidates, candidate{root: r, base: b, err: err})
	}
	for _, file := range r.Files {
		s.deployed[file] = true
	}
	hasValues := slices.ContainsFunc(r.Objects, func(o render.Object) bool { return o.Kind == "ConfigMap" && o.HasVersion })
	for _, o := range r.Objects {
		link := render.Resource{"apiVersion": o.APIVersion, "kind": o.Kind, "metadata": map[string]any{"namespace": o.Namespace, "name": o.Name}}
		isCycle := slices.ContainsFunc(source.Chain, func(other render.Resource) bool { return fmt.Sprint(other) == fmt.Sprint(link) })
		if o.Deploys == nil || o.Kind == deployer.KindApplicationSet || isCycle || slices.Contains(o.Deploys.Paths, source.Path) {
			continue
		}
		set := map[string]bool{}
		for _, name := range o.Deploys.Paths {
			s.deployed[name] = true
			if err := s.include(ctx, name, set); err != nil && !errors.As(err, &broken) {
				return err
			}
		}
		isNamed := slices.ContainsFunc(s.query.Containers, func(c Container) bool { return strings.Contains(c.Workload, o.Name) })
		canSetImage := o.HasVersion || isNamed || s.mentionsImage(set)
		switch {
		case s.containsAny(set, deployerMarks...):
		case s.isOtherNamespace(o.Deploys.Namespace):
			continue
		case !canSetImage && !hasValues && !s.isForChart:
			continue
		}
		next := source
		next.Chain = append(slices.Clone(source.Chain), link)
		first := len(s.candidates)
		if err := s.explore(ctx, b, next, canSetImage); err != nil {
			return err
		}
		if isAbsent := len(o.Deploys.Paths) > 0 && len(set) == 0; isAbsent && first < len(s.candidates) {
			s.candidates[first].isAbsent = true
		}
	}
	return nil
}

// mayBeRemote reports whether a root that yields none of the containers can get them from a URL.
func (s *search) mayBeRemote(r root) bool {
	deploysOthers := slices.ContainsFunc(r.Objects, func(o render.Object) bool { return o.Deploys != nil })
	hasContainer := slices.ContainsFunc(s.query.Containers, func(c Container) bool { return s.yields(r, c) })
	return len(r.Remote) > 0 && !hasContainer && !deploysOthers
}

// isAbsent reports whether a search has failed only because the repository lacks the workload's files. A broken file must keep its own
// error, because Candor would otherwise close its pull request.
func (s *search) isAbsent(failure error) bool {
	if refused, isRefused := errors.AsType[*refusal](failure); isRefused {
		return refused.Outcome == NotFound
	}

	isBroken := func(c candidate) bool { return c.err != nil && !c.isAbsent }
	return hasOtherLayout(failure) && !slices.ContainsFunc(s.candidates, isBroken)
}

// mayBeAtGitTag reports whether the image can come from another repository, because no root yields it and the user has named no value.
func (s *search) mayBeAtGitTag() bool {
	isYielded := slices.ContainsFunc(s.query.Containers, func(c Container) bool { return len(s.findYielding(c)) > 0 })
	return !isYielded && !s.isForChart && s.query.YAMLPath == ""
}

// renderRelease renders a Source. Nothing names the release of a chart that is a base, so it tries the prefixes of a workload's name.
func (s *search) renderRelease(ctx context.Context, source render.Source) (root, error) {
	r, err := s.render(ctx, source, nil)
	if err != nil || source.ReleaseName == "" || len(source.Chain) > 0 || len(s.query.Containers) == 0 {
		return r, err
	}
	c := s.query.Containers[0]
	hasContainer := slices.ContainsFunc(r.Objects, func(o render.Object) bool { return slices.ContainsFunc(o.Images, s.isOfImage) })
	if !hasContainer || s.yields(r, c) {
		return r, nil
	}
	for parts := strings.Split(c.Workload, "-"); len(parts) > 0; parts = parts[:len(parts)-1] {
		source.ReleaseName = strings.Join(parts, "-")
		if renamed, err := s.render(ctx, source, nil); err != nil || s.yields(renamed, c) {
			return renamed, err
		}
	}
	return r, nil
}

func (s *search) isOfImage(image render.Image) bool {
	return path.Base(ParseImage(image.Reference).Repository) == path.Base(s.query.Current.Repository)
}

func (s *search) yields(r root, c Container) bool { return len(findUses([]root{r}, s.query, c)) > 0 }

// selectRoots requires exactly one root for each container. A root that cannot be rendered could be that one, so it ends the search too.
func (s *search) selectRoots() ([]root, error) {
	var roots []root
	for _, c := range s.query.Containers {
		found := s.findYielding(c)
		failed := slices.DeleteFunc(slices.Clone(s.candidates), func(other candidate) bool { return other.err == nil })
		switch {
		case len(found) == 0 && len(failed) > 0 && len(failed[0].base.choices) == 0:
			return nil, failed[0].err
		case len(found) == 0 && len(failed) == 0:
			return nil, s.explainNoRoot(c)
		}
		found = append(found, failed...)
		switch {
		case len(found) > 1:
			return nil, refuse(Ambiguous, "Several paths define %s %s in namespace %s: %s. Select one with gitOpsRepo.paths.",
				c.Kind, c.Workload, s.query.Namespace, enumerate(found))
		case len(found[0].base.choices) > 0:
			return nil, found[0].base.severalValuesFiles()
		case !slices.ContainsFunc(roots, func(r root) bool { return r.Rendering == found[0].Rendering }):
			roots = append(roots, found[0].root)
		}
	}
	return roots, nil
}

// findYielding returns the candidates that yield a container, except for those whose base another one deploys.
func (s *search) findYielding(c Container) []candidate {
	var found []candidate
	for _, next := range s.candidates {
		if next.err != nil || !s.yields(next.root, c) {
			continue
		}
		found = slices.DeleteFunc(found, func(earlier candidate) bool {
			return earlier.base != next.base && slices.Contains(next.Files, earlier.base.file)
		})
		found = append(found, next)
	}
	return found
}

func (s *search) explainNoRoot(c Container) error {
	for _, application := range s.findResources(deployer.KindApplication) {
		metadata, _ := application["metadata"].(map[string]any)
		annotations, _ := metadata["annotations"].(map[string]any)
		if err := checkAutomation(s.query, []string{fmt.Sprint(annotations[updaterAnnotation+"image-list"])}); err != nil {
			return err
		}
	}
	for _, other := range s.candidates {
		if len(other.base.choices) > 0 && other.base.hasImage {
			return other.base.severalValuesFiles()
		}
	}
	return refuse(NotFound, "No kustomization, chart, release or manifest in gitOpsRepo.paths sets %s for container %s of %s %s in namespace %s. "+
		"Check gitOpsRepo.paths, or set path and yamlPath.", s.query.Current, c.Name, c.Kind, c.Workload, s.query.Namespace)
}
